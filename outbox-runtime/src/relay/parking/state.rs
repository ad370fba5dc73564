//! The state of parking in memory. It changes without I/O.

use std::collections::{HashMap, HashSet};

use tokio::sync::watch;
use tokio::time::Instant;

use crate::log_reader::{PeriodicTask, SizeLimits};
use crate::relay::publishing::item::Key;
use crate::store::{EventToPark, FailedRetry, ParkedFailure, Signal, Signals};

/// The first and the largest number of rows that are stored in one transaction.
const FIRST_CHUNK: usize = 250;
const MAX_CHUNK: usize = 1000;

/// Parks messages that can't be published, and retries them.
#[derive(Debug)]
pub(in crate::relay) struct Parking {
    pub(in crate::relay) task: PeriodicTask,
    /// Signals that an operator changed parked messages.
    pub(in crate::relay) changes: watch::Receiver<u64>,
    /// Every lane with a message in the table or in `to_park`.
    pub(super) lanes: HashSet<Key>,
    /// Events that are still to be stored.
    pub(super) to_park: Vec<EventToPark>,
    /// The results of publishing parked lanes, which are still to be stored.
    pub(super) results: HashMap<Key, LaneResult>,
    /// The number of rows to store in one transaction, and to read of a lane. It shrinks after a failure, because a
    /// statement that took too long would do so again and again.
    pub(super) chunk: usize,
    pub(super) limits: SizeLimits,
    /// When the next lane that failed here is due. Other lanes are found by polling.
    pub(super) next_due: Option<Instant>,
    /// No retries start before, so that many lanes of an absent group don't keep the database busy.
    pub(super) waits_until: Instant,
    /// The last failure of a message that was parked.
    pub(super) last_failure: Option<String>,
}

/// The results of publishing a parked lane, which are still to be stored.
#[derive(Debug)]
pub(super) struct LaneResult {
    /// The epoch in which the shard is owned.
    pub(super) epoch: i64,
    /// The ids of the published events in the outbox.
    pub(super) published: Vec<i64>,
    /// The event after them, if it failed.
    pub(super) failed: Option<FailedRetry>,
}

/// The changes to store in one transaction.
pub(super) struct Chunk {
    /// The number of events to park.
    pub(super) rows: usize,
    /// The lanes whose results are stored.
    pub(super) lanes: Vec<Key>,
}

impl Parking {
    pub(in crate::relay) fn new(signals: &Signals) -> Self {
        Self {
            task: PeriodicTask::new("the relay can't park messages", Instant::now()),
            changes: signals.subscribe(Signal::Parked),
            lanes: HashSet::new(),
            to_park: Vec::new(),
            results: HashMap::new(),
            chunk: FIRST_CHUNK,
            limits: SizeLimits::default(),
            next_due: None,
            waits_until: Instant::now(),
            last_failure: None,
        }
    }

    /// Whether the lane is parked.
    pub(in crate::relay) fn holds(&self, key: &Key) -> bool {
        !self.lanes.is_empty() && self.lanes.contains(key)
    }

    /// Whether there is nothing to do. After a failure, only the next run clears the health.
    pub(in crate::relay) fn is_idle(&self) -> bool {
        self.lanes.is_empty() && self.is_stored() && !self.task.is_failing()
    }

    /// Whether all changes are stored.
    pub(in crate::relay) fn is_stored(&self) -> bool {
        self.to_park.is_empty() && self.results.is_empty()
    }

    /// The number of messages that are still to be stored.
    pub(in crate::relay) fn unstored(&self) -> usize {
        self.to_park.len()
    }

    /// Parks an event behind the others of its lane. `failure` is its failed attempt, if it was published.
    pub(in crate::relay) fn push(
        &mut self,
        key: &Key,
        epoch: i64,
        id: i64,
        failure: Option<ParkedFailure>,
    ) {
        self.to_park.push(EventToPark {
            id,
            shard: key.shard,
            epoch,
            lane: key.lane.to_string(),
            failure,
        });
        self.task.run_now();
    }

    /// Records that events of a parked lane were published.
    pub(in crate::relay) fn published(&mut self, key: &Key, accepted: &[(i64, i64)]) {
        if let Some(&(_, epoch)) = accepted.first() {
            let ids = accepted.iter().map(|&(id, _)| id);
            self.result(key, epoch).published.extend(ids);
            self.task.run_now();
        }
    }

    /// The result of a parked lane. An empty one removes the lane if it has no events.
    pub(super) fn result(&mut self, key: &Key, epoch: i64) -> &mut LaneResult {
        self.results
            .entry(key.clone())
            .or_insert_with(|| LaneResult {
                epoch,
                published: Vec::new(),
                failed: None,
            })
    }

    /// Returns what to store next. Results come after all events to park, because a lane is empty
    /// only when all its events are stored.
    pub(super) fn next_chunk(&self) -> Chunk {
        let rows = self.to_park.len().min(self.chunk);
        let mut lanes = Vec::new();
        if rows == self.to_park.len() {
            let mut size = 0;
            for (key, result) in &self.results {
                if size >= self.chunk {
                    break;
                }
                size += result.published.len() + 1;
                lanes.push(key.clone());
            }
        }
        Chunk { rows, lanes }
    }

    /// Removes a stored chunk, and the lanes that are now empty.
    pub(super) fn stored(&mut self, chunk: &Chunk, empty: &HashSet<String>) {
        self.to_park.drain(..chunk.rows);
        for key in &chunk.lanes {
            self.results.remove(key);
            if empty.contains(&*key.lane) {
                self.lanes.remove(key);
            }
        }
    }

    /// Doubles the size of chunks, after one was stored quickly.
    pub(super) fn grow_chunk(&mut self) {
        self.chunk = self.chunk.saturating_mul(2).min(MAX_CHUNK);
    }

    /// Reduces the size of chunks, after one failed and may have taken too long.
    pub(super) fn shrink_chunk(&mut self) {
        self.chunk = (self.chunk / 8).max(1);
    }
}

#[cfg(test)]
mod tests;
