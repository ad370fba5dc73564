//! Checks the indexes and the foreign keys.

use super::{Check, list};
use crate::store::{
    AggregateRegistration, Backend, ChildTable, Facts, StoredIndex, StoredTable, TableFacts,
    has_word,
};

impl<DB: Backend> Check<'_, DB> {
    pub(super) fn check_keys(&mut self, stored: &StoredTable, indexes: &[StoredIndex]) {
        let (mapping, subject) = (self.mapping, self.subject(&self.mapping.root));
        let ids = &mapping.root.columns.ids;
        if !stored.keys().any(|index| index.makes_unique::<DB>(ids)) {
            let message = format!("{subject} has no unique index on {} alone", list(ids));
            match ids.len() {
                // The unique indexes of a partitioned table must contain its partition key.
                _ if stored.is_partitioned && mapping.root.id_source.is_some() => {}
                _ if stored.is_partitioned => self.warn(format!(
                    "{message}, so two concurrent calls of `add` can store one id twice; use generated or random ids"
                )),
                1 => self.warn(format!(
                    "{message}, so an id can match several rows, and `add` fails; add a primary key or a unique index, or \
                     map a composite key with `#[aggregate(id, embed)]`"
                )),
                _ => self.refuse(format!("{message}; add a primary key or a unique index")),
            }
        }
        for child in mapping
            .children
            .iter()
            .filter(|child| child.owner == 0 && child.references != *ids)
        {
            let columns = &child.references;
            if !stored.keys().any(|index| index.makes_unique::<DB>(columns)) {
                self.refuse(format!(
                    "{subject} has no unique index on {}, so two aggregates can share the children in `{}`; add one",
                    list(columns),
                    child.table,
                ));
            }
        }
        let expressions = Vec::from_iter(
            indexes
                .iter()
                .filter(|index| index.is_unique && index.has_expression()),
        );
        for key in mapping.keys.iter().map(|key| &key.columns) {
            let mut found = indexes
                .iter()
                .filter(|index| index.makes_unique::<DB>(key))
                .peekable();
            let columns = list(key);
            if let Some(index) = expressions
                .iter()
                .find(|index| key.iter().all(|name| index.reads::<DB>(name)))
            {
                self.warn(format!(
                    "in {subject}, the index `{}` compares an expression of {columns}, so `find_by` can miss a row that \
                     makes `add` fail; normalize the values, or search with `find_all`",
                    index.name,
                ));
            } else if found.peek().is_none() {
                let message = format!(
                    "{subject} has no unique index on {columns}, so two aggregates can get the same key; add one, or \
                     list all columns of the index in `unique(..)`"
                );
                // An expression can make them unique in a way that is not recognized here.
                if expressions.is_empty() {
                    self.refuse(message)
                } else {
                    self.warn(message)
                }
            } else if found
                .clone()
                .all(|index| self.omits_rows(stored, index, key))
            {
                self.warn(format!(
                    "in {subject}, the unique index on {columns} is partial, so `find_by` can return a row outside of it, \
                     or fail on several; write `archive` if the other rows are soft-deleted, or replace `unique(..)` by \
                     `find_all` with the condition of the index"
                ));
            } else if let Some(archive) = &mapping.archive
                && found.any(|index| !index.is_partial)
            {
                self.warn(format!(
                    "in {subject}, an archived row keeps its values of {columns}, so `find_by` finds nothing and `add` \
                     fails; add {} to the unique index", live_rows::<DB>(archive)
                ));
            }
        }
    }

    /// Whether an index lacks rows that `find_by` finds. That finds neither archived rows nor a `NULL`.
    fn omits_rows(&self, stored: &StoredTable, index: &StoredIndex, key: &[String]) -> bool {
        let Some(condition) = &index.condition else {
            return false;
        };
        let condition = condition.replace(['"', '`'], "");
        let is_implied = |name: &str| {
            self.mapping
                .archive
                .iter()
                .any(|own| DB::is_same_column(own, name))
                || key.iter().any(|own| DB::is_same_column(own, name))
                    && has_word(&condition, &format!("{name} is not null"))
        };
        stored
            .columns
            .iter()
            .any(|column| has_word(&condition, &column.name) && !is_implied(&column.name))
    }

    /// It only warns, because a program that only loads the aggregate works.
    pub(super) fn check_view(&self, stored: &StoredTable) {
        if stored.refuses_add {
            let failing = if DB::CAPABILITIES.counts_changes_in_views {
                "`add` fails"
            } else {
                "`add`, `save` and `remove` fail"
            };
            self.warn(format!(
                "{} is a view or a foreign table on which {failing}; map the table behind it, or write \
                 `persistence = custom`",
                self.subject(&self.mapping.root)
            ));
        }
    }

    pub(super) fn check_forward_references(&self, facts: &Facts) {
        for (table, referenced) in facts.forward_references::<DB>() {
            self.warn(format!(
                "{} has a foreign key to its aggregate's children in `{referenced}`, which are inserted later and \
                 deleted earlier, so `add`, `save` and `remove` can violate it; make the key `DEFERRABLE INITIALLY \
                 DEFERRED`, or on MySQL drop it",
                self.subject(table)
            ));
        }
    }

    fn check_discriminators(&mut self, child: &ChildTable, stored: &StoredTable) {
        for one in &child.discriminators {
            if let Some(column) = stored.column::<DB>(one.column)
                && !column.labels.is_empty()
                && !column.labels.iter().any(|label| label == one.value)
            {
                self.refuse(format!(
                    "in {}, the type of `{}` lacks the label `{}`; write one of {} in `discriminator`",
                    self.subject(&child.table), one.column, one.value, list(&column.labels),
                ));
            }
        }
    }

    pub(super) fn check_child(
        &mut self,
        child: &ChildTable,
        facts: &TableFacts,
        owner: Option<&TableFacts>,
    ) {
        let (subject, stored) = (self.subject(&child.table), &facts.stored);
        self.check_discriminators(child, stored);
        if facts.has_order_counter && !facts.is_ordered_by_inserts {
            self.warn(format!(
                "{subject} has data without a field, so its rows are not replaced, and `order_by` loads new values last; \
                 write `position` to store the order of the list"
            ));
        }
        let is_parent = |column: &String| {
            child
                .parent
                .iter()
                .any(|name| DB::is_same_column(name, column))
        };
        let is_usable = |index: &StoredIndex| index.columns.first().is_some_and(is_parent);
        let key = [&child.parent[..], &child.table.columns.ids].concat();
        let is_key = |index: &StoredIndex| index.makes_unique::<DB>(&key);
        match &stored.indexes {
            None if !DB::CAPABILITIES.counts_changes_in_views => self.warn(format!("{subject} is a view, so updates and deletes of children fail; map its table")),
            Some(indexes) if child.has_map_key && !indexes.iter().any(is_key) => self.refuse(format!(
                "{subject} has no unique index on {}, so a save can overwrite another entry of the map; add a primary key",
                list(&key)
            )),
            Some(indexes) if child.has_ids() && !indexes.iter().any(is_key) => self.warn(format!(
                "{subject} has no unique index on {}, so a save fails if another program has stored a child twice; add \
                 one",
                list(&key)
            )),
            Some(indexes) if !indexes.iter().any(is_usable) => self.warn(format!(
                "{subject} has no index on {}, so each load reads all its rows; add one",
                list(&child.parent)
            )),
            _ => {}
        }
        let written = &self.mapping.table(child.owner).columns.written;
        // A key in the other direction keeps them attached too.
        let refers_to_child = |column: &str| {
            owner
                .iter()
                .flat_map(|owner| &owner.stored.foreign_keys)
                .any(|key| {
                    DB::is_same_column(&key.name, column)
                        && DB::is_same_column(&key.referenced_table, &child.table.name)
                })
        };
        for (parent, referenced) in child.parent.iter().zip(&child.references) {
            let is_written = written
                .iter()
                .any(|name| DB::is_same_column(name, referenced));
            let column = stored.column::<DB>(parent);
            if is_written
                && !refers_to_child(referenced)
                && column.is_some_and(|column| !column.has_foreign_key)
            {
                self.warn(format!(
                    "{subject} has no foreign key on `{parent}`, so the aggregate loses its children if its field for \
                     `{referenced}` changes; add one that cascades updates"
                ));
            }
        }
        if let Some(archive) = child.archive
            && let Some(index) = stored.keys().find(|index| {
                !is_key(index)
                    && child
                        .position_column()
                        .is_some_and(|name| index.reads::<DB>(name))
            })
        {
            self.refuse(format!(
                "in {subject}, an archived row keeps its position; add {} to the unique index `{}`",
                live_rows::<DB>(archive),
                index.name
            ));
        }
        let position = child
            .position_column()
            .and_then(|name| stored.column::<DB>(name));
        if let Some(column) = position.filter(|column| !is_number(&column.declared_type)) {
            self.refuse(format!(
                "{subject} can't store a position in `{}`, which has the type {}; use an integer column, or `order_by` to \
                 only sort",
                column.name, column.declared_type,
            ));
        }
    }

    /// Warns about children whose foreign key refers to two tables. That works only if their ids never overlap.
    pub(super) fn check_common_tables(&self, all: &[&AggregateRegistration], facts: &Facts) {
        for (child, facts) in self.mapping.children.iter().zip(facts.parts.iter().skip(1)) {
            let owner = self.mapping.table(child.owner).to_string();
            let other_owner = |aggregate: &&AggregateRegistration| {
                let mapping = (aggregate.table)();
                let same = mapping
                    .children
                    .iter()
                    .filter(|other| other.overlaps(child));
                same.map(|other| mapping.table(other.owner).to_string())
                    .find(|other| *other > owner)
            };
            if let Some(other) = all
                .iter()
                .find_map(other_owner)
                .filter(|_| !facts.stored.columns.is_empty())
            {
                self.warn(format!(
                    "in {}, {} refers to both `{owner}` and `{other}`, so rows with equal ids load and delete each other's \
                     children; give each its own column or table, or its own value in `discriminator(..)`",
                    self.subject(&child.table),
                    list(&child.parent),
                ));
            }
        }
    }
}

/// Describes how an index leaves out archived rows.
fn live_rows<DB: Backend>(archive: &str) -> String {
    match DB::HAS_PARTIAL_INDEXES {
        true => format!("`WHERE {archive} IS NULL`"),
        false => format!("a column `AS (if({archive} IS NULL, true, NULL))`"),
    }
}

fn is_number(declared_type: &str) -> bool {
    let lower = declared_type.to_ascii_lowercase();
    lower.is_empty() || ["int", "numeric"].iter().any(|word| lower.contains(word))
}
