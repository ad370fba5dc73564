//! Members that come and go, and what a group has committed.

use std::collections::{BTreeMap, HashSet};
use std::num::NonZeroU16;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::future::join_all;
use outbox_runtime::Message;
use outbox_runtime::broker::cloud_events::{Binding, ContentMode, encode};
use outbox_runtime::broker::{Broker, KafkaBroker, Publisher, Subscriber, Subscription};
use outbox_test_support::eventually;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};
use outbox_tests::brokers::{Kafka, TestBroker};
use rdkafka::message::{Header, OwnedHeaders};
use rdkafka::producer::{FutureProducer, FutureRecord, Producer};
use tokio::task::JoinHandle;

use super::plain;

/// The partitions of a suite's topic.
const PARTITIONS: i32 = 4;

fn group(env: &BrokerEnv<Kafka>) -> String {
    format!("{}.group", env.topics.namespace())
}

async fn published(broker: &Arc<dyn Broker>, messages: &[Message]) {
    for result in broker.publish(messages).await {
        result.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn offsets_are_committed_up_to_the_first_unfinished_one() {
    let env = BrokerEnv::<Kafka>::shared();
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let messages: Vec<_> = (1..=10).map(|n| event("Happened", "1", n)).collect();
    published(&broker, &messages).await;
    let mut held = BTreeMap::new();
    for offset in 0..10 {
        held.insert(offset, member.next().await);
    }
    let topic = plain::events(&env.topics);
    // Another type's message stands between, which nobody wants.
    published(&broker, &[event("Other", "1", 11)]).await;
    for (finished, expected) in [
        (&[5, 7, 1][..], 0),
        (&[0], 2),
        (&[2, 3, 4], 6),
        (&[6, 9], 8),
        (&[8], 11),
    ] {
        for offset in finished {
            held.remove(offset).unwrap().ack().await.unwrap();
        }
        eventually!(
            {
                let group = group(&env);
                let committed = plain::committed(&env.url, &group, &topic, PARTITIONS).await;
                assert!(committed.iter().all(|(_, offset)| *offset <= expected));
                committed.iter().any(|(_, offset)| *offset == expected)
            },
            "the position is committed"
        );
    }
}

/// When the consumer notices it, the new topic has more messages than were read from the old one.
/// librdkafka alone would continue at the old offset, and skip the first ones.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_topic_that_is_deleted_and_created_again_is_read_from_its_start() {
    let env = BrokerEnv::<Kafka>::shared();
    let topic = plain::events(&env.topics);
    Kafka::create_foreign(&env.url, &topic).await;
    let mut member = Member::join(&env.broker(), "group", &["Happened"]).await;
    published(&env.broker(), &[event("Happened", "1", 1)]).await;
    member.take().await;
    let producer: FutureProducer = plain::config(&env.url)
        .set("partitioner", "murmur2_random")
        .set("max.in.flight", "1")
        .create()
        .unwrap();
    // It is connected before the deletion, to be faster than the consumer.
    let metadata = producer.client().fetch_metadata(None, plain::PATIENCE);
    metadata.unwrap();

    Kafka::delete(&env.url, &env.topics, "events").await;
    Kafka::create_foreign(&env.url, &topic).await;
    let new: Vec<_> = (2..=11).map(|n| event("Happened", "1", n)).collect();
    let send = async |message| {
        let event = encode(message, ContentMode::Structured, Binding::KAFKA).unwrap();
        let content_type = Header {
            key: "content-type",
            value: Some(event.content_type),
        };
        let record = FutureRecord::to(&topic)
            .key("1")
            .payload(&*event.body)
            .headers(OwnedHeaders::new().insert(content_type));
        producer.send(record, plain::PATIENCE).await.unwrap();
    };
    join_all(new.iter().map(send)).await;
    assert_eq!(member.take_distinct(10).await, new);
}

/// What the members of a group saw together.
#[derive(Clone, Default)]
struct Seen(Arc<Mutex<Vec<Message>>>);

/// A member that takes up to `batch` messages, waits a moment, and then finishes them.
fn start(broker: &KafkaBroker, seen: &Seen, batch: usize) -> JoinHandle<()> {
    let (broker, seen) = (broker.clone(), seen.clone());
    tokio::spawn(async move {
        let subscription = Subscription::new("group", ["Happened"]);
        let mut deliveries = broker.subscribe(subscription).await.unwrap();
        loop {
            let mut taken = vec![deliveries.next().await.unwrap().unwrap()];
            let more = Duration::from_millis(5);
            while taken.len() < batch
                && let Ok(next) = tokio::time::timeout(more, deliveries.next()).await
            {
                taken.push(next.unwrap().unwrap());
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
            for delivery in taken {
                seen.0.lock().unwrap().push(delivery.message.clone());
                // If the partition has moved, the message is redelivered to another member.
                let _ = delivery.ack().await;
            }
        }
    })
}

/// Each message is finished, each key's in its order, and no lag is left.
///
/// The tests' server may forget to answer a member when several join at once, until the time for it
/// is over: it is short here.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn members_join_and_leave_in_the_middle_of_a_batch() {
    let env = BrokerEnv::<Kafka>::shared();
    let broker = KafkaBroker::new(&env.url, env.options())
        .unwrap()
        .set("session.timeout.ms", "6000")
        .unwrap()
        .set("max.poll.interval.ms", "6000")
        .unwrap();
    let seen = Seen::default();
    let count = |seen: &Seen| {
        let seen = seen.0.lock().unwrap();
        let ids: HashSet<_> = seen.iter().map(|it| it.metadata.message_id).collect();
        ids.len()
    };
    let mut members = vec![start(&broker, &seen, 20)];
    let publishing = {
        let broker = env.broker();
        tokio::spawn(async move {
            for sequence in 1..=100 {
                let messages: Vec<_> = (0..20)
                    .map(|key| event("Happened", &key.to_string(), sequence))
                    .collect();
                published(&broker, &messages).await;
            }
        })
    };
    for (so_far, is_joining) in [
        (200, true),
        (500, true),
        (800, false),
        (1100, true),
        (1400, false),
        (1700, false),
    ] {
        eventually!(count(&seen) >= so_far, "some are seen");
        if is_joining {
            members.push(start(&broker, &seen, 20));
        } else {
            // With some in work, as if it crashed, but that it leaves.
            members.remove(0).abort();
        }
    }
    publishing.await.unwrap();
    eventually!(count(&seen) == 2000, "all are seen");
    let topic = plain::events(&env.topics);
    let ends = plain::ends(&env.url, &topic, PARTITIONS).await;
    assert_eq!(ends.iter().map(|(_, end)| end).sum::<i64>(), 2000);
    eventually!(
        plain::committed(&env.url, &group(&env), &topic, PARTITIONS).await == ends,
        "all is committed"
    );
    let seen = seen.0.lock().unwrap();
    let mut first: BTreeMap<&str, Vec<i64>> = BTreeMap::new();
    for message in seen.iter() {
        let aggregate = message.metadata.aggregate.as_ref().unwrap();
        let sequences = first.entry(&aggregate.aggregate_id).or_default();
        if !sequences.contains(&aggregate.sequence) {
            sequences.push(aggregate.sequence);
        }
    }
    assert_eq!(first.len(), 20);
    for (key, sequences) in first {
        assert_eq!(sequences, (1..=100).collect::<Vec<_>>(), "{key}");
    }
    members.iter().for_each(JoinHandle::abort);
}

/// It takes nothing for longer than Kafka lets a member be silent.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_member_with_a_full_buffer_stays_in_its_group() {
    let env = BrokerEnv::<Kafka>::shared();
    let broker = KafkaBroker::new(&env.url, env.options().prefetch(4))
        .unwrap()
        .set("session.timeout.ms", "6000")
        .unwrap()
        .set("max.poll.interval.ms", "6000")
        .unwrap();
    let subscription = Subscription::new("group", ["Happened"]);
    let mut deliveries = broker.subscribe(subscription).await.unwrap();
    let messages: Vec<_> = (1..=20).map(|n| event("Happened", "1", n)).collect();
    for result in broker.publish(&messages).await {
        result.unwrap();
    }
    let mut held = Vec::new();
    for _ in 0..4 {
        held.push(deliveries.next().await.unwrap().unwrap());
    }
    let more = tokio::time::timeout(Duration::from_secs(8), deliveries.next()).await;
    assert!(more.is_err(), "no more than its prefetch");
    let mut sequences = Vec::new();
    for n in 0..20 {
        let delivery = match n {
            0..4 => held.remove(0),
            _ => deliveries.next().await.unwrap().unwrap(),
        };
        sequences.push(
            delivery
                .message
                .metadata
                .aggregate
                .clone()
                .unwrap()
                .sequence,
        );
        // It would fail if the partition had gone.
        delivery.ack().await.unwrap();
    }
    assert_eq!(sequences, (1..=20).collect::<Vec<_>>());
}

