//! Messages that Kafka removes before a group has read them.

use std::ops::RangeInclusive;
use std::sync::Arc;

use outbox_runtime::broker::{Broker, Deliveries, Gap, Publisher, Subscriber, Subscription};
use outbox_test_support::eventually;
use outbox_tests::brokers::Kafka;
use outbox_tests::brokers::suite::{BrokerEnv, event};
use rdkafka::admin::{AdminClient, AdminOptions};
use rdkafka::client::DefaultClientContext;
use rdkafka::{Offset, TopicPartitionList};

use super::plain;

/// The partitions of a suite's topic.
const PARTITIONS: i32 = 4;

async fn publish(broker: &Arc<dyn Broker>, sequences: RangeInclusive<i64>) {
    let messages: Vec<_> = sequences.map(|n| event("Happened", "1", n)).collect();
    for result in broker.publish(&messages).await {
        result.unwrap();
    }
}

async fn subscribe(broker: &Arc<dyn Broker>) -> Box<dyn Deliveries> {
    let subscription = Subscription::new("group", ["Happened"]);
    broker.subscribe(subscription).await.unwrap()
}

/// Acknowledges the next messages, which must have these sequences.
async fn take(deliveries: &mut Box<dyn Deliveries>, sequences: RangeInclusive<i64>) {
    for sequence in sequences {
        let next = tokio::time::timeout(plain::PATIENCE, deliveries.next());
        let delivery = next.await.expect("a delivery").unwrap().unwrap();
        let aggregate = delivery.message.metadata.aggregate.clone().unwrap();
        assert_eq!(aggregate.sequence, sequence);
        delivery.ack().await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn messages_that_kafka_removed_unread_are_counted() {
    let env = BrokerEnv::<Kafka>::shared();
    let (broker, topic) = (env.broker(), plain::events(&env.topics));
    let mut deliveries = subscribe(&broker).await;
    publish(&broker, 1..=3).await;
    take(&mut deliveries, 1..=3).await;
    let group = format!("{}.group", env.topics.namespace());
    eventually!(
        {
            let committed = plain::committed(&env.url, &group, &topic, PARTITIONS).await;
            committed.iter().any(|(_, offset)| *offset == 3)
        },
        "the position is committed"
    );
    assert_eq!(deliveries.take_gaps(), []);
    drop(deliveries);

    publish(&broker, 4..=20).await;
    let (partition, _) = plain::ends(&env.url, &topic, PARTITIONS).await[0];
    let admin: AdminClient<DefaultClientContext> = plain::config(&env.url).create().unwrap();
    let mut removed = TopicPartitionList::new();
    let first_kept = Offset::Offset(15);
    removed
        .add_partition_offset(&topic, partition, first_kept)
        .unwrap();
    let removing = admin.delete_records(&removed, &AdminOptions::new());
    removing.await.unwrap();

    let mut deliveries = subscribe(&broker).await;
    take(&mut deliveries, 16..=20).await;
    let gap = Gap {
        topic,
        partition: u32::try_from(partition).ok(),
        messages: Some(12),
    };
    assert_eq!(deliveries.take_gaps(), [gap]);
}
