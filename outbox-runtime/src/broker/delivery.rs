use std::fmt;
use std::sync::Arc;

use async_trait::async_trait;
use time::OffsetDateTime;

use super::audience::Audience;
use super::error::BrokerError;
use super::stream_offset::StreamOffset;
use crate::domain::Message;

/// A message from a broker. It must be acknowledged.
///
/// Dropping a delivery requests redelivery, so a panic or a cancelled task never loses a message.
///
/// ```
/// use outbox_runtime::broker::{BrokerError, Subscriber, Subscription};
///
/// async fn print_one(broker: &dyn Subscriber) -> Result<(), BrokerError> {
///     let subscription = Subscription::new("printer", ["OrderPaid"]);
///     let mut deliveries = broker.subscribe(subscription).await?;
///     if let Some(delivery) = deliveries.next().await? {
///         println!("{}", delivery.message.payload);
///         delivery.ack().await?;
///     }
///     Ok(())
/// }
/// ```
pub struct Delivery {
    /// The message.
    pub message: Message,
    /// When the message was published, by the clock of the broker or the publisher. `None` if unknown.
    ///
    /// It must be the same in each delivery of a message. The consumer needs it to detect a
    /// [replay](crate::incidents::IncidentKind::Replay), and for the metric `outbox_inbox_published_to_handled_seconds`.
    pub published_at: Option<OffsetDateTime>,
    /// Why the message could not be decoded. `None` if it could.
    ///
    /// `message` then preserves what was received, with a derived id. The consumer stores it as a dead
    /// letter without a consumer name, and acknowledges it, so that it does not block other messages.
    pub decode_error: Option<String>,
    /// Acknowledges the message at the broker.
    pub answer: Box<dyn Acknowledge>,
}

impl Delivery {
    /// Creates the delivery of a decoded message. `answer` acknowledges it at the broker.
    pub fn new(message: Message, answer: impl Acknowledge + 'static) -> Self {
        Self {
            message,
            published_at: None,
            decode_error: None,
            answer: Box::new(answer),
        }
    }

    /// Acknowledges the message.
    ///
    /// # Errors
    /// [`BrokerError`] if that failed. The broker redelivers the message, and the inbox recognises the
    /// duplicate.
    ///
    /// # Cancel safety
    /// After a cancelled call, the message may or may not be acknowledged.
    pub async fn ack(self) -> Result<(), BrokerError> {
        self.answer.ack().await
    }
}

/// Shows the message without its payload.
impl fmt::Debug for Delivery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Delivery")
            .field("message", &self.message)
            .field("decode_error", &self.decode_error)
            .finish_non_exhaustive()
    }
}

/// Acknowledges one message at the broker. Adapters implement it.
///
/// If it is dropped without an acknowledgement, the broker must redeliver the message, at the latest
/// when the subscription ends.
///
/// [`Deliveries`](super::Deliveries) has an example.
#[async_trait]
pub trait Acknowledge: Send {
    /// Acknowledges the message.
    ///
    /// # Errors
    /// [`BrokerError`] if that failed.
    async fn ack(self: Box<Self>) -> Result<(), BrokerError>;

    /// The place of the message at the broker. Default: `None`, which treats the subscription as one stream in the
    /// order of [`Delivery::published_at`].
    fn stream_offset(&self) -> Option<&StreamOffset> {
        None
    }

    /// Whether the broker may drop the message if it is redelivered a few more times. Default: `false`.
    ///
    /// The consumer parks such a message before it calls a handler, so that a crash can't lose it.
    fn is_near_delivery_limit(&self) -> bool {
        false
    }

    /// Which consumers get the message, if not all. It is not public API.
    #[doc(hidden)]
    fn __audience(&self) -> Option<&Arc<Audience>> {
        None
    }
}
