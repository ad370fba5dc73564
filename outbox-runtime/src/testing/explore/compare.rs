//! Compares the results of two runs, whose generated ids differ.
//!
//! Leaving out such ids would hide a child under the wrong parent. So at first, each generated id can stand for each one
//! of its table in the other run. Then only the pairs stay whose rows are equal, until no pair is removed.

use std::collections::{BTreeMap, BTreeSet};

use super::outcome::{LeftOut, Outcome, Row};
use super::values::{Mask, uuids};
use crate::store::DumpedTable;

/// Of a larger plain table, only the number of rows is compared, because each row is compared with each other one.
const MAX_PLAIN_ROWS: usize = 200;

pub(super) struct Difference {
    pub(super) text: String,
    /// The table or the column. `None` for an observed value.
    pub(super) place: Option<String>,
}

pub(super) struct Comparison {
    mask: Mask,
    /// The id columns whose values differ between runs without a fault.
    random: BTreeSet<(DumpedTable, String)>,
}

/// For each generated id of one run, and each table that has it: the ids of the other run that can stand for it.
type Pairs<'a> = BTreeMap<&'a str, BTreeMap<&'a DumpedTable, BTreeSet<&'a str>>>;

impl Comparison {
    /// Learns from two runs without a fault which ids are generated.
    pub(super) fn new(first: &Outcome, second: &Outcome) -> Self {
        let all_uuids = |outcome: &Outcome| {
            let cells = outcome.tables.values().flatten().flat_map(Row::values);
            let texts = cells.chain(outcome.observed.values().flatten());
            BTreeSet::from_iter(texts.flat_map(|text| uuids(text)))
        };
        let mut random = BTreeSet::new();
        for table in first.tables.keys() {
            for column in &table.ids {
                let [a, b] = [first, second].map(|run| {
                    BTreeSet::from_iter(run.rows(table).iter().map(|row| row.get(column)))
                });
                if a != b {
                    random.insert((table.clone(), column.clone()));
                }
            }
        }
        let mask = Mask::new(&all_uuids(first) & &all_uuids(second));
        Self { mask, random }
    }

    /// The plain tables and columns that two runs without a fault leave out.
    pub(super) fn unstable(&self, first: &Outcome, second: &Outcome) -> LeftOut {
        let mut left_out = LeftOut::new();
        for (table, rows) in first.tables.iter().filter(|(table, _)| table.is_plain) {
            let is_mapped = |one: &DumpedTable| one.name == table.name && !one.is_plain;
            if rows.len() != second.rows(table).len() && !first.tables.keys().any(is_mapped) {
                left_out.insert(table.name.clone(), "differs without a fault");
                continue;
            }
            for column in &table.columns {
                let values = |run: &Outcome| {
                    let cells = run.rows(table).iter().filter_map(|row| row.get(column));
                    let mut values = Vec::from_iter(cells.map(|text| self.mask.apply(text)));
                    values.sort();
                    values
                };
                let name = format!("{}.{column}", table.name);
                if rows.len() > MAX_PLAIN_ROWS {
                    left_out.insert(name, "over 200 rows");
                } else if !table.ids.contains(column) && values(first) != values(second) {
                    left_out.insert(name, "differs without a fault");
                }
            }
        }
        left_out
    }

    /// Describes the first difference.
    pub(super) fn difference(&self, expected: &Outcome, actual: &Outcome) -> Option<Difference> {
        for name in expected.observed.keys().chain(actual.observed.keys()) {
            let [old, new] = [expected, actual].map(|run| match run.observed.get(name) {
                Some(values) => self.mask.apply(&values.join(", ")),
                None => "missing".to_owned(),
            });
            if old != new {
                let text = format!("`{name}` is {new} instead of {old}");
                return Some(Difference { text, place: None });
            }
        }
        let tables = BTreeSet::from_iter(expected.tables.keys().chain(actual.tables.keys()));
        for table in &tables {
            let (old, new) = (expected.rows(table).len(), actual.rows(table).len());
            if old != new {
                let change = format!("has {new} row(s) instead of {old}");
                return Some(difference(table, table.name.clone(), &change));
            }
        }
        let mut pairs = self.pairs(expected, actual, None);
        loop {
            for table in &tables {
                let found = self.in_table(table, expected.rows(table), actual.rows(table), &pairs);
                if found.is_some() {
                    return found;
                }
            }
            let fewer = self.pairs(expected, actual, Some(&pairs));
            if fewer == pairs {
                return None;
            }
            pairs = fewer;
        }
    }

