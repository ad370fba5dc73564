//! Handlers behind a real broker: what has an effect, how often, and what is kept.

mod connections;
#[cfg(any(feature = "kafka", feature = "nats", feature = "redis"))]
pub mod inboxes;
mod new_consumers;
mod releases;
mod replays;
mod topics;

use std::collections::HashSet;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::backoff::Backoff;
use outbox_runtime::broker::Broker;
use outbox_runtime::health::HealthHandle;
use outbox_runtime::inbox::States;
use outbox_runtime::inbox::{Consumer, ConsumerOptions};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};
use outbox_tests::brokers::{PlainMessage, TestBroker};
use outbox_tests::{Fixture, sqlite};
use sqlx::Sqlite;
use tokio::task::JoinHandle;

pub use self::connections::connections_that_die_silently_are_replaced;
pub use self::new_consumers::a_new_consumer_gets_no_event_after_a_later_one;
pub use self::releases::a_new_consumer_and_a_new_event_type_miss_nothing;
pub use self::replays::a_replay_waits_for_an_operator_and_an_old_backlog_does_not;
pub use self::topics::a_missing_topic_blocks_only_its_own_events;

#[domain_event(version = 1)]
pub struct Happened {
    pub sequence: i64,
}

/// Which aggregates' handlers have panicked already.
#[derive(Clone, Default)]
struct Panicked(Arc<Mutex<HashSet<String>>>);

#[derive(Debug, thiserror::Error)]
enum Refused {
    #[error("scripted")]
    Scripted,
    #[error(transparent)]
    Store(#[from] outbox_runtime::Error),
    #[error(transparent)]
    Database(#[from] sqlx::Error),
}

impl Classify for Refused {
    fn failure_kind(&self) -> FailureKind {
        match self {
            Self::Scripted => FailureKind::Permanent,
            Self::Store(error) => error.failure_kind(),
            Self::Database(_) => FailureKind::Transient,
        }
    }
}

/// Writes down what happened, in the order in which it does. `poison` is refused for good, `panic`
/// panics at first.
#[idempotent_handler(consumer = "record", key = "{aggregate_id}:{event.sequence}")]
async fn record(
    event: Envelope<Happened>,
    uow: &mut UnitOfWork<'_, Sqlite>,
    State(panicked): State<Panicked>,
) -> Result<(), Refused> {
    let aggregate = event.metadata.aggregate.clone();
    let id = aggregate
        .map(|aggregate| aggregate.aggregate_id)
        .unwrap_or_default();
    sqlx::query("INSERT INTO effect (aggregate, sequence) VALUES (?, ?)")
        .bind(&id)
        .bind(event.sequence)
        .execute(uow.connection().await?)
        .await?;
    match id.as_str() {
        "poison" => Err(Refused::Scripted),
        "panic" if panicked.0.lock().unwrap().insert(id.clone()) => {
            std::panic::panic_any("scripted")
        }
        _ => Ok(()),
    }
}

/// Two instances of a service handle while they, and the broker, die in turn.
pub async fn effects_happen_once_although_broker_and_consumers_crash<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::private();
    let fixture = with_effects().await;
    let broker = env.broker();
    declare_group(&broker).await;
    let panicked = Panicked::default();
    let mut instances = [0, 1].map(|_| start(&fixture, &env.broker(), &panicked));
    let publishing = tokio::spawn(publish(broker, 1..=30));
    for turn in 0..4 {
        let so_far = 100 * (turn + 1);
        eventually!(effects(&fixture).await >= so_far, "effects are there");
        if turn == 1 {
            let server = env.server();
            server.kill();
            tokio::time::sleep(Duration::from_millis(200)).await;
            server.run().unwrap();
        }
        let instance = &mut instances[turn as usize % 2];
        instance.abort();
        *instance = start(&fixture, &env.broker(), &panicked);
    }
    publishing.await.unwrap();
    eventually!(effects(&fixture).await >= 600, "all effects are there");
    assert_exact(&fixture, 600).await;
    instances.iter().for_each(JoinHandle::abort);
}

/// A service that only consumes says that its broker is away, and that it is back.
pub async fn health_reports_an_unavailable_broker<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::private();
    let fixture = with_effects().await;
    let broker = env.broker();
    declare_group(&broker).await;
    let (health, instance) = start_with_health(&fixture, &broker, &Panicked::default(), "record");
    let patience = Duration::from_secs(90);
    let publish = async |sequence| {
        let message = [event("Happened", "1", sequence)];
        eventually!(broker.publish(&message).await[0].is_ok(), "it is published");
        eventually!(effects(&fixture).await == sequence, "it is handled");
    };
    publish(1).await;
    let healthy = health.wait_for(|health| health.is_healthy());
    tokio::time::timeout(patience, healthy)
        .await
        .expect("it is healthy");
    env.server().stop();
    let degraded = health.wait_for(|health| !health.is_healthy());
    let degraded = tokio::time::timeout(patience, degraded).await;
    println!("{}", degraded.expect("it is reported"));
    env.server().run().unwrap();
    let healthy = health.wait_for(|health| health.is_healthy());
    tokio::time::timeout(patience, healthy)
        .await
        .expect("it is healthy again");
    publish(2).await;
    instance.abort();
}

