//! The groups of a broker, and which of them must get a message. It has no I/O.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock, Weak};
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::Instant;

use super::delivery::QueuedMessage;
use super::group::Group;
use crate::domain::Message;

/// An app with new handlers waits for the lease of a crashed instance, on SQLite by default for a minute.
const MAX_START: Duration = Duration::from_secs(90);

/// Event types by group.
pub(crate) type GroupTypes = BTreeMap<String, BTreeSet<String>>;

/// The groups that the database of a relay has.
#[derive(Debug)]
pub(crate) struct StoredGroups {
    /// A group that has ended has no event types.
    pub(crate) event_types: GroupTypes,
    /// When the relay started.
    pub(crate) since: Instant,
    /// How long all messages wait for a group that starts or restarts, because it can have new event types.
    pub(crate) grace: Duration,
}

/// What a relay needs to know of its broker.
#[derive(Debug, Default)]
pub(crate) struct Presence {
    /// The groups that have members, or for which all messages wait.
    pub(crate) present: BTreeSet<String>,
    /// The groups with an inbox that have ever subscribed.
    pub(crate) inboxes: GroupTypes,
    /// The groups that the program has removed.
    pub(crate) removed: BTreeSet<String>,
    /// The groups whose handlers the program leaves to another process.
    pub(crate) elsewhere: BTreeSet<String>,
}

/// An app that has not subscribed yet. Messages wait until it is dropped, but only for the grace period unless its start
/// has begun.
#[derive(Debug)]
pub(crate) struct StartingApp(Arc<OnceLock<Instant>>);

impl StartingApp {
    pub(crate) fn begin(&self) {
        self.0.get_or_init(Instant::now);
    }
}

/// Why a message can't be sent.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Obstacle {
    /// A group is expected in a moment.
    Starting,
    /// The group is in memory, and has no member for the message.
    NoMember(String),
    /// Only the database has the group.
    Absent(String),
}

/// The name of a group, and the queue of one member.
pub(super) type Recipient = (String, mpsc::Sender<QueuedMessage>);

#[derive(Debug, Default)]
pub(super) struct Groups {
    pub(super) by_name: BTreeMap<String, Group>,
    /// Other groups can have a new name in each process, so they are not stored.
    pub(super) with_inbox: BTreeSet<String>,
    pub(super) removed: BTreeSet<String>,
    pub(super) elsewhere: BTreeSet<String>,
    starting: Vec<(Instant, Weak<OnceLock<Instant>>)>,
}

impl Groups {
    pub(super) fn expect_app(&mut self) -> StartingApp {
        let alive = Arc::default();
        self.starting.retain(|(_, app)| app.strong_count() > 0);
        self.starting.push((Instant::now(), Arc::downgrade(&alive)));
        StartingApp(alive)
    }

    pub(super) fn presence(&self, grace: Duration) -> Presence {
        let mut presence = Presence {
            removed: self.removed.clone(),
            elsewhere: self.elsewhere.clone(),
            ..Presence::default()
        };
        for (name, group) in &self.by_name {
            let has_inbox = self.with_inbox.contains(name);
            if has_inbox {
                presence
                    .inboxes
                    .insert(name.clone(), group.event_types.clone());
            }
            if !has_inbox || group.empty_for().is_none_or(|time| time < grace) {
                presence.present.insert(name.clone());
            }
        }
        presence
    }

    /// The recipients of a message. `stored` is `None` unless a relay publishes it.
    pub(super) fn route(
        &self,
        message: &Message,
        stored: Option<&StoredGroups>,
    ) -> Result<Vec<Recipient>, Obstacle> {
        let event_type = &message.metadata.event_type;
        if let Some(stored) = stored {
            self.require_stored(event_type, stored)?;
        }
        let mut recipients = Vec::new();
        for (name, group) in &self.by_name {
            let no_member = || Obstacle::NoMember(name.clone());
            let stored = stored.filter(|_| self.with_inbox.contains(name));
            match (group.empty_for(), stored) {
                (None, _) if !group.event_types.contains(event_type) => {}
                (None, _) => {
                    recipients.push((name.clone(), group.route(message).ok_or_else(no_member)?))
                }
                (Some(time), Some(stored)) if time < stored.grace => {
                    return Err(Obstacle::Starting);
                }
                (Some(_), Some(stored)) if stored.event_types.contains_key(name) => {}
                // The next member can have new event types.
                (Some(_), _) => return Err(no_member()),
            }
        }
        Ok(recipients)
    }

    fn require_stored(&self, event_type: &str, stored: &StoredGroups) -> Result<(), Obstacle> {
        let is_starting = |(since, app): &(Instant, Weak<OnceLock<Instant>>)| {
            app.upgrade().is_some_and(|begun| match begun.get() {
                Some(begun) => begun.elapsed() < MAX_START,
                None => stored.since.max(*since).elapsed() < stored.grace,
            })
        };
        if self.starting.iter().any(is_starting) {
            return Err(Obstacle::Starting);
        }
        for (name, event_types) in &stored.event_types {
            let absent_for = match self.by_name.get(name) {
                Some(group) => group.empty_for(),
                None if event_types.is_empty() || self.removed.contains(name) => None,
                None => Some(stored.since.elapsed()),
            };
            match absent_for {
                Some(time) if time < stored.grace => return Err(Obstacle::Starting),
                Some(_) if event_types.contains(event_type) => {
                    return Err(Obstacle::Absent(name.clone()));
                }
                _ => {}
            }
        }
        Ok(())
    }
}
