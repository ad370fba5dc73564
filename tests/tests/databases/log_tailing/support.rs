use std::time::Duration;

use outbox_runtime::health::{Health, HealthHandle};
use outbox_runtime::relay::{RelayOptions, WalOptions};
use outbox_servers::{Kind, Server, Setup};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RecordingPublisher, insert_events, postgres_on, quick};
use sqlx::Postgres;

pub const SLOTS: &str = "SELECT count(*) FROM pg_replication_slots";
pub const STREAMS: &str = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";
/// The slots of relays that have never reconnected.
pub const FIRST_SLOTS: &str =
    r"SELECT count(*) FROM pg_replication_slots WHERE slot_name LIKE '%\_1'";
/// The publication of the chapter on Debezium. It has all columns, and works on each version.
pub const PUBLISH_ALL_COLUMNS: &str =
    "CREATE PUBLICATION outbox_wake FOR TABLE outbox_message WITH (publish = 'insert')";

/// Each test has its own server, because a new slot waits for the transactions of all databases.
pub async fn start_server(setup: Setup) -> (Server, Fixture<Postgres>) {
    let start = move || Server::start_with(Kind::Postgres, setup);
    let server = tokio::task::spawn_blocking(start).await.unwrap().unwrap();
    let fixture = postgres_on(server.url()).await;
    (server, fixture)
}

/// A server whose outbox has a publication.
pub async fn start_prepared(setup: Setup) -> (Server, Fixture<Postgres>) {
    let (server, fixture) = start_server(setup).await;
    fixture.run_sql(PUBLISH_ALL_COLUMNS).await;
    (server, fixture)
}

/// A relay that polls, with five heartbeats a second.
pub fn polling() -> RelayOptions {
    quick().lease(Duration::from_millis(600))
}

/// A relay that reads only after a signal.
pub fn without_polling() -> RelayOptions {
    let hour = Duration::from_secs(3_600);
    polling().poll_interval(hour, hour)
}

/// A relay that only the log can wake.
pub fn tailing() -> RelayOptions {
    without_polling().wake_from_wal(WalOptions::new())
}

/// Inserts events of a new aggregate, each after the last one was published.
pub async fn assert_publishes(fixture: &Fixture<Postgres>, publisher: &RecordingPublisher) {
    let before = publisher.distinct();
    for count in 1..=4 {
        let insert = insert_events(&format!("after-{before}"), [count]);
        fixture.run_sql(&insert).await;
        publisher.wait_for(before + count as usize).await;
    }
}

/// Waits for a reason with this text, and returns it.
pub async fn reason_with(health: &HealthHandle, text: &str) -> String {
    let find = || match health.get() {
        Health::Degraded { reasons } => reasons.into_iter().find(|reason| reason.contains(text)),
        Health::Healthy => None,
    };
    let mut found;
    eventually!(
        {
            found = find();
            found.is_some()
        },
        "no {text:?} in: {}",
        health.get()
    );
    found.unwrap()
}

/// Waits for a reason with this text, and runs the statements that it names.
pub async fn apply_remedy(fixture: &Fixture<Postgres>, health: &HealthHandle, text: &str) {
    let reason = reason_with(health, text).await;
    assert!(reason.len() <= 500, "a probe cuts it off: {reason}");
    assert!(reason.contains("run `"), "{reason}");
    for remedy in reason.split("run `").skip(1) {
        fixture.run_sql(remedy.split('`').next().unwrap()).await;
    }
}

pub async fn wait_for_stream(fixture: &Fixture<Postgres>, health: &HealthHandle) {
    eventually!(
        health.get().is_healthy() && fixture.number(STREAMS).await == 1,
        "{}",
        health.get()
    );
}

/// The end of the log, as an SQL literal.
pub async fn end_of_log(fixture: &Fixture<Postgres>) -> String {
    let end = "SELECT quote_literal(pg_current_wal_flush_lsn()::text)";
    fixture.texts(end).await.remove(0)
}
