//! A program that does not fit together, or does not fit its database, does not start, and says
//! all that is wrong at once.
#![cfg(all(feature = "sqlite", feature = "postgres"))]
#![allow(clippy::unwrap_used, dead_code)]

use outbox_runtime::Problem;
use outbox_runtime::app::{App, AppError};
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::health::Health;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, bank, sqlite};
use sqlx::{Postgres, Sqlite};

const SAME_EVENT: u32 = line!() + 2;
/// One of two types with one name and version.
#[domain_event(version = 1, name = "same.event")]
struct First {
    id: String,
}

/// The other.
#[domain_event(version = 1, name = "same.event")]
struct Second {
    id: String,
}

/// What the handlers take.
#[domain_event(version = 1, name = "order.placed")]
struct Placed {
    id: String,
}

const NO_TABLE: u32 = line!() + 2;
/// Nobody made its table.
#[aggregate(table = "forgotten")]
struct NoTable {
    id: String,
    root: AggregateRoot,
}

const NO_COLUMN: u32 = line!() + 2;
/// Its table lacks two of its columns.
#[aggregate(table = "orders")]
struct NoColumn {
    id: String,
    status: String,
    #[aggregate(column = "total_cents")]
    total: i64,
    root: AggregateRoot,
}

const SAME_TYPE: u32 = line!() + 2;
/// Its messages could not be distinguished from another's.
#[aggregate(table = "orders", type_name = "NoTable")]
struct Twin {
    id: String,
    root: AggregateRoot,
}

/// A state that nobody sets.
#[derive(Clone)]
struct Limits;

type Result<T = ()> = std::result::Result<T, outbox_runtime::Error>;

#[idempotent_handler(consumer = "twice", key = "{message_id}")]
async fn twice_one(_: Envelope<Placed>, _: &mut UnitOfWork<'_, Sqlite>) -> Result {
    Ok(())
}

const TWICE: u32 = line!() + 1;
#[idempotent_handler(consumer = "twice", key = "{message_id}")]
async fn twice_two(_: Envelope<Placed>, _: &mut UnitOfWork<'_, Sqlite>) -> Result {
    Ok(())
}

const STATELESS: u32 = line!() + 1;
#[idempotent_handler(consumer = "stateless", key = "{message_id}")]
async fn stateless<DB: Backend>(
    _: Envelope<Placed>,
    _: &mut UnitOfWork<'_, DB>,
    State(_): State<Limits>,
) -> Result {
    Ok(())
}

const ELSEWHERE: u32 = line!() + 1;
#[idempotent_handler(consumer = "elsewhere", key = "{message_id}")]
async fn elsewhere(_: Envelope<Placed>, _: &mut UnitOfWork<'_, Postgres>) -> Result {
    Ok(())
}

const FORGOTTEN_SAGA: u32 = line!() + 2;
/// Its `impl` has no attribute.
#[saga(id = String)]
struct Forgotten {}

