//! The rows of sagas. Times are Unix milliseconds by the database's clock.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::Mutex;

use serde::{Deserialize, Serialize};
use sqlx::error::BoxDynError;
use uuid::Uuid;

use crate::domain::{AnyEvent, InvalidValue, KeyScope, KeyWriter, MessageId, is_reserved_header};
use crate::lock::lock;
use crate::store::driver::millis::time_of_millis;
use crate::store::driver::row::{FromRow, RowReader};
use crate::store::{Dialect, Error, Names, SqlResult, TableMapping, Value};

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
pub(crate) struct SagaRow {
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
    /// The names and values of the propagated headers. As an object, one of them could look like a compensation to
    /// `saga_undos.sql`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) headers: Vec<(String, String)>,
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

impl SagaProgress {
    /// Stores the propagated headers of a message. The first value of each name stays, so that a reply can't move the
    /// saga to another tenant.
    pub(crate) fn keep_headers(&mut self, headers: &BTreeMap<String, String>) {
        for (name, value) in headers {
            if !is_reserved_header(name) && self.headers.iter().all(|(kept, _)| kept != name) {
                self.headers.push((name.clone(), value.clone()));
            }
        }
    }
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
        crate::store::commit::storable::check_event(event, &encoded.payload)?;
        Ok(encoded)
    }

    /// Adds the tenant to its business key.
    pub(crate) fn add_scope(&mut self, scope: &KeyScope) {
        let key = self.business_key.take();
        self.business_key = key.map(|key| scope.apply_to_event(&self.event_type, key));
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

    /// Binds the arguments for a change of the row: the columns of [`saga_table`], the new version, the key and the
    /// expected version.
    pub(crate) fn bind<DB: Dialect>(
        &self,
        arguments: &mut DB::Arguments,
    ) -> Result<(), BoxDynError> {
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
        let (progress, names) = (serde_json::to_string(&progress)?, names.join(" "));
        let time = |millis: Option<i64>| Value::Time(millis.map(time_of_millis));
        let values = [
            self.status.as_str().into(),
            self.state.as_str().into(),
            progress.as_str().into(),
            names.as_str().into(),
            time(Some(self.started_at)),
            time(self.ended_at),
            time(self.due_at()),
            time(self.overdue_at),
            self.state_version.into(),
            (self.version + 1).into(),
            self.key.as_str().into(),
            self.version.into(),
        ];
        values
            .iter()
            .try_for_each(|value| DB::add_value(arguments, value))
    }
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
            let schema = names.schema().map(|schema| format!("{schema}."));
            let name = format!("{}{}inbox_saga", schema.unwrap_or_default(), names.prefix());
            let table = TableMapping::new(&name, "key", "version");
            Box::leak(Box::new(
                COLUMNS.split(' ').fold(table, TableMapping::column),
            ))
        })
}

/// A row of `saga_find.sql`.
impl FromRow for SagaRow {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        let (key, saga, id) = row.read()?;
        let (status, state_version, state, progress): (String, i64, _, String) = row.read()?;
        let status = SagaStatus::ALL
            .into_iter()
            .find(|known| known.as_str() == status);
        let mut progress: SagaProgress = InvalidValue::read_json(&progress)
            .map_err(|error| sqlx::Error::Decode(error.into()))?;
        progress.is_past_pivot = progress.timeouts.iter().any(|stored| stored.name == PIVOT);
        progress.timeouts.retain(|stored| stored.name != PIVOT);
        Ok(Self {
            key,
            saga,
            id,
            status: status.ok_or_else(|| sqlx::Error::Decode("unknown status of a saga".into()))?,
            state_version: u32::try_from(state_version).unwrap_or(u32::MAX),
            state,
            progress,
            started_at: row.read()?,
            ended_at: row.read()?,
            overdue_at: row.read()?,
            version: row.read()?,
            now: row.read()?,
        })
    }
}
