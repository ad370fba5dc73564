use std::ops::Deref;
use std::sync::Arc;

use sqlx::error::{BoxDynError, DatabaseError};
use sqlx::mysql::{MySql, MySqlArguments, MySqlConnection, MySqlDatabaseError, MySqlRow};
use sqlx::{Column, Row as _, Type, TypeInfo, ValueRef};
use time::OffsetDateTime;
use uuid::Uuid;

use super::counters::Counters;
use super::second_connection::SecondConnection;
use super::truncation::Modes;
use super::{placeholders, script};
use crate::store::driver::query::Statement;
use crate::store::driver::statement::{Statements, include_statements, statements};
use crate::store::error::{Cause, of_sqlstate};
use crate::store::{
    Backend, Capabilities, Dialect, Driver, ErrorClass, Names, Request, Response, Row, SqlResult,
    Store, TypedDriver, TypedStore, Value, Values, millis_of_time,
};

statements! {
    /// The statements that the code in this folder runs, from its own `sql/` or that of a subject.
    pub struct OwnStatements, include_own;
    inbox_reserve inbox_reserve_all insert_events insert_json_events insert_json_scheduled
    insert_scheduled keys_due keys_left keys_page keys_scheduled keys_stored
    lease_expired lease_others lease_renew log_engines log_lock log_require park_check park_hold park_lane park_message
    parked_attempt parked_behind parked_change parked_due_events parked_due_lanes parked_events parked_failed
    parked_lock parked_lock_lanes parked_own_lane parked_take partition_owned relay_advance relay_events relay_journal
    relay_lock relay_owned relay_read request_answer scheduled_cancel scheduled_move slot_current slot_free slot_lock
    slot_uncommitted table_next_ids check_privileges inbox_undo parked_restore scheduled_delete slot_count
}

/// The statements, and the state that only this database needs.
pub struct Own {
    sql: OwnStatements,
    pub(super) counters: Counters,
    pub(super) modes: Modes,
    pub(super) second: SecondConnection,
}

impl Deref for Own {
    type Target = OwnStatements;

    fn deref(&self) -> &OwnStatements {
        &self.sql
    }
}

pub(super) const DUPLICATE_KEY: u16 = 1062;
pub(super) const LOCK_TIMEOUT: u16 = 1205;
pub(super) const LOCK_NOWAIT: u16 = 3572;
pub(super) const NO_SAVEPOINT: u16 = 1305;

pub(super) fn error_number(error: &sqlx::Error) -> Option<u16> {
    Some(
        error
            .as_database_error()?
            .try_downcast_ref::<MySqlDatabaseError>()?
            .number(),
    )
}

impl Backend for MySql {}

impl Dialect for MySql {
    type Own = Own;

    const QUOTE: char = '`';

    const CAPABILITIES: Capabilities = Capabilities {
        has_single_writer: false,
        has_server: true,
        has_atomic_operations: false,
        has_atomic_migrations: false,
        commits_implicitly: true,
        has_sequences: false,
        has_schemas: true,
        has_settings: false,
        has_notifications: false,
        commits_in_id_order: false,
        counts_changes_in_views: true,
    };

    #[inline(never)]
    fn erase_driver(driver: Arc<TypedDriver<Self>>) -> Arc<dyn Driver> {
        driver
            .store
            .own
            .second
            .of_user
            .get_or_init(|| driver.pool.clone());
        driver
    }

    fn new_store(names: &Names) -> TypedStore<Self> {
        TypedStore {
            untyped: Store {
                reader_grants: reader_grants(names),
                ..Store::new(names, include_statements!(names, "mysql"))
            },
            own: Own {
                sql: include_own!(names, "mysql"),
                counters: Counters::default(),
                modes: Modes::default(),
                second: SecondConnection::default(),
            },
        }
    }

    /// Only for the SQL of the mapping. `placeholders.rs` binds the values of files.
    fn add_value(arguments: &mut MySqlArguments, value: &Value<'_>) -> Result<(), BoxDynError> {
        match *value {
            Value::Integer(value) => Self::add(arguments, value),
            Value::Text(value) => Self::add(arguments, value),
            Value::Time(value) => Self::add(arguments, value.map(placeholders::as_datetime)),
            _ => Err("a mapped column of the runtime must be an integer, a text or a time".into()),
        }
    }

