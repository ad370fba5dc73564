use std::collections::BTreeSet;
use std::num::NonZeroU16;
use std::sync::Arc;

use async_trait::async_trait;
use tokio::sync::Notify;

use super::check::BrokerCheck;
use super::delivery::Delivery;
use super::error::BrokerError;
use super::group::GroupStorage;

/// The group, event types and partition that a consumer subscribes to.
///
/// [`Delivery`] has an example.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Subscription {
    /// The consumer group. One member of each group receives a message.
    pub group: String,
    /// The event types.
    pub event_types: BTreeSet<String>,
    /// The partition to read, for brokers with [leased partitions](Subscriber::leased_partitions).
    /// `None`: all.
    pub partition: Option<u16>,
}

impl Subscription {
    /// Subscribes `group` to these event types.
    pub fn new(
        group: impl Into<String>,
        event_types: impl IntoIterator<Item = impl Into<String>>,
    ) -> Self {
        Self {
            group: group.into(),
            event_types: event_types.into_iter().map(Into::into).collect(),
            partition: None,
        }
    }

    /// The same subscription for one partition.
    #[must_use]
    pub fn of_partition(&self, partition: u16) -> Self {
        Self {
            partition: Some(partition),
            ..self.clone()
        }
    }
}

/// Opens subscriptions at a broker.
///
/// [`Delivery`] has an example.
#[async_trait]
pub trait Subscriber: Send + Sync {
    /// The number of partitions that the members of a group lease in their database. Default: `None`, if
    /// the broker assigns partitions to the members.
    ///
    /// With `None`, each member subscribes once. Otherwise it subscribes to each partition that it leases.
    /// They are numbered from 0, and all messages of an ordering key are in one. While a lease moves, two
    /// members may read the same partition for a short time. This causes duplicates, but keeps the order.
    fn leased_partitions(&self) -> Option<NonZeroU16> {
        None
    }

    /// Whether the broker can drop messages that are redelivered too often. Default: `false`.
    ///
    /// After a crash, the consumer then delays its handlers for 2 s, in which it parks the messages that are
    /// [near the limit](super::Acknowledge::is_near_delivery_limit).
    fn has_delivery_limit(&self) -> bool {
        false
    }

    /// Where the positions of groups are stored. It is not public API.
    #[doc(hidden)]
    fn __group_storage(&self) -> GroupStorage<'_> {
        GroupStorage::Unknown
    }

    /// Joins the group and starts to receive.
    ///
    /// Messages that the group has not acknowledged are redelivered, to this member or another.
    ///
    /// # Errors
    /// [`BrokerError`] if the broker is unreachable or rejects the subscription. The caller retries it.
    ///
    /// # Cancel safety
    /// A cancelled call leaves no member in the group.
    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError>;

    /// Counts the messages that the group has not yet received or acknowledged, over the partitions of the
    /// subscription. `None` if the number or the group is unknown, which is the default.
    ///
    /// The number can include other event types of the same topics. Foreign topics are not counted. The call only
    /// reads: it creates nothing, joins no group and takes no message.
    ///
    /// # Errors
    /// [`BrokerError`] if the broker is unreachable or rejects the request.
    ///
    /// # Cancel safety
    /// A cancelled call has no effect.
    async fn unread(&self, _subscription: &Subscription) -> Result<Option<u64>, BrokerError> {
        Ok(None)
    }

    /// Reads the broker's size limit, and finds settings that can lose messages. Default: no findings.
    ///
    /// # Errors
    /// [`BrokerError`] if the broker is unreachable or rejects the request.
    ///
    /// # Cancel safety
    /// The call only reads.
    async fn check(&self) -> Result<BrokerCheck, BrokerError> {
        Ok(BrokerCheck::default())
    }
}

/// The messages of one subscription.
///
/// ```
/// use outbox_runtime::Message;
/// use outbox_runtime::broker::{Acknowledge, BrokerError, Deliveries, Delivery};
/// use tokio::sync::mpsc;
///
/// /// A channel without redelivery, for a test.
/// struct Channel(mpsc::Receiver<Message>);
///
/// struct NoAnswer;
///
/// #[async_trait::async_trait]
/// impl Deliveries for Channel {
///     async fn next(&mut self) -> Result<Option<Delivery>, BrokerError> {
///         let message = self.0.recv().await;
///         Ok(message.map(|message| Delivery::new(message, NoAnswer)))
///     }
/// }
///
/// #[async_trait::async_trait]
/// impl Acknowledge for NoAnswer {
///     async fn ack(self: Box<Self>) -> Result<(), BrokerError> {
///         Ok(())
///     }
/// }
/// ```
#[async_trait]
pub trait Deliveries: Send {
    /// Waits for the next message. Returns `None` after the subscription has ended.
    ///
    /// The messages of an ordering key have the order of the broker. Several messages may be
    /// unacknowledged at the same time. Dropping the `Deliveries` leaves the group, and unacknowledged
    /// messages are redelivered.
    ///
    /// # Errors
    /// [`BrokerError`] if the subscription failed. The caller subscribes again.
    ///
    /// # Cancel safety
    /// A cancelled call loses no message.
    async fn next(&mut self) -> Result<Option<Delivery>, BrokerError>;

    /// Why the subscription currently receives only some messages or none, such as a lost connection or
    /// a missing topic. The consumer reports it in its health.
    fn problem(&self) -> Option<String> {
        None
    }

    /// Returns the removed messages that were detected since the last call. The consumer reports them in its health, its
    /// log and its metrics.
    fn take_gaps(&mut self) -> Vec<Gap> {
        Vec::new()
    }

    /// Notified when the broker has assigned partitions, because a member has joined or left. It is not public API.
    #[doc(hidden)]
    fn __rebalances(&self) -> Option<Arc<Notify>> {
        None
    }
}

/// Messages that the broker has removed before the consumer group received them.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Gap {
    /// The topic.
    pub topic: String,
    /// The partition. `None` if the topic has none.
    pub partition: Option<u32>,
    /// The number of messages of all types. `None` if it is unknown.
    pub messages: Option<u64>,
}

#[async_trait]
impl<S: Subscriber + ?Sized> Subscriber for Arc<S> {
    fn leased_partitions(&self) -> Option<NonZeroU16> {
        (**self).leased_partitions()
    }

    fn has_delivery_limit(&self) -> bool {
        (**self).has_delivery_limit()
    }

    fn __group_storage(&self) -> GroupStorage<'_> {
        (**self).__group_storage()
    }

    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        (**self).subscribe(subscription).await
    }

    async fn unread(&self, subscription: &Subscription) -> Result<Option<u64>, BrokerError> {
        (**self).unread(subscription).await
    }

    async fn check(&self) -> Result<BrokerCheck, BrokerError> {
        (**self).check().await
    }
}
