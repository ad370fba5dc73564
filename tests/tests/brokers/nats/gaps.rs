//! Messages that a stream removes before a group has received them.

use std::ops::RangeInclusive;
use std::sync::Arc;
use std::time::Duration;

use async_nats::jetstream::{self, stream};
use outbox_runtime::broker::{Broker, Deliveries, Delivery, Publisher, Subscriber, Subscription};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::relay::Relay;
use outbox_test_support::eventually;
use outbox_tests::brokers::Nats;
use outbox_tests::brokers::suite::{BrokerEnv, event};

/// The number of messages that the stream keeps.
const KEPT: i64 = 20;

struct Setup {
    env: BrokerEnv<Nats>,
    broker: Arc<dyn Broker>,
}

impl Setup {
    /// Creates a small stream.
    async fn new() -> Self {
        let env = BrokerEnv::<Nats>::shared();
        let config = stream::Config {
            name: format!("{}_events", env.topics.namespace()),
            subjects: vec![format!("{}.events.>", env.topics.namespace())],
            max_messages: KEPT,
            ..stream::Config::default()
        };
        let client = async_nats::connect(&env.url).await.unwrap();
        let jetstream = jetstream::new(client);
        jetstream.create_stream(config).await.unwrap();
        let broker = env.broker();
        Self { env, broker }
    }

    async fn stream(&self) -> stream::Stream {
        let client = async_nats::connect(&self.env.url).await.unwrap();
        let name = format!("{}_events", self.env.topics.namespace());
        jetstream::new(client).get_stream(name).await.unwrap()
    }

    /// Publishes events of an aggregate. Returns the sequence number of the last one.
    async fn publish(&self, aggregate: &str, sequences: RangeInclusive<i64>) -> u64 {
        let messages = sequences.map(|sequence| event("Happened", aggregate, sequence));
        let mut messages: Vec<_> = messages.collect();
        while !messages.is_empty() {
            let mut results = self.broker.publish(&messages).await.into_iter();
            messages.retain(|_| results.next().unwrap().is_err());
        }
        self.stream().await.cached_info().state.last_sequence
    }

    /// The partition of a message.
    async fn partition(&self, sequence: u64) -> u16 {
        let message = self.stream().await.get_raw_message(sequence).await.unwrap();
        let partition = message.subject.split('.').nth(2);
        partition.unwrap().parse().unwrap()
    }

    async fn subscribe(&self, partition: u16) -> Box<dyn Deliveries> {
        let subscription = Subscription::new("group", ["Happened"]).of_partition(partition);
        self.broker.subscribe(subscription).await.unwrap()
    }
}

async fn next(deliveries: &mut Box<dyn Deliveries>) -> Delivery {
    let next = tokio::time::timeout(Duration::from_secs(60), deliveries.next());
    next.await.unwrap().unwrap().unwrap()
}

