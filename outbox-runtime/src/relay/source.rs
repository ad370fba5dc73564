use std::collections::BTreeMap;

use tokio::time::Instant;

use super::context::Context;
use super::debezium::ReplicationSlot;
use crate::domain::Shard;
use crate::log_reader::{Cursors, Shards};

/// Where the events that reach the broker come from.
///
/// With each source, the relay reads the outbox and stores positions. The source decides who publishes an event, and
/// when a position may pass it.
#[derive(Debug, Clone)]
pub(super) enum Source {
    /// The relay publishes the rows that it reads from the table.
    Table,
    /// Debezium publishes from the write-ahead log, and confirms the events to this slot.
    Debezium(ReplicationSlot),
}

impl Source {
    /// Whether the relay must publish the rows that it reads.
    pub(super) const fn is_published_by_relay(&self) -> bool {
        match self {
            Self::Table => true,
            Self::Debezium(_) => false,
        }
    }

    /// The highest position that the source allows for the shard.
    pub(super) fn max_position(&self, shard: Shard) -> i64 {
        match self {
            Self::Table => i64::MAX,
            Self::Debezium(slot) => slot.limit(shard),
        }
    }

    /// When the next [`update`](Self::update) is due, if the source needs any.
    pub(super) fn due(&self) -> Option<Instant> {
        match self {
            Self::Table => None,
            Self::Debezium(slot) => Some(slot.task.due()),
        }
    }

    /// Queries which events the source has confirmed, if that is due.
    pub(super) async fn update(&mut self, context: &Context, shards: &Shards, cursors: &Cursors) {
        match self {
            Self::Debezium(slot) if slot.task.is_due() => {
                let owned = shards.all().iter();
                let read: BTreeMap<_, _> = owned
                    .filter_map(|shard| Some((shard, cursors.settled(shard)?)))
                    .collect();
                slot.update(context, read).await;
            }
            Self::Table | Self::Debezium(_) => {}
        }
    }

    /// Forgets the confirmed ids, which may belong to other events.
    pub(super) fn forget(&mut self) {
        match self {
            Self::Table => {}
            Self::Debezium(slot) => slot.forget(),
        }
    }
}
