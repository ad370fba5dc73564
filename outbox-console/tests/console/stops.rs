//! A running job is shown as running, and only a change that names it stops it.

use std::future::pending;
use std::time::Duration;

use outbox_console::Console;
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::jobs::JobHandle;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::site::Site;

on_each_database!(
    #[ci(all)]
    a_filter_spares_running_jobs_and_each_page_can_stop_one,
    a_long_job_is_not_late_in_its_second_attempt,
);

pub const PARKED: &str = "SELECT count(*) FROM outbox_parked WHERE state <> 'discarded'";
const RUNNING: &str = "SELECT count(*) FROM inbox_call WHERE state = 'running'";

#[domain_event(version = 1)]
struct FilmWanted {
    fails_once: bool,
}

#[external_call(name = "film.cut", on_unknown = repeat, timeout = "1h", concurrency = 2, handler(key = "{message_id}"))]
async fn cut(event: &FilmWanted, call: &Call) -> Result<(), CallError> {
    if event.fails_once && call.attempt() == 1 {
        return Err(CallError::not_sent("the disk is busy"));
    }
    pending().await
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>) -> (RunningApp, Site) {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name == "film.cut")
        .broker(DatabaseBroker::new(&fixture.outbox));
    let app = app.start().await.unwrap();
    (app, Site::start(Console::new(&fixture.outbox)).await)
}

async fn enqueue<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    film: u32,
    fails_once: bool,
) -> JobHandle {
    let context = MessageContext::new().correlation_id(format!("film-{film}"));
    let mut uow = fixture.outbox.begin(context).await.unwrap();
    uow.raise(FilmWanted { fails_once }).unwrap();
    let job = uow.job_for("film.cut").unwrap();
    uow.commit().await.unwrap();
    job
}

/// The films 1 and 2 run, and three others wait. Returns the last one.
pub async fn start_films<DB: TestDatabase>(fixture: &Fixture<DB>) -> (RunningApp, Site, JobHandle) {
    let (app, site) = start(fixture).await;
    for film in 1..=4 {
        enqueue(fixture, film, false).await;
        fixture.wait_for(RUNNING, film.min(2).into()).await;
    }
    let last = enqueue(fixture, 5, false).await;
    fixture.wait_for(PARKED, 5).await;
    (app, site, last)
}

async fn a_filter_spares_running_jobs_and_each_page_can_stop_one<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (_app, site, last) = start_films(&fixture).await;
    let list = site.get("messages?state=waiting").await;
    assert_eq!(list.html.matches(">running<").count(), 2);
    assert_eq!(list.html.matches("waits for a free slot").count(), 3);

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let _ = uow.cancel_job(&last).await.unwrap();
    uow.commit().await.unwrap();
    site.get("process?id=film-5")
        .await
        .check(200, &["cancelled", "Nothing is stuck"]);
    eventually!({
        fixture.age_parked(Duration::from_secs(1)).await;
        site.get("overview")
            .await
            .html
            .contains("2 job(s) wait for a slot behind 2 running")
    });

    let all = list.link("action=discard");
    site.get(&all)
        .await
        .check(200, &["a filter leaves running jobs alone"]);
    site.confirm(&all)
        .await
        .check(200, &["2 refused: it is running"]);
    assert_eq!(fixture.number(PARKED).await, 2);

    let first = "SELECT id FROM outbox_parked WHERE correlation_id = 'film-1'";
    let message = format!("message?id={}", fixture.number(first).await);
    fixture
        .wait_for("SELECT count(*) FROM inbox_running", 2)
        .await;
    site.get(&message)
        .await
        .check(200, &["This job: running since"]);
    for link in ["consumers", "calls", "process?id=film-1", &message] {
        let stop = site
            .get(link)
            .await
            .check(200, &[">Stop…<"])
            .link("action=discard");
        site.get(&stop)
            .await
            .check(200, &["Discard 1 message(s)", "would be stopped"]);
        assert!(!site.get_as("viewer", link).await.html.contains("Stop…"));
    }
    let stop = site.get("process?id=film-1").await.link("action=discard");
    site.confirm(&stop)
        .await
        .check(200, &["1 message(s) discarded"]);
    let left = "SELECT correlation_id FROM outbox_parked WHERE state <> 'discarded'";
    assert_eq!(fixture.texts(left).await, ["film-2"]);
}

async fn a_long_job_is_not_late_in_its_second_attempt<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (_app, site) = start(&fixture).await;
    enqueue(&fixture, 1, true).await;
    fixture
        .wait_for("SELECT count(*) FROM inbox_running", 1)
        .await;
    let page = site.get("process?id=film-1").await;
    assert!(
        !page
            .check(200, &["running, attempt 2", "In progress."])
            .html
            .contains("Stuck")
    );
    let status = fixture.outbox.status().await.unwrap();
    assert!(status.running[0].is_on_time);
    assert_eq!(status.findings(Duration::from_secs(4)), []);
}
