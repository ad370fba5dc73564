//! The order of writes for children that refer to each other, or share a table:
//!
//! 1. deletes, from the referring tables to the referenced ones
//! 2. updates and inserts, in the opposite direction
//! 3. the deletes of rows to which a row may have referred until its update

use std::cmp::Reverse;
use std::collections::HashSet;

use super::{MAX_CHILDREN, Plan, Step};
use crate::store::commit::row_write::ChildAction;
use crate::store::mapping::foreign_keys::ForeignKey;
use crate::store::{Backend, StoredIndex};

/// The part and the index of some old rows.
type OldRows = HashSet<(usize, usize)>;

impl<DB: Backend> Plan<'_, DB> {
    pub(super) fn in_order_of_keys(&mut self) {
        let (mapping, keys) = (self.facts.mapping, &self.facts.foreign_keys);
        if DB::ONE_STATEMENT
            && mapping
                .children
                .iter()
                .all(|child| child.discriminators.is_empty())
        {
            // Keys are checked at the end of a statement, so a single one also satisfies cycles.
            self.in_order_of_fields();
            if self
                .steps
                .iter()
                .all(|step| matches!(step, Step::Write { rows, .. } if rows.len() <= MAX_CHILDREN))
            {
                return;
            }
            self.steps.clear();
        }
        let postponed = self.postponed();
        self.remove_all(|row| !postponed.contains(row));
        for &part in &keys.order {
            let (new, matches) = (&self.new.parts[part], &self.matches[part]);
            let later = Vec::from_iter(
                self.removed(part)
                    .filter(|row| postponed.contains(&(part, *row))),
            );
            let referenced = keys.referenced_rows(part, new);
            let needs_insert = |row: usize| {
                referenced
                    .get(row)
                    .into_iter()
                    .flatten()
                    .any(|other| matches.old_of[*other].is_none())
            };
            let waiting = self.update(part, &later, &needs_insert);
            let mut added = Vec::from_iter(matches.added());
            // A counter can store the order of the inserts, so it changes only if it must.
            let is_early = |row: &usize| {
                referenced
                    .get(*row)
                    .into_iter()
                    .flatten()
                    .any(|other| other > row && matches.old_of[*other].is_none())
            };
            if added.iter().any(is_early) && mapping.child(part).has_ids() {
                added = keys.levels(part, new, added).concat();
            }
            self.insert(part, added.into_iter());
            self.steps
                .extend((!waiting.is_empty()).then_some(Step::EndStatement));
            self.steps.extend(waiting);
        }
        let end = self.steps.len();
        self.remove_all(|row| postponed.contains(row));
        if self.steps.len() > end {
            self.steps.insert(end, Step::EndStatement);
        }
    }

    fn remove_all(&mut self, is_selected: impl Fn(&(usize, usize)) -> bool) {
        let (keys, start) = (&self.facts.foreign_keys, self.steps.len());
        for &part in &keys.order {
            let rows = self
                .removed(part)
                .filter(|row| is_selected(&(part, *row)))
                .collect();
            for level in keys
                .levels(part, &self.old.parts[part], rows)
                .into_iter()
                .rev()
            {
                self.remove(part, level);
            }
        }
        // The end of a statement stays behind its write.
        let mut table = 0;
        let mut ranked = Vec::from_iter(self.steps.drain(start..).map(|step| {
            table = match step {
                Step::Write {
                    action: ChildAction::Clear { below, .. },
                    ..
                } => below,
                Step::Write { part, .. } => part,
                Step::EndStatement => table,
            };
            (keys.order.iter().position(|part| *part == table), step)
        }));
        ranked.sort_by_key(|(rank, _)| Reverse(*rank));
        self.steps.extend(ranked.into_iter().map(|(_, step)| step));
    }

    /// The rows that can be deleted only after the updates.
    ///
    /// It decides by tables, because a reference and its target can have Rust types with different encodings.
    fn postponed(&self) -> OldRows {
        let mapping = self.facts.mapping;
        let contains = |top: usize, part: usize| top == part || mapping.below(top).contains(&part);
        let mut rows = self.former_owners();
        rows.retain(|(part, row)| !self.matches[*part].stays[*row]);
        loop {
            let before = rows.len();
            for key in self
                .facts
                .foreign_keys
                .all
                .iter()
                .filter(|key| key.from > 0)
            {
                if !self.is_updated(key) && !rows.iter().any(|(part, _)| contains(*part, key.from))
                {
                    continue;
                }
                for (part, child) in mapping.child_parts() {
                    if contains(part, key.to) && child.has_ids() && child.archive.is_none() {
                        let replaced = self.replaced(part);
                        rows.extend(
                            self.removed(part)
                                .filter(|row| !replaced.contains(row))
                                .map(|row| (part, row)),
                        );
                    }
                }
            }
            if rows.len() == before {
                return rows;
            }
        }
    }

    fn is_updated(&self, key: &ForeignKey) -> bool {
        let columns = Vec::from_iter(key.columns.iter().map(|(own, _)| *own));
        let (old, new) = (&self.old.parts[key.from], &self.new.parts[key.from]);
        self.matches[key.from]
            .pairs()
            .any(|(from, to)| old.columns(from, &columns) != new.columns(to, &columns))
    }

    /// The removed rows that must be deleted first, because a unique value of them or of their children is used again.
    fn replaced(&self, part: usize) -> HashSet<usize> {
        let mut rows = HashSet::new();
        for index in self.facts.parts[part]
            .stored
            .indexes
            .iter()
            .flatten()
            .filter(|index| index.is_unique)
        {
            rows.extend(self.replaced_in(part, index));
        }
        for below in self.facts.mapping.fields_of(part) {
            rows.extend(
                self.replaced(below)
                    .into_iter()
                    .map(|row| self.old.parts[below].rows[row].owner),
            );
        }
        rows
    }

    /// Expressions and columns without a field count as equal, except for a lone generated key.
    fn replaced_in(&self, part: usize, index: &StoredIndex) -> Vec<usize> {
        let (child, matches) = (self.facts.mapping.child(part), &self.matches[part]);
        let has = |name: &str| {
            index
                .columns
                .iter()
                .any(|own| DB::is_same_column(own, name))
        };
        // `free_positions` moves the rows away.
        if child.position_column().is_some_and(has)
            || !child.inserted().any(|name| index.reads::<DB>(name))
        {
            return Vec::new();
        }
        let names = child.table.columns.inserted().enumerate();
        let columns =
            Vec::from_iter(names.filter_map(|(column, name)| has(name).then_some(column)));
        let has_owner = child.foreign_key().iter().all(|name| has(name));
        let (old, new) = (&self.old.parts[part], &self.new.parts[part]);
        let is_written = |row: &usize| {
            matches.old_of[*row].is_none_or(|from| {
                old.fields(from) != new.fields(*row) || self.has_moved(part, from, *row)
            })
        };
        let written = (0..new.rows.len()).filter(is_written);
        let taken: HashSet<_> = written
            .map(|row| {
                (
                    self.owner_of(part, row).filter(|_| has_owner),
                    new.columns(row, &columns),
                )
            })
            .collect();
        let is_taken = |row: &usize| {
            taken.contains(&(
                has_owner.then_some(old.rows[*row].owner),
                old.columns(*row, &columns),
            ))
        };
        matches.removed().filter(is_taken).collect()
    }
}
