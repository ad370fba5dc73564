use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::{MessageId, Shard, shard_of};
use crate::store::driver::millis::{from_millis, time_of_millis};
use crate::store::driver::query::queries;
use crate::store::driver::row::{FromRow, RowReader, from_row};
use crate::store::log::stored_message::read_headers;
use crate::store::{CallRow, OperatorNote, Session, SqlResult, Store};

/// A row of `outbox_message` or `outbox_scheduled`, without the payload.
#[derive(Debug, Clone)]
pub(crate) struct FlowEvent {
    pub(crate) position: i64,
    pub(crate) shard: Shard,
    pub(crate) message_id: MessageId,
    pub(crate) event_type: String,
    pub(crate) aggregate_type: Option<String>,
    pub(crate) aggregate_id: Option<String>,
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
    /// Only [`Store::event_rows`] reads the headers. Invalid ones are left out.
    pub(crate) headers: BTreeMap<String, String>,
    /// Whether retention may have removed an earlier event of its aggregate. Only [`Store::event_rows`] reads it.
    pub(crate) may_follow_removed: bool,
}

/// An inbox row or a parked message of a consumer.
#[derive(Debug)]
pub(crate) struct Receipt {
    pub(crate) message_id: MessageId,
    pub(crate) consumer: String,
    pub(crate) event_type: String,
    pub(crate) key: Option<String>,
    pub(crate) at: OffsetDateTime,
    /// `None` for an inbox row.
    pub(crate) is_discarded: Option<bool>,
}

/// An operator's note with its job.
pub(crate) struct MessageNote {
    pub(crate) message_id: Uuid,
    pub(crate) consumer: String,
    pub(crate) note: OperatorNote,
}

/// An event type that a consumer handles.
#[derive(Debug)]
pub(crate) struct Subscription {
    pub(crate) consumer: String,
    pub(crate) event_type: String,
    pub(crate) registered_at: OffsetDateTime,
    pub(crate) group: Option<String>,
    pub(crate) keys_removed_until: Option<OffsetDateTime>,
}

/// Follows events from the outbox to the inbox. It only reads.
impl Store {
    queries! {
        /// Returns up to 501 events and 501 scheduled events with this correlation id.
        pub(crate) fn correlated_events(correlation_id: &str) -> Vec<FlowEvent> = flow_correlated.all;

        /// Returns those of the correlation ids that have a parked or a discarded message.
        pub(crate) fn processes_with_parked(ids: &[String]) -> Vec<String> = flow_parked.all;

        /// Returns the requeues and discards of these messages, the oldest first.
        pub(crate) fn notes_of_messages(ids: &[Uuid]) -> Vec<MessageNote> = flow_notes.all;

        /// Returns the consumers with their event types, without ended ones.
        pub(crate) fn subscriptions() -> Vec<Subscription> = flow_subscriptions.all;

        /// Returns the external calls of these messages.
        pub(crate) fn calls_of_messages(ids: &[Uuid]) -> Vec<CallRow> = flow_calls.all;
    }

    /// Like [`correlated_events`](Self::correlated_events), for the events with this aggregate id, with one of these
    /// causes, or with one of these ids.
    pub(crate) async fn branch_events(
        &self,
        connection: &mut dyn Session,
        correlation_id: &str,
        aggregate_id: Option<&str>,
        causes: &[MessageId],
        ids: &[MessageId],
    ) -> SqlResult<Vec<FlowEvent>> {
        let causes = Vec::from_iter(causes.iter().map(MessageId::to_string));
        let ids = Vec::from_iter(ids.iter().map(MessageId::as_uuid));
        let query = self.sql.flow_branch.bind(correlation_id);
        let query = query.bind(aggregate_id).bind(&*causes).bind(&*ids);
        query.all(connection).await
    }

