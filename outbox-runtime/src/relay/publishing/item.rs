//! An event in the relay's memory, and the key of its lane.

use std::sync::Arc;
use std::time::Duration;

use super::lanes::ByteSize;
use crate::domain::{Message, Shard};
use crate::store::{Unreadable, own_lane};

/// The ordering key of messages, with their shard.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(in crate::relay) struct Key {
    pub(in crate::relay) shard: Shard,
    pub(in crate::relay) lane: Arc<str>,
}

impl Key {
    pub(in crate::relay) fn new(shard: Shard, lane: impl Into<Arc<str>>) -> Self {
        let lane = lane.into();
        Self { shard, lane }
    }

    /// Returns the key for a row that is not a valid message: that of its aggregate, if it can be
    /// read.
    pub(in crate::relay) fn of_unreadable(shard: Shard, id: i64, row: &Unreadable) -> Self {
        match &row.aggregate {
            Some(aggregate) => Self::new(shard, aggregate.lane()),
            None => Self::alone(shard, id),
        }
    }

    /// Returns the key for a message that no other message waits for.
    pub(in crate::relay) fn alone(shard: Shard, id: i64) -> Self {
        Self::new(shard, own_lane(id))
    }
}

/// An event that the relay has read and not published yet.
#[derive(Debug)]
pub(in crate::relay) struct Item {
    pub(in crate::relay) id: i64,
    /// The epoch of its shard when it was read.
    pub(in crate::relay) epoch: i64,
    pub(in crate::relay) content: Result<Box<Message>, Box<Unreadable>>,
    /// The earlier attempts. Empty if the event was never parked.
    pub(in crate::relay) attempts: Attempts,
}

/// The earlier attempts of an event.
#[derive(Debug, Clone, Copy, Default)]
pub(in crate::relay) struct Attempts {
    /// Its id among the parked messages, if it was parked.
    pub(in crate::relay) parked_id: Option<i64>,
    /// The number of failed attempts.
    pub(in crate::relay) failed: u32,
    /// The time since the first of them.
    pub(in crate::relay) failing_for: Duration,
}

impl Item {
    /// The payload, if the row is a valid message.
    pub(in crate::relay) fn payload(&self) -> Option<&str> {
        self.content.as_ref().ok().map(|message| &*message.payload)
    }

    /// Whether an operator has republished the event.
    pub(in crate::relay) fn is_republished(&self) -> bool {
        let message = self.content.as_ref();
        message.is_ok_and(|message| message.metadata.republished_for().is_some())
    }

    /// The event type, if it could be read.
    pub(in crate::relay) fn event_type(&self) -> Option<&str> {
        match &self.content {
            Ok(message) => Some(&message.metadata.event_type),
            Err(unreadable) => unreadable.event_type.as_deref(),
        }
    }
}

impl ByteSize for Item {
    /// The size of payload and headers.
    fn bytes(&self) -> usize {
        self.content.as_ref().map_or(0, |message| message.bytes())
    }
}
