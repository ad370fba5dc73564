//! Parked messages: those that failed, wait behind one that failed, or wait for an external call, a saga or another
//! program, and those whose consumer is busy or paused.
//!
//! Relay and inbox share the tables and most statements. A lane is the messages of one ordering key for one
//! consumer. Its row holds the retry state of its first message, and while the row exists, new messages of
//! the lane are parked too. The first message is the one with the lowest id. It is not stored anywhere, so
//! it can't get lost.

pub(super) mod cause_id;
pub(super) mod columns;
pub(super) mod condition;
pub(super) mod dead_letters;
pub(super) mod failures;
pub(super) mod lookup;
pub(super) mod message;
pub(super) mod note;
pub(super) mod reason;
pub(super) mod requests;
pub(super) mod summary;

use uuid::Uuid;

use self::requests::{
    DueEvent, DueLane, DueRequest, EventToPark, FailedRetry, LaneRequest, MessageToPark,
    ParkResult, ParkedFailure, TakeResult,
};
use self::summary::MAX_COUNTED;
use super::{
    Anchor, Dialect, NewStep, ParkReason, ParkedSummary, Session, ShardLease, ShardSet, SqlResult,
    Store, TypedStore, Value,
};
use crate::domain::Shard;
use crate::store::driver::query::queries;

/// The number of failed attempts that are stored for each parked message.
pub(super) const ATTEMPTS_KEPT: i64 = 50;

/// Parks messages, and returns them in order for a retry.
pub trait ParkingStore: Dialect {
    /// Locks the shards that the instance owns in the given epochs until the transaction ends, and returns them with
    /// their new `parkings`. Fails unless the outbox matches the anchor.
    fn lock_shards(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        anchor: Anchor,
    ) -> impl Future<Output = SqlResult<Vec<(Shard, i64)>>> + Send;

    /// Returns the first event of each lane that is due. If that event has not failed, the events behind it follow.
    fn due_events(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        request: DueRequest,
    ) -> impl Future<Output = SqlResult<Vec<DueEvent>>> + Send;

    /// Parks a message. Has no effect if it was already handled or parked.
    fn park_message(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        message: MessageToPark<'_>,
    ) -> impl Future<Output = SqlResult<ParkResult>> + Send;

    /// Like [`park_message`](Self::park_message) for each. Only a database with atomic operations needs no transaction.
    fn park_messages(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        all: &[MessageToPark<'_>],
    ) -> impl Future<Output = SqlResult<Vec<ParkResult>>> + Send {
        async move {
            let mut results = Vec::new();
            for &one in all {
                results.push(Self::park_message(connection, store, one).await?);
            }
            Ok(results)
        }
    }

    /// Returns the lanes that the program can continue next: first those that waited for it or for a handler that was
    /// ended, then the others in the order in which they are due.
    fn due_lanes(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        request: LaneRequest<'_>,
    ) -> impl Future<Output = SqlResult<Vec<DueLane>>> + Send;

    /// Deletes the first message of a lane that is due or waits for a program, and returns it. The next message is then
    /// due.
    fn take_message(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        consumer: &str,
        lane: &str,
    ) -> impl Future<Output = SqlResult<TakeResult>> + Send;

    /// Stores answers and claims calls, and updates their parked messages. Returns for each step that it has made its index,
    /// the id of its call, and whether it has finished its message. Only a database with atomic operations needs it.
    fn step_new_calls(
        _connection: &mut Self::Connection,
        _store: &TypedStore<Self>,
        _steps: &[NewStep],
    ) -> impl Future<Output = SqlResult<Vec<(i64, i64, bool)>>> + Send {
        async { Ok(Vec::new()) }
    }

    /// Records failed retries and returns their number. Messages that are no longer the first of their lane, or were
    /// requeued, are left out.
    fn record_failed_retries(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        failed: &[&FailedRetry],
    ) -> impl Future<Output = SqlResult<usize>> + Send;

    /// Locks those of a consumer's lanes that no other instance uses until the transaction ends, and returns them. The
    /// next statement sees all their messages.
    fn lock_lanes(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        consumer: &str,
        lanes: &[&str],
    ) -> impl Future<Output = SqlResult<Vec<String>>> + Send;
}

/// Parked messages.
impl Store {
    queries! {
        /// Deletes published events, by their ids in `outbox_message`. The events behind them are then due.
        pub(crate) fn remove_published_events(ids: &[i64]) -> () = parked_published.run;
    }

    /// Returns all lanes of these shards that have parked events, each with its shard.
    pub(crate) async fn parked_lanes(
        &self,
        connection: &mut dyn Session,
        shards: ShardSet,
    ) -> SqlResult<Vec<(Shard, String)>> {
        let query = self.sql.parked_lanes.bind(shards.bits());
        query.all(connection).await
    }

