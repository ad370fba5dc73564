//! Compares the aggregates with their tables at startup.
//!
//! sqlx checks types only when it decodes a value. So without this check, a field could be written to a column from
//! which it can never be loaded.

use std::collections::BTreeSet;
use std::marker::PhantomData;

use sqlx::TypeInfo;

use crate::error::problem::Problem;
use crate::store::{
    AggregateRegistration, Backend, ChildTable, ColumnMismatch, ColumnType, ColumnTypes, Error,
    MappingProblem, SqlResult, StoredColumn, StoredIndex, StoredTable, Table, TableMapping,
};
use crate::unit_of_work::Outbox;

/// Returns the problems of all aggregates that are not `skipped`, and logs the warnings.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check_aggregate_tables<DB: Backend>(
    outbox: &Outbox<DB>,
    skipped: &BTreeSet<&'static str>,
) -> Result<Vec<Problem>, Error> {
    let mut aggregates: Vec<_> = AggregateRegistration::all()
        .filter(|aggregate| !skipped.contains(aggregate.aggregate_type))
        .collect();
    aggregates.sort_by_key(|aggregate| (aggregate.file, aggregate.line));
    let failed = |source| Error::database("reading the tables of an aggregate")(source);
    let mut problems = Vec::new();
    for aggregate in aggregates {
        let mut connection = outbox.pool().acquire().await.map_err(failed)?;
        let mut check = Check::<DB> {
            aggregate,
            mapping: (aggregate.table)(),
            problems: &mut problems,
            database: PhantomData,
        };
        check.run(&mut connection).await.map_err(failed)?;
    }
    Ok(problems)
}

/// The check of one aggregate.
struct Check<'p, DB> {
    aggregate: &'static AggregateRegistration,
    mapping: &'static TableMapping,
    problems: &'p mut Vec<Problem>,
    database: PhantomData<fn() -> DB>,
}

