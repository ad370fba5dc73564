//! The rows of sagas. Times are Unix milliseconds by the database's clock.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::future::Future;
use std::sync::Mutex;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use sqlx::error::BoxDynError;
use time::OffsetDateTime;
use uuid::Uuid;

use super::parking::MAX_DELAY;
use super::{Error, Names, NoteRow, SagaBacklogStore, TableMapping};
use crate::domain::{AnyEvent, InvalidValue, KeyWriter, MessageId};
use crate::lock::lock;

/// The name of a fired timeout that stores the pivot. A release without pivots would drop a new field, but it keeps an
/// unknown timeout, and leaves its saga to another release.
pub(crate) const PIVOT: &str = "@pivot";

/// Where a saga is in its life.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum SagaStatus {
    /// Messages have arrived, but not the event that starts it.
    #[default]
    NotStarted,
    /// It waits for an event or a timeout.
    Running,
    /// It has ended without a compensation.
    Completed,
    /// It has ended, and has raised its compensations.
    Compensated,
}

impl SagaStatus {
    const ALL: [Self; 4] = [
        Self::NotStarted,
        Self::Running,
        Self::Completed,
        Self::Compensated,
    ];

    /// The name in the table, in metrics and in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NotStarted => "not_started",
            Self::Running => "running",
            Self::Completed => "completed",
            Self::Compensated => "compensated",
        }
    }

    /// Whether it is completed or compensated.
    pub const fn has_ended(self) -> bool {
        matches!(self, Self::Completed | Self::Compensated)
    }
}

/// A row of `inbox_saga`. The schema describes its columns.
#[derive(Clone, Default)]
pub struct SagaRow {
    pub(crate) key: String,
    pub(crate) saga: String,
    pub(crate) id: String,
    pub(crate) status: SagaStatus,
    pub(crate) state_version: u32,
    pub(crate) state: String,
    pub(crate) progress: SagaProgress,
    pub(crate) started_at: i64,
    pub(crate) ended_at: Option<i64>,
    pub(crate) overdue_at: Option<i64>,
    pub(crate) version: i64,
    /// When the row was read.
    pub(crate) now: i64,
}

/// What the runtime stores about a saga, beside the user's state.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct SagaProgress {
    /// The id as JSON.
    pub(crate) id: String,
    /// The id of the message that started the saga.
    pub(crate) run: Uuid,
    pub(crate) correlation_id: String,
    /// The sequence of the last raised event.
    pub(crate) sequence: i64,
    pub(crate) timeouts: Vec<StoredTimeout>,
    /// The compensations, in the order of their requests.
    pub(crate) undos: Vec<EncodedEvent>,
    pub(crate) is_compensated: bool,
    /// It is stored as the timeout [`PIVOT`].
    #[serde(skip)]
    pub(crate) is_past_pivot: bool,
    /// Whether the saga's lane may have messages. It saves a query in most steps.
    pub(crate) has_parked: bool,
}

/// A timeout that was neither handled nor cancelled.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct StoredTimeout {
    pub(crate) name: String,
    /// When it is due, counted from the saga's start.
    pub(crate) after: i64,
    /// The id of its message, once it was due.
    pub(crate) message: Option<MessageId>,
    /// Whether its message waits for the backlog, because a late message has fired it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_held: bool,
}

/// A serialized event. A program without its type can raise it.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct EncodedEvent {
    pub(crate) event_type: Cow<'static, str>,
    pub(crate) schema_version: u32,
    pub(crate) business_key: Option<String>,
    pub(crate) payload: String,
    /// Whether it is a request for which a compensation is stored.
    #[serde(skip)]
    pub(crate) has_undo: bool,
}

impl EncodedEvent {
    pub(crate) fn new(event: &dyn AnyEvent) -> Result<Self, Error> {
        let encoded = Self {
            event_type: event.event_type().into(),
            schema_version: event.schema_version(),
            business_key: event.business_key()?,
            payload: event.encode()?,
            has_undo: false,
        };
        crate::store::storable::check_event(event, &encoded.payload)?;
        Ok(encoded)
    }
}

impl SagaRow {
    /// The primary key. It has a limited length, and no key followed by `:` is the beginning of another one.
    pub(crate) fn key_of(saga: &str, id: &(impl fmt::Display + ?Sized)) -> Result<String, Error> {
        let mut key = KeyWriter::new();
        key.value(saga);
        key.literal("/");
        key.value(id);
        Ok(key.finish()?)
    }

    /// The time since the start.
    pub(crate) const fn age(&self) -> i64 {
        self.now.saturating_sub(self.started_at)
    }

