//! Finds the children that a save must write.
//!
//! It compares encoded columns and not `PartialEq`, because entities are often equal if their ids are.

use std::any::Any;
use std::collections::{HashMap, HashSet};

use sqlx::error::BoxDynError;

use super::child::ChildList;
use super::output::Output;
use crate::store::Values;

/// The position of a child whose column is `NULL`.
pub(super) const NO_POSITION: i64 = i64::MIN;

/// The space that is reserved for the encoded columns of a child.
const USUAL_BYTES: usize = 64;

/// The children of one field at a load or a save. The aggregate's root keeps one for each such field.
pub(super) struct StoredList {
    /// The encoded columns of all children.
    bytes: Vec<u8>,
    rows: Vec<StoredRow>,
    /// From [`ChildList::copy_ids`].
    pub(super) ids: Box<dyn Any + Send + Sync>,
}

#[derive(Clone, Copy)]
struct StoredRow {
    /// Where its id begins, where its other columns begin, and where they end.
    offsets: [usize; 3],
    position: i64,
}

/// What to write, in the order of the fields. The numbers are indexes in the new list, except for `deleted`.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Changes {
    pub(super) deletes_all: bool,
    pub(super) deleted: Vec<usize>,
    /// Children whose position another one takes, each with a free position. A unique index that is not deferrable
    /// would refuse the update otherwise.
    pub(super) moved: Vec<(usize, i64)>,
    pub(super) updated: Vec<usize>,
    pub(super) inserted: Vec<usize>,
}

/// The indexes of two children with the same id.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct SameId(pub(super) usize, pub(super) usize);

impl StoredList {
    /// The list of a new aggregate.
    pub(super) fn empty() -> Self {
        Self {
            bytes: Vec::new(),
            rows: Vec::new(),
            ids: Box::new(()),
        }
    }

    /// Encodes the children. Also returns the first error; such a child counts as changed at the next save.
    pub(super) fn encode<DB: Values>(
        list: &dyn ChildList<DB>,
        positions: impl Iterator<Item = i64>,
    ) -> (Self, Option<BoxDynError>) {
        let (ids, mut error) = (list.copy_ids(), None);
        let mut bytes = Vec::with_capacity(list.count() * USUAL_BYTES);
        let encode = |(index, position)| {
            let start = bytes.len();
            let id = list.write_id_at(&*ids, index, &mut Output::Bytes(&mut bytes));
            let middle = bytes.len();
            let fields = list.write_fields_at(index, &mut Output::Bytes(&mut bytes));
            error = error.take().or(id.and(fields).err());
            StoredRow {
                offsets: [start, middle, bytes.len()],
                position,
            }
        };
        let rows = (0..list.count()).zip(positions).map(encode).collect();
        (Self { bytes, rows, ids }, error)
    }

    pub(super) fn position(&self, index: usize) -> i64 {
        self.rows.get(index).map_or(0, |row| row.position)
    }

    fn id(&self, row: &StoredRow) -> &[u8] {
        let [start, middle, _] = row.offsets;
        self.bytes.get(start..middle).unwrap_or_default()
    }

    fn fields(&self, row: &StoredRow) -> &[u8] {
        let [_, middle, end] = row.offsets;
        self.bytes.get(middle..end).unwrap_or_default()
    }

    /// Compares value objects. They have no identity, so all are replaced if one has changed.
    pub(super) fn compare_values(&self, new: &Self) -> Changes {
        if self.rows.len() == new.rows.len() && self.bytes == new.bytes {
            return Changes::default();
        }
        Changes {
            deletes_all: !self.rows.is_empty(),
            inserted: (0..new.rows.len()).collect(),
            ..Changes::default()
        }
    }

