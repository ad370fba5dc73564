//! Compares the aggregates with their tables at startup.
//!
//! sqlx checks types only when it decodes a value. So without this check, a field could be written to a column from
//! which it can never be loaded.
//!
//! The app does not start if:
//!
//! - a table, a column or a sequence is missing. The problem has the `CREATE TABLE` or `ALTER TABLE`, which never runs
//! - a column's type does not fit its field
//! - two fields have the same column
//! - an optional value object or a variant has a `NOT NULL` column
//! - an enum type lacks a label of its `#[value_object]` or of a `discriminator`
//! - a generated column of a child has a field without `read_only`, or an id without `generated`
//! - the column of `archive` is not a nullable time, or that of `position` not an integer
//! - a composite id, a `unique(..)` or the target of a `parent` has no unique index
//! - a unique index on `position` includes archived rows
//!
//! It logs a warning if:
//!
//! - an id of one column has no unique index
//! - a generated column of the aggregate's own table lacks `read_only` or `generated`
//! - a `NOT NULL` column has neither a written field nor a default, so that inserts fail
//! - the `parent` and the id of an entity have no unique index
//! - the `parent` columns have no index, so that a load can read the whole table once for each aggregate
//! - `references` names a written field, and no foreign key keeps the children attached when it changes
//! - the index of a `unique(..)` includes archived rows. Add `WHERE deleted_at IS NULL`
//! - the index of a `unique(..)` has an expression, such as `lower(email)`, which `find_by` does not use
//! - the index of a `unique(..)` is partial, so that `find_by` can return a row outside of it. A condition on the
//!   column of `archive` is fine
//! - one `parent` column refers to two tables, without a `discriminator` for each
//! - the aggregate's table is a view on which `add` fails: each view on SQLite, one that is not updatable, or one with
//!   an `INSTEAD OF INSERT` trigger
//! - a foreign key to the aggregate's own child must be deferred

mod keys;

use std::collections::BTreeSet;
use std::marker::PhantomData;

use sqlx::TypeInfo;

use crate::domain::Isolation;
use crate::error::problem::Problem;
use crate::store::{
    AggregateRegistration, Backend, ColumnMismatch, ColumnType, ColumnTypes, Error, Facts,
    MappingProblem, SqlResult, StoredColumn, StoredTable, Table, TableMapping, add_column,
    create_statements,
};
use crate::unit_of_work::Outbox;

