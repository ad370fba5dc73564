//! A statement that messages don't need delays none of them if it hangs or fails.

use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, HangingCount, RecordingPublisher, RunningRelay, consumer_options, insert_events,
    postgres, quick,
};
use sqlx::{Executor, Postgres};

use crate::notes::{app, create_notes, take_note, wait_for_filed};

async fn start(fixture: &Fixture<Postgres>, outbox: &Outbox<Postgres>) -> RunningApp {
    create_notes(fixture).await;
    let app = app(outbox)
        .broker(InProcessBroker::new())
        .metrics_interval(None)
        .relay_options(quick().backlog_interval(Duration::from_millis(100)))
        .consumer_options(consumer_options().lease(Duration::from_secs(1)));
    let running = app.start().await.unwrap();
    running.started().await;
    running
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn events_are_published_while_the_count_of_the_backlog_hangs_and_fails() {
    let fixture = postgres().await;
    let count = HangingCount::start(&fixture, "AS is_republished").await;
    let running = start(&fixture, &count.outbox).await;
    let blocked =
        "FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'";
    fixture.wait_until_blocked().await;
    take_note(&count.outbox, 1).await;
    wait_for_filed(&fixture, 1).await;

    fixture
        .run_sql(&format!("SELECT pg_cancel_backend(pid) {blocked}"))
        .await;
    let health = || running.health().get().to_string();
    eventually!(health().contains("the relay can't query its backlog"));
    take_note(&count.outbox, 2).await;
    wait_for_filed(&fixture, 2).await;
    drop(count);
    eventually!(!health().contains("backlog"), "{}", health());
    running.shutdown().await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn events_are_published_while_the_scheduled_events_are_locked() {
    let fixture = postgres().await;
    let publisher = RecordingPublisher::new();
    let mut lock = fixture.pool.begin().await.unwrap();
    lock.execute("LOCK outbox_scheduled").await.unwrap();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture.wait_until_blocked().await;
    fixture.run_sql(&insert_events("a", 1..=3)).await;
    publisher.wait_for(3).await;
    relay.stop().await;
    publisher.assert_complete(1, 3);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_message_is_retried_while_the_count_of_parked_messages_hangs() {
    let fixture = postgres().await;
    let count = HangingCount::start(&fixture, "RECURSIVE consumer (name)").await;
    let running = start(&fixture, &count.outbox).await;
    let note = Note::new("ada", "test").unwrap();
    let apply = || Mode::Apply(note.clone());
    fixture
        .outbox
        .pause_consumer("filing", apply())
        .await
        .unwrap();
    eventually!(running.health().get().to_string().contains("has paused"));
    take_note(&count.outbox, 1).await;
    fixture.wait_until_blocked().await;
    fixture
        .outbox
        .resume_consumer("filing", apply())
        .await
        .unwrap();
    wait_for_filed(&fixture, 1).await;
    running.shutdown().await.unwrap();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_lease_is_renewed_while_the_check_of_the_consumers_hangs() {
    let fixture = postgres().await;
    let running = start(&fixture, &fixture.outbox).await;
    let hanging = "UPDATE inbox_consumer SET seen_at = seen_at - interval '2 hours';
        CREATE FUNCTION hang() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NEW; END $$;
        CREATE TRIGGER hang BEFORE UPDATE ON inbox_consumer FOR EACH ROW EXECUTE FUNCTION hang()";
    let mut lock = fixture.pool.begin().await.unwrap();
    lock.execute("SELECT pg_advisory_xact_lock(1)")
        .await
        .unwrap();
    fixture.run_sql(hanging).await;
    fixture.wait_until_blocked().await;
    let end = "SELECT ends_at::text FROM outbox_lease WHERE role = 'consumer'";
    let before = fixture.texts(end).await;
    eventually!(fixture.texts(end).await != before);
    take_note(&fixture.outbox, 1).await;
    wait_for_filed(&fixture, 1).await;
    running.shutdown().await.unwrap();
}
