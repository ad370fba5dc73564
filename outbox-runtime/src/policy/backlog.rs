//! Finds the consumers whose backlog delays other consumers.
//!
//! The consumers of a service share one stream of events. If an import writes 100,000 events for a slow consumer, a password
//! mail behind them would wait for an hour. So the slow consumer must leave the stream: with `DatabaseBroker`, it gets a
//! reader of its own, and at other brokers its messages are parked. Both use the two rules of this file.
//!
//! Full slots would be a simpler sign of a backlog, but a wrong one: one busy aggregate uses only one slot, and parking a
//! call uses none. So the rules count waiting events, and weigh them by the time that their consumer needs for each.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use tokio::time::Instant;

/// Up to this number of waiting events are no backlog, for example those behind a long job of their aggregate.
pub(crate) const TOLERATED_EVENTS: usize = 64;
/// A consumer that has left stays away for this number of windows, so that a steady load does not move it back and forth.
pub(crate) const WINDOWS_APART: u32 = 20;

/// The number of waiting events of each event type.
pub(crate) type EventCounts = BTreeMap<String, usize>;
/// For each consumer, the time that it needs for its waiting events.
pub(crate) type Workloads = BTreeMap<String, Duration>;

/// Tells a backlog from a burst: in a backlog, the same events wait for a whole window of time.
#[derive(Default)]
pub(crate) struct BacklogTimer(Option<Window>);

struct Window {
    since: Instant,
    /// The events at its start, less those that were finished since.
    waiting: usize,
}

impl BacklogTimer {
    pub(crate) fn finished(&mut self, events: usize) {
        if let Some(window) = &mut self.0 {
            window.waiting = window.waiting.saturating_sub(events);
        }
    }

    /// Whether more than `tolerated` of the `held` events have waited for `time`. If so, the next window begins.
    pub(crate) fn has_elapsed(&mut self, held: usize, tolerated: usize, time: Duration) -> bool {
        self.0
            .take_if(|window| window.waiting.min(held) <= tolerated);
        if held > tolerated {
            self.0.get_or_insert_with(|| Window {
                since: Instant::now(),
                waiting: held,
            });
        }
        let ended = self.0.take_if(|window| window.since.elapsed() >= time);
        ended.is_some()
    }
}

/// The consumers that leave a stream with a backlog: the busiest one, and those with at least a tenth of its workload.
///
/// A consumer leaves only if another one has less than a quarter of its workload, because otherwise nobody would gain.
/// With `all_may_leave`, that condition is dropped.
pub(crate) fn leaving(workloads: &Workloads, all_may_leave: bool) -> BTreeSet<String> {
    let most = workloads.values().max().copied().unwrap_or_default();
    let least = workloads.values().min().filter(|_| !all_may_leave);
    let least = least.copied().unwrap_or_default();
    let busy = workloads
        .iter()
        .filter(|(_, time)| **time >= most / 10 && **time / 4 > least);
    busy.map(|(consumer, _)| consumer.clone()).collect()
}

#[cfg(test)]
mod tests;
