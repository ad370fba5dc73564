//! A consumer whose handlers hang or fail does not stop the others.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use crate::support::{Running, inbox, options, parked};
use outbox_runtime::Message;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::{Publisher, Subscriber, Subscription};
use outbox_runtime::fault::Timers;
use outbox_runtime::health::Health;
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, Log, TestDatabase, message, on_each_database};
use tokio::sync::Semaphore;
use tokio::task::JoinHandle;

on_each_database!(
    a_consumer_that_hangs_does_not_stop_another_one,
    a_consumer_that_hangs_in_batches_does_not_stop_another_one,
    a_dependency_that_is_down_opens_the_circuit,
    a_poison_message_does_not_keep_the_circuit_open,
    a_bad_import_holds_up_no_good_message,
    another_database_that_is_down_opens_the_circuit,
    #[slow]
    a_busy_consumer_parks_nothing,
    #[slow]
    a_busy_consumer_parks_nothing_in_batches,
);

const MAIL: &str = "mail.send";
const STOCK: &str = "stock.count";

#[domain_event(version = 1)]
struct MailRequested {
    to: String,
}

#[domain_event(version = 1)]
struct StockMoved {
    items: i64,
}

/// The effect of a message on a consumer.
#[domain_event(version = 1)]
struct Handled {
    consumer: String,
    aggregate_id: String,
    sequence: i64,
}

/// The recipient whose mails are always rejected.
const UNKNOWN: &str = "unknown";

/// The mail server on which a handler depends.
#[derive(Clone)]
struct MailServer {
    is_down: Arc<AtomicBool>,
    /// Handlers wait until it is closed.
    hanging: Arc<Semaphore>,
    attempts: Arc<AtomicUsize>,
}

#[derive(Debug, thiserror::Error)]
enum MailError {
    #[error("connection refused")]
    Refused,
    #[error("unknown recipient")]
    Unknown,
    #[error("invalid address")]
    Invalid,
    #[error(transparent)]
    Store(#[from] outbox_runtime::Error),
}

impl Classify for MailError {
    fn failure_kind(&self) -> FailureKind {
        match self {
            Self::Invalid => FailureKind::Permanent,
            _ => FailureKind::Transient,
        }
    }
}

#[idempotent_handler(consumer = "mail.send", key = "{message_id}")]
async fn send<DB: Backend>(
    event: Envelope<MailRequested>,
    uow: &mut UnitOfWork<'_, DB>,
    State(server): State<MailServer>,
) -> Result<(), MailError> {
    server.attempts.fetch_add(1, Ordering::SeqCst);
    let _ = server.hanging.acquire().await;
    if server.is_down.load(Ordering::SeqCst) {
        return Err(MailError::Refused);
    }
    match event.to.as_str() {
        UNKNOWN => return Err(MailError::Unknown),
        "invalid" => return Err(MailError::Invalid),
        "in another database" => return Err(MailError::Store(sqlx::Error::PoolTimedOut.into())),
        _ => {}
    }
    uow.raise(handled(MAIL, &event.metadata))?;
    Ok(())
}

#[idempotent_handler(consumer = "stock.count", key = "{message_id}")]
async fn count<DB: Backend>(
    event: Envelope<StockMoved>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), outbox_runtime::Error> {
    uow.raise(handled(STOCK, &event.metadata))
}

fn handled(consumer: &str, metadata: &Metadata) -> Handled {
    let aggregate = metadata.aggregate.clone().unwrap();
    Handled {
        consumer: consumer.to_owned(),
        aggregate_id: aggregate.aggregate_id,
        sequence: aggregate.sequence,
    }
}

impl MailServer {
    fn working() -> Self {
        let server = Self::hanging();
        server.hanging.close();
        server
    }

    fn hanging() -> Self {
        Self {
            is_down: Arc::default(),
            hanging: Arc::new(Semaphore::new(0)),
            attempts: Arc::default(),
        }
    }

