//! Counts the rows that a database reads.

use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use outbox_runtime::Outbox;
use outbox_tests::{Fixture, TestDatabase};
use sqlx::pool::PoolOptions;

/// An outbox with one connection, whose reads are counted.
pub struct Counted<DB: TestDatabase> {
    pub outbox: Outbox<DB>,
    /// A regular expression for the tables whose sequential scans count on PostgreSQL.
    tables: &'static str,
    sqlite_steps: Arc<AtomicI64>,
}

impl<DB: TestDatabase> Counted<DB> {
    pub async fn new(fixture: &Fixture<DB>, tables: &'static str) -> Self {
        let pool = PoolOptions::<DB>::new().max_connections(1);
        let pool = pool.connect(&fixture.url).await.unwrap();
        let sqlite_steps = Arc::<AtomicI64>::default();
        if let Some(pool) = (&pool as &dyn std::any::Any).downcast_ref::<sqlx::SqlitePool>() {
            let steps = Arc::clone(&sqlite_steps);
            let mut connection = pool.acquire().await.unwrap();
            let mut handle = connection.lock_handle().await.unwrap();
            handle.set_progress_handler(1, move || steps.fetch_add(1, Ordering::Relaxed) >= 0);
        }
        let outbox = Outbox::new("test", pool);
        Self {
            outbox,
            tables,
            sqlite_steps,
        }
    }

    /// The rows and index entries that were read so far. SQLite only counts the steps of its virtual machine.
    pub async fn reads(&self) -> i64 {
        let pool = self.outbox.pool();
        let sum = match DB::NAME {
            "SQLite" => return self.sqlite_steps.load(Ordering::Relaxed),
            "MySQL" => {
                let schema = match DB::texts(pool, "SELECT version()").await[0].contains("MariaDB")
                {
                    true => "information_schema",
                    false => "performance_schema",
                };
                &format!(
                    "SELECT CAST(sum(variable_value) AS SIGNED) FROM {schema}.session_status
                     WHERE variable_name IN ('Handler_read_key', 'Handler_read_next', 'Handler_read_prev', 'Handler_read_rnd_next')"
                )
            }
            _ => {
                DB::run_sql(pool, "SELECT pg_stat_force_next_flush()").await;
                &format!(
                    "SELECT ((SELECT sum(seq_tup_read) FROM pg_stat_user_tables WHERE relname ~ '{}')
                        + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes))::bigint",
                    self.tables
                )
            }
        };
        DB::number(pool, sum).await
    }
}
