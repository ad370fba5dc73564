//! Publishes and receives events by their sequences.

use std::ops::RangeInclusive;
use std::sync::Arc;

use outbox_runtime::broker::{Broker, Deliveries};
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::brokers::suite::event;

/// Publishes events of an aggregate, each until it is confirmed.
pub async fn publish(broker: &Arc<dyn Broker>, aggregate: &str, sequences: RangeInclusive<i64>) {
    for sequence in sequences {
        let message = [event("Happened", aggregate, sequence)];
        eventually!(broker.publish(&message).await[0].is_ok(), "it is published");
    }
}

/// Acknowledges messages up to the one with the sequence `last`. Returns their sequences.
pub async fn take_until(deliveries: &mut Box<dyn Deliveries>, last: i64) -> Vec<i64> {
    let mut sequences = Vec::new();
    while sequences.last() != Some(&last) {
        let next = tokio::time::timeout(PATIENCE, deliveries.next()).await;
        let delivery = next.unwrap().unwrap().unwrap();
        assert_eq!(delivery.decode_error, None);
        let aggregate = delivery.message.metadata.aggregate.as_ref().unwrap();
        sequences.push(aggregate.sequence);
        delivery.ack().await.unwrap();
    }
    sequences
}
