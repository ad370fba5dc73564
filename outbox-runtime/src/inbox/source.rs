//! The broker of a consumer. The other parts ask it instead of testing for a kind of broker.

use std::collections::BTreeSet;
use std::sync::Arc;

use crate::broker::group::{GroupInspector, GroupStorage};
use crate::broker::{DatabaseBroker, Subscriber};
use crate::store::Error;

/// Where a consumer gets its messages.
#[derive(Clone)]
pub(crate) struct Source {
    pub(super) subscriber: Arc<dyn Subscriber>,
}

impl Source {
    pub(crate) const fn new(subscriber: Arc<dyn Subscriber>) -> Self {
        Self { subscriber }
    }

    /// Where the positions of the group are stored. That decides how a subscription is opened.
    pub(super) fn positions(&self) -> GroupStorage<'_> {
        self.subscriber.__group_storage()
    }

    /// Adds the group to the outboxes that it reads directly.
    pub(super) async fn register(&self, group: &str) -> Result<(), Error> {
        match self.positions().database() {
            Some(broker) => broker.register(group).await,
            None => Ok(()),
        }
    }

    /// Reports to an in-process broker that the group has an inbox.
    pub(super) fn add_inbox(&self, group: &str) {
        if let Some(broker) = self.positions().in_process() {
            broker.add_inbox(group);
        }
    }

    /// Waits until the positions of ended subscriptions are stored.
    pub(super) async fn finish(&self) {
        if let Some(broker) = self.positions().database() {
            broker.finish().await;
        }
    }

    /// The broker, if it can deliver past events to a new consumer.
    pub(super) fn history(&self) -> Option<&DatabaseBroker> {
        self.positions().database()
    }

    /// The broker, if it shows the readers and the acknowledged messages of a group.
    pub(super) fn inspector(&self) -> Option<&dyn GroupInspector> {
        match self.positions() {
            GroupStorage::Broker(broker) => Some(broker),
            _ => None,
        }
    }

    /// The outboxes that have the positions: the address of each database, and the table. `None` if a broker has them.
    pub(super) fn outboxes(&self) -> Option<BTreeSet<(String, String)>> {
        self.positions().outboxes()
    }

    /// Whether the group reads the outbox at its own positions, instead of following those of the relay.
    pub(super) fn reads_outbox(&self) -> bool {
        self.positions().database().is_some()
    }

    /// Whether the end of a subscription is a request to subscribe again. Otherwise, it is a failure.
    pub(super) fn is_end_a_renewal(&self) -> bool {
        self.reads_outbox()
    }

    /// Whether unhandled events wait unpublished in the outbox, because the broker stores nothing.
    pub(super) fn has_backlog_in_outbox(&self) -> bool {
        self.positions().in_process().is_some()
    }
}
