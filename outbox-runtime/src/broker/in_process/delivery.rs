use std::sync::Weak;

use async_trait::async_trait;
use time::OffsetDateTime;
use tokio::sync::{mpsc, oneshot};

use super::Inner;
use crate::broker::ack_handle::AckHandle;
use crate::broker::{BrokerError, Deliveries, Delivery};
use crate::clock::Clock;
use crate::domain::Message;
use crate::lock::lock;

/// A message for one group.
pub(super) struct QueuedMessage {
    message: Message,
    published_at: OffsetDateTime,
    /// Dropped without a value if the group does not acknowledge the message.
    acknowledged: oneshot::Sender<()>,
}

impl QueuedMessage {
    /// Also returns the receiver of the acknowledgement.
    pub(super) fn new(message: Message) -> (Self, oneshot::Receiver<()>) {
        let (acknowledged, receiver) = oneshot::channel();
        let message = Self {
            message,
            published_at: Clock::system().now().into(),
            acknowledged,
        };
        (message, receiver)
    }
}

/// The messages for one member of a group.
pub(super) struct Queue {
    pub(super) messages: mpsc::Receiver<QueuedMessage>,
    pub(super) group: String,
    pub(super) broker: Weak<Inner>,
}

impl Drop for Queue {
    fn drop(&mut self) {
        if let Some(broker) = self.broker.upgrade()
            && let Some(group) = lock(&broker.groups).by_name.get_mut(&self.group)
        {
            self.messages.close();
            group.drop_departed();
        }
    }
}

#[async_trait]
impl Deliveries for Queue {
    async fn next(&mut self) -> Result<Option<Delivery>, BrokerError> {
        while let Some(queued) = self.messages.recv().await {
            let acknowledged = queued.acknowledged;
            // Otherwise the publish call was cancelled, and the relay will retry the message.
            if !acknowledged.is_closed() {
                let acknowledge = async move {
                    // It fails if the publish call is cancelled now, which has the same effect.
                    let _ = acknowledged.send(());
                    Ok(())
                };
                return Ok(Some(Delivery {
                    published_at: Some(queued.published_at),
                    ..Delivery::new(queued.message, AckHandle::new(acknowledge, || {}))
                }));
            }
        }
        Ok(None)
    }
}
