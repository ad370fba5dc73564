//! Running jobs, queues of rate limits and of slots, and failure events.

use std::future::pending;

use outbox_console::Console;
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database, raise};

use crate::scene::{ESCAPED, MARKUP};
use crate::site::Site;

on_each_database!(
    jobs_queues_and_failure_events_are_shown,
    final_failures_and_waiting_jobs_are_shown,
    the_busiest_keys_of_a_queue_are_shown_as_text,
);

#[domain_event(version = 1)]
struct ReportWanted {}

#[domain_event(version = 1)]
struct ReportFailed {}

#[external_call(name = "job.slow", on_unknown = repeat, timeout = "1h", rate_limit = "1/h", handler(key = "{message_id}"))]
async fn slow_report(_: &ReportWanted, _: &Call) -> Result<(), CallError> {
    pending().await
}

fn failed(_: Envelope<ReportWanted>) -> ReportFailed {
    ReportFailed {}
}

#[external_call(name = "job.refused", on_unknown = repeat, handler)]
async fn refused(_: &ReportWanted, _: &Call) -> Result<(), CallError> {
    Err(CallError::permanent("status 422"))
}

async fn jobs_queues_and_failure_events_are_shown<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (0..2).try_for_each(|_| uow.raise(ReportWanted {})).unwrap();
    uow.commit().await.unwrap();
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name.starts_with("job."));
    let _app = app
        .broker(DatabaseBroker::new(&fixture.outbox))
        .start()
        .await
        .unwrap();
    for (table, rows) in [("inbox_running", 1), ("inbox_rate_turn", 1)] {
        fixture
            .wait_for(&format!("SELECT count(*) FROM {table}"), rows)
            .await;
    }
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    fixture.wait_for(dead, 2).await;
    // Version 0.1.28 has raised events beside dead letters.
    let raised = "INSERT INTO inbox_failure SELECT id, 'ReportFailed', false, false FROM outbox_parked WHERE state = 'dead'";
    fixture.run_sql(raised).await;
    let site = Site::start(Console::new(&fixture.outbox)).await;
    site.get("overview").await.check(200, &["Running jobs"]);
    let parts = [
        "Running for more than 5 seconds",
        "waits for the rate limit until",
    ];
    site.get("consumers").await.check(200, &parts);
    let id = fixture
        .number("SELECT parked_id FROM inbox_rate_turn")
        .await;
    site.get(&format!("message?id={id}"))
        .await
        .check(200, &parts[1..]);

    let id = fixture
        .number("SELECT max(parked_id) FROM inbox_failure")
        .await;
    for link in ["failures", &format!("message?id={id}")] {
        let page = site.get(link).await;
        page.check(200, &["failure event", "was raised", "action=discard"]);
        assert!(!page.html.contains("action=requeue"), "{}", page.html);
    }
    let dry_run = site
        .get(&format!("change?service=test&action=requeue&id={id}"))
        .await;
    dry_run.check(200, &["The failure event ReportFailed was raised"]);
}

#[external_call(name = "export.render", on_unknown = repeat, timeout = "1h", concurrency = 1, handler(key = "{message_id}"))]
async fn render(_: &ReportWanted) -> Result<(), CallError> {
    pending().await
}

#[external_call(name = "export.upload", on_unknown = repeat, handler(key = "{message_id}", final_failure = failed))]
async fn upload(_: &ReportWanted) -> Result<(), CallError> {
    let path = "reports/".repeat(60);
    Err(CallError::permanent(format!("no room for {path}{MARKUP}")))
}

/// Nine jobs have failed for good, and eight wait behind a running one.
pub async fn start_exports<DB: TestDatabase>(fixture: &Fixture<DB>) -> (RunningApp, Site) {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name.starts_with("export."));
    let app = app.broker(DatabaseBroker::new(&fixture.outbox)).start();
    let app = app.await.unwrap();
    for _ in 0..9 {
        raise(&fixture.outbox, ReportWanted {}).await;
    }
    let failures = "SELECT count(*) FROM inbox_failure";
    fixture.wait_for(failures, 9).await;
    let site = Site::start(Console::new(&fixture.outbox)).await;
    eventually!({
        fixture.age_parked(std::time::Duration::from_secs(1)).await;
        site.get("consumers").await.html.contains(WAITING)
    });
    (app, site)
}

const WAITING: &str = "8 job(s) wait for a slot behind 1 running; there is no estimate";

async fn final_failures_and_waiting_jobs_are_shown<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (_app, site) = start_exports(&fixture).await;
    let parts = ["9 final failure(s) in the last 24 hours", ESCAPED, WAITING];
    site.get("overview").await.check(200, &parts);
    let page = site.get("failures").await;
    page.check(200, &["Final failures", "export.upload", ESCAPED]);
    assert!(!page.html.contains("change?"), "{}", page.html);
    let process = fixture
        .texts("SELECT correlation_id FROM outbox_parked WHERE state = 'discarded'")
        .await;
    let page = site.get(&format!("process?id={}", process[0])).await;
    page.check(200, &["failed for good, message", "no room for"]);
}

#[domain_event(version = 1)]
struct SyncWanted {
    customer: u8,
}

#[external_call(name = "keyed.sync", on_unknown = repeat, timeout = "1h", queue(per = "{event.customer}", each = 1, total = 1), handler)]
async fn sync(_: &SyncWanted) -> Result<(), CallError> {
    pending().await
}

async fn the_busiest_keys_of_a_queue_are_shown_as_text<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name == "keyed.sync");
    let app = app.broker(DatabaseBroker::new(&fixture.outbox)).start();
    let _app = app.await.unwrap();
    for customer in [1, 2] {
        raise(&fixture.outbox, SyncWanted { customer }).await;
        fixture
            .wait_for("SELECT count(*) FROM inbox_place", 1)
            .await;
    }
    let lanes = "SELECT count(*) FROM outbox_parked_lane";
    fixture.wait_for(lanes, 2).await;
    let markup = "UPDATE outbox_parked_lane SET queue_key = '<i>two' WHERE queue_key = '2'";
    fixture.run_sql(markup).await;
    let site = Site::start(Console::new(&fixture.outbox)).await;
    let parts = [
        "its queue has 1 running",
        "Busiest keys",
        "at its limit",
        "&lt;i&gt;two",
    ];
    site.get("consumers").await.check(200, &parts);
}