impl<DB: Backend> Check<'_, DB> {
    async fn run(&mut self, connection: &mut DB::Connection) -> SqlResult<()> {
        let mapping = self.mapping;
        if let Some(duplicate) = &mapping.duplicate {
            self.refuse_with(duplicate);
        }
        let mut types = ColumnTypes::<DB>::default();
        (self.aggregate.column_types)(&mut types);
        // There are no types if this database can't store the aggregate. Code that tries it does not compile.
        let mut types = types.all().iter();
        let root: Vec<_> = mapping.loaded_names().zip(&mut types).collect();
        let stored = DB::describe_table(connection, &mapping.root).await?;
        let references = mapping.children.iter().flat_map(|child| child.references);
        let others: Vec<_> = references
            .copied()
            .chain(mapping.archive.as_deref())
            .collect();
        let wanted = mapping.columns().chain(others).collect();
        let is_complete = self.has_columns(&mapping.root, &stored, wanted);
        self.check_types(connection, &mapping.root, &stored, &root)
            .await?;
        if is_complete && !root.is_empty() {
            self.check_columns(&mapping.root, &stored, &root);
            let inserted = mapping.root.columns.inserted().chain([&*mapping.version]);
            self.check_unwritten(&mapping.root, &stored, &inserted.collect::<Vec<_>>());
            self.check_archive(&stored);
            if let Some(indexes) = &stored.indexes {
                self.check_keys(indexes);
            }
        }
        for child in &mapping.children {
            let table = &child.table;
            let fields: Vec<_> = table.columns.all().zip(&mut types).collect();
            let stored = DB::describe_table(connection, table).await?;
            let read = table.columns.read_only.iter().map(String::as_str);
            let wanted = child.inserted().chain(read).chain(child.order_by).collect();
            let is_complete = self.has_columns(table, &stored, wanted);
            self.check_types(connection, table, &stored, &fields)
                .await?;
            if is_complete && !fields.is_empty() {
                self.check_columns(table, &stored, &fields);
                self.check_unwritten(table, &stored, &child.inserted().collect::<Vec<_>>());
                self.check_child(child, &stored);
            }
        }
        Ok(())
    }

    fn has_columns(&mut self, table: &Table, stored: &StoredTable, mut wanted: Vec<&str>) -> bool {
        let mut seen = BTreeSet::new();
        wanted.retain(|name| stored.column::<DB>(name).is_none() && seen.insert(*name));
        if wanted.is_empty() {
            return true;
        }
        let (subject, columns) = (self.subject(table), list(&wanted));
        self.refuse(match (stored.columns.is_empty(), self.is_root(table)) {
            (true, true) => format!(
                "{subject} does not exist; create it with the columns {columns}, or set another one with \
                 `#[aggregate(table = \"..\")]`; if it is in another database, call `.without_table_check::<..>()`"
            ),
            (true, false) => format!(
                "{subject} does not exist; create it with the columns {columns}, or set another one with \
                 `#[aggregate(children = \"..\")]`"
            ),
            (false, true) => format!(
                "{subject} has no column(s) {columns}; add them, or write `#[aggregate(column = \"..\")]` or \
                 `#[aggregate(skip)]` on the fields"
            ),
            (false, false) => format!(
                "{subject} has no column(s) {columns}; add them, or set their names with `column = \"..\"` on the \
                 child's fields, and with `parent`, `position` or `order_by` on the aggregate's field"
            ),
        });
        false
    }

    async fn check_types(
        &mut self,
        connection: &mut DB::Connection,
        table: &Table,
        stored: &StoredTable,
        columns: &[(&str, &ColumnType<DB>)],
    ) -> SqlResult<()> {
        let mut existing = columns.to_vec();
        existing.retain(|(name, _)| stored.column::<DB>(name).is_some());
        if existing.is_empty() {
            return Ok(());
        }
        let mismatches = DB::mismatches(connection, table, stored, &existing).await?;
        if mismatches.is_empty() {
            return Ok(());
        }
        let describe = |mismatch: &ColumnMismatch| {
            let ColumnMismatch {
                column,
                declared,
                rust_type,
                wanted,
            } = mismatch;
            format!(
                "the column `{column}` has the type {declared}, but the Rust type `{rust_type}` needs {wanted}"
            )
        };
        self.refuse(format!(
            "`{}` can't be loaded from the table `{table}`: {}; change the type of the column or of the field",
            self.aggregate.rust_type,
            mismatches.iter().map(describe).collect::<Vec<_>>().join("; "),
        ));
        Ok(())
    }

    /// Checks that the columns accept what is written to them.
    fn check_columns(
        &mut self,
        table: &Table,
        stored: &StoredTable,
        fields: &[(&str, &ColumnType<DB>)],
    ) {
        let subject = self.subject(table);
        let find = |names: &[String], is_wrong: fn(&StoredColumn) -> bool| {
            let is_wrong = |name: &&String| stored.column::<DB>(name).is_some_and(is_wrong);
            let found: Vec<_> = names.iter().filter(is_wrong).collect();
            (!found.is_empty()).then(|| list(&found))
        };
        if let Some(columns) = find(&table.columns.optional, |column| !column.is_nullable) {
            self.refuse(format!(
                "{subject} refuses NULL in {columns} of an optional value object; remove `NOT NULL`, or the `Option` \
                 of the field"
            ));
        }
        if let Some(columns) = find(&table.columns.written, |column| {
            column.is_computed || column.is_identity
        }) {
            self.refuse_writes(
                table,
                format!("{subject} generates {columns}; write `read_only` on the fields"),
            );
        }
        if table.id_source.is_none() {
            if let Some(columns) = find(&table.columns.ids, |column| column.is_identity) {
                let message = format!(
                    "{subject} generates {columns}; write `generated` on the id, and call `next_id`"
                );
                self.refuse_writes(table, message);
            }
            return;
        }
        let id_type = fields.first().map_or("", |(_, id)| id.written.name());
        if ["UUID", "BLOB", "TEXT"].contains(&id_type) {
            self.refuse(format!(
                "{subject} has ids of the type {id_type}, but a sequence gives integers; remove `generated` or \
                 `sequence`, and create the ids in your program"
            ));
        } else if stored.lacks_sequence {
            self.refuse_with(&table.no_sequence());
        }
    }

    /// Warns about required columns that an insert leaves out. A program that inserts nothing works.
    fn check_unwritten(&self, table: &Table, stored: &StoredTable, inserted: &[&str]) {
        let is_inserted = |name| inserted.iter().any(|own| DB::is_same_column(own, name));
        let unwritten: Vec<_> = stored
            .columns
            .iter()
            .filter(|column| !column.is_nullable && !column.has_default)
            .map(|column| column.name.as_str())
            .filter(|name| !is_inserted(name))
            .collect();
        if !unwritten.is_empty() {
            self.warn(format!(
                "{} needs values in {} that no field writes, so inserts fail; add a field without `read_only`, or a \
                 default",
                self.subject(table),
                list(&unwritten),
            ));
        }
    }

    fn check_archive(&mut self, stored: &StoredTable) {
        let archive = self.mapping.archive.as_deref();
        let Some(column) = archive.and_then(|name| stored.column::<DB>(name)) else {
            return;
        };
        let (subject, name) = (self.subject(&self.mapping.root), &column.name);
        if !column.takes_time || !column.is_nullable {
            self.refuse(format!(
                "{subject} can't archive in `{name}`, which has the type {}{}; `archive` needs a column for a time that \
                 accepts NULL: `timestamptz` on PostgreSQL, `TEXT` on SQLite",
                column.declared_type,
                if column.is_nullable { "" } else { " NOT NULL" },
            ));
        }
    }

    fn check_keys(&mut self, indexes: &[StoredIndex]) {
        let (mapping, subject) = (self.mapping, self.subject(&self.mapping.root));
        let ids = &mapping.root.columns.ids;
        if !indexes
            .iter()
            .any(|index| !index.is_partial && index.is_key::<DB>(ids))
        {
            let message = format!("{subject} has no unique index on {} alone", list(ids));
            match ids.len() {
                1 => self.warn(format!(
                    "{message}, so an id can match several rows; add a primary key or a unique index, or map a \
                     composite key with `#[aggregate(id, embed)]`"
                )),
                _ => self.refuse(format!("{message}; add a primary key or a unique index")),
            }
        }
        for child in mapping
            .children
            .iter()
            .filter(|child| !child.references.is_empty())
        {
            let columns: Vec<_> = child
                .references
                .iter()
                .map(|&name| name.to_owned())
                .collect();
            let is_unique =
                |index: &StoredIndex| !index.is_partial && index.makes_unique::<DB>(&columns);
            if !indexes.iter().any(is_unique) {
                self.refuse(format!(
                    "{subject} has no unique index on {}, so two aggregates can share the children in `{}`; add one",
                    list(&columns),
                    child.table,
                ));
            }
        }
        // The columns of an expression are unknown.
        let has_expression =
            |index: &StoredIndex| index.is_unique && index.columns.iter().any(String::is_empty);
        for key in &mapping.keys {
            let mut found = indexes
                .iter()
                .filter(|index| index.makes_unique::<DB>(key))
                .peekable();
            let columns = list(key);
            if found.peek().is_none() && !indexes.iter().any(has_expression) {
                self.refuse(format!(
                    "{subject} has no unique index on {columns}, so two aggregates can get the same key; add one, or \
                     list all columns of the index in `unique(..)`"
                ));
            } else if let Some(archive) = &mapping.archive
                && found.any(|index| !index.is_partial)
            {
                self.warn(format!(
                    "in {subject}, an archived row keeps its values of {columns}, so `find_by` finds nothing and `add` \
                     fails; add `WHERE {archive} IS NULL` to the unique index"
                ));
            }
        }
    }

    fn check_child(&mut self, child: &ChildTable, stored: &StoredTable) {
        let subject = self.subject(&child.table);
        let is_parent = |column: &String| {
            child
                .parent
                .iter()
                .any(|name| DB::is_same_column(name, column))
        };
        let is_usable = |index: &StoredIndex| index.columns.first().is_some_and(is_parent);
        let parent = child.parent.iter().map(|&name| name.to_owned());
        let key: Vec<_> = parent.chain(child.table.columns.ids.clone()).collect();
        let is_key = |index: &StoredIndex| index.makes_unique::<DB>(&key);
        match &stored.indexes {
            Some(indexes) if child.has_ids() && !indexes.iter().any(is_key) => self.warn(format!(
                "{subject} has no unique index on {}, so a save fails if another program has stored a child twice; add \
                 one",
                list(&key)
            )),
            Some(indexes) if !indexes.iter().any(is_usable) => self.warn(format!(
                "{subject} has no index on {}, so each load reads all its rows; add one",
                list(child.parent)
            )),
            _ => {}
        }
        let written = &self.mapping.root.columns.written;
        for (parent, referenced) in child.parent.iter().zip(child.references) {
            let is_written = written
                .iter()
                .any(|name| DB::is_same_column(name, referenced));
            let column = stored.column::<DB>(parent);
            if is_written && column.is_some_and(|column| !column.has_foreign_key) {
                self.warn(format!(
                    "{subject} has no foreign key on `{parent}`, so the aggregate loses its children if its field for \
                     `{referenced}` changes; add one that cascades updates"
                ));
            }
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

    fn is_root(&self, table: &Table) -> bool {
        std::ptr::eq(table, &self.mapping.root)
    }

    fn subject(&self, table: &Table) -> String {
        format!("the table `{table}` of `{}`", self.aggregate.rust_type)
    }

    fn refuse(&mut self, message: String) {
        self.problems.push(Problem::at(
            self.aggregate.file,
            self.aggregate.line,
            message,
        ));
    }

    fn refuse_with(&mut self, problem: &MappingProblem) {
        self.refuse(format!(
            "`{}` does not fit its tables: {problem}",
            self.aggregate.rust_type
        ));
    }

    /// Reports that writes will fail. For the aggregate's own table it only warns, because programs that only load it
    /// must keep working.
    fn refuse_writes(&mut self, table: &Table, message: String) {
        match self.is_root(table) {
            true => self.warn(message),
            false => self.refuse(message),
        }
    }

    fn warn(&self, message: String) {
        let problem = Problem::at(self.aggregate.file, self.aggregate.line, message);
        tracing::warn!(target: "outbox_runtime::app::checks", "{problem}");
    }
}

fn is_number(declared_type: &str) -> bool {
    let lower = declared_type.to_ascii_lowercase();
    lower.is_empty() || ["int", "numeric"].iter().any(|word| lower.contains(word))
}

fn list(columns: &[impl AsRef<str>]) -> String {
    let quoted: Vec<_> = columns
        .iter()
        .map(|name| format!("`{}`", name.as_ref()))
        .collect();
    quoted.join(", ")
}
