//! Listings of the chapter on running an app.

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use book_listings::postgres;
use outbox_runtime::Message;
use outbox_runtime::broker::{DatabaseBroker, PublishError, Publisher, publish_in_lanes};
use outbox_runtime::inbox::{ConsumerOptions, OnUnhandled};
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_runtime::{Error, HandlerError};
use outbox_test_support::eventually;
use sqlx::Postgres;

#[domain_event(version = 1)]
pub struct LampSwitched {
    pub on: bool,
}

#[derive(Clone, Default)]
pub struct Seen(Arc<AtomicU32>);

#[idempotent_handler(consumer = "house.count-lamps", key = "{message_id}")]
async fn count_lamps(
    _event: Envelope<LampSwitched>,
    _uow: &mut UnitOfWork<'_, Postgres>,
    State(seen): State<Seen>,
) -> Result<(), HandlerError> {
    seen.0.fetch_add(1, Ordering::Relaxed);
    Ok(())
}

// ANCHOR: service
use outbox_runtime::app::AppError;

async fn serve(outbox: Outbox<Postgres>, seen: Seen) -> Result<(), AppError> {
    App::new(outbox.clone())
        .database_broker()
        .state(seen)
        .run()
        .await
}
// ANCHOR_END: service

/// No number of attempts ends it earlier.
const fn three_days() -> RetryPolicy {
    RetryPolicy::new().max_age(Duration::from_secs(3 * 24 * 3600))
}

async fn house() -> Result<Outbox<Postgres>, Error> {
    let pool = postgres("running", "").await;
    let outbox = Outbox::new("house", pool);
    outbox.migrate().await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.raise(LampSwitched { on: true })?;
    uow.commit().await?;
    Ok(outbox)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_missing_state_is_reported_with_its_location() -> Result<(), Error> {
    let outbox = house().await?;
    let answer = App::new(outbox.clone())
        .database_broker()
        .run() // `.state(Seen::default())` was forgotten
        .await;
    let Err(AppError::Startup(problems)) = answer else {
        panic!("the app started");
    };
    for problem in &problems {
        println!("{problem}"); // file:line: what is wrong, and what to do
    }
    assert_eq!(problems.len(), 1);
    assert!(problems[0].to_string().contains("tests/running.rs:"));
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_service_handles_what_was_committed_before_it_started() -> Result<(), Error> {
    let outbox = house().await?;
    let seen = Seen::default();
    let service = tokio::spawn(serve(outbox, seen.clone()));
    eventually!(seen.0.load(Ordering::Relaxed) == 1);
    service.abort();
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn options_are_set_on_the_app() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = house().await?;
    // ANCHOR: options
    let patient = RetryPolicy::new().max_age(Duration::from_secs(3 * 24 * 3600));
    let app = App::new(outbox.clone())
        .database_broker()
        .state(Seen::default())
        .relay_options(RelayOptions::default().lease(Duration::from_secs(30)))
        .consumer_options(
            ConsumerOptions::default()
                .retry(patient)
                .retry_of("house.count-lamps", patient.on_dead(OnDead::Continue))
                .on_unhandled(OnUnhandled::Park),
        );
    // ANCHOR_END: options
    assert_eq!(patient, three_days());
    app.start().await?.shutdown().await?;
    Ok(())
}

#[tokio::test]
async fn retries_are_a_policy() -> Result<(), Box<dyn std::error::Error>> {
    // ANCHOR: retry
    use outbox_runtime::retry::{OnDead, RetryPolicy};
    use outbox_runtime::{backoff::Backoff, inbox::ConsumerOptions};

    let backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(300));
    let patient = RetryPolicy::new()
        .max_age(Duration::from_secs(3 * 24 * 3600))
        .backoff(backoff);
    // Later prices don't wait for one that can't be handled.
    let prices = patient.on_dead(OnDead::Continue);
    let options = ConsumerOptions::default()
        .retry(patient)
        .retry_of("catalog.prices", prices);
    // ANCHOR_END: retry
    assert_eq!(patient, three_days().backoff(backoff));
    options.check()?;
    Ok(())
}

#[tokio::test]
async fn pressure_has_bounds() -> Result<(), Box<dyn std::error::Error>> {
    // ANCHOR: pressure
    let options = RelayOptions::default()
        .batch_bytes(256 << 10)
        .max_in_flight_bytes(2 << 20)
        .max_held_bytes(16 << 20)
        .rate_limit(500, 100)
        .circuit_breaker(10)
        .backlog_ceiling(50_000, Duration::from_secs(60));
    // ANCHOR_END: pressure
    options.check()?;
    Ok(())
}

// ANCHOR: publisher
/// Sends each message to a webhook.
struct WebHook {
    is_up: bool,
}

#[async_trait::async_trait]
impl Publisher for WebHook {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let start_within = Duration::from_secs(4);
        publish_in_lanes(messages, start_within, |message| self.send(message)).await
    }
}

impl WebHook {
    async fn send(&self, message: &Message) -> Result<(), PublishError> {
        // Send the request here, with `message.metadata` as its headers.
        let _body: &str = &message.payload;
        if self.is_up {
            Ok(()) // the receiver has stored it
        } else {
            Err(PublishError::transient("the hook does not answer"))
        }
    }
}
// ANCHOR_END: publisher

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn relay_and_consumers_can_be_separate() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = house().await?;
    let seen = Seen::default();
    let broker = DatabaseBroker::new(&outbox);
    // ANCHOR: separate
    let relay = App::new(outbox.clone())
        .publisher(broker.clone())
        .without_consumers();
    let consumers = App::new(outbox)
        .subscriber(broker)
        .state(seen.clone())
        .without_relay();
    // ANCHOR_END: separate
    let consumers = consumers.start().await?;
    let relay = relay.start().await?;
    eventually!(consumers.counts().consumers.handled + relay.counts().relay.published >= 1);
    relay.shutdown().await?;
    consumers.shutdown().await?;
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_worker_handles_the_events_of_a_web_process() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = house().await?;
    let seen = Seen::default();
    // ANCHOR: web_and_worker
    let app = || App::new(outbox.clone()).database_broker();
    let web = app().without_consumers();
    let worker = app().state(seen.clone());
    // ANCHOR_END: web_and_worker
    let (web, worker) = (web.start().await?, worker.start().await?);
    eventually!(seen.0.load(Ordering::Relaxed) == 1);
    web.shutdown().await?;
    Ok(worker.shutdown().await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_service_reads_the_outbox_of_another() -> Result<(), Box<dyn std::error::Error>> {
    let (pool, seen) = (house().await?.pool().clone(), Seen::default());
    // ANCHOR: reading
    let billing = Outbox::builder("billing", pool.clone()).prefix("billing_");
    let billing = billing.build()?;
    billing.migrate().await?;
    let house = Outbox::new("house", pool); // the service `house` migrates it
    let broker = DatabaseBroker::new(&billing).reading(&house);
    let app = App::new(billing).broker(broker);
    // ANCHOR_END: reading
    let app = app.state(seen.clone()).start().await?;
    eventually!(seen.0.load(Ordering::Relaxed) == 1);
    Ok(app.shutdown().await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_broker_that_is_down_degrades_the_health() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = house().await?;
    let app = App::new(outbox)
        .publisher(WebHook { is_up: false })
        .without_consumers();
    let health = app.health();
    let running = app.start().await?;

    let degraded = health.wait_for(|health| !health.is_healthy()).await;
    assert!(!degraded.is_healthy());
    running.shutdown().await?;
    Ok(())
}