impl Forgotten {
    fn placed(_: &Placed, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

#[saga(id = String, without_methods)]
struct Planned {}

#[saga(id = String)]
struct CompleteV1 {}

#[saga(id = String, version = 2, upcast_from = CompleteV1)]
struct Complete {}

impl From<CompleteV1> for Complete {
    fn from(_: CompleteV1) -> Self {
        Self {}
    }
}

#[saga(consumer = "complete", correlate = id)]
impl Complete {
    fn placed(_: &Placed, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

fn app(fixture: &Fixture<Sqlite>) -> App<Sqlite> {
    App::new(fixture.outbox.clone()).without_table_check::<bank::Account>()
}

async fn problems(app: App<Sqlite>) -> Vec<Problem> {
    match app.start().await {
        Err(AppError::Startup(problems)) => problems,
        Err(error) => panic!("{error}"),
        Ok(_) => panic!("it started"),
    }
}

/// The sentences about one line of this file.
fn at(problems: &[Problem], line: u32) -> Vec<&str> {
    problems
        .iter()
        .filter(|problem| {
            problem.location().is_some_and(|(file, at)| {
                file.ends_with("app_startup.rs") && at.abs_diff(line) <= 2
            })
        })
        .map(Problem::message)
        .collect()
}

fn only<'a>(sentences: &[&'a str]) -> &'a str {
    assert_eq!(sentences.len(), 1, "{sentences:?}");
    sentences[0]
}

#[tokio::test]
async fn all_problems_are_reported_together_with_their_locations() {
    let fixture = sqlite().await;
    fixture
        .run_sql("CREATE TABLE orders (id text PRIMARY KEY, version bigint NOT NULL)")
        .await;
    fixture.run_sql("DELETE FROM outbox_migration").await;
    let found = problems(app(&fixture)).await;

    let sentence = only(&at(&found, SAME_EVENT + 6));
    assert!(
        sentence.contains("duplicate event same.event v1"),
        "{sentence}"
    );
    let sentence = only(&at(&found, NO_TABLE));
    assert!(sentence.contains("`forgotten`"), "{sentence}");
    assert!(sentence.contains("does not exist"), "{sentence}");
    let sentence = only(&at(&found, NO_COLUMN));
    assert!(sentence.contains("`status`, `total_cents`"), "{sentence}");
    let sentence = only(&at(&found, SAME_TYPE));
    assert!(
        sentence.contains("duplicate aggregate type NoTable"),
        "{sentence}"
    );
    let sentence = only(&at(&found, TWICE));
    assert!(sentence.contains("`twice`"), "{sentence}");
    assert!(sentence.contains("twice_one"), "{sentence}");
    let sentence = only(&at(&found, STATELESS));
    assert!(sentence.contains("Limits"), "{sentence}");
    let sentence = only(&at(&found, ELSEWHERE));
    assert!(sentence.contains("SQLite"), "{sentence}");

    let placeless: Vec<_> = found
        .iter()
        .filter(|problem| problem.location().is_none())
        .map(Problem::message)
        .collect();
    assert!(
        placeless
            .iter()
            .any(|sentence| sentence.contains("no broker to publish to"))
    );
    assert!(
        placeless
            .iter()
            .any(|sentence| sentence.contains("at migration 0"))
    );
    assert_eq!(found.len(), 9, "{found:#?}");

    let text = AppError::Startup(found).to_string();
    assert!(
        text.starts_with("the program can't start because of 9 problems:\n"),
        "{text}"
    );
    assert!(
        text.contains(&format!("app_startup.rs:{TWICE}: ")),
        "{text}"
    );
}

#[tokio::test]
async fn handlers_and_tables_of_other_programs_can_be_left_out() {
    let fixture = sqlite().await;
    let app = app(&fixture)
        .broker(InProcessBroker::new())
        .state(Limits)
        .select_consumers(|consumer| consumer == "stateless")
        .without_table_check::<NoTable>()
        .without_table_check::<NoColumn>();
    let found = problems(app).await;
    // The two events and the two aggregates of one name are no matter of selection.
    assert!(only(&at(&found, SAME_EVENT + 6)).contains("same.event"));
    assert!(only(&at(&found, SAME_TYPE)).contains("NoTable"));
    // Nor is a saga without a consumer name.
    assert!(only(&at(&found, FORGOTTEN_SAGA)).contains("Forgotten` never runs"));
    assert_eq!(found.len(), 3, "{found:#?}");
}

#[tokio::test]
async fn a_saga_without_its_attribute_concerns_only_apps_with_consumers() {
    let fixture = sqlite().await;
    let app = || app(&fixture).select_consumers(|_| false);
    let with_broker = || app().broker(InProcessBroker::new());
    for (app, count) in [
        (with_broker(), 1),
        (with_broker().without_consumers(), 0),
        (app().publisher(InProcessBroker::new()), 0),
    ] {
        assert_eq!(at(&problems(app).await, FORGOTTEN_SAGA).len(), count);
    }
}

#[tokio::test]
async fn handlers_need_a_subscriber() {
    let fixture = sqlite().await;
    let app = app(&fixture)
        .publisher(InProcessBroker::new())
        .state(Limits)
        .select_consumers(|consumer| consumer == "stateless");
    let found = problems(app).await;
    assert!(found.iter().any(|problem| {
        problem
            .message()
            .contains("no broker to receive messages from")
    }));
}

#[tokio::test]
async fn tables_that_are_newer_than_the_program_are_refused() {
    let fixture = sqlite().await;
    fixture
        .run_sql("INSERT INTO outbox_migration (version, name) VALUES (999, 'future')")
        .await;
    let found = problems(app(&fixture)).await;
    assert!(found.iter().any(|problem| {
        problem.message().contains("at migration 999")
            && problem.message().contains("deploy a newer release")
    }));
}

#[tokio::test]
async fn an_unavailable_database_is_a_database_error() {
    let fixture = sqlite().await;
    fixture.pool.close().await;
    let started = app(&fixture).start().await;
    assert!(matches!(started, Err(AppError::Database(_))));
}

#[tokio::test]
async fn a_failed_start_is_reported_by_health_readiness_and_liveness() {
    let fixture = sqlite().await;
    let app = app(&fixture);
    let health = app.health();
    let Err(AppError::Startup(problems)) = app.run().await else {
        panic!("it started");
    };
    let (liveness, readiness) = (health.liveness(), health.readiness());
    assert!(!liveness.is_alive() && !readiness.is_ready());
    let Health::Degraded { reasons } = health.get() else {
        panic!("healthy");
    };
    assert!(problems.len() > 1 && problems.len() == reasons.len());
    for problem in problems {
        let reason = format!("the app can't start: {problem}").replace('\n', " ");
        assert!(reasons.contains(&reason), "{reasons:?}");
        for probe in [liveness.to_string(), readiness.to_string()] {
            assert!(probe.contains(&reason), "{probe}");
        }
    }
}
