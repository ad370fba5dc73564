//! Measures the time that deliveries take, to find the consumers that have a backlog. `DatabaseBroker` lets them read on
//! their own. At another broker, their messages are parked.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::Mutex;
use std::time::Duration;

use tokio::time::{Instant, sleep};
use tracing::debug;

use super::context::Context;
use crate::database_broker::{BusyTimes, Congestion, Consumers, WINDOWS_APART, leaving};
use crate::lock::lock;
use crate::saga::messages::TIMEOUT_EVENT;

/// A long job counts when it ends, and must not outweigh the backlog of that moment.
const MAX_COUNTED: Duration = Duration::from_millis(500);
/// A backlog is parked only if fewer deliveries are finished in half a window.
const MAX_RATE: usize = 200;

#[derive(Default)]
pub(super) struct Load {
    /// The total time for which each consumer has handled or parked deliveries.
    busy: Mutex<BusyTimes>,
    /// The consumers whose deliveries are parked, and since when.
    backlogs: Mutex<BTreeMap<String, Instant>>,
}

impl Context {
    /// Marks the consumers with a backlog for a while. `count` returns the held and the newly finished deliveries.
    pub(super) async fn find_backlogs(&self, count: impl Fn() -> (usize, usize)) -> Infallible {
        let (window, mut congestion) = (self.options.timers.separate_after, Congestion::default());
        loop {
            sleep(window / 2).await;
            let (held, finished) = count();
            congestion.finished(finished);
            let busy = congestion.check(held, window, self).unwrap_or_default();
            let mut backlogs = lock(&self.load.backlogs);
            backlogs.retain(|_, since| since.elapsed() < window * WINDOWS_APART);
            // Parking only pays if it is much faster than the handlers.
            for consumer in leaving(&busy, &BTreeMap::<_, ()>::new())
                .into_iter()
                .filter(|_| finished < MAX_RATE)
            {
                debug!(
                    consumer,
                    "the consumer has a backlog; its messages are parked"
                );
                backlogs.insert(consumer.clone(), Instant::now());
            }
        }
    }
}

impl Load {
    pub(super) fn has_backlog(&self, consumer: &str) -> bool {
        lock(&self.backlogs).contains_key(consumer)
    }

    pub(super) fn add(&self, consumer: &str, since: Instant) {
        let (time, mut all) = (since.elapsed().min(MAX_COUNTED), lock(&self.busy));
        match all.get_mut(consumer) {
            Some(total) => *total += time,
            None => drop(all.insert(consumer.to_owned(), time)),
        }
    }
}

impl Consumers for Context {
    fn any_of(&self, event_type: &str, condition: &dyn Fn(&str) -> bool) -> bool {
        self.consumers().of(event_type).any(|one| condition(one))
    }

    fn is_saga(&self, consumer: &str) -> bool {
        self.any_of(TIMEOUT_EVENT, &|saga| saga == consumer)
    }

    fn busy_times(&self) -> BusyTimes {
        let (known, totals) = (self.consumers(), lock(&self.load.busy));
        let live = known
            .all()
            .filter(|one| !known.histories.contains_key(*one));
        live.map(|one| (one.clone(), totals.get(one).copied().unwrap_or_default()))
            .collect()
    }
}
