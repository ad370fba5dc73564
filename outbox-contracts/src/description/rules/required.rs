//! Columns that still accept `NULL`, but whose field a variant or an optional value object begins to need.

use super::{Comparison, quoted};
use crate::description::file::{Aggregate, Format, Required};
use crate::description::shape::escaped;

const REMEDY: &str = "make the field an `Option`; or stop the old release, fill the column in these rows, and accept it";

impl Comparison<'_> {
    pub(super) fn required(&mut self, aggregate: &str, old: &Aggregate, new: &Aggregate) {
        if self.old.format < Format::Third {
            return;
        }
        let none = Required::default();
        for (table, after) in &new.required {
            let subject = format!("{aggregate}: table `{table}`");
            let before = old.required.get(table).unwrap_or(&none);
            let is_nullable = |release: &Aggregate, column: &str| {
                let field = release.tables.get(table)?.get(&escaped(column))?;
                Some(field.is_nullable)
            };
            // A migration can fill a new column, and one that loses `NULL` has its own finding.
            let keeps_nulls = |column: &&String| {
                [old, new].map(|one| is_nullable(one, column)) == [Some(true); 2]
            };
            for (label_column, labels) in &after.by_label {
                if is_nullable(old, label_column).is_none() {
                    continue;
                }
                let old_labels = before.by_label.get(label_column);
                for (label, columns) in labels {
                    let needed = match old_labels.map(|all| all.get(label)) {
                        // No row has a new label.
                        Some(None) => continue,
                        found => found.flatten(),
                    };
                    let is_added =
                        |column: &&String| needed.is_none_or(|all| !all.contains(*column));
                    let added = Vec::from_iter(columns.iter().filter(is_added).filter(keeps_nulls));
                    if !added.is_empty() {
                        self.report(
                            format!(
                                "{subject}: the label `{label}` in `{label_column}` requires {}",
                                quoted(added)
                            ),
                            "Rows with this label can have NULL there, and fail to load.",
                            REMEDY,
                        );
                    }
                }
            }
            let mut added = after
                .unless_none
                .difference(&before.unless_none)
                .filter(keeps_nulls)
                .collect::<Vec<_>>();
            // A field that a variant has needed was not an `Option` either.
            let of_variants = || before.by_label.values().flat_map(|labels| labels.values());
            added.retain(|column| !of_variants().any(|needed| needed.contains(*column)));
            if !added.is_empty() {
                self.report(
                    format!("{subject}: an optional value object requires {}", quoted(added)),
                    "Rows that have NULL there, and a value in another of its columns, fail to load.",
                    REMEDY,
                );
            }
        }
    }
}