    /// Returns the lowest and the highest id of the events of a time range, or 0.
    pub(crate) async fn ids_in_range(
        &self,
        connection: &mut dyn Session,
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> SqlResult<(i64, i64)> {
        let query = self.sql.flow_range.bind(since).bind(before);
        // A generic plan could read the whole table.
        query.uncached().one(connection).await
    }

    /// Returns the first 1,000 events of a time range, with positions above the first and up to the second one.
    pub(crate) async fn events_in_range(
        &self,
        connection: &mut dyn Session,
        positions: (i64, i64),
        since: OffsetDateTime,
        before: Option<OffsetDateTime>,
    ) -> SqlResult<Vec<FlowEvent>> {
        let (after, up_to) = positions;
        let query = self.sql.flow_events.bind(after).bind(up_to);
        query.bind(since).bind(before).all(connection).await
    }

    /// Returns what the consumers have stored about these messages, without the inbox rows of final failures.
    pub(crate) async fn receipts(
        &self,
        connection: &mut dyn Session,
        ids: &[Uuid],
    ) -> SqlResult<Vec<Receipt>> {
        let query = self.sql.flow_receipts.bind(ids);
        let mut all: Vec<Receipt> = query.all(connection).await?;
        let discarded = all.iter().filter(|one| one.is_discarded == Some(true));
        let discarded = Vec::from_iter(discarded.map(|one| one.message_id.as_uuid()));
        let failed = BTreeSet::from_iter(self.final_failures(connection, &discarded).await?);
        let has_failed =
            |one: &Receipt| failed.contains(&(one.consumer.clone(), one.message_id.as_uuid()));
        all.retain(|one| one.is_discarded.is_some() || !has_failed(one));
        Ok(all)
    }

    /// Returns the schema version, the headers and the payload of an event.
    pub(crate) async fn event_content(
        &self,
        connection: &mut dyn Session,
        event: &FlowEvent,
    ) -> SqlResult<Option<(i64, Option<String>, String)>> {
        let query = self.sql.event_content.bind(event.due_at.is_some());
        query.bind(event.position).optional(connection).await
    }
}

/// A row of `flow_events.sql`.
impl FromRow for FlowEvent {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let position = row.read()?;
        let shard = row.read_if_valid();
        let message_id = MessageId::from_uuid(row.read_if_valid().unwrap_or_default());
        let event_type = row.read_lossy()?.unwrap_or_default();
        let aggregate_type = row.read_lossy()?;
        let aggregate_id = row.read_lossy()?;
        let aggregate = aggregate_type.as_deref().zip(aggregate_id.as_deref());
        let correlation_id = row.read_lossy()?;
        let causation_id = row.read_lossy()?;
        let (at, now, due_at): (i64, i64, Option<i64>) = row.read()?;
        let shard = shard.unwrap_or_else(|| shard_of(aggregate, message_id));
        Ok(Self {
            position,
            shard,
            message_id,
            event_type,
            aggregate_type,
            aggregate_id,
            correlation_id,
            causation_id,
            occurred_at: time_of_millis(at),
            due_at: due_at.map(time_of_millis),
            age: from_millis(now.saturating_sub(due_at.unwrap_or(at)).max(0)),
            republished_for: row.read_lossy()?,
            is_discarded: row.read()?,
            headers: (row.read_lossy()?.and_then(|json| read_headers(&json).ok()))
                .unwrap_or_default(),
            may_follow_removed: row.read()?,
        })
    }
}

// A row of `flow_receipts.sql`.
from_row!(|row| Receipt {
    message_id,
    consumer,
    event_type,
    key,
    at: time_of_millis(row.read()?),
    is_discarded,
});

// A row of `flow_subscriptions.sql`.
from_row!(|row| Subscription {
    consumer,
    event_type,
    registered_at: time_of_millis(row.read()?),
    group,
    keys_removed_until: row.read::<Option<_>>()?.map(time_of_millis),
});

// A row of `flow_notes.sql`.
from_row!(MessageNote {
    message_id,
    consumer,
    note,
});
