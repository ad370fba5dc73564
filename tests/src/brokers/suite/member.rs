use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::broker::{Broker, Delivery, Subscription};
use outbox_runtime::{AggregateRef, Message, MessageId, Metadata};
use time::OffsetDateTime;
use tokio::sync::mpsc;
use tokio::task::{JoinHandle, JoinSet};
use uuid::Uuid;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A consumer without a database. It reads all partitions or those that the broker assigns, and
/// resubscribes after errors.
pub struct Member {
    deliveries: mpsc::Receiver<Delivery>,
    reading: JoinSet<()>,
}

impl Member {
    /// Joins a group and waits until all subscriptions are active.
    pub async fn join(broker: &Arc<dyn Broker>, group: &str, event_types: &[&str]) -> Self {
        let member = Self::join_in_background(broker, group, event_types);
        member.1.await.unwrap();
        member.0
    }

    /// Like [`join`](Self::join), but without resubscribing after an error: with leased partitions,
    /// the consumer has then lost its lease.
    pub async fn join_without_retry(
        broker: &Arc<dyn Broker>,
        group: &str,
        event_types: &[&str],
    ) -> Self {
        let resubscribes = broker.leased_partitions().is_none();
        let member = Self::start(broker, group, event_types, resubscribes);
        member.1.await.unwrap();
        member.0
    }

    /// Joins a group in the background. The task ends when all subscriptions are active.
    pub fn join_in_background(
        broker: &Arc<dyn Broker>,
        group: &str,
        event_types: &[&str],
    ) -> (Self, JoinHandle<()>) {
        Self::start(broker, group, event_types, true)
    }

    fn start(
        broker: &Arc<dyn Broker>,
        group: &str,
        event_types: &[&str],
        resubscribes: bool,
    ) -> (Self, JoinHandle<()>) {
        let subscription = Subscription::new(group, event_types.iter().copied());
        let subscriptions = match broker.leased_partitions() {
            Some(partitions) => (0..partitions.get())
                .map(|partition| subscription.of_partition(partition))
                .collect(),
            None => vec![subscription],
        };
        let (sender, deliveries) = mpsc::channel(1);
        let (subscribed, mut all) = mpsc::channel(subscriptions.len());
        let mut reading = JoinSet::new();
        let count = subscriptions.len();
        for subscription in subscriptions {
            let (broker, sender) = (Arc::clone(broker), sender.clone());
            let mut subscribed = Some(subscribed.clone());
            reading.spawn(async move {
                loop {
                    if let Ok(mut open) = broker.subscribe(subscription.clone()).await {
                        if let Some(subscribed) = subscribed.take() {
                            let _ = subscribed.send(()).await;
                        }
                        while let Ok(Some(delivery)) = open.next().await {
                            if sender.send(delivery).await.is_err() {
                                return;
                            }
                        }
                        if !resubscribes {
                            return;
                        }
                    }
                    tokio::time::sleep(Duration::from_millis(50)).await;
                }
            });
        }
        drop(subscribed);
        let all = tokio::spawn(async move {
            let all = async {
                for _ in 0..count {
                    all.recv().await.expect("all subscriptions are active");
                }
            };
            tokio::time::timeout(TIMEOUT, all)
                .await
                .expect("all subscriptions are active");
        });
        (
            Self {
                deliveries,
                reading,
            },
            all,
        )
    }

    /// Returns the next delivery. Waits until the timeout if all subscriptions have ended.
    ///
    /// # Panics
    /// After a minute.
    pub async fn next(&mut self) -> Delivery {
        let next = async {
            match self.deliveries.recv().await {
                Some(delivery) => delivery,
                None => std::future::pending().await,
            }
        };
        tokio::time::timeout(TIMEOUT, next)
            .await
            .expect("a delivery within a minute")
    }

    /// Returns the next delivery, or `None` after a timeout.
    pub async fn next_within(&mut self, time: Duration) -> Option<Delivery> {
        tokio::time::timeout(time, self.deliveries.recv())
            .await
            .ok()?
    }

    /// Returns the next message and acknowledges it.
    pub async fn take(&mut self) -> Message {
        let delivery = self.next().await;
        let message = delivery.message.clone();
        // If the acknowledgement fails, the message is redelivered.
        let _ = delivery.ack().await;
        message
    }

    /// Acknowledges messages until this number of distinct ones has arrived. Returns them in the
    /// order of their first arrival.
    pub async fn take_distinct(&mut self, count: usize) -> Vec<Message> {
        let mut seen = HashSet::new();
        let mut messages = Vec::new();
        while messages.len() < count {
            let message = self.take().await;
            if seen.insert(message.metadata.message_id) {
                messages.push(message);
            }
        }
        messages
    }

    /// Leaves the group without a shutdown, like a crash.
    pub async fn leave(mut self) {
        self.reading.shutdown().await;
    }
}

/// Creates an event of an aggregate.
pub fn event(event_type: &str, aggregate_id: &str, sequence: i64) -> Message {
    Message {
        metadata: Metadata {
            message_id: MessageId::from_uuid(Uuid::now_v7()),
            event_type: event_type.to_owned(),
            schema_version: 1,
            aggregate: Some(AggregateRef {
                aggregate_type: "Thing".to_owned(),
                aggregate_id: aggregate_id.to_owned(),
                sequence,
            }),
            correlation_id: format!("correlation of {aggregate_id}"),
            causation_id: None,
            producer: "suite".to_owned(),
            // The precision of an outbox on SQLite.
            occurred_at: OffsetDateTime::now_utc().truncate_to_millisecond(),
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::new(),
        },
        payload: format!("{{\"sequence\":{sequence}}}"),
    }
}
