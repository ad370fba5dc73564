//! A broker inside the process.

mod delivery;
mod group;
mod groups;
mod publish;

use std::collections::BTreeSet;
use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Mutex, OnceLock};
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::{mpsc, watch};

use self::delivery::Queue;
use self::groups::Groups;
pub(crate) use self::groups::{GroupTypes, Presence, StartingApp, StoredGroups};
pub(crate) use self::publish::IN_RELAY;
use self::publish::Unconfirmed;
use super::group::GroupStorage;
use super::{BrokerError, Deliveries, Subscriber, Subscription};
use crate::lock::lock;

const DEFAULT_CAPACITY: usize = 256;
/// Less than the relay's publish timeout, so that a slow group does not fail the whole call.
const DEFAULT_CONFIRM_WITHIN: Duration = Duration::from_secs(5);
const LONGEST_CONFIRM: Duration = Duration::from_hours(24);

/// A broker for services in one process.
///
/// It keeps messages in memory only. To lose none when the process dies,
/// [`publish`](super::Publisher::publish) confirms a message **only after every subscribed group has
/// acknowledged it**.
///
/// - Each group receives every message of the types that it subscribed to, by one of its members. A
///   message without a group is confirmed immediately, and a new group receives only later messages.
/// - The relay stores the groups of [`App`](crate::App)s in its database. If its broker lacks one, it leaves the events
///   to an instance that has it. Without such an instance, the event types of that group wait, and the health names it.
///   For this, the relay must get the broker itself, not a publisher that wraps it.
/// - Other groups exist only in memory. While one has no members, messages of all types fail as transient, until a
///   member joins or the group is [removed](Self::remove_group).
/// - Queues are bounded, and the relay waits for a slow group.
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
    inner: Arc<Inner>,
    capacity: usize,
    confirm_within: Duration,
}

#[derive(Debug, Default)]
struct Inner {
    groups: Mutex<Groups>,
    unconfirmed: Mutex<Unconfirmed>,
    /// The outboxes whose relays publish here: the address of the database, and the table.
    sources: Mutex<BTreeSet<(String, String)>>,
    /// Signals that a member has joined, or that a group was removed.
    changes: AssertUnwindSafe<watch::Sender<()>>,
    wrapper_warning: OnceLock<()>,
}

impl InProcessBroker {
    /// A broker without groups.
    pub fn new() -> Self {
        Self {
            inner: Arc::default(),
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
    /// The relay's next call continues to wait, and sends no duplicate. It counts as a failure only if a group
    /// acknowledges nothing for this time; the group of an `App` has 5 minutes more. Keep the limit below the
    /// relay's publish timeout. Default: 5 s. Maximum: 24 h.
    pub fn confirm_within(mut self, limit: Duration) -> Self {
        self.confirm_within = limit.min(LONGEST_CONFIRM);
        self
    }

    /// Removes a group, so that publishing no longer waits for it. Its members stop receiving.
    pub fn remove_group(&self, name: &str) {
        self.change(|groups| {
            // A relay may have stored it.
            if groups.by_name.remove(name).is_none() || groups.with_inbox.contains(name) {
                groups.removed.insert(name.to_owned());
            }
        });
    }

    /// Marks a group that relays must store.
    pub(crate) fn add_inbox(&self, group: &str) {
        lock(&self.inner.groups).with_inbox.insert(group.to_owned());
    }

    /// Notes that another process has the consumers of a group, which may never have run.
    pub(crate) fn expect_elsewhere(&self, group: &str) {
        self.change(|groups| groups.elsewhere.extend([group.to_owned()]));
    }

    pub(crate) fn add_source(&self, source: (String, String)) {
        lock(&self.inner.sources).insert(source);
    }

    pub(crate) fn sources(&self) -> BTreeSet<(String, String)> {
        lock(&self.inner.sources).clone()
    }

    pub(crate) fn expect_app(&self) -> StartingApp {
        lock(&self.inner.groups).expect_app()
    }

    pub(crate) fn presence(&self, grace: Duration) -> Presence {
        lock(&self.inner.groups).presence(grace)
    }

    pub(crate) fn changes(&self) -> watch::Receiver<()> {
        self.inner.changes.subscribe()
    }

    fn change(&self, change: impl FnOnce(&mut Groups)) {
        change(&mut lock(&self.inner.groups));
        self.inner.changes.send_replace(());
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
        let (sender, messages) = mpsc::channel(self.capacity);
        let group = subscription.group;
        self.change(|groups| {
            groups.removed.remove(&group);
            let joined = groups.by_name.entry(group.clone()).or_default();
            joined.join(subscription.event_types, sender);
        });
        let broker = Arc::downgrade(&self.inner);
        Ok(Box::new(Queue {
            messages,
            group,
            broker,
        }))
    }

    fn __group_storage(&self) -> GroupStorage<'_> {
        GroupStorage::InProcess(self)
    }
}

#[cfg(test)]
mod tests;