/// Acknowledges the next messages, which must have these sequences.
async fn take(deliveries: &mut Box<dyn Deliveries>, sequences: RangeInclusive<i64>) {
    for sequence in sequences {
        let delivery = next(deliveries).await;
        let aggregate = delivery.message.metadata.aggregate.clone().unwrap();
        assert_eq!(aggregate.sequence, sequence);
        delivery.ack().await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn messages_that_the_stream_removed_unread_are_reported_once() {
    let setup = Setup::new().await;
    let last = setup.publish("1", 1..=3).await;
    let partition = setup.partition(last).await;
    let mut deliveries = setup.subscribe(partition).await;
    take(&mut deliveries, 1..=3).await;
    assert_eq!(deliveries.take_gaps(), []);
    drop(deliveries);

    setup.publish("1", 4..=100).await;
    let mut deliveries = setup.subscribe(partition).await;
    take(&mut deliveries, 81..=100).await;
    let gaps = deliveries.take_gaps();
    assert_eq!(gaps.len(), 1, "{gaps:?}");
    let topic = format!("{}.events", setup.env.topics.namespace());
    assert_eq!(gaps[0].topic, topic);
    assert_eq!(gaps[0].partition, Some(partition.into()));
    assert_eq!(gaps[0].messages, None);
    drop(deliveries);

    setup.publish("1", 101..=102).await;
    let mut deliveries = setup.subscribe(partition).await;
    take(&mut deliveries, 101..=102).await;
    assert_eq!(deliveries.take_gaps(), []);
}

/// The stream removes many messages, but only those of another partition, and ones that were read.
#[tokio::test]
#[ignore = "needs NATS"]
async fn other_partitions_and_deleted_messages_cause_no_gap() {
    let setup = Setup::new().await;
    let last = setup.publish("1", 1..=3).await;
    let partition = setup.partition(last).await;
    let mut deliveries = setup.subscribe(partition).await;
    take(&mut deliveries, 1..=3).await;
    let last = setup.publish("2", 1..=100).await;
    assert_ne!(setup.partition(last).await, partition);
    setup.publish("1", 4..=4).await;
    take(&mut deliveries, 4..=4).await;
    assert_eq!(deliveries.take_gaps(), []);
    drop(deliveries);

    let deleted = setup.publish("1", 5..=5).await;
    setup.publish("1", 6..=6).await;
    let stream = setup.stream().await;
    assert!(stream.delete_message(deleted).await.unwrap());
    let mut deliveries = setup.subscribe(partition).await;
    take(&mut deliveries, 6..=6).await;
    assert_eq!(deliveries.take_gaps(), []);
}

/// Also if the service restarts before the group has acknowledged a message.
#[tokio::test]
#[ignore = "needs NATS"]
async fn a_new_group_does_not_miss_what_was_removed_before() {
    let setup = Setup::new().await;
    let last = setup.publish("1", 1..=100).await;
    let partition = setup.partition(last).await;
    for _ in 0..2 {
        let mut deliveries = setup.subscribe(partition).await;
        next(&mut deliveries).await;
        assert_eq!(deliveries.take_gaps(), []);
    }
    let mut deliveries = setup.subscribe(partition).await;
    take(&mut deliveries, 81..=100).await;
    assert_eq!(deliveries.take_gaps(), []);
}

/// It would be dropped as a duplicate if it had the same `Nats-Msg-Id`.
#[tokio::test]
#[ignore = "needs NATS"]
async fn a_republished_event_is_stored_again() {
    let setup = Setup::new().await;
    let fixture = outbox_tests::sqlite().await;
    let written = outbox_tests::insert_events("a", 1..=2);
    fixture.run_sql(&written).await;
    let relay = Relay::new(fixture.outbox.clone(), Arc::clone(&setup.broker));
    let relay = relay.with_options(outbox_tests::quick()).unwrap();
    let relaying = tokio::spawn(async move { relay.run_until(std::future::pending()).await });
    for run in 1..=3 {
        eventually!(
            setup.stream().await.cached_info().state.messages == 2 * run,
            "they are stored"
        );
        let republish = fixture.outbox.republish("any").of_other_service("other");
        let note = Note::new("ada", "again").unwrap();
        assert_eq!(republish.finish(&note).await.unwrap().events, 2);
    }
    relaying.abort();
}

/// They are sent together, so none can name the one before it.
#[tokio::test]
#[ignore = "needs NATS"]
async fn removed_messages_of_a_burst_are_reported() {
    for (read_before, burst, gaps) in [(0, KEPT + 5, 1), (2, KEPT + 5, 1), (2, KEPT, 0)] {
        let setup = Setup::new().await;
        let broker = super::support::open(&setup.env);
        let mut deliveries = super::support::subscribe(&broker).await;
        super::support::publish(&broker, "before", 1..=read_before).await;
        take(&mut deliveries, 1..=read_before).await;
        drop(deliveries);
        let messages = Vec::from_iter((0..burst).map(|n| event("Happened", &n.to_string(), 1)));
        assert!(broker.publish(&messages).await.iter().all(Result::is_ok));
        let mut deliveries = super::support::subscribe(&broker).await;
        for _ in 0..KEPT {
            take(&mut deliveries, 1..=1).await;
        }
        assert_eq!(deliveries.take_gaps().len(), gaps, "{read_before} {burst}");
    }
}