/// One aggregate fails for good, one handler panics, one message is none.
pub async fn poison_stops_only_its_aggregate_and_malformed_messages_are_kept<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let fixture = with_effects().await;
    let broker = env.broker();
    declare_group(&broker).await;
    let instance = start(&fixture, &broker, &Panicked::default());
    let mut messages = Vec::new();
    for sequence in 1..=10 {
        for id in ["poison", "panic", "a", "b"] {
            messages.push(event("Happened", id, sequence));
        }
    }
    for result in broker.publish(&messages).await {
        result.unwrap();
    }
    let malformed = PlainMessage {
        event_type: "Happened".to_owned(),
        key: "a".to_owned(),
        body: b"no event: \xff".to_vec(),
        ..PlainMessage::default()
    };
    B::send(&env.url, &env.topics, malformed).await;
    eventually!(
        effects(&fixture).await == 30,
        "three aggregates are through"
    );
    let parked =
        "SELECT count(*) FROM outbox_parked WHERE consumer = 'record' AND aggregate_id = 'poison'";
    eventually!(fixture.number(parked).await == 10, "the poison is parked");
    let kept = "SELECT payload FROM outbox_parked WHERE consumer = '' AND state = 'dead'";
    eventually!(
        fixture.texts(kept).await == ["bm8gZXZlbnQ6IP8="],
        "the malformed one is kept"
    );
    let cause = fixture
        .texts("SELECT last_cause FROM outbox_parked WHERE consumer = ''")
        .await;
    assert!(cause[0].contains("not a CloudEvent"), "{cause:?}");
    let poisoned = "SELECT count(*) FROM effect WHERE aggregate = 'poison'";
    assert_eq!(fixture.number(poisoned).await, 0);
    // All messages are acknowledged, so none is redelivered to the next instance.
    instance.abort();
    let next = start(&fixture, &env.broker(), &Panicked::default());
    for result in broker.publish(&[event("Happened", "b", 11)]).await {
        result.unwrap();
    }
    eventually!(effects(&fixture).await == 31, "the next one is handled");
    assert_eq!(
        fixture.number("SELECT count(*) FROM outbox_parked").await,
        11
    );
    next.abort();
}

/// Publishes events with these sequences of 20 aggregates, each until the broker confirms it.
async fn publish(broker: Arc<dyn Broker>, sequences: RangeInclusive<i64>) {
    for sequence in sequences {
        publish_of_each(&broker, "Happened", sequence).await;
    }
}

