//! A broker inside the process.

mod delivery;
mod group;
mod publish;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::mpsc;

use self::delivery::{Queue, QueuedMessage};
use self::group::Group;
use super::{BrokerError, Deliveries, Subscriber, Subscription};
use crate::domain::Message;
use crate::lock::lock;

const DEFAULT_CAPACITY: usize = 256;
/// Less than the relay's publish timeout, so that a slow group does not fail the whole call.
const DEFAULT_CONFIRM_WITHIN: Duration = Duration::from_secs(5);
const LONGEST_CONFIRM: Duration = Duration::from_secs(24 * 60 * 60);

/// A broker for services in one process.
///
/// It keeps messages in memory only. To lose none when the process dies,
/// [`publish`](super::Publisher::publish) confirms a message **only after every subscribed group has
/// acknowledged it**. If a group does not acknowledge it within
/// [`confirm_within`](Self::confirm_within), the relay retries it.
///
/// - Each group receives every message of the types that it subscribed to, by one of its members. A
///   message without a group is confirmed immediately, and a new group receives only later
///   messages. So `App` subscribes its consumers before it starts its relay.
/// - A group without members still exists: messages of all types fail as transient until a member joins again or the
///   group is [removed](Self::remove_group). So a consumer that restarts misses nothing, not even new event types.
/// - Queues are bounded, and a publisher waits for a slow consumer.
/// - Every group must acknowledge a message before the next one of its ordering key is delivered.
///
/// ```
/// use outbox_runtime::broker::{InProcessBroker, Subscriber, Subscription};
///
/// # tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(async {
/// let broker = InProcessBroker::new();
/// let deliveries = broker
///     .subscribe(Subscription::new("inventory", ["OrderPaid"]))
///     .await;
/// assert!(deliveries.is_ok());
/// # });
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct InProcessBroker {
    /// By name.
    groups: Arc<Mutex<BTreeMap<String, Group>>>,
    capacity: usize,
    confirm_within: Duration,
}

impl InProcessBroker {
    /// A broker without groups.
    pub fn new() -> Self {
        Self {
            groups: Arc::default(),
            capacity: DEFAULT_CAPACITY,
            confirm_within: DEFAULT_CONFIRM_WITHIN,
        }
    }

    /// Sets the size of each member's queue, in messages. Default: 256. Minimum: 1.
    pub fn capacity(mut self, messages: usize) -> Self {
        self.capacity = messages.max(1);
        self
    }

    /// Sets how long a call of [`publish`](super::Publisher::publish) waits for the acknowledgements.
    ///
    /// The relay retries messages that are not acknowledged in time. Keep the limit below the
    /// relay's publish timeout. Default: 5 s. Maximum: 24 h.
    pub fn confirm_within(mut self, limit: Duration) -> Self {
        self.confirm_within = limit.min(LONGEST_CONFIRM);
        self
    }

    /// Removes a group, so that publishing no longer waits for it. Its members stop receiving.
    pub fn remove_group(&self, name: &str) {
        lock(&self.groups).remove(name);
    }

    /// The queues of the groups that want the message.
    ///
    /// # Errors
    /// The name of a group that wants it and has no members.
    fn route(&self, message: &Message) -> Result<Vec<mpsc::Sender<QueuedMessage>>, String> {
        lock(&self.groups)
            .iter_mut()
            .filter(|(_, group)| group.wants(&message.metadata.event_type))
            .map(|(name, group)| group.route(message).ok_or_else(|| name.clone()))
            .collect()
    }
}

impl Default for InProcessBroker {
    fn default() -> Self {
        Self::new()
    }
}

#[async_trait]
impl Subscriber for InProcessBroker {
    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        let (sender, receiver) = mpsc::channel(self.capacity);
        let mut groups = lock(&self.groups);
        let group = groups.entry(subscription.group).or_default();
        group.join(subscription.event_types, sender);
        Ok(Box::new(Queue(receiver)))
    }
}

#[cfg(test)]
mod tests;
