use std::io::Write as _;

use futures_util::future::BoxFuture;
use serde_json::value::RawValue;
use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::pool::PoolConnection;
use sqlx::sqlite::{
    Sqlite, SqliteArguments, SqliteArgumentsBuffer, SqliteConnection, SqliteRow,
    SqliteTransactionManager, SqliteTypeInfo,
};
use sqlx::types::Json;
use sqlx::{
    Arguments, AssertSqlSafe, Decode, Encode, Executor, Pool, Row, Type, TypeInfo, ValueRef,
};
use sqlx_core::transaction::TransactionManager;

use super::conversion::Erased;
use crate::store::mapping::conversion::{Conversion, WouldChange};
use crate::store::{
    Backend, Cause, ColumnType, Names, PooledSession, ServerState, SqlResult, TransactionStore,
    Values,
};

/// The end of SQLite's error for `BEGIN` in a transaction.
const WITHIN: &str = "within a transaction";
/// The end of SQLite's error for `COMMIT` without a transaction.
const WITHOUT: &str = "no transaction is active";

const JOINED_TABLE: &str = "CREATE TEMP TABLE IF NOT EXISTS outbox_joined (unit_of_work INTEGER)";

impl Backend for Sqlite {}

impl TransactionStore for Sqlite {
    /// A deferred transaction fails with SQLITE_BUSY if it reads first and writes later. This one waits.
    const BEGIN: &'static str = "BEGIN IMMEDIATE";

    /// The connection's `busy_timeout` applies.
    const BEGIN_WITH_LOCK_TIMEOUT: &'static str = Self::BEGIN;

    fn erase_connection(connection: PoolConnection<Self>) -> Box<dyn PooledSession> {
        Box::new(connection)
    }

    /// SQLite has no server.
    async fn server_state(_: &mut SqliteConnection) -> SqlResult<ServerState> {
        Ok(ServerState::default())
    }

    async fn take_write_lock(connection: &mut SqliteConnection, names: &Names) -> SqlResult<()> {
        let table = names.qualified("outbox_message");
        Self::run(connection, format!("DELETE FROM {table} WHERE false")).await
    }

    /// Some errors end the whole transaction: a full disk, `ON CONFLICT ROLLBACK`, or `RAISE(ROLLBACK)` in a trigger.
    /// Later statements would write without a transaction.
    async fn check_transaction(connection: &mut SqliteConnection) -> SqlResult<()> {
        // In a transaction, `BEGIN` fails without an effect.
        match connection.execute("BEGIN").await {
            Err(sqlx::Error::Database(error)) if error.message().ends_with(WITHIN) => Ok(()),
            Err(error) => Err(error),
            Ok(_) => {
                connection.execute("ROLLBACK").await?;
                Err(transaction_over())
            }
        }
    }

    /// `COMMIT` fails without a transaction, so no other check is needed.
    async fn commit_checked(transaction: &mut SqliteConnection) -> SqlResult<()> {
        let committed = SqliteTransactionManager::commit(transaction).await;
        committed.map_err(explain_commit_error)
    }

    /// If another process has taken the write lock after the commit, this begins an empty transaction that sqlx can
    /// roll back.
    async fn commit_and_begin(
        transaction: &mut SqliteConnection,
        _checked: bool,
    ) -> SqlResult<bool> {
        transaction
            .execute("COMMIT")
            .await
            .map_err(explain_commit_error)?;
        if transaction.execute("BEGIN IMMEDIATE").await.is_ok() {
            return Ok(true);
        }
        // Ignore errors, because the changes are already committed.
        let _ = transaction.execute("BEGIN").await;
        Ok(false)
    }

    /// SQLite runs in this process. A cancelled statement is rolled back when it has finished.
    async fn end_process(_pool: &Pool<Self>, _process: i32) -> SqlResult<()> {
        Ok(())
    }

    /// Stores it in a temporary table, so that a rollback removes it.
    async fn record_joined(connection: &mut SqliteConnection, unit_of_work: i64) -> SqlResult<()> {
        connection.execute(JOINED_TABLE).await?;
        sqlx::query("INSERT INTO temp.outbox_joined VALUES ($1)")
            .bind(unit_of_work)
            .execute(&mut *connection)
            .await?;
        // The table exists as long as the connection. No transaction has more than 1,000 units of work.
        sqlx::query("DELETE FROM temp.outbox_joined WHERE unit_of_work < $1 - 1000")
            .bind(unit_of_work)
            .execute(connection)
            .await
            .map(drop)
    }

    async fn session_number(connection: &mut SqliteConnection) -> SqlResult<i64> {
        let address = connection.lock_handle().await?.as_raw_handle().addr();
        Ok((address.get() as u64).cast_signed())
    }

    async fn add_mark(connection: &mut SqliteConnection, number: i64) -> SqlResult<i64> {
        // After the end of the transaction, a savepoint would begin another one.
        Self::check_transaction(connection).await?;
        Self::run(connection, format!("SAVEPOINT outbox_unit_{number}")).await?;
        Self::session_number(connection).await
    }

