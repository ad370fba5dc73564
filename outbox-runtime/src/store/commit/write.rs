use std::borrow::Cow;
use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use sqlx::error::{BoxDynError, ErrorKind};
use sqlx::{Arguments, Database};
use time::OffsetDateTime;

use crate::domain::{CHAIN_HEADER, MessageId, Shard};
use crate::store::mapping::VersionCheck;
use crate::store::{
    AnswerRow, Backend, CombinedWrite, Dialect, Error, MissedKey, RowWrite, SqlResult, Table,
    TypedDriver, TypedStore,
};

/// Number of arguments after which a statement ends. PostgreSQL's limit is 65,535, and one more write must fit.
pub(in crate::store) const MAX_ARGUMENTS: usize = 30_000;
/// Number of writes after which a batch is full. The planning time grows with the square of this number, and with
/// thousands of them PostgreSQL's stack overflows.
const MAX_WRITES: usize = 200;

/// Binds the arguments of a write.
pub(crate) type Bind<'a, DB> =
    &'a dyn Fn(&mut <DB as Database>::Arguments) -> Result<(), BoxDynError>;

/// An event to store.
#[derive(Debug, Clone)]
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
    /// A header that the other events of the commit lack: the time of a forwarded event, or another tenant.
    pub(crate) own_header: Option<(&'static str, String)>,
    /// It replaces the shared one.
    pub(crate) correlation_id: Option<String>,
    /// The columns of its unit of work, if another one writes it.
    pub(crate) origin: Option<Arc<SharedColumns>>,
}

/// The operation in the error of a check of the transaction.
pub(crate) const CONTINUING: &str =
    "continuing a transaction that has ended or in which a statement has failed";

/// The end of the key of a rescheduled event whose business key is already in the outbox. A template can't contain a
/// tab. `scheduled_move.sql` moves such an event without its key.
pub(crate) const REPEATED_KEY: &str = "\tagain";

/// The end of the business key that `job_for` gives to an event without one, so that an index finds the event. The key
/// contains the message id, so it needs no check for duplicates.
pub(crate) const JOB_KEY: &str = "\tjob";

/// A scheduled event.
#[derive(Debug, Clone)]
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
    /// The columns that apply to an event.
    pub(in crate::store) fn of<'a>(&'a self, event: &'a EventRow) -> &'a Self {
        event.origin.as_deref().unwrap_or(self)
    }

    /// The headers of an event with one of its own, as JSON text. `None` for other events.
    pub(in crate::store) fn own_headers(&self, event: &EventRow) -> Option<String> {
        let (name, value) = event.own_header.clone()?;
        let mut headers = self.of(event).headers.clone();
        headers.insert(name.to_owned(), value);
        headers_json(&headers)
    }

    pub(in crate::store) fn correlation_id_of<'a>(&'a self, event: &'a EventRow) -> &'a str {
        event
            .correlation_id
            .as_ref()
            .unwrap_or(&self.of(event).correlation_id)
    }

    /// The headers of scheduled events as JSON text. Such an event starts a new chain, so that a handler that repeats at
    /// an interval does not count as a loop.
    pub(crate) fn scheduled_headers(&self) -> Option<String> {
        let mut headers = self.headers.clone();
        headers.remove(CHAIN_HEADER);
        headers_json(&headers)
    }
}

/// All changes of a commit.
pub struct WriteBatch<DB: Database> {
    /// The writes of aggregates, in the order of the calls. Each aggregate is changed once.
    pub rows: Vec<RowWrite>,
    /// The arguments of the writes, for each statement. Without [`WriteStore::ONE_STATEMENT`], each write is one.
    pub arguments: Vec<DB::Arguments>,
    /// The aggregates whose version a trigger may change.
    pub(crate) version_checks: Vec<VersionCheck<DB>>,
    /// Whether the next write needs a new statement.
    is_statement_ended: bool,
    /// The keys for which the unit of work has found no aggregate.
    pub(crate) missed_keys: Vec<MissedKey>,
    /// The tables for which the unit of work has taken ids.
    pub generated: Vec<&'static Table>,
    /// Whether the transaction belongs to the user.
    pub is_joined: bool,
    /// Whether its statement must check that the transaction is still open. See [`can_check`](Self::can_check).
    pub(crate) checks_transaction: bool,
    /// The events, in the order in which they were raised.
    pub events: Vec<EventRow>,
    /// The scheduled events.
    pub scheduled: Vec<ScheduledRow>,
    /// The answer to the request whose key the transaction has reserved.
    pub(crate) answer: Option<AnswerRow>,
    /// The common columns of all events.
    pub shared: SharedColumns,
}

