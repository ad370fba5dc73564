//! Compares saved rows with their snapshot: which columns to write, and whether that needs an event. It has no I/O.
//!
//! A column can be written without being a change, to store a default that the load has generated, or another spelling of
//! an equal value.

use std::cell::LazyCell;
use std::collections::HashMap;

use serde_json::Value;
use serde_json::value::RawValue;
use sqlx::TypeInfo;

use super::facts::Facts;
use super::matching::Matches;
use super::node::{Node, Nodes};
use super::output::{Output, column_value, json_text, split_columns};
use super::snapshot::{NO_POSITION, Rows, Snapshot};
use super::stored_json::{Identity, IsEqual, JsonType, StoredJson, are_alike};
use crate::store::Values;

/// The circumstances of a comparison.
#[derive(Clone, Copy)]
pub(super) struct Mode {
    /// Whether the row is written anyway.
    pub(super) is_written: bool,
    /// Whether a change is refused. Only then is it worth finding equal values.
    pub(super) must_not_change: bool,
    pub(super) identity: Identity,
}

/// The result for one row.
pub(super) struct Changes {
    /// For each column, whether the save writes it.
    pub(super) written: Vec<bool>,
    /// For each column, whether the program has changed its value.
    changed: Vec<bool>,
    /// The JSON columns after the save, unless they have nothing but their fields.
    pub(super) json: Vec<StoredJson>,
}

impl Changes {
    /// The result for a row whose stored values are unknown.
    pub(super) fn all(count: usize) -> Self {
        Self::plain(vec![true; count])
    }

    fn plain(written: Vec<bool>) -> Self {
        Self {
            changed: written.clone(),
            written,
            json: Vec::new(),
        }
    }

    /// Compares a row with `node`, whose encoded fields are `new`. Returns `None` if either is unknown.
    pub(super) fn of<DB: Values>(
        (rows, index): (&Rows<DB>, usize),
        node: &dyn Node<'_, DB>,
        new: Option<&[u8]>,
        mode: Mode,
    ) -> Option<Self> {
        let [old, new] = [rows.fields(index)?, new?].map(split_columns);
        let mut changes = Self::plain(old.iter().zip(&new).map(|(a, b)| a != b).collect());
        let stored = rows.rows[index].json.iter();
        let stored =
            Vec::from_iter(stored.filter(|one| one.differs(column_value(old[one.column]))));
        if !stored.is_empty() || mode.must_not_change && changes.needs_event() {
            // It can't fail, because `new` was encoded.
            let _ = node.write_fields(&mut Output::Changes(Comparison {
                old: &old,
                new: &new,
                stored: &stored,
                mode,
                changes: &mut changes,
                next: 0,
            }));
        }
        Some(changes)
    }

    pub(super) fn needs_event(&self) -> bool {
        self.changed.contains(&true)
    }
}

/// Receives the types of a row's columns, to decide what their bytes don't show.
pub struct Comparison<'a> {
    old: &'a [&'a [u8]],
    new: &'a [&'a [u8]],
    stored: &'a [&'a StoredJson],
    mode: Mode,
    changes: &'a mut Changes,
    /// The index of the next column.
    next: usize,
}

impl Comparison<'_> {
    pub(super) fn add_value<DB: Values>(&mut self, ty: &dyn Fn() -> DB::TypeInfo) {
        let column = self.next;
        self.next += 1;
        if self.mode.must_not_change && self.changes.changed.get(column) == Some(&true) {
            let values = [self.old[column], self.new[column]].map(column_value);
            self.changes.changed[column] = !are_equal::<DB>(ty().name(), values);
        }
    }

    pub(crate) fn add_json(&mut self, ty: JsonType, is_equal: IsEqual<'_>) {
        let column = self.next;
        self.next += 1;
        let text = |columns: &[&'_ [u8]]| -> Option<Box<RawValue>> {
            serde_json::from_slice(json_text(columns.get(column)?)?).ok()
        };
        let stored = self.stored.iter().find(|one| one.column == column);
        let is_doubtful =
            self.mode.must_not_change && self.changes.changed.get(column) == Some(&true);
        if stored.is_none() && !is_doubtful {
            return;
        }
        let Some((loaded, new)) = text(self.old).zip(text(self.new)) else {
            return;
        };
        if is_doubtful {
            self.changes.changed[column] = !is_equal_json([&loaded, &new], is_equal);
        }
        let Some(stored) = stored.and_then(|stored| stored.text()) else {
            return;
        };
        let merged = if loaded.get() != new.get() || self.mode.identity == Identity::Unsure {
            ty.merge([stored, &loaded, &new], self.mode.identity)
        } else {
            let (text, is_change) = ty.complete([stored, &loaded], self.mode.is_written, is_equal);
            self.changes.written[column] = text.is_some();
            self.changes.changed[column] = is_change;
            text.unwrap_or_else(|| stored.to_owned())
        };
        let text = Box::<str>::from(merged).into_string().into_bytes();
        self.changes.json.push(StoredJson { column, text });
    }
}

