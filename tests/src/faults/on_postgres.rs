use std::path::Path;
use std::process::Command;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::Metadata;
use outbox_servers::command::capture;
use outbox_servers::{Kind, Setup};
use sqlx::postgres::PgPoolOptions;
use sqlx::{AssertSqlSafe, Pool, Postgres};

use super::database::{FaultDb, INSERT_EFFECT, effect_values};
use super::test_env::{NotExercised, Requirement, TestEnv, shared_url, start_database};
use crate::Fixture;

/// Locks all views and tables. After a deadlock, it is usually a worker that fails.
const LOCK_ALL: &str = "SET deadlock_timeout = '3s';
    DO $$ BEGIN EXECUTE (
        SELECT 'LOCK ' || string_agg(oid::regclass::text, ', ' ORDER BY relkind DESC, relname)
        FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind IN ('r', 'v')
    ); END $$";

/// A client program that connects to the run's own server.
fn client(env: &TestEnv<Postgres>, program: &str) -> Command {
    let server = env.server.as_ref().expect("the run has its own server");
    let mut command = Command::new(server.tool(program));
    command.args(["--dbname", server.url()]);
    command
}

#[async_trait]
impl FaultDb for Postgres {
    const CLI_NAME: &'static str = "postgres";
    const MESSAGE_ID: &'static str = "replace(CAST(message_id AS TEXT), '-', '')";
    const EFFECT_ID: &'static str = "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY";
    const RANDOM_TEXT: &'static str = "gen_random_uuid()::text";
    const SIMULATES_LOST_ANSWERS: bool = false;
    const HAS_LISTENER: bool = true;
    const NEWEST_EVENT_TIME: &'static str = "SELECT CAST(extract(epoch FROM occurred_at) AS BIGINT)
        FROM outbox_message ORDER BY id DESC LIMIT 1";

    async fn create_env(requirement: Requirement) -> Result<TestEnv<Self>, NotExercised> {
        if requirement == Requirement::None {
            let fixture = crate::postgres_on(&shared_url(Kind::Postgres)?).await;
            return Ok(TestEnv::new(fixture, None, None).await);
        }
        let (server, clock) = start_database(Kind::Postgres, Setup::default(), requirement)?;
        let url = server.url().to_owned();
        let pool = PgPoolOptions::new()
            .max_connections(10)
            .acquire_timeout(Duration::from_secs(5))
            .connect(&url)
            .await
            .expect("the server accepts connections");
        let fixture = Fixture::new(pool, url).await;
        Ok(TestEnv::new(fixture, Some(server), clock).await)
    }

    async fn open(url: &str) -> Result<Pool<Self>, sqlx::Error> {
        let options = PgPoolOptions::new()
            .max_connections(14)
            .acquire_timeout(Duration::from_secs(3));
        options.connect(url).await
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
             SELECT 'bell.rang', ('{{\"times\":' || n || '}}')::json FROM n"
        );
        fixture.run_sql(&insert).await;
        let finish = "UPDATE outbox_shard SET position = (SELECT max(id) FROM outbox_message)";
        fixture.run_sql(finish).await;
    }

    async fn hold_snapshot(connection: &mut Self::Connection) -> Result<(), sqlx::Error> {
        let begin = "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT count(*) FROM outbox_message";
        sqlx::raw_sql(begin).execute(connection).await?;
        Ok(())
    }

    async fn back_up(env: &TestEnv<Self>, file: &Path) {
        let mut dump = client(env, "pg_dump");
        dump.args(["--clean", "--no-sync", "--file"]).arg(file);
        capture(&mut dump).expect("the backup succeeds");
    }

    async fn restore(env: &TestEnv<Self>, file: &Path, query: &str) -> (Vec<String>, Vec<String>) {
        // The backup prints rows too, and changes the search path.
        let labelled = |label: &str| format!("SELECT '{label}' || text FROM ({query}) AS q (text)");
        let mut psql = client(env, "psql");
        psql.args(["--no-psqlrc", "--quiet", "--no-align", "--tuples-only"])
            .args(["--single-transaction", "--set=ON_ERROR_STOP=1"])
            .args(["-c", LOCK_ALL, "-c", &labelled("old:"), "--file"])
            .arg(file)
            .args(["-c", "RESET search_path", "-c", &labelled("new:")]);
        let output = loop {
            match capture(&mut psql) {
                Err(error) if error.to_string().contains("deadlock detected") => {}
                other => break other.expect("the restore succeeds"),
            }
        };
        let rows = |label: &str| {
            let rows = output.lines().filter_map(|line| line.strip_prefix(label));
            rows.map(str::to_owned).collect()
        };
        (rows("old:"), rows("new:"))
    }

    async fn cut_connections(env: &TestEnv<Self>) -> i64 {
        let ours = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
            WHERE datname = current_database() AND pid <> pg_backend_pid()";
        Self::try_number(&env.fixture.pool, ours).await.unwrap_or(0)
    }

    async fn cut_listeners(env: &TestEnv<Self>) -> i64 {
        let listening = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
            WHERE datname = current_database() AND query LIKE 'LISTEN%'";
        Self::try_number(&env.fixture.pool, listening)
            .await
            .unwrap_or(0)
    }
}
