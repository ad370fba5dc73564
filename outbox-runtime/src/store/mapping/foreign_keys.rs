//! The foreign keys between the tables of one aggregate, other than those of `parent`. It has no I/O.

use std::collections::HashMap;

use super::snapshot::Rows;
use super::{Facts, Table, TableMapping};
use crate::store::{Backend, StoredTable, Values};

#[derive(Debug)]
pub(super) struct ForeignKeys {
    pub(super) all: Vec<ForeignKey>,
    /// The parts of children, each after its owner and after those to which it refers. Empty if the order of the fields
    /// needs no change, because the children have neither such keys nor a shared table.
    pub(super) order: Vec<usize>,
}

#[derive(Debug)]
pub(super) struct ForeignKey {
    pub(super) from: usize,
    pub(super) to: usize,
    /// The columns that have fields, and those to which they refer, as indexes of [`Rows::columns`].
    pub(super) columns: Vec<(usize, Option<usize>)>,
    is_deferred: bool,
    /// Whether `to` needs `from` too, so that no order of the tables satisfies both.
    closes_cycle: bool,
}

impl ForeignKeys {
    pub(super) fn new<DB: Backend>(mapping: &TableMapping, tables: &[StoredTable]) -> Self {
        let mut all = find::<DB>(mapping, tables);
        // In a cycle, the keys that are checked at once and then the order of the fields have precedence.
        all.sort_by_key(|key| (key.is_deferred, key.to > key.from));
        let mut needs = vec![Vec::new()];
        needs.extend(mapping.children.iter().map(|child| vec![child.owner]));
        for key in all.iter_mut().filter(|key| key.from != key.to) {
            let mut needed = Vec::new();
            add_after_needed(key.to, &needs, &mut needed);
            key.closes_cycle = needed.contains(&key.from);
            if !key.closes_cycle {
                needs[key.from].push(key.to);
            }
        }
        let mut order = Vec::new();
        let has_common_table = mapping
            .children
            .iter()
            .any(|child| !child.discriminators.is_empty());
        if has_common_table || all.iter().any(|key| key.from > 0) {
            for part in 1..needs.len() {
                add_after_needed(part, &needs, &mut order);
            }
            order.retain(|part| *part > 0);
        }
        Self { all, order }
    }

    /// For each row, the rows of the same table to which it refers. Empty if the table has no such key.
    pub(super) fn referenced_rows<DB: Values>(
        &self,
        part: usize,
        rows: &Rows<DB>,
    ) -> Vec<Vec<usize>> {
        let (mut found, count) = (Vec::new(), rows.rows.len());
        for key in self
            .all
            .iter()
            .filter(|key| (key.from, key.to) == (part, part))
        {
            let pairs = key
                .columns
                .iter()
                .filter_map(|(from, to)| Some((*from, (*to)?)));
            let (from, to): (Vec<_>, Vec<_>) = pairs.unzip();
            if from.is_empty() {
                continue;
            }
            found.resize(count, Vec::new());
            // The values can be unique only within an owner, so its rows come first.
            let keys = |row: usize, columns: &[usize]| {
                [Some(rows.rows[row].owner), None].map(|owner| (owner, rows.columns(row, columns)))
            };
            let by_key: HashMap<_, _> = (0..count)
                .flat_map(|row| keys(row, &to).map(|key| (key, row)))
                .collect();
            for (row, found) in found.iter_mut().enumerate() {
                let other = keys(row, &from)
                    .iter()
                    .find_map(|key| by_key.get(key).copied());
                found.extend(other.filter(|other| *other != row));
            }
        }
        found
    }

    /// Splits the `selected` rows into levels that refer only to earlier ones. Cycles are in the last level.
    pub(super) fn levels<DB: Values>(
        &self,
        part: usize,
        rows: &Rows<DB>,
        mut selected: Vec<usize>,
    ) -> Vec<Vec<usize>> {
        let referenced = self.referenced_rows(part, rows);
        if referenced.is_empty() {
            return vec![selected];
        }
        let mut referrers: HashMap<_, _> = selected.iter().map(|row| (*row, Vec::new())).collect();
        let mut missing = vec![0_usize; referenced.len()];
        for &row in &selected {
            for other in &referenced[row] {
                if let Some(referrers) = referrers.get_mut(other) {
                    referrers.push(row);
                    missing[row] += 1;
                }
            }
        }
        let mut levels = Vec::new();
        let mut level = Vec::from_iter(selected.iter().copied().filter(|row| missing[*row] == 0));
        while !level.is_empty() {
            let mut next = Vec::new();
            for &row in level.iter().flat_map(|row| &referrers[row]) {
                missing[row] -= 1;
                next.extend((missing[row] == 0).then_some(row));
            }
            levels.push(std::mem::replace(&mut level, next));
        }
        selected.retain(|row| missing[*row] > 0);
        levels.extend((!selected.is_empty()).then_some(selected));
        levels
    }
}

impl Facts {
    /// Each table that is written before another one to which it refers, with that one.
    pub(crate) fn forward_references<DB: Backend>(&self) -> Vec<(&Table, &Table)> {
        // Keys are checked at the end of a statement.
        let is_one_statement = DB::ONE_STATEMENT
            && self.mapping.child_parts().all(|(part, child)| {
                let facts = &self.parts[part];
                !(self.is_read_by_children(child.owner)
                    || facts.has_unique_positions
                    || facts.has_triggers())
            });
        let keys = self
            .foreign_keys
            .all
            .iter()
            .filter(|key| key.closes_cycle && !key.is_deferred && !is_one_statement);
        let mut tables = Vec::from_iter(
            keys.map(|key| (self.mapping.table(key.from), self.mapping.table(key.to))),
        );
        tables.dedup_by(|a, b| a.0.is_same(b.0) && a.1.is_same(b.1));
        tables
    }
}

fn find<DB: Backend>(mapping: &TableMapping, tables: &[StoredTable]) -> Vec<ForeignKey> {
    let index = |part: usize, name: &str| {
        mapping
            .table(part)
            .columns
            .inserted()
            .position(|own| DB::is_same_column(own, name))
    };
    let mut all = Vec::new();
    for (from, stored) in tables.iter().enumerate() {
        let is_parent = |name: &str| {
            from > 0
                && mapping
                    .child(from)
                    .parent
                    .iter()
                    .any(|own| DB::is_same_column(own, name))
        };
        for key in stored.foreign_keys.chunk_by(|a, b| a.key == b.key) {
            for (to, child) in mapping.child_parts() {
                let is_of_owner = mapping.below(to).contains(&from)
                    && key.iter().all(|column| is_parent(&column.name));
                let is_other_field = from != to && child.table.is_same(mapping.table(from));
                if is_of_owner
                    || is_other_field
                    || !DB::is_same_column(&key[0].referenced_table, &child.table.name)
                {
                    continue;
                }
                let columns = key.iter().filter_map(|column| {
                    Some((
                        index(from, &column.name)?,
                        index(to, &column.referenced_column),
                    ))
                });
                all.push(ForeignKey {
                    from,
                    to,
                    columns: columns.collect(),
                    is_deferred: key[0].is_deferred,
                    closes_cycle: false,
                });
            }
        }
    }
    all
}

/// `needs` has no cycle.
fn add_after_needed(part: usize, needs: &[Vec<usize>], order: &mut Vec<usize>) {
    if !order.contains(&part) {
        for needed in &needs[part] {
            add_after_needed(*needed, needs, order);
        }
        order.push(part);
    }
}