/// Whether the different bytes of a type are equal values: 19.9 and 19.90, 0.0 and -0.0, or one time with two offsets.
fn are_equal<DB: Values>(type_name: &str, values: [&[u8]; 2]) -> bool {
    // Only the sign is set, which is at either end.
    let is_zero = |bytes: &[u8]| match bytes {
        [0x80, rest @ ..] | [rest @ .., 0x80 | 0] => rest.iter().all(|byte| *byte == 0),
        _ => false,
    };
    match &*type_name.to_uppercase() {
        "NUMERIC" | "DECIMAL" => {
            let mut values = values.map(<[u8]>::to_vec);
            values.iter_mut().for_each(DB::normalize_decimal);
            values[0] == values[1]
        }
        "FLOAT4" | "FLOAT8" | "FLOAT" | "DOUBLE" => values.into_iter().all(is_zero),
        // SQLite's bytes are a text with the value in its innermost parentheses.
        "REAL" | "DATETIME" => match values.map(in_parentheses) {
            [Some(old), Some(new)] => are_alike([old, new]),
            _ => false,
        },
        _ => false,
    }
}

fn in_parentheses(bytes: &[u8]) -> Option<&[u8]> {
    let (_, rest) = str::from_utf8(bytes).ok()?.rsplit_once('(')?;
    Some(rest.split_once(')')?.0.as_bytes())
}

/// `PartialEq` alone would miss changes, because objects are often equal if their ids are. Without it, a string may be no
/// decimal, and a list no set.
fn is_equal_json(texts: [&RawValue; 2], is_equal: IsEqual<'_>) -> bool {
    let is_same_value = || {
        let [loaded, new] = texts.map(|text| text.get().parse::<Value>().ok());
        loaded.is_some() && loaded == new
    };
    are_alike(texts.map(|text| text.get().as_bytes()))
        && is_equal(texts[0]).unwrap_or_else(is_same_value)
}

