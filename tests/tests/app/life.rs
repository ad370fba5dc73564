//! An app from its start to its rest: events flow, failures pass, nothing is lost.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::app::{App, AppError, RunningApp};
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::{
    BrokerError, Deliveries, InProcessBroker, PublishError, Publisher, Subscriber, Subscription,
};
use outbox_runtime::health::Health;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::{Error, Message};
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, Log, RecordingPublisher, RunningRelay, TestDatabase, bank, insert_events,
    on_each_database,
};
use tokio::sync::{Semaphore, oneshot};

on_each_database!(
    events_flow_from_a_commit_to_the_last_effect,
    a_broker_that_is_down_at_the_start_is_waited_for,
    a_part_that_panics_is_started_again,
    #[slow]
    an_app_that_stops_and_starts_again_loses_and_repeats_nothing,
    a_handler_that_outlives_the_deadline_is_named,
);

#[tokio::test]
async fn the_retention_is_logged_at_startup() {
    let fixture = outbox_tests::sqlite().await;
    create_orders(&fixture).await;
    let (log, _guard) = Log::record();
    let month =
        "keeping published events for 30 days, journal entries for 30 days, inbox keys for 30 days";
    for (app, kept) in [
        (app(&fixture), month),
        (app(&fixture).keep_everything(), "retention is off"),
    ] {
        let running = app.without_relay().without_consumers().start().await;
        running.unwrap().shutdown().await.unwrap();
        assert!(log.text().contains(kept), "{}", log.text());
        log.clear();
    }
}

#[tokio::test]
async fn only_an_app_without_its_shutdown_logs_a_crash() {
    let fixture = outbox_tests::sqlite().await;
    create_orders(&fixture).await;
    let (log, _guard) = Log::record();
    let start = || app(&fixture).without_relay().without_consumers().start();
    start().await.unwrap().shutdown().await.unwrap();
    drop(start().await.unwrap());
    assert_eq!(log.text().matches("the app was dropped").count(), 1);
}

#[tokio::test]
async fn an_event_type_without_a_subscription_is_logged_once() {
    let fixture = outbox_tests::sqlite().await;
    let (log, _guard) = Log::record();
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::NoSubscription));
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    for sequence in 1..=20_i64 {
        fixture.run_sql(&insert_events("a", [sequence])).await;
        eventually!(relay.counts().published >= sequence.unsigned_abs());
    }
    relay.stop().await;
    assert!(publisher.calls() >= 20);
    let text = log.text();
    let lines = text.matches("no consumer group has subscribed").count();
    assert_eq!(lines, 1, "{text}");
}

typed_id! { pub struct OrderId(i64); }

/// An order came in.
#[domain_event(version = 1)]
pub struct Placed {
    pub order: OrderId,
}

/// An order was billed.
#[domain_event(version = 1)]
pub struct Billed {
    pub order: OrderId,
}

/// What was ordered.
#[aggregate(table = "orders", events(Placed, Billed))]
pub struct Order {
    id: OrderId,
    billed: i64,
    shipped: i64,
    root: AggregateRoot,
}

#[idempotent_handler(consumer = "billing", key = "{event.order}")]
async fn bill<DB: Stores<Order>>(
    event: Envelope<Placed>,
    uow: &mut UnitOfWork<'_, DB>,
    State(gate): State<Gate>,
) -> Result<(), Error> {
    gate.pass().await;
    let mut order = uow.get::<Order>(&event.order).await?;
    order.billed += 1;
    let id = order.id.clone();
    order.raise(Billed { order: id });
    uow.save(&mut order).await
}

#[idempotent_handler(consumer = "shipping", key = "{event.order}")]
async fn ship<DB: Stores<Order>>(
    event: Envelope<Billed>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), Error> {
    let mut order = uow.get::<Order>(&event.order).await?;
    order.shipped += 1;
    uow.save(&mut order).await
}

/// Open, unless a test closes it.
#[derive(Clone, Default)]
pub struct Gate {
    closed: Option<Arc<Semaphore>>,
    reached: Arc<AtomicUsize>,
}

impl Gate {
    async fn pass(&self) {
        self.reached.fetch_add(1, Ordering::SeqCst);
        if let Some(closed) = &self.closed {
            closed.acquire().await.unwrap().forget();
        }
    }
}

