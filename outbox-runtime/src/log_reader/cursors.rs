//! How far each shard has been read, and which ids below that are still missing.
//!
//! One "last id" would not do. A row with a lower id can commit later, and a shard that was just taken over starts at an older
//! position than the others. So each cursor has its gaps, and cursors merge when they meet.

use super::gaps::{Gaps, SkippedGaps};
use super::ranges::Ranges;
use crate::domain::Shard;
use crate::store::{Anchor, LogRead, LogRow, ShardSet};

/// A cursor on the outbox, for the shards that were read up to it.
#[derive(Debug, Clone)]
pub(crate) struct Cursor {
    pub(crate) shards: ShardSet,
    /// Every id up to here was read or is in `gaps`.
    pub(crate) read_up_to: i64,
    pub(crate) gaps: Gaps,
}

impl Cursor {
    /// The id up to which all events of one of its shards were read.
    pub(crate) fn settled(&self, shard: Shard) -> i64 {
        self.gaps.settled(shard).unwrap_or(self.read_up_to)
    }
}

/// The cursors on the outbox, lowest first.
///
/// Shards that were acquired together start at their position. When a cursor reaches the next one, they are merged. So
/// there is usually one.
#[derive(Debug, Default)]
pub(crate) struct Cursors {
    cursors: Vec<Cursor>,
    /// Counts the changes that invalidate a running read.
    changes: u64,
    /// The anchor at the highest id that a cursor has reached.
    anchor: Anchor,
}

/// The request for the next read of a cursor.
#[derive(Debug)]
pub(crate) struct ReadRange {
    pub(crate) after: i64,
    pub(crate) up_to: i64,
    pub(crate) gaps: Vec<(i64, i64)>,
    /// The transactions that may fill the gaps that the range leaves out.
    pub(crate) skipped: SkippedGaps,
    pub(crate) shards: ShardSet,
}

impl Cursors {
    pub(crate) fn len(&self) -> usize {
        self.cursors.len()
    }

    /// The number of changes of the cursors. The result of a read from before a change is invalid.
    pub(crate) const fn changes(&self) -> u64 {
        self.changes
    }

    pub(crate) const fn anchor(&self) -> Anchor {
        self.anchor
    }

    /// Replaces the anchor if this one is higher. Both must hold in one snapshot.
    pub(crate) const fn raise_anchor(&mut self, anchor: Anchor) {
        if anchor.up_to > self.anchor.up_to {
            self.anchor = anchor;
        }
    }

    /// Starts to read events of these shards after an id.
    pub(crate) fn add(&mut self, shards: ShardSet, after: i64) {
        if shards.is_empty() {
            return;
        }
        self.insert(Cursor {
            shards,
            read_up_to: after,
            gaps: Gaps::default(),
        });
    }

    /// Continues with a cursor.
    pub(crate) fn insert(&mut self, new: Cursor) {
        self.changes += 1;
        let index = (self.cursors).partition_point(|cursor| cursor.read_up_to < new.read_up_to);
        self.cursors.insert(index, new);
        self.merge();
    }

    /// Stops reading shards of one cursor. The result keeps their gaps, so no row is read twice when it is inserted.
    pub(crate) fn split_off(&mut self, shards: ShardSet) -> Option<Cursor> {
        let mut all = self.cursors.iter();
        let mut cursor = all
            .find(|one| shards.without(one.shards).is_empty())?
            .clone();
        cursor.gaps.drop_shards(cursor.shards.without(shards));
        cursor.shards = shards;
        self.drop_shards(shards);
        Some(cursor)
    }

    /// Stops reading events of these shards.
    pub(crate) fn drop_shards(&mut self, gone: ShardSet) {
        self.changes += 1;
        for cursor in &mut self.cursors {
            cursor.shards = cursor.shards.without(gone);
            cursor.gaps.drop_shards(gone);
        }
        self.cursors.retain(|cursor| !cursor.shards.is_empty());
    }

    /// The id up to which all events of the shard were read.
    pub(crate) fn settled(&self, shard: Shard) -> Option<i64> {
        let cursor = self
            .cursors
            .iter()
            .find(|cursor| cursor.shards.contains(shard))?;
        Some(cursor.settled(shard))
    }

