use std::collections::{BTreeMap, HashSet};
use std::slice;
use std::sync::{Arc, Mutex};

use async_trait::async_trait;
use uuid::Uuid;

use super::explore::Run;
use crate::broker::{
    BrokerError, Deliveries, InProcessBroker, PublishError, Publisher, Subscriber, Subscription,
};
use crate::domain::{Message, MessageId, Metadata};
use crate::lock::lock;
use crate::service::Service;

/// The in-process broker with a record of the events that the relay has published.
#[derive(Clone)]
pub(super) struct TestBroker {
    service: Service,
    broker: InProcessBroker,
    record: Arc<Mutex<Record>>,
    /// Set during an exploration.
    pub(super) run: Option<Arc<Run>>,
}

#[derive(Default)]
struct Record {
    /// The ids are in the order in which the events were raised.
    published: BTreeMap<MessageId, Message>,
    finished: HashSet<EventId>,
}

/// The message id, and the run that republished the event.
pub(super) type EventId = (Uuid, Option<String>);

impl TestBroker {
    pub(super) fn new(service: Service, run: Option<Arc<Run>>) -> Self {
        Self {
            service,
            broker: InProcessBroker::default(),
            record: Arc::default(),
            run,
        }
    }

    /// All published events.
    pub(super) fn published(&self) -> Vec<Message> {
        lock(&self.record).published.values().cloned().collect()
    }

    /// The published events that each consumer has handled or parked.
    pub(super) fn finished(&self) -> HashSet<EventId> {
        lock(&self.record).finished.clone()
    }

    /// Delivers a message, and waits until each consumer has handled or parked it.
    pub(super) async fn deliver(&self, message: &Message) -> Result<(), PublishError> {
        if let Some(run) = &self.run {
            run.record(slice::from_ref(message));
        }
        let results = self.broker.publish(slice::from_ref(message)).await;
        results.into_iter().collect()
    }
}

fn id_of(metadata: &Metadata) -> EventId {
    let run = metadata.republish_run().map(str::to_owned);
    (metadata.message_id.as_uuid(), run)
}

#[async_trait]
impl Publisher for TestBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        if let Some(run) = &self.run {
            run.record(messages);
        }
        let by_id = messages.iter().map(|message| {
            let shown = self.service.test_time.shown(message);
            (
                message.metadata.message_id,
                shown.unwrap_or_else(|| message.clone()),
            )
        });
        lock(&self.record).published.extend(by_id);
        // It confirms a message after each consumer has acknowledged it.
        let results = self.broker.publish_to(messages, None).await;
        let finished = messages.iter().zip(&results);
        let finished = finished.filter(|(_, result)| result.is_ok());
        let finished = finished.map(|(message, _)| id_of(&message.metadata));
        lock(&self.record).finished.extend(finished);
        results
    }
}

#[async_trait]
impl Subscriber for TestBroker {
    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.broker.subscribe(subscription).await
    }
}
