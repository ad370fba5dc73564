//! A deadlock ends a transaction, and each later statement would commit alone. So the runtime's transactions turn
//! `autocommit` off, and set a savepoint that the commit requires.

use std::time::Duration;

use futures_util::future::BoxFuture;
use sqlx::mysql::{MySql, MySqlConnection};
use sqlx::pool::PoolConnection;
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Executor, Pool};

use super::connection::Pooled;
use super::dialect::{NO_SAVEPOINT, error_number};
use super::placeholders::Bound;
use crate::store::driver::row::decode;
use crate::store::{
    Cause, Dialect, Names, PooledSession, ServerState, SqlResult, TransactionStore,
};

/// Begins a transaction with these settings. REPEATABLE READ would lock gaps, and read old rows after a lock.
macro_rules! begin {
    ($settings:literal) => {
        concat!(
            "SET @outbox_idle = @@wait_timeout, @outbox_row_lock = @@innodb_lock_wait_timeout, \
             @outbox_table_lock = @@lock_wait_timeout, @outbox_read_committed = 1, autocommit = 0",
            $settings,
            "; SET TRANSACTION ISOLATION LEVEL READ COMMITTED; START TRANSACTION; SAVEPOINT outbox_mark"
        )
    };
}

macro_rules! restore_settings {
    () => {
        "SET wait_timeout = @outbox_idle, innodb_lock_wait_timeout = @outbox_row_lock, \
         lock_wait_timeout = @outbox_table_lock, @outbox_read_committed = NULL, autocommit = 1"
    };
}

pub(super) const COMMIT: &str = concat!(
    "RELEASE SAVEPOINT outbox_mark; COMMIT; ",
    restore_settings!()
);
pub(super) const ROLLBACK: &str = concat!("ROLLBACK; ", restore_settings!(), "; SELECT 1");

/// Makes the server end the transaction of a client that is gone, because its locks could stop all relays.
pub(super) const LIMIT_IDLE_TIME: &str = "SET wait_timeout = 5";

const JOINED_TABLE: &str = "CREATE TEMPORARY TABLE IF NOT EXISTS outbox_joined (unit_of_work BIGINT PRIMARY KEY) ENGINE InnoDB";

const ACCESS_DENIED: u16 = 1044;
const UNKNOWN_SESSION: u16 = 1094;

impl TransactionStore for MySql {
    const BEGIN: &'static str = begin!("");
    const BEGIN_COMMIT: &'static str =
        "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; START TRANSACTION";
    const BEGIN_OWN: &'static str = begin!(", wait_timeout = 5");
    const BEGIN_WITH_LOCK_TIMEOUT: &'static str =
        begin!(", wait_timeout = 5, innodb_lock_wait_timeout = 1, lock_wait_timeout = 1");
    const AROUND_RETRY_LOCK: [&'static str; 2] = [
        include_str!("sql/retry_lock_begin.sql"),
        include_str!("sql/retry_lock_end.sql"),
    ];

    fn erase_connection(connection: PoolConnection<Self>) -> Box<dyn PooledSession> {
        Box::new(Pooled::new(connection))
    }

    /// After a cancelled `ping` of sqlx, each statement would get the answer to the one before.
    async fn ping_cancel_safely(connection: &mut MySqlConnection) -> SqlResult<()> {
        connection.execute("DO 0").await.map(drop)
    }

    async fn server_state(connection: &mut MySqlConnection) -> SqlResult<ServerState> {
        let row = connection
            .fetch_one(include_str!("sql/server_state.sql"))
            .await?;
        let (started_at, is_read_only) = decode(&row)?;
        Ok(ServerState {
            started_at,
            is_read_only,
        })
    }

    /// With `autocommit`, a savepoint outside of a transaction is gone at once. Otherwise, the commit fails.
    async fn check_transaction(connection: &mut MySqlConnection) -> SqlResult<()> {
        run_checked(
            connection,
            "SAVEPOINT outbox_probe; RELEASE SAVEPOINT outbox_probe",
        )
        .await
    }

    async fn check_same_transaction(connection: &mut MySqlConnection) -> SqlResult<()> {
        run_checked(
            connection,
            "RELEASE SAVEPOINT outbox_mark; SAVEPOINT outbox_mark",
        )
        .await
    }

    /// Only for a transaction of the user, which has no mark.
    async fn commit_checked(transaction: &mut MySqlConnection) -> SqlResult<()> {
        run_checked(
            transaction,
            "SAVEPOINT outbox_probe; RELEASE SAVEPOINT outbox_probe; COMMIT",
        )
        .await
    }

