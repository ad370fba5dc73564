use std::sync::Arc;

use async_trait::async_trait;

use super::check::BrokerCheck;
use super::error::{BrokerError, PublishError};
use super::routing::Routing;
use crate::domain::Message;

/// Publishes messages to a broker.
///
/// A relay calls [`publish`](Self::publish) concurrently, but never with messages of the same ordering
/// key ([`Metadata::ordering_key`](crate::Metadata::ordering_key)). So an adapter only has to keep
/// the order within a call.
///
/// ```
/// use outbox_runtime::broker::{PublishError, Publisher};
/// use outbox_runtime::Message;
///
/// /// Writes each message's type to standard output.
/// struct Printer;
///
/// #[async_trait::async_trait]
/// impl Publisher for Printer {
///     async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
///         messages
///             .iter()
///             .map(|message| {
///                 println!("{}", message.metadata.event_type);
///                 Ok(())
///             })
///             .collect()
///     }
/// }
/// ```
#[async_trait]
pub trait Publisher: Send + Sync {
    /// Publishes messages. Returns one result for each, in the same order.
    ///
    /// `Ok` means that the broker has stored the message, or recognised it as a duplicate. If that is
    /// uncertain, the result is [`PublishError::Transient`], and the relay retries the message with the
    /// same id.
    ///
    /// Messages of an ordering key must reach the broker in the order of the slice. After one has failed,
    /// the later ones of its key must not be sent. Their result is [`PublishError::Withheld`]. After
    /// [`PublishError::NoSubscription`], the later ones are sent.
    ///
    /// # Errors
    /// Each error belongs to one message. A missing result and a panic count as failures.
    ///
    /// # Cancel safety
    /// The relay may cancel the call, after a timeout or at a shutdown. It then retries the
    /// messages.
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>>;

    /// Not public API.
    #[doc(hidden)]
    fn __in_process_destination(&self) -> Option<&super::InProcessBroker> {
        None
    }

    /// Not public API.
    #[doc(hidden)]
    fn __is_database(&self) -> bool {
        false
    }

    /// Where it publishes to. An [`App`](crate::App) stores it for the `outbox` command. Default: `None`.
    fn routing(&self) -> Option<Routing> {
        None
    }

    /// Like [`Subscriber::check`](super::Subscriber::check), for a service that only publishes. Default: no findings.
    ///
    /// # Errors
    /// [`BrokerError`] if the broker is unreachable or rejects the request.
    ///
    /// # Cancel safety
    /// The call only reads.
    async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
        Ok(BrokerCheck::default())
    }
}

#[async_trait]
impl<P: Publisher + ?Sized> Publisher for Arc<P> {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        (**self).publish(messages).await
    }

    fn routing(&self) -> Option<Routing> {
        (**self).routing()
    }

    fn __in_process_destination(&self) -> Option<&super::InProcessBroker> {
        (**self).__in_process_destination()
    }

    fn __is_database(&self) -> bool {
        (**self).__is_database()
    }

    async fn check_destination(&self) -> Result<BrokerCheck, BrokerError> {
        (**self).check_destination().await
    }
}