/// A broker that can be down, and whose subscription panics a given number of times.
#[derive(Clone)]
struct FlakyBroker {
    inner: InProcessBroker,
    is_down: Arc<AtomicBool>,
    panics: Arc<AtomicUsize>,
}

impl FlakyBroker {
    fn new(is_down: bool, panics: usize) -> Self {
        Self {
            inner: InProcessBroker::new(),
            is_down: Arc::new(AtomicBool::new(is_down)),
            panics: Arc::new(AtomicUsize::new(panics)),
        }
    }

    fn is_down(&self) -> bool {
        self.is_down.load(Ordering::SeqCst)
    }
}

#[async_trait]
impl Publisher for FlakyBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        if self.is_down() {
            let refused = || Err(PublishError::transient("connection refused"));
            return messages.iter().map(|_| refused()).collect();
        }
        self.inner.publish(messages).await
    }
}

#[async_trait]
impl Subscriber for FlakyBroker {
    async fn subscribe(&self, wanted: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        if self.is_down() {
            return Err(BrokerError::new("subscribing", "connection refused"));
        }
        let left = self.panics.load(Ordering::SeqCst);
        if left > 0 {
            self.panics.store(left - 1, Ordering::SeqCst);
            std::panic::panic_any("scripted panic");
        }
        self.inner.subscribe(wanted).await
    }
}

async fn create_orders<DB: TestDatabase>(fixture: &Fixture<DB>) {
    fixture
        .run_sql(
            "CREATE TABLE orders (id bigint PRIMARY KEY, billed bigint NOT NULL, \
             shipped bigint NOT NULL, version bigint NOT NULL)",
        )
        .await;
}

async fn place<DB: TestDatabase + Stores<Order>>(fixture: &Fixture<DB>, ids: std::ops::Range<i64>) {
    for id in ids {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        let mut order = Order {
            id: OrderId::from(id),
            billed: 0,
            shipped: 0,
            root: AggregateRoot::new(),
        };
        order.raise(Placed {
            order: OrderId::from(id),
        });
        uow.add(&mut order).await.unwrap();
        uow.commit().await.unwrap();
    }
}

fn app<DB: TestDatabase>(fixture: &Fixture<DB>) -> App<DB> {
    let backoff = Backoff::new(Duration::from_millis(1), Duration::from_millis(50));
    App::new(fixture.outbox.clone())
        .without_table_check::<bank::Account>()
        .select_consumers(|name| name == "billing" || name == "shipping")
        .state(Gate::default())
        .relay_options(RelayOptions::default().backoff(backoff))
        .consumer_options(ConsumerOptions::default().backoff(backoff))
}

/// Waits until the given number of orders is shipped, each once.
async fn wait_for_shipped<DB: TestDatabase>(fixture: &Fixture<DB>, count: i64) {
    eventually!(shipped(fixture).await >= count, "the orders are shipped");
    let wrong = "SELECT count(*) FROM orders WHERE billed > 1 OR shipped > 1 OR billed < shipped";
    assert_eq!(fixture.number(wrong).await, 0);
}

async fn shipped<DB: TestDatabase>(fixture: &Fixture<DB>) -> i64 {
    fixture
        .number("SELECT count(*) FROM orders WHERE shipped = 1")
        .await
}

async fn wait_until_done(running: &RunningApp, published: u64) {
    eventually!(
        running.counts().relay.published >= published,
        "all is published"
    );
}

async fn events_flow_from_a_commit_to_the_last_effect<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Order>,
{
    create_orders(&fixture).await;
    let running = app(&fixture)
        .broker(InProcessBroker::new())
        .start()
        .await
        .unwrap();
    place(&fixture, 0..100).await;
    wait_for_shipped(&fixture, 100).await;
    wait_until_done(&running, 200).await;
    let counts = running.counts();
    assert_eq!(counts.relay.published, 200);
    assert_eq!(counts.consumers.handled, 200);
    assert!(running.health().get().is_healthy());
    running.shutdown().await.unwrap();
}

