//! Blocked, dead and read-only connections don't stay in the user's pool.

use std::collections::HashSet;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_test_support::eventually;
use outbox_tests::bank::BellRang;
use outbox_tests::{Fixture, consumer_options, postgres, quick, short_lease};
use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{AssertSqlSafe, Connection, PgConnection, Postgres};

use crate::notes::{app, create_notes, take_note, wait_for_filed};

const POOL_SIZE: u32 = 4;

/// The service's sessions on the server.
const SESSIONS: &str =
    "pg_stat_activity WHERE datname = current_database() AND application_name = 'service'";

/// Starts an app with a relay, a handler and a small pool.
async fn start(
    fixture: &Fixture<Postgres>,
    url: &str,
    relay: RelayOptions,
) -> (Outbox<Postgres>, RunningApp) {
    create_notes(fixture).await;
    let options: PgConnectOptions = url.parse().unwrap();
    let pool = PgPoolOptions::new().max_connections(POOL_SIZE);
    let pool = pool.connect_lazy_with(options.application_name("service"));
    let outbox = Outbox::new("test", pool);
    let app = app(&outbox)
        .broker(InProcessBroker::new())
        .relay_options(relay)
        .consumer_options(consumer_options());
    let running = app.start().await.unwrap();
    running.started().await;
    (outbox, running)
}

async fn run_sql(connection: &mut PgConnection, sql: &str) {
    let done = sqlx::raw_sql(AssertSqlSafe(sql)).execute(connection).await;
    done.expect(sql);
}

/// Locks a table against writes until the returned connection is closed.
async fn lock(fixture: &Fixture<Postgres>, table: &str) -> PgConnection {
    let mut connection = PgConnection::connect(&fixture.url).await.unwrap();
    let sql = format!("BEGIN; LOCK {table} IN EXCLUSIVE MODE");
    run_sql(&mut connection, &sql).await;
    connection
}

/// The id of each transaction that waits for the lock of a table.
///
/// In `pg_stat_activity`, a session's wait is newer than its other columns, so they can describe an earlier statement
/// or be NULL.
async fn blocked(fixture: &Fixture<Postgres>) -> Vec<String> {
    let sql = "SELECT virtualtransaction FROM pg_locks
        JOIN pg_database ON pg_database.oid = database
        WHERE datname = current_database() AND locktype = 'relation' AND NOT granted";
    fixture.texts(sql).await
}

/// Commits an event that has no handler.
async fn ring(outbox: &Outbox<Postgres>) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.raise(BellRang { times: 1 })?;
    uow.commit().await
}

async fn assert_each_filed_once(fixture: &Fixture<Postgres>, notes: usize) {
    let filed = fixture.texts("SELECT filed::text FROM notes").await;
    assert_eq!(filed, vec!["1"; notes]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_lock_on_the_journal_leaves_the_pool_to_commits_and_handlers() {
    let fixture = postgres().await;
    let (outbox, running) = start(&fixture, &fixture.url, short_lease()).await;
    let lock = lock(&fixture, "outbox_journal").await;
    take_note(&outbox, 1).await;

    // If each of them kept its connection, there could not be that many.
    let mut seen = HashSet::new();
    eventually!(
        {
            seen.extend(blocked(&fixture).await);
            seen.len() > POOL_SIZE as usize
        },
        "{seen:?}"
    );
    // The lock timeout ends them on the server, too.
    eventually!({
        let waiting = blocked(&fixture).await;
        seen.iter().any(|id| !waiting.contains(id))
    });
    take_note(&outbox, 2).await;
    wait_for_filed(&fixture, 2).await;

    lock.close().await.unwrap();
    let positions = "SELECT min(position) FROM outbox_shard";
    fixture.wait_for(positions, 2).await;
    running.shutdown().await.unwrap();
    assert_each_filed_once(&fixture, 2).await;
}

/// With `quick()`, no statement has a time limit that could end it.
#[cfg(feature = "brokers")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn connections_that_go_silent_are_replaced() {
    let fixture = postgres().await;
    let proxy = outbox_tests::brokers::Proxy::start(&fixture.url).await;
    let (outbox, running) = start(&fixture, &proxy.url, quick()).await;
    let watches = format!(
        "SELECT count(*) FROM {SESSIONS} AND state = 'idle' AND query LIKE '%pg_postmaster_start_time%'"
    );
    eventually!(fixture.number(&watches).await > 0);
    take_note(&outbox, 1).await;
    wait_for_filed(&fixture, 1).await;

    // A handler and a commit wait for their answers when the server vanishes.
    let inbox = lock(&fixture, "inbox_message").await;
    take_note(&outbox, 2).await;
    eventually!(!blocked(&fixture).await.is_empty());
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.connection().await.unwrap();
    uow.raise(BellRang { times: 1 }).unwrap();
    proxy.silence();
    let end_sessions = format!("SELECT pg_terminate_backend(pid) FROM {SESSIONS}");
    fixture.run_sql(&end_sessions).await;
    inbox.close().await.unwrap();

    let commit = tokio::time::timeout(outbox_test_support::PATIENCE, uow.commit());
    let error = commit.await.expect("the commit ends").unwrap_err();
    assert!(
        matches!(error, outbox_runtime::Error::CommitOutcomeUnknown { .. }),
        "{error}"
    );
    wait_for_filed(&fixture, 2).await;
    take_note(&outbox, 3).await;
    wait_for_filed(&fixture, 3).await;
    // No dead connection occupies a place in the pool.
    let mut all = Vec::new();
    for _ in 0..POOL_SIZE {
        all.push(outbox.pool().acquire().await.unwrap());
    }
    drop(all);
    running.shutdown().await.unwrap();
    assert_each_filed_once(&fixture, 3).await;
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn read_only_connections_end_the_readiness_and_are_replaced() {
        let fixture = postgres().await;
        let (outbox, running) = start(&fixture, &fixture.url, quick()).await;
        let health = running.health();
        let mut admin = PgConnection::connect(&fixture.url).await.unwrap();
        let name = fixture.texts("SELECT current_database()::text").await;
        let database = format!("ALTER DATABASE {}", name.concat());

        // Like a connection to a standby, each new one stays read-only as long as it is open.
        let read_only = format!("{database} SET default_transaction_read_only = on");
        run_sql(&mut admin, &read_only).await;
        let end_sessions = format!("SELECT pg_terminate_backend(pid) FROM {SESSIONS}");
        run_sql(&mut admin, &end_sessions).await;
        eventually!(
            {
                let readiness = health.readiness();
                !readiness.is_ready() && readiness.to_string().contains("read-only")
            },
            "{}",
            health.readiness()
        );
        assert!(ring(&outbox).await.is_err());
        assert!(health.liveness().is_alive());

        let mut all = Vec::new();
        for _ in 0..POOL_SIZE {
            all.push(outbox.pool().acquire().await.unwrap());
        }
        run_sql(&mut admin, &format!("{database} RESET ALL")).await;
        drop(all);
        eventually!(health.readiness().is_ready(), "{}", health.readiness());
        for note in 1..=8 {
            take_note(&outbox, note).await;
        }
        wait_for_filed(&fixture, 8).await;
        running.shutdown().await.unwrap();
        assert_each_filed_once(&fixture, 8).await;
    }
}
