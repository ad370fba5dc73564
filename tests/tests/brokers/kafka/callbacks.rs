//! Callbacks and events that librdkafka must raise for a consumer.

use outbox_runtime::broker::{Deliveries, Delivery, KafkaBroker, Subscriber, Subscription};
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::brokers::Kafka;
use outbox_tests::brokers::suite::{BrokerEnv, event};
use rdkafka::types::{RDKafkaApiKey, RDKafkaRespErr};
use tokio::time::timeout;

use super::faults::{Mock, TOPIC, mock_with, publish_all};
use super::plain;

async fn subscribe(broker: &KafkaBroker) -> Box<dyn Deliveries> {
    let subscription = Subscription::new("group", ["Happened"]);
    broker.subscribe(subscription).await.unwrap()
}

async fn next(deliveries: &mut Box<dyn Deliveries>) -> Delivery {
    let next = timeout(PATIENCE, deliveries.next()).await;
    next.expect("a delivery").unwrap().unwrap()
}

async fn is_committed(url: &str, offset: i64) -> bool {
    // The key 2 belongs to partition 0.
    plain::committed(url, "mock.group", TOPIC, 1).await == [(0, offset)]
}

/// A member that has acknowledged its only message. The broker answers the next commits with these errors.
async fn refuse_commits(errors: &[RDKafkaRespErr]) -> (Mock, String, Box<dyn Deliveries>) {
    let (mock, url, broker) = mock_with(plain::PATIENCE);
    let mut deliveries = subscribe(&broker).await;
    publish_all(&broker, vec![event("Happened", "2", 1)]).await;
    let delivery = next(&mut deliveries).await;
    eventually!(is_committed(&url, 0).await);
    mock.request_errors(RDKafkaApiKey::OffsetCommit, errors);
    delivery.ack().await.unwrap();
    (mock, url, deliveries)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_refused_commit_is_repeated_without_a_new_message() {
    let refused = RDKafkaRespErr::RD_KAFKA_RESP_ERR_REBALANCE_IN_PROGRESS;
    let (_mock, url, _deliveries) = refuse_commits(&[refused]).await;
    eventually!(is_committed(&url, 1).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_outage_of_all_brokers_is_reported_until_one_answers() {
    let (mock, _, broker) = mock_with(plain::PATIENCE);
    let deliveries = subscribe(&broker).await;
    mock.broker_down(1).unwrap();
    let problem = || deliveries.problem().unwrap_or_default();
    eventually!(problem().contains("no Kafka broker answers"));
    mock.broker_up(1).unwrap();
    eventually!(problem().is_empty());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_fatal_error_ends_the_subscription() {
    let env = BrokerEnv::<Kafka>::shared();
    let broker = KafkaBroker::new(&env.url, env.options()).unwrap();
    let broker = broker.set("group.instance.id", "same").unwrap();
    let mut first = subscribe(&broker).await;
    publish_all(&broker, vec![event("Happened", "1", 1)]).await;
    let _held = next(&mut first).await;
    let _second = subscribe(&broker).await;
    let error = timeout(PATIENCE, first.next()).await.unwrap().unwrap_err();
    assert!(error.to_string().contains("fenced"), "{error}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn a_paused_partition_is_revoked_and_read_again_when_it_returns() {
    let env = BrokerEnv::<Kafka>::shared();
    let broker = KafkaBroker::new(&env.url, env.options().prefetch(20)).unwrap();
    let mut first = subscribe(&broker).await;
    // They reach all partitions and fill the prefetch, so the member pauses.
    let messages = (0..20).map(|key| event("Happened", &key.to_string(), 1));
    publish_all(&broker, messages.collect()).await;
    let mut held = Vec::new();
    for _ in 0..20 {
        held.push(next(&mut first).await);
    }
    let mut second = subscribe(&broker).await;
    let moved = next(&mut second).await;
    for delivery in held {
        let is_moved = delivery.message == moved.message;
        let is_acknowledged = delivery.ack().await.is_ok();
        assert!(!(is_moved && is_acknowledged));
    }
    drop(second);
    let mut returned = Vec::<Delivery>::new();
    while !returned.iter().any(|it| it.message == moved.message) {
        returned.push(next(&mut first).await);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn refused_commits_are_reported_until_one_succeeds() {
    let refused = RDKafkaRespErr::RD_KAFKA_RESP_ERR_OFFSET_METADATA_TOO_LARGE;
    let (mock, url, deliveries) = refuse_commits(&[refused; 1000]).await;
    eventually!(deliveries.problem().is_some());
    let problem = deliveries.problem().unwrap();
    let expected = "can't commit offsets: Broker: Offset metadata string too large;";
    assert!(problem.starts_with(expected), "{problem}");
    mock.clear_request_errors(RDKafkaApiKey::OffsetCommit);
    eventually!(is_committed(&url, 1).await);
    eventually!(deliveries.problem().is_none());
}
