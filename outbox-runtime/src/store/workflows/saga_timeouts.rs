//! Finds out which timeouts of sagas can fire. Times are Unix milliseconds by the database's clock.

use uuid::Uuid;

use crate::store::{Session, SqlResult, Store, own_lane};

/// A row of `saga_instances.sql`: owner, end of the lease, number of partitions, and lag in milliseconds. A release that
/// does not wait for earlier events reports no lag.
pub(crate) type InstanceLag = (Uuid, i64, i64, Option<i64>);

/// A row of `saga_ready.sql`: key, deadline, and whether a message from before the deadline is still parked.
pub(crate) type ReadyTimeout = (String, i64, bool);

/// Selects the sagas whose next timeout can fire.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ReadyRequest<'a> {
    /// The name of the sagas.
    pub saga: &'a str,
    /// The latest deadline.
    pub until: i64,
    /// The latest deadline that does not wait for parked messages.
    pub expired_until: i64,
    /// Maximum number of sagas.
    pub most: i64,
}

/// Finds the messages that must precede a timeout.
impl Store {
    /// Returns the current time, and the time before which all events of these types are published. It checks up to
    /// `most` rows. If a group that reads the outbox is given with a saga, the events that the saga has handled count as
    /// published.
    pub(crate) async fn published_until(
        &self,
        connection: &mut dyn Session,
        event_types: &[&str],
        most: i64,
        reader: Option<(&str, &str)>,
    ) -> SqlResult<(i64, i64)> {
        let mut after = None;
        if let Some((group, saga)) = reader {
            let all = self.consumer_positions(connection, group).await?;
            after = all.iter().map(|one| one.ahead.position_of(saga)).min();
        }
        let query = self
            .sql
            .saga_unpublished
            .bind(event_types)
            .bind(most)
            .bind(after.unwrap_or_default());
        query.one(connection).await
    }

    /// Returns the instances that run consumers, ordered by owner.
    pub(crate) async fn instance_lags(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<InstanceLag>> {
        self.sql.saga_instances.query().all(connection).await
    }

    /// Returns the sagas whose next timeout can fire, the earliest first.
    pub(crate) async fn ready_timeouts(
        &self,
        connection: &mut dyn Session,
        request: ReadyRequest<'_>,
    ) -> SqlResult<Vec<ReadyTimeout>> {
        let lane_prefix = own_lane("");
        let query = self
            .sql
            .saga_ready
            .bind(request.saga)
            .bind(request.until)
            .bind(request.expired_until)
            .bind(&lane_prefix)
            .bind(request.most);
        query.all(connection).await
    }

    /// Counts up to `most` messages of a lane, and the events among them that occurred before `deadline`.
    pub(crate) async fn count_lane(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        lane: &str,
        deadline: i64,
        most: i64,
    ) -> SqlResult<(i64, i64)> {
        let query = self
            .sql
            .saga_lane
            .bind(consumer)
            .bind(lane)
            .bind(deadline)
            .bind(most);
        query.one(connection).await
    }

    /// Makes a lane due after `millis`, unless its first message has failed.
    pub(crate) async fn hold_lane(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        lane: &str,
        millis: i64,
    ) -> SqlResult<()> {
        let query = self.sql.saga_hold.bind(consumer).bind(lane).bind(millis);
        query.run(connection).await
    }
}