    /// The ids of the rows that are equal under the pairs `before`, or of all rows.
    fn pairs<'a>(
        &self,
        expected: &'a Outcome,
        actual: &'a Outcome,
        before: Option<&Pairs<'_>>,
    ) -> Pairs<'a> {
        let mut pairs = Pairs::new();
        for (table, rows) in &expected.tables {
            for column in &table.ids {
                if !table.has_sequence && !self.random.contains(&(table.clone(), column.clone())) {
                    continue;
                }
                for old in rows {
                    let Some(id) = old.get(column) else { continue };
                    let equal = actual.rows(table).iter().filter(|new| {
                        before.is_none_or(|pairs| self.changed(table, old, new, pairs).is_empty())
                    });
                    let ids = equal.filter_map(|new| new.get(column)).map(String::as_str);
                    pairs
                        .entry(id)
                        .or_default()
                        .entry(table)
                        .or_default()
                        .extend(ids);
                }
            }
        }
        pairs
    }

    fn changed<'t>(
        &self,
        table: &'t DumpedTable,
        old: &Row,
        new: &Row,
        pairs: &Pairs<'_>,
    ) -> Vec<&'t String> {
        let mut columns = Vec::from_iter(&table.columns);
        columns.retain(|&column| match (old.get(column), new.get(column)) {
            (Some(old), Some(new)) => !self.is_equal((table, column), old, new, pairs),
            (old, new) => old != new,
        });
        columns
    }

    fn is_equal(
        &self,
        (table, column): (&DumpedTable, &String),
        old: &str,
        new: &str,
        pairs: &Pairs<'_>,
    ) -> bool {
        // Plain tables have many small counts, whose changes would pass for other ids.
        let may_refer_to = |other: &DumpedTable| {
            !(table.is_plain || other.is_plain)
                || table.references.contains(column)
                || table.ids.contains(column)
                || column.to_lowercase().ends_with("id")
        };
        match pairs.get(old) {
            _ if old == new => true,
            // Unrelated tables have the same numbers, but a random id means the same everywhere.
            Some(tables) if old.parse::<i64>().is_ok() => tables
                .iter()
                .any(|(other, ids)| ids.contains(new) && may_refer_to(other)),
            Some(tables) => tables.values().all(|ids| ids.contains(new)),
            None => self.mask.apply(old) == self.mask.apply(new),
        }
    }

    /// Compares equally many rows, in any order.
    fn in_table(
        &self,
        table: &DumpedTable,
        expected: &[Row],
        actual: &[Row],
        pairs: &Pairs<'_>,
    ) -> Option<Difference> {
        if expected == actual {
            return None;
        }
        let equal = Vec::from_iter(expected.iter().map(|old| {
            let rows = actual.iter().enumerate();
            Vec::from_iter(rows.filter_map(|(index, new)| {
                self.changed(table, old, new, pairs)
                    .is_empty()
                    .then_some(index)
            }))
        }));
        let (mut partners, mut missing) = (BTreeMap::new(), None);
        for (index, old) in expected.iter().enumerate() {
            if !assign(index, &equal, &mut partners, &mut BTreeSet::new()) {
                missing.get_or_insert(old);
            }
        }
        let old = missing?;
        let left = actual
            .iter()
            .enumerate()
            .filter(|(index, _)| !partners.contains_key(index));
        let (columns, new) = left
            .map(|(_, new)| (self.changed(table, old, new, pairs), new))
            .min_by_key(|(columns, _)| columns.len())?;
        // A value explains more than a generated id.
        let column = columns
            .into_iter()
            .min_by_key(|one| table.ids.contains(one))?;
        let [old, new] = [old, new].map(|row| {
            row.get(column)
                .map_or_else(|| "NULL".to_owned(), |text| self.mask.apply(text))
        });
        let change = match old == new {
            true => "refers to another row".to_owned(),
            false => format!("is {new} instead of {old}"),
        };
        Some(difference(
            table,
            format!("{}.{column}", table.name),
            &change,
        ))
    }
}

