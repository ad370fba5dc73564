//! Aggregates and their rows.

use super::fields::{Readers, children, compare};
use super::{Comparison, quoted};
use crate::description::file::{Aggregate, Names, Numbers};
use crate::description::key::Key;
use crate::description::shape::{Fields, UNCHECKED, plain};

const OTHER_ORDER: &str = "New events can overtake older ones, and keys or streams that contain the aggregate no longer match.";

impl Comparison<'_> {
    pub(super) fn aggregates(&mut self) {
        for (name, old) in &self.old.aggregates {
            let subject = format!("aggregate `{name}`");
            let Some(new) = self.new.aggregates.get(name) else {
                self.report(
                    format!("{subject} is renamed or removed"),
                    OTHER_ORDER,
                    format!("keep the stored name with `#[aggregate(type_name = {name:?})]`"),
                );
                continue;
            };
            if let (Some(old), Some(new)) = (&old.id, &new.id) {
                self.id(&subject, old, new);
            }
            self.tables(&subject, old, new);
            self.mappings(&subject, old, new);
            self.required(&subject, old, new);
            for event in old.raises.difference(&new.raises) {
                let had_it = |name| {
                    self.old
                        .aggregates
                        .get(name)
                        .is_some_and(|one| one.raises.contains(event))
                };
                let mut others = self.new.aggregates.iter();
                if let Some((other, _)) =
                    others.find(|(name, one)| one.raises.contains(event) && !had_it(*name))
                {
                    self.report(
                        format!("{subject}: event `{event}` moves to `{other}`"),
                        OTHER_ORDER,
                        format!("give `{other}` an event of its own"),
                    );
                }
            }
        }
    }

    fn id(&mut self, subject: &str, old: &Key, new: &Key) {
        // The field names of a composite id are in its sample, but are not stored.
        let is_composite = old.from.starts_with('{') && new.from.starts_with('{');
        let example = new
            .compute(1, &old.from)
            .or_else(|| new.example.clone().filter(|_| !is_composite));
        let changed = old.changed_variant(new, 1, &old.from);
        if let Some((old, new)) = changed.or(old.example.as_ref().zip(example))
            && *old != new
        {
            self.report(
                format!("{subject}: an id looks like `{new}` instead of `{old}`"),
                OTHER_ORDER,
                "restore the id's type and its `Display`",
            );
        }
    }

    fn tables(&mut self, subject: &str, old: &Aggregate, new: &Aggregate) {
        // The tables of custom persistence are unknown.
        if new.tables.is_empty() {
            return;
        }
        for (table, before) in &old.tables {
            match new.tables.get(table) {
                None => self.report(
                    format!("{subject}: table `{table}` is renamed or removed"),
                    "Its rows are no longer loaded. If a migration renames it, the old release fails.",
                    "keep the table, or stop the old release before you migrate its rows",
                ),
                Some(after) => self.columns(&format!("{subject}: table `{table}`"), before, after),
            }
        }
    }

    fn columns(&mut self, subject: &str, old: &Fields, new: &Fields) {
        let [before, after] = [old, new]
            .map(|table| Names::from_iter(children(table, "").map(|(name, _)| name.clone())));
        if !before.is_subset(&after) && !after.is_subset(&before) {
            let (added, removed) = (after.difference(&before), before.difference(&after));
            self.report(
                format!("{subject} has {} instead of {}", quoted(added), quoted(removed)),
                "The stored values are no longer loaded. If a migration renames the column, the old release fails.",
                "keep the name with `column = \"..\"` or `parent = \"..\"` on the field, or remove the old column one release later",
            );
        }
        for name in before.difference(&after) {
            if self
                .new
                .skipped
                .iter()
                .any(|field| plain(field) == plain(name))
            {
                self.report(
                    format!("{subject}: `{name}` gets `skip`"),
                    "The field has its `Default` after each load, and a save no longer stores it.",
                    "remove `skip`, or write `read_only` if the database fills the column",
                );
            }
        }
        let mut changes = Vec::new();
        for name in &before {
            let is_known =
                |table: &Fields| table.get(name).is_some_and(|one| one.kind != UNCHECKED);
            if is_known(old) && is_known(new) {
                compare(old, new, name, Readers::Own, &mut changes);
            }
        }
        for (change, remedy) in changes {
            self.report(
                format!("{subject}: {change}"),
                "Stored rows fail to load, or lose a value.",
                format!("{remedy}; or migrate the values to a new column"),
            );
        }
    }

    /// Like [`labels`](Self::labels). A variant can get another name if it keeps its number.
    pub(super) fn numbers(&mut self) {
        for old in self.old.numbers.difference(&self.new.numbers) {
            let shared = |new: &&Numbers| old.keys().filter(|name| new.contains_key(*name)).count();
            let changed = self.new.numbers.difference(&self.old.numbers);
            let Some(new) = changed.filter(|new| shared(new) > 0).max_by_key(shared) else {
                continue;
            };
            let is_lost = |(name, number): &(&String, &i128)| match new.get(*name) {
                Some(other) => other != *number,
                None => !new
                    .iter()
                    .any(|(name, other)| other == *number && !old.contains_key(name)),
            };
            let lost = old.iter().filter(is_lost);
            let lost = Vec::from_iter(lost.map(|(name, number)| format!("{name} = {number}")));
            if !lost.is_empty() {
                self.report(
                    format!(
                        "value object {} loses {}",
                        quoted(self.new.numbered.get(new)),
                        quoted(&lost)
                    ),
                    "Rows with such a number load as another variant, or fail to load.",
                    "keep each variant with its number, and give a new variant an unused one",
                );
            }
        }
    }

    /// Enums have no stored name. So a changed one is compared with the most similar one that is new.
    ///
    /// An added label passes, like a variant in a JSON column or a saga's state: no other service reads it.
    pub(super) fn labels(&mut self) {
        for old in self.old.labels.difference(&self.new.labels) {
            let changed = self.new.labels.difference(&self.old.labels);
            if let Some(new) = changed.min_by_key(|new| old.difference(new).count())
                && !old.is_subset(new)
            {
                self.report(
                    format!(
                        "value object {} loses the label {}",
                        quoted(self.new.enums.get(new).into_iter().flatten()),
                        quoted(old.difference(new))
                    ),
                    "Rows with such a label fail to load.",
                    "keep the variant, after a rename with `#[value_object(rename = \"..\")]`",
                );
            }
        }
    }
}
