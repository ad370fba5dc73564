//! Parked messages: those that failed, those that wait behind one that failed, and those that were not tried because
//! their consumer is busy or paused, or because only another program can read them.
//!
//! Relay and inbox share the tables and most statements. A lane is the messages of one ordering key for one
//! consumer. Its row holds the retry state of its first message, and while the row exists, new messages of
//! the lane are parked too. The first message is the one with the lowest id. It is not stored anywhere, so
//! it can't get lost.

use std::future::Future;
use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use super::relay::{ShardLease, ShardSet};
use super::stored_message::{LogContent, StoredMessage};
use super::write::headers_json;
use super::{Anchor, Dialect, ParkedSummary};
use crate::domain::{Message, Shard};
use crate::error::error_text::Reason;

/// The number of failed attempts that are stored for each parked message.
pub(super) const ATTEMPTS_KEPT: i64 = 50;

/// Limits the delay of a retry, so that databases can add it to the current time.
pub(super) const MAX_DELAY: Duration = Duration::from_secs(10 * 365 * 24 * 60 * 60);

/// A failed attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ParkedFailure {
    /// The error, in one line of limited length.
    pub cause: String,
    /// The delay of the next retry; `None` if the message is dead.
    pub retry_after: Option<Duration>,
    /// The release that could not decode the message. Another release tries it once more before it is dead. `None` for
    /// other failures.
    pub failed_release: Option<String>,
}

impl ParkedFailure {
    /// What the lane waits for after this failure.
    fn waits_for(&self) -> &'static str {
        match (self.retry_after, &self.failed_release) {
            (Some(_), _) => "retry",
            (None, Some(_)) => "other_release",
            (None, None) => "operator",
        }
    }
}

/// An event of the outbox to park.
#[derive(Debug)]
pub struct EventToPark {
    /// The id in `outbox_message`.
    pub id: i64,
    /// The shard.
    pub shard: Shard,
    /// The epoch of the shard's current owner.
    pub epoch: i64,
    /// The ordering key as text.
    pub lane: String,
    /// The failed attempt; `None` if the event waits behind others of its lane.
    pub failure: Option<ParkedFailure>,
}

/// Selects parked events that are due for a retry.
#[derive(Debug, Clone, Copy)]
pub struct DueRequest {
    /// The shards.
    pub shards: ShardSet,
    /// Maximum number of lanes.
    pub lanes: usize,
    /// Maximum number of events behind the first one of a lane, if that one has not failed.
    pub behind: usize,
    /// Maximum number of events.
    pub most: usize,
    /// Maximum size of all payloads and headers, in bytes. The first event may be larger.
    pub bytes: usize,
    /// Like [`LogRequest::max_row_bytes`](super::LogRequest::max_row_bytes).
    pub max_row_bytes: usize,
}

/// A parked event that is due for a retry.
#[derive(Debug)]
pub struct DueEvent {
    /// The shard.
    pub shard: Shard,
    /// The lane.
    pub lane: String,
    /// The number of failed attempts.
    pub attempts: u32,
    /// The time since the first failed attempt.
    pub failing_for: Duration,
    /// The event; `None` for a lane without events.
    pub event: Option<ParkedEvent>,
}

/// A parked event.
#[derive(Debug)]
pub struct ParkedEvent {
    /// The id in `outbox_message`.
    pub id: i64,
    /// The id among the parked messages.
    pub parked_id: i64,
    /// The content of the row.
    pub content: LogContent,
}

/// A message to park for one consumer.
#[derive(Debug, Clone, Copy)]
pub struct MessageToPark<'a> {
    /// The consumer's name; empty for an event without a handler.
    pub consumer: &'a str,
    /// The consumer's key for the message, if it could be computed.
    pub idempotency_key: Option<&'a str>,
    /// The message.
    pub message: &'a Message,
    /// The lane, if it is not that of the message's ordering key.
    pub lane: Option<&'a str>,
    /// The failed attempt; `None` if the message was not tried.
    pub failure: Option<&'a ParkedFailure>,
    /// Whether a message that was not tried waits for another program, if it is the first of its lane. Otherwise, it is
    /// due.
    pub waits_for_program: bool,
}

