//! Implements `Publisher` and `Subscriber`.

use async_trait::async_trait;

use super::{KafkaBroker, inspect, publish, subscribe};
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
    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.settings.options.check_partition(&subscription)?;
        let subscription = self.settings.options.extend(subscription);
        let subscribed = subscribe::subscribe(self, &subscription).await;
        subscribed.map_err(|error| BrokerError::new("subscribing", error))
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
