//! `#[job]`, and the retries in attributes. Each run does the next step of its event.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context, bail};
use outbox_runtime::__private::{CallFor, DeclaredJob, Per};
use outbox_runtime::dead_letters::{NextStep, ParkedFilter, ParkedMessage};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::{Fixture, TestDatabase, consumer_options, message, on_each_database, sqlite};
use serde::{Deserialize, Serialize};

use self::Step::*;

on_each_database!(
    #[mysql]
    a_delay_uses_no_attempt,
    a_job_fails_without_an_unknown_result,
);

const MINUTE: Duration = Duration::from_mins(1);

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Step {
    Fail,
    Panic,
    Hang,
    Wait,
    Refuse,
    RefuseInside,
    Reject,
}

#[domain_event(version = 1, name = "declared.wanted")]
struct Wanted {
    customer: u8,
    steps: Vec<Step>,
}

#[domain_event(version = 1, name = "declared.ended")]
struct Ended {
    text: String,
}

/// The attempt of each run, or 0 for a handler.
#[derive(Clone, Default)]
struct Runs(Arc<Mutex<Vec<u32>>>);

impl Runs {
    fn next(&self, event: &Wanted, attempt: u32) -> Option<Step> {
        let mut runs = self.0.lock().unwrap();
        runs.push(attempt);
        event.steps.get(runs.len() - 1).copied()
    }

    fn all(&self) -> Vec<u32> {
        self.0.lock().unwrap().clone()
    }
}

async fn work(step: Option<Step>) -> anyhow::Result<u32> {
    match step {
        None => Ok(7),
        Some(Fail) => Ok("x".parse()?),
        Some(Panic) => panic!("a bug"),
        Some(Hang) => std::future::pending().await,
        Some(Wait) => bail!(HandlerError::transient("not ready").retry_after(MINUTE)),
        Some(Refuse) => bail!(HandlerError::permanent("no rows")),
        Some(RefuseInside) => Err(HandlerError::permanent("no rows")).context("reading"),
        Some(Reject) => bail!(CallError::permanent("status 422")),
    }
}

fn ended(_: &Wanted, error: &str) -> Ended {
    let text = error.to_owned();
    Ended { text }
}

#[job(name = "declared.job", timeout = "1s", attempts = 3)]
async fn import(event: &Wanted, job: &Job, State(runs): State<Runs>) -> anyhow::Result<u32> {
    work(runs.next(event, job.attempt())).await
}

#[job(name = "declared.final", max_age = "1h", final_failure = ended)]
async fn finished(event: &Wanted, State(runs): State<Runs>) -> anyhow::Result<u32> {
    work(runs.next(event, 0)).await
}

#[external_call(name = "declared.call", on_unknown = operator, attempts = 3, handler)]
async fn charge(event: &Wanted, call: &Call, State(runs): State<Runs>) -> Result<(), CallError> {
    match runs.next(event, call.attempt()) {
        None => Ok(()),
        Some(Wait) => Err(CallError::not_sent("status 429").retry_after(MINUTE)),
        Some(_) => Err(CallError::not_sent("refused")),
    }
}

#[job(name = "declared.first", attempts = 1, own_handler)]
async fn download(_: &Wanted) -> std::io::Result<u32> {
    Ok(7)
}

#[idempotent_handler(consumer = "declared.handler", key = "{message_id}", after = download, attempts = 3, final_failure = ended)]
async fn store<DB: Backend>(
    event: &Wanted,
    _: &mut UnitOfWork<'_, DB>,
    Answer(rows): Answer<u32>,
    State(runs): State<Runs>,
) -> Result<(), HandlerError> {
    match runs.next(event, 0) {
        None => Ok(()),
        Some(Wait) => Err(HandlerError::transient("not ready").retry_after(MINUTE)),
        Some(_) => Err(HandlerError::transient(format!("no room for {rows}"))),
    }
}

fn app<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &'static str, runs: &Runs) -> App<DB> {
    App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(move |name| name == consumer)
        .state(runs.clone())
}

async fn run<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumer: &'static str,
    steps: &[Step],
) -> (TestApp<DB>, Runs) {
    let runs = Runs::default();
    let app = TestApp::start(app(fixture, consumer, &runs)).await.unwrap();
    let steps = steps.to_vec();
    app.deliver(&envelope(Wanted { customer: 1, steps }))
        .await
        .unwrap();
    (app, runs)
}

async fn parked<DB: TestDatabase>(fixture: &Fixture<DB>) -> ParkedMessage {
    let (letters, filter) = (fixture.outbox.dead_letters(), ParkedFilter::new().parked());
    letters
        .list(&filter, None, 1)
        .await
        .unwrap()
        .messages
        .remove(0)
}

fn errors<DB: TestDatabase>(app: &TestApp<DB>) -> Vec<String> {
    let events = app.published::<Ended>().unwrap();
    events.into_iter().map(|one| one.event.text).collect()
}

async fn a_delay_uses_no_attempt<DB: TestDatabase>(fixture: Fixture<DB>) {
    let steps = [Wait, Wait, Wait, Fail, Wait, Fail, Wait];
    let (app, runs) = run(&fixture, "declared.job", &steps).await;
    app.handle_all().await.unwrap();
    assert_eq!(runs.all(), [1, 1, 1, 1, 2, 2, 3, 3]);
    assert_eq!(fixture.texts("SELECT answer FROM inbox_call").await, ["7"]);
}

