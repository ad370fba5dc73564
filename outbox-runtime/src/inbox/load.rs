//! Measures the time that deliveries take, so that the broker can tell which consumer has a backlog.

use std::sync::Mutex;
use std::time::Duration;

use tokio::time::Instant;

use super::context::Context;
use crate::database_broker::{BusyTimes, Consumers};
use crate::lock::lock;
use crate::saga::messages::TIMEOUT_EVENT;

/// A long job counts when it ends, and must not outweigh the backlog of that moment.
const MAX_COUNTED: Duration = Duration::from_millis(500);

/// The total time for which each consumer has handled or parked deliveries.
#[derive(Default)]
pub(super) struct Load(Mutex<BusyTimes>);

impl Load {
    pub(super) fn add(&self, consumer: &str, since: Instant) {
        let (time, mut all) = (since.elapsed().min(MAX_COUNTED), lock(&self.0));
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
        let (known, totals) = (self.consumers(), lock(&self.load.0));
        let live = known
            .all()
            .filter(|one| !known.histories.contains_key(*one));
        live.map(|one| (one.clone(), totals.get(one).copied().unwrap_or_default()))
            .collect()
    }
}
