use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU8, AtomicU64, Ordering};
use std::time::Duration;

use crate::store::Signal;

/// Minimum delay between two notifications.
const DELAY: Duration = Duration::from_millis(2);

/// Minimum delay between two notifications under load, when relays have enough rows to read.
const DELAY_UNDER_LOAD: Duration = Duration::from_millis(10);

/// Number of signals for one notification above which the process is under load.
const LOAD: u64 = 4;

/// Notifies other processes of signals (`NOTIFY` on PostgreSQL).
///
/// A `NOTIFY` inside the transaction would serialize all commits of the PostgreSQL server. So a task sends
/// it after the commit: immediately for the first signal, then one for all signals of the next few
/// milliseconds. If a crash prevents a notification, the other processes find the change by polling.
#[derive(Debug, Default)]
pub(super) struct Notifier(Arc<State>);

#[derive(Debug, Default)]
struct State {
    /// The signals that are not sent yet, one bit each.
    waiting: AtomicU8,
    count: AtomicU64,
    is_sending: AtomicBool,
}

impl Notifier {
    /// Adds a signal to the next notification. If it returns a guard, the caller must spawn its
    /// [`send_all`](SendingGuard::send_all).
    pub(super) fn add(&self, signal: Signal) -> Option<SendingGuard> {
        self.0.waiting.fetch_or(bit(signal), Ordering::AcqRel);
        self.0.count.fetch_add(1, Ordering::AcqRel);
        SendingGuard::acquire(&self.0)
    }
}

const fn bit(signal: Signal) -> u8 {
    1 << signal as u8
}

/// The delay after a notification for this number of signals.
const fn delay(signals: u64) -> Duration {
    if signals > LOAD {
        DELAY_UNDER_LOAD
    } else {
        DELAY
    }
}

/// Ensures that only one task sends notifications. It is dropped even if the task is cancelled.
pub(super) struct SendingGuard(Arc<State>);

impl SendingGuard {
    fn acquire(state: &Arc<State>) -> Option<Self> {
        let is_taken = state.is_sending.swap(true, Ordering::AcqRel);
        (!is_taken).then(|| Self(Arc::clone(state)))
    }

    /// Sends notifications until there are no new signals. `notify` receives their names, separated by spaces.
    pub(super) async fn send_all<F: Future<Output = ()>>(self, notify: impl Fn(String) -> F) {
        let state = Arc::clone(&self.0);
        let mut guard = Some(self);
        while let Some(current) = guard {
            let mut count = state.count.load(Ordering::Acquire);
            let mut notified = count.wrapping_sub(1);
            while notified != count {
                let waiting = state.waiting.swap(0, Ordering::AcqRel);
                let signals = Signal::ALL
                    .into_iter()
                    .filter(|signal| waiting & bit(*signal) != 0);
                let names: Vec<_> = signals.map(Signal::name).collect();
                if !names.is_empty() {
                    notify(names.join(" ")).await;
                }
                tokio::time::sleep(delay(count.wrapping_sub(notified))).await;
                // The notification covers all signals that were counted before it was sent.
                notified = count;
                count = state.count.load(Ordering::Acquire);
            }
            drop(current);
            // A signal between the last check and the drop started no other task.
            guard = match state.count.load(Ordering::Acquire) == notified {
                true => None,
                false => Self::acquire(&state),
            };
        }
    }
}

impl Drop for SendingGuard {
    fn drop(&mut self) {
        // `swap` and not `store`: the load of `count` after it must not be reordered before it.
        self.0.is_sending.swap(false, Ordering::AcqRel);
    }
}
