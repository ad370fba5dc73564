//! Consumers of devices and of a ledger. The effect of each handler is an event.

use std::collections::BTreeMap;
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::inbox::{Consumer, ConsumerOptions};
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, RunningConsumer, TestDatabase, consumer_options,
    message,
};

pub const HOUR: Duration = Duration::from_secs(3_600);
pub const PARKED: &str = "SELECT count(*) FROM outbox_parked WHERE state <> 'discarded'";
pub const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
pub const INBOX: &str = "SELECT count(*) FROM inbox_message";

/// An event of a stream. `number` is a state, or the number of an entry.
#[domain_event(version = 1)]
pub struct Changed {
    pub stream: Option<String>,
    pub number: i128,
}

#[domain_event(version = 1)]
pub struct Applied {
    pub stream: String,
    pub number: i64,
}

fn apply<DB: Backend>(event: &Changed, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let (stream, number) = (
        event.stream.clone().unwrap(),
        event.number.try_into().unwrap(),
    );
    uow.raise(Applied { stream, number })
}

macro_rules! handlers {
    ($($name:ident($($argument:tt)*);)*) => {$(
        #[idempotent_handler($($argument)*)]
        async fn $name<DB: Backend>(event: Envelope<Changed>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
            apply(&event, uow)
        }
    )*};
}

handlers! {
    plain(key = "{message_id}");
    board(key = "{message_id}", sequence(of = "{event.stream}", late = skip));
    strict(key = "{message_id}", sequence(of = "{aggregate_id}", late = dead_letter));
    meter(key = "{message_id}", sequence(of = "{event.stream}", number = event.number, late = skip));
    fresh(key = "{message_id}", expires_after = "30m");
    ledger(
        key = "{event.stream}:{event.number}",
        sequence(of = "{event.stream}", number = event.number, first = 1, late = dead_letter, gap = wait)
    );
    journal(
        key = "{message_id}",
        renamed_from = "ledger",
        sequence(of = "{event.stream}", number = event.number, late = skip, gap = wait),
        expires_after = "30m"
    );
}

/// A message whose aggregate is its stream, and whose sequence is its number.
pub fn changed(stream: &str, number: i64) -> Message {
    changed_by(stream, stream, number)
}

pub fn changed_by(aggregate: &str, stream: &str, number: i64) -> Message {
    let event = Changed {
        stream: Some(stream.to_owned()),
        number: number.into(),
    };
    let mut message = message(&event, aggregate, number);
    // A minute ago, in the order of the numbers.
    message.metadata.occurred_at -= time::Duration::seconds(60 - number.clamp(0, 10) * 5);
    message
}

/// No retry is due during a test, so an early message continues only if it is woken.
pub fn without_retries() -> ConsumerOptions {
    let backoff = Backoff::new(1_000 * HOUR, 1_000 * HOUR);
    consumer_options().retry(RetryPolicy::new().backoff(backoff))
}

/// An early message is dead after one quick retry.
pub fn with_one_retry() -> ConsumerOptions {
    consumer_options().retry(RetryPolicy::new().max_attempts(2))
}

/// An instance with one consumer.
pub struct Instance<DB: Backend> {
    pub subscriber: MockSubscriber,
    pub running: RunningConsumer<DB>,
}

impl<DB: Backend> Instance<DB> {
    pub fn start(outbox: &Outbox<DB>, name: &str, options: ConsumerOptions) -> Self {
        let (subscriber, name) = (MockSubscriber::new(), name.to_owned());
        let consumer = Consumer::new(outbox.clone(), subscriber.clone())
            .with_options(options)
            .select_consumers(move |one| one == name);
        let running = RunningConsumer::start(consumer);
        Self {
            subscriber,
            running,
        }
    }

    /// Delivers all messages at once, and waits for their acknowledgements.
    pub async fn deliver(&self, messages: impl IntoIterator<Item = Message>) {
        let outcomes = messages
            .into_iter()
            .map(|one| self.subscriber.deliver(&one));
        for outcome in outcomes.collect::<Vec<_>>() {
            assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
    }

    /// Delivers messages of the stream `a`.
    pub async fn deliver_numbers(&self, numbers: &[i64]) {
        self.deliver(numbers.iter().map(|&number| changed("a", number)))
            .await;
    }

    pub async fn stop(self) -> outbox_runtime::inbox::ConsumerCounts {
        let consumer = self.running.consumer.clone();
        self.running.stop().await.unwrap();
        consumer.counts()
    }
}

/// The effects of each stream, in the order of their commits.
pub async fn effects<DB: TestDatabase>(fixture: &Fixture<DB>) -> BTreeMap<String, Vec<i64>> {
    let sql =
        "SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = 'Applied' ORDER BY id";
    let mut effects = BTreeMap::<_, Vec<_>>::new();
    for payload in fixture.texts(sql).await {
        let applied = Applied::decode(1, &payload).unwrap();
        effects
            .entry(applied.stream)
            .or_default()
            .push(applied.number);
    }
    effects
}

/// The effects of the stream `a`.
pub async fn applied<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<i64> {
    effects(fixture).await.remove("a").unwrap_or_default()
}

/// The causes of the parked messages.
pub async fn causes<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let sql =
        "SELECT last_cause FROM outbox_parked WHERE state IN ('dead', 'retrying') ORDER BY id";
    fixture.texts(sql).await
}

/// Checks the beginning of each cause.
pub async fn assert_causes<DB: TestDatabase>(fixture: &Fixture<DB>, expected: &[&str]) {
    let causes = causes(fixture).await;
    let mut pairs = causes.iter().zip(expected);
    let is_equal = pairs.all(|(cause, start)| cause.starts_with(start));
    assert!(is_equal && causes.len() == expected.len(), "{causes:#?}");
}

pub fn note() -> Note {
    Note::new("ada", "ticket 17").unwrap()
}