fn difference(table: &DumpedTable, place: String, change: &str) -> Difference {
    let text = match &table.tenant {
        Some(tenant) => format!("`{place}` {change} for the tenant `{tenant}`"),
        None => format!("`{place}` {change}"),
    };
    let place = Some(place);
    Difference { text, place }
}

/// Finds a partner for an expected row, and moves others to do so: an augmenting path of a bipartite matching.
fn assign(
    row: usize,
    equal: &[Vec<usize>],
    partners: &mut BTreeMap<usize, usize>,
    seen: &mut BTreeSet<usize>,
) -> bool {
    for &candidate in equal.get(row).into_iter().flatten() {
        if seen.insert(candidate)
            && partners
                .get(&candidate)
                .copied()
                .is_none_or(|other| assign(other, equal, partners, seen))
        {
            partners.insert(candidate, row);
            return true;
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use fastrand::Rng;
    use uuid::Uuid;

    use super::*;

    /// Three orders with new ids, and a line for each of `owners`.
    fn orders(random: &mut Rng, has_sequence: bool, owners: &[usize]) -> Outcome {
        let ids = [(); 3].map(|()| match has_sequence {
            true => random.u32(..).to_string(),
            false => Uuid::from_u128(random.u128(..)).to_string(),
        });
        let mut outcome = Outcome::default();
        for (name, column, owners) in [
            ("orders", "id", &[0, 1, 2][..]),
            ("lines", "order_id", owners),
        ] {
            let row = |(n, &owner): (usize, &usize)| {
                Row::from([
                    (column.into(), ids[owner].clone()),
                    ("n".into(), n.to_string()),
                ])
            };
            let mut rows = Vec::from_iter(owners.iter().enumerate().map(row));
            random.shuffle(&mut rows);
            let key = DumpedTable {
                name: name.to_owned(),
                columns: vec![column.into(), "n".into()],
                ids: vec!["id".into()],
                has_sequence,
                ..DumpedTable::default()
            };
            outcome.tables.insert(key, rows);
        }
        outcome
    }

    /// A loan with a new id, a fee of `cents` with the same id, and an unrelated fee.
    fn fees(random: &mut Rng, cents: &str) -> Outcome {
        let [loan, other] = [(); 2].map(|()| Uuid::from_u128(random.u128(..)));
        let row = |id: Uuid, cents: &str| {
            Row::from([
                ("id".into(), id.to_string()),
                ("cents".into(), cents.to_owned()),
            ])
        };
        let mut outcome = Outcome::default();
        for (name, rows) in [
            ("loans", vec![row(loan, "1")]),
            ("fees", vec![row(loan, cents), row(other, "900")]),
        ] {
            let key = DumpedTable {
                name: name.to_owned(),
                columns: vec!["id".into(), "cents".into()],
                ids: vec!["id".into()],
                ..DumpedTable::default()
            };
            outcome.tables.insert(key, rows);
        }
        outcome
    }

    /// The unrelated fee matches the changed one, so the remaining rows differ in both columns.
    #[test]
    fn a_changed_value_is_named_before_a_generated_id() {
        let mut random = Rng::with_seed(1);
        let [first, second, changed] = ["0", "0", "900"].map(|cents| fees(&mut random, cents));
        let difference = Comparison::new(&first, &second).difference(&first, &changed);
        assert_eq!(difference.unwrap().text, "`fees.cents` is 900 instead of 0");
    }

    #[test]
    fn generated_ids_only_matter_as_references() {
        for seed in 0..100 {
            let mut random = Rng::with_seed(seed);
            let mut run = |owners: &[usize]| orders(&mut random, seed % 2 == 0, owners);
            let first = run(&[0, 0, 1]);
            let comparison = Comparison::new(&first, &run(&[0, 0, 1]));
            assert!(comparison.difference(&first, &run(&[0, 0, 1])).is_none());
            let moved = comparison
                .difference(&first, &run(&[0, 1, 0]))
                .unwrap()
                .text;
            assert!(moved.starts_with("`lines."), "{moved}");
            let added = comparison
                .difference(&first, &run(&[0, 0, 1, 1]))
                .unwrap()
                .text;
            assert_eq!(added, "`lines` has 4 row(s) instead of 3");
        }
    }
}