    fn down() -> Self {
        let server = Self::working();
        server.set_down(true);
        server
    }

    fn set_down(&self, is_down: bool) {
        self.is_down.store(is_down, Ordering::SeqCst);
    }

    fn attempts(&self) -> usize {
        self.attempts.load(Ordering::SeqCst)
    }
}

/// A broker that already knows the consumer group. Otherwise, it would confirm messages without a consumer.
async fn broker() -> InProcessBroker {
    let broker = InProcessBroker::new().confirm_within(Duration::from_secs(3_600));
    let group = Subscription::new("test", [MailRequested::NAME, StockMoved::NAME]);
    drop(broker.subscribe(group).await.unwrap());
    broker
}

/// Runs both consumers.
fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    broker: &InProcessBroker,
    server: &MailServer,
    options: ConsumerOptions,
) -> Running<DB> {
    let mut states = States::default();
    states.insert(server.clone());
    let consumer = Consumer::new(fixture.outbox.clone(), broker.clone())
        .with_states(states)
        .with_options(options)
        .select_consumers(|name| name == MAIL || name == STOCK);
    Running::start(consumer)
}

fn mail(to: &str) -> MailRequested {
    MailRequested { to: to.to_owned() }
}

/// Messages of several aggregates, with the same number of each.
fn messages<E: DomainEvent>(event: &E, aggregates: usize, each: i64) -> Vec<Message> {
    let mut messages = Vec::new();
    for sequence in 1..=each {
        for n in 0..aggregates {
            messages.push(message(event, &format!("{}-{n}", E::NAME), sequence));
        }
    }
    messages
}

/// Publishes messages until the broker has confirmed all of them.
fn publish(broker: &InProcessBroker, mut messages: Vec<Message>) -> JoinHandle<()> {
    let broker = broker.clone();
    tokio::spawn(async move {
        while !messages.is_empty() {
            let mut results = broker.publish(&messages).await.into_iter();
            messages.retain(|_| results.next().unwrap().is_err());
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    })
}

/// Checks that this number of messages had one effect each, in the order of their aggregates.
async fn assert_effects<DB: TestDatabase>(fixture: &Fixture<DB>, count: i64) {
    assert_eq!(fixture.events().await, count);
    assert_eq!(inbox(fixture).await, count);
    let mut last: BTreeMap<_, i64> = BTreeMap::new();
    let payloads = "SELECT CAST(payload AS text) FROM outbox_message ORDER BY id";
    for payload in fixture.texts(payloads).await {
        let effect = Handled::decode(Handled::VERSION, &payload).unwrap();
        let aggregate = (effect.consumer, effect.aggregate_id);
        let last = last.entry(aggregate.clone()).or_default();
        assert_eq!(effect.sequence, *last + 1, "{aggregate:?}");
        *last = effect.sequence;
    }
}

async fn a_consumer_that_hangs_does_not_stop_another_one<DB: TestDatabase>(fixture: Fixture<DB>) {
    others_continue(&fixture, options()).await;
}

async fn a_consumer_that_hangs_in_batches_does_not_stop_another_one<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    others_continue(&fixture, options().batch_all(8)).await;
}

async fn others_continue<DB: TestDatabase>(fixture: &Fixture<DB>, options: ConsumerOptions) {
    let broker = broker().await;
    let server = MailServer::hanging();
    // There are more mails than the consumer prefetches.
    let mut timers = Timers::STOPPED;
    timers.stalled_after = Timers::default().stalled_after;
    let options = options.concurrency(4).prefetch(16).timers(timers);
    let running = start(fixture, &broker, &server, options);
    let mails = publish(&broker, messages(&mail("a"), 30, 2));
    // On SQLite, a handler that hangs holds the write lock.
    let has_one_writer = DB::NAME == "SQLite";
    let hanging = if has_one_writer { 1 } else { 3 };
    eventually!(server.attempts() == hanging);
    let stock = publish(&broker, messages(&StockMoved { items: 1 }, 20, 2));
    if !has_one_writer {
        running.wait_for_handled(40).await;
        assert_eq!(server.attempts(), hanging);
    }
    server.hanging.close();
    running.wait_for_handled(100).await;
    mails.await.unwrap();
    stock.await.unwrap();
    assert_eq!(server.attempts(), 60);
    assert_eq!(parked(fixture).await, 0);
    running.stop().await.unwrap();
    assert_effects(fixture, 100).await;
}