#[tokio::test]
async fn the_delay_of_a_call_or_a_handler_uses_no_attempt() {
    for consumer in ["declared.call", "declared.handler"] {
        let (fixture, steps) = (sqlite().await, [Wait, Wait, Wait, Fail, Fail]);
        let (app, runs) = run(&fixture, consumer, &steps).await;
        app.handle_all().await.unwrap();
        assert_eq!((runs.all().len(), errors(&app).len()), (6, 0));
    }
}

async fn a_job_fails_without_an_unknown_result<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (app, runs) = run(&fixture, "declared.job", &[Panic, Hang, Fail]).await;
    app.handle_all().await.unwrap_err();
    assert_eq!(runs.all(), [1, 2, 3]);
    assert_eq!(parked(&fixture).await.next_step(), NextStep::Requeue);
    let causes = fixture
        .texts("SELECT cause FROM outbox_parked_attempt ORDER BY id")
        .await;
    for (cause, start) in
        causes
            .iter()
            .zip(["the function panicked", "it timed out", "invalid digit"])
    {
        assert!(cause.starts_with(start), "{cause}");
    }
    let findings = fixture.outbox.status().await.unwrap().findings(PATIENCE);
    assert!(!format!("{findings:?}").contains("unknown"), "{findings:?}");
}

#[tokio::test]
async fn a_permanent_error_inside_of_anyhow_ends_a_job() {
    for (step, error) in [
        (Refuse, "no rows"),
        (RefuseInside, "reading: no rows"),
        (Reject, "status 422"),
    ] {
        let fixture = sqlite().await;
        let (app, runs) = run(&fixture, "declared.final", &[step]).await;
        app.handle_all().await.unwrap();
        assert_eq!(runs.all().len(), 1);
        assert!(errors(&app)[0].ends_with(error), "{:?}", errors(&app));
    }
}

#[tokio::test]
async fn the_maximum_age_ends_a_job_that_keeps_waiting() {
    let fixture = sqlite().await;
    let (app, _) = run(&fixture, "declared.final", &[Wait; 200]).await;
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("failed 1 time(s): not ready"), "{error}");
    app.advance(60 * MINUTE).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(errors(&app), ["not ready"]);
}

#[tokio::test]
async fn the_handler_after_a_job_has_its_own_attempts_and_a_final_failure() {
    let fixture = sqlite().await;
    let (app, runs) = run(&fixture, "declared.handler", &[Fail; 3]).await;
    app.handle_all().await.unwrap();
    assert_eq!(runs.all().len(), 3);
    assert_eq!(errors(&app), ["no room for 7"]);
}

#[tokio::test]
async fn attempts_are_seconds_apart() {
    let fixture = sqlite().await;
    let _app = run(&fixture, "declared.job", &[Fail]).await;
    eventually!(parked(&fixture).await.attempts == 1);
    let message = parked(&fixture).await;
    let delay = message.next_attempt_at.unwrap() - message.failing_since.unwrap();
    assert!((14..=30).contains(&delay.whole_seconds()), "{delay}");
}

#[tokio::test]
async fn an_unknown_name_in_retry_of_stops_the_start() {
    let fixture = sqlite().await;
    let start = |name: &str| {
        let options = consumer_options().retry_of(name, RetryPolicy::new());
        TestApp::start(app(&fixture, "declared.job", &Runs::default()).consumer_options(options))
    };
    // The second one is the name of a job whose handler has another consumer.
    for name in ["declared.jbo", "declared.first"] {
        let error = start(name).await.unwrap_err().to_string();
        assert!(
            error.contains(&format!("unknown consumer `{name}`")),
            "{error}"
        );
    }
    // Another process can select it.
    start("declared.handler").await.unwrap();
}

fn urgency(event: &Wanted) -> u8 {
    event.customer * 2
}

/// It is more visible than its event.
#[job(
    name = "declared.queued",
    queue(per = "{event.customer}", each = 2, total = 10, priority = urgency),
    unique = "card:{event.customer}"
)]
#[allow(private_interfaces)]
pub async fn queued(_: &Wanted) -> Result<u32> {
    Ok(7)
}

#[test]
fn the_registration_has_the_queue() {
    let event: <queued as DeclaredJob>::Event = Wanted {
        customer: 3,
        steps: Vec::new(),
    };
    let (call, message) = (
        <queued as CallFor<Wanted>>::REGISTRATION,
        message(&event, "a", 1),
    );
    let Per::Template(per) = call.queue.per else {
        panic!("{call:?}")
    };
    assert_eq!(per(&message).unwrap(), "3");
    assert_eq!(call.unique.unwrap()(&message).unwrap(), "card:3");
    assert_eq!(call.queue.priority.unwrap()(&message).unwrap(), 6);
    assert_eq!((call.queue.each, call.queue.total), (Some(2), Some(10)));
    assert!(matches!(
        <import as CallFor<Wanted>>::REGISTRATION.queue.per,
        Per::Tenant
    ));
    assert!(matches!(
        <charge as CallFor<Wanted>>::REGISTRATION.queue.per,
        Per::Nothing
    ));
}
