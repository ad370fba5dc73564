//! Settings of PostgreSQL under which the relay could skip events.

use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::{App, Outbox};
use outbox_test_support::eventually;
use outbox_tests::bank::Account;
use outbox_tests::{RecordingPublisher, RunningRelay, insert_events, postgres};
use sqlx::PgPool;

use super::{POSITION, critical, wait_for_health};

/// Breaks an assumption under a running relay, adds events, and repairs it.
async fn stops_until_repaired(breaking: &str, code: &str, repair: &str) {
    let fixture = postgres().await;
    let grants = "GRANT ALL ON ALL TABLES IN SCHEMA public TO pg_monitor;
        GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO pg_monitor";
    fixture.run_sql(grants).await;
    let options = (*fixture.pool.connect_options()).clone();
    let pool = PgPool::connect_with(options.options([("role", "pg_monitor")])).await;
    let outbox = Outbox::new("test", pool.unwrap());
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&outbox, &publisher);
    fixture.run_sql(&insert_events("a", 1..=3)).await;
    fixture.wait_for(POSITION, 3).await;

    fixture.run_sql(breaking).await;
    fixture.run_sql(&insert_events("a", 4..=9)).await;
    wait_for_health(&relay.health, "the relay has stopped").await;
    eventually!(
        critical(&fixture)
            .await
            .contains(&"relay_stopped".to_owned())
    );
    let findings = outbox.operations().check_database().await.unwrap().findings;
    let finding = findings.iter().find(|one| one.code == code).unwrap();
    assert!(finding.is_critical);
    let app = App::new(outbox.clone())
        .without_consumers()
        .without_table_check::<Account>();
    let refused = app
        .broker(InProcessBroker::new())
        .start()
        .await
        .unwrap_err();
    assert!(refused.to_string().contains(&finding.problem), "{refused}");
    assert_eq!(
        fixture
            .number("SELECT max(position) FROM outbox_shard")
            .await,
        3
    );

    fixture.run_sql(repair).await;
    publisher.wait_for(9).await;
    eventually!(relay.health.get().is_healthy(), "{}", relay.health.get());
    relay.stop().await;
    assert_eq!(publisher.sequences()["a"], Vec::from_iter(1..=9));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn row_level_security_stops_the_relay_until_a_policy_shows_all_rows() {
    stops_until_repaired(
        "ALTER TABLE outbox_message ENABLE ROW LEVEL SECURITY;
         CREATE POLICY odd ON outbox_message USING (sequence % 2 = 1)",
        "row_security",
        "CREATE POLICY relay ON outbox_message TO pg_monitor USING (true)",
    )
    .await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_cached_sequence_stops_the_relay_until_it_is_repaired() {
    stops_until_repaired(
        "ALTER TABLE outbox_message ALTER id SET CACHE 20",
        "sequence_cache",
        "ALTER TABLE outbox_message ALTER id SET CACHE 1",
    )
    .await;
}
