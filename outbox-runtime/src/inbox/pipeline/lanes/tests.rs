#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};

use async_trait::async_trait;
use time::OffsetDateTime;
use tokio::sync::Semaphore;
use tokio_util::task::TaskTracker;
use uuid::Uuid;

use super::*;
use crate::broker::BrokerError;
use crate::domain::{AggregateRef, Metadata};

#[derive(Clone, Default)]
struct Counts {
    acked: Arc<AtomicUsize>,
    dropped: Arc<AtomicUsize>,
}

struct CountedAck(Counts);

#[async_trait]
impl Acknowledge for CountedAck {
    async fn ack(self: Box<Self>) -> Result<(), BrokerError> {
        self.0.acked.fetch_add(1, Ordering::SeqCst);
        Ok(())
    }
}

impl Drop for CountedAck {
    fn drop(&mut self) {
        self.0.dropped.fetch_add(1, Ordering::SeqCst);
    }
}

fn message(aggregate_id: &str) -> Message {
    let metadata = Metadata {
        message_id: MessageId::from_uuid(Uuid::now_v7()),
        event_type: "Paid".to_owned(),
        schema_version: 1,
        aggregate: Some(AggregateRef {
            aggregate_type: "Order".to_owned(),
            aggregate_id: aggregate_id.to_owned(),
            sequence: 1,
        }),
        correlation_id: "c-1".to_owned(),
        causation_id: None,
        producer: "tests".to_owned(),
        occurred_at: OffsetDateTime::UNIX_EPOCH,
        traceparent: None,
        tracestate: None,
        headers: BTreeMap::new(),
    };
    Message {
        metadata,
        payload: "{}".to_owned(),
    }
}

struct Fixture {
    lanes: Arc<Lanes>,
    slots: Arc<Semaphore>,
    sizes: Arc<Semaphore>,
    in_progress: TaskTracker,
    counts: Counts,
    withdrawn: CancellationToken,
}

impl Fixture {
    fn new() -> Self {
        Self {
            lanes: Arc::default(),
            slots: Arc::new(Semaphore::new(10)),
            sizes: Arc::new(Semaphore::new(10)),
            in_progress: TaskTracker::new(),
            counts: Counts::default(),
            withdrawn: CancellationToken::new(),
        }
    }

    fn receive(&self, message: &Message) -> Received {
        let slot = (
            Arc::clone(&self.slots).try_acquire_owned().unwrap(),
            Arc::clone(&self.sizes).try_acquire_owned().unwrap(),
        );
        let delivery = Delivery::new(message.clone(), CountedAck(self.counts.clone()));
        self.lanes
            .receive(delivery, slot, self.in_progress.token(), &self.withdrawn)
    }

    fn receive_first(&self, message: &Message) -> OpenLane {
        match self.receive(message) {
            Received::First(lane) => lane,
            _ => unreachable!("the lane is open"),
        }
    }

    /// Asserts the number of deliveries that are not finished.
    fn assert_in_progress(&self, deliveries: usize) {
        assert_eq!(self.sizes.available_permits(), 10 - deliveries);
        assert_eq!(self.in_progress.len(), deliveries);
    }

    fn free_slots(&self) -> usize {
        self.slots.available_permits()
    }
}

#[test]
fn messages_wait_for_others_with_the_same_key() {
    let fixture = Fixture::new();
    let (a1, a2, b1) = (message("a"), message("a"), message("b"));
    let mut lane = fixture.receive_first(&a1);
    assert!(matches!(fixture.receive(&a2), Received::Waiting));
    let _other_key = fixture.receive_first(&b1);
    fixture.assert_in_progress(3);

    lane.current.deliveries.clear();
    let (_, next) = lane.advance();
    let lane = next.unwrap();
    assert_eq!(lane.current.message, a2);
    fixture.assert_in_progress(2);

    let (_, next) = lane.advance();
    assert!(next.is_none());
    fixture.assert_in_progress(1);
    let reopened = fixture.receive_first(&a1);
    assert!(matches!(fixture.receive(&a2), Received::Waiting));
    assert!(reopened.advance().1.is_some());
}

