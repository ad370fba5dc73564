//! Measures what a broker can do.

use std::sync::Arc;

use outbox_runtime::broker::Broker;

use super::delivering::{publish, sequence};
use super::{BrokerEnv, Member, event};
use crate::brokers::TestBroker;

/// The differences between brokers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Capabilities {
    /// A new group gets messages that were published before it joined.
    pub keeps_for_new_groups: bool,
    /// The broker drops a message that is published again.
    pub drops_duplicates: bool,
    /// The broker accepts events that no group has subscribed to.
    pub accepts_unrouted_events: bool,
    /// The broker assigns partitions to the consumers of a group.
    pub assigns_partitions: bool,
    /// After a crash, messages that were acknowledged out of order are not redelivered.
    pub tracks_each_ack: bool,
    /// A delivery has the time at which the message was published.
    pub has_publish_time: bool,
}

impl Capabilities {
    /// Measures the broker; `None` if it is missing.
    pub async fn of<B: TestBroker>() -> Self {
        let env = BrokerEnv::<B>::shared();
        let broker = env.broker();
        let (drops_duplicates, has_publish_time) = publish_twice(&broker).await;
        let tracks_each_ack = redeliver_after_crash(&broker).await;
        Self {
            keeps_for_new_groups: keeps_messages(&broker).await,
            drops_duplicates,
            accepts_unrouted_events: accepts_unrouted(&env).await,
            assigns_partitions: broker.leased_partitions().is_none(),
            tracks_each_ack,
            has_publish_time,
        }
    }

    /// The rows of the table in the book.
    pub fn rows(&self) -> [(&'static str, &'static str); 6] {
        let of = |is: bool, yes, no| if is { yes } else { no };
        [
            (
                "new consumer groups receive",
                of(
                    self.keeps_for_new_groups,
                    "all stored messages",
                    "only new messages",
                ),
            ),
            (
                "a message that is published twice",
                of(self.drops_duplicates, "is stored once", "is stored twice"),
            ),
            (
                "an event without a subscription",
                of(
                    self.accepts_unrouted_events,
                    "is stored",
                    "is dropped after a minute",
                ),
            ),
            (
                "partitions are assigned",
                of(
                    self.assigns_partitions,
                    "by the broker",
                    "by leases in the database",
                ),
            ),
            (
                "after a crash, the broker redelivers",
                of(
                    self.tracks_each_ack,
                    "unacknowledged messages",
                    "all messages from the first unacknowledged one",
                ),
            ),
            (
                "deliveries contain the publish time",
                of(self.has_publish_time, "yes", "no"),
            ),
        ]
    }
}

/// Returns whether a duplicate is stored once, and whether deliveries have a publish time.
async fn publish_twice(broker: &Arc<dyn Broker>) -> (bool, bool) {
    let mut member = Member::join(broker, "repeated", &["Repeated"]).await;
    let message = event("Repeated", "1", 1);
    publish(broker, std::slice::from_ref(&message)).await;
    publish(broker, std::slice::from_ref(&message)).await;
    publish(broker, &[event("Repeated", "1", 2)]).await;
    let mut arrived = Vec::new();
    let mut has_time = true;
    while arrived.last() != Some(&2) {
        let delivery = member.next().await;
        arrived.push(sequence(&delivery.message));
        has_time &= delivery.published_at.is_some();
        delivery.ack().await.unwrap();
    }
    member.leave().await;
    assert!(arrived == [1, 2] || arrived == [1, 1, 2], "{arrived:?}");
    (arrived.len() == 2, has_time)
}

/// Returns whether only unacknowledged messages are redelivered after a crash.
async fn redeliver_after_crash(broker: &Arc<dyn Broker>) -> bool {
    let mut first = Member::join(broker, "crashed", &["Crashed"]).await;
    let messages: Vec<_> = (1..=4).map(|n| event("Crashed", "1", n)).collect();
    publish(broker, &messages).await;
    let mut held = Vec::new();
    for n in 1..=3 {
        let delivery = first.next().await;
        match n {
            2 => delivery.ack().await.unwrap(),
            _ => held.push(delivery),
        }
    }
    first.leave().await;
    drop(held);
    let mut second = Member::join(broker, "crashed", &["Crashed"]).await;
    let mut again = Vec::new();
    while again.last() != Some(&4) {
        let delivery = second.next().await;
        again.push(sequence(&delivery.message));
        delivery.ack().await.unwrap();
    }
    second.leave().await;
    assert!(again == [1, 3, 4] || again == [1, 2, 3, 4], "{again:?}");
    again.len() == 3
}

async fn keeps_messages(broker: &Arc<dyn Broker>) -> bool {
    // Creates the topic and a first group.
    let early = Member::join(broker, "early", &["Kept"]).await;
    publish(broker, &[event("Kept", "1", 1)]).await;
    let mut late = Member::join(broker, "late", &["Kept"]).await;
    // Each broker delivers this message, so the test needs no timeout.
    publish(broker, &[event("Kept", "1", 2)]).await;
    let first = sequence(&late.take().await);
    late.leave().await;
    early.leave().await;
    first == 1
}

async fn accepts_unrouted<B: TestBroker>(env: &BrokerEnv<B>) -> bool {
    let broker = env.broker();
    let results = broker.publish(&[event("Unwanted", "1", 1)]).await;
    results[0].is_ok()
}
