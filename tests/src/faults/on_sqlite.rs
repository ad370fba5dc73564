use std::path::Path;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::Metadata;
use outbox_test_support::{PATIENCE, next_rng};
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePoolOptions, SqliteSynchronous};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Pool, Sqlite, SqliteConnection};

use super::database::{FaultDb, INSERT_EFFECT, effect_values};
use super::test_env::{FakeClock, NotExercised, Requirement, TestEnv};
use crate::Fixture;

/// Opens a connection that waits for the workers' locks, and checks no foreign keys.
async fn connect(env: &TestEnv<Sqlite>) -> SqliteConnection {
    let options: SqliteConnectOptions = env.fixture.url.parse().expect("the URL is valid");
    let options = options.busy_timeout(PATIENCE).foreign_keys(false);
    options.connect().await.expect("the file opens")
}

/// Runs a statement, and returns the first column of all rows.
async fn texts(connection: &mut SqliteConnection, sql: &str) -> Vec<String> {
    let rows = sqlx::query_scalar(AssertSqlSafe(sql)).fetch_all(connection);
    rows.await.expect(sql)
}

#[async_trait]
impl FaultDb for Sqlite {
    const CLI_NAME: &'static str = "sqlite";
    const MESSAGE_ID: &'static str = "lower(hex(message_id))";
    const EFFECT_ID: &'static str = "INTEGER PRIMARY KEY AUTOINCREMENT";
    const RANDOM_TEXT: &'static str = "hex(randomblob(16))";
    const SIMULATES_LOST_ANSWERS: bool = true;
    const HAS_LISTENER: bool = false;
    const NEWEST_EVENT_TIME: &'static str =
        "SELECT occurred_at / 1000 FROM outbox_message ORDER BY id DESC LIMIT 1";

    async fn create_env(requirement: Requirement) -> Result<TestEnv<Self>, NotExercised> {
        if requirement == Requirement::Standby {
            return Err(NotExercised("SQLite has no standby".to_owned()));
        }
        let clock = (requirement == Requirement::Clock)
            .then(FakeClock::new)
            .transpose()?;
        Ok(TestEnv::new(crate::sqlite().await, None, clock).await)
    }

    async fn open(url: &str) -> Result<Pool<Self>, sqlx::Error> {
        let options: SqliteConnectOptions = url.parse()?;
        let options = options
            .journal_mode(SqliteJournalMode::Wal)
            .synchronous(SqliteSynchronous::Normal)
            // Shorter than `cause_outage` locks the file, so that statements fail.
            .busy_timeout(Duration::from_secs(1));
        let pool = SqlitePoolOptions::new()
            .max_connections(8)
            .acquire_timeout(Duration::from_secs(3));
        pool.connect_with(options).await
    }

    async fn try_number(pool: &Pool<Self>, sql: &str) -> Result<i64, sqlx::Error> {
        sqlx::query_scalar(AssertSqlSafe(sql)).fetch_one(pool).await
    }

    async fn try_run(pool: &Pool<Self>, sql: &str) -> Result<(), sqlx::Error> {
        sqlx::raw_sql(AssertSqlSafe(sql)).execute(pool).await?;
        Ok(())
    }

    async fn insert_effect(
        connection: &mut Self::Connection,
        consumer: &str,
        metadata: &Metadata,
    ) -> Result<(), sqlx::Error> {
        let (message_id, aggregate_id, sequence) = effect_values(metadata);
        sqlx::query(INSERT_EFFECT)
            .bind(consumer)
            .bind(message_id)
            .bind(aggregate_id)
            .bind(sequence)
            .execute(connection)
            .await?;
        Ok(())
    }

    async fn is_poisoned(
        connection: &mut Self::Connection,
        account: &str,
    ) -> Result<bool, sqlx::Error> {
        let sql = "SELECT count(*) FROM poison WHERE account = $1";
        let found: i64 = sqlx::query_scalar(sql)
            .bind(account)
            .fetch_one(connection)
            .await?;
        Ok(found > 0)
    }

    async fn delete_inbox_row(
        connection: &mut Self::Connection,
        consumer: &str,
        metadata: &Metadata,
    ) -> Result<(), sqlx::Error> {
        sqlx::query("DELETE FROM inbox_message WHERE consumer = $1 AND message_id = $2")
            .bind(consumer)
            .bind(metadata.message_id.as_uuid())
            .execute(connection)
            .await?;
        Ok(())
    }

    async fn insert_old_rows(fixture: &Fixture<Self>, rows: i64) {
        let insert = format!(
            "WITH RECURSIVE n (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM n WHERE n < {rows})
             INSERT INTO outbox_message (event_type, payload)
             SELECT 'bell.rang', '{{\"times\":' || n || '}}' FROM n"
        );
        fixture.run_sql(&insert).await;
        let finish = "UPDATE outbox_shard SET position = (SELECT max(id) FROM outbox_message)";
        fixture.run_sql(finish).await;
    }

    async fn hold_snapshot(connection: &mut Self::Connection) -> Result<(), sqlx::Error> {
        let begin = "BEGIN; SELECT count(*) FROM outbox_message";
        sqlx::raw_sql(begin).execute(connection).await?;
        Ok(())
    }

    fn worker_environment(env: &TestEnv<Self>) -> Vec<(String, String)> {
        let clock = env.clock.as_ref();
        clock.map(FakeClock::environment).unwrap_or_default()
    }

    /// Locks the file for longer than the busy timeout of the workers.
    async fn cause_outage(env: &mut TestEnv<Self>) {
        let mut connection = connect(env).await;
        let locked = sqlx::raw_sql("BEGIN EXCLUSIVE").execute(&mut connection);
        locked.await.expect("the lock becomes free");
        tokio::time::sleep(Duration::from_millis(next_rng().u64(1200..2500))).await;
        connection
            .close_hard()
            .await
            .expect("the connection closes");
    }

    async fn back_up(env: &TestEnv<Self>, file: &Path) {
        let copy = format!("VACUUM INTO '{}'", file.display());
        texts(&mut connect(env).await, &copy).await;
    }

    /// Copies the rows, because a file that is open must not be replaced.
    async fn restore(env: &TestEnv<Self>, file: &Path, query: &str) -> (Vec<String>, Vec<String>) {
        let connection = &mut connect(env).await;
        let attach = format!("ATTACH '{}' AS backup", file.display());
        texts(connection, &attach).await;
        texts(connection, "BEGIN IMMEDIATE").await;
        let old = texts(connection, query).await;
        // Inserts change `sqlite_sequence`, so it is the last table.
        let tables = "SELECT name FROM backup.sqlite_schema WHERE type = 'table'
            ORDER BY name = 'sqlite_sequence'";
        let tables = texts(connection, tables).await;
        // A trigger on deletes would change rows that are already restored.
        for table in &tables {
            texts(connection, &format!("DELETE FROM main.{table}")).await;
        }
        for table in &tables {
            let copy = format!(
                "DELETE FROM main.{table}; INSERT INTO main.{table} SELECT * FROM backup.{table}"
            );
            texts(connection, &copy).await;
        }
        let new = texts(connection, query).await;
        texts(connection, "COMMIT").await;
        (old, new)
    }

    async fn cut_connections(_: &TestEnv<Self>) -> i64 {
        0
    }
}
