//! The arguments that select and order the rows of a table.

use super::{Comparison, quoted};
use crate::description::file::{Aggregate, Mapping, Names};
use crate::description::shape::escaped;

const OTHER_ROWS: &str = "Stored children are no longer loaded, or belong to another owner.";
const OTHER_ORDER: &str = "Stored children load in another order, or get the same position.";

/// Whether a change from the first value to the second one is harmless. `None` is a missing argument.
type IsHarmless = fn(Option<&str>, Option<&str>) -> bool;

const NEVER: IsHarmless = |_, _| false;
const IF_ADDED: IsHarmless = |old, _| old.is_none();
const UNLESS_REPLACED: IsHarmless = |old, new| old.is_none() || new.is_none();

/// Each argument except `read_only`, with the consequence of its change.
const RULES: [(&str, IsHarmless, &str); 10] = [
    ("id", NEVER, "Loads and saves find other rows than before."),
    (
        "sequence",
        UNLESS_REPLACED,
        "New ids can equal stored ones.",
    ),
    (
        "archive",
        NEVER,
        "One of the releases loads the rows that the other has removed.",
    ),
    (
        "children",
        |old, new| old == Some("optional") || new == Some("list"),
        "Stored children don't fit into a set or an `Option`.",
    ),
    ("parent", NEVER, OTHER_ROWS),
    ("references", NEVER, OTHER_ROWS),
    ("discriminator", NEVER, OTHER_ROWS),
    ("position", IF_ADDED, OTHER_ORDER),
    ("first_position", UNLESS_REPLACED, OTHER_ORDER),
    ("order_by", IF_ADDED, OTHER_ORDER),
];

impl Comparison<'_> {
    /// Fields have no stored name. So a changed mapping is compared with the most similar one that is new.
    pub(super) fn mappings(&mut self, aggregate: &str, old: &Aggregate, new: &Aggregate) {
        for (table, before) in &old.mappings {
            let Some(after) = new.mappings.get(table) else {
                continue;
            };
            let subject = format!("{aggregate}: table `{table}`");
            let is_kept = |column: &&str| {
                let has_it = |one: &Aggregate| {
                    one.tables
                        .get(table)
                        .is_some_and(|all| all.contains_key(&escaped(column)))
                };
                has_it(old) && has_it(new)
            };
            let mut added = Vec::from_iter(after.difference(before));
            for old in before.difference(after) {
                added.sort_by_key(|new| {
                    let equal = old
                        .iter()
                        .filter(|(name, value)| new.get(*name) == Some(value));
                    (old.get("field") == new.get("field"), equal.count())
                });
                match added.pop() {
                    Some(new) => {
                        self.arguments(&subject, old, new);
                        self.read_only(
                            &subject,
                            [old, new].map(|one| {
                                let columns = one
                                    .get("read_only")
                                    .into_iter()
                                    .flat_map(|all| all.split(", "));
                                columns.filter(is_kept).map(str::to_owned).collect()
                            }),
                        );
                    }
                    None => self.report(
                        format!(
                            "{subject}: the children with {} are removed",
                            quoted(old.get("discriminator").or(old.get("parent")))
                        ),
                        "Their rows are no longer loaded, and stay when their owner is removed.",
                        "keep the field, or delete its rows in a migration",
                    ),
                }
            }
        }
    }

    fn arguments(&mut self, subject: &str, old: &Mapping, new: &Mapping) {
        for (name, is_harmless, consequence) in RULES {
            let (old, new) = (old.get(name), new.get(name));
            if old != new && !is_harmless(old.map(String::as_str), new.map(String::as_str)) {
                self.report(
                    format!(
                        "{subject}: `{name}` changes from {} to {}",
                        quoted(old),
                        quoted(new)
                    ),
                    consequence,
                    format!("undo the change of `{name}`; or stop the old release, migrate the rows, and accept it"),
                );
            }
        }
    }

    fn read_only(&mut self, subject: &str, [old, new]: [Names; 2]) {
        for column in new.difference(&old) {
            self.report(
                format!("{subject}: `{column}` becomes `read_only`"),
                "A save no longer stores the changes of its field.",
                "remove `read_only`, unless the database fills the column",
            );
        }
        for column in old.difference(&new) {
            self.report(
                format!("{subject}: `{column}` is no longer `read_only`"),
                "A save can overwrite what the database or another program has written.",
                "restore `read_only`",
            );
        }
    }
}
