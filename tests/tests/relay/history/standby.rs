//! An address that leads to a standby for a while.

use outbox_runtime::Outbox;
use outbox_servers::{Kind, Server};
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