async fn a_broker_that_is_down_at_the_start_is_waited_for<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Order>,
{
    create_orders(&fixture).await;
    let broker = FlakyBroker::new(true, 0);
    place(&fixture, 0..10).await;
    let running = app(&fixture).broker(broker.clone()).start().await.unwrap();
    let health = running
        .health()
        .wait_for(|health| !health.is_healthy())
        .await;
    assert!(
        health.to_string().contains("connection refused"),
        "{health}"
    );
    place(&fixture, 10..20).await;
    assert_eq!(running.counts().relay.published, 0);

    broker.is_down.store(false, Ordering::SeqCst);
    wait_for_shipped(&fixture, 20).await;
    assert!(
        running
            .health()
            .wait_for(Health::is_healthy)
            .await
            .is_healthy()
    );

    // And once more while it runs.
    broker.is_down.store(true, Ordering::SeqCst);
    place(&fixture, 20..30).await;
    let health = running
        .health()
        .wait_for(|health| !health.is_healthy())
        .await;
    assert!(
        health.to_string().contains("connection refused"),
        "{health}"
    );
    broker.is_down.store(false, Ordering::SeqCst);
    wait_for_shipped(&fixture, 30).await;
    assert!(
        running
            .health()
            .wait_for(Health::is_healthy)
            .await
            .is_healthy()
    );
    running.shutdown().await.unwrap();
}

async fn a_part_that_panics_is_started_again<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Order>,
{
    create_orders(&fixture).await;
    let running = app(&fixture)
        .broker(FlakyBroker::new(false, 2))
        .start()
        .await
        .unwrap();
    let health = running
        .health()
        .wait_for(|health| !health.is_healthy())
        .await;
    assert!(health.to_string().contains("scripted panic"), "{health}");
    place(&fixture, 0..10).await;
    wait_for_shipped(&fixture, 10).await;
    running.shutdown().await.unwrap();
}

async fn an_app_that_stops_and_starts_again_loses_and_repeats_nothing<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Order>,
{
    create_orders(&fixture).await;
    // Each app gets 20 new orders and may bill fewer, so its stop meets running handlers at any speed.
    for (first, may_bill) in (0..200).step_by(20).zip((0..).step_by(2)) {
        place(&fixture, first..first + 20).await;
        let permits = Arc::new(Semaphore::new(may_bill));
        let gate = Gate {
            closed: Some(Arc::clone(&permits)),
            ..Gate::default()
        };
        let (stop, stopping) = oneshot::channel::<()>();
        let shutdown = async {
            let _ = stopping.await;
        };
        // A process of its own has a broker of its own: what was in it is gone.
        let app = app(&fixture).broker(InProcessBroker::new());
        let running = tokio::spawn(app.state(gate.clone()).run_until(shutdown));
        eventually!(gate.reached.load(Ordering::SeqCst) > may_bill);
        stop.send(()).unwrap();
        permits.add_permits(1_000);
        running.await.unwrap().unwrap();
    }
    let app = app(&fixture).broker(InProcessBroker::new());
    let running = app.start().await.unwrap();
    wait_for_shipped(&fixture, 200).await;
    running.shutdown().await.unwrap();
    assert_eq!(fixture.events().await, 400);
}

async fn a_handler_that_outlives_the_deadline_is_named<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Order>,
{
    create_orders(&fixture).await;
    let gate = Gate {
        closed: Some(Arc::new(Semaphore::new(0))),
        ..Gate::default()
    };
    let running = app(&fixture)
        .broker(InProcessBroker::new())
        .state(gate.clone())
        .shutdown_deadline(Duration::from_secs(1))
        .start()
        .await
        .unwrap();
    place(&fixture, 0..1).await;
    eventually!(gate.reached.load(Ordering::SeqCst) != 0);
    let error = running.shutdown().await.unwrap_err();
    assert!(matches!(error, AppError::Deadline { .. }), "{error}");
    assert_eq!(
        error.to_string(),
        "shutdown timed out after 750ms: 1 message(s) were cancelled and will be redelivered"
    );
    assert_eq!(fixture.number("SELECT billed FROM orders").await, 0);

    let running = app(&fixture)
        .broker(InProcessBroker::new())
        .start()
        .await
        .unwrap();
    wait_for_shipped(&fixture, 1).await;
    running.shutdown().await.unwrap();
}
