//! Jobs that wait behind the `concurrency` of their call.

use std::future::pending;
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::inspect::JobQueue;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database, raise};

use crate::command::{assert_fields, outbox};
use crate::rows::{ago, numbers};

on_each_database!(
    #[slow(mysql)]
    waiting_jobs_say_so_and_when_they_catch_up,
    #[slow(mysql)]
    an_estimate_needs_similar_jobs_that_have_succeeded,
);

#[domain_event(version = 1)]
struct VideoUploaded {}

#[external_call(name = "queue.encode", on_unknown = repeat, timeout = "9h", concurrency = 2, handler(key = "{message_id}"))]
async fn encode(_: &VideoUploaded) -> Result<(), CallError> {
    pending().await
}

/// Two jobs run, and six have waited for two minutes.
async fn start<DB: TestDatabase>(fixture: &Fixture<DB>) -> RunningApp {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name == "queue.encode");
    let app = app.broker(DatabaseBroker::new(&fixture.outbox)).start();
    let app = app.await.unwrap();
    for _ in 0..8 {
        raise(&fixture.outbox, VideoUploaded {}).await;
    }
    for (rows, expected) in [
        ("outbox_parked_message", 8),
        ("inbox_call WHERE state = 'running'", 2),
    ] {
        let count = format!("SELECT count(*) FROM {rows}");
        fixture.wait_for(&count, expected).await;
    }
    let age = format!(
        "UPDATE outbox_parked_lane SET next_attempt_at = {}
         WHERE lane IN (SELECT lane FROM outbox_parked_message WHERE call_id IS NULL)",
        ago::<DB>("120")
    );
    fixture.run_sql(&age).await;
    // The reader stores its position a moment later.
    eventually!(queue(fixture).await.map(|it| it.waiting) == Some(6));
    app
}

async fn queue<DB: TestDatabase>(fixture: &Fixture<DB>) -> Option<JobQueue> {
    let mut status = fixture.outbox.status().await.unwrap();
    status.consumers.remove(0).job_queue
}

async fn estimate<DB: TestDatabase>(fixture: &Fixture<DB>) -> Option<Duration> {
    queue(fixture).await.unwrap().catches_up_in
}

/// Adds calls that have taken `took` seconds, and have ended `ended` seconds ago. Without an answer, they have failed.
async fn add_calls<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    (name, calls): (&str, u32),
    (took, ended): (u32, u32),
    is_answered: bool,
) {
    let uuid = match DB::NAME {
        "SQLite" => "randomblob(16)",
        _ => "gen_random_uuid()",
    };
    let sent_at = ago::<DB>(&(took + ended).to_string());
    let result = match is_answered {
        true => &format!("{sent_at}, 'answered', 'null', NULL"),
        // The app would delete an `unknown` call without a message, because it looks like a discarded job.
        false => "NULL, 'not_sent', NULL, 'the encoder is down'",
    };
    let insert = format!(
        "INSERT INTO inbox_call (name, consumer, idempotency_key, message_id, event_type, call_key, attempts, changed_at,
             first_sent_at, state, answer, last_cause)
         SELECT '{name}', '{name}', 'video-{ended}-' || n, {uuid}, 'VideoUploaded', {uuid}, 1, {}, {result} FROM {}",
        ago::<DB>(&ended.to_string()),
        numbers::<DB>(calls),
    );
    fixture.run_sql(&insert).await;
}

async fn waiting_jobs_say_so_and_when_they_catch_up<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (_app, url) = (start(&fixture).await, &fixture.url);
    let waiting = "queue.encode: 6 job(s) wait for a slot behind 2 running;";
    let limit = "the `concurrency` of the call queue.encode";
    let unknown = format!("{waiting} there is no estimate until more jobs have succeeded");
    let status = outbox(url, "status --max-age 1h").await;
    status.check(1, &[&format!("WARNING: {unknown}"), limit]);
    assert!(!status.stdout.contains("wait for an instance"));

    // Without a queue, the warning still agrees with the conditions of the jobs.
    let mut status = fixture.outbox.status().await.unwrap();
    status.consumers[0].job_queue = None;
    let findings = status.findings(Duration::from_hours(1));
    let stalled = findings.iter().find(|one| one.code == "stalled").unwrap();
    assert!(stalled.problem.ends_with("wait for a slot"), "{stalled:?}");

    // No job has ended in the last minute, and an import has made many calls since.
    add_calls(&fixture, ("queue.encode", 2), (900, 300), true).await;
    add_calls(&fixture, ("mail", 10_000), (0, 100), true).await;
    let known = format!("{waiting} it catches up in about 1h 0m");
    let list = outbox(url, "consumers list").await;
    list.check(0, &[&known, limit, "If far fewer jobs run"]);
    let late = outbox(url, "status --max-age 1m").await;
    late.check(2, &["late; 6 job(s) wait for a slot", &known]);
    let json = outbox(url, "consumers list --json").await.json();
    let fields = "call catches_up_in running waiting";
    assert_fields(&json["databases"][0]["consumers"][0]["job_queue"], fields);

    let pause = Mode::Apply(Note::new("ada", "a test").unwrap());
    let operations = fixture.outbox.operations();
    let paused = operations.pause_consumer("queue.encode", pause).await;
    paused.unwrap();
    assert_eq!(queue(&fixture).await, None);
}

async fn an_estimate_needs_similar_jobs_that_have_succeeded<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (_app, hour) = (start(&fixture).await, Some(Duration::from_hours(1)));
    add_calls(&fixture, ("queue.encode", 2), (900, 300), true).await;
    assert_eq!(estimate(&fixture).await, hour);

    // Two long jobs that have just ended together are no rate.
    let handled = |age| {
        format!(
        "INSERT INTO inbox_message (consumer, idempotency_key, message_id, event_type, processed_at)
         SELECT consumer, idempotency_key, message_id, event_type, {} FROM inbox_call WHERE state = 'answered'",
        ago::<DB>(age)
    )
    };
    fixture.run_sql(&handled("1")).await;
    assert_eq!(estimate(&fixture).await, hour);

    add_calls(&fixture, ("queue.encode", 1), (900, 200), false).await;
    assert_eq!(estimate(&fixture).await, None);
    add_calls(&fixture, ("queue.encode", 1), (900, 100), true).await;
    assert_eq!(estimate(&fixture).await, hour);

    // The running jobs take much longer than the earlier ones.
    let listed = "SELECT count(*) FROM inbox_running";
    fixture.wait_for(listed, 2).await;
    let age = format!(
        "UPDATE inbox_running SET started_at = {}",
        ago::<DB>("2000")
    );
    fixture.run_sql(&age).await;
    assert_eq!(estimate(&fixture).await, None);

    // More jobs than slots have ended in the last minute, so they are short: three in 9 s.
    let handled = format!("DELETE FROM inbox_message; {}", handled("9"));
    fixture.run_sql(&handled).await;
    let seconds = estimate(&fixture).await.unwrap().as_secs();
    assert!((24..=160).contains(&seconds), "{seconds}");
}
