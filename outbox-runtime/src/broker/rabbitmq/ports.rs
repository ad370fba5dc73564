//! Implements `Publisher` and `Subscriber`.

use std::num::NonZeroU16;

use async_trait::async_trait;
use tokio::time::Instant;

use super::{RabbitMqBroker, inspect, publish, reader};
use crate::broker::{
    BrokerCheck, BrokerError, Deliveries, PublishError, Publisher, Routing, Subscriber,
    Subscription, publish_in_lanes,
};
use crate::domain::Message;

#[async_trait]
impl Publisher for RabbitMqBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let begun_by = Instant::now() + self.options.confirm_within;
        let publish = |message| publish::publish(self, message, begun_by);
        publish_in_lanes(messages, self.options.start_within(), publish).await
    }

    fn routing(&self) -> Option<Routing> {
        Some(self.options.topics.routing(Some(self.options.partitions)))
    }

    async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
        self.check().await
    }
}

#[async_trait]
impl Subscriber for RabbitMqBroker {
    fn leased_partitions(&self) -> Option<NonZeroU16> {
        Some(self.options.partitions)
    }

    fn has_delivery_limit(&self) -> bool {
        true
    }

    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.options.check_partition(&subscription)?;
        let subscribed = reader::subscribe(self, subscription).await;
        subscribed.map_err(|error| BrokerError::new("subscribing", error))
    }

    /// Does not count messages that a connected consumer has received but not acknowledged.
    async fn unread(&self, subscription: &Subscription) -> Result<Option<u64>, BrokerError> {
        let counted = inspect::unread(self, subscription).await;
        counted.map_err(|error| BrokerError::new("counting unread messages", error))
    }

    async fn check(&self) -> Result<BrokerCheck, BrokerError> {
        let checked = inspect::check(self).await;
        checked.map_err(|error| BrokerError::new("reading its settings", error))
    }
}
