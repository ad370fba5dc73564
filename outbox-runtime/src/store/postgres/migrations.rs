use std::time::Duration;

use sqlx::{AssertSqlSafe, Database, Executor, PgConnection, Pool, Postgres, Row};

use crate::store::upkeep::migration::migrations;
use crate::store::{Error, MigrationStore, Names, SqlResult};

/// The oldest supported version of PostgreSQL. It added `pg_column_compression`, which the relay needs.
const OLDEST: u32 = 14;

/// Databases for which the proof of commit order does not hold, each with a part of its `version()`.
const OTHER_ENGINES: [(&str, &str); 7] = [
    ("CockroachDB", "CockroachDB"),
    ("YugabyteDB", "-YB-"),
    ("Redshift", "Redshift"),
    ("Greenplum", "Greenplum"),
    ("Cloudberry", "Cloudberry"),
    ("Materialize", "Materialize"),
    ("CrateDB", "CrateDB"),
];

impl MigrationStore for Postgres {
    const MIGRATIONS: &'static [(i64, &'static str, &'static str)] = migrations![1 "0001_outbox", 8 "0008_upgrade", 9 "0009_history", 11 "0011_attempts", 12 "0012_routing"];

    const UPGRADE_OF_FORMAT_1: &'static str = include_str!("migrations/0008_upgrade.sql");

    const BEFORE_BACKLOGS: Option<&'static str> = Some("LOCK TABLE outbox_subscription NOWAIT");

    async fn begin_migration(
        connection: &mut PgConnection,
        names: &Names,
        lock_wait: Duration,
    ) -> SqlResult<bool> {
        // With a stricter level, statements would not see what another migration has committed since the first one.
        connection
            .execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED")
            .await?;
        let limit = sqlx::query("SELECT set_config('lock_timeout', $1, true)");
        connection
            .execute(limit.bind(format!("{}ms", lock_wait.as_millis())))
            .await?;
        let is_alone: bool =
            sqlx::query_scalar("SELECT pg_try_advisory_xact_lock(hashtextextended($1, 0))")
                .bind(names.qualified("outbox_migration"))
                .fetch_one(&mut *connection)
                .await?;
        if !is_alone {
            return Ok(false);
        }
        if let Some(schema) = names.schema() {
            // `IF NOT EXISTS` needs the privilege to create schemas, even if this one exists.
            let query = sqlx::query_scalar(include_str!("sql/schema_exists.sql")).bind(schema);
            let exists: bool = query.fetch_one(&mut *connection).await?;
            if !exists {
                let sql = format!("CREATE SCHEMA IF NOT EXISTS \"{schema}\"");
                connection.execute(AssertSqlSafe(sql)).await?;
            }
        }
        Ok(true)
    }

    async fn check_version(pool: &Pool<Self>) -> Result<(), Error> {
        let operation = "reading the version of the server";
        let mut connection = pool.acquire().await.map_err(Error::database(operation))?;
        let row = connection.fetch_one("SELECT version()").await;
        let text: String = row
            .and_then(|row| row.try_get_unchecked(0))
            .map_err(Error::database(operation))?;
        if let Some((engine, _)) = OTHER_ENGINES.iter().find(|(_, part)| text.contains(part)) {
            return Err(Error::UnsupportedDatabase { engine });
        }
        // The server sends its version when a connection is opened.
        if connection
            .server_version_num()
            .is_none_or(|version| version / 10_000 >= OLDEST)
        {
            return Ok(());
        }
        let found: String = sqlx::query_scalar("SHOW server_version")
            .fetch_one(&mut *connection)
            .await
            .map_err(Error::database(operation))?;
        Err(Error::DatabaseTooOld {
            database: Self::NAME,
            found,
            oldest: OLDEST.to_string(),
        })
    }
}
