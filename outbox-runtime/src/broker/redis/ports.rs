//! Implements `Publisher` and `Subscriber`.

use std::num::NonZeroU16;

use async_trait::async_trait;

use super::{RedisBroker, inspect, publish};
use crate::broker::group::{GroupInspector, GroupStorage};
use crate::broker::{
    BrokerCheck, BrokerError, Deliveries, PublishError, Publisher, Routing, Subscriber,
    Subscription,
};
use crate::domain::Message;

#[async_trait]
impl Publisher for RedisBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        publish::publish(self, messages).await
    }

    fn routing(&self) -> Option<Routing> {
        Some(self.options.topics.routing(Some(self.options.partitions)))
    }

    async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
        self.check().await
    }
}

#[async_trait]
impl Subscriber for RedisBroker {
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

    /// Returns `None` before Redis 7, and after an unread entry was deleted.
    async fn unread(&self, subscription: &Subscription) -> Result<Option<u64>, BrokerError> {
        let counted = inspect::unread(self, subscription).await;
        counted.map_err(|error| BrokerError::new("counting unread messages", error))
    }

    async fn check(&self) -> Result<BrokerCheck, BrokerError> {
        let checked = inspect::check(self).await;
        checked.map_err(|error| BrokerError::new("reading its settings", error))
    }
}
