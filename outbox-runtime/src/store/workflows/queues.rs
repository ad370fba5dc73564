//! The statements of queues. `inbox/external_calls/queue/` explains them.

use std::time::Duration;

use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{DueLane, Session, SqlResult, Store};

/// The queue key of a job that has none, and of a lane that was parked without one.
pub(crate) const NO_QUEUE_KEY: &str = "-";

/// Where a queued or a unique job waits.
#[derive(Debug)]
pub struct QueuePosition {
    /// The key with which it takes turns.
    pub key: String,
    /// Within the key, the lowest rank starts first.
    pub rank: i64,
    /// The lane of a unique job.
    pub lane: Option<String>,
}

/// A job of a queue that runs, was interrupted, or has just ended.
#[derive(Debug, Clone, Default)]
pub(crate) struct Place {
    pub(crate) call_id: i64,
    pub(crate) key: String,
    /// Whether its key has reached the limit `each` with it.
    pub(crate) is_full: bool,
    /// The time between two starts under the rate limit, or zero.
    pub(crate) spacing: Duration,
    /// Its lane, if that is due although the job has not failed: its claim has ended, or its handler is still to run.
    pub(crate) lane: Option<String>,
    /// The time until its claim ends.
    pub(crate) lease: Duration,
    /// The time since its claim or its result.
    pub(crate) age: Duration,
}

impl Place {
    /// Whether it counts for the limits.
    pub(crate) const fn is_taken(&self) -> bool {
        !self.lease.is_zero()
    }
}

from_row!(|row| Place {
    call_id,
    key,
    is_full,
    spacing: Duration::from_micros(row.read()?),
    lane,
    lease,
    age: row.read::<Option<_>>()?.unwrap_or(Duration::MAX),
});

/// The place of a call that has just been claimed.
pub(crate) struct NewPlace<'a> {
    pub(crate) lane: &'a DueLane,
    pub(crate) position: &'a QueuePosition,
    pub(crate) call_id: i64,
    pub(crate) is_full: bool,
    /// In microseconds.
    pub(crate) spacing: i64,
}

/// Queues. Consumers have their stored names.
impl Store {
    queries! {
        pub(crate) fn places(consumer: &str) -> Vec<Place> = queue_places.all;
        pub(crate) fn remove_places(consumer: &str, call_ids: &[i64]) -> () = queue_place_remove.run;
        pub(crate) fn remove_old_places() -> () = queue_place_expire.run;
        pub(crate) fn until_next_lane(consumer: &str) -> Option<Duration> = queue_next.optional;
        /// The next keys after `after` that have a due lane, in order. MySQL returns one at a time, so only an empty result
        /// means that all keys were read.
        pub(crate) fn next_queue_keys(consumer: &str, after: &str, most: usize) -> Vec<String> = queue_keys.all;
    }

    /// Adds a place. Lock the bucket of the call before.
    pub(crate) async fn add_place(
        &self,
        connection: &mut dyn Session,
        place: NewPlace<'_>,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .queue_place_add
            .bind(&place.lane.consumer)
            .bind(place.call_id)
            .bind(&place.position.key)
            .bind(place.is_full)
            .bind(place.spacing)
            .bind(&place.lane.lane)
            .bind(place.position.rank);
        query.run(connection).await
    }

    /// The first due lanes of a key.
    pub(crate) async fn lanes_of_key(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        key: &str,
        most: usize,
    ) -> SqlResult<Vec<DueLane>> {
        let query = self.sql.queue_lanes.bind(consumer).bind(key).bind(most);
        let lanes: Vec<(String, bool)> = query.all(connection).await?;
        let due = lanes.into_iter().map(|(lane, is_untried)| DueLane {
            consumer: consumer.to_owned(),
            lane,
            is_untried,
            queue_key: key.to_owned(),
            ..DueLane::default()
        });
        Ok(due.collect())
    }

    /// Gives a lane the key and the rank of its first job.
    pub(crate) async fn move_in_queue(
        &self,
        connection: &mut dyn Session,
        lane: &DueLane,
        position: &QueuePosition,
    ) -> SqlResult<()> {
        let query = self.sql.queue_move.bind(&lane.consumer).bind(&lane.lane);
        let query = query.bind(&position.key).bind(position.rank);
        query.run(connection).await
    }
}
