use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::Instant;

use super::delivery::QueuedMessage;
use crate::domain::Message;

/// A consumer group with its current members.
#[derive(Debug, Default)]
pub(super) struct Group {
    pub(super) event_types: BTreeSet<String>,
    members: Vec<Member>,
    /// When a member last left.
    pub(super) left_at: Option<Instant>,
    /// When a message was last acknowledged.
    pub(super) acknowledged_at: Option<Instant>,
}

#[derive(Debug)]
struct Member {
    event_types: BTreeSet<String>,
    queue: mpsc::Sender<QueuedMessage>,
}

impl Group {
    /// Adds a member. If the group is empty, its event types replace the former ones.
    pub(super) fn join(
        &mut self,
        event_types: BTreeSet<String>,
        queue: mpsc::Sender<QueuedMessage>,
    ) {
        if self.members.is_empty() {
            self.event_types.clone_from(&event_types);
        } else {
            self.event_types.extend(event_types.iter().cloned());
        }
        self.members.push(Member { event_types, queue });
    }

    /// The time since the last member has left. `None` if it has members.
    pub(super) fn empty_for(&self) -> Option<Duration> {
        let left_at = self.left_at.filter(|_| self.members.is_empty());
        left_at.map(|time| time.elapsed())
    }

    /// The queue of the member that gets the message. `None` if no member can get it.
    pub(super) fn route(&self, message: &Message) -> Option<mpsc::Sender<QueuedMessage>> {
        let event_type = &message.metadata.event_type;
        let takers = self.members.iter();
        let takers = takers.filter(|member| member.event_types.contains(event_type));
        let takers: Vec<_> = takers.collect();
        // A member gets all messages of a key, as long as the members stay the same.
        let chosen = hash(&message.metadata.ordering_key()).checked_rem(takers.len() as u64)?;
        takers
            .get(chosen as usize)
            .map(|member| member.queue.clone())
    }

    pub(super) fn drop_departed(&mut self) {
        self.left_at = Some(Instant::now());
        self.members.retain(|member| !member.queue.is_closed());
    }
}

fn hash(key: &(String, String)) -> u64 {
    let mut hasher = DefaultHasher::new();
    key.hash(&mut hasher);
    hasher.finish()
}
