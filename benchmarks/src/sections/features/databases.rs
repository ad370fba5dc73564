use anyhow::Result;
use outbox_runtime::prelude::*;
use sqlx::{MySql, Pool, Postgres, Sqlite};
use tempfile::TempDir;

use crate::domain::Account;
use crate::measure::Bench;
use crate::postgres::DEFAULT_POOL;

/// What differs between the databases.
pub(crate) trait Database: Stores<Account> {
    const SHOWN: &str;
    /// Makes each schedule due.
    const DUE: &str;
    /// Adds two keys from two days ago for each event: one that stays, and one with the message id.
    const OLD_KEYS: &str;

    /// An empty database, and its folder if it has one.
    async fn create(bench: &Bench) -> Result<(Pool<Self>, Option<TempDir>)>;
    async fn script(pool: &Pool<Self>, sql: &'static str) -> Result<()>;
    async fn count(pool: &Pool<Self>, sql: &'static str) -> Result<u64>;
}

macro_rules! statements {
    ($now_minus_a_minute:literal, $time_of_key:literal, $id_as_text:literal) => {
        const DUE: &str = concat!("UPDATE outbox_recurring SET next_at = ", $now_minus_a_minute);
        const OLD_KEYS: &str = concat!(
            "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, processed_at)",
            " SELECT 'bonus', concat('customer-', id), message_id, event_type, ", $time_of_key, " FROM outbox_message",
            " UNION ALL SELECT 'ledger', ", $id_as_text, ", message_id, event_type, ", $time_of_key, " FROM outbox_message",
        );

        async fn script(pool: &Pool<Self>, sql: &'static str) -> Result<()> {
            sqlx::raw_sql(sql).execute(pool).await?;
            Ok(())
        }

        async fn count(pool: &Pool<Self>, sql: &'static str) -> Result<u64> {
            let count: i64 = sqlx::query_scalar(sql).fetch_one(pool).await?;
            Ok(count.unsigned_abs())
        }
    };
}

impl Database for Postgres {
    const SHOWN: &str = "PostgreSQL";
    statements!(
        "now() - interval '1 minute'",
        "now() - interval '2 days' + id * interval '1 ms'",
        "message_id::text"
    );

    async fn create(bench: &Bench) -> Result<(Pool<Self>, Option<TempDir>)> {
        let database = bench.server.database("features").await?;
        Ok((database.pool(DEFAULT_POOL).await?, None))
    }
}

impl Database for MySql {
    const SHOWN: &str = "MySQL";
    statements!(
        "utc_timestamp() - INTERVAL 1 MINUTE",
        "utc_timestamp(6) - INTERVAL 2 DAY + INTERVAL id * 1000 MICROSECOND",
        "lower(hex(message_id))"
    );

    async fn create(_: &Bench) -> Result<(Pool<Self>, Option<TempDir>)> {
        Ok((crate::sections::mysql::new_pool(DEFAULT_POOL).await?, None))
    }
}

impl Database for Sqlite {
    const SHOWN: &str = "SQLite";
    statements!(
        "(unixepoch() - 60) * 1000",
        "unixepoch('now', '-2 days') * 1000 + id",
        "lower(hex(message_id))"
    );

    async fn create(_: &Bench) -> Result<(Pool<Self>, Option<TempDir>)> {
        let (pool, folder) = crate::sections::sqlite::new_pool().await?;
        Ok((pool, Some(folder)))
    }
}
