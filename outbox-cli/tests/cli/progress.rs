//! `trace` tells jobs that take long from those that are stuck.

use std::future::pending;
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::{Value, json};

use crate::command::outbox;
use crate::parcels::{self, Gate, send};
use crate::rows::{ago, park};

on_each_database!(
    #[slow(mysql)]
    jobs_are_in_progress_while_they_have_a_worker,
    #[slow(mysql)]
    a_lane_is_stuck_unless_its_first_message_has_its_turn,
    #[slow]
    a_handler_explains_only_later_events_of_its_consumer,
    #[mysql]
    a_cancelled_job_is_neither_handled_nor_stuck,
);

/// On SQLite, a running handler holds the write lock, so its instance can't report it.
mod handlers {
    use super::a_long_handler_and_the_events_behind_it_are_in_progress;

    outbox_tests::on_server!(on_postgres, postgres, "needs PostgreSQL": a_long_handler_and_the_events_behind_it_are_in_progress);
    outbox_tests::on_mysql!(a_long_handler_and_the_events_behind_it_are_in_progress);
}

#[domain_event(version = 1)]
struct VideoWanted {}

#[external_call(name = "video.render", on_unknown = repeat, timeout = "1h", concurrency = 1, handler(key = "{message_id}"))]
async fn render(_: &VideoWanted, _: &Call) -> Result<(), CallError> {
    pending().await
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>) -> RunningApp {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name == "video.render")
        .shutdown_deadline(Duration::from_secs(3));
    let app = app.broker(DatabaseBroker::new(&fixture.outbox));
    app.start().await.unwrap()
}

async fn enqueue<DB: TestDatabase>(fixture: &Fixture<DB>, video: &str, process: &str) {
    let insert = format!(
        "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, sequence, correlation_id, payload)
         SELECT 'VideoWanted', 'Video', '{video}', count(*) + 1, '{process}', '{{}}' FROM outbox_message"
    );
    fixture.run_sql(&insert).await;
    fixture.outbox.wake();
}

/// The exit code of a trace without a grace period, and the progress at its first consumer.
async fn verdict(url: &str, id: &str) -> (i32, Value) {
    let output = outbox(url, &format!("trace {id} --grace 0s --json")).await;
    let progress = output.json()["steps"][0]["deliveries"][0]["progress"].clone();
    (output.code, progress)
}

async fn expect(url: &str, id: &str, progress: &str, text: &str) {
    eventually!(
        verdict(url, id).await == (0, json!(progress)),
        "{}",
        outbox(url, &format!("trace {id} --grace 0s")).await.stdout
    );
    let output = outbox(url, &format!("trace {id} --grace 0s")).await;
    output.check(0, &[text, "Still in progress"]);
}

async fn jobs_are_in_progress_while_they_have_a_worker<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture).await;
    let url = &fixture.url;
    enqueue(&fixture, "v-1", "first").await;
    let parked = "SELECT count(*) FROM outbox_parked";
    fixture.wait_for(parked, 1).await;
    expect(url, "first", "running", "running, message 1").await;
    enqueue(&fixture, "v-1", "second").await;
    enqueue(&fixture, "v-2", "third").await;
    fixture.wait_for(parked, 3).await;
    expect(url, "second", "waits_behind", "behind an earlier job").await;
    expect(url, "third", "waits_for_slot", "waits for a free slot").await;
    let video = outbox(url, "trace v-1").await;
    video.check(0, &["running, message 1", "behind an earlier job"]);

    // The shutdown times out, because the job does not end.
    let _ = app.shutdown().await;
    outbox(url, "trace third").await.check(1, &["Stuck: 1"]);
    // The new worker would otherwise choose between two due jobs.
    let third = "SELECT id FROM outbox_parked WHERE correlation_id = 'third'";
    let third = fixture.number(third).await;
    let discard = format!("messages discard {third} --yes --by ada --reason test");
    outbox(url, &discard).await.check(0, &[]);
    for id in ["first", "second"] {
        assert_eq!(verdict(url, id).await, (1, Value::Null), "{id}");
    }

    let _app = start(&fixture).await;
    let restarted = "SELECT count(*) FROM inbox_call WHERE state = 'running' AND attempts = 2";
    fixture.wait_for(restarted, 1).await;
    expect(url, "first", "running", "running, message 1").await;
    expect(url, "second", "waits_behind", "behind an earlier job").await;
}

