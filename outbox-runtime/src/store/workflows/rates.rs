use std::ops::Range;

use crate::store::{CallRow, DueLane, Session, SqlResult, Store};

/// A parked message whose call has a rate limit.
#[derive(Debug, Clone, Copy)]
pub(crate) struct RateRequest<'a> {
    /// The name of the call.
    pub(crate) name: &'a str,
    /// The time between two requests.
    pub(crate) spacing: i64,
    pub(crate) lane: &'a DueLane,
    pub(crate) parked_id: i64,
    /// The number of earlier claims of its call. A turn is valid for one claim.
    pub(crate) attempts: i64,
}

/// Rate limits of external calls. Times are in microseconds. A transaction locks the bucket after the call and the lane.
impl Store {
    /// Adds or locks a bucket. Returns its time and the current time.
    pub(crate) async fn lock_rate(
        &self,
        connection: &mut dyn Session,
        name: &str,
    ) -> SqlResult<(i64, i64)> {
        let query = self.sql.rate_lock.bind(name);
        query.one(connection).await
    }

    /// Writes a locked bucket.
    pub(crate) async fn update_rate(
        &self,
        connection: &mut dyn Session,
        name: &str,
        token_at: i64,
    ) -> SqlResult<()> {
        let query = self.sql.rate_update.bind(name).bind(token_at);
        query.run(connection).await
    }

    /// The turn for the next claim of a call: the parked message that has it, and its time.
    pub(crate) async fn turn_of(
        &self,
        connection: &mut dyn Session,
        call: &CallRow,
    ) -> SqlResult<Option<(i64, i64)>> {
        let query = self.sql.turn_find.bind(call.id).bind(call.attempts);
        query.optional(connection).await
    }

    /// The rows of `turn_queues.sql`.
    pub(crate) async fn last_turns(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<(String, Option<i64>)>> {
        self.sql.turn_queues.query().all(connection).await
    }

    /// The last turn that was given at this rate.
    pub(crate) async fn last_turn(
        &self,
        connection: &mut dyn Session,
        request: RateRequest<'_>,
    ) -> SqlResult<Option<i64>> {
        let query = self.sql.turn_last.bind(request.name).bind(request.spacing);
        query.one(connection).await
    }

    /// Adds or replaces the turn of a message.
    pub(crate) async fn add_turn(
        &self,
        connection: &mut dyn Session,
        request: RateRequest<'_>,
        at: i64,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .turn_add
            .bind(request.parked_id)
            .bind(&request.lane.consumer)
            .bind(request.attempts)
            .bind(request.name)
            .bind(request.spacing)
            .bind(at);
        query.run(connection).await
    }

    /// Delays a locked lane.
    pub(crate) async fn wait_for_rate(
        &self,
        connection: &mut dyn Session,
        lane: &DueLane,
        wait: i64,
    ) -> SqlResult<()> {
        let query = self
            .sql
            .rate_wait
            .bind(&lane.consumer)
            .bind(&lane.lane)
            .bind(wait);
        query.run(connection).await
    }

    /// Removes the turns of messages that are no longer parked.
    pub(crate) async fn remove_turns(&self, connection: &mut dyn Session) -> SqlResult<()> {
        let query = self.sql.turn_remove.query();
        query.run(connection).await
    }

    /// The time from now to the next turn that was given at this rate.
    pub(crate) async fn until_next_turn(
        &self,
        connection: &mut dyn Session,
        name: &str,
        spacing: i64,
    ) -> SqlResult<Option<Range<i64>>> {
        let query = self.sql.turn_next.bind(name).bind(spacing);
        let next: Option<(i64, i64)> = query.optional(connection).await?;
        Ok(next.map(|(turn_at, now)| now..turn_at))
    }

    /// Stores the length of a gap as the spacing of the turns behind it. Lock the bucket before, so that no claim adds a
    /// turn behind them.
    pub(crate) async fn record_gap(
        &self,
        connection: &mut dyn Session,
        name: &str,
        spacing: i64,
        gap: &Range<i64>,
    ) -> SqlResult<()> {
        let query = self.sql.turn_gap.bind(name).bind(spacing);
        let query = query.bind(gap.end).bind(gap.end - gap.start);
        query.run(connection).await
    }

    /// Makes the lanes due whose turns were given at a lower rate.
    pub(crate) async fn wake_slower_turns(
        &self,
        connection: &mut dyn Session,
        name: &str,
        spacing: i64,
    ) -> SqlResult<()> {
        let query = self.sql.turn_wake.bind(name).bind(spacing);
        query.run(connection).await
    }

    /// Whether messages of a consumer wait or have just waited for a rate limit.
    pub(crate) async fn has_turns(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
    ) -> SqlResult<bool> {
        let query = self.sql.turn_exists.bind(consumer);
        query.has_rows(connection).await
    }
}