/// Publishes an event of each of 20 aggregates until the broker has confirmed all of them.
async fn publish_of_each(broker: &Arc<dyn Broker>, event_type: &str, sequence: i64) {
    let mut messages: Vec<_> = (0..20)
        .map(|n| event(event_type, &n.to_string(), sequence))
        .collect();
    while !messages.is_empty() {
        let mut results = broker.publish(&messages).await.into_iter();
        messages.retain(|_| results.next().unwrap().is_err());
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

/// Checks that there are this many effects, each aggregate's in order, and that there will be no more.
async fn assert_exact(fixture: &Fixture<Sqlite>, expected: i64) {
    // What is on its way again must not have a second effect.
    tokio::time::sleep(Duration::from_secs(1)).await;
    // A program that lacks a handler parks such a duplicate, until the other one drops it.
    let parked = "SELECT count(*) FROM outbox_parked";
    fixture.wait_for(parked, 0).await;
    assert_eq!(effects(fixture).await, expected);
    let out_of_order = "SELECT count(*) FROM effect AS earlier JOIN effect AS later \
        ON later.aggregate = earlier.aggregate AND later.id > earlier.id \
        WHERE later.sequence <= earlier.sequence";
    assert_eq!(fixture.number(out_of_order).await, 0);
}

fn start(
    fixture: &Fixture<Sqlite>,
    broker: &Arc<dyn Broker>,
    panicked: &Panicked,
) -> JoinHandle<()> {
    start_with_health(fixture, broker, panicked, "record").1
}

fn start_with_health(
    fixture: &Fixture<Sqlite>,
    broker: &Arc<dyn Broker>,
    panicked: &Panicked,
    consumer: &'static str,
) -> (HealthHandle, JoinHandle<()>) {
    let mut states = States::default();
    states.insert(panicked.clone());
    let backoff = Backoff::new(Duration::from_millis(5), Duration::from_millis(100));
    let options = ConsumerOptions::new()
        .backoff(backoff)
        .lease(Duration::from_millis(1500))
        .poll_interval(Duration::from_millis(50));
    let consumer = Consumer::new(fixture.outbox.clone(), Arc::clone(broker))
        .with_states(states)
        .with_options(options)
        .select_consumers(move |name| name == consumer);
    let health = consumer.health();
    let task = tokio::spawn(async move {
        consumer.run_until(std::future::pending()).await.unwrap();
    });
    (health, task)
}

/// Makes what the service's group needs at the broker, where a group gets only what is published
/// after that.
async fn declare_group(broker: &Arc<dyn Broker>) {
    Member::join(broker, "test", &["Happened"])
        .await
        .leave()
        .await;
}

async fn with_effects() -> Fixture<Sqlite> {
    let fixture = sqlite().await;
    fixture
        .run_sql(
            "CREATE TABLE effect (
                id INTEGER PRIMARY KEY AUTOINCREMENT, aggregate TEXT NOT NULL, sequence BIGINT NOT NULL
            )",
        )
        .await;
    fixture
}

async fn effects(fixture: &Fixture<Sqlite>) -> i64 {
    fixture.number("SELECT count(*) FROM effect").await
}

/// Makes a test of each for one broker.
macro_rules! handling_suite {
    ($backend:ident, $kit:ty) => {
        mod handling {
            crate::handling::handling_suite!(@tests $backend, $kit,
                #[slow]
                effects_happen_once_although_broker_and_consumers_crash,
                #[ci(nats)]
                health_reports_an_unavailable_broker,
                poison_stops_only_its_aggregate_and_malformed_messages_are_kept,
                #[slow]
                connections_that_die_silently_are_replaced,
                #[ci(nats)]
                a_missing_topic_blocks_only_its_own_events,
                #[ci(nats)]
                a_new_consumer_and_a_new_event_type_miss_nothing,
                #[ci(nats)]
                a_new_consumer_gets_no_event_after_a_later_one,
                #[ci(nats)]
                a_replay_waits_for_an_operator_and_an_old_backlog_does_not,
            );
        }
    };
    (@tests $backend:ident, $kit:ty, $($(#$mark:tt)? $name:ident),+ $(,)?) => {
        outbox_tests::by_tier! { $backend: $(
            ($(#$mark)?)
            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker"]
            async fn $name() {
                crate::handling::$name::<$kit>().await;
            }
        )+ }
    };
}
pub(crate) use handling_suite;
