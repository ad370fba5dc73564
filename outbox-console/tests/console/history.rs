//! The page of an aggregate with a history, and with jobs that take long.

use std::future::pending;

use outbox_console::Console;
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::site::Site;

on_each_database!(all_events_are_shown_and_a_running_job_is_not_stuck);

#[domain_event(version = 1)]
struct VideoUploaded {}

#[domain_event(version = 1)]
struct VideoWanted {}

#[external_call(name = "video.scan", on_unknown = repeat, handler(key = "{message_id}"))]
async fn scan(_: &VideoUploaded, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "video.render", on_unknown = repeat, timeout = "1h", concurrency = 1, handler(key = "{message_id}"))]
async fn render(_: &VideoWanted, _: &Call) -> Result<(), CallError> {
    pending().await
}

/// The video 7 has a job that runs and one behind it, and the job of the video 8 waits for the slot.
pub async fn stage<DB: TestDatabase>(fixture: &Fixture<DB>) -> (RunningApp, Site) {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name.starts_with("video."))
        .broker(DatabaseBroker::new(&fixture.outbox));
    let app = app.start().await.unwrap();
    let site = Site::start(Console::new(&fixture.outbox)).await;
    for (event, video, sequence, state) in [
        ("VideoUploaded", 7, 1, "handled after"),
        ("VideoWanted", 7, 2, "running, message"),
        ("VideoWanted", 7, 3, "waits behind an earlier job, message"),
        ("VideoWanted", 8, 1, "waits for a free slot"),
    ] {
        let process = format!("request-{video}-{sequence}");
        let insert = format!(
            "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, sequence, correlation_id, payload)
             VALUES ('{event}', 'Video', '{video}', {sequence}, '{process}', '{{}}')"
        );
        fixture.run_sql(&insert).await;
        fixture.outbox.wake();
        let link = format!("process?id={process}");
        eventually!(site.get(&link).await.html.contains(state));
    }
    (app, site)
}

async fn all_events_are_shown_and_a_running_job_is_not_stuck<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (_app, site) = stage(&fixture).await;
    for id in ["7", "8", "request-7-2"] {
        let page = site.get(&format!("process?id={id}")).await;
        page.check(200, &["In progress."]);
        assert!(!page.html.contains("Stuck") && !page.html.contains("first attempt"));
    }
    let page = site.get("process?id=7").await;
    let (_, mut rest) = page.html.split_once("History of Video 7").unwrap();
    for part in [
        "VideoUploaded",
        "video.scan in test",
        "handled after",
        "href=\"process?id=request-7-1\"",
        "running, message",
        "href=\"process?id=request-7-2\"",
        "waits behind an earlier job",
        "href=\"process?id=request-7-3\"",
    ] {
        let found = rest.split_once(part);
        rest = found.unwrap_or_else(|| panic!("no {part:?} in {rest}")).1;
    }
    assert!(!page.html.contains("Retention") && !page.html.contains("Other processes"));

    let retention = "DELETE FROM outbox_message WHERE id = 1";
    fixture.run_sql(retention).await;
    let parts = ["2 event(s)", "Retention may have removed"];
    site.get("process?id=7").await.check(200, &parts);
}
