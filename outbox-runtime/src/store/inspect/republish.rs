use std::collections::BTreeMap;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::store::commit::write::headers_json;
use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{NoteRow, Session, SqlResult, Store};

/// Selects events of the outbox. `None` matches all.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct EventCriteria {
    /// The event types.
    pub event_types: Option<Vec<String>>,
    /// The aggregate's type.
    pub aggregate_type: Option<String>,
    /// The aggregate's id.
    pub aggregate_id: Option<String>,
    /// The ids of several aggregates.
    pub aggregate_ids: Option<Vec<String>>,
    /// The earliest time at which the event occurred.
    pub since: Option<OffsetDateTime>,
    /// The time before which the event occurred.
    pub before: Option<OffsetDateTime>,
}

/// Requests events to republish.
#[derive(Debug, Clone, Copy)]
pub(crate) struct EventRequest<'a> {
    /// The criteria.
    pub criteria: &'a EventCriteria,
    /// Only ids above this one.
    pub after: i64,
    /// Only ids up to this one.
    pub up_to: i64,
    /// Maximum number of events.
    pub limit: i64,
    /// The consumer for which they are republished. `None` if it belongs to another service, whose inbox is unknown.
    pub consumer: Option<&'a str>,
}

/// An event that can be republished.
#[derive(Debug)]
pub(crate) struct FoundEvent {
    /// The id in `outbox_message`.
    pub(crate) id: i64,
    /// Whether an operator has discarded it, or the inbox may have removed its key.
    pub(crate) may_repeat: bool,
    pub(crate) message_id: Uuid,
    /// The type and the id.
    pub(crate) aggregate: Option<(String, String)>,
}

// A row of `republish_find.sql`.
from_row!(|row| FoundEvent {
    id,
    may_repeat,
    message_id: row.read_if_valid().unwrap_or_default(),
    aggregate: row.read_lossy()?.zip(row.read_lossy()?),
});

/// Events to republish.
#[derive(Debug, Clone, Copy)]
pub(crate) struct EventsToCopy<'a> {
    /// The ids in `outbox_message`.
    pub ids: &'a [i64],
    /// The consumer that handles them.
    pub consumer: &'a str,
    /// The headers that the copies have in addition to their own.
    pub headers: &'a BTreeMap<String, String>,
    /// The operator's note.
    pub note: NoteRow<'a>,
}

/// Adds events to the outbox again.
impl Store {
    queries! {
        /// Returns the ids of the oldest and the newest event, or 0.
        pub(crate) fn event_range() -> (i64, i64) = republish_range.one;
    }

    /// Returns events in their order. Republished copies are left out.
    pub(crate) async fn find_events(
        &self,
        connection: &mut dyn Session,
        request: &EventRequest<'_>,
    ) -> SqlResult<Vec<FoundEvent>> {
        let criteria = request.criteria;
        let query = self
            .sql
            .republish_find
            .bind(request.after)
            .bind(request.up_to)
            .bind(request.limit)
            .bind(request.consumer)
            .bind(criteria.event_types.as_deref())
            .bind(&criteria.aggregate_type)
            .bind(&criteria.aggregate_id)
            .bind(criteria.since)
            .bind(criteria.before)
            .bind(criteria.aggregate_ids.as_deref());
        query.all(connection).await
    }

    /// Adds copies of events to the end of the log, in the same order, and writes the notes. Returns their number.
    pub(crate) async fn copy_events(
        &self,
        connection: &mut dyn Session,
        events: &EventsToCopy<'_>,
    ) -> SqlResult<u64> {
        let headers = headers_json(events.headers);
        let query = self
            .sql
            .republish_copy
            .bind(events.ids)
            .bind(&headers)
            .bind(events.note.run)
            .bind(events.consumer)
            .bind(events.note.operator)
            .bind(events.note.reason);
        query.count_changes(connection).await
    }
}