impl<'a> MessageToPark<'a> {
    /// A message that was not tried. If it is the first of its lane, it is due.
    pub fn untried(
        consumer: &'a str,
        idempotency_key: Option<&'a str>,
        message: &'a Message,
    ) -> Self {
        Self {
            consumer,
            idempotency_key,
            message,
            lane: None,
            failure: None,
            waits_for_program: false,
        }
    }

    /// A message that failed.
    pub fn failed(
        consumer: &'a str,
        idempotency_key: Option<&'a str>,
        message: &'a Message,
        failure: &'a ParkedFailure,
    ) -> Self {
        Self {
            failure: Some(failure),
            ..Self::untried(consumer, idempotency_key, message)
        }
    }

    /// A message that this program can't read.
    pub fn for_other_program(consumer: &'a str, message: &'a Message) -> Self {
        Self {
            waits_for_program: true,
            ..Self::untried(consumer, None, message)
        }
    }
}

/// The result of parking a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ParkResult {
    /// It is the first of its lane.
    First,
    /// It waits behind others of its lane.
    Behind,
    /// It was already parked.
    AlreadyParked,
    /// It was already handled, so it was not parked.
    AlreadyHandled,
}

/// Selects lanes that a program can continue.
#[derive(Debug, Clone, Copy, Default)]
pub struct LaneRequest<'a> {
    /// The consumers that can run.
    pub consumers: &'a [&'a str],
    /// Maximum number of lanes of each consumer.
    pub most: usize,
    /// The paused consumers. One lane of each is returned as a probe: if possible one whose first message has failed
    /// (`true`), or one whose first message was never tried (`false`). Only the oldest and newest lanes are considered.
    pub paused: &'a [(&'a str, bool)],
    /// The messages that the program can read: consumer, event type and schema version.
    pub readable: &'a [(&'a str, &'a str, u32)],
    /// Its own release. Messages that this release could not decode are left out. `None`: unknown.
    pub release: Option<&'a str>,
    /// The consumers and event types of handlers that no program has any more.
    pub ended: &'a [(String, String)],
}

impl LaneRequest<'_> {
    /// The release for the query. An unknown one sorts behind all others.
    pub(super) fn release(&self) -> &str {
        self.release.unwrap_or("~")
    }
}

/// A lane that a program can continue now or later.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DueLane {
    /// The consumer's name.
    pub consumer: String,
    /// The lane.
    pub lane: String,
    /// The time until it is due.
    pub wait: Duration,
    /// The release that could not decode the first message.
    pub failed_release: Option<String>,
}

/// The result of taking the first message out of a lane.
#[derive(Debug)]
pub enum TakeResult {
    /// Another instance handles the lane, or it is not due.
    Busy,
    /// The lane has no messages.
    Empty,
    /// The first message of the lane. A rollback of the transaction restores it.
    Message(Box<TakenMessage>),
}

/// A parked message that was taken out of its lane.
pub struct TakenMessage {
    /// The id among the parked messages.
    pub id: i64,
    /// The number of failed attempts.
    pub attempts: u32,
    /// The time since the first failed attempt.
    pub failing_for: Duration,
    /// The release that could not decode it, if it waited for another one.
    pub failed_release: Option<String>,
    /// The id of its external call, from the first attempt of the call.
    pub call_id: Option<i64>,
    /// The answer to that call as JSON.
    pub answer: Option<String>,
    /// Whether an operator has requeued it after it failed because another message has its key.
    pub may_reuse_key: bool,
    /// The message as it was received.
    pub message: Message,
}

/// Leaves out the answer.
impl std::fmt::Debug for TakenMessage {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.message.fmt(f)
    }
}

/// A parked message that failed again.
#[derive(Debug)]
pub struct FailedRetry {
    /// The id among the parked messages.
    pub id: i64,
    /// The number of earlier failed attempts.
    pub attempts: u32,
    /// The failed attempt.
    pub failure: ParkedFailure,
    /// The lane to which a dead message moves, so that no other message waits behind it.
    pub own_lane: Option<String>,
}

