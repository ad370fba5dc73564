//! A consumer with sagas, and queries for what they did.

use std::sync::Arc;
use std::time::Duration;

use futures_util::stream::{FuturesUnordered, StreamExt};
use outbox_runtime::Message;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions};
use outbox_runtime::prelude::*;
use outbox_runtime::saga::SagaStatus;
use outbox_test_support::PATIENCE;
use outbox_tests::{DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message};
use tokio::task::JoinHandle;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

pub const PARKED: &str = "SELECT count(*) FROM outbox_parked_message WHERE lane IS NOT NULL";
pub const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
pub const ENDED: &str = "SELECT count(*) FROM inbox_saga WHERE ended_at IS NOT NULL";

pub struct Service<DB: Backend> {
    pub consumer: Arc<Consumer<DB>>,
    pub broker: MockSubscriber,
    stop: CancellationToken,
    task: JoinHandle<()>,
}

pub fn options() -> ConsumerOptions {
    ConsumerOptions::new()
        .timers(Timers::STOPPED)
        .poll_interval(Duration::from_millis(100))
}

impl<DB: Backend> Service<DB> {
    pub fn start(outbox: &Outbox<DB>) -> Self {
        Self::start_with(outbox, "shop", options())
    }

    /// Runs the sagas of a module.
    pub fn start_with(outbox: &Outbox<DB>, module: &str, options: ConsumerOptions) -> Self {
        let (broker, part) = (MockSubscriber::new(), format!("::{module}::"));
        let consumer = Consumer::new(outbox.clone(), broker.clone()).with_options(options);
        let consumer = consumer.as_release(module, move |path| path.contains(&part));
        Self::spawn(consumer, broker)
    }

    /// Runs one saga.
    pub fn start_only(outbox: &Outbox<DB>, saga: &'static str, options: ConsumerOptions) -> Self {
        let broker = MockSubscriber::new();
        let consumer = Consumer::new(outbox.clone(), broker.clone()).with_options(options);
        Self::spawn(consumer.select_consumers(move |name| name == saga), broker)
    }

    pub fn spawn(consumer: Consumer<DB>, broker: MockSubscriber) -> Self {
        let (consumer, stop) = (Arc::new(consumer), CancellationToken::new());
        let (running, stopped) = (Arc::clone(&consumer), stop.clone().cancelled_owned());
        let task = tokio::spawn(async move { running.run_until(stopped).await.unwrap() });
        Self {
            consumer,
            broker,
            stop,
            task,
        }
    }

    /// Delivers an event twice. All of them come from one aggregate.
    pub async fn deliver(&self, event: impl DomainEvent) {
        let message = message(&event, "sender", 1);
        self.deliver_all([message.clone()]).await;
        self.deliver_all([message]).await;
    }

    /// Each answer has its own time limit, so that only a hang fails, however many messages there are.
    pub async fn deliver_all(&self, messages: impl IntoIterator<Item = Message>) {
        let outcomes = messages
            .into_iter()
            .map(|message| self.broker.deliver(&message));
        let mut outcomes = FuturesUnordered::from_iter(outcomes);
        while let Some(outcome) = timeout(PATIENCE, outcomes.next())
            .await
            .expect("the consumer answers")
        {
            assert_eq!(outcome.unwrap(), DeliveryOutcome::Acknowledged);
        }
    }

    pub async fn stop(self) {
        self.stop.cancel();
        self.task.await.unwrap();
    }
}

/// A message that has no order with any other.
pub fn unordered(event: impl DomainEvent) -> Message {
    message(&event, &uuid::Uuid::new_v4().to_string(), 1)
}

pub fn note() -> Note {
    Note::new("ada", "ticket 17").unwrap()
}

pub async fn causes<DB: TestDatabase>(fixture: &Fixture<DB>) -> String {
    let sql = "SELECT DISTINCT cause FROM outbox_parked_attempt LIMIT 20";
    fixture.texts(sql).await.join("\n")
}

/// Lets time pass without a signal.
pub async fn advance<DB: TestDatabase>(fixture: &Fixture<DB>, time: Duration) {
    let store = DB::new_store(fixture.outbox.names());
    if DB::NAME == "SQLite" {
        // One transaction. Otherwise, the last statement competes with all due timeouts for the write lock.
        let mut transaction = fixture.pool.begin_with("BEGIN IMMEDIATE").await.unwrap();
        store.pass_time(&mut *transaction, time).await.unwrap();
        transaction.commit().await.unwrap();
    } else {
        // A transaction could deadlock with a retry, which locks its lane before its saga.
        let mut connection = fixture.pool.acquire().await.unwrap();
        store.pass_time(&mut *connection, time).await.unwrap();
    }
}

/// The types of the events of a saga.
pub async fn raised<DB: TestDatabase>(fixture: &Fixture<DB>, id: i64) -> String {
    let sql =
        format!("SELECT event_type FROM outbox_message WHERE aggregate_id = '{id}' ORDER BY id");
    fixture.texts(&sql).await.join(" ")
}

pub async fn status<DB: TestDatabase>(fixture: &Fixture<DB>, saga: &str, id: i64) -> SagaStatus {
    let details = fixture.outbox.sagas().show(saga, &id.to_string()).await;
    details.unwrap().summary.status
}
