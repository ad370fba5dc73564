//! Errors that quote a webhook's URL and texts of the payload, on each way to a table, the log and the health.

use outbox_runtime::HandlerError;
use outbox_runtime::broker::{DatabaseBroker, PublishError};
use outbox_runtime::inbox::Consumer;
use outbox_runtime::jobs::JobHandle;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningConsumer, RunningRelay, TestDatabase, consumer_options,
    on_each_database,
};

use super::recorder::{install, text};
use super::shop::{manual_retries, relay_options};

on_each_database!(
    a_consumer_keeps_only_the_host_and_its_own_words,
    the_relay_keeps_only_the_host_and_its_own_words,
);

const ADDRESS: &str = "zoë.private@example.org";
const TOKEN: &str = "webhooktoken";
const SHOWN: &str = r#"https://chat.example:8443 refused "(payload)""#;

#[domain_event(version = 1, name = "invitation.wanted")]
struct Wanted {
    to: Vec<String>,
    /// Words that the runtime uses too.
    labels: Vec<String>,
}

#[domain_event(version = 1, name = "invitation.failed")]
struct Failed {}

fn failed(_: Envelope<Wanted>) -> Failed {
    Failed {}
}

fn refusal() -> String {
    format!("https://chat.example:8443/hooks/{TOKEN}?a=b refused {ADDRESS:?}")
}

#[idempotent_handler(consumer = "quotes.handler", key = "{message_id}")]
async fn handler<DB: Backend>(_: &Wanted, _: &mut UnitOfWork<'_, DB>) -> Result<(), HandlerError> {
    Err(HandlerError::transient(refusal()))
}

#[idempotent_handler(consumer = "quotes.panic", key = "{message_id}")]
async fn panics<DB: Backend>(_: &Wanted, _: &mut UnitOfWork<'_, DB>) -> Result<(), HandlerError> {
    panic!("{}", refusal())
}

#[idempotent_handler(consumer = "quotes.runtime", key = "{message_id}")]
async fn runtime<DB: Backend>(_: &Wanted, _: &mut UnitOfWork<'_, DB>) -> Result<(), HandlerError> {
    let error = outbox_runtime::Error::from(sqlx::Error::Io(std::io::Error::other(refusal())));
    Err(HandlerError::permanent(error))
}

#[external_call(name = "quotes.not_sent", on_unknown = operator, handler(key = "{message_id}"))]
async fn not_sent(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Err(CallError::not_sent(refusal()))
}

#[external_call(name = "quotes.unknown", on_unknown = repeat, handler(key = "{message_id}"))]
async fn unknown(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Err(CallError::unknown(refusal()))
}

#[external_call(name = "quotes.final", on_unknown = repeat, handler(key = "{message_id}", final_failure = failed))]
async fn rejected(_: &Wanted, _: &Call) -> Result<(), CallError> {
    Err(CallError::permanent(refusal()))
}

async fn invite<DB: Backend>(outbox: &Outbox<DB>, consumers: &[&str]) -> Vec<JobHandle> {
    let labels = [
        "rejected",
        "panicked",
        "database",
        "the request",
        "quotes.final",
    ];
    let event = Wanted {
        to: vec![ADDRESS.to_owned()],
        labels: labels.map(str::to_owned).into(),
    };
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(event).unwrap();
    let jobs = Vec::from_iter(consumers.iter().map(|name| uow.job_for(name).unwrap()));
    uow.commit().await.unwrap();
    jobs
}

fn assert_no_secret(elsewhere: &str) {
    for line in (text() + elsewhere).lines() {
        assert!(!line.contains(TOKEN) && !line.contains(ADDRESS), "{line}");
    }
}

async fn a_consumer_keeps_only_the_host_and_its_own_words<DB: TestDatabase>(fixture: Fixture<DB>) {
    install();
    let outbox = &fixture.outbox;
    let expected = [
        ("quotes.handler", ""),
        ("quotes.panic", "the handler panicked: "),
        (
            "quotes.runtime",
            "the database failed while running the application's SQL: error communicating with database: ",
        ),
        (
            "quotes.not_sent",
            "the request was not sent or not accepted: ",
        ),
        ("quotes.unknown", "the result of the request is unknown: "),
        ("quotes.final", "the request was rejected: "),
    ];
    let jobs = invite(outbox, &expected.map(|one| one.0)).await;
    let retries = manual_retries().permanent_attempts(1);
    let consumer = Consumer::new(outbox.clone(), DatabaseBroker::new(outbox))
        .select_consumers(|name| name.starts_with("quotes."))
        .with_options(consumer_options().retry(retries));
    let running = RunningConsumer::start(consumer);
    let attempts = "SELECT count(*) FROM outbox_parked_attempt";
    fixture.wait_for(attempts, 6).await;
    let statuses = outbox.job_statuses(&jobs).await.unwrap();
    assert_eq!(
        Vec::from_iter(statuses.into_iter().map(|job| job.last_error.unwrap())),
        expected.map(|(_, words)| format!("{words}{SHOWN}"))
    );
    let finished = "consumer quotes.final has finished a failed message with invitation.failed";
    let line = format!("{finished}: the request was rejected: {SHOWN}");
    // The recorder escapes quotes.
    eventually!(text().contains(&line.escape_debug().to_string()));
    let health = running.consumer.health();
    let health = health.wait_for(|health| !health.is_healthy()).await;
    let of_calls = fixture.texts("SELECT last_cause FROM inbox_call").await;
    assert_eq!(of_calls.len(), 3);
    assert_no_secret(&format!("{health} {}", of_calls.concat()));
}

async fn the_relay_keeps_only_the_host_and_its_own_words<DB: TestDatabase>(fixture: Fixture<DB>) {
    install();
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::permanent(refusal())));
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, relay_options());
    invite(&fixture.outbox, &[]).await;
    let attempts = "SELECT count(*) FROM outbox_parked_attempt";
    fixture.wait_for(attempts, 1).await;
    let words = "the broker rejected the message; change the message or the broker's limits";
    assert_eq!(
        fixture
            .texts("SELECT cause FROM outbox_parked_attempt")
            .await,
        [format!("{words}: {SHOWN}")]
    );
    let health = relay.health.wait_for(|health| !health.is_healthy()).await;
    assert_no_secret(&health.to_string());
    relay.stop().await;
}
