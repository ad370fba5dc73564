use std::sync::Arc;
use std::time::Duration;

use sqlx::error::{BoxDynError, DatabaseError};
use sqlx::postgres::{PgArguments, PgConnection, PgDatabaseError, PgQueryResult, PgRow, Postgres};
use sqlx::{Arguments, Connection, Executor, Row as _, Type, ValueRef};
use time::OffsetDateTime;
use uuid::Uuid;

use super::commit_sql::CommitStatements;
use crate::store::driver::query::Statement;
use crate::store::driver::statement::{Statements, include_statements, statements};
use crate::store::error::{Cause, of_sqlstate};
use crate::store::{
    Capabilities, Dialect, Driver, ErrorClass, Names, Request, Response, Row, SqlResult, Store,
    TypedDriver, TypedStore, Value, in_utc,
};

statements! {
    /// The statements that the code in this folder runs, from its own `sql/` or that of a subject.
    pub(super) struct OwnStatements, include_own;
    call_steps_new
    inbox_new inbox_refusal inbox_reserve inbox_reserve_all insert_events insert_keyed_events insert_rescheduled
    insert_rescheduled_conflict insert_scheduled lease_renew log_backfill log_lock log_settings park_message
    parked_behind parked_discard parked_due_events parked_due_lanes parked_failed parked_lock parked_lock_lanes
    parked_lock_shards parked_requeue parked_take relay_advance relay_lock relay_read relay_read_on
    relay_read_shards relay_writers request_answer scheduled_cancel scheduled_move
}

/// What a store on PostgreSQL has in addition.
pub struct Own {
    pub(super) sql: OwnStatements,
    pub(super) commits: CommitStatements,
}

impl Dialect for Postgres {
    type Own = Own;

    const QUOTE: char = '"';

    const CAPABILITIES: Capabilities = Capabilities {
        has_single_writer: false,
        has_server: true,
        has_atomic_operations: true,
        has_atomic_migrations: true,
        commits_implicitly: false,
        has_sequences: true,
        has_schemas: true,
        has_settings: true,
        has_notifications: true,
        commits_in_id_order: false,
        counts_changes_in_views: true,
    };

    #[inline(never)]
    fn erase_driver(driver: Arc<TypedDriver<Self>>) -> Arc<dyn Driver> {
        driver
    }

    fn new_store(names: &Names) -> TypedStore<Self> {
        TypedStore {
            untyped: Store {
                reader_grants: reader_grants(names),
                ..Store::new(names, include_statements!(names, "postgres"))
            },
            own: Own {
                sql: include_own!(names, "postgres"),
                commits: CommitStatements::default(),
            },
        }
    }

    fn add_value(arguments: &mut PgArguments, value: &Value<'_>) -> Result<(), BoxDynError> {
        let seconds = |duration: &Option<Duration>| duration.map(|duration| duration.as_secs_f64());
        match value {
            Value::Boolean(value) => arguments.add(value),
            Value::Integer(value) => arguments.add(value),
            Value::Text(value) => arguments.add(value),
            Value::Uuid(value) => arguments.add(value),
            Value::Time(value) => arguments.add(value.map(in_utc)),
            Value::Duration(value) => arguments.add(seconds(value)),
            Value::Table(names, table) => arguments.add(names.qualified(table)),
            Value::Booleans(list) => arguments.add(list),
            Value::Integers(list) => arguments.add(list),
            Value::Texts(list) => arguments.add(list),
            Value::Uuids(list) => arguments.add(list),
            Value::Durations(list) => arguments.add(Vec::from_iter(list.iter().map(seconds))),
            Value::Rows(columns) => columns
                .iter()
                .try_for_each(|(_, list)| Self::add_value(arguments, list)),
        }
    }

    async fn run_query(
        connection: &mut PgConnection,
        request: Request<'_>,
    ) -> SqlResult<Response<Self::Row>> {
        if request.is_cached || connection.is_in_transaction() {
            return run_statements(connection, request).await;
        }
        // sqlx parses an uncached statement as the unnamed one, and runs it in a second round trip. Only a transaction
        // keeps a pooler from sending the two to different server connections. A named statement would need none, but
        // PgBouncer keeps it, and so PostgreSQL could keep its plan.
        // A plan for many rows looks expensive, and compiling it would take several times as long as running it.
        let mut transaction = connection.begin_with("BEGIN; SET LOCAL jit = off").await?;
        let response = run_statements(&mut transaction, request).await?;
        transaction.commit().await.map(|()| response)
    }

    fn classify_error(error: &(dyn DatabaseError + 'static)) -> Option<ErrorClass> {
        let error = error.try_downcast_ref::<PgDatabaseError>()?;
        let code = error.code();
        // The class of the code decides whether it is transient.
        let class = of_sqlstate(code);
        let cause = match code {
            // The server is shutting down or has crashed.
            "57P01" | "57P02" | "57P03" => Cause::ConnectionLost,
            "55P03" => Cause::LockTimeout,
            // A table, a column, the row type of a table, or a function.
            "42P01" | "42703" | "42704" | "42883" => Cause::MissingTable,
            "42501" if error.routine() == Some("check_enable_rls") => Cause::HiddenRows,
            "42501" => Cause::NoPrivilege,
            "53100" => Cause::DiskFull,
            "53300" => Cause::ConnectionLimit,
            // `outbox_require_log` raises it.
            "OB001" => Cause::LogChanged,
            _ => class.cause,
        };
        Some(ErrorClass { cause, ..class })
    }
}

async fn run_statements(
    connection: &mut PgConnection,
    request: Request<'_>,
) -> SqlResult<Response<PgRow>> {
    let mut response = Response::empty();
    for sql in request.statements {
        let results = connection.fetch_many(request.numbered::<Postgres>(sql)?);
        response = Response::collect(results, PgQueryResult::rows_affected).await?;
    }
    Ok(response)
}

impl Row for PgRow {
    fn is_null(&self, column: usize) -> SqlResult<bool> {
        Ok(self.try_get_raw(column)?.is_null())
    }

    fn boolean(&self, column: usize) -> SqlResult<bool> {
        self.try_get(column)
    }

    /// sqlx decodes a shorter integer as an `i64`, but its check of the type refuses it.
    fn integer(&self, column: usize) -> SqlResult<i64> {
        let value = self.try_get_raw(column)?;
        let found = value.type_info();
        match <i16 as Type<Postgres>>::compatible(&found)
            || <i32 as Type<Postgres>>::compatible(&found)
        {
            true => self.try_get_unchecked(column),
            false => self.try_get(column),
        }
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
        self.try_get(column)
    }
}

/// The statements that let a role read the outbox.
fn reader_grants(names: &Names) -> String {
    let all =
        |tables: &[&str]| Vec::from_iter(tables.iter().map(|one| names.qualified(one))).join(", ");
    let schema = names
        .schema()
        .map(|one| format!("GRANT USAGE ON SCHEMA \"{one}\" TO <role>; "));
    format!(
        "{}GRANT SELECT ON {} TO <role>; GRANT SELECT, INSERT, UPDATE ON {} TO <role>;",
        schema.unwrap_or_default(),
        all(&[
            "outbox_migration",
            "outbox_message",
            "outbox_message_id_seq",
            "outbox_shard",
            "outbox_incident",
            "outbox_parked_lane"
        ]),
        all(&["outbox_start", "outbox_subscription"]),
    )
}
