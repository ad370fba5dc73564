//! The progress of a reader in one partition. It has no I/O.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;

use super::feed::{Feed, Phase};
use super::limits::ACTIVE_FOR;
use crate::log_reader::{Cursor, Cursors, Memory, Shards};
use crate::store::{PartitionRow, Progress, shards_of};

/// A history ends when it has reached the position that its group had at most this long ago. The group repeats the
/// events since then.
const MAX_OVERLAP: Duration = Duration::from_secs(1);

/// Dropping it ends the subscription.
pub(super) struct Partition {
    pub(super) feed: Arc<Feed>,
    pub(super) progress: Progress,
    /// Its cursor, while it has too many events in memory.
    suspended: Option<Cursor>,
    /// For a history: the position of its group, and when it had it.
    target: Option<(i64, Instant)>,
}

impl Partition {
    pub(super) fn open(feed: Arc<Feed>, row: &PartitionRow, shards: &mut Shards) -> Self {
        for shard in shards_of(row.partition).iter() {
            shards.add((shard, row.epoch, row.position).into());
        }
        {
            let mut state = feed.state();
            (state.epoch, state.position, state.has_gap) = (row.epoch, row.position, row.has_gap);
        }
        feed.enter(Phase::Open);
        Self {
            feed,
            progress: Progress {
                partition: row.partition,
                epoch: row.epoch,
                stored: row.position,
                position: row.position,
                active_for: ACTIVE_FOR,
            },
            suspended: None,
            target: None,
        }
    }

    /// Moves the position up to the first gap or unacknowledged event. Returns whether the subscription is gone.
    pub(super) fn advance(&mut self, shards: &mut Shards, cursors: &Cursors) -> bool {
        let mut state = self.feed.state();
        for (shard, id) in state.acknowledged.drain(..) {
            shards.finished(shard, self.progress.epoch, id);
        }
        let position = |shard| {
            let read = match &self.suspended {
                Some(cursor) => cursor.settled(shard),
                None => cursors.settled(shard)?,
            };
            shards.position(shard, read)
        };
        let lowest = shards_of(self.progress.partition)
            .iter()
            .map(position)
            .min();
        state.position = state.position.max(lowest.flatten().unwrap_or_default());
        self.progress.position = state.position;
        state.is_closed
    }

    /// Leaves the shared cursor while it holds half of the memory, so that the other partitions continue. It must not be
    /// called during a read. Returns whether it has returned, and must catch up.
    pub(super) fn divide_memory(
        &mut self,
        cursors: &mut Cursors,
        most: Memory,
        is_alone: bool,
    ) -> bool {
        let held = self.feed.state().held();
        let exceeds = |part| held.messages > most.messages / part || held.bytes > most.bytes / part;
        if let Some(cursor) = self.suspended.take_if(|_| is_alone || !exceeds(8)) {
            cursors.insert(cursor);
            return true;
        }
        if self.suspended.is_none() && !is_alone && exceeds(2) {
            self.suspended = cursors.split_off(shards_of(self.progress.partition));
        }
        false
    }

    /// Returns the epoch of its group if it is a history that has caught up.
    pub(super) fn catches_up(&mut self) -> Option<i64> {
        let group = self.feed.wanted.group.as_ref()?.state();
        self.target.take_if(|(_, at)| at.elapsed() > MAX_OVERLAP);
        let (target, _) = *self.target.get_or_insert((group.position, Instant::now()));
        (self.progress.position >= target).then_some(group.epoch)
    }
}

impl Drop for Partition {
    fn drop(&mut self) {
        self.feed.enter(Phase::Ended);
    }
}
