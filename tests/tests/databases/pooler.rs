//! The proxy that behaves like a pooler in transaction mode, and what the runtime does without notifications behind it.
//!
//! Other programs run their subjects through it with `behind_pooler`.

use outbox_test_support::eventually;
use outbox_tests::{Pooler, RecordingPublisher, RunningRelay, TestDatabase, postgres};
use sqlx::{Connection, Executor, PgConnection, Postgres};

/// Starts a proxy for a database without tables.
async fn connect() -> (Pooler, PgConnection) {
    let (_, url) = Postgres::create().await;
    let pooler = Pooler::start(&url).await;
    let connection = PgConnection::connect(&pooler.url).await.unwrap();
    (pooler, connection)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_proxy_keeps_an_unnamed_statement_only_in_a_transaction() {
    let (_pooler, mut connection) = connect().await;
    let unnamed = || sqlx::query("SELECT $1::int").bind(1).persistent(false);
    let error = connection.execute(unnamed()).await.unwrap_err().to_string();
    assert!(
        error.contains("unnamed prepared statement does not exist"),
        "{error}"
    );

    let mut transaction = connection.begin().await.unwrap();
    transaction.execute(unnamed()).await.unwrap();
    transaction.commit().await.unwrap();
    for _ in 0..2 {
        connection
            .execute(unnamed().persistent(true))
            .await
            .unwrap();
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_proxy_reports_and_resets_the_state_of_a_session() {
    let (pooler, mut connection) = connect().await;
    let local = "BEGIN; SET LOCAL lock_timeout = '7s'; SELECT pg_advisory_xact_lock(1); COMMIT";
    connection.execute(local).await.unwrap();
    assert_eq!(pooler.leftovers(), [""; 0]);

    let lasting = "SET lock_timeout = '7s'; SELECT pg_advisory_lock(1); LISTEN news; CREATE TEMP TABLE drafts ()";
    connection.execute(lasting).await.unwrap();
    assert_eq!(
        pooler.leftovers(),
        [
            "LISTEN",
            "SET lock_timeout",
            "advisory lock",
            "temporary drafts"
        ]
    );
    let kept = "SELECT count(*) FROM pg_settings WHERE name = 'lock_timeout' AND setting = '7000'";
    assert_eq!(Postgres::number_in(&mut connection, kept).await, 0);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_migrations_leave_no_state_in_a_session() {
    let (pooler, _connection) = connect().await;
    assert_eq!(pooler.fixture().await.events().await, 0);
    assert_eq!(pooler.leftovers(), [""; 0]);
}

/// `LISTEN` succeeds behind a pooler. A relay that trusted it would wait for its next renewal.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_relay_that_gets_no_notifications_polls_for_released_shards() {
    let direct = postgres().await;
    let hour = std::time::Duration::from_hours(1);
    direct.take_shards(hour).await;
    let pooler = Pooler::start(&direct.url).await;
    let publisher = RecordingPublisher::new();
    let options = outbox_tests::quick().lease(hour);
    let relay = RunningRelay::start_with(&pooler.fixture().await.outbox, &publisher, options);
    eventually!(pooler.leftovers() == ["LISTEN"]);

    // The relay's start can find the first ones without a poll.
    for shard in 0..4 {
        direct
            .run_sql(&format!(
                "UPDATE outbox_shard SET owner = NULL WHERE shard = {shard}"
            ))
            .await;
        direct
            .wait_for("SELECT count(owner) FROM outbox_shard", 64)
            .await;
    }
    relay.stop().await;
}
