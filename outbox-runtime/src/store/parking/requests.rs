//! The arguments and results of the operations on parked messages.

use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::{Message, Shard};
use crate::store::driver::millis::MAX_DELAY;
use crate::store::driver::row::from_row;
use crate::store::{CauseId, FailureCode, LogContent, ParkReason, QueuePosition, ShardSet};

/// A failed attempt.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ParkedFailure {
    /// The kind of the failure.
    pub code: FailureCode,
    /// The replay that holds the message.
    pub replay_id: Option<String>,
    /// The error, in one line of limited length.
    pub cause: String,
    /// The delay of the next retry; `None` if the message is dead.
    pub retry_after: Option<Duration>,
    /// The release that could not decode the message. Another release tries it once more before it is dead. `None` for
    /// other failures.
    pub failed_release: Option<String>,
}

impl ParkedFailure {
    /// A failure after which the message is a dead letter.
    pub const fn dead(code: FailureCode, cause: String) -> Self {
        Self {
            code,
            replay_id: None,
            cause,
            retry_after: None,
            failed_release: None,
        }
    }

    /// The time until the next retry; `None` if the message is dead.
    pub(in crate::store) fn delay(&self) -> Option<Duration> {
        Some(self.retry_after?.min(MAX_DELAY))
    }

    pub(in crate::store) fn cause_id(&self) -> i64 {
        match self.code {
            FailureCode::Replay => CauseId::REPLAY.number(),
            _ => CauseId::of(&self.cause).number(),
        }
    }

    /// What the lane waits for after this failure.
    pub(super) fn waits_for(&self) -> &'static str {
        match (self.retry_after, &self.failed_release) {
            (Some(_), _) => "retry",
            (None, Some(_)) => "other_release",
            (None, None) => "operator",
        }
    }
}

/// An event of the outbox to park.
#[derive(Debug)]
pub(crate) struct EventToPark {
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
    /// Like [`LogRequest::max_row_bytes`](crate::store::LogRequest::max_row_bytes).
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
    /// Why it is parked.
    pub reason: ParkReason,
    /// The lane, if it is not that of the message's ordering key.
    pub lane: Option<&'a str>,
    /// The failed attempt; `None` if the message was not tried.
    pub failure: Option<&'a ParkedFailure>,
    /// Whether a message that was not tried waits for another program, if it is the first of its lane. Otherwise, it is
    /// due.
    pub waits_for_program: bool,
    /// The name of its external call, which it may have made before it is parked.
    pub call: Option<&'a str>,
    /// Where it waits if it is a queued or a unique job.
    pub position: Option<&'a QueuePosition>,
}

impl<'a> MessageToPark<'a> {
    /// A message that was not tried. If it is the first of its lane, it is due.
    pub fn untried(
        consumer: &'a str,
        idempotency_key: Option<&'a str>,
        message: &'a Message,
        reason: ParkReason,
    ) -> Self {
        Self {
            consumer,
            idempotency_key,
            message,
            reason,
            lane: None,
            failure: None,
            waits_for_program: false,
            call: None,
            position: None,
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
            ..Self::untried(
                consumer,
                idempotency_key,
                message,
                failure.code.park_reason(),
            )
        }
    }

    /// A message that this program can't read.
    pub fn for_other_program(consumer: &'a str, message: &'a Message) -> Self {
        Self {
            waits_for_program: true,
            ..Self::untried(consumer, None, message, ParkReason::NoHandler)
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
    /// It was already parked, or was cancelled or discarded.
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
    /// Those of the consumers that also get the `most` untried lanes with the newest events.
    pub with_newest: &'a [&'a str],
    /// The number of untried lanes whose events are compared for that. They are those that became due last.
    pub compared: usize,
    /// The messages that the program can read: consumer, event type and schema version.
    pub readable: &'a [(&'a str, &'a str, u32)],
    /// Its own release. Messages that this release could not decode are left out. `None`: unknown.
    pub release: Option<&'a str>,
    /// The consumers and event types of handlers that no program has any more.
    pub ended: &'a [(String, String)],
}

impl LaneRequest<'_> {
    /// The release for the query. An unknown one sorts behind all others.
    pub(in crate::store) fn release(&self) -> &str {
        self.release.unwrap_or("~")
    }
}

/// A lane that a program can continue now or later.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct DueLane {
    /// The consumer's name.
    pub consumer: String,
    /// The lane.
    pub lane: String,
    /// The time until it is due.
    pub wait: Duration,
    /// The release that could not decode the first message.
    pub failed_release: Option<String>,
    /// Whether the first message has no failed attempt.
    pub is_untried: bool,
    /// Whether the external call of the first message was answered.
    pub has_answer: bool,
    /// The event type and the schema version of the first message.
    pub first: Option<(String, u32)>,
    /// When the first message occurred, in Unix nanoseconds, and its id, which orders the events of one commit.
    pub time: (i128, u128),
    /// The key with which it takes turns.
    pub queue_key: String,
    /// Whether it waits for another program or release. A queue does not choose such a lane.
    pub needs_program: bool,
}

from_row!(|row| DueLane {
    consumer,
    lane,
    wait,
    failed_release,
    is_untried,
    has_answer,
    first: row.read_if_valid().zip(
        row.read_if_valid()
            .and_then(|version: i64| u32::try_from(version).ok())
    ),
    time: (
        row.read_if_valid()
            .map_or(0, OffsetDateTime::unix_timestamp_nanos),
        row.read_if_valid().map_or(0, |id: Uuid| id.as_u128())
    ),
    queue_key,
    needs_program,
});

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
    /// Whether the last of its `attempts` has only asked for a delay.
    pub was_postponed: bool,
    /// The message as it was received.
    pub message: Message,
}

impl TakenMessage {
    /// The number of the attempt that has taken it, from 1. An attempt that has asked for a delay is made again, so that
    /// operators see the message with its reason, but no attempt is used up.
    pub(crate) fn attempt(&self) -> u32 {
        self.attempts.saturating_add((!self.was_postponed).into())
    }

    /// A message without a failed attempt. Its id is 0 if it is not parked.
    pub(crate) const fn untried(id: i64, message: Message) -> Self {
        Self {
            id,
            attempts: 0,
            failing_for: Duration::ZERO,
            failed_release: None,
            call_id: None,
            answer: None,
            may_reuse_key: false,
            was_postponed: false,
            message,
        }
    }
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
    /// The number of this attempt.
    pub attempt: u32,
    /// The failed attempt.
    pub failure: ParkedFailure,
    /// The lane to which a dead message moves, so that no other message waits behind it.
    pub own_lane: Option<String>,
}

/// The consumer name of the relay's lanes. No consumer can have it.
pub(crate) const RELAY: &str = "@relay";

/// Returns the name of a lane for a single message or saga. Its prefix differs from all aggregate types.
pub(crate) fn own_lane(id: impl std::fmt::Display) -> String {
    format!("\u{1f}\u{1f}{id}")
}
