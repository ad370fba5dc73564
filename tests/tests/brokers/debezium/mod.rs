//! Debezium publishes the outbox instead of the relay.

mod engine;

use std::time::Duration;

use engine::Engine;
use outbox_runtime::App;
use outbox_runtime::health::HealthHandle;
use outbox_runtime::prelude::*;
use outbox_test_support::{eventually, postgres_url};
use outbox_tests::bank::{Account, BellRang, SCHEMA};
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, postgres_with_schema, quick, sqlite,
};
use sqlx::Postgres;
use tokio::time::timeout;

const PATIENCE: Duration = Duration::from_secs(120);
const PUBLICATION: &str = include_str!("../../../../book/listings/sql/debezium.sql");
/// The lowest position of all shards.
const POSITION: &str = "SELECT min(position) FROM messaging.outbox_shard";
const LAST_ID: &str = "SELECT max(id) FROM messaging.outbox_message";

fn app<DB: Backend>(outbox: &Outbox<DB>, slot: &str) -> App<DB> {
    App::new(outbox.clone())
        .published_by_debezium(slot)
        .relay_options(quick())
        .without_consumers()
        .without_table_check::<Account>()
}

async fn refusal<DB: Backend>(outbox: &Outbox<DB>, slot: &str) -> String {
    let refused = app(outbox, slot).start().await;
    refused.expect_err("it does not start").to_string()
}

#[tokio::test]
async fn an_app_on_sqlite_does_not_leave_publishing_to_debezium() {
    let text = refusal(&sqlite().await.outbox, "outbox").await;
    assert!(text.contains("can't publish an outbox on SQLite"), "{text}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Debezium"]
async fn an_app_does_not_start_without_a_slot_and_a_publication() {
    let fixture = postgres_with_schema(&postgres_url()).await;
    let slot = slot_of(&fixture).await;
    let text = refusal(&fixture.outbox, &slot).await;
    assert!(
        text.contains(&format!("slot `{slot}` does not exist")),
        "{text}"
    );
    assert!(text.contains("CREATE PUBLICATION"), "{text}");
    fixture.run_sql(PUBLICATION).await;
    create_slot(&fixture, &slot).await;
    let running = app(&fixture.outbox, &slot).start().await.unwrap();

    // Nobody reads from the slot, so nothing counts as published.
    ring(&fixture, MessageContext::new(), 1).await;
    wait_for(&running.health(), "not connected").await;
    running.shutdown().await.unwrap();
    assert_eq!(fixture.number(POSITION).await, 0);

    // The slot disappears while the app runs.
    let running = app(&fixture.outbox, &slot).start().await.unwrap();
    drop_slot(&fixture, &slot).await;
    wait_for(&running.health(), "does not exist").await;
    running.shutdown().await.unwrap();
    assert_eq!(fixture.number(POSITION).await, 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Debezium"]
async fn debezium_publishes_the_same_messages_as_the_relay() {
    let fixture = postgres_with_schema(&postgres_url()).await;
    let slot = slot_of(&fixture).await;
    fixture.run_sql(SCHEMA).await;
    fixture.run_sql(PUBLICATION).await;
    let mut engine = Engine::start(&fixture.url, &slot);
    // A slot is active while it waits for older transactions of any database. It gets no events of that time.
    let connected = format!(
        "SELECT count(confirmed_flush_lsn) FROM pg_replication_slots WHERE active AND slot_name = '{slot}'"
    );
    fixture.wait_for(&connected, 1).await;

    write_events(&fixture).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(5).await;
    relay.stop().await;
    let mut expected = publisher.taken();
    let mut received = engine.messages(5).await;
    expected.sort_by_key(|message| message.metadata.message_id);
    received.sort_by_key(|message| message.metadata.message_id);
    assert_eq!(received, expected);

    // The app moves scheduled events and positions.
    fixture
        .run_sql("UPDATE messaging.outbox_shard SET position = 0")
        .await;
    let running = app(&fixture.outbox, &slot).start().await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise_after(BellRang { times: 6 }, Duration::from_millis(1))
        .unwrap();
    uow.commit().await.unwrap();
    assert_eq!(engine.messages(1).await[0].payload, r#"{"times":6}"#);
    let last = fixture.number(LAST_ID).await;
    eventually!(fixture.number(POSITION).await >= last);

    // Without Debezium they stop.
    engine.kill().await;
    ring(&fixture, MessageContext::new(), 7).await;
    wait_for(&running.health(), "not connected").await;
    running.shutdown().await.unwrap();
    assert_eq!(fixture.number(POSITION).await, last);
    drop_slot(&fixture, &slot).await;
}

/// Events with and without aggregate, headers and trace.
async fn write_events(fixture: &Fixture<Postgres>) {
    let context = MessageContext::new()
        .causation_id("because")
        .traceparent("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01")
        .tracestate("a=1")
        .header("tenant", "grün");
    let mut uow = fixture.outbox.begin(context.clone()).await.unwrap();
    let mut account = Account::open("ö 1");
    account.deposit(7);
    uow.add(&mut account).await.unwrap();
    uow.commit().await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    account.close();
    uow.save(&mut account).await.unwrap();
    uow.commit().await.unwrap();
    ring(fixture, context, 1).await;
    ring(fixture, MessageContext::new(), 2).await;
}

async fn ring(fixture: &Fixture<Postgres>, context: MessageContext, times: u32) {
    let mut uow = fixture.outbox.begin(context).await.unwrap();
    uow.raise(BellRang { times }).unwrap();
    uow.commit().await.unwrap();
}

/// Slots belong to the server, so each test has its own name.
async fn slot_of(fixture: &Fixture<Postgres>) -> String {
    fixture
        .texts("SELECT current_database()::text")
        .await
        .remove(0)
}

async fn create_slot(fixture: &Fixture<Postgres>, slot: &str) {
    let sql = format!("SELECT pg_create_logical_replication_slot('{slot}', 'pgoutput')");
    fixture.run_sql(&sql).await;
}

async fn drop_slot(fixture: &Fixture<Postgres>, slot: &str) {
    let active =
        format!("SELECT count(*) FROM pg_replication_slots WHERE active AND slot_name = '{slot}'");
    fixture.wait_for(&active, 0).await;
    let sql = format!("SELECT pg_drop_replication_slot('{slot}')");
    fixture.run_sql(&sql).await;
}

async fn wait_for(health: &HealthHandle, text: &str) {
    let reported = health.wait_for(|health| health.to_string().contains(text));
    let reported = timeout(PATIENCE, reported).await;
    reported.unwrap_or_else(|_| panic!("the health does not say {text:?}"));
}