    async fn run_query(
        connection: &mut MySqlConnection,
        request: Request<'_>,
    ) -> SqlResult<Response<MySqlRow>> {
        script::run(connection, request).await
    }

    /// Most errors have the SQLSTATE `HY000` or `42000`, so their number decides.
    fn classify_error(error: &(dyn DatabaseError + 'static)) -> Option<ErrorClass> {
        let error = error.try_downcast_ref::<MySqlDatabaseError>()?;
        let (cause, is_transient) = match error.number() {
            // The server shuts down, or has closed a killed or idle session.
            1053 | 1927 | 3169 | 4031 => (Cause::ConnectionLost, true),
            // The row has changed since the snapshot; a deadlock.
            1020 | 1213 => (Cause::SerializationFailure, true),
            LOCK_TIMEOUT | LOCK_NOWAIT => (Cause::LockTimeout, true),
            1290 | 1792 | 1836 => (Cause::ReadOnly, true),
            1021 | 1114 => (Cause::DiskFull, true),
            1054 | 1146 => (Cause::MissingTable, false),
            1044 | 1142 | 1143 | 1227 => (Cause::NoPrivilege, false),
            1040 | 1203 | 1226 => (Cause::ConnectionLimit, true),
            // The server has too many prepared statements; the statement was interrupted, has timed out, or has met a
            // change of its table.
            1461 | 1317 | 1969 | 3024 | 1412 | 1615 => (Cause::Other, true),
            // A deadlock has removed all savepoints. A missing function has the same number.
            NO_SAVEPOINT => (Cause::Other, error.message().contains("SAVEPOINT")),
            _ => return Some(of_sqlstate(error.code().unwrap_or_default())),
        };
        Some(ErrorClass {
            cause,
            is_transient,
        })
    }
}

impl Row for MySqlRow {
    fn is_null(&self, column: usize) -> SqlResult<bool> {
        Ok(self.try_get_raw(column)?.is_null())
    }

    fn boolean(&self, column: usize) -> SqlResult<bool> {
        Ok(self.integer(column)? != 0)
    }

    /// A time is Unix milliseconds. A sum is a `DECIMAL`, which the server sends as text.
    fn integer(&self, column: usize) -> SqlResult<i64> {
        let ty = self.try_column(column)?.type_info();
        if <i64 as Type<MySql>>::compatible(ty) {
            self.try_get_unchecked(column)
        } else if <u64 as Type<MySql>>::compatible(ty) {
            i64::try_from(self.try_get_unchecked::<u64, _>(column)?).map_err(sqlx::Error::decode)
        } else if ty.name() == "DATETIME" {
            self.time(column).map(millis_of_time)
        } else {
            self.text(column)?.parse().map_err(sqlx::Error::decode)
        }
    }

    fn text(&self, column: usize) -> SqlResult<String> {
        self.try_get_unchecked(column)
    }

    fn bytes(&self, column: usize) -> SqlResult<Vec<u8>> {
        self.try_get_unchecked(column)
    }

    fn uuid(&self, column: usize) -> SqlResult<Uuid> {
        self.try_get_unchecked(column)
    }

    fn time(&self, column: usize) -> SqlResult<OffsetDateTime> {
        self.try_get(column)
    }
}

/// The statements that let a user read the outbox. A grant can name only one table.
fn reader_grants(names: &Names) -> String {
    let tables = [
        (
            "SELECT",
            "outbox_migration outbox_message outbox_shard outbox_incident outbox_parked_lane",
        ),
        (
            "SELECT, INSERT, UPDATE",
            "outbox_slot outbox_start outbox_subscription",
        ),
    ];
    let grants = tables.iter().flat_map(|(rights, tables)| {
        let tables = tables
            .split(' ')
            .map(|table| names.qualified_quoted(MySql::QUOTE, table));
        tables.map(move |table| format!("GRANT {rights} ON {table} TO <role>;"))
    });
    Vec::from_iter(grants).join(" ")
}
