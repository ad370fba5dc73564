use std::env;
use std::fs;
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, AtomicUsize, Ordering};

use async_trait::async_trait;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::{Message, Outbox};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase};
use sqlx::postgres::PgPoolOptions;
use sqlx::sqlite::SqlitePoolOptions;

use crate::proof::relays::{RunningRelay, options};

const ROWS: usize = 50_000;
/// About half the size of all payloads.
const MAX_KIB: usize = 100_000;
/// The URL of the database for [`child_process`].
const DATABASE: &str = "OUTBOX_PROOF_BACKLOG";
const RESULT: &str = "additional memory in KiB: ";

/// A publisher that rejects the first calls, so that the relay fills its buffers, and then counts
/// messages.
#[derive(Clone, Default)]
struct CountingPublisher {
    calls: Arc<AtomicU32>,
    accepted: Arc<AtomicUsize>,
}

#[async_trait]
impl Publisher for CountingPublisher {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        if self.calls.fetch_add(1, Ordering::SeqCst) < 500 {
            let down = |_| Err(PublishError::transient("the broker is down"));
            return messages.iter().map(down).collect();
        }
        self.accepted.fetch_add(messages.len(), Ordering::SeqCst);
        messages.iter().map(|_| Ok(())).collect()
    }
}

/// The process that the other tests start: runs a relay and prints how much memory it needed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    let url = env::var(DATABASE).unwrap();
    #[cfg(feature = "mysql")]
    if url.starts_with("mysql") {
        let pool = sqlx::mysql::MySqlPoolOptions::new()
            .max_connections(4)
            .connect(&url)
            .await
            .unwrap();
        return drain(Outbox::new("test", pool)).await;
    }
    if url.starts_with("postgres") {
        let pool = PgPoolOptions::new().max_connections(4).connect(&url);
        drain(Outbox::new("test", pool.await.unwrap())).await;
    } else {
        let pool = SqlitePoolOptions::new().max_connections(4).connect(&url);
        drain(Outbox::new("test", pool.await.unwrap())).await;
    }
}

async fn drain<DB: TestDatabase>(outbox: Outbox<DB>) {
    let before = memory_kib("VmRSS:");
    let publisher = CountingPublisher::default();
    let relay = RunningRelay::start_with(&outbox, publisher.clone(), options());
    for rows in (1..=10).map(|tenths| ROWS * tenths / 10) {
        eventually!(publisher.accepted.load(Ordering::SeqCst) >= rows);
    }
    relay.stop().await;
    println!("{RESULT}{}", memory_kib("VmHWM:") - before);
}

/// Reads a value of `/proc/self/status`.
fn memory_kib(name: &str) -> usize {
    let status = fs::read_to_string("/proc/self/status").unwrap();
    let line = status.lines().find_map(|line| line.strip_prefix(name));
    let words = line.unwrap().trim();
    words.trim_end_matches(" kB").parse().unwrap()
}

async fn start(url: &str) -> usize {
    let mut command = Command::new(env::current_exe().unwrap());
    command
        .args([
            "--ignored",
            "--exact",
            "proof::backlog::child_process",
            "--nocapture",
        ])
        .env(DATABASE, url)
        // With an arena for each thread, glibc keeps up to 40 MB that the relay has freed.
        .env("MALLOC_ARENA_MAX", "1");
    let output = tokio::task::spawn_blocking(move || command.output());
    let output = output.await.unwrap().unwrap();
    let text = String::from_utf8_lossy(&output.stdout).into_owned();
    let result = text.lines().find_map(|line| line.strip_prefix(RESULT));
    let result = result.unwrap_or_else(|| {
        panic!("{text}{}", String::from_utf8_lossy(&output.stderr));
    });
    result.parse().unwrap()
}

/// Inserts one event for each number `n` in `rows`.
fn fill(rows: &str) -> String {
    format!(
        "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, sequence, payload) \
         SELECT 'Happened', 'Thing', 'thing-' || (n % 1000), 1 + n / 1000, \
         '{{\"text\":\"{}\"}}' FROM {rows}",
        "x".repeat(4000)
    )
}

fn check<DB: TestDatabase>(_fixture: &Fixture<DB>, grown: usize) {
    println!("{ROWS} rows needed {grown} KiB");
    assert!(grown < MAX_KIB, "{grown} KiB");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_backlog_behind_an_open_transaction_is_drained_in_bounded_memory_on_postgres() {
    let rows = format!("generate_series(0, {}) AS n", ROWS - 1);
    drain_behind_an_open_transaction(outbox_tests::postgres().await, &rows).await;
}

/// An open transaction with a lower id keeps all positions from moving.
async fn drain_behind_an_open_transaction<DB: TestDatabase>(fixture: Fixture<DB>, rows: &str) {
    let mut open = fixture.pool.begin().await.unwrap();
    let first = DB::translate(&fill("(SELECT -1 AS n) AS one"));
    DB::run(&mut open, first).await.unwrap();
    fixture.run_sql(&fill(rows)).await;
    let grown = start(&fixture.url).await;
    let moved = fixture.number("SELECT max(position) FROM outbox_shard");
    assert_eq!(moved.await, 0, "a position passed the open transaction");
    open.rollback().await.unwrap();
    check(&fixture, grown);
}

#[cfg(feature = "all-tests")]
mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[cfg_attr(not(target_os = "linux"), ignore = "needs /proc")]
    async fn a_backlog_is_drained_in_bounded_memory_on_sqlite() {
        let fixture = outbox_tests::sqlite().await;
        let rows = format!(
            "(WITH RECURSIVE numbers (n) AS \
             (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < {ROWS}) SELECT n FROM numbers)"
        );
        fixture.run_sql(&fill(&rows)).await;
        let grown = start(&fixture.url).await;
        check(&fixture, grown);
    }

    #[cfg(feature = "mysql")]
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs MySQL"]
    async fn a_backlog_behind_an_open_transaction_is_drained_in_bounded_memory_on_mysql() {
        let rows = format!(
            "(SELECT a.shard * 4096 + b.shard * 64 + c.shard AS n \
             FROM outbox_shard a, outbox_shard b, outbox_shard c ORDER BY n LIMIT {ROWS}) AS numbers"
        );
        drain_behind_an_open_transaction(outbox_tests::mysql().await, &rows).await;
    }
}