    /// When the next timeout is due that has no message or is held.
    pub(crate) fn due_at(&self) -> Option<i64> {
        let waiting = self
            .progress
            .timeouts
            .iter()
            .filter(|timeout| timeout.message.is_none() || timeout.is_held);
        waiting
            .map(|timeout| self.started_at.saturating_add(timeout.after))
            .min()
    }

    /// The text columns of [`saga_table`].
    pub(super) fn texts(&self) -> Result<[String; 4], BoxDynError> {
        let mut progress = Cow::Borrowed(&self.progress);
        if progress.is_past_pivot {
            progress.to_mut().timeouts.push(StoredTimeout {
                name: PIVOT.to_owned(),
                after: 0,
                message: Some(MessageId::from_uuid(Uuid::nil())),
                is_held: false,
            });
        }
        let names: Vec<_> = progress
            .timeouts
            .iter()
            .map(|timeout| timeout.name.as_str())
            .collect();
        Ok([
            self.status.as_str().to_owned(),
            self.state.clone(),
            serde_json::to_string(&progress)?,
            names.join(" "),
        ])
    }

    /// The time columns of [`saga_table`].
    pub(super) fn times(&self) -> [Option<i64>; 4] {
        [
            Some(self.started_at),
            self.ended_at,
            self.due_at(),
            self.overdue_at,
        ]
    }
}

/// Converts a delay. It is limited, so that each database can store the time.
pub(crate) fn delay_millis(delay: Duration) -> i64 {
    i64::try_from(delay.min(MAX_DELAY).as_millis()).unwrap_or_default()
}

/// Converts a time of a saga.
pub(crate) const fn time_of_millis(millis: i64) -> OffsetDateTime {
    OffsetDateTime::UNIX_EPOCH.saturating_add(time::Duration::milliseconds(millis))
}

/// Converts the time of a message, to compare it with a deadline.
pub(crate) fn millis_of_time(time: OffsetDateTime) -> i64 {
    time.unix_timestamp() * 1_000 + i64::from(time.millisecond())
}

/// The columns that a step changes. A commit writes them like an aggregate, in the statement of the events.
///
/// Like those of aggregates, the mapping lives as long as the process. There is one for each schema and prefix.
pub(crate) fn saga_table(names: &Names) -> &'static TableMapping {
    static TABLES: Mutex<BTreeMap<String, &'static TableMapping>> = Mutex::new(BTreeMap::new());
    const COLUMNS: &str =
        "status state progress timeouts started_at ended_at due_at overdue_at state_version";
    let mut tables = lock(&TABLES);
    tables
        .entry(names.qualified("inbox_saga"))
        .or_insert_with(|| {
            Box::leak(Box::new(TableMapping {
                schema: names.schema().map(str::to_owned),
                table: format!("{}inbox_saga", names.prefix()),
                id: "key".to_owned(),
                version: "version".to_owned(),
                others: COLUMNS.split(' ').map(str::to_owned).collect(),
            }))
        })
}

/// Selects sagas. All conditions must hold. Default: all sagas.
///
/// [`Sagas`](crate::saga::Sagas) has an example.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[must_use]
pub struct SagaFilter {
    pub(super) saga: Option<String>,
    pub(super) status: Option<SagaStatus>,
    pub(super) is_overdue: bool,
    pub(super) min_age: Option<i64>,
}

impl SagaFilter {
    /// Selects all sagas.
    pub fn new() -> Self {
        Self::default()
    }

    /// Selects the sagas with this `consumer` name.
    pub fn saga(mut self, name: impl Into<String>) -> Self {
        self.saga = Some(name.into());
        self
    }

    /// Selects the sagas with this status.
    pub const fn status(mut self, status: SagaStatus) -> Self {
        self.status = Some(status);
        self
    }

    /// Selects the running sagas that are older than their `overdue_after`.
    pub const fn overdue(mut self) -> Self {
        self.is_overdue = true;
        self
    }

    /// Selects the sagas that started at least `age` ago.
    pub fn older_than(mut self, age: Duration) -> Self {
        self.min_age = Some(delay_millis(age));
        self
    }
}

/// A row of `saga_find.sql`, in the order of the fields of [`SagaRow`].
pub(super) type SagaColumns = (
    String,
    String,
    String,
    String,
    i64,
    String,
    String,
    i64,
    Option<i64>,
    Option<i64>,
    i64,
    i64,
);

