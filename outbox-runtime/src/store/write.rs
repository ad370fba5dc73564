use std::borrow::Cow;
use std::collections::{BTreeMap, HashSet};
use std::future::Future;
use std::time::Duration;

use sqlx::Database;
use time::OffsetDateTime;

use super::persist::Change;
use super::{ConflictMark, Dialect, Error, Store, TableMapping};
use crate::domain::{CHAIN_HEADER, MessageId, Shard};

/// A change of one row of an aggregate's table.
///
/// Its arguments are already bound:
///
/// - [`Change::Insert`]: the id, the other columns, the new version.
/// - [`Change::Update`]: the other columns, the new version, the id, the expected version.
/// - [`Change::Delete`]: the id, the expected version.
#[derive(Debug)]
pub struct RowWrite {
    /// Insert, update or delete.
    pub change: Change,
    /// The table.
    pub table: &'static TableMapping,
    /// The aggregate's type, for errors.
    pub aggregate_type: &'static str,
    /// The aggregate's id as text, for errors and the order of the changes.
    pub aggregate_id: String,
    /// The version that the row must have, for errors.
    pub expected_version: i64,
    /// The number of arguments before those of this row.
    pub first_argument: usize,
}

/// An event to store.
#[derive(Debug)]
pub struct EventRow {
    /// The shard of its aggregate.
    pub shard: Shard,
    /// The message id.
    pub message_id: MessageId,
    /// The event type.
    pub event_type: Cow<'static, str>,
    /// The schema version.
    pub schema_version: u32,
    /// The aggregate's type, id and sequence.
    pub aggregate: Option<(Cow<'static, str>, String, i64)>,
    /// The business key.
    pub business_key: Option<String>,
    /// The event as JSON text.
    pub payload: String,
}

/// The end of the key of a rescheduled event whose business key is already in the outbox. A template can't contain a
/// tab. `scheduled_move.sql` moves such an event without its key.
pub(crate) const REPEATED_KEY: &str = "\tagain";

/// A scheduled event.
#[derive(Debug)]
pub struct ScheduledRow {
    /// The event.
    pub event: EventRow,
    /// When it is due.
    pub due: Due,
    /// Whether its unit of work has cancelled its key. It is then stored even if the outbox has the key.
    pub(crate) is_rescheduled: bool,
}

/// When a scheduled event is due.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Due {
    /// At this time.
    At(OffsetDateTime),
    /// This long after the insert, by the database's clock.
    After(Duration),
}

/// The columns that are equal for all events of a commit.
#[derive(Debug, Clone, Default)]
pub struct SharedColumns {
    /// The name of the service.
    pub producer: String,
    /// The correlation id of the business process.
    pub correlation_id: String,
    /// The id of the message that caused the events.
    pub causation_id: Option<String>,
    /// The `traceparent` of the W3C trace context.
    pub traceparent: Option<String>,
    /// The `tracestate` of the W3C trace context.
    pub tracestate: Option<String>,
    /// The headers.
    pub headers: BTreeMap<String, String>,
}

impl SharedColumns {
    /// The headers of scheduled events as JSON text. Such an event starts a new chain, so that a handler that repeats at
    /// an interval does not count as a loop.
    pub(super) fn scheduled_headers(&self) -> Option<String> {
        let mut headers = self.headers.clone();
        headers.remove(CHAIN_HEADER);
        headers_json(&headers)
    }
}

/// All changes of a commit.
pub struct WriteBatch<DB: Database> {
    /// The changed rows of aggregates. Each row occurs once.
    pub rows: Vec<RowWrite>,
    /// The arguments of the rows: one list for all rows with [`WriteStore::ONE_STATEMENT`], otherwise one for each row.
    pub arguments: Vec<DB::Arguments>,
    /// The events, in the order in which they were raised.
    pub events: Vec<EventRow>,
    /// The scheduled events.
    pub scheduled: Vec<ScheduledRow>,
    /// The common columns of all events.
    pub shared: SharedColumns,
}

