//! Measures how long each consumer needs for a message.
//!
//! A count of waiting events does not show who delays whom: 1,000 events take a second for one consumer, and an hour for
//! another. So `policy/backlog.rs` weighs them by these times.
//!
//! `DatabaseBroker` then gives the slow consumers a reader of their own. Any other broker has one position for the whole
//! group, so the others can pass only messages that are parked. [`Load::find_backlogs`] decides whose messages those are.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::Mutex;
use std::time::Duration;

use tokio::time::{Instant, sleep};
use tracing::debug;

use super::handlers::KnownConsumers;
use crate::broker::audience::Consumers;
use crate::lock::lock;
use crate::policy::backlog::{
    BacklogTimer, EventCounts, TOLERATED_EVENTS, WINDOWS_APART, Workloads, leaving,
};

/// One long job must not make its consumer look slow for hours, so a message counts with at most this time.
const MAX_COUNTED: Duration = Duration::from_millis(500);
/// The mean covers about this number of messages.
const MEAN_OF: u32 = 512;
/// A consumer is fast if it needs less than this for a message.
const FAST: Duration = Duration::from_millis(5);
/// A backlog is parked only if fewer messages are finished in half a window. Otherwise, parking would be no faster.
const MAX_RATE: usize = 200;

#[derive(Default)]
pub(super) struct Load {
    /// For each consumer, the time for which it has handled or parked its latest messages, and their number.
    times: Mutex<BTreeMap<String, (Duration, u32)>>,
    /// The consumers whose messages are parked, and since when.
    backlogs: Mutex<BTreeMap<String, Instant>>,
}

impl Load {
    /// Records that a consumer has handled or parked a number of messages since a time.
    pub(super) fn add(&self, consumer: &str, since: Instant, messages: usize) {
        let messages = u32::try_from(messages).unwrap_or(MEAN_OF);
        // A stall of the database hits only the few messages that are running. It must not divide equally fast consumers.
        let most = self
            .mean(consumer)
            .map_or(MAX_COUNTED, |mean| (mean * 8).clamp(FAST * 4, MAX_COUNTED));
        let time = since.elapsed().min(most.saturating_mul(messages));
        let mut all = lock(&self.times);
        match all.get_mut(consumer) {
            Some(own) if own.1 < MEAN_OF => *own = (own.0 + time, own.1 + messages),
            Some(own) => *own = (own.0 / 2 + time, own.1 / 2 + messages),
            None => drop(all.insert(consumer.to_owned(), (time, messages))),
        }
    }

    /// `None` before its first message.
    fn mean(&self, consumer: &str) -> Option<Duration> {
        let (time, messages) = *lock(&self.times).get(consumer)?;
        time.checked_div(messages)
    }

    pub(super) fn is_fast(&self, consumer: &str) -> bool {
        self.mean(consumer).is_some_and(|mean| mean < FAST)
    }

    /// See [`Consumers::workloads`]. A consumer without a finished message counts as the slowest of those that wait.
    pub(super) fn workloads(&self, known: &KnownConsumers, waiting: &EventCounts) -> Workloads {
        let mut events = BTreeMap::from_iter(known.all().map(|consumer| (consumer, 0)));
        for (event_type, count) in waiting {
            for consumer in known.of(event_type) {
                *events.entry(consumer).or_default() += count;
            }
        }
        events.retain(|consumer, _| !known.histories.contains_key(*consumer));
        let busy = events.iter().filter(|(_, count)| **count > 0);
        let slowest = busy.filter_map(|(consumer, _)| self.mean(consumer)).max();
        let workloads = events.into_iter().map(|(consumer, count)| {
            let mean = self.mean(consumer).or(slowest).unwrap_or(MAX_COUNTED);
            let count = u32::try_from(count).unwrap_or(u32::MAX);
            (consumer.clone(), mean.saturating_mul(count))
        });
        workloads.collect()
    }

    /// Whether the delivered messages of a consumer are parked.
    pub(super) fn has_backlog(&self, consumer: &str) -> bool {
        lock(&self.backlogs).contains_key(consumer)
    }

    /// Keeps [`has_backlog`](Self::has_backlog) up to date. `count` returns the messages in memory, and the number of
    /// those that were finished since its last call.
    pub(super) async fn find_backlogs(
        &self,
        consumers: &dyn Consumers,
        window: Duration,
        count: impl Fn() -> (EventCounts, usize),
    ) -> Infallible {
        let mut timer = BacklogTimer::default();
        loop {
            sleep(window / 2).await;
            let (held, finished) = count();
            timer.finished(finished);
            let mut backlogs = lock(&self.backlogs);
            backlogs.retain(|_, since| since.elapsed() < window * WINDOWS_APART);
            let has_elapsed = timer.has_elapsed(held.values().sum(), TOLERATED_EVENTS, window);
            if !has_elapsed || finished >= MAX_RATE {
                continue;
            }
            for consumer in leaving(&consumers.workloads(&held), false) {
                debug!(
                    consumer,
                    "the consumer has a backlog; its messages are parked"
                );
                backlogs.insert(consumer, Instant::now());
            }
        }
    }
}