/// Parks messages, and returns them in order for a retry.
///
/// Each method is one statement, or part of a transaction of the caller. A call that fails or is cancelled has its
/// whole effect or none, and can be repeated.
pub trait ParkingStore: Dialect {
    /// Locks the shards that the instance owns in the given epochs until the transaction ends, and returns them with
    /// their new [`parkings`](ShardLease::parkings). Fails unless the outbox matches the anchor.
    fn lock_shards(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        instance: Uuid,
        shards: &[ShardLease],
        anchor: Anchor,
    ) -> impl Future<Output = Result<Vec<(Shard, i64)>, sqlx::Error>> + Send;

    /// Returns all lanes of these shards that have parked events, each with its shard.
    fn parked_lanes(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        shards: ShardSet,
    ) -> impl Future<Output = Result<Vec<(Shard, String)>, sqlx::Error>> + Send;

    /// Parks events of locked shards. Has no effect on events that are already parked.
    fn park_events(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        events: &[&EventToPark],
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Returns the first event of each lane that is due. If that event has not failed, the events behind it follow.
    fn due_events(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        request: DueRequest,
    ) -> impl Future<Output = Result<Vec<DueEvent>, sqlx::Error>> + Send;

    /// Deletes published events, by their ids in `outbox_message`. The events behind them are then due.
    fn remove_published_events(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        ids: &[i64],
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Parks a message. Has no effect if it was already handled or parked.
    fn park_message(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        message: MessageToPark<'_>,
    ) -> impl Future<Output = Result<ParkResult, sqlx::Error>> + Send;

    /// Returns the lanes that the program can continue next: first those that waited for it or for a handler that was
    /// ended, then the others in the order in which they are due.
    fn due_lanes(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        request: LaneRequest<'_>,
    ) -> impl Future<Output = Result<Vec<DueLane>, sqlx::Error>> + Send;

    /// Lets a lane that is due wait for a program that can read its first message. Has no effect if another instance
    /// uses the lane.
    fn wait_for_program(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        consumer: &str,
        lane: &str,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Deletes the first message of a lane that is due or waits for a program, and returns it. The next message is then
    /// due.
    fn take_message(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        consumer: &str,
        lane: &str,
    ) -> impl Future<Output = Result<TakeResult, sqlx::Error>> + Send;

    /// Records failed retries and returns their number. Messages that are no longer the first of their lane, or were
    /// requeued, are left out.
    fn record_failed_retries(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        failed: &[&FailedRetry],
    ) -> impl Future<Output = Result<usize, sqlx::Error>> + Send;

    /// Removes lanes without messages, unless another instance uses them. Returns all of the given lanes that don't
    /// exist (any more), so that a repetition returns the same.
    fn remove_empty_lanes(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        consumer: &str,
        lanes: &[&str],
    ) -> impl Future<Output = Result<Vec<String>, sqlx::Error>> + Send;

    /// Counts the parked messages of each consumer. A message counts as failing after `failing` failed attempts.
    fn parked_summary(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        failing: u32,
    ) -> impl Future<Output = Result<Vec<ParkedSummary>, sqlx::Error>> + Send;
}

/// The consumer name of the relay's lanes. No consumer can have it.
pub(crate) const RELAY: &str = "@relay";

/// Returns the name of a lane for a single message or saga. Its prefix differs from all aggregate types.
pub(crate) fn own_lane(id: impl std::fmt::Display) -> String {
    format!("\u{1f}\u{1f}{id}")
}

/// The columns of a parked message that are converted.
pub(super) struct ParkedColumns<'a> {
    pub(super) lane: String,
    /// What the lane waits for if this message is the first.
    pub(super) waits_for: &'static str,
    /// Empty for a message that waits for another program.
    pub(super) failed_release: Option<&'a str>,
    /// Truncated to microseconds, because PostgreSQL would round it.
    pub(super) occurred_at: OffsetDateTime,
    pub(super) occurred_nanos: i32,
    pub(super) headers: Option<String>,
}

impl<'a> ParkedColumns<'a> {
    pub(super) fn of(to_park: &MessageToPark<'a>) -> Self {
        let metadata = &to_park.message.metadata;
        let nanos = metadata.occurred_at.nanosecond();
        let (waits_for, failed_release) = match to_park.failure {
            Some(failure) => (failure.waits_for(), failure.failed_release.as_deref()),
            None if to_park.waits_for_program => ("program", Some("")),
            None => ("retry", None),
        };
        Self {
            waits_for,
            failed_release,
            lane: match to_park.lane {
                Some(lane) => lane.to_owned(),
                // Perhaps no program reads its version any more. Newer events of the aggregate must not wait for it.
                None if to_park.waits_for_program && metadata.republished_for().is_some() => {
                    own_lane(metadata.lane())
                }
                None => metadata.lane(),
            },
            occurred_at: metadata
                .occurred_at
                .replace_nanosecond(nanos / 1_000 * 1_000)
                .unwrap_or(metadata.occurred_at),
            // A fraction of a second is always below 1,000,000,000.
            occurred_nanos: i32::try_from(nanos).unwrap_or_default(),
            headers: headers_json(&metadata.headers),
        }
    }
}

/// Converts a duration from the database.
pub(crate) fn from_millis(millis: i64) -> Duration {
    Duration::from_millis(u64::try_from(millis).unwrap_or_default())
}

/// The first columns of a row of `parked_due_events.sql`. Those of the event follow.
pub(super) type DueColumns = (Option<i64>, Shard, String, Option<i64>, i32, Option<i64>);

/// Creates a due event.
pub(super) fn into_due(
    (log_id, shard, lane, parked_id, attempts, failing_for): DueColumns,
    read_content: impl FnOnce() -> LogContent,
) -> DueEvent {
    let ids = log_id.zip(parked_id);
    DueEvent {
        shard,
        lane,
        attempts: u32::try_from(attempts).unwrap_or_default(),
        failing_for: failing_for.map(from_millis).unwrap_or_default(),
        event: ids.map(|(id, parked_id)| ParkedEvent {
            id,
            parked_id,
            content: read_content(),
        }),
    }
}

/// The first columns of a row of `parked_take.sql`: id, attempts, how long the message has been failing, the fraction
/// of the second at which it occurred, the release that could not decode it, the id and the answer of its external
/// call, and whether it may reuse a key. Those of the message follow.
pub(super) type TakenColumns = (
    Option<i64>,
    i32,
    i64,
    Option<i32>,
    Option<String>,
    Option<i64>,
    Option<String>,
    bool,
);

/// Creates the result for a row of `parked_take.sql`.
pub(super) fn into_take_result(
    columns: TakenColumns,
    read_message: impl FnOnce() -> Result<StoredMessage, sqlx::Error>,
) -> Result<TakeResult, sqlx::Error> {
    let (id, attempts, failing_for, occurred_nanos, failed_release, call_id, answer, may_reuse_key) =
        columns;
    let Some(id) = id else {
        return Ok(TakeResult::Empty);
    };
    let mut stored = read_message()?;
    let nanos = occurred_nanos.and_then(|nanos| u32::try_from(nanos).ok());
    stored.occurred_at = stored
        .occurred_at
        .replace_nanosecond(nanos.unwrap_or_default())
        .map_err(|error| sqlx::Error::Decode(error.into()))?;
    let invalid = |reason: String| sqlx::Error::Decode(Reason(reason).into());
    let message = match stored.into_content() {
        LogContent::Message(message) => *message,
        LogContent::Unreadable(unreadable) => return Err(invalid(unreadable.reason)),
        LogContent::NotRead => return Err(invalid("the row was not read".to_owned())),
    };
    Ok(TakeResult::Message(Box::new(TakenMessage {
        id,
        attempts: u32::try_from(attempts).unwrap_or_default(),
        failing_for: from_millis(failing_for),
        failed_release,
        call_id,
        answer,
        may_reuse_key,
        message,
    })))
}