/// After a pause, it sends a request to each leader. Here, that waits for minutes behind a fetch.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_member_that_has_resumed_leaves_although_its_leader_is_silent() {
    let env = BrokerEnv::<Kafka>::shared();
    let options = || env.options().partitions(NonZeroU16::MIN).prefetch(4);
    let usual = env.broker_with(options());
    let messages: Vec<_> = (1..=4).map(|n| event("Happened", "1", n)).collect();
    published(&usual, &messages).await;
    let mut patient = KafkaBroker::new(&env.url, options()).unwrap();
    for name in ["fetch.wait.max.ms", "session.timeout.ms"] {
        patient = patient.set(name, "200000").unwrap();
    }
    let patient: Arc<dyn Broker> = Arc::new(patient);
    let mut first = Member::join(&patient, "group", &["Happened"]).await;
    let mut held = Vec::new();
    for _ in 0..4 {
        held.push(first.next().await);
    }
    assert!(first.next_within(Duration::from_secs(1)).await.is_none());
    for delivery in held.drain(..3) {
        delivery.ack().await.unwrap();
    }
    let topic = plain::events(&env.topics);
    eventually!({
        let committed = plain::committed(&env.url, &group(&env), &topic, 1).await;
        committed.iter().any(|(_, offset)| *offset == 3)
    });
    drop(first);
    let mut second = Member::join(&usual, "group", &["Happened"]).await;
    assert_eq!(second.take().await.metadata.aggregate.unwrap().sequence, 4);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_session_timeout_that_the_broker_rejects_is_reported() {
    let env = BrokerEnv::<Kafka>::shared();
    let broker = KafkaBroker::new(&env.url, env.options())
        .unwrap()
        .set("session.timeout.ms", "2000")
        .unwrap();
    let subscription = Subscription::new("group", ["Happened"]);
    let mut deliveries = broker.subscribe(subscription).await.unwrap();
    let next = tokio::time::timeout(Duration::from_secs(60), deliveries.next());
    let error = next.await.expect("an answer").unwrap_err().to_string();
    assert!(error.contains("session"), "{error}");
}

mod slow {
    use super::*;

    /// Its partitions were paused when the broker went.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs Kafka"]
    async fn a_member_with_a_full_buffer_continues_after_a_broker_restart() {
        let mut env = BrokerEnv::<Kafka>::private();
        let broker = env.broker_with(env.options().prefetch(4));
        let mut member = Member::join(&broker, "group", &["Happened"]).await;
        crate::sequences::publish(&broker, "1", 1..=20).await;
        let mut held = Vec::new();
        for _ in 0..4 {
            held.push(member.next().await);
        }
        assert!(member.next_within(Duration::from_secs(1)).await.is_none());
        env.server().stop();
        env.server().run().unwrap();
        for delivery in held {
            // If the group has lost its member, the message is redelivered.
            let _ = delivery.ack().await;
        }
        loop {
            let message = member.take().await;
            if message.metadata.aggregate.unwrap().sequence == 20 {
                break;
            }
        }
    }
}
