//! Implements `Publisher` and `Subscriber`.

use std::num::NonZeroU16;

use async_trait::async_trait;

use super::batches::Batch;
use super::inspect::{self, Role};
use super::{NatsBroker, publish};
use crate::broker::group::{GroupInspector, GroupStorage};
use crate::broker::{
    BrokerCheck, BrokerError, Deliveries, PublishError, Publisher, Routing, Subscriber,
    Subscription, publish_in_lanes,
};
use crate::domain::Message;

#[async_trait]
impl Publisher for NatsBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let batches = Batch::find_all(&self.options.topics, messages);
        let publish = |message| {
            let batch = batches.iter().find(|batch| batch.contains(message));
            publish::publish(self, message, batch)
        };
        publish_in_lanes(messages, self.options.start_within(), publish).await
    }

    fn routing(&self) -> Option<Routing> {
        Some(self.options.topics.routing(Some(self.options.partitions)))
    }

    async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
        let checked = inspect::check(self, Role::Publisher).await;
        checked.map_err(|error| BrokerError::new("reading its settings", error))
    }
}

#[async_trait]
impl Subscriber for NatsBroker {
    fn leased_partitions(&self) -> Option<NonZeroU16> {
        Some(self.options.partitions)
    }

    fn __group_storage(&self) -> GroupStorage<'_> {
        GroupStorage::Broker(self)
    }

    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.subscribe_as(subscription, None).await
    }

    async fn unread(&self, subscription: &Subscription) -> Result<Option<u64>, BrokerError> {
        let counted = inspect::unread(self, subscription).await;
        counted.map_err(|error| BrokerError::new("counting unread messages", error))
    }

    async fn check(&self) -> Result<BrokerCheck, BrokerError> {
        let checked = inspect::check(self, Role::Subscriber).await;
        checked.map_err(|error| BrokerError::new("reading its settings", error))
    }
}