/// Gives `all` the columns to write, and `new` its stored JSON. With `must_not_change`, returns whether a child has changed.
pub(super) fn compare_children<DB: Values>(
    facts: &Facts,
    (old, new): (&Snapshot<DB>, &mut Snapshot<DB>),
    nodes: &[Nodes<'_, DB>],
    all: &mut [Matches],
    must_not_change: bool,
) -> bool {
    let mut has_changed = false;
    for (part, child) in facts.mapping.child_parts() {
        let mut table = Table {
            facts,
            part,
            old: &old.parts[part],
            new: &mut new.parts[part],
            nodes: &nodes[part],
            must_not_change,
        };
        has_changed |= table.compare_kept(&mut all[part]);
        let has_json = |row: usize| !table.old.rows[row].json.is_empty();
        if must_not_change || all[part].removed().any(has_json) {
            let successors = table.successors(&all[part], &all[child.owner]);
            has_changed |= table.compare_inserted(&all[part], &successors);
            has_changed |= table.is_rearranged(&successors, &all[child.owner]);
        }
    }
    has_changed
}

/// Each column of a row, with the row's owner and its own index.
fn parts((owner, fields): (Option<usize>, Option<&[u8]>)) -> Vec<(Option<usize>, usize, &[u8])> {
    let columns = split_columns(fields.unwrap_or_default()).into_iter();
    Vec::from_iter(
        columns
            .enumerate()
            .map(|(index, column)| (owner, index, column)),
    )
}

/// The rows of one table of children.
struct Table<'a, 'n, DB: Values> {
    facts: &'a Facts,
    part: usize,
    old: &'a Rows<DB>,
    new: &'a mut Rows<DB>,
    nodes: &'a Nodes<'n, DB>,
    must_not_change: bool,
}

impl<DB: Values> Table<'_, '_, DB> {
    fn compare(&self, (from, to): (usize, usize), new: Option<&[u8]>, mode: Mode) -> Changes {
        let count = self.facts.mapping.table(self.part).columns.written.len();
        Changes::of((self.old, from), &*self.nodes[to], new, mode)
            .unwrap_or_else(|| Changes::all(count))
    }

    /// Compares the children that keep their rows.
    fn compare_kept(&mut self, matches: &mut Matches) -> bool {
        let (child, old) = (self.facts.mapping.child(self.part), self.old);
        let table = &self.facts.parts[self.part];
        // An update finds a value by its position, or else by its fingerprint.
        let key = |row: usize| {
            let fingerprint = old.fingerprint(row).filter(|_| child.position.is_none());
            let position = child.position.map(|_| old.rows[row].position);
            let is_known = fingerprint.is_some() || position.is_some_and(|it| it != NO_POSITION);
            is_known.then_some((old.rows[row].owner, position, fingerprint))
        };
        let counts = LazyCell::new(|| {
            let mut counts = HashMap::<_, usize>::new();
            for key in (0..old.rows.len()).filter_map(key) {
                *counts.entry(key).or_default() += 1;
            }
            counts
        });
        let can_update_value = |row: usize| {
            let is_found = !child.has_fingerprints() || key(row).is_some_and(|it| counts[&it] == 1);
            is_found && table.stored.is_updatable && !table.replaces_rows
        };
        let mut has_changed = false;
        for (from, to) in (0..self.new.rows.len()).filter_map(|to| Some((matches.old_of[to]?, to)))
        {
            // A value in a list keeps its row only if it is equal.
            let fields = match child.has_fingerprints() {
                true => old.fields(from),
                false => self.new.fields(to),
            };
            let is_written = old.fields(from) != fields;
            if !is_written && old.rows[from].json.is_empty() {
                continue;
            }
            let mode = Mode {
                is_written,
                must_not_change: self.must_not_change,
                identity: Identity::InPlace,
            };
            let changes = self.compare((from, to), fields, mode);
            has_changed |= changes.needs_event();
            self.new.rows[to].json = changes.json;
            if !changes.written.contains(&true) {
                continue;
            }
            if !is_written && !child.has_ids() && !can_update_value(from) {
                self.new.rows[to].json.clone_from(&old.rows[from].json);
                continue;
            }
            if child.has_fingerprints() {
                self.new.set_fingerprint(to, None);
            }
            matches.columns.insert(to, changes.written);
        }
        has_changed
    }

    /// Also links each deleted row to the inserted one that takes its place: a moved entity, or a changed value of the same
    /// owner.
    fn successors(&self, matches: &Matches, owners: &Matches) -> Matches {
        let (old, new, mut successors) = (self.old, &*self.new, matches.clone());
        if self.facts.mapping.child(self.part).has_ids() {
            successors.link_equal(
                |from| (old.id(from), old.fields(from)),
                |to| (new.id(to), new.fields(to)),
            );
            return successors;
        }
        let before = |from: usize| (Some(old.rows[from].owner), old.fields(from));
        let after = |to: usize| (owners.old_of[new.rows[to].owner], new.fields(to));
        successors.link_equal(before, after);
        successors.link_similar(|from| parts(before(from)), |to| parts(after(to)));
        if successors.removed().count() == successors.added().count() {
            successors.link_equal(|from| before(from).0, |to| after(to).0);
        }
        successors
    }

    fn compare_inserted(&mut self, matches: &Matches, successors: &Matches) -> bool {
        let mut has_changed = false;
        for (from, to) in successors.pairs().filter(|(from, _)| !matches.stays[*from]) {
            let fields = self.new.fields(to);
            let mode = Mode {
                is_written: true,
                must_not_change: self.must_not_change,
                identity: match self.old.fields(from) == fields {
                    true => Identity::InPlace,
                    false => Identity::Unsure,
                },
            };
            let changes = self.compare((from, to), fields, mode);
            has_changed |= changes.needs_event();
            self.new.rows[to].json = changes.json;
        }
        has_changed
    }

    /// Whether a child was added or removed, has another owner, or has another place in a list whose order is stored.
    fn is_rearranged(&self, successors: &Matches, owners: &Matches) -> bool {
        let is_ordered = self.facts.mapping.child(self.part).position.is_some()
            || self.facts.parts[self.part].is_ordered_by_inserts;
        let place = |rows: &Rows<DB>, row: usize| row - rows.of_owner(rows.rows[row].owner).start;
        let has_moved = |(from, to): (usize, usize)| {
            owners.old_of[self.new.rows[to].owner] != Some(self.old.rows[from].owner)
                || is_ordered && place(self.old, from) != place(self.new, to)
        };
        successors.removed().chain(successors.added()).count() > 0
            || successors.pairs().any(has_moved)
    }
}