pub(super) fn read_saga(columns: SagaColumns) -> Result<SagaRow, sqlx::Error> {
    let (key, saga, id, status, state_version, state, progress, ..) = columns;
    let (.., started_at, ended_at, overdue_at, version, now) = columns;
    let status = SagaStatus::ALL
        .into_iter()
        .find(|known| known.as_str() == status);
    let mut progress: SagaProgress =
        InvalidValue::read_json(&progress).map_err(|error| sqlx::Error::Decode(error.into()))?;
    progress.is_past_pivot = progress.timeouts.iter().any(|stored| stored.name == PIVOT);
    progress.timeouts.retain(|stored| stored.name != PIVOT);
    Ok(SagaRow {
        key,
        saga,
        id,
        status: status.ok_or_else(|| sqlx::Error::Decode("unknown status of a saga".into()))?,
        state_version: u32::try_from(state_version).unwrap_or(u32::MAX),
        state,
        progress,
        started_at,
        ended_at,
        overdue_at,
        version,
        now,
    })
}

/// A row of `saga_history.sql`: time, message id, event type or action, inbox key or reason, and the operator of a note.
pub type HistoryRow = (i64, Uuid, String, String, Option<String>);

/// A row of `saga_kinds.sql`: name, version of the state, names of the timeouts, and the number of such sagas.
pub type SagaKind = (String, i64, String, i64);

/// Stores sagas.
pub trait SagaStore: SagaBacklogStore {
    /// Binds the arguments for a change of the saga's row.
    fn bind_saga(arguments: &mut Self::Arguments, row: &SagaRow) -> Result<(), BoxDynError>;

    /// Reads a saga.
    fn find_saga(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        key: &str,
    ) -> impl Future<Output = Result<Option<SagaRow>, sqlx::Error>> + Send;

    /// Reads a saga, and locks it until the transaction ends.
    fn lock_saga(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        key: &str,
    ) -> impl Future<Output = Result<Option<SagaRow>, sqlx::Error>> + Send;

    /// Like [`lock_saga`](Self::lock_saga), but returns `None` if another transaction has the lock.
    fn try_lock_saga(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        key: &str,
    ) -> impl Future<Output = Result<Option<SagaRow>, sqlx::Error>> + Send;

    /// Inserts a saga that has not started, unless it exists. Returns the locked row.
    fn add_saga(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        key: &str,
        saga: &str,
        id: &str,
    ) -> impl Future<Output = Result<SagaRow, sqlx::Error>> + Send;

    /// Removes an inbox row that this transaction has inserted.
    fn unclaim(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        consumer: &str,
        idempotency_key: &str,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Whether a lane has parked messages.
    fn has_parked(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        consumer: &str,
        lane: &str,
    ) -> impl Future<Output = Result<bool, sqlx::Error>> + Send;

    /// Makes a lane due, even if its first message is dead.
    fn wake_lane(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        consumer: &str,
        lane: &str,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;

    /// Returns the keys of the sagas with the next timeouts, and the milliseconds until they are due.
    fn next_timeouts(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        saga: &str,
        most: i64,
    ) -> impl Future<Output = Result<Vec<(String, i64)>, sqlx::Error>> + Send;

    /// Counts the running and the overdue sagas of each name, up to `most`.
    fn count_sagas(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        most: i64,
    ) -> impl Future<Output = Result<Vec<(String, i64, i64)>, sqlx::Error>> + Send;

    /// Groups up to `most` running sagas by what a program must know to continue them.
    fn saga_kinds(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        most: i64,
    ) -> impl Future<Output = Result<Vec<SagaKind>, sqlx::Error>> + Send;

    /// Counts the stored compensations of up to `most` running sagas, by saga and event type.
    fn saga_undos(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        most: i64,
    ) -> impl Future<Output = Result<Vec<(String, String, i64)>, sqlx::Error>> + Send;

    /// Whether an event in the outbox has this business key.
    fn is_key_taken(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        event_type: &str,
        business_key: &str,
    ) -> impl Future<Output = Result<bool, sqlx::Error>> + Send;

    /// Lists the sagas whose keys follow `after`.
    fn list_sagas(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        filter: &SagaFilter,
        after: &str,
        most: i64,
    ) -> impl Future<Output = Result<Vec<SagaRow>, sqlx::Error>> + Send;

    /// Returns the handled messages of a saga and the operators' notes, the newest first.
    fn saga_history(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        row: &SagaRow,
        most: i64,
    ) -> impl Future<Output = Result<Vec<HistoryRow>, sqlx::Error>> + Send;

    /// Stores an operator's note about a saga.
    fn note_saga(
        connection: &mut Self::Connection,
        queries: &Self::Queries,
        row: &SagaRow,
        action: &str,
        note: NoteRow<'_>,
    ) -> impl Future<Output = Result<(), sqlx::Error>> + Send;
}
