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

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_pool_has_the_chosen_size() -> Result<(), sqlx::Error> {
    let url = outbox_test_support::postgres_url();
    // ANCHOR: pool
    use sqlx::postgres::PgPoolOptions;

    let options = PgPoolOptions::new().max_connections(21);
    let pool = options.connect(&url).await?;
    // ANCHOR_END: pool
    assert_eq!(pool.options().get_max_connections(), 21);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_process_without_an_app_announces_its_handlers() -> TestResult {
    let outbox = house().await?;
    let old_worker = App::new(outbox.clone())
        .database_broker()
        .select_consumers(|name| name == "house.count-lamps")
        .state(Seen::default());
    let old_worker = old_worker.start().await?;
    eventually!(old_worker.counts().consumers.handled == 1);
    assert_eq!(outbox.status().await?.consumers.len(), 1);
    // ANCHOR: announce
    outbox.migrate().await?;
    outbox.announce_handlers(|_| true).await?; // `true` selects each consumer
    // ANCHOR_END: announce
    let consumers = outbox.status().await?.consumers;
    let names = Vec::from_iter(consumers.iter().map(|consumer| consumer.name.as_str()));
    assert_eq!(names, ["house.count-lamps", "house.repair-lamps"]);
    Ok(old_worker.shutdown().await?)
}

#[domain_event(version = 1)]
pub struct LampBroken {
    pub lamp: u32,
}

#[idempotent_handler(consumer = "house.repair-lamps", key = "{message_id}")]
async fn repair_lamp(
    _event: Envelope<LampBroken>,
    _uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), HandlerError> {
    Err(HandlerError::transient("no spare bulb"))
}

mod backlog {
    // ANCHOR: watch_backlog
    use std::sync::Arc;
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::time::Duration;

    use outbox_runtime::{Outbox, inspect::Status};
    use sqlx::Postgres;

    /// Whether the backlog was above the ceiling at the last reading.
    pub type Overloaded = Arc<AtomicBool>;

    pub fn watch_backlog(outbox: Outbox<Postgres>, ceiling: Duration) -> Overloaded {
        let overloaded = Overloaded::default();
        let flag = overloaded.clone();
        tokio::spawn(async move {
            loop {
                let status = tokio::time::timeout(Duration::from_secs(5), outbox.status());
                let is_above = match status.await {
                    Ok(Ok(status)) => is_above(&status, ceiling),
                    failure => {
                        tracing::warn!(?failure, "can't read the backlog; accepting all requests");
                        false
                    }
                };
                flag.store(is_above, Ordering::Relaxed);
                tokio::time::sleep(Duration::from_secs(10)).await;
            }
        });
        overloaded
    }

    pub fn is_above(status: &Status, ceiling: Duration) -> bool {
        let is_outbox_late = status.relay.oldest_age.is_some_and(|age| age > ceiling);
        let is_consumer_late = status.consumers.iter().any(|consumer| {
            // A few failing messages get old too, but they are not a backlog.
            let few_fail = consumer.parked.retrying > 0 && consumer.parked.total < 100;
            consumer.delay > ceiling && !few_fail
        });
        is_outbox_late || is_consumer_late
    }
    // ANCHOR_END: watch_backlog

    // ANCHOR: refuse_optional
    use axum::extract::{Request, State};
    use axum::http::{StatusCode, header::RETRY_AFTER};
    use axum::middleware::{Next, from_fn_with_state};
    use axum::response::{IntoResponse, Response};
    use axum::{Router, routing::post};

    pub fn router(outbox: Outbox<Postgres>) -> Router {
        let overloaded = watch_backlog(outbox, Duration::from_secs(120));
        let optional = Router::new()
            .route("/imports", post(start_import))
            .route_layer(from_fn_with_state(overloaded, refuse_if_overloaded));
        Router::new()
            .route("/orders", post(place_order))
            .merge(optional)
    }

    async fn refuse_if_overloaded(
        State(overloaded): State<Overloaded>,
        request: Request,
        next: Next,
    ) -> Response {
        if overloaded.load(Ordering::Relaxed) {
            return (StatusCode::SERVICE_UNAVAILABLE, [(RETRY_AFTER, "60")]).into_response();
        }
        next.run(request).await
    }
    // ANCHOR_END: refuse_optional

    async fn start_import() -> StatusCode {
        StatusCode::ACCEPTED
    }

    async fn place_order() -> StatusCode {
        StatusCode::CREATED
    }
}

type TestResult<T = ()> = Result<T, Box<dyn std::error::Error>>;

/// Serves the routes with an outbox whose only event has waited for `minutes`. Returns the outbox and the URL.
async fn serve_with_backlog(minutes: i32) -> TestResult<(Outbox<Postgres>, String)> {
    let outbox = house().await?;
    sqlx::query("UPDATE outbox_message SET occurred_at = now() - $1 * interval '1 minute'")
        .bind(minutes)
        .execute(outbox.pool())
        .await?;
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, backlog::router(outbox.clone())).into_future());
    Ok((outbox, url))
}

/// Returns the status and the header `Retry-After`.
async fn post(url: &str, path: &str) -> TestResult<(u16, Option<String>)> {
    let client = reqwest::Client::builder().no_proxy().build()?;
    let response = client.post(format!("{url}/{path}")).send().await?;
    let retry_after = response.headers().get("retry-after");
    let retry_after = retry_after.map(|value| value.to_str()).transpose()?;
    Ok((response.status().as_u16(), retry_after.map(str::to_owned)))
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn optional_requests_are_refused_until_the_backlog_is_handled() -> TestResult {
    let (short, short_url) = serve_with_backlog(1).await?;
    let (outbox, url) = serve_with_backlog(3).await?;
    eventually!(post(&url, "imports").await? == (503, Some("60".into())));
    assert_eq!(post(&url, "orders").await?, (201, None));
    let status = short.status().await?;
    assert!(!backlog::is_above(&status, Duration::from_secs(120)));
    assert_eq!(post(&short_url, "imports").await?, (202, None));

    let app = App::new(outbox).database_broker().state(Seen::default());
    let app = app.start().await?;
    eventually!(post(&url, "imports").await? == (202, None));
    Ok(app.shutdown().await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn optional_requests_are_accepted_if_the_backlog_is_unknown() -> TestResult {
    let (outbox, url) = serve_with_backlog(3).await?;
    eventually!(post(&url, "imports").await?.0 == 503);
    outbox.pool().close().await;
    eventually!(post(&url, "imports").await? == (202, None));
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn only_many_failing_messages_are_a_backlog() -> TestResult {
    let outbox = house().await?;
    let app = App::new(outbox.clone()).database_broker();
    let app = app.state(Seen::default()).start().await?;
    let ceiling = Duration::from_secs(1);
    for (lamps, is_backlog) in [(0..1, false), (1..100, true)] {
        let total = u64::from(lamps.end);
        let mut uow = outbox.begin(MessageContext::new()).await?;
        for lamp in lamps {
            uow.raise(LampBroken { lamp })?;
        }
        uow.commit().await?;
        eventually!({
            let status = outbox.status().await?;
            let mut consumers = status.consumers.iter();
            consumers.any(|one| one.parked.total == total && one.delay > ceiling)
                && status.relay.oldest_age.is_none()
                && backlog::is_above(&status, ceiling) == is_backlog
        });
    }
    Ok(app.shutdown().await?)
}
