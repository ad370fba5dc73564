use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU8, AtomicU64, Ordering};
use std::time::Duration;

use tokio::runtime::Handle;

use super::outbox::Outbox;
use crate::store::{Backend, Error, Signal};

/// Time limit of a notification. The next ones wait for it.
const TIMEOUT: Duration = Duration::from_secs(30);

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
    /// Sends a notification in the background.
    pub(super) fn notify<DB: Backend>(&self, outbox: &Outbox<DB>, signal: Signal) {
        let Ok(runtime) = Handle::try_current() else {
            return;
        };
        self.0.waiting.fetch_or(bit(signal), Ordering::AcqRel);
        self.0.count.fetch_add(1, Ordering::AcqRel);
        if let Some(guard) = SendingGuard::acquire(&self.0) {
            runtime.spawn(send(outbox.clone(), guard));
        }
    }
}

/// Sends a notification with names of signals, separated by spaces.
pub(super) async fn notify<DB: Backend>(outbox: &Outbox<DB>, signals: &str) {
    const NOTIFYING: &str = "notifying other processes";
    let notify = async {
        let mut connection = outbox.acquire().await?;
        let notified = DB::notify(&mut connection, outbox.names(), signals).await;
        notified.map_err(Error::database(NOTIFYING))
    };
    if let Err(error) = outbox.in_time(TIMEOUT, NOTIFYING, notify).await {
        tracing::debug!(%error, signals, "can't notify other processes; they will poll");
    }
}

const fn bit(signal: Signal) -> u8 {
    1 << signal as u8
}

/// Sends notifications until there are no new signals.
async fn send<DB: Backend>(outbox: Outbox<DB>, guard: SendingGuard) {
    let state = Arc::clone(&guard.0);
    let mut guard = Some(guard);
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
                notify(&outbox, &names.join(" ")).await;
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
            false => SendingGuard::acquire(&state),
        };
    }
}

/// The delay after a notification for this number of signals.
const fn delay(signals: u64) -> Duration {
    if signals > LOAD {
        DELAY_UNDER_LOAD
    } else {
        DELAY
    }
}

/// Ensures that only one task sends notifications. It is released even if the task is cancelled.
struct SendingGuard(Arc<State>);

impl SendingGuard {
    fn acquire(state: &Arc<State>) -> Option<Self> {
        let is_taken = state.is_sending.swap(true, Ordering::AcqRel);
        (!is_taken).then(|| Self(Arc::clone(state)))
    }
}

impl Drop for SendingGuard {
    fn drop(&mut self) {
        // `swap` and not `store`: the load of `count` after it must not be reordered before it.
        self.0.is_sending.swap(false, Ordering::AcqRel);
    }
}