    async fn joined(connection: &mut SqliteConnection) -> SqlResult<Vec<i64>> {
        connection.execute(JOINED_TABLE).await?;
        sqlx::query_scalar("SELECT unit_of_work FROM temp.outbox_joined")
            .fetch_all(connection)
            .await
    }

    fn run(connection: &mut SqliteConnection, sql: String) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(async move { connection.execute(AssertSqlSafe(sql)).await.map(drop) })
    }
}

impl Values for Sqlite {
    const STORES_NAN: bool = false;

    const CONVERTS_TO_UTC: bool = false;
    const FOR_UPDATE: &'static str = "";
    const NOW: &'static str = "strftime('%Y-%m-%dT%H:%M:%fZ')";
    const WITH_OWN_ID: &'static str = "";
    const HAS_LATERAL: bool = false;

    fn add_null(arguments: &mut SqliteArguments, _: &SqliteTypeInfo) -> Result<(), BoxDynError> {
        arguments.add(None::<i64>)
    }

    /// sqlx shows the encoded value only through `Debug`. A test in `mapping/output.rs` checks that it is exact.
    fn encode<T: for<'q> Encode<'q, Self>>(
        bytes: &mut Vec<u8>,
        value: &T,
    ) -> Result<IsNull, BoxDynError> {
        let mut buffer = SqliteArgumentsBuffer::default();
        let is_null = value.encode_by_ref(&mut buffer)?;
        if !is_null.is_null() {
            write!(bytes, "{buffer:?}")?;
        }
        Ok(is_null)
    }

    fn add_converted<'a>(
        arguments: &mut SqliteArguments,
        value: &'a dyn Encode<'a, Self>,
        ty: ColumnType<Self>,
        conversion: &'a Conversion,
    ) -> Result<(), BoxDynError> {
        match conversion {
            Conversion::Affinity(affinity) if Erased(value).is_changed_by(*affinity, &ty) => {
                Err(WouldChange.into())
            }
            _ => arguments.add(Erased(value)),
        }
    }

    fn is_zero_for_null<'a>(
        row: &SqliteRow,
        index: usize,
        value: &'a dyn Encode<'a, Self>,
    ) -> bool {
        row.try_get_raw(index).is_ok_and(|raw| raw.is_null()) && Erased(value).is_zero()
    }

    fn add_bytes(arguments: &mut SqliteArguments, value: Option<&[u8]>) -> Result<(), BoxDynError> {
        arguments.add(value)
    }

    /// Each value has its own type.
    fn add_stored(
        arguments: &mut SqliteArguments,
        row: &SqliteRow,
        index: usize,
        _: &[String],
    ) -> Result<(), BoxDynError> {
        match row.try_get_raw(index)?.type_info().name() {
            "INTEGER" => arguments.add(row.try_get::<i64, _>(index)?),
            "REAL" => arguments.add(row.try_get::<f64, _>(index)?),
            "TEXT" => arguments.add(row.try_get::<String, _>(index)?),
            _ => arguments.add(row.try_get::<Vec<u8>, _>(index)?),
        }
    }

    fn add_json(arguments: &mut SqliteArguments, value: Box<RawValue>) -> Result<(), BoxDynError> {
        arguments.add(Json(value))
    }

    fn get<'r, T: Decode<'r, Self> + Type<Self>>(row: &'r SqliteRow, index: usize) -> SqlResult<T> {
        row.try_get(index)
    }

    fn get_i64(row: &SqliteRow, index: usize) -> SqlResult<i64> {
        row.try_get(index)
    }

    fn get_json(row: &SqliteRow, index: usize) -> SqlResult<Box<RawValue>> {
        let text: String = row.try_get(index)?;
        RawValue::from_string(text).map_err(sqlx::Error::decode)
    }

    fn i64_type() -> ColumnType<Self> {
        ColumnType::of::<i64>()
    }

    fn json_type() -> ColumnType<Self> {
        ColumnType::of::<String>()
    }

    fn fetch_all(
        connection: &mut SqliteConnection,
        sql: String,
        arguments: SqliteArguments,
    ) -> BoxFuture<'_, SqlResult<Vec<SqliteRow>>> {
        Box::pin(async move {
            sqlx::query_with(AssertSqlSafe(sql), arguments)
                .fetch_all(connection)
                .await
        })
    }
}

/// Returns the error of [`check_transaction`](Backend::check_transaction) for a commit without a transaction.
fn explain_commit_error(error: sqlx::Error) -> sqlx::Error {
    match &error {
        sqlx::Error::Database(refusal) if refusal.message().ends_with(WITHOUT) => {
            transaction_over()
        }
        _ => error,
    }
}

fn transaction_over() -> sqlx::Error {
    let text = "the transaction has ended; look for a failed statement, or a COMMIT or ROLLBACK in your code";
    Cause::Other.error(true, text)
}
