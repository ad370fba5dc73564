//! Which consumers leave the others because they have a backlog, and when they return. It has no I/O.
//! `docs/decisions/backlogs.md` has the reasons.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;
use tokio_util::task::TaskTracker;

use crate::log_reader::Memory;

/// A reader has a backlog if more events than these have waited for a whole window.
const MAX_WAITING: usize = 64;
/// Maximum number of consumers that read a partition on their own. Each has a reader with its own memory.
const MAX_APART: usize = 12;
/// A subscription lasts this number of windows before a consumer returns, so that a steady load does not renew it often.
pub(crate) const WINDOWS_APART: u32 = 20;

/// For each consumer, the time that its deliveries have taken.
pub(crate) type BusyTimes = BTreeMap<String, Duration>;

/// The consumers of all programs of a group, as an instance knows them now.
pub(crate) trait Consumers: Send + Sync {
    /// Whether a consumer of an event type meets a condition.
    fn any_of(&self, event_type: &str, condition: &dyn Fn(&str) -> bool) -> bool;

    fn is_saga(&self, consumer: &str) -> bool;

    /// The totals of all that don't read the history.
    fn busy_times(&self) -> BusyTimes;
}

/// What an instance needs to separate its consumers.
pub(crate) struct Separation {
    pub(super) consumers: Arc<dyn Consumers>,
    /// The time over which a backlog is measured.
    pub(super) window: Duration,
    prefetch: Memory,
    /// Has a token for each open feed of a consumer that is behind.
    pub(super) feeds: TaskTracker,
}

impl Separation {
    /// The numbers are `prefetch` and `prefetch_bytes`.
    pub(crate) fn new(
        consumers: Arc<dyn Consumers>,
        window: Duration,
        (messages, bytes): (usize, usize),
    ) -> Self {
        Self {
            consumers,
            window,
            prefetch: Memory { messages, bytes },
            feeds: TaskTracker::new(),
        }
    }

    pub(super) const fn stay(&self) -> Duration {
        self.window.saturating_mul(WINDOWS_APART)
    }

    /// The lanes and bytes that one feed of a consumer with a backlog may have unacknowledged. Together, they leave a
    /// quarter of the prefetch to the others.
    pub(super) fn room(&self) -> Memory {
        let part = |all: usize| (all / 4 * 3 / self.feeds.len().max(1)).max(1);
        Memory {
            messages: part(self.prefetch.messages),
            bytes: part(self.prefetch.bytes),
        }
    }
}

/// Finds a backlog among the events that a reader holds.
#[derive(Default)]
pub(crate) struct Congestion(Option<Window>);

struct Window {
    since: Instant,
    /// The events at its start, less those that were finished since.
    waiting: usize,
    busy: BusyTimes,
}

impl Congestion {
    pub(crate) fn finished(&mut self, events: usize) {
        if let Some(window) = &mut self.0 {
            window.waiting = window.waiting.saturating_sub(events);
        }
    }

    /// If a window with a backlog has ended, returns the time that each consumer has taken in it.
    pub(crate) fn check(
        &mut self,
        held: usize,
        time: Duration,
        consumers: &dyn Consumers,
    ) -> Option<BusyTimes> {
        self.0
            .take_if(|window| window.waiting.min(held) <= MAX_WAITING);
        if held <= MAX_WAITING {
            return None;
        }
        self.0.get_or_insert_with(|| Window {
            since: Instant::now(),
            waiting: held,
            busy: consumers.busy_times(),
        });
        let window = self.0.take_if(|window| window.since.elapsed() >= time)?;
        let mut busy = consumers.busy_times();
        for (consumer, time) in &mut busy {
            *time = time.saturating_sub(window.busy.get(consumer).copied().unwrap_or_default());
        }
        Some(busy)
    }
}

/// The consumers that leave the front of a partition, the busiest first: those with a tenth of the highest time.
///
/// If all are about equally busy, nobody gains. But once one has left, the front must stay free for its return.
pub(crate) fn leaving<'a, T>(busy: &'a BusyTimes, behind: &BTreeMap<String, T>) -> Vec<&'a String> {
    let front = busy.iter().filter(|one| !behind.contains_key(one.0));
    let mut front = Vec::from_iter(front.map(|(consumer, &time)| (time, consumer)));
    front.sort_unstable_by(|one, other| other.cmp(one));
    let most = front.first().map(|one| one.0).unwrap_or_default();
    let least = front.last().map(|one| one.0).filter(|_| behind.is_empty());
    front.retain(|&(time, _)| time >= most / 10 && time / 2 > least.unwrap_or_default());
    front.truncate(MAX_APART.saturating_sub(behind.len()));
    front.into_iter().map(|one| one.1).collect()
}

#[cfg(test)]
mod tests;
