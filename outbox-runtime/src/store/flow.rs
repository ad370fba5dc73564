use std::future::Future;
use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use super::{CallRow, Dialect, from_millis, time_of_millis};
use crate::domain::{MessageId, Shard, shard_of};

/// A row of `outbox_message` or `outbox_scheduled`, without the payload.
#[derive(Debug)]
pub struct FlowEvent {
    pub(crate) position: i64,
    pub(crate) shard: Shard,
    pub(crate) message_id: MessageId,
    pub(crate) event_type: String,
    pub(crate) correlation_id: Option<String>,
    pub(crate) causation_id: Option<String>,
    pub(crate) occurred_at: OffsetDateTime,
    /// Only a scheduled event has it.
    pub(crate) due_at: Option<OffsetDateTime>,
    /// The time since it occurred or was due.
    pub(crate) age: Duration,
    pub(crate) republished_for: Option<String>,
    /// `None` unless the relay has parked it.
    pub(crate) is_discarded: Option<bool>,
}

/// An inbox row or a parked message of a consumer.
#[derive(Debug)]
pub struct Receipt {
    pub(crate) message_id: MessageId,
    pub(crate) consumer: String,
    pub(crate) event_type: String,
    pub(crate) key: Option<String>,
    pub(crate) at: OffsetDateTime,
    /// `None` for an inbox row.
    pub(crate) is_discarded: Option<bool>,
}

/// An event type that a consumer handles.
#[derive(Debug)]
pub struct Subscription {
    pub(crate) consumer: String,
    pub(crate) event_type: String,
    pub(crate) registered_at: OffsetDateTime,
    pub(crate) group: Option<String>,
    pub(crate) keys_removed_until: Option<OffsetDateTime>,
}

/// Follows events from the outbox to the inbox. It only reads.
pub trait FlowStore: Dialect {
    /// Returns up to 501 events and 501 scheduled events with this correlation id.
    fn correlated_events(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        correlation_id: &str,
    ) -> impl Future<Output = Result<Vec<FlowEvent>, sqlx::Error>> + Send;

    /// Returns the lowest and the highest id of the events of a time range, or 0.
    fn ids_in_range(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> impl Future<Output = Result<(i64, i64), sqlx::Error>> + Send;

    /// Returns the first 1,000 events of a time range, with positions above the first and up to the second one.
    fn events_in_range(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        positions: (i64, i64),
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> impl Future<Output = Result<Vec<FlowEvent>, sqlx::Error>> + Send;

    /// Returns what the consumers have stored about these messages.
    fn receipts(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        ids: &[Uuid],
    ) -> impl Future<Output = Result<Vec<Receipt>, sqlx::Error>> + Send;

    /// Returns the consumers with their event types, without ended ones.
    fn subscriptions(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
    ) -> impl Future<Output = Result<Vec<Subscription>, sqlx::Error>> + Send;

    /// Returns the external calls of these messages.
    fn calls_of_messages(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        ids: &[Uuid],
    ) -> impl Future<Output = Result<Vec<CallRow>, sqlx::Error>> + Send;
}

/// A row of `flow_events.sql`.
type EventColumns = (
    i64,
    Option<Shard>,
    Uuid,
    String,
    Option<String>,
    Option<String>,
    Option<String>,
    Option<String>,
    i64,
    i64,
    Option<i64>,
    Option<String>,
    Option<bool>,
);

pub(super) fn read_event(columns: EventColumns) -> FlowEvent {
    let (position, shard, id, event_type, aggregate_type, aggregate_id, ..) = columns;
    let (.., correlation_id, causation_id, at, now, due_at, republished_for, is_discarded) =
        columns;
    let message_id = MessageId::from_uuid(id);
    let aggregate = aggregate_type.as_deref().zip(aggregate_id.as_deref());
    FlowEvent {
        position,
        shard: shard.unwrap_or_else(|| shard_of(aggregate, message_id)),
        message_id,
        event_type,
        correlation_id,
        causation_id,
        occurred_at: time_of_millis(at),
        due_at: due_at.map(time_of_millis),
        age: from_millis(now.saturating_sub(due_at.unwrap_or(at)).max(0)),
        republished_for,
        is_discarded,
    }
}

pub(super) fn read_receipt(
    columns: (Uuid, String, String, Option<String>, i64, Option<bool>),
) -> Receipt {
    let (id, consumer, event_type, key, at, is_discarded) = columns;
    Receipt {
        message_id: MessageId::from_uuid(id),
        consumer,
        event_type,
        key,
        at: time_of_millis(at),
        is_discarded,
    }
}

pub(super) fn read_subscription(
    columns: (String, String, i64, Option<String>, Option<i64>),
) -> Subscription {
    let (consumer, event_type, registered_at, group, removed_until) = columns;
    Subscription {
        consumer,
        event_type,
        registered_at: time_of_millis(registered_at),
        group,
        keys_removed_until: removed_until.map(time_of_millis),
    }
}
