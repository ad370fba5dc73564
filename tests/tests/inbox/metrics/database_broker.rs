//! The queries of `deploy/` and the book work for a service that has only the database.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_runtime::telemetry::metrics::METRICS;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, bank};

use super::in_one_thread;
use super::inbox::{NoticeWanted, TrialBegan};
use super::recording::Recording;
use crate::support::*;

in_one_thread!(
    the_delay_of_handling_begins_with_the_event,
    each_queried_metric_is_recorded_or_needs_a_broker
);

const HANDLING: &str = "inbox_published_to_handled_seconds";

#[domain_event(version = 1)]
struct Polled {
    number: i64,
}

#[idempotent_handler(consumer = "poll", key = "{event.number}")]
async fn poll<DB: Backend>(
    event: Envelope<Polled>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), LedgerError> {
    match event.number {
        0.. => Ok(()),
        _ => Err(LedgerError::Scripted(FailureKind::Transient)),
    }
}

#[idempotent_handler(consumer = "poll.history", key = "{message_id}", start = beginning)]
async fn history<DB: Backend>(_: Envelope<Polled>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn start<DB>(fixture: &Fixture<DB>, consumers: &'static [&str]) -> RunningApp
where
    DB: TestDatabase + Stores<Account>,
{
    let quick = Duration::from_millis(100);
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<Account>()
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::batches::Sum>()
        .broker(DatabaseBroker::new(&fixture.outbox))
        .select_consumers(|consumer| consumers.contains(&consumer))
        .consumer_options(options().poll_interval(quick))
        .relay_options(outbox_tests::quick().backlog_interval(quick))
        .metrics_interval(Some(quick));
    app.start().await.unwrap()
}

async fn raise<DB: TestDatabase>(fixture: &Fixture<DB>, event: impl DomainEvent) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(event).unwrap();
    uow.commit().await.unwrap();
}

async fn the_delay_of_handling_begins_with_the_event<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let (recording, wait) = (Recording::start(), Duration::from_millis(300));
    for number in [1, 2] {
        raise(&fixture, Polled { number }).await;
    }
    let republished = r#"UPDATE outbox_message SET headers = '{"republishedfor": "poll", "republishedgroup": "test"}' WHERE id = 2"#;
    fixture.run_sql(republished).await;
    tokio::time::sleep(wait).await;
    let running = start(&fixture, &["poll"]).await;
    eventually!(running.counts().consumers.handled == 2);
    running.shutdown().await.unwrap();

    let running = start(&fixture, &["poll", "poll.history"]).await;
    eventually!(inbox(&fixture).await == 3);
    running.shutdown().await.unwrap();
    let (figures, labels) = (recording.figures(), "consumer=poll,event_type=Polled");
    // Republished events and those of the history are expected to be old.
    assert_eq!(figures.counts_of(HANDLING), [(labels, 1)].into());
    let delay = figures.values(HANDLING, labels)[0];
    assert!(
        (wait.as_secs_f64() / 2.0..3600.0).contains(&delay),
        "{delay}"
    );
}

/// The metrics that a text names.
fn named_in(text: &str) -> BTreeSet<&'static str> {
    let names = METRICS.iter().map(|metric| metric.name);
    names.filter(|name| text.contains(name)).collect()
}

/// The blocks of PromQL in the pages below a folder.
fn queries_below(folder: &Path) -> String {
    let mut queries = String::new();
    for path in fs::read_dir(folder)
        .unwrap()
        .map(|file| file.unwrap().path())
    {
        if path.is_dir() {
            queries += &queries_below(&path);
        } else if path.extension().is_some_and(|extension| extension == "md") {
            let page = fs::read_to_string(path).unwrap();
            let blocks = page.split("```promql").skip(1);
            queries.extend(blocks.filter_map(|block| block.split("```").next()));
        }
    }
    queries
}

async fn each_queried_metric_is_recorded_or_needs_a_broker<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let read = |file| fs::read_to_string(root.join("deploy").join(file)).unwrap();
    let mut queried = named_in(&queries_below(&root.join("book/src")));
    assert!(!queried.is_empty());
    queried.extend(named_in(&read("grafana/dashboard.json")));
    queried.extend(named_in(&read("prometheus/alerts.yml")));
    let readme = read("README.md");
    let listed = named_in(
        readme
            .split_once("## Metrics that need a broker")
            .unwrap()
            .1,
    );

    let recording = Recording::start();
    let running = start(&fixture, &["poll", "notify", "trial"]).await;
    running.started().await;
    for number in [1, 1, -1] {
        raise(&fixture, Polled { number }).await;
    }
    for is_lost in [false, true] {
        raise(&fixture, NoticeWanted { is_lost }).await;
    }
    raise(&fixture, TrialBegan { seconds: 3_600 }).await;
    let missing = || {
        let (figures, mut missing) = (recording.figures(), queried.clone());
        missing.retain(|name| !figures.has(name));
        missing
    };
    eventually!(missing().is_subset(&listed), "{:?}", missing());
    running.shutdown().await.unwrap();
    assert_eq!(missing(), listed);
}
