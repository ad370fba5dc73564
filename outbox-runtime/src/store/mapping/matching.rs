//! Finds the stored row of each child. It has no I/O.
//!
//! It compares encoded columns and not `PartialEq`, because entities are often equal if their ids are.

use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};
use std::ops::Range;

use super::child::Collection;
use super::child_table::ChildTable;
use super::facts::{Facts, TableFacts};
use super::problem::MappingProblem;
use super::snapshot::{NO_POSITION, Rows, Snapshot};
use crate::store::Values;

/// How the rows of one table in two snapshots belong together.
#[derive(Clone)]
pub(super) struct Matches {
    /// For each new row, the index of the old one.
    pub(super) old_of: Vec<Option<usize>>,
    /// For each old row, whether it stays.
    pub(super) stays: Vec<bool>,
    /// For each new row whose fields are updated, whether each column is written.
    pub(super) columns: BTreeMap<usize, Vec<bool>>,
}

impl Matches {
    /// Nothing is linked between these numbers of rows.
    pub(super) fn new(old: usize, new: usize) -> Self {
        Self {
            old_of: vec![None; new],
            stays: vec![false; old],
            columns: BTreeMap::new(),
        }
    }

    pub(super) fn link(&mut self, old: usize, new: usize) {
        (self.old_of[new], self.stays[old]) = (Some(old), true);
    }

    pub(super) fn removed(&self) -> impl Iterator<Item = usize> {
        (0..self.stays.len()).filter(|old| !self.stays[*old])
    }

    pub(super) fn added(&self) -> impl Iterator<Item = usize> {
        (0..self.old_of.len()).filter(|new| self.old_of[*new].is_none())
    }

    /// The old and the new index of each row that stays.
    pub(super) fn pairs(&self) -> impl Iterator<Item = (usize, usize)> {
        self.old_of
            .iter()
            .enumerate()
            .filter_map(|(new, old)| Some(((*old)?, new)))
    }
}

/// Matches the rows of each part, and gives `new` its positions and fingerprints.
pub(super) fn match_rows<DB: Values>(
    facts: &Facts,
    old: &Snapshot<DB>,
    new: &mut Snapshot<DB>,
) -> Result<Vec<Matches>, MappingProblem> {
    let mut all = vec![Matches::new(1, 1)];
    all[0].link(0, 0);
    for (part, child) in facts.mapping.child_parts() {
        let (old, new) = (&old.parts[part], &mut new.parts[part]);
        let matches = Matches::new(old.rows.len(), new.rows.len());
        let mut table = Matcher {
            child,
            facts: &facts.parts[part],
            old,
            new,
            matches,
        };
        for (owner, old_owner) in all[child.owner].old_of.iter().enumerate() {
            let old = old_owner.map_or(0..0, |owner| old.of_owner(owner));
            table.match_list(old, table.new.of_owner(owner))?;
        }
        if table.facts.can_change_owner {
            table.match_moved();
        }
        all.push(table.matches);
    }
    Ok(all)
}

struct Matcher<'a, DB: Values> {
    child: &'a ChildTable,
    facts: &'a TableFacts,
    old: &'a Rows<DB>,
    new: &'a mut Rows<DB>,
    matches: Matches,
}

