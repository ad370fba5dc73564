//! Keys, partitions, topics and transactions.

use std::num::NonZeroU16;

use outbox_runtime::broker::{
    ForeignTopic, KafkaBroker, PublishError, Publisher, Subscriber, Subscription,
};
use outbox_test_support::eventually;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};
use outbox_tests::brokers::{Kafka, PlainMessage, TestBroker};
use rdkafka::message::Message as _;
use rdkafka::producer::{FutureProducer, FutureRecord, Producer};

use super::plain;

/// What Kafka's own tests expect of Java's murmur2.
const MURMUR2: [(&str, i32); 6] = [
    ("21", -973_932_308),
    ("foobar", -790_332_482),
    ("a-little-bit-long-string", -985_981_536),
    ("a-little-bit-longer-string", -1_486_304_829),
    (
        "lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8",
        -58_897_971,
    ),
    ("abc", 479_470_107),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_key_is_in_the_partition_where_java_puts_it() {
    let env = BrokerEnv::<Kafka>::shared();
    let partitions = 7;
    let broker = env.broker_with(
        env.options()
            .partitions(NonZeroU16::new(partitions).unwrap()),
    );
    let messages = MURMUR2.map(|(key, _)| event("Happened", key, 1));
    for result in broker.publish(&messages).await {
        result.unwrap();
    }
    let topic = plain::events(&env.topics);
    let records = plain::read(&env.url, &topic, MURMUR2.len()).await;
    for (key, hash) in MURMUR2 {
        let record = records
            .iter()
            .find(|record| record.key() == Some(key.as_bytes()))
            .unwrap();
        let expected = (hash & 0x7fff_ffff) % i32::from(partitions);
        assert_eq!(record.partition(), expected, "{key}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_message_without_an_aggregate_has_no_key() {
    let env = BrokerEnv::<Kafka>::shared();
    let mut message = event("Happened", "", 1);
    message.metadata.aggregate = None;
    let empty = event("Happened", "", 1);
    for result in env.broker().publish(&[message, empty]).await {
        result.unwrap();
    }
    let topic = plain::events(&env.topics);
    let records = plain::read(&env.url, &topic, 2).await;
    let mut keys: Vec<_> = records.iter().map(|record| record.key()).collect();
    keys.sort();
    assert_eq!(keys, [None, Some(&b""[..])]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn messages_of_an_aborted_transaction_are_not_delivered() {
    let env = BrokerEnv::<Kafka>::shared();
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let mut config = plain::config(&env.url);
    config.set("transactional.id", env.topics.namespace());
    let topic = plain::events(&env.topics);
    let wanted = tokio::task::spawn_blocking(move || {
        let producer: FutureProducer = config.create().unwrap();
        producer.init_transactions(plain::PATIENCE).unwrap();
        for is_kept in [false, true, false] {
            producer.begin_transaction().unwrap();
            let body = format!("kept: {is_kept}");
            let record = FutureRecord::to(&topic).key("1").payload(&body);
            drop(producer.send_result(record).map_err(|(error, _)| error));
            match is_kept {
                true => producer.commit_transaction(plain::PATIENCE).unwrap(),
                false => producer.abort_transaction(plain::PATIENCE).unwrap(),
            }
        }
    });
    wanted.await.unwrap();
    assert_eq!(member.take().await.payload, "kept: true");
    let subscription = Subscription::new("group", ["Happened"]);
    eventually!(
        broker.unread(&subscription).await.unwrap() == Some(0),
        "markers and aborted messages don't count as unread"
    );
    let message = event("Happened", "1", 1);
    for result in broker.publish(std::slice::from_ref(&message)).await {
        result.unwrap();
    }
    assert_eq!(member.take().await, message);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_foreign_topic_that_is_created_later_is_read_from_its_beginning() {
    let env = BrokerEnv::<Kafka>::shared();
    let topic = format!("{}-theirs", env.topics.namespace());
    let options = env.options().foreign(ForeignTopic::cloud_events(&topic));
    let broker = KafkaBroker::new(&env.url, options)
        .unwrap()
        .set("topic.metadata.refresh.interval.ms", "200")
        .unwrap();
    let mut deliveries = broker
        .subscribe(Subscription::new("group", ["Happened"]))
        .await
        .unwrap();
    let ours = event("Happened", "1", 1);
    for result in broker.publish(std::slice::from_ref(&ours)).await {
        result.unwrap();
    }
    let delivery = deliveries.next().await.unwrap().unwrap();
    assert_eq!(delivery.message, ours);
    delivery.ack().await.unwrap();
    Kafka::create_foreign(&env.url, &topic).await;
    let theirs = PlainMessage {
        content_type: Some("application/cloudevents+json".to_owned()),
        body: br#"{"specversion":"1.0","id":"1","source":"/them","type":"Happened"}"#.to_vec(),
        ..PlainMessage::default()
    };
    Kafka::send_foreign(&env.url, &topic, theirs).await;
    let next = tokio::time::timeout(plain::PATIENCE, deliveries.next()).await;
    let delivery = next.unwrap().unwrap().unwrap();
    assert_eq!(delivery.message.metadata.producer, "/them");
    delivery.ack().await.unwrap();
}

/// Kafka accepts any request of a producer that it does not know yet, also one after a refused one.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_message_that_a_new_topic_rejects_is_not_overtaken() {
    let env = BrokerEnv::<Kafka>::shared();
    let topic = plain::events(&env.topics);
    let limit = [("max.message.bytes", "20000")];
    plain::create(&plain::config(&env.url), &topic, 1, &limit).await;
    let options = env.options().declare(false);
    let broker = KafkaBroker::new(&env.url, options).unwrap();
    // Each request holds a few messages, and the topic would take all but the first.
    let broker = broker.set("batch.size", "8000").unwrap();
    let messages: Vec<_> = (1..=100)
        .map(|n| {
            let mut message = event("Happened", "1", n);
            let size = if n == 1 { 50_000 } else { 2_000 };
            message.payload = format!("{:?}", "x".repeat(size));
            message
        })
        .collect();
    let results = broker.publish(&messages).await;
    assert!(
        matches!(&results[0], Err(PublishError::Permanent(_))),
        "{:?}",
        results[0]
    );
    for result in &results[1..] {
        assert!(result.as_ref().unwrap_err().is_withheld(), "{result:?}");
    }
    assert_eq!(plain::ends(&env.url, &topic, 1).await, []);
}