impl<DB: Database> Default for WriteBatch<DB> {
    fn default() -> Self {
        Self {
            rows: Vec::new(),
            arguments: Vec::new(),
            events: Vec::new(),
            scheduled: Vec::new(),
            shared: SharedColumns::default(),
        }
    }
}

/// Writes the changes of a unit of work.
pub trait WriteStore: Dialect {
    /// Whether rows and events are written by one statement.
    const ONE_STATEMENT: bool;

    /// Writes the batch.
    ///
    /// Without [`ONE_STATEMENT`](Self::ONE_STATEMENT), the caller must begin a transaction and roll it back after an
    /// error. Rows are written in the order of table and id, so that two commits can't deadlock. Events follow.
    fn write(
        connection: &mut Self::Connection,
        store: &Store<Self>,
        batch: WriteBatch<Self>,
    ) -> impl Future<Output = Result<(), Error>> + Send;
}

/// Marks the error that a statement raises on purpose if an update or a delete matches several rows.
pub(super) const SEVERAL_ROWS: &str = "outbox-several-rows:";

impl RowWrite {
    /// The error for an id and a version that several rows have.
    pub(crate) fn not_unique(&self) -> Error {
        Error::SeveralRows {
            aggregate_type: self.aggregate_type,
            aggregate_id: self.aggregate_id.clone(),
        }
    }

    /// The error for a row that already exists or has another version.
    pub(crate) fn refused(&self) -> Error {
        let aggregate_type = self.aggregate_type;
        let aggregate_id = self.aggregate_id.clone();
        match self.change {
            Change::Insert => Error::AlreadyExists {
                aggregate_type,
                aggregate_id,
            },
            Change::Update | Change::Delete => Error::VersionConflict {
                aggregate_type,
                aggregate_id,
                expected_version: self.expected_version,
                mark: ConflictMark,
            },
        }
    }
}

impl EventRow {
    /// The event type and the business key, which must be unique together.
    pub(crate) fn key(&self) -> Option<(&str, &str)> {
        Some((&self.event_type, self.business_key.as_deref()?))
    }
}

/// The source of [`Error::DuplicateEvent`] if it is not an error of the database.
pub(crate) fn key_taken() -> sqlx::Error {
    sqlx::Error::InvalidArgument("the business key is already scheduled or stored".to_owned())
}

/// The headers as JSON text. Returns `None` for a message without headers.
pub(super) fn headers_json(headers: &BTreeMap<String, String>) -> Option<String> {
    if headers.is_empty() {
        return None;
    }
    // Serializing a map of strings can't fail.
    serde_json::to_string(headers).ok()
}

impl<DB: Database> WriteBatch<DB> {
    /// Whether the batch is empty.
    pub fn is_empty(&self) -> bool {
        self.rows.is_empty() && self.events.is_empty() && self.scheduled.is_empty()
    }

    /// The error for a duplicate business key.
    pub(crate) fn duplicate_event(&self, source: sqlx::Error) -> Error {
        let events = self
            .events
            .iter()
            .chain(self.scheduled.iter().map(|row| &row.event));
        let keys = events
            .filter_map(|event| Some((event.event_type.to_string(), event.business_key.clone()?)))
            .collect();
        Error::DuplicateEvent { keys, source }
    }

    /// Checks that the business key of each scheduled event occurs once in this batch. The unique indexes can't check
    /// this, because stored events are in another table, and a rescheduled event replaces a row with its key.
    pub(crate) fn check_keys(&self) -> Result<(), Error> {
        let mut seen: HashSet<_> = self.events.iter().filter_map(EventRow::key).collect();
        let mut scheduled = self.scheduled.iter().filter_map(|row| row.event.key());
        if scheduled.any(|key| !seen.insert(key)) {
            return Err(self.duplicate_event(key_taken()));
        }
        Ok(())
    }
}
