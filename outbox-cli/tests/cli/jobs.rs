//! Running jobs, queues of rate limits, and failure events.

use std::future::pending;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{assert_fields, outbox};

on_each_database!(
    #[slow]
    a_running_job_and_its_queue_are_shown,
    a_failure_event_is_named_and_no_requeue_is_advised,
);

#[domain_event(version = 1)]
struct ReportWanted {}

#[external_call(name = "job.slow", on_unknown = repeat, timeout = "1h", rate_limit = "1/h", handler(key = "{message_id}"))]
async fn slow(_: &ReportWanted, _: &Call) -> Result<(), CallError> {
    pending().await
}

#[external_call(name = "job.refused", on_unknown = repeat, handler)]
async fn refused(_: &ReportWanted, _: &Call) -> Result<(), CallError> {
    Err(CallError::permanent("status 422"))
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumer: &'static str,
) -> outbox_runtime::app::RunningApp {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (0..3).try_for_each(|_| uow.raise(ReportWanted {})).unwrap();
    uow.commit().await.unwrap();
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(move |name| name == consumer);
    app.broker(DatabaseBroker::new(&fixture.outbox))
        .start()
        .await
        .unwrap()
}

async fn a_running_job_and_its_queue_are_shown<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (_app, url) = (start(&fixture, "job.slow").await, &fixture.url);
    fixture
        .wait_for("SELECT count(*) FROM inbox_running", 1)
        .await;
    fixture
        .wait_for("SELECT count(*) FROM inbox_rate_turn", 2)
        .await;
    eventually!(outbox(url, "status --max-age 1s").await.code == 0);
    let parts = [
        "job.slow waits for the rate limit until 20",
        "RUNNING",
        "ReportWanted",
    ];
    outbox(url, "status").await.check(0, &parts);
    let status = &outbox(url, "status --json").await.json()["databases"][0];
    assert_fields(
        &status["running"][0],
        "call consumer event_type is_on_time message_id process running_for",
    );
    assert_fields(&status["rate_queues"][0], "call wait");

    let list = outbox(url, "messages list --state waiting").await;
    let queued = "2 of them wait for a rate limit, the last until 20";
    list.check(0, &[queued, "REASON", "rate_limit"]);
    let id = fixture
        .number("SELECT max(parked_id) FROM inbox_rate_turn")
        .await;
    let shown = outbox(url, &format!("messages show {id}")).await;
    shown.check(
        0,
        &[
            "It waits for the rate limit until 20",
            "If the limit was removed",
        ],
    );
}

async fn a_failure_event_is_named_and_no_requeue_is_advised<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (_app, url) = (start(&fixture, "job.refused").await, &fixture.url);
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    fixture.wait_for(dead, 3).await;
    // Version 0.1.28 has raised events beside dead letters.
    let raised = "INSERT INTO inbox_failure SELECT id, 'ReportFailed', false, false FROM outbox_parked WHERE state = 'dead'";
    fixture.run_sql(raised).await;
    let id = fixture
        .number("SELECT max(parked_id) FROM inbox_failure")
        .await;
    for arguments in ["messages causes", &format!("messages show {id}")] {
        let output = outbox(url, arguments).await;
        output.check(
            0,
            &["A failure event was raised", "outbox messages discard"],
        );
        assert!(!output.stdout.contains("requeue"), "{}", output.stdout);
    }
    let causes = outbox(url, "messages causes").await;
    causes.check(0, &["--consumer job.refused --service default --dry-run"]);
    let dry_run = outbox(url, "messages requeue --all --dry-run").await;
    dry_run.check(
        0,
        &["The failure event ReportFailed was raised for 3 message(s)"],
    );
}
