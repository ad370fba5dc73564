use async_trait::async_trait;
use futures_util::future::try_join_all;
use tokio::time::Instant;

use super::InProcessBroker;
use super::delivery::QueuedMessage;
use crate::broker::{PublishError, Publisher, publish_in_lanes};
use crate::domain::Message;

#[async_trait]
impl Publisher for InProcessBroker {
    /// Publishes the messages of an ordering key one after another, and the keys concurrently.
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let deadline = Instant::now() + self.confirm_within;
        let publish = |message| publish_one(self, message, deadline);
        publish_in_lanes(messages, self.confirm_within, publish).await
    }
}

/// Sends the message to every group that wants it, and waits for their acknowledgements.
async fn publish_one(
    broker: &InProcessBroker,
    message: &Message,
    deadline: Instant,
) -> Result<(), PublishError> {
    let queues = broker.route(message).map_err(|group| {
        PublishError::transient(format!(
            "the group `{group}` of the in-process broker currently has no member for {}",
            message.metadata.event_type
        ))
    })?;
    let confirmed = try_join_all(queues.into_iter().map(async |queue| {
        let (queued, acknowledged) = QueuedMessage::new(message.clone());
        let sent = queue.send(queued).await;
        sent.map_err(|_| PublishError::transient("a consumer group left before the delivery"))?;
        // This sender must not keep a removed group alive.
        drop(queue);
        let acknowledged = acknowledged.await;
        acknowledged.map_err(|_| {
            PublishError::transient("a consumer group did not acknowledge the message")
        })
    }));
    tokio::time::timeout_at(deadline, confirmed)
        .await
        .map_err(|_| {
            PublishError::transient(format!(
                "a consumer group did not acknowledge within {:?}",
                broker.confirm_within
            ))
        })?
        .map(drop)
}