    /// Whether an id is missing.
    pub(crate) fn has_gaps(&self) -> bool {
        self.cursors.iter().any(|cursor| !cursor.gaps.is_empty())
    }

    /// The lowest missing id.
    pub(crate) fn first_gap(&self) -> Option<i64> {
        let firsts = self.cursors.iter().filter_map(|cursor| cursor.gaps.first());
        firsts.min()
    }

    /// Whether one more read closes a gap.
    pub(crate) fn can_settle(&self) -> bool {
        self.cursors.iter().any(|cursor| cursor.gaps.can_settle())
    }

    pub(crate) fn gaps_mut(&mut self) -> impl Iterator<Item = &mut Gaps> {
        self.cursors.iter_mut().map(|cursor| &mut cursor.gaps)
    }

    /// The missing ids of all cursors.
    pub(crate) fn all_gaps(&self) -> Vec<(i64, i64)> {
        let mut ids = Ranges::default();
        for cursor in &self.cursors {
            ids.extend(&cursor.gaps.all_ids());
        }
        ids.iter().collect()
    }

    /// The next range of the cursor at `index`.
    pub(crate) fn next_range(&self, index: usize) -> Option<ReadRange> {
        let cursor = self.cursors.get(index)?;
        let next = self.cursors.get(index + 1);
        let (gaps, skipped) = cursor.gaps.ids();
        Some(ReadRange {
            after: cursor.read_up_to,
            up_to: next.map_or(i64::MAX, |next| next.read_up_to),
            gaps: gaps.iter().collect(),
            skipped,
            shards: cursor.shards,
        })
    }

    /// Adds the gaps that the range leaves out.
    pub(crate) fn include_all_gaps(&self, index: usize, range: &mut ReadRange) {
        if let Some(cursor) = self.cursors.get(index) {
            range.gaps = cursor.gaps.all_ids().iter().collect();
            range.skipped = SkippedGaps::default();
        }
    }

    /// Processes the rows of a read, which are in the order of ids and from one snapshot. Returns the new rows of the
    /// cursor's shards. If the read is cut, there may be more rows after the last id that it covered.
    ///
    /// With `in_id_order`, ids become visible in order, so a missing id stays missing.
    pub(crate) fn receive(
        &mut self,
        index: usize,
        range: &ReadRange,
        read: LogRead,
        in_id_order: bool,
    ) -> Vec<LogRow> {
        self.raise_anchor(read.anchor().unwrap_or_default());
        let Some(cursor) = self.cursors.get_mut(index) else {
            return Vec::new();
        };
        let LogRead {
            rows,
            is_cut,
            passed,
            ..
        } = read;
        let last = passed.as_ref().map(|passed| passed.last);
        let last = last.or(rows.last().map(|row| row.id));
        let covered = last.filter(|_| is_cut).unwrap_or(i64::MAX);
        let mut missing = Ranges::default();
        let mut new_rows = Vec::with_capacity(rows.len());
        for row in rows {
            let is_new = if row.id <= range.after {
                cursor.gaps.found(row.id, row.shard)
            } else {
                if passed.is_none() {
                    missing.insert(cursor.read_up_to + 1, row.id - 1);
                    cursor.read_up_to = row.id;
                }
                cursor.shards.contains(row.shard)
            };
            if is_new {
                new_rows.push(row);
            }
        }
        if let Some(passed) = passed {
            for (first, last) in passed.missing {
                missing.insert(first, last);
            }
            cursor.read_up_to = cursor.read_up_to.max(passed.last);
        }
        cursor.gaps.settle(covered);
        if !is_cut && range.up_to < i64::MAX {
            missing.insert(cursor.read_up_to + 1, range.up_to);
            cursor.read_up_to = range.up_to;
        }
        if !in_id_order {
            cursor.gaps.open(missing, cursor.shards);
        }
        self.merge();
        new_rows
    }

    /// Merges cursors that have reached each other.
    fn merge(&mut self) {
        self.cursors.dedup_by(|higher, lower| {
            let met = higher.read_up_to <= lower.read_up_to;
            if met {
                lower.shards = lower.shards.with(higher.shards);
                lower.gaps.merge(std::mem::take(&mut higher.gaps));
            }
            met
        });
    }
}

#[cfg(test)]
mod tests;
