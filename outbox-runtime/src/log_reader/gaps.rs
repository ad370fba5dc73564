//! The ids that were missing in a read, and the transactions that could still write them.
//!
//! A transaction takes its id before it commits, so a higher id can be visible first. No position passes an open gap.

use std::collections::{BTreeMap, BTreeSet};

use super::ranges::Ranges;
use crate::domain::Shard;
use crate::store::{ShardSet, Snapshot, TransactionId, Writers};

/// A generation with more ranges than this is left out of reads if that is safe.
const MANY: usize = if cfg!(test) { 2 } else { 200 };

/// The ids that a cursor passed before their rows were visible.
///
/// Gaps of one read form a generation. It waits for the same transactions and is closed as a whole. For the proof, see
/// the [documentation of the module](super).
#[derive(Debug, Clone, Default)]
pub(crate) struct Gaps {
    generations: Vec<Generation>,
}

#[derive(Debug, Clone)]
struct Generation {
    ids: Ranges,
    /// The shards that still need the rows of the gap. Rows of other shards only close the gap.
    shards: ShardSet,
    /// The transactions that may still fill the gap; `None` before they were queried. After they have ended, one more
    /// read closes the gap.
    remaining: Option<Writers>,
    /// Whether a read has covered the ids since the last transaction left `remaining`. Until then, rows of transactions
    /// that have ended can be in the gap.
    is_read: bool,
}

impl Gaps {
    pub(super) fn is_empty(&self) -> bool {
        self.generations.is_empty()
    }

    /// The missing ids for the next read, and the transactions that may fill the others.
    ///
    /// A generation that waits for a long transaction can become large. It is left out while only open transactions
    /// with known numbers can fill it. [`SkippedGaps::are_still_open`] shows after the read whether that was safe.
    pub(super) fn ids(&self) -> (Ranges, SkippedGaps) {
        let mut ids = Ranges::default();
        let mut skipped = SkippedGaps::default();
        for generation in &self.generations {
            match generation.skippable() {
                Some(remaining) => skipped
                    .writers
                    .extend(remaining.values().map(|one| one.ids.clone())),
                None => ids.extend(&generation.ids),
            }
        }
        (ids, skipped)
    }

    /// All missing ids.
    pub(super) fn all_ids(&self) -> Ranges {
        let mut ids = Ranges::default();
        for generation in &self.generations {
            ids.extend(&generation.ids);
        }
        ids
    }

    /// Removes an id whose row was found by the last read. Returns whether its shard still needs
    /// the row.
    pub(super) fn found(&mut self, id: i64, shard: Shard) -> bool {
        let mut wanted = false;
        for generation in &mut self.generations {
            if generation.ids.remove(id) {
                wanted |= generation.shards.contains(shard);
            }
        }
        self.generations
            .retain(|generation| !generation.ids.is_empty());
        wanted
    }

    /// Adds the ids that a finished read passed.
    pub(super) fn open(&mut self, ids: Ranges, shards: ShardSet) {
        if !ids.is_empty() {
            self.generations.push(Generation {
                ids,
                shards,
                remaining: None,
                is_read: false,
            });
        }
    }

    /// Closes the gaps up to `covered` that can no longer be filled. Call it after a read that
    /// covered them and began after the last [`observe`](Self::observe).
    pub(super) fn settle(&mut self, covered: i64) {
        self.generations.retain_mut(|generation| {
            let is_covered = generation.ids.last().is_none_or(|last| last <= covered);
            generation.is_read |= is_covered && generation.remaining.is_some();
            !(generation.is_closed() && is_covered)
        });
    }

    /// Updates the gaps with the open transactions, which were queried after the last read.
    pub(super) fn observe(&mut self, writers: &Writers) {
        for generation in &mut self.generations {
            generation.observe(writers);
        }
        self.merge_generations();
    }

    /// The highest id up to which all rows of `shard` were read, if it has a gap.
    pub(super) fn settled(&self, shard: Shard) -> Option<i64> {
        self.generations
            .iter()
            .filter(|generation| generation.shards.contains(shard))
            .filter_map(|generation| generation.ids.first())
            .min()
            .map(|first| first - 1)
    }

    /// The lowest missing id.
    pub(super) fn first(&self) -> Option<i64> {
        let firsts = self
            .generations
            .iter()
            .filter_map(|generation| generation.ids.first());
        firsts.min()
    }

    /// Whether one more read closes a gap, without waiting for a transaction.
    pub(super) fn can_settle(&self) -> bool {
        self.generations.iter().any(Generation::is_closed)
    }

    /// Adds the gaps of another cursor.
    pub(super) fn merge(&mut self, other: Self) {
        self.generations.extend(other.generations);
        self.merge_generations();
    }

    /// Removes shards, which no longer need the missing rows.
    pub(super) fn drop_shards(&mut self, gone: ShardSet) {
        for generation in &mut self.generations {
            generation.shards = generation.shards.without(gone);
        }
        self.generations
            .retain(|generation| !generation.shards.is_empty());
    }

    /// Merges generations that wait for the same transactions, so that a transaction that stays open for hours leaves
    /// one generation and not one for each read.
    fn merge_generations(&mut self) {
        let mut merged: Vec<Generation> = Vec::with_capacity(self.generations.len());
        for generation in self.generations.drain(..) {
            match merged.iter_mut().find(|other| {
                (other.shards, other.is_read) == (generation.shards, generation.is_read)
                    && other.remaining == generation.remaining
            }) {
                Some(other) => other.ids.extend(&generation.ids),
                None => merged.push(generation),
            }
        }
        self.generations = merged;
    }
}

impl Generation {
    fn observe(&mut self, writers: &Writers) {
        let Some(remaining) = &mut self.remaining else {
            self.remaining = Some(writers.clone());
            return;
        };
        let mut may_be_renamed = false;
        remaining.retain(|name, writer| {
            if let Some(now) = writers.get(name) {
                self.is_read &= writer.ids.is_subset(&now.ids);
                writer.clone_from(now);
                return true;
            }
            self.is_read = false;
            may_be_renamed |= !writer.is_renamed;
            false
        });
        if may_be_renamed {
            let renamed = writers.iter().filter(|(_, writer)| writer.is_renamed);
            remaining.extend(renamed.map(|(name, writer)| (name.clone(), writer.clone())));
        }
    }

    /// Whether the gap can no longer be filled.
    fn is_closed(&self) -> bool {
        self.remaining.as_ref().is_some_and(BTreeMap::is_empty)
    }

    /// The transactions that may fill the gaps, if the gaps are many and all transactions have numbers.
    fn skippable(&self) -> Option<&Writers> {
        let remaining = self.remaining.as_ref()?;
        let known = !remaining.is_empty() && remaining.values().all(|one| !one.ids.is_empty());
        (self.is_read && known && self.ids.len() > MANY).then_some(remaining)
    }
}

/// The transactions that may fill the gaps that a read left out.
#[derive(Debug, Default)]
pub(crate) struct SkippedGaps {
    /// The numbers of each transaction.
    writers: BTreeSet<BTreeSet<TransactionId>>,
}

impl SkippedGaps {
    pub(super) fn is_empty(&self) -> bool {
        self.writers.is_empty()
    }

    /// Whether a read with this snapshot was allowed to leave out the gaps, because all these
    /// transactions were still open.
    pub(super) fn are_still_open(&self, snapshot: &dyn Snapshot) -> bool {
        let in_progress =
            |ids: &BTreeSet<TransactionId>| ids.iter().any(|&id| snapshot.is_in_progress(id));
        self.writers.iter().all(in_progress)
    }
}

#[cfg(test)]
mod tests;