impl<DB: Database> Default for WriteBatch<DB> {
    fn default() -> Self {
        Self {
            rows: Vec::new(),
            arguments: Vec::new(),
            version_checks: Vec::new(),
            is_statement_ended: false,
            missed_keys: Vec::new(),
            generated: Vec::new(),
            is_joined: false,
            checks_transaction: false,
            events: Vec::new(),
            scheduled: Vec::new(),
            answer: None,
            shared: SharedColumns::default(),
        }
    }
}

/// Writes the changes of a unit of work.
pub trait WriteStore: Dialect {
    /// Whether one statement can contain several writes and the events.
    const ONE_STATEMENT: bool;

    /// Writes the batch: the aggregates in the order of the calls, and then the events.
    ///
    /// Unless the batch [is one statement](WriteBatch::is_one_statement), the caller must begin a transaction and roll
    /// it back after an error. Rows are locked in the order of table and id, so that two commits can't deadlock.
    fn write(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        batch: WriteBatch<Self>,
    ) -> impl Future<Output = Result<(), Error>> + Send;

    /// Runs one statement for many aggregates. The caller must roll its transaction back after an error.
    ///
    /// It is only called with [`ONE_STATEMENT`](Self::ONE_STATEMENT).
    fn write_combined(
        _connection: &mut Self::Connection,
        _write: CombinedWrite<Self>,
    ) -> impl Future<Output = Result<(), Error>> + Send {
        async { Err(Error::MustRollBack) }
    }

    /// The SQL files that together insert the events of one JSON argument.
    fn insert_json_events(store: &TypedStore<Self>) -> Vec<&str>;

    /// The same for an array of the events and the scheduled events. Without [`ONE_STATEMENT`](Self::ONE_STATEMENT), it
    /// inserts only the scheduled ones.
    fn insert_json_scheduled(store: &TypedStore<Self>) -> Vec<&str>;

    /// Takes `count` ids for a table, each in a row. They are `NULL` if its sequence is missing.
    ///
    /// With a single writer, the caller must begin a transaction.
    fn next_ids(
        connection: &mut Self::Connection,
        driver: &TypedDriver<Self>,
        table: &Table,
        id_type: &Self::TypeInfo,
        count: i64,
    ) -> impl Future<Output = SqlResult<Vec<Self::Row>>> + Send;
}

/// Marks the error that a statement raises on purpose if an update or a delete matches several rows.
#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-postgres"))]
pub(in crate::store) const SEVERAL_ROWS: &str = "outbox-several-rows:";

impl EventRow {
    /// The event type and the business key, which must be unique together. `None` for a [`JOB_KEY`].
    pub(crate) fn key(&self) -> Option<(&str, &str)> {
        let key = self.business_key.as_deref()?;
        (!key.ends_with(JOB_KEY)).then_some((&self.event_type, key))
    }
}

/// The source of [`Error::DuplicateEvent`] if it is not an error of the database.
pub(crate) fn key_taken() -> sqlx::Error {
    sqlx::Error::InvalidArgument("the business key is already scheduled or stored".to_owned())
}

/// The headers as JSON text. Returns `None` for a message without headers.
pub(in crate::store) fn headers_json(headers: &BTreeMap<String, String>) -> Option<String> {
    if headers.is_empty() {
        return None;
    }
    // Serializing a map of strings can't fail.
    serde_json::to_string(headers).ok()
}

impl<DB: WriteStore> WriteBatch<DB> {
    /// Whether its statement can also check the transaction, which saves a round trip after SQL of the user.
    pub(crate) fn can_check(&self) -> bool {
        self.is_one_statement() && self.rows.is_empty() && self.answer.is_none()
    }