async fn a_cancelled_job_is_neither_handled_nor_stuck<DB: TestDatabase>(fixture: Fixture<DB>) {
    let context = MessageContext::new().correlation_id("video");
    let url = &fixture.url;
    let mut uow = fixture.outbox.begin(context).await.unwrap();
    uow.raise(VideoWanted {}).unwrap();
    let job = uow.job_for("video.render").unwrap();
    uow.commit().await.unwrap();
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let _ = uow.cancel_job(&job).await.unwrap();
    uow.commit().await.unwrap();

    let app = start(&fixture).await;
    eventually!(verdict(url, "video").await == (0, Value::Null));
    let trace = outbox(url, "trace video --json").await.json();
    let delivery = &trace["steps"][0]["deliveries"][0];
    assert_eq!(
        (&delivery["state"], &delivery["calls"]),
        (&json!("cancelled"), &json!([]))
    );
    outbox(url, "trace video").await.check(0, &["cancelled"]);

    // The relay follows the readers a moment later.
    let unread = "SELECT count(*) FROM outbox_message WHERE id > (SELECT min(position) FROM outbox_subscription)";
    fixture.wait_for(unread, 0).await;
    app.shutdown().await.unwrap();
    fixture
        .run_sql("UPDATE outbox_shard SET position = 0")
        .await;
    let trace = outbox(url, "trace video --grace 0s").await;
    trace.check(0, &["Nothing is stuck"]);
    let id = fixture.number("SELECT min(id) FROM outbox_message").await;
    let shown = outbox(url, &format!("events show {id}")).await;
    shown.check(0, &["published"]);
    assert!(!shown.stdout.contains("pending"), "{}", shown.stdout);
    for (state, is_listed) in [("published", true), ("pending", false)] {
        let list = outbox(url, &format!("events list --state {state}")).await;
        assert_eq!(list.stdout.contains("VideoWanted"), is_listed, "{state}");
    }
}

async fn a_lane_is_stuck_unless_its_first_message_has_its_turn<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let url = &fixture.url;
    for n in 1..=7 {
        enqueue(&fixture, &format!("v-{n}"), &format!("job-{n}")).await;
    }
    park(&fixture, "video.render", "id > 0").await;
    fixture
        .run_sql(
            "UPDATE outbox_shard SET position = 7;
             UPDATE outbox_parked_message SET lane = 'lane-1' WHERE id = 2;
             DELETE FROM outbox_parked_lane WHERE lane = 'lane-2';
             DELETE FROM outbox_parked_attempt",
        )
        .await;
    let set = async |lanes: &str, attempts: u32, due_for: &str| {
        let update = format!(
            "UPDATE outbox_parked_lane SET waits_for = 'retry', attempts = {attempts}, next_attempt_at = {}
             WHERE lane {lanes} 'lane-1'",
            ago::<DB>(due_for)
        );
        fixture.run_sql(&update).await;
    };
    let both = async || [verdict(url, "job-1").await, verdict(url, "job-2").await];
    let stuck = [(1, Value::Null), (1, Value::Null)];
    set("=", 0, "1").await;
    assert_eq!(both().await, stuck, "no worker");

    fixture.add_lease("consumer", Duration::from_hours(1)).await;
    set("=", 0, "1").await;
    let next = [(0, json!("tried_next")), (0, json!("waits_behind"))];
    assert_eq!(both().await, next);
    assert_eq!(verdict(url, "job-3").await, (1, Value::Null), "dead");
    for (attempts, due_for, reason) in [
        (1, "1", "failing"),
        (0, "120", "no worker takes it"),
        (0, "-3600", "not due"),
    ] {
        set("=", attempts, due_for).await;
        assert_eq!(both().await, stuck, "{reason}");
    }
    set("=", 0, "1").await;
    set("<>", 1, "1").await;
    assert_eq!(both().await, stuck, "the circuit breaker can be open");
}