/// Otherwise a handler that hangs could stop all other lanes.
#[test]
fn messages_that_wait_in_a_lane_use_no_slots() {
    let fixture = Fixture::new();
    let first = message("a");
    let lane = fixture.receive_first(&first);
    for waiting in [message("a"), message("a"), first] {
        fixture.receive(&waiting);
        assert_eq!(fixture.free_slots(), 9);
    }
    let other = fixture.receive_first(&message("b"));
    assert_eq!(fixture.free_slots(), 8);
    drop(other);
    let lane = lane.advance().1.unwrap();
    assert_eq!(fixture.free_slots(), 9);
    let lane = lane.advance().1.unwrap();
    assert!(lane.advance().1.is_none());
    assert_eq!(fixture.free_slots(), 10);
}

#[test]
fn redeliveries_are_acknowledged_with_the_first_delivery() {
    let fixture = Fixture::new();
    let (current, waiting) = (message("a"), message("a"));
    let mut lane = fixture.receive_first(&current);
    assert!(matches!(fixture.receive(&waiting), Received::Waiting));
    for message in [&current, &waiting] {
        let received = fixture.receive(message);
        assert!(matches!(received, Received::Redelivered(_)));
    }
    fixture.assert_in_progress(4);

    let deliveries = std::mem::take(&mut lane.current.deliveries);
    assert_eq!(deliveries.len(), 1);
    let (redelivered, next) = lane.advance();
    assert_eq!(redelivered.len(), 1);
    drop((deliveries, redelivered));
    fixture.assert_in_progress(2);
    assert_eq!(next.unwrap().current.deliveries.len(), 2);
}

/// The original is for all consumers, so it must not be acknowledged with an event that only one handles.
#[test]
fn a_republished_event_is_not_a_redelivery_of_the_original() {
    let fixture = Fixture::new();
    let original = message("a");
    let republished = |run: &str| {
        let mut message = original.clone();
        let headers = [("republishedfor", "billing"), ("republishrun", run)];
        let headers = headers.map(|(name, value)| (name.to_owned(), value.to_owned()));
        message.metadata.headers = headers.into();
        message
    };
    let _lane = fixture.receive_first(&republished("1"));
    for message in [&original, &republished("2")] {
        assert!(matches!(fixture.receive(message), Received::Waiting));
        let again = fixture.receive(message);
        assert!(matches!(again, Received::Redelivered(_)));
    }
}

#[test]
fn all_messages_of_a_dropped_lane_are_redelivered() {
    let fixture = Fixture::new();
    let current = message("a");
    let lane = fixture.receive_first(&current);
    fixture.receive(&current);
    fixture.receive(&message("a"));
    drop(lane);
    assert_eq!(fixture.counts.acked.load(Ordering::SeqCst), 0);
    assert_eq!(fixture.counts.dropped.load(Ordering::SeqCst), 3);
    fixture.assert_in_progress(0);
    // The lane can open again.
    fixture.receive_first(&current);
}

#[test]
fn a_withdrawn_message_stands_for_none_of_its_redeliveries() {
    let (mut fixture, first) = (Fixture::new(), message("a"));
    let lane = fixture.receive_first(&first);
    assert!(matches!(fixture.receive(&first), Received::Redelivered(_)));
    std::mem::take(&mut fixture.withdrawn).cancel();
    assert!(matches!(fixture.receive(&first), Received::Waiting));
    let (redelivered, next) = lane.advance();
    assert!(redelivered.is_empty());
    assert!(!next.unwrap().current.is_withdrawn());
}

#[test]
fn a_delivery_of_the_next_subscription_keeps_its_place_before_the_former_one_is_withdrawn() {
    let (mut fixture, messages) = (Fixture::new(), [(); 3].map(|()| message("a")));
    let mut lane = Some(fixture.receive_first(&messages[0]));
    fixture.receive(&messages[1]);
    let former = std::mem::take(&mut fixture.withdrawn);
    for message in &messages {
        assert!(matches!(fixture.receive(message), Received::Waiting));
    }
    former.cancel();
    let mut handled = Vec::new();
    while let Some(open) = lane {
        handled.extend((!open.current.is_withdrawn()).then(|| open.current.message.clone()));
        lane = open.advance().1;
    }
    assert_eq!(handled, messages);
}