async fn a_dependency_that_is_down_opens_the_circuit<DB: TestDatabase>(fixture: Fixture<DB>) {
    let broker = broker().await;
    let server = MailServer::down();
    let backoff = Backoff::new(Duration::from_millis(50), Duration::from_secs(5));
    let running = start(&fixture, &broker, &server, options().backoff(backoff));
    let mails = messages(&mail("a"), 300, 1);
    publish(&broker, mails).await.unwrap();
    let health = running.consumer.health();
    let is_open = |health: &Health| health.to_string().contains("consumer mail.send is open");
    let text = health.wait_for(is_open).await.to_string();
    assert!(text.contains("connection refused"), "{text}");
    assert_eq!(parked(&fixture).await, 300);
    let stock = messages(&StockMoved { items: 1 }, 20, 1);
    publish(&broker, stock).await.unwrap();
    running.wait_for_handled(20).await;
    // Without the circuit, each message would be tried at least once.
    let attempts = server.attempts();
    assert!(attempts < 100, "{attempts}");

    server.set_down(false);
    running.wait_for_handled(320).await;
    health.wait_for(Health::is_healthy).await;
    assert_eq!(parked(&fixture).await, 0);
    running.stop().await.unwrap();
    assert_effects(&fixture, 320).await;
}

async fn a_poison_message_does_not_keep_the_circuit_open<DB: TestDatabase>(fixture: Fixture<DB>) {
    let broker = broker().await;
    let server = MailServer::down();
    let running = start(&fixture, &broker, &server, options());
    let mut mails = messages(&mail("a"), 40, 1);
    let later = mails.split_off(20);
    mails.push(message(&mail(UNKNOWN), "poison", 1));
    publish(&broker, mails).await.unwrap();
    let health = running.consumer.health();
    let is_open = |health: &Health| health.to_string().contains("is open");
    health.wait_for(is_open).await;
    server.set_down(false);
    running.wait_for_handled(20).await;
    health.wait_for(|health| !is_open(health)).await;

    let parked_before = running.consumer.counts().parked;
    publish(&broker, later).await.unwrap();
    running.wait_for_handled(40).await;
    assert_eq!(running.consumer.counts().parked, parked_before);
    assert_eq!(parked(&fixture).await, 1);
    running.stop().await.unwrap();
    assert_effects(&fixture, 40).await;
}

/// Bad messages never succeed, so each of them that is tried as a probe doubles the time until the next one.
async fn a_bad_import_holds_up_no_good_message<DB: TestDatabase>(fixture: Fixture<DB>) {
    let broker = broker().await;
    let server = MailServer::working();
    let hour = Duration::from_secs(3_600);
    let policy = RetryPolicy::new().backoff(Backoff::new(hour * 10_000, hour * 10_000));
    let options = options()
        .retry(policy)
        .backoff(Backoff::new(Duration::from_millis(20), hour));
    let running = start(&fixture, &broker, &server, options);
    let import =
        |to: &str| Vec::from_iter((0..60).map(|n| message(&mail(to), &format!("{to}-{n}"), 1)));
    publish(&broker, import("invalid")).await.unwrap();
    let counts = running.consumer.counts();
    assert_eq!((counts.dead, counts.parked), (60, 60));
    publish(&broker, import(UNKNOWN)).await.unwrap();
    publish(&broker, messages(&mail("a"), 20, 1)).await.unwrap();
    running.wait_for_handled(20).await;
    running.stop().await.unwrap();
    assert_effects(&fixture, 20).await;
}

