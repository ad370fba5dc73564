use uuid::Uuid;

use crate::store::driver::query::queries;
use crate::store::{FlowEvent, Session, SqlResult, Store, Value};

/// What events must have. `None` matches all.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct EventConditions {
    pub(crate) event_type: Option<String>,
    pub(crate) aggregate_id: Option<String>,
    pub(crate) correlation_id: Option<String>,
    pub(crate) message_id: Option<Uuid>,
}

/// The branch of `event_ids.sql` that finds candidates.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum EventSource {
    /// Reads all events in the range, and checks all conditions.
    Scan,
    /// Returns only the id that follows `limit` others.
    Window,
    /// The events that the relay has parked.
    Parked,
    CorrelationId,
    /// It needs the optional index.
    MessageId,
    /// It needs the optional index.
    AggregateId,
}

/// One search in `outbox_message` or `outbox_scheduled`.
#[derive(Debug, Clone, Copy)]
pub(crate) struct EventLookup<'a> {
    pub(crate) source: EventSource,
    pub(crate) is_scheduled: bool,
    pub(crate) above: i64,
    pub(crate) below: i64,
    pub(crate) limit: u32,
    pub(crate) conditions: &'a EventConditions,
}

impl EventConditions {
    pub(crate) fn matches(&self, event: &FlowEvent) -> bool {
        let allows = |wanted: &Option<String>, found: Option<&String>| {
            wanted.is_none() || wanted.as_ref() == found
        };
        allows(&self.event_type, Some(&event.event_type))
            && allows(&self.aggregate_id, event.aggregate_id.as_ref())
            && allows(&self.correlation_id, event.correlation_id.as_ref())
            && (self.message_id).is_none_or(|id| id == event.message_id.as_uuid())
    }

    /// Whether a text contains NUL, which no stored event has.
    pub(crate) fn has_nul(&self) -> bool {
        let texts = [&self.event_type, &self.aggregate_id, &self.correlation_id];
        texts.into_iter().flatten().any(|text| text.contains('\0'))
    }
}

impl EventSource {
    /// For an index, it is the name of its column.
    const fn name(self) -> &'static str {
        match self {
            Self::Scan => "scan",
            Self::Window => "window",
            Self::Parked => "parked",
            Self::CorrelationId => "correlation_id",
            Self::MessageId => "message_id",
            Self::AggregateId => "aggregate_id",
        }
    }
}

/// Searches events for operators. It only reads.
impl Store {
    queries! {
        /// Returns events without their payloads, the highest id first.
        pub(crate) fn event_rows(is_scheduled: bool, ids: &[i64]) -> Vec<FlowEvent> = event_rows.all;
    }

    /// Returns the ids of candidates, the highest first.
    pub(crate) async fn event_ids(
        &self,
        connection: &mut dyn Session,
        lookup: EventLookup<'_>,
    ) -> SqlResult<Vec<i64>> {
        let conditions = lookup.conditions;
        let query = self
            .sql
            .event_ids
            .bind(lookup.source.name())
            .bind(lookup.is_scheduled)
            .bind(lookup.above)
            .bind(lookup.below)
            .bind(lookup.limit)
            .bind(&conditions.event_type)
            .bind(&conditions.aggregate_id)
            .bind(&conditions.correlation_id)
            .bind(conditions.message_id);
        // A generic plan has the cost of all branches, and would be compiled for each call.
        query.uncached().all(connection).await
    }

    /// Returns the statement that creates the optional index for `source`; `None` if the index exists.
    pub(crate) async fn missing_event_index(
        &self,
        connection: &mut dyn Session,
        is_scheduled: bool,
        source: EventSource,
    ) -> SqlResult<Option<String>> {
        let table = match is_scheduled {
            true => "outbox_scheduled",
            false => "outbox_message",
        };
        let table = Value::Table(&self.names, table);
        let query = self.sql.event_index.bind(table).bind(source.name());
        query.optional(connection).await
    }
}
