//! An address that leads to a standby for a while, and a standby that holds a snapshot.

use outbox_runtime::Outbox;
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use outbox_tests::{RecordingPublisher, RunningRelay, insert_events, postgres_on};
use sqlx::{AssertSqlSafe, Executor, PgPool};

use super::wait_for_health;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_standby_closes_no_gap() {
    let start = tokio::task::spawn_blocking(|| Server::start(Kind::Postgres));
    let primary = start.await.unwrap().unwrap();
    let fixture = postgres_on(primary.url()).await;
    let options = (*fixture.pool.connect_options())
        .clone()
        .application_name("relay");
    let pool = PgPool::connect_with(options.clone()).await.unwrap();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&Outbox::new("test", pool.clone()), &publisher);
    let mut slow = fixture.pool.begin().await.unwrap();
    slow.execute(AssertSqlSafe(insert_events("slow", [1])))
        .await
        .unwrap();
    fixture.run_sql(&insert_events("fast", 1..=5)).await;
    publisher.wait_for(5).await;

    // The standby does not list the open transaction as a writer.
    let standby = tokio::task::block_in_place(|| primary.start_standby()).unwrap();
    pool.set_connect_options(options.clone().port(standby.port()));
    let end =
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'relay'";
    fixture.run_sql(end).await;
    wait_for_health(&relay.health, "standby").await;

    pool.set_connect_options(options);
    fixture.run_sql(&insert_events("fast", [6])).await;
    publisher.wait_for(6).await;
    slow.commit().await.unwrap();
    publisher.wait_for(7).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["slow"], [1]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_check_finds_an_old_snapshot_of_a_standby() {
    let start = tokio::task::spawn_blocking(|| Server::start(Kind::Postgres));
    let primary = start.await.unwrap().unwrap();
    let fixture = postgres_on(primary.url()).await;
    for setting in [
        "hot_standby_feedback = on",
        "wal_receiver_status_interval = 1",
    ] {
        fixture
            .run_sql(&format!("ALTER SYSTEM SET {setting}"))
            .await;
    }
    let standby = tokio::task::block_in_place(|| primary.start_standby()).unwrap();
    let options = (*fixture.pool.connect_options()).clone();
    let pool = PgPool::connect_lazy_with(options.port(standby.port()));
    let report = pool.begin_with("BEGIN ISOLATION LEVEL REPEATABLE READ");
    let mut report = report.await.unwrap();
    report.execute("SELECT 1").await.unwrap();
    let entry =
        "INSERT INTO outbox_journal (instance, from_position, to_position, messages, published_at)
                 VALUES (gen_random_uuid(), 0, 1, 1, now() - interval '2 minutes')";
    fixture.run_sql(entry).await;
    let is_found = async || {
        let findings = fixture
            .outbox
            .operations()
            .check_database()
            .await
            .unwrap()
            .findings;
        findings.iter().any(|one| one.code == "standby_snapshot")
    };
    eventually!(is_found().await);
    report.rollback().await.unwrap();
    eventually!(!is_found().await);
}
