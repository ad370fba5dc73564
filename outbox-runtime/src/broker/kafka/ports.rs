//! Implements `Publisher` and `Subscriber`.

use async_trait::async_trait;

use super::{KafkaBroker, inspect, publish};
use crate::broker::group::{GroupInspector, GroupStorage};
use crate::broker::{
    BrokerCheck, BrokerError, Deliveries, PublishError, Publisher, Routing, Subscriber,
    Subscription,
};
use crate::domain::Message;

#[async_trait]
impl Publisher for KafkaBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        publish::publish(self, messages).await
    }

    fn routing(&self) -> Option<Routing> {
        Some(self.settings.options.topics.routing(None))
    }

    async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
        self.check().await
    }
}

#[async_trait]
impl Subscriber for KafkaBroker {
    fn __group_storage(&self) -> GroupStorage<'_> {
        GroupStorage::Broker(self)
    }

    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.subscribe_as(subscription, None).await
    }

    /// Returns `None` until the group has committed an offset.
    async fn unread(&self, subscription: &Subscription) -> Result<Option<u64>, BrokerError> {
        let counted = inspect::unread(self, subscription).await;
        counted.map_err(|error| BrokerError::new("counting unread messages", error))
    }

    async fn check(&self) -> Result<BrokerCheck, BrokerError> {
        let checked = inspect::check(self).await;
        checked.map_err(|error| BrokerError::new("reading its settings", error))
    }
}