async fn a_long_handler_and_the_events_behind_it_are_in_progress<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let gate = Gate::default();
    let url = &fixture.url;
    let app = parcels::app(&fixture, "mail", &gate).broker(DatabaseBroker::new(&fixture.outbox));
    let app = app.start().await.unwrap();
    send(&fixture, "p-1", "wait:").await;
    send(&fixture, "p-1", "").await;
    expect(url, "request-0", "running", "parcel.mail in test: running").await;
    expect(url, "request-1", "waits_behind", "behind an earlier job").await;
    outbox(url, "trace p-1 --grace 0s").await.check(0, &[]);
    // The reader can't pass the running event, but a later one that needs no handler is finished.
    let neighbour = "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, correlation_id, payload)
        VALUES ('ParcelWeighed', 'Parcel', 'p-1', 'unrelated', '{}')";
    fixture.run_sql(neighbour).await;
    outbox(url, "trace unrelated --grace 0s")
        .await
        .check(0, &["test, published", "Nothing is stuck"]);
    gate.send_replace(true);
    eventually!(verdict(url, "request-1").await == (0, Value::Null));
    app.shutdown().await.unwrap();
}

/// The rows are those of a worker at a broker, whose handler has been running for ten minutes.
async fn a_handler_explains_only_later_events_of_its_consumer<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let url = &fixture.url;
    let app = parcels::start(&fixture, "mail").await;
    app.shutdown().await.unwrap();
    fixture.add_lease("consumer", Duration::from_hours(1)).await;
    let [registered, lost, running, later] = ["7200", "3600", "600", "300"].map(ago::<DB>);
    let rows = format!(
        "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, correlation_id, occurred_at, payload) VALUES
             ('ParcelSent', 'Parcel', 'p-0', 'lost', {lost}, '{{}}'),
             ('ParcelSent', 'Parcel', 'p-1', 'running', {running}, '{{}}'),
             ('ParcelSent', 'Parcel', 'p-1', 'behind', {later}, '{{}}'),
             ('ParcelSent', NULL, NULL, 'queued', {later}, '{{}}');
         UPDATE outbox_shard SET position = 4;
         UPDATE inbox_consumer SET registered_at = {registered};
         INSERT INTO inbox_running (instance, consumer, message_id, event_type, is_on_time, occurred_at, started_at)
         SELECT owner, 'parcel.mail', message_id, event_type, true, occurred_at, occurred_at
         FROM outbox_message, outbox_lease WHERE correlation_id = 'running' AND role = 'consumer'"
    );
    fixture.run_sql(&rows).await;
    expect(url, "running", "running", "parcel.mail in test: running").await;
    expect(url, "behind", "waits_behind", "behind an earlier job").await;
    expect(url, "queued", "waits_for_slot", "waits for a free slot").await;
    assert_eq!(verdict(url, "lost").await, (1, Value::Null));
    // Without a timeout of its own, the handler is not on time, but it still runs.
    fixture
        .run_sql("UPDATE inbox_running SET is_on_time = false")
        .await;
    expect(url, "running", "running", "parcel.mail in test: running").await;
    expect(url, "behind", "waits_behind", "behind an earlier job").await;
    fixture
        .run_sql("UPDATE inbox_running SET consumer = 'other'")
        .await;
    for id in ["running", "behind", "queued"] {
        assert_eq!(verdict(url, id).await, (1, Value::Null), "{id}");
    }
}