async fn another_database_that_is_down_opens_the_circuit<DB: TestDatabase>(fixture: Fixture<DB>) {
    let broker = broker().await;
    let server = MailServer::working();
    let never = Backoff::new(Duration::MAX, Duration::MAX);
    let running = start(
        &fixture,
        &broker,
        &server,
        options().concurrency(1).backoff(never),
    );
    publish(&broker, messages(&mail("in another database"), 40, 1))
        .await
        .unwrap();
    assert_eq!((server.attempts(), parked(&fixture).await), (5, 40));
    let health = running.consumer.health().get().to_string();
    assert!(health.contains("consumer mail.send is open"), "{health}");
    running.stop().await.unwrap();
}

#[tokio::test]
async fn a_cause_of_dead_letters_is_one_error_without_fields_of_spans() {
    let (log, _guard) = Log::record();
    let fixture = outbox_tests::sqlite().await;
    let broker = broker().await;
    let running = start(&fixture, &broker, &MailServer::working(), options());
    publish(&broker, messages(&mail("invalid"), 50, 1))
        .await
        .unwrap();
    let health = running.consumer.health();
    health.wait_for(|health| !health.is_healthy()).await;
    running.stop().await.unwrap();
    let text = log.text();
    let errors = Vec::from_iter(text.lines().filter(|line| line.contains("ERROR")));
    assert!(
        matches!(*errors, [line] if line.contains("dead letter of consumer mail.send: invalid address")),
        "{text}"
    );
    assert!(
        !text.contains("otel.") && !text.contains("resolved after"),
        "{text}"
    );
}

async fn a_busy_consumer_parks_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    nothing_is_parked(&fixture, options()).await;
}

async fn a_busy_consumer_parks_nothing_in_batches<DB: TestDatabase>(fixture: Fixture<DB>) {
    nothing_is_parked(&fixture, options().batch_all(8)).await;
}

async fn nothing_is_parked<DB: TestDatabase>(fixture: &Fixture<DB>, options: ConsumerOptions) {
    let broker = broker().await;
    let server = MailServer::working();
    let running = start(fixture, &broker, &server, options.concurrency(4));
    let mails = publish(&broker, messages(&mail("a"), 200, 3));
    let stock = publish(&broker, messages(&StockMoved { items: 1 }, 20, 3));
    running.wait_for_handled(660).await;
    mails.await.unwrap();
    stock.await.unwrap();
    assert_eq!(server.attempts(), 600);
    let counts = running.consumer.counts();
    assert_eq!((counts.parked, counts.duplicates), (0, 0), "{counts:?}");
    running.stop().await.unwrap();
    assert_effects(fixture, 660).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_outage_is_logged_once_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    an_outage_is_logged_once(fixture).await;
}

async fn an_outage_is_logged_once<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (log, _guard) = Log::record();
    let broker = broker().await;
    let server = MailServer::down();
    let running = start(&fixture, &broker, &server, options());
    let mails = messages(&mail("a"), 50, 1);
    publish(&broker, mails).await.unwrap();
    let attempts = server.attempts();
    eventually!(server.attempts() >= attempts + 10);
    server.set_down(false);
    running.wait_for_handled(50).await;
    running.stop().await.unwrap();
    let text = log.text();
    // The circuit opens, and that is resolved.
    for (line, count) in [
        ("consumer mail.send failed: connection refused", 1),
        ("the circuit of consumer mail.send is open", 2),
    ] {
        assert_eq!(text.matches(line).count(), count, "{line}: {text}");
    }
}

mod slow {
    use super::*;

    /// Only the log of the current thread is recorded.
    #[tokio::test]
    async fn an_outage_is_logged_once_on_sqlite() {
        an_outage_is_logged_once(outbox_tests::sqlite().await).await;
    }
}