impl<DB: Values> Matcher<'_, DB> {
    /// Matches the children of one owner.
    fn match_list(&mut self, old: Range<usize>, new: Range<usize>) -> Result<(), MappingProblem> {
        if !self.child.has_fingerprints() {
            // A value in an `Option` has an empty id, so it keeps its row.
            self.match_ids(old.clone(), new.clone())?;
            self.number(old, new.clone());
            self.replace_updated(new);
            return Ok(());
        }
        match self.facts.is_ordered_by_inserts {
            true => self.match_in_order(old.clone(), new.clone()),
            false => self.match_values(old.clone(), new.clone()),
        }
        self.number(old.clone(), new.clone());
        self.replace_updated(new.clone());
        self.replace_twins(old.clone(), new.clone());
        for index in new.clone() {
            let fingerprint = self.matches.old_of[index].and_then(|old| self.old.fingerprint(old));
            self.new.set_fingerprint(index, fingerprint);
        }
        if self.child.collection == Collection::Set {
            self.keep_duplicates(old, new);
        }
        Ok(())
    }

    fn match_ids(&mut self, old: Range<usize>, new: Range<usize>) -> Result<(), MappingProblem> {
        let mut indexes = HashMap::with_capacity(new.len());
        for index in new.clone() {
            if let Some(first) = indexes.insert(self.new.id(index), index) {
                let (first, second) = (first - new.start, index - new.start);
                return Err(MappingProblem::DuplicateChild {
                    field: self.child.field,
                    first,
                    second,
                });
            }
        }
        for old in old {
            if let Some(new) = indexes.remove(self.old.id(old)) {
                self.matches.link(old, new);
            }
        }
        Ok(())
    }

    /// Matches entities that have another owner in the same aggregate.
    fn match_moved(&mut self) {
        let (old, new) = (self.old, &*self.new);
        self.matches
            .link_equal(|row| old.id(row), |row| new.id(row));
    }

    /// Equal values at both ends come first, so that a change in one place leaves duplicates elsewhere alone.
    fn match_values(&mut self, mut old: Range<usize>, mut new: Range<usize>) {
        let is_equal =
            |old, new| self.facts.value(self.old, old) == self.facts.value(self.new, new);
        while !old.is_empty() && !new.is_empty() {
            if is_equal(old.start, new.start) {
                self.matches.link(old.start, new.start);
                (old.start, new.start) = (old.start + 1, new.start + 1);
            } else if is_equal(old.end - 1, new.end - 1) {
                (old.end, new.end) = (old.end - 1, new.end - 1);
                self.matches.link(old.end, new.end);
            } else {
                break;
            }
        }
        let mut rest: HashMap<_, VecDeque<_>> = HashMap::new();
        for old in old {
            rest.entry(self.facts.value(self.old, old))
                .or_default()
                .push_back(old);
        }
        for new in new {
            if let Some(old) = rest
                .get_mut(&self.facts.value(self.new, new))
                .and_then(VecDeque::pop_front)
            {
                self.matches.link(old, new);
            }
        }
    }

    /// An insert appends to the list, so all values after the first inserted one are inserted too.
    fn match_in_order(&mut self, mut old: Range<usize>, new: Range<usize>) {
        for new in new {
            if let Some(old) =
                old.find(|old| self.facts.value(self.old, *old) == self.facts.value(self.new, new))
            {
                self.matches.link(old, new);
            }
        }
    }

    /// The unchanged start of a list keeps its positions, which other programs may have numbered with gaps, or left
    /// `NULL`. Rows with `NULL` are loaded first.
    fn number(&mut self, old: Range<usize>, new: Range<usize>) {
        let Some((_, mut next)) = self.child.position else {
            return;
        };
        let stored = || old.clone().map(|old| self.old.rows[old].position);
        // Equal positions define no order, so a change of the list numbers it.
        let is_same = old
            .clone()
            .map(Some)
            .eq(new.clone().map(|new| self.matches.old_of[new]));
        // Any other change of values can insert one again, which needs a position.
        let only_appends = || {
            old.len() <= new.len()
                && old.clone().zip(new.clone()).all(|(old, new)| {
                    self.matches.old_of[new] == Some(old)
                        && self.old.fields(old) == self.new.fields(new)
                })
        };
        let is_set = |position: &i64| *position != NO_POSITION;
        let mut is_start =
            (self.child.has_ids() || stored().all(|one| is_set(&one)) || only_appends())
                && (is_same || stored().filter(is_set).is_sorted_by(|a, b| a < b));
        // A removed row without a position leaves no gap.
        let mut old =
            old.filter(|old| self.matches.stays[*old] || is_set(&self.old.rows[*old].position));
        for new in new {
            let same = old
                .next()
                .filter(|old| is_start && self.matches.old_of[new] == Some(*old));
            let position = same.map_or(next, |old| self.old.rows[old].position);
            self.new.rows[new].position = position;
            is_start = same.is_some();
            if is_set(&position) {
                next = position.saturating_add(1);
            }
        }
    }

    fn replace_updated(&mut self, new: Range<usize>) {
        for new in new.filter(|_| self.facts.replaces_rows) {
            let is_updated = |old: &mut usize| {
                self.old.rows[*old].position != self.new.rows[new].position
                    || self.old.fields(*old) != self.new.fields(new)
            };
            if let Some(old) = self.matches.old_of[new].take_if(is_updated) {
                self.matches.stays[old] = false;
            }
        }
    }

    /// Twins have the same fingerprint and position. An update can't tell them apart, and a delete only by a row id.
    fn replace_twins(&mut self, old: Range<usize>, new: Range<usize>) {
        let key = |old: usize| Some((self.old.fingerprint(old)?, self.old.rows[old].position));
        let is_shifted =
            |old: usize, new: usize| self.old.rows[old].position != self.new.rows[new].position;
        let shifted = new
            .clone()
            .filter_map(|new| self.matches.old_of[new].filter(|old| is_shifted(*old, new)));
        let lacks_row_id =
            !self.facts.stored.has_row_id && self.child.collection == Collection::List;
        let removed = old
            .clone()
            .filter(|old| lacks_row_id && !self.matches.stays[*old]);
        let written: HashSet<_> = shifted.chain(removed).filter_map(key).collect();
        let mut seen = HashSet::new();
        let twins: HashSet<_> = old
            .filter_map(key)
            .filter(|key| written.contains(key) && !seen.insert(*key))
            .collect();
        for new in new {
            let is_twin = |old: &mut usize| key(*old).is_some_and(|key| twins.contains(&key));
            if let Some(old) = self.matches.old_of[new].take_if(is_twin) {
                self.matches.stays[old] = false;
            }
        }
    }

    /// A set has one value for equal rows. They stay as long as the value does.
    fn keep_duplicates(&mut self, old: Range<usize>, new: Range<usize>) {
        let removed = Vec::from_iter(old.filter(|old| !self.matches.stays[*old]));
        if removed.is_empty() {
            return;
        }
        let values: HashSet<_> = new.map(|new| self.facts.value(self.new, new)).collect();
        for old in removed {
            self.matches.stays[old] = values.contains(&self.facts.value(self.old, old));
        }
    }
}