    /// Parks events of locked shards. Has no effect on events that are already parked.
    pub(crate) async fn park_events(
        &self,
        connection: &mut dyn Session,
        events: &[&EventToPark],
    ) -> SqlResult<()> {
        let all = || events.iter();
        let failures = || all().map(|event| event.failure.as_ref());
        let reason = |failure: Option<&ParkedFailure>| {
            failure.map_or(ParkReason::Behind, |one| one.code.park_reason())
        };
        let events = Value::Rows(vec![
            ("id", Value::integers(all().map(|event| event.id))),
            (
                "shard",
                Value::integers(all().map(|event| i64::from(event.shard))),
            ),
            ("lane", Value::texts(all().map(|event| &*event.lane))),
            (
                "delay",
                Value::durations(failures().map(|one| one?.delay())),
            ),
            (
                "cause",
                Value::texts(failures().map(|one| Some(&*one?.cause))),
            ),
            (
                "cause_id",
                Value::integers(failures().map(|one| Some(one?.cause_id()))),
            ),
            (
                "code",
                Value::texts(failures().map(|one| Some(one?.code.as_str()))),
            ),
            (
                "reason",
                Value::texts(failures().map(|one| reason(one).as_str())),
            ),
        ]);
        let query = self.sql.park_events.bind(events);
        query.run(connection).await
    }

    /// Adds the codes that the previous release has not stored, during a deployment or after a rollback. If none is
    /// missing, it only reads.
    pub(crate) async fn add_failure_codes(&self, connection: &mut dyn Session) -> SqlResult<()> {
        let mut after = 0_i64;
        loop {
            let missing = self.sql.codes_missing.bind(after);
            let missing: Vec<(i64, String, Option<String>)> = missing.all(connection).await?;
            let Some(last) = missing.last() else {
                return Ok(());
            };
            after = last.0;
            let all = || missing.iter();
            let codes = Value::Rows(vec![
                ("id", Value::integers(all().map(|one| one.0))),
                ("code", Value::texts(all().map(|one| &*one.1))),
                ("replay_id", Value::texts(all().map(|one| one.2.as_deref()))),
            ]);
            self.sql.codes_add.bind(codes).run(connection).await?;
        }
    }

    /// Counts the parked messages of each consumer. A message counts as failing after `failing` failed attempts.
    pub(crate) async fn parked_summary(
        &self,
        connection: &mut dyn Session,
        failing: u32,
    ) -> SqlResult<Vec<ParkedSummary>> {
        let query = self.sql.parked_summary.bind(failing).bind(MAX_COUNTED);
        let mut all: Vec<ParkedSummary> = query.all(connection).await?;
        for one in all.iter_mut().filter(|one| one.overdue > 0) {
            if let Some(consumer) = &one.consumer {
                let overdue = self.overdue_beside_limits(connection, consumer, MAX_COUNTED);
                one.overdue = overdue.await?.unwrap_or(one.overdue).min(one.overdue);
            }
        }
        Ok(all)
    }

    /// The time since the oldest dead letter failed for the last time, among those that were parked first.
    #[cfg(feature = "metrics")]
    pub(crate) async fn oldest_dead_letter(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Option<std::time::Duration>> {
        let query = self.sql.parked_oldest_dead.bind(MAX_COUNTED);
        query.one(connection).await
    }
}

impl<DB: ParkingStore> TypedStore<DB> {
    /// Lets a lane that is due wait for a program that can read its first message. Has no effect if another instance
    /// uses the lane.
    pub(crate) async fn wait_for_program(
        &self,
        connection: &mut DB::Connection,
        consumer: &str,
        lane: &str,
    ) -> SqlResult<()> {
        let locked = DB::lock_lanes(connection, self, consumer, &[lane]).await?;
        if locked.is_empty() {
            return Ok(());
        }
        let query = self.sql.parked_wait.bind(consumer).bind(lane);
        query.run(connection).await
    }

    /// Removes lanes without messages, unless another instance uses them. Returns all of the given lanes that don't
    /// exist (any more), so that a repetition returns the same.
    pub async fn remove_empty_lanes(
        &self,
        connection: &mut DB::Connection,
        consumer: &str,
        lanes: &[&str],
    ) -> SqlResult<Vec<String>> {
        let locked = DB::lock_lanes(connection, self, consumer, lanes).await?;
        let locked: Vec<_> = locked.iter().map(String::as_str).collect();
        let remove = self
            .sql
            .parked_remove_lanes
            .bind(lane_rows(consumer, &locked));
        remove.run(connection).await?;
        let gone = self.sql.parked_gone_lanes.bind(consumer).bind(lanes);
        gone.all(connection).await
    }
}

/// Lanes of one consumer as an argument.
pub(super) fn lane_rows<'a>(consumer: &'a str, lanes: &[&'a str]) -> Value<'a> {
    Value::Rows(vec![
        ("consumer", Value::texts(lanes.iter().map(|_| consumer))),
        ("lane", lanes.into()),
    ])
}
