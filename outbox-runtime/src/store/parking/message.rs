use std::fmt;
use std::num::ParseIntError;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::domain::MessageId;
use crate::store::{CauseId, FailureCode, FailureRow, JobCondition, ParkReason};

/// The id of a parked message.
///
/// It does not change while the message is parked or after it was discarded, and is never reused.
///
/// ```
/// use outbox_runtime::dead_letters::ParkedId;
///
/// let id: ParkedId = "17".parse()?; // for example, an argument of a command
/// assert_eq!(id, ParkedId::new(17));
/// # Ok::<(), std::num::ParseIntError>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ParkedId(i64);

impl ParkedId {
    /// Creates an id from the column `id` of the view `outbox_parked`.
    pub const fn new(number: i64) -> Self {
        Self(number)
    }

    /// The id as a number.
    pub const fn number(self) -> i64 {
        self.0
    }
}

impl fmt::Display for ParkedId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Debug for ParkedId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl FromStr for ParkedId {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.parse().map(Self)
    }
}

/// The state of a parked message.
///
/// [`ParkedFilter`](crate::dead_letters::ParkedFilter) has an example.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ParkedState {
    /// Its retries are used up, or the failure is permanent. It waits for an operator. If it could not be decoded,
    /// another release also tries it once.
    Dead,
    /// It failed and is retried.
    #[serde(alias = "failing")]
    Retrying,
    /// It was not tried since it was parked or requeued.
    Waiting,
    /// An operator discarded it, or its handler's `final_failure` has finished it.
    Discarded,
}

impl ParkedState {
    /// All states.
    pub(crate) const ALL: [Self; 4] = [Self::Dead, Self::Retrying, Self::Waiting, Self::Discarded];

    /// The name in the view `outbox_parked` and in metrics.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Dead => "dead",
            Self::Retrying => "retrying",
            Self::Waiting => "waiting",
            Self::Discarded => "discarded",
        }
    }
}

/// A parked or discarded message, without its payload.
///
/// The values are returned as stored. If a program in another language wrote the event, optional columns can be missing
/// and values can be invalid.
///
/// [`Page`](crate::dead_letters::Page) has an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ParkedMessage {
    /// The id among the parked messages.
    pub id: ParkedId,
    /// The consumer that could not handle it. Empty for an event without a handler. `None` if the relay could not
    /// publish it.
    pub consumer: Option<String>,
    /// The state in the view `outbox_parked`, by which filters select. A running job is waiting or retrying there.
    pub state: ParkedState,
    /// What its job does, and why.
    pub condition: JobCondition,
    /// When its running call or handler began. `None` in the first seconds.
    #[serde(
        with = "time::serde::rfc3339::option",
        skip_serializing_if = "Option::is_none"
    )]
    pub running_since: Option<OffsetDateTime>,
    /// Why it was parked. `None` if version 0.1.28 or an earlier one has parked it.
    pub reason: Option<ParkReason>,
    /// The number of failed attempts since it was parked or last requeued.
    pub attempts: u32,
    /// When it was parked, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub parked_at: OffsetDateTime,
    /// When the first of these attempts failed.
    #[serde(with = "time::serde::rfc3339::option")]
    pub failing_since: Option<OffsetDateTime>,
    /// When it is retried, if it is the first message of its lane.
    #[serde(with = "time::serde::rfc3339::option")]
    pub next_attempt_at: Option<OffsetDateTime>,
    /// When it was discarded.
    #[serde(with = "time::serde::rfc3339::option")]
    pub discarded_at: Option<OffsetDateTime>,
    /// The error of the last attempt.
    pub last_cause: Option<String>,
    /// The fingerprint of that error. `None` after a requeue or discard.
    pub cause_id: Option<CauseId>,
    /// The message id. Nil if the stored id is invalid.
    pub message_id: MessageId,
    /// The event type.
    pub event_type: String,
    /// The version of the payload's schema.
    pub schema_version: i64,
    /// The aggregate's type.
    pub aggregate_type: Option<String>,
    /// The aggregate's id.
    pub aggregate_id: Option<String>,
    /// The aggregate's version after the change.
    pub sequence: Option<i64>,
    /// The correlation id of the business process.
    pub correlation_id: Option<String>,
    /// Its [tenant](crate::Tenants). `None` if it has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tenant: Option<String>,
    /// The service that raised the event.
    pub producer: Option<String>,
    /// When the event occurred. `None` if the stored time is invalid.
    #[serde(with = "time::serde::rfc3339::option")]
    pub occurred_at: Option<OffsetDateTime>,
    /// The size of the payload in bytes.
    pub payload_bytes: u64,
    /// The message that it waits for. `None` if it is the first of its lane.
    pub waits_behind: Option<ParkedId>,
    /// Whether it waits for a program that can read it, such as the next release.
    pub waits_for_program: bool,
    /// The number of messages that wait behind it, if it is the first of its lane. At most 10,000 are counted.
    pub behind: u64,
    /// The type of the failure event that was raised for it. The service may have reacted, so a requeue can do harm.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub failure_event: Option<String>,
    /// Whether it waits for the rate limit of its external call, until its next attempt.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub waits_for_rate: bool,
    /// Whether the position of its shard has passed it, so that no relay reads it from the outbox again.
    #[serde(skip)]
    pub(crate) is_settled: bool,
    /// Its external call, if that may need an operator.
    #[serde(skip)]
    pub(crate) call: Option<OpenCall>,
    /// The kind of its last failure.
    #[serde(skip)]
    pub(crate) code: Option<FailureCode>,
}