    /// Whether it is atomic without a transaction.
    pub fn is_one_statement(&self) -> bool {
        DB::ONE_STATEMENT && self.arguments.len() <= 1 && self.version_checks.is_empty()
    }

    /// Whether it should be written before the next aggregate is added.
    pub(crate) fn is_full(&self) -> bool {
        DB::ONE_STATEMENT && (self.rows.len() >= MAX_WRITES || self.is_statement_full())
    }

    fn is_statement_full(&self) -> bool {
        // One aggregate can have many writes, if its children change in different columns.
        let earlier = self.rows.iter().nth_back(2 * MAX_WRITES);
        earlier.is_some_and(|row| row.statement + 1 == self.arguments.len())
            || self.arguments.last().map_or(0, Arguments::len) >= MAX_ARGUMENTS
    }

    /// Makes the next write begin a new statement.
    pub(in crate::store) const fn end_statement(&mut self) {
        self.is_statement_ended = true;
    }

    /// Binds the arguments of the next write. Returns its [`RowWrite::statement`] and [`RowWrite::first_argument`].
    pub(crate) fn bind(&mut self, bind: Bind<'_, DB>) -> Result<(usize, usize), BoxDynError> {
        let is_ended = std::mem::take(&mut self.is_statement_ended);
        if !DB::ONE_STATEMENT || is_ended || self.arguments.is_empty() || self.is_statement_full() {
            self.arguments.push(DB::Arguments::default());
        }
        let statement = self.arguments.len() - 1;
        let arguments = self.arguments.last_mut().ok_or("no statement")?;
        let first_argument = arguments.len();
        bind(arguments)?;
        Ok((statement, first_argument))
    }
}

impl<DB: Backend> WriteBatch<DB> {
    /// Like [`WriteStore::write`], and follows the triggers that change versions.
    pub(crate) async fn write(
        mut self,
        connection: &mut DB::Connection,
        store: &TypedStore<DB>,
    ) -> Result<(), Error> {
        let checks = std::mem::take(&mut self.version_checks);
        let written = DB::write(connection, store, self).await;
        if written.as_ref().is_err_and(may_follow_migration) {
            store.facts.forget();
        }
        written?;
        for check in checks {
            let checked = Box::pin(check.run(connection)).await;
            checked.map_err(Error::database("reading the version of an aggregate"))?;
        }
        Ok(())
    }
}

/// Whether the error can come from a change of the tables that the cached facts lack.
fn may_follow_migration(error: &Error) -> bool {
    let Error::Database {
        source: sqlx::Error::Database(source),
        ..
    } = error
    else {
        return false;
    };
    matches!(source.kind(), ErrorKind::Other | ErrorKind::UniqueViolation)
        && !error.is_transient()
        && error.taken_key().is_none()
}

impl<DB: Database> WriteBatch<DB> {
    /// Whether the batch is empty.
    pub fn is_empty(&self) -> bool {
        self.rows.is_empty()
            && self.events.is_empty()
            && self.scheduled.is_empty()
            && self.answer.is_none()
    }

    /// Takes the events of another unit of work, which keep their context.
    pub(crate) fn adopt_events(&mut self, other: &mut Self) {
        let origin = Arc::new(std::mem::take(&mut other.shared));
        let scheduled = other.scheduled.iter_mut().map(|row| &mut row.event);
        for event in other.events.iter_mut().chain(scheduled) {
            event.origin = Some(Arc::clone(&origin));
        }
        self.events.append(&mut other.events);
        self.scheduled.append(&mut other.scheduled);
    }

    /// A batch with only the events of this one.
    pub(crate) fn copy_events(&self) -> Self {
        Self {
            events: self.events.clone(),
            scheduled: self.scheduled.clone(),
            shared: self.shared.clone(),
            ..Self::default()
        }
    }

    /// The error for a duplicate business key.
    pub(crate) fn duplicate_event(&self, source: sqlx::Error) -> Error {
        let events = self
            .events
            .iter()
            .chain(self.scheduled.iter().map(|row| &row.event));
        let keys = events
            .filter_map(EventRow::key)
            .map(|(name, key)| (name.to_owned(), key.to_owned()))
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
