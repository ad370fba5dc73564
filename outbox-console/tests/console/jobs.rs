//! Running jobs, queues of rate limits, and failure events.

use std::future::pending;

use outbox_console::Console;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::site::Site;

on_each_database!(jobs_queues_and_failure_events_are_shown);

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

#[external_call(name = "job.refused", on_unknown = repeat, handler(key = "{message_id}", failure_event = failed))]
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
    for (table, rows) in [
        ("inbox_running", 1),
        ("inbox_rate_turn", 1),
        ("inbox_failure", 2),
    ] {
        fixture
            .wait_for(&format!("SELECT count(*) FROM {table}"), rows)
            .await;
    }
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
