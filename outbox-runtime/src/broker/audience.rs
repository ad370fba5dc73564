//! The part of the port for a broker that can serve the consumers of one group separately.
//!
//! Usually, each delivery is for all consumers of its event type, so all of them advance together. That fails for a
//! consumer that needs old events, and for one whose backlog would delay the others. `DatabaseBroker` therefore reads the
//! outbox several times. The inbox describes its consumers in a [`SubscribingInbox`], and each delivery comes back with an
//! [`Audience`]. The inbox needs to know nothing else about those readers.
#![allow(unreachable_pub, reason = "a hidden method of the port names a type")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use tokio_util::sync::CancellationToken;

use crate::policy::backlog::{EventCounts, Workloads};

/// The event types of each consumer that has not caught up with the history.
pub(crate) type Histories = BTreeMap<String, BTreeSet<String>>;

/// What an inbox adds to its subscription.
pub(crate) struct SubscribingInbox {
    /// Identifies its database.
    pub(crate) id: i64,
    pub(crate) histories: Histories,
    pub(crate) consumers: Arc<dyn Consumers>,
    /// The time for which events must wait to be a backlog.
    pub(crate) separate_after: Duration,
    /// The lanes and bytes that the inbox holds for all of its subscriptions.
    pub(crate) prefetch: (usize, usize),
    /// The broker cancels it if the audiences have changed. The inbox then drops the unfinished deliveries, and
    /// subscribes again.
    pub(crate) withdrawn: CancellationToken,
}

/// The consumers of all programs of a group, as an instance knows them now.
pub(crate) trait Consumers: Send + Sync {
    /// Whether a consumer of an event type meets a condition.
    fn any_of(&self, event_type: &str, condition: &dyn Fn(&str) -> bool) -> bool;

    fn is_saga(&self, consumer: &str) -> bool;

    /// Estimates what these events mean for each consumer that does not read the history.
    fn workloads(&self, waiting: &EventCounts) -> Workloads;
}

/// Which consumers of a group get a delivery.
#[derive(Debug, PartialEq, Eq)]
pub struct Audience {
    pub(crate) members: Members,
    /// Members that don't get this event, because they have started after it.
    pub(crate) skipping: BTreeSet<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Members {
    /// Only this consumer, which reads the history.
    History(String),
    /// Only these consumers, which have a backlog.
    Behind {
        consumers: Arc<BTreeSet<String>>,
        /// Whether one of them is a saga whose timeouts can't see its position, because that is in another service's
        /// outbox. The timeouts then wait for these deliveries.
        delays_timeouts: bool,
    },
    /// All other consumers.
    Group {
        /// `false` for those that have another reader in the delivery's partition. `true` for those that still read the
        /// history elsewhere, but have caught up here.
        has_joined: BTreeMap<String, bool>,
    },
}

impl Audience {
    /// `reads_history` is whether the consumer has not caught up everywhere. It decides for a consumer that is newer than
    /// the subscription.
    pub(crate) fn includes(&self, consumer: &str, reads_history: bool) -> bool {
        let is_member = match &self.members {
            Members::History(only) => only == consumer,
            Members::Behind { consumers, .. } => consumers.contains(consumer),
            Members::Group { has_joined } => {
                has_joined.get(consumer).copied().unwrap_or(!reads_history)
            }
        };
        is_member && !self.skipping.contains(consumer)
    }

    pub(crate) const fn is_history(&self) -> bool {
        matches!(self.members, Members::History(_))
    }

    /// The consumers, if they have a backlog. Their deliveries must not delay those of other audiences.
    pub(crate) const fn behind(&self) -> Option<&Arc<BTreeSet<String>>> {
        match &self.members {
            Members::Behind { consumers, .. } => Some(consumers),
            _ => None,
        }
    }

    /// Whether the timeouts of sagas must wait for its deliveries.
    pub(crate) const fn delays_timeouts(&self) -> bool {
        match self.members {
            Members::History(_) => false,
            Members::Behind {
                delays_timeouts, ..
            } => delays_timeouts,
            Members::Group { .. } => true,
        }
    }
}