    /// Compares entities by their ids. If these and their order are the same, `new` gets the stored positions, which
    /// other programs may have numbered with gaps.
    pub(super) fn compare_entities(&self, new: &mut Self) -> Result<Changes, SameId> {
        let old_ids = self.rows.iter().map(|row| self.id(row));
        let are_numbered = self.rows.iter().all(|row| row.position != NO_POSITION);
        if are_numbered && old_ids.eq(new.rows.iter().map(|row| new.id(row))) {
            for (row, old) in new.rows.iter_mut().zip(&self.rows) {
                row.position = old.position;
            }
        }
        let mut indexes = HashMap::with_capacity(new.rows.len());
        for (index, row) in new.rows.iter().enumerate() {
            if let Some(first) = indexes.insert(new.id(row), (index, row)) {
                return Err(SameId(first.0, index));
            }
        }
        let mut changes = Changes::default();
        let mut moving = Vec::new();
        for (old_index, old) in self.rows.iter().enumerate() {
            let Some((index, row)) = indexes.remove(self.id(old)) else {
                changes.deleted.push(old_index);
                continue;
            };
            if row.position != old.position {
                moving.push((index, old.position, row.position));
            }
            if row.position != old.position || new.fields(row) != self.fields(old) {
                changes.updated.push(index);
            }
        }
        changes.inserted = indexes.into_values().map(|(index, _)| index).collect();
        changes.inserted.sort_unstable();
        let targets: HashSet<i64> = moving.iter().map(|(.., to)| *to).collect();
        let mut free =
            (self.rows.iter().chain(&new.rows)).fold(0, |top, row| row.position.max(top));
        for (index, ..) in moving.iter().filter(|(_, from, _)| targets.contains(from)) {
            free = free.saturating_add(1);
            changes.moved.push((*index, free));
        }
        Ok(changes)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    /// Children as id, value and position.
    fn list(children: &[(u8, u8, i64)]) -> StoredList {
        let row = |(n, child): (usize, &(u8, u8, i64))| StoredRow {
            offsets: [2 * n, 2 * n + 1, 2 * n + 2],
            position: child.2,
        };
        StoredList {
            bytes: children.iter().flat_map(|c| [c.0, c.1]).collect(),
            rows: children.iter().enumerate().map(row).collect(),
            ids: Box::new(()),
        }
    }

    fn random(rng: &mut fastrand::Rng, step: i64) -> Vec<(u8, u8, i64)> {
        let mut ids: Vec<u8> = (0..6).collect();
        rng.shuffle(&mut ids);
        ids.truncate(rng.usize(0..=6));
        let children = ids.into_iter().zip(0..);
        children
            .map(|(id, n)| (id, rng.u8(0..2), n * step))
            .collect()
    }

    #[test]
    fn the_changes_lead_to_the_new_list_and_never_repeat_a_position() {
        let mut rng = fastrand::Rng::with_seed(1);
        for _ in 0..5_000 {
            let step = rng.i64(1..3);
            let (old, new) = (random(&mut rng, step), random(&mut rng, 1));
            let mut stored = list(&new);
            let mut changes = list(&old).compare_entities(&mut stored).unwrap();
            let mut table: BTreeMap<_, _> = old.iter().map(|c| (c.0, (c.1, c.2))).collect();
            for index in &changes.deleted {
                assert!(new.iter().all(|child| child.0 != old[*index].0));
                table.remove(&old[*index].0);
            }
            // A database writes the rows of a statement in any order.
            rng.shuffle(&mut changes.updated);
            let written = changes.updated.iter().chain(&changes.inserted);
            let written = written.map(|index| (*index, stored.position(*index)));
            for (index, position) in changes.moved.iter().copied().chain(written) {
                let (id, value, _) = new[index];
                let before = table.insert(id, (value, position));
                assert_ne!(before, Some((value, position)), "an unchanged row");
                assert_eq!(before.is_none(), changes.inserted.contains(&index));
                assert_eq!(table.values().filter(|row| row.1 == position).count(), 1);
            }
            let mut rows: Vec<_> = table.into_iter().collect();
            rows.sort_by_key(|(_, row)| row.1);
            let rows = rows.into_iter().map(|(id, row)| (id, row.0));
            assert!(rows.eq(new.iter().map(|c| (c.0, c.1))), "{old:?} {new:?}");
        }
    }

    #[test]
    fn positions_with_gaps_stay_while_the_order_does() {
        let mut new = list(&[(1, 0, 0), (2, 9, 1)]);
        let changes = list(&[(1, 0, 10), (2, 0, 20)]).compare_entities(&mut new);
        assert_eq!(changes.unwrap().updated, [1]);
        assert_eq!(new.position(1), 20);
    }

    #[test]
    fn a_list_with_a_missing_position_is_numbered() {
        let mut new = list(&[(1, 9, 0), (2, 0, 1)]);
        let changes = list(&[(1, 0, NO_POSITION), (2, 0, 1)]).compare_entities(&mut new);
        assert_eq!(changes.unwrap().updated, [0]);
        assert_eq!(new.position(0), 0);
    }

    #[test]
    fn two_children_with_one_id_are_refused() {
        let mut new = list(&[(1, 0, 0), (2, 0, 1), (1, 1, 2)]);
        assert_eq!(list(&[]).compare_entities(&mut new), Err(SameId(0, 2)));
    }
}
