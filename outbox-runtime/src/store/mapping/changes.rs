//! Turns the difference between two snapshots into writes of children. It has no I/O.
//!
//! The tables are written from the top. In each, deletes come before updates and inserts, so that a child can take a
//! unique value of a removed one. `changes/by_keys.rs` has the order for children that refer to each other.

mod by_keys;

use std::collections::{BTreeMap, HashMap, HashSet};

use super::facts::Facts;
use super::matching::Matches;
use super::snapshot::Snapshot;
use crate::store::commit::row_write::ChildAction;
use crate::store::{Backend, Values};

/// Maximum number of children in one write.
pub(super) const MAX_CHILDREN: usize = 256;

pub(super) enum Step {
    Write {
        part: usize,
        action: ChildAction,
        /// For each written column of the table, whether the write has it. Empty if it has none.
        columns: Vec<bool>,
        rows: Vec<Target>,
    },
    /// A statement can write each row only once, and does not see its own writes.
    EndStatement,
}

/// A row to write.
#[derive(Clone, Copy)]
pub(super) struct Target {
    /// Its index in the old snapshot, and its current position.
    pub(super) old: Option<(usize, i64)>,
    /// Its index in the new snapshot.
    pub(super) new: Option<usize>,
    /// The position that it gets.
    pub(super) position: i64,
}

pub(super) fn steps<DB: Backend>(
    facts: &Facts,
    old: &Snapshot<DB>,
    new: &Snapshot<DB>,
    matches: &[Matches],
) -> Vec<Step> {
    let mut plan = Plan {
        facts,
        old,
        new,
        matches,
        steps: Vec::new(),
    };
    if facts.foreign_keys.order.is_empty() {
        plan.in_order_of_fields();
    } else {
        plan.in_order_of_keys();
    }
    plan.steps
}

struct Plan<'a, DB: Values> {
    facts: &'a Facts,
    old: &'a Snapshot<DB>,
    new: &'a Snapshot<DB>,
    matches: &'a [Matches],
    steps: Vec<Step>,
}