/// The id of an external call without an answer of its provider.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OpenCall {
    /// Its result is unknown.
    Unknown(i64),
    /// An operator has answered it.
    Settled(i64),
}

impl OpenCall {
    /// The unknown result of a call with `repeat` needs none.
    pub(crate) const fn needs_operator(self, failure: &FailureRow) -> bool {
        !failure.may_repeat || matches!(self, Self::Settled(_))
    }
}

impl ParkedMessage {
    /// Whether it was no valid event when it arrived. It can only be discarded.
    pub fn is_invalid(&self) -> bool {
        self.code == Some(FailureCode::InvalidMessage)
    }

    /// Whether it is discarded, and has no payload any more. [Retention](crate::retention::Retention::outbox) removes
    /// the payload and the errors.
    pub fn is_emptied(&self) -> bool {
        self.state == ParkedState::Discarded && self.payload_bytes == 0
    }
}

/// All stored data of a parked or discarded message.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::dead_letters::{DeadLetterError, ParkedId};
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// async fn show(outbox: &Outbox<sqlx::Sqlite>, id: ParkedId) -> Result<(), DeadLetterError> {
///     if let Some(details) = outbox.dead_letters().show(id).await? {
///         println!("{} {}", details.message.event_type, details.content.payload);
///         for failed in &details.failed_attempts {
///             println!("{}: {}", failed.failed_at, failed.cause);
///         }
///         for note in &details.notes {
///             println!("{}: {}", note.operator, note.reason);
///         }
///     }
///     Ok(())
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ParkedDetails {
    /// The message as in a list.
    #[serde(flatten)]
    pub message: ParkedMessage,
    /// The payload and the other metadata, byte for byte as written.
    #[serde(flatten)]
    pub content: ParkedContent,
    /// The last 50 failed attempts, oldest first.
    pub failed_attempts: Vec<FailedAttempt>,
    /// The first 100 messages that wait behind it.
    pub first_behind: Vec<ParkedId>,
    /// The last 100 operators' notes about this message, newest first.
    pub notes: Vec<OperatorNote>,
}

/// The payload and the metadata that lists leave out. `Debug` prints only the size of the payload.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ParkedContent {
    /// The id of the message that caused this one.
    pub causation_id: Option<String>,
    /// The W3C trace context's `traceparent`.
    pub traceparent: Option<String>,
    /// The W3C trace context's `tracestate`.
    pub tracestate: Option<String>,
    /// The headers as JSON text.
    pub headers: Option<String>,
    /// The event's business key.
    pub business_key: Option<String>,
    /// The consumer's key for the message, if it could be computed.
    pub idempotency_key: Option<String>,
    /// The payload as JSON text. Empty if retention has removed it from a discarded message.
    pub payload: String,
}

impl fmt::Debug for ParkedContent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ParkedContent")
            .field("causation_id", &self.causation_id)
            .field("traceparent", &self.traceparent)
            .field("tracestate", &self.tracestate)
            .field("headers", &self.headers)
            .field("business_key", &self.business_key)
            .field("idempotency_key", &self.idempotency_key)
            .field("payload_bytes", &self.payload.len())
            .finish()
    }
}

/// A failed attempt.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FailedAttempt {
    /// The number of the attempt, from 1. A requeue resets it.
    pub attempt: u32,
    /// When it failed, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub failed_at: OffsetDateTime,
    /// The error, in one line of at most 2,000 bytes, without the texts of the payload.
    pub cause: String,
}

/// An operation on parked messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OperatorAction {
    /// Retry the message now, and reset its attempts.
    Requeue,
    /// Stop retrying the message. The messages behind it continue.
    Discard,
}

impl OperatorAction {
    /// The name in the column `action`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Requeue => "requeue",
            Self::Discard => "discard",
        }
    }
}

/// A note about a requeued or discarded message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OperatorNote {
    /// The id of the run. All notes of one run have the same.
    pub run: uuid::Uuid,
    /// Requeue or discard.
    pub action: OperatorAction,
    /// The id that the message had. It gets another id if it is parked again.
    pub parked_id: ParkedId,
    /// The operator's name.
    pub operator: String,
    /// The reason.
    pub reason: String,
    /// When, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub noted_at: OffsetDateTime,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debug_prints_no_payload() {
        let content = ParkedContent {
            causation_id: None,
            traceparent: None,
            tracestate: None,
            headers: None,
            business_key: None,
            idempotency_key: None,
            payload: "{\"card\":\"4711\"}".to_owned(),
        };
        let text = format!("{content:?}");
        assert!(
            !text.contains("4711") && text.contains("payload_bytes: 15"),
            "{text}"
        );
    }
}
