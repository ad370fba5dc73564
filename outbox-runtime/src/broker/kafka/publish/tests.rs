use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use super::*;
use crate::domain::{AggregateRef, MessageId, Metadata};

/// Shorter than the start of a producer.
const CONFIRM_WITHIN: Duration = Duration::from_millis(500);
/// Tokio's timers can be late by a millisecond.
const TIMER_DELAY: Duration = Duration::from_millis(10);

/// A broker at an address where nothing listens.
fn unreachable_broker() -> KafkaBroker {
    let options = BrokerOptions::new()
        .confirm_within(CONFIRM_WITHIN)
        .declare(false);
    KafkaBroker::new("kafka://127.0.0.1:1", options).unwrap()
}

fn message(aggregate_id: &str, bytes: usize) -> Message {
    Message {
        metadata: Metadata {
            message_id: MessageId::from_uuid(Uuid::nil()),
            event_type: "Happened".to_owned(),
            schema_version: 1,
            aggregate: Some(AggregateRef {
                aggregate_type: "Thing".to_owned(),
                aggregate_id: aggregate_id.to_owned(),
                sequence: 1,
            }),
            correlation_id: "c".to_owned(),
            causation_id: None,
            producer: "p".to_owned(),
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::new(),
        },
        payload: "x".repeat(bytes),
    }
}

/// The first message waits for its confirmation, and then the second one has to be sent alone.
#[tokio::test(start_paused = true)]
async fn all_steps_of_a_call_share_one_deadline() {
    let broker = unreachable_broker();
    broker.inner.rejected_sizes.insert("outbox.events", 100);
    let began = Instant::now();
    let messages = [message("small", 1), message("large", 100)];
    let results = publish(&broker, &messages).await;
    assert!(began.elapsed() <= 2 * CONFIRM_WITHIN + TIMER_DELAY);
    let [Err(unconfirmed), Err(unsent)] = &results[..] else {
        panic!("{results:?}");
    };
    assert!(unconfirmed.to_string().contains("in time"), "{unconfirmed}");
    assert!(unsent.is_withheld(), "{unsent}");
}

/// Otherwise, no call would ever publish a message.
#[tokio::test(start_paused = true)]
async fn a_producer_is_not_replaced_before_it_could_start() {
    let broker = unreachable_broker();
    let producer = || {
        let producers = &broker.inner.producers;
        producers.get(&broker.settings, Batching::Many).unwrap()
    };
    let first = producer();
    publish(&broker, &[message("1", 1)]).await;
    assert!(Arc::ptr_eq(&first, &producer()));
    publish(&broker, &[message("1", 1)]).await;
    assert!(!Arc::ptr_eq(&first, &producer()));
}
