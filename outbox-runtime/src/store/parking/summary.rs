use crate::domain::MessageId;
use crate::store::SqlResult;
use crate::store::driver::row::{RowReader, from_row};

/// The maximum of each count in a summary.
pub(super) const MAX_COUNTED: i64 = 1_000;

/// The parked messages of one consumer. Each count is at most 1,000.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ParkedSummary {
    /// The consumer's name; empty for events without a handler; `None` for the relay.
    pub consumer: Option<String>,
    /// The number of parked messages.
    pub parked: u64,
    /// The number of dead messages.
    pub dead: u64,
    /// The number of messages that failed and are retried.
    pub retrying: u64,
    /// The number of retrying messages with many failed attempts.
    pub failing: u64,
    /// The number of messages that have been due for more than a minute, unless they wait for a limit of their queue.
    pub overdue: u64,
    /// The number of messages that were parked more than a minute ago and wait for a program that can read them.
    pub unread: u64,
    /// A dead message, or else one with many failed attempts or an overdue one, or else an unread one.
    pub example: Option<ParkedExample>,
}

/// A parked message as an example for operators.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ParkedExample {
    /// The message id.
    pub message_id: MessageId,
    /// The event type.
    pub event_type: String,
    /// The schema version.
    pub schema_version: i64,
    /// The error of the last attempt.
    pub cause: Option<String>,
}

// A row of `parked_summary.sql`.
from_row!(|row| ParkedSummary {
    consumer,
    parked,
    dead,
    retrying,
    failing,
    overdue,
    example: read_example(row)?,
    unread
});

fn read_example(row: &mut RowReader<'_>) -> SqlResult<Option<ParkedExample>> {
    let message = row.read_if_valid().zip(row.read_if_valid());
    let (schema_version, cause) = (row.read_if_valid(), row.read()?);
    Ok(message.map(|(message_id, event_type)| ParkedExample {
        message_id: MessageId::from_uuid(message_id),
        event_type,
        schema_version: schema_version.unwrap_or_default(),
        cause,
    }))
}