/// Returns the problems of all aggregates that are not `skipped`, and logs the warnings.
///
/// # Errors
/// If the database can't be read.
pub(in crate::app) async fn check_aggregate_tables<DB: Backend>(
    outbox: &Outbox<DB>,
    skipped: &BTreeSet<&'static str>,
) -> Result<Vec<Problem>, Error> {
    let mut aggregates: Vec<_> = AggregateRegistration::all()
        .filter(|aggregate| !skipped.contains(aggregate.aggregate_type))
        .collect();
    aggregates.sort_by_key(|aggregate| (aggregate.file, aggregate.line));
    let failed = |source| Error::database("reading the tables of an aggregate")(source);
    let sample_schema = outbox
        .inner
        .tenants
        .and_then(|tenants| match &tenants.isolation {
            Some(Isolation::Schemas { sample, .. }) => tenants.settings(Some(sample)),
            _ => None,
        });
    let mut problems = Vec::new();
    for &aggregate in &aggregates {
        let (mut pooled, mut transaction);
        let connection = match &sample_schema {
            None => {
                pooled = outbox.pool().acquire().await.map_err(failed)?;
                &mut *pooled
            }
            Some(settings) => {
                transaction = outbox.pool().begin().await.map_err(failed)?;
                DB::set_tenant(&mut transaction, settings)
                    .await
                    .map_err(failed)?;
                &mut *transaction
            }
        };
        let mut check = Check::<DB> {
            aggregate,
            mapping: (aggregate.table)(),
            problems: &mut problems,
            database: PhantomData,
        };
        let facts = outbox
            .inner
            .store
            .facts
            .read::<DB>(connection, check.mapping);
        let facts = facts.await.map_err(failed)?;
        check.run(connection, &facts).await.map_err(failed)?;
        check.check_common_tables(&aggregates, &facts);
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
    async fn run(&mut self, connection: &mut DB::Connection, facts: &Facts) -> SqlResult<()> {
        let mapping = self.mapping;
        if let Some(problem) = &facts.problem {
            self.refuse_with(problem);
        }
        let mut types = ColumnTypes::<DB>::default();
        (self.aggregate.column_types)(&mut types);
        // There are no types if this database can't store the aggregate. Code that tries it does not compile.
        let mut statements = create_statements(mapping, &types).into_iter();
        let mut types = types.all().iter();
        for (part, own) in facts.parts.iter().enumerate() {
            let table = mapping.table(part);
            let stored = &own.stored;
            let child = part
                .checked_sub(1)
                .and_then(|index| mapping.children.get(index));
            let version = child.is_none().then_some(&*mapping.version);
            let fields: Vec<_> = table.columns.all().chain(version).zip(&mut types).collect();
            let (inserted, archive): (Vec<_>, _) = match child {
                Some(child) => (child.inserted().collect(), child.archive),
                None => (
                    table.columns.inserted().chain(version).collect(),
                    mapping.archive.as_deref(),
                ),
            };
            let mut wanted = if part == 0 {
                mapping.columns().collect()
            } else {
                inserted.clone()
            };
            wanted.extend(
                table
                    .columns
                    .all()
                    .chain(child.and_then(|child| child.order_by)),
            );
            let below = mapping.children.iter().filter(|below| below.owner == part);
            wanted.extend(
                below
                    .flat_map(|below| &below.references)
                    .map(String::as_str)
                    .chain(archive),
            );
            let is_complete = self
                .has_columns(connection, part, stored, &fields, wanted, statements.next())
                .await?;
            self.check_types(connection, table, stored, &fields).await?;
            if !is_complete || fields.is_empty() {
                continue;
            }
            if let Some(child) = child
                && let Some(problem) =
                    DB::join_problem(connection, mapping.table(child.owner), child).await?
            {
                self.refuse(problem);
            }
            self.check_columns(table, stored, &fields);
            self.check_labels(table, stored, &fields);
            self.check_unwritten(table, stored, &inserted);
            self.check_archive(table, stored, archive);
            match (child, &stored.indexes) {
                (Some(child), _) => self.check_child(child, own, facts.parts.get(child.owner)),
                (None, Some(indexes)) => self.check_keys(stored, indexes),
                (None, None) => self.check_view(stored),
            }
        }
        self.check_forward_references(facts);
        Ok(())
    }

    async fn has_columns(
        &mut self,
        connection: &mut DB::Connection,
        part: usize,
        stored: &StoredTable,
        fields: &[(&str, &ColumnType<DB>)],
        mut wanted: Vec<&str>,
        sql: Option<String>,
    ) -> SqlResult<bool> {
        let table = self.mapping.table(part);
        let mut unmapped = Vec::from_iter(stored.columns.iter().map(|column| &column.name));
        unmapped.retain(|name| !wanted.iter().any(|own| DB::is_same_column(own, name)));
        let mut seen = BTreeSet::new();
        wanted.retain(|name| stored.column::<DB>(name).is_none() && seen.insert(*name));
        if wanted.is_empty() {
            return Ok(true);
        }
        let subject = self.subject(table);
        let columns = list(&wanted);
        let create = match sql.filter(|sql| !sql.is_empty()) {
            Some(sql) => format!("create it:\n{}", sql.trim_end()),
            None => format!("create it with the columns {columns}"),
        };
        let statements = wanted.iter().map(|name| {
            let field = fields.iter().find(|(own, _)| own == name);
            add_column(self.mapping, part, name, field.map(|(_, ty)| *ty))
        });
        let statements = Option::<Vec<_>>::from_iter(statements);
        let mut new_fields = fields.to_vec();
        new_fields.retain(|(name, _)| wanted.contains(name) && *name != self.mapping.version);
        let renamed = find_renamed(connection, table, stored, &new_fields, &unmapped).await?;
        // A view has no indexes.
        let add = match (renamed, statements, &stored.indexes) {
            (Some((old, new)), ..) => format!(
                "add them, but only if `{old}` is not the former name of `{new}`, because a new column lacks its values"
            ),
            (None, Some(all), Some(_)) => format!("add them in a migration:\n{}", all.join("\n")),
            _ => "add them".to_owned(),
        };
        let mut missing = format!("{subject} has no column(s) {columns}");
        if !unmapped.is_empty() {
            missing = format!("{missing}, and no field has {}", list(&unmapped));
        }
        self.refuse(match (stored.columns.is_empty(), self.is_root(table)) {
            (true, true) => format!(
                "{subject} does not exist; set another one with `#[aggregate(table = \"..\")]`, call \
                 `.without_table_check::<..>()` if it is in another database, or {create}"
            ),
            (true, false) => format!("{subject} does not exist; set another one with `children = \"..\"`, or {create}"),
            (false, true) => format!(
                "{missing}; if you have renamed a field, keep its stored values with `#[aggregate(column = \"..\")]`. \
                 Otherwise, write `#[aggregate(skip)]` on the fields, or {add}"
            ),
            (false, false) if wanted.contains(&"column") && wanted.contains(&"value") => format!(
                "{subject} has no column(s) {columns}; a discriminator is a column with its value, as in \
                 `discriminator(owner_type = \"Order\")`"
            ),
            (false, false) => format!(
                "{missing}; if you have renamed a field or a struct, keep its stored values with `column = \"..\"` on the \
                 child's field, or with `parent`, `position` or `order_by` on the aggregate's field. Otherwise, {add}"
            ),
        });
        Ok(false)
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
                "{subject} refuses NULL in {columns} of an optional value object or of an enum's variant; remove \
                 `NOT NULL`, or the `Option` of the field"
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
        if ["UUID", "BLOB", "TEXT"].contains(&id_type)
            || id_type == "VARCHAR" && !DB::CAPABILITIES.has_sequences
        {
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

    /// Compares enums with the enum types of their columns.
    fn check_labels(
        &mut self,
        table: &Table,
        stored: &StoredTable,
        fields: &[(&str, &ColumnType<DB>)],
    ) {
        let subject = self.subject(table);
        for (name, ty) in fields.iter().filter(|(_, ty)| !ty.labels().is_empty()) {
            let Some(column) = stored
                .column::<DB>(name)
                .filter(|column| !column.labels.is_empty())
            else {
                continue;
            };
            let missing = Vec::from_iter(
                ty.labels()
                    .iter()
                    .filter(|label| column.labels.iter().all(|other| other != *label)),
            );
            let unknown = Vec::from_iter(
                column
                    .labels
                    .iter()
                    .filter(|label| !ty.labels().contains(&label.as_str())),
            );
            if DB::CASTS_LABELS
                && self.is_root(table)
                && table.columns.ids.iter().any(|id| id == name)
            {
                self.refuse(format!("{subject} has an enum type in `{name}` of its id; derive `sqlx::Type` for that enum"));
            } else if !missing.is_empty() {
                self.refuse(format!(
                    "in {subject}, the type of `{name}` lacks the label(s) {}; add them, or write `rename_all` on the enum",
                    list(&missing)
                ));
            } else if !unknown.is_empty() {
                self.warn(format!(
                    "in {subject}, a row with {} in `{name}` can't be loaded; add a variant",
                    list(&unknown)
                ));
            }
        }
    }

    fn check_archive(&mut self, table: &Table, stored: &StoredTable, archive: Option<&str>) {
        let Some(column) = archive.and_then(|name| stored.column::<DB>(name)) else {
            return;
        };
        let subject = self.subject(table);
        let name = &column.name;
        if !column.takes_time || !column.is_nullable {
            self.refuse(format!(
                "{subject} can't archive in `{name}`, which has the type {}{}; `archive` needs a column for a time that \
                 accepts NULL: `timestamptz` on PostgreSQL, `TEXT` on SQLite, `DATETIME(6)` on MySQL",
                column.declared_type,
                if column.is_nullable { "" } else { " NOT NULL" },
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

fn list(columns: &[impl AsRef<str>]) -> String {
    let quoted: Vec<_> = columns
        .iter()
        .map(|name| format!("`{}`", name.as_ref()))
        .collect();
    quoted.join(", ")
}

/// A column without a field, and a field without a column that could be loaded from it.
async fn find_renamed<'a, DB: Backend>(
    connection: &mut DB::Connection,
    table: &Table,
    stored: &StoredTable,
    new_fields: &[(&'a str, &ColumnType<DB>)],
    unmapped: &[&'a String],
) -> SqlResult<Option<(&'a str, &'a str)>> {
    for &(new, ty) in new_fields {
        for old in unmapped {
            if DB::mismatches(connection, table, stored, &[(old, ty)])
                .await?
                .is_empty()
            {
                return Ok(Some((old, new)));
            }
        }
    }
    Ok(None)
}
