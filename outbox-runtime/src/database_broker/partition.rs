//! The progress of a reader in one partition. It has no I/O.
//!
//! Handlers finish their events in any order, and an event with a lower id can still commit. So the id of the last
//! acknowledged event is no safe position. The position ends before the first event that is unacknowledged or missing.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;

use super::feed::{Feed, Phase, Role};
use super::limits::ACTIVE_FOR;
use crate::log_reader::{Cursor, Cursors, Memory, Shards};
use crate::store::{PartitionRow, Progress, shards_of};

/// A consumer joins its group when it has reached a position that is at most this old. The group repeats the events since
/// then.
const MAX_OVERLAP: Duration = Duration::from_secs(1);

/// Dropping it ends the subscription.
pub(super) struct Partition {
    pub(super) feed: Arc<Feed>,
    pub(super) progress: Progress,
    /// The [`total`] of the stored progress.
    stored_total: i64,
    /// Its cursor, while it has too many events in memory.
    suspended: Option<Cursor>,
    /// The position that a consumer must reach to join its group, and since when.
    pub(super) target: Option<(i64, Instant)>,
    pub(super) opened_at: Instant,
}

/// The sum of all positions.
fn total(progress: &Progress) -> i64 {
    let ahead = progress.ahead.as_ref();
    ahead.map_or(progress.position, |ahead| {
        ahead.positions().fold(0, i64::saturating_add)
    })
}

impl Partition {
    pub(super) fn open(feed: Arc<Feed>, row: &PartitionRow, shards: &mut Shards) -> Self {
        for shard in shards_of(row.partition).iter() {
            shards.add((shard, row.epoch, row.ahead.front).into());
        }
        {
            let mut state = feed.state();
            (state.epoch, state.position, state.has_gap) =
                (row.epoch, row.ahead.front, row.has_gap);
            state.ahead = row.ahead.clone();
        }
        feed.enter(Phase::Open);
        let progress = Progress {
            partition: row.partition,
            epoch: row.epoch,
            stored: row.position,
            position: row.position,
            ahead: row.ahead.is_apart().then(|| row.ahead.clone()),
            active_for: ACTIVE_FOR,
        };
        Self {
            feed,
            stored_total: total(&progress),
            progress,
            suspended: None,
            target: None,
            opened_at: Instant::now(),
        }
    }

    /// Moves the position up to the first gap or unacknowledged event. Returns the number of finished events, and whether
    /// the subscription is gone.
    pub(super) fn advance(&mut self, shards: &mut Shards, cursors: &Cursors) -> (usize, bool) {
        let mut state = self.feed.state();
        let result = (state.acknowledged.len(), state.is_closed);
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
        let position = state.position.max(lowest.flatten().unwrap_or_default());
        (state.position, state.ahead.front) = (position, position);
        state.ahead.raise_anchor(cursors.anchor());
        self.progress.position = state.ahead.lowest();
        if let Some(ahead) = &mut self.progress.ahead {
            ahead.clone_from(&state.ahead);
        }
        drop(state);
        if let Role::Behind(group, cohort) = &self.feed.wanted.role {
            let ahead = &mut group.state().ahead;
            ahead.raise_anchor(cursors.anchor());
            for (_, own) in ahead.behind.iter_mut().filter(|one| cohort.contains(one.0)) {
                *own = position;
            }
        }
        result
    }

    /// The number of ids by which the positions have moved since they were stored.
    pub(super) fn unstored(&self) -> i64 {
        total(&self.progress) - self.stored_total
    }

    pub(super) fn stored(&mut self, progress: &Progress) {
        (self.progress.stored, self.stored_total) = (progress.position, total(progress));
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

    /// Returns the epoch of its group if it is a history that has caught up. That raises the epoch, so it waits while the
    /// group has positions that would be lost.
    pub(super) fn catches_up(&mut self) -> Option<i64> {
        let Role::History(group) = &self.feed.wanted.role else {
            return None;
        };
        let group = group.state();
        let target = recent(&mut self.target, group.position);
        (self.progress.position >= target && !group.ahead.is_apart()).then_some(group.epoch)
    }
}

/// Returns a position that was current at most [`MAX_OVERLAP`] ago.
pub(super) fn recent(target: &mut Option<(i64, Instant)>, current: i64) -> i64 {
    target.take_if(|(_, at)| at.elapsed() > MAX_OVERLAP);
    target.get_or_insert((current, Instant::now())).0
}

impl Drop for Partition {
    fn drop(&mut self) {
        self.feed.enter(Phase::Ended);
    }
}
