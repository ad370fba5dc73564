use std::sync::Arc;
use std::time::Duration;

use serde_json::json;
use sqlx::error::{BoxDynError, DatabaseError};
use sqlx::sqlite::{
    Sqlite, SqliteArguments, SqliteConnection, SqliteError, SqliteQueryResult, SqliteRow,
};
use sqlx::{Arguments, Executor, Row as _, ValueRef};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::store::driver::millis::millis_of_time;
use crate::store::driver::query::Statement;
use crate::store::driver::statement::{Statements, include_statements, statements};
use crate::store::error::Cause;
use crate::store::{
    Capabilities, Dialect, Driver, ErrorClass, Names, Request, Response, Row, SqlResult, Store,
    TypedDriver, TypedStore, Value,
};

statements! {
    /// The statements that the code in this folder runs, from its own `sql/` or that of a subject.
    pub struct OwnStatements, include_own;
    inbox_lane inbox_reserve insert_events insert_json_events insert_json_scheduled
    insert_scheduled keys_due keys_left keys_page keys_scheduled keys_stored lease_others
    lease_remove_ended lease_renew log_require park_check park_lane park_message parked_attempt parked_behind
    parked_behind_event parked_cause parked_delete parked_discard parked_due_events parked_due_lanes
    parked_failed parked_forget parked_lock parked_note parked_own_lane parked_requeue parked_take
    partition_owned relay_advance relay_journal relay_went_back relay_lock relay_owned relay_read relay_read_on
    relay_read_together request_answer retention_see_discarded retention_see_inbox retention_see_journal
    retention_see_notes retention_see_outbox retention_see_requests scheduled_cancel scheduled_move scheduled_moved
}

/// Result codes of SQLite. The higher bytes of an extended code add details.
const BUSY: u32 = 5;
const LOCKED: u32 = 6;
const FULL: u32 = 13;

impl Dialect for Sqlite {
    type Own = OwnStatements;

    const QUOTE: char = '"';

    const CAPABILITIES: Capabilities = Capabilities {
        has_single_writer: true,
        has_server: false,
        has_atomic_operations: false,
        has_atomic_migrations: true,
        commits_implicitly: false,
        has_sequences: false,
        has_schemas: false,
        has_settings: false,
        has_notifications: false,
        commits_in_id_order: true,
        counts_changes_in_views: false,
    };

    #[inline(never)]
    fn erase_driver(driver: Arc<TypedDriver<Self>>) -> Arc<dyn Driver> {
        driver
    }

    fn new_store(names: &Names) -> TypedStore<Self> {
        TypedStore {
            untyped: Store::new(names, include_statements!(names, "sqlite")),
            own: include_own!(names, "sqlite"),
        }
    }

    fn add_value(arguments: &mut SqliteArguments, value: &Value<'_>) -> Result<(), BoxDynError> {
        match value {
            Value::Boolean(value) => arguments.add(value),
            Value::Integer(value) => arguments.add(value),
            Value::Text(value) => arguments.add(*value),
            Value::Uuid(value) => arguments.add(value),
            Value::Time(value) => arguments.add(value.map(millis_of_time)),
            Value::Duration(value) => arguments.add(value.map(as_millis)),
            Value::Table(names, table) => arguments.add(format!("{}{table}", names.prefix())),
            list => arguments.add(as_json(list).map(|list| json!(list).to_string())),
        }
    }

    async fn run_query(
        connection: &mut SqliteConnection,
        request: Request<'_>,
    ) -> SqlResult<Response<Self::Row>> {
        let mut response = Response::empty();
        for sql in request.statements {
            let results = connection.fetch_many(request.numbered::<Self>(sql)?);
            response = Response::collect(results, SqliteQueryResult::rows_affected).await?;
        }
        Ok(response)
    }

    fn classify_error(error: &(dyn DatabaseError + 'static)) -> Option<ErrorClass> {
        let code = error.try_downcast_ref::<SqliteError>()?.code();
        let code: u32 = code.and_then(|code| code.parse().ok()).unwrap_or_default();
        let cause = match code & 0xff {
            BUSY | LOCKED => Cause::WriteLock,
            FULL => Cause::DiskFull,
            // They have no code of their own.
            _ if error.message().starts_with("no such table") => Cause::MissingTable,
            _ if error.message().starts_with("no such column") => Cause::MissingTable,
            _ => Cause::Other,
        };
        let is_transient = cause == Cause::WriteLock;
        Some(ErrorClass {
            cause,
            is_transient,
        })
    }
}

/// The elements of a list, or its rows as objects. `None` for NULL.
fn as_json(list: &Value<'_>) -> Option<Vec<serde_json::Value>> {
    fn all<T: serde::Serialize>(list: impl IntoIterator<Item = T>) -> Vec<serde_json::Value> {
        list.into_iter().map(|element| json!(element)).collect()
    }
    match list {
        Value::Booleans(list) => Some(all(list)),
        Value::Integers(list) => list.as_ref().map(all),
        Value::Texts(list) => list.as_ref().map(all),
        Value::Uuids(list) => Some(all(list)),
        Value::Durations(list) => Some(all(list.iter().map(|one| one.map(as_millis)))),
        Value::Rows(columns) => {
            let mut rows = Vec::new();
            for (name, list) in columns {
                let list = as_json(list)?;
                rows.resize_with(list.len(), serde_json::Map::new);
                for (row, element) in rows.iter_mut().zip(list) {
                    row.insert((*name).to_owned(), element);
                }
            }
            Some(rows.into_iter().map(Into::into).collect())
        }
        _ => None,
    }
}

impl Row for SqliteRow {
    fn is_null(&self, column: usize) -> SqlResult<bool> {
        Ok(self.try_get_raw(column)?.is_null())
    }

    fn boolean(&self, column: usize) -> SqlResult<bool> {
        self.try_get(column)
    }

    fn integer(&self, column: usize) -> SqlResult<i64> {
        self.try_get(column)
    }

    fn text(&self, column: usize) -> SqlResult<String> {
        self.try_get(column)
    }

    fn bytes(&self, column: usize) -> SqlResult<Vec<u8>> {
        self.try_get_unchecked(column)
    }

    fn uuid(&self, column: usize) -> SqlResult<Uuid> {
        self.try_get(column)
    }

    fn time(&self, column: usize) -> SqlResult<OffsetDateTime> {
        as_time(self.try_get(column)?)
    }
}

pub(super) fn as_millis(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)
}

/// Converts Unix milliseconds.
pub(super) fn as_time(millis: i64) -> SqlResult<OffsetDateTime> {
    OffsetDateTime::from_unix_timestamp_nanos(i128::from(millis) * 1_000_000)
        .map_err(sqlx::Error::decode)
}
