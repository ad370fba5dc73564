//! On PostgreSQL, work on a range of a large table costs what the range costs.

use std::time::Duration;

use outbox_runtime::Outbox;
use outbox_runtime::inspect::Services;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, postgres};
use sqlx::postgres::PgPoolOptions;
use sqlx::{Executor, PgPool, Postgres};
use time::OffsetDateTime;

/// Closes the pool, and returns the number of rows and index entries that were read from a table.
async fn reads(fixture: &Fixture<Postgres>, table: &str) -> i64 {
    fixture.pool.close().await;
    let pool = PgPoolOptions::new()
        .max_connections(1)
        .connect(&fixture.url)
        .await
        .unwrap();
    // A server process reports its numbers when it ends.
    let connections = "SELECT count(*) FROM pg_stat_activity
        WHERE datname = current_database() AND backend_type = 'client backend'";
    eventually!(Postgres::number(&pool, connections).await == 1);
    let reads = format!(
        "SELECT seq_tup_read + idx_tup_fetch
            + (SELECT sum(idx_tup_read) FROM pg_stat_user_indexes WHERE relname = '{table}')::bigint
         FROM pg_stat_user_tables WHERE relname = '{table}'"
    );
    let reads = Postgres::number(&pool, &reads).await;
    pool.close().await;
    reads
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_step_of_retention_does_not_pass_the_keys_that_earlier_steps_deleted() {
    const KEYS: i64 = 20_000;
    let fixture = postgres().await;
    let keys = format!(
        "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, processed_at)
         SELECT 'c', n, gen_random_uuid(), 'e', now() - n * interval '1 second' FROM generate_series(1, {KEYS}) AS n;
         ANALYZE inbox_message"
    );
    fixture.run_sql(&keys).await;
    // The snapshot keeps the deleted rows.
    let mut old = fixture.pool.begin().await.unwrap();
    old.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1")
        .await
        .unwrap();
    let retention = Retention::new()
        .inbox(Keep::for_age(Duration::ZERO))
        .chunk(200)
        .pause(Duration::ZERO);
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    assert_eq!(
        cleaner.clean_once().await.unwrap().inbox,
        KEYS.unsigned_abs()
    );
    old.rollback().await.unwrap();
    let reads = reads(&fixture, "inbox_message").await;
    assert!((KEYS..4 * KEYS).contains(&reads), "{reads}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn reconciling_recent_events_does_not_read_older_ones() {
    const EVENTS: i64 = 60_000;
    let fixture = postgres().await;
    let events = format!(
        "INSERT INTO outbox_message (event_type, payload, occurred_at)
         SELECT 'e', '{{}}', now() - ({EVENTS} - n) / 10 * interval '1 hour' FROM generate_series(1, {EVENTS}) AS n"
    );
    fixture.run_sql(&events).await;
    fixture.run_sql("VACUUM ANALYZE outbox_message").await;
    let before = reads(&fixture, "outbox_message").await;
    let pool = PgPool::connect(&fixture.url).await.unwrap();
    let mut services = Services::default();
    services.add("test", Outbox::new("test", pool.clone()).operations());
    let (since, mut searched) = (OffsetDateTime::now_utc() - Duration::from_secs(1800), 0);
    services
        .reconcile(since, None, |_, total| searched = total)
        .await
        .unwrap();
    assert_eq!(searched, 10);
    pool.close().await;
    let reads = reads(&fixture, "outbox_message").await - before;
    assert!(reads < EVENTS / 4, "{reads}");
}