    async fn commit_and_begin(
        transaction: &mut MySqlConnection,
        _checked: bool,
    ) -> SqlResult<bool> {
        let commit = "RELEASE SAVEPOINT outbox_mark; COMMIT AND CHAIN; SAVEPOINT outbox_mark";
        run_checked(transaction, commit).await.map(|()| true)
    }

    /// Uses its own connection, because hanging statements can occupy the whole pool. Waits for up to five seconds.
    async fn end_process(pool: &Pool<Self>, process: i32) -> SqlResult<()> {
        let mut connection = pool.connect_options().connect().await?;
        for _ in 0..250 {
            match Self::run(&mut connection, format!("KILL {}", process.cast_unsigned())).await {
                Err(error) if error_number(&error) == Some(UNKNOWN_SESSION) => break,
                killed => killed?,
            }
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        connection.close().await
    }

    /// Stores it in a temporary table, so that a rollback removes it. That table exists as long as the connection, so
    /// old rows are deleted.
    async fn record_joined(connection: &mut MySqlConnection, unit_of_work: i64) -> SqlResult<()> {
        create_joined_table(connection).await?;
        for sql in [
            "INSERT INTO outbox_joined VALUES (?)",
            "DELETE FROM outbox_joined WHERE unit_of_work < ? - 1000",
        ] {
            connection
                .execute(sqlx::query(sql).bind(unit_of_work))
                .await?;
        }
        Ok(())
    }

    async fn session_number(connection: &mut MySqlConnection) -> SqlResult<i64> {
        sqlx::query_scalar("SELECT CAST(connection_id() AS SIGNED)")
            .fetch_one(connection)
            .await
    }

    async fn add_mark(connection: &mut MySqlConnection, number: i64) -> SqlResult<i64> {
        Self::run(connection, format!("SAVEPOINT outbox_unit_{number}")).await?;
        Self::session_number(connection).await
    }

    async fn joined(connection: &mut MySqlConnection) -> SqlResult<Vec<i64>> {
        create_joined_table(connection).await?;
        sqlx::query_scalar("SELECT unit_of_work FROM outbox_joined")
            .fetch_all(connection)
            .await
    }

    async fn take_batch_lock(
        connection: &mut MySqlConnection,
        names: &Names,
        table: &str,
    ) -> SqlResult<()> {
        let sql = names.render_quoted(Self::QUOTE, include_str!("sql/batch_lock.sql"));
        Bound::new(&sql, &[table.into()], &[])?
            .query()
            .execute(connection)
            .await
            .map(drop)
    }

    fn run(connection: &mut MySqlConnection, sql: String) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(async move { connection.execute(AssertSqlSafe(sql)).await.map(drop) })
    }
}

async fn create_joined_table(connection: &mut MySqlConnection) -> SqlResult<()> {
    match connection.execute(JOINED_TABLE).await {
        // The server's message names no privilege.
        Err(error) if error_number(&error) == Some(ACCESS_DENIED) => {
            Err(sqlx::Error::InvalidArgument(
                "`join` needs a temporary table; grant CREATE TEMPORARY TABLES to the user"
                    .to_owned(),
            ))
        }
        other => other.map(drop),
    }
}

/// Checks the transaction like `check_transaction`, and returns whether it belongs to the user.
pub(super) async fn check_is_joined(connection: &mut MySqlConnection) -> SqlResult<bool> {
    let sql = "SAVEPOINT outbox_probe; RELEASE SAVEPOINT outbox_probe; SELECT @outbox_read_committed IS NULL";
    let rows = explain_savepoint(connection.fetch_all(sql).await)?;
    decode(rows.first().ok_or(sqlx::Error::RowNotFound)?)
}

/// Runs statements that release a savepoint. The server skips the rest after an error.
pub(super) async fn run_checked(
    connection: &mut MySqlConnection,
    sql: &'static str,
) -> SqlResult<()> {
    explain_savepoint(connection.execute(sql).await).map(drop)
}

fn explain_savepoint<T>(result: SqlResult<T>) -> SqlResult<T> {
    match result {
        Err(error) if error_number(&error) == Some(NO_SAVEPOINT) => {
            // It is not transient, because a retry would repeat what DDL has committed.
            let text = "the transaction has ended; look for an ignored deadlock, or for COMMIT, ROLLBACK, TRUNCATE or other DDL in your code";
            Err(Cause::TransactionOver.error(false, text))
        }
        other => other,
    }
}