impl<DB: Values> Plan<'_, DB> {
    fn in_order_of_fields(&mut self) {
        let former_owners = self.former_owners();
        let mut postponed = Vec::new();
        for (part, _) in self.facts.mapping.child_parts() {
            let (later, now): (Vec<_>, Vec<_>) = self
                .removed(part)
                .partition(|row| former_owners.contains(&(part, *row)));
            self.remove(part, now);
            self.update(part, &later, &|_| false);
            self.insert(part, self.matches[part].added());
            postponed.extend((!later.is_empty()).then_some((part, later)));
        }
        for (part, rows) in postponed {
            self.steps.push(Step::EndStatement);
            self.remove(part, rows);
        }
    }

    /// The removed rows, except those that are removed with their owners.
    fn removed(&self, part: usize) -> impl Iterator<Item = usize> {
        let owners = &self.matches[self.facts.mapping.child(part).owner];
        self.matches[part]
            .removed()
            .filter(move |row| owners.stays[self.old.parts[part].rows[*row].owner])
    }

    /// The old rows above an entity that has moved. They can be deleted only after its update.
    fn former_owners(&self) -> HashSet<(usize, usize)> {
        let mut owners = HashSet::new();
        for part in (1..self.matches.len()).filter(|part| self.facts.parts[*part].can_change_owner)
        {
            for (old, _) in self.matches[part]
                .pairs()
                .filter(|(old, new)| self.has_moved(part, *old, *new))
            {
                let (mut part, mut row) = (part, old);
                while part > 0 {
                    (part, row) = (
                        self.facts.mapping.child(part).owner,
                        self.old.parts[part].rows[row].owner,
                    );
                    owners.insert((part, row));
                }
            }
        }
        owners
    }

    /// The old index of a new row's owner.
    fn owner_of(&self, part: usize, new: usize) -> Option<usize> {
        self.matches[self.facts.mapping.child(part).owner].old_of
            [self.new.parts[part].rows[new].owner]
    }

    fn has_moved(&self, part: usize, old: usize, new: usize) -> bool {
        self.owner_of(part, new) != Some(self.old.parts[part].rows[old].owner)
    }

    fn target(&self, part: usize, old: Option<usize>, new: Option<usize>) -> Target {
        Target {
            old: old.map(|old| (old, self.old.parts[part].rows[old].position)),
            new,
            position: new.map_or(0, |new| self.new.parts[part].rows[new].position),
        }
    }

    fn write(&mut self, part: usize, action: ChildAction, columns: Vec<bool>, rows: Vec<Target>) {
        if !rows.is_empty() {
            self.steps.push(Step::Write {
                part,
                action,
                columns,
                rows,
            });
        }
    }

    fn remove(&mut self, part: usize, removed: Vec<usize>) {
        if removed.is_empty() {
            return;
        }
        let (mapping, old) = (self.facts.mapping, &self.old.parts[part]);
        let key = |row: usize| {
            Some((
                old.rows[row].owner,
                old.fingerprint(row)?,
                old.rows[row].position,
            ))
        };
        let kept: HashSet<_> = self.matches[part]
            .pairs()
            .filter_map(|(row, _)| key(row))
            .collect();
        let (mut rows, mut twins, mut seen) =
            (Vec::new(), BTreeMap::<_, Vec<_>>::new(), HashSet::new());
        for row in removed {
            let target = self.target(part, Some(row), None);
            match key(row) {
                Some(key) if kept.contains(&key) => twins.entry(key).or_default().push(target),
                Some(key) if !seen.insert(key) => {}
                _ => rows.push(target),
            }
        }
        if mapping.child(part).archive.is_none() {
            self.clear(part, mapping.below(part), &rows);
        }
        self.write(part, ChildAction::Remove, Vec::new(), rows);
        for rows in twins.into_values() {
            self.write(part, ChildAction::RemoveTwins, Vec::new(), rows);
        }
    }

    /// Deletes what belongs to `rows` in these parts, from the bottom, because a foreign key may have no cascade.
    fn clear(&mut self, part: usize, parts: std::ops::Range<usize>, rows: &[Target]) {
        for below in parts.rev() {
            self.write(
                part,
                ChildAction::Clear {
                    below,
                    archives: false,
                },
                Vec::new(),
                rows.to_vec(),
            );
            if self.facts.parts[below].has_triggers() {
                self.steps.push(Step::EndStatement);
            }
        }
    }

    /// Rows with the same changed columns share a write. Returns the writes of the fields of each new row that `waits`.
    fn update(
        &mut self,
        part: usize,
        removed_later: &[usize],
        waits: &dyn Fn(usize) -> bool,
    ) -> Vec<Step> {
        let mut waiting = Vec::new();
        let (old, new) = (&self.old.parts[part], &self.new.parts[part]);
        let (mut kinds, mut targets) = (Vec::new(), Vec::new());
        for (from, to) in self.matches[part].pairs() {
            let owner = self.has_moved(part, from, to);
            let position = old.rows[from].position != new.rows[to].position;
            let mut columns = self.matches[part].columns.get(&to).cloned();
            if let Some(columns) = columns.take_if(|_| !owner && waits(to)) {
                let action = ChildAction::Update {
                    owner,
                    position: false,
                };
                let rows = vec![self.target(part, Some(from), Some(to))];
                waiting.push(Step::Write {
                    part,
                    action,
                    columns,
                    rows,
                });
            }
            if owner || position || columns.is_some() {
                kinds.push((owner, columns.unwrap_or_default()));
                targets.push(self.target(part, Some(from), Some(to)));
            }
        }
        self.free_positions(part, &mut targets, removed_later);
        let mut steps = BTreeMap::new();
        for ((owner, columns), target) in kinds.into_iter().zip(targets) {
            let position = target
                .old
                .is_some_and(|(_, current)| current != target.position);
            let action = ChildAction::Update { owner, position };
            let index = *steps
                .entry((owner, position, columns.clone()))
                .or_insert(self.steps.len());
            match self.steps.get_mut(index) {
                Some(Step::Write { rows, .. }) => rows.push(target),
                _ => self.write(part, action, columns, vec![target]),
            }
        }
        waiting
    }

    /// Moves rows whose position another one takes to unused positions. A unique index would refuse the update otherwise,
    /// and a later write of values would find two rows.
    fn free_positions(&mut self, part: usize, targets: &mut [Target], removed_later: &[usize]) {
        let child = self.facts.mapping.child(part);
        let has_several_writes = child.has_fingerprints()
            && (targets.len() > MAX_CHILDREN || !self.matches[part].columns.is_empty());
        if child.position.is_none()
            || !(self.facts.parts[part].has_unique_positions || has_several_writes)
        {
            return;
        }
        let (old, new) = (&self.old.parts[part].rows, &self.new.parts[part].rows);
        let place = |target: &Target| {
            Some((
                (self.owner_of(part, target.new?)?, target.position),
                target.old,
            ))
        };
        let takers: HashMap<_, _> = targets.iter().filter_map(place).collect();
        let mut free = old
            .iter()
            .chain(new)
            .fold(0, |top, row| row.position.max(top));
        let mut moves = Vec::new();
        let mut move_away = |row: usize| {
            free = free.saturating_add(1);
            moves.push(Target {
                position: free,
                ..self.target(part, Some(row), None)
            });
            free
        };
        for (row, position) in targets.iter_mut().filter_map(|target| target.old.as_mut()) {
            if takers
                .get(&(old[*row].owner, *position))
                .is_some_and(|taker| *taker != Some((*row, *position)))
            {
                *position = move_away(*row);
            }
        }
        for row in removed_later {
            move_away(*row);
        }
        if !moves.is_empty() {
            self.write(
                part,
                ChildAction::Update {
                    owner: false,
                    position: true,
                },
                Vec::new(),
                moves,
            );
            self.steps.push(Step::EndStatement);
        }
    }

    fn insert(&mut self, part: usize, added: impl Iterator<Item = usize>) {
        let rows = Vec::from_iter(added.map(|new| self.target(part, None, Some(new))));
        if rows.is_empty() {
            return;
        }
        let mapping = self.facts.mapping;
        let columns = vec![true; mapping.table(part).columns.written.len()];
        if self.facts.parts[part].restore_key.is_none() {
            self.write(part, ChildAction::Insert, columns, rows);
        } else {
            // A restored entity must not get its former children back.
            for below in mapping.fields_of(part) {
                match mapping.child(below).archive {
                    Some(_) => self.write(
                        part,
                        ChildAction::Clear {
                            below,
                            archives: true,
                        },
                        Vec::new(),
                        rows.clone(),
                    ),
                    None => self.clear(part, below..mapping.below(below).end, &rows),
                }
            }
            let may_restore_removed =
                !mapping.child(part).has_ids() && self.matches[part].stays.contains(&false);
            if may_restore_removed || !mapping.below(part).is_empty() {
                self.steps.push(Step::EndStatement);
            }
            self.write(part, ChildAction::Insert, columns.clone(), rows.clone());
            self.write(part, ChildAction::Restore, columns, rows);
        }
        if self.facts.is_read_by_children(part) {
            self.steps.push(Step::EndStatement);
        }
    }
}
