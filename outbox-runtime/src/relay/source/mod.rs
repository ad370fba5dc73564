//! Who takes the events from the outbox: the relay, Debezium, or consumers of the database broker.

pub(super) mod database;
pub(super) mod debezium;
pub(super) mod in_process;

use std::collections::BTreeMap;

use tokio::time::Instant;

use self::database::Subscriptions;
use self::debezium::ReplicationSlot;
use super::context::Context;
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
    /// Consumer groups read the table, and store their positions.
    Subscriptions(Subscriptions),
}

impl Source {
    /// The highest position that the source allows for the shard.
    pub(super) fn max_position(&self, shard: Shard) -> i64 {
        match self {
            Self::Table => i64::MAX,
            Self::Debezium(slot) => slot.limit(shard),
            Self::Subscriptions(groups) => groups.limit(shard),
        }
    }

    /// When the next [`update`](Self::update) is due, if the source needs any.
    pub(super) fn due(&self, shards: &Shards, cursors: &Cursors) -> Option<Instant> {
        match self {
            Self::Table => None,
            Self::Debezium(slot) => Some(slot.task.due()),
            Self::Subscriptions(groups) => (shards.len() > 0
                && groups.is_behind(read(shards, cursors)))
            .then(|| groups.task.due()),
        }
    }

    /// Queries which events the source has confirmed, if that is due.
    pub(super) async fn update(
        &mut self,
        context: &Context,
        shards: &mut Shards,
        cursors: &Cursors,
    ) {
        if self
            .due(shards, cursors)
            .is_none_or(|due| due > Instant::now())
        {
            return;
        }
        let read = BTreeMap::from_iter(read(shards, cursors));
        match self {
            Self::Table => {}
            Self::Debezium(slot) => slot.update(context, read).await,
            Self::Subscriptions(groups) => {
                groups.update(context, read).await;
                shards.add_changes(None);
            }
        }
    }

    /// Forgets the confirmed ids, which may belong to other events.
    pub(super) fn forget(&mut self) {
        match self {
            Self::Table => {}
            Self::Debezium(slot) => slot.forget(),
            Self::Subscriptions(groups) => groups.forget(),
        }
    }
}

/// The id up to which all events of each shard were read.
fn read(shards: &Shards, cursors: &Cursors) -> impl Iterator<Item = (Shard, i64)> {
    let owned = shards.all().iter();
    owned.filter_map(|shard| Some((shard, cursors.settled(shard)?)))
}
