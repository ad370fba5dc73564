//! The writes of children. `c` is the written table, and `v` the list of arguments.

use std::marker::PhantomData;

use super::write::insert_into;
use super::{fingerprint, is_live, is_of_field, literal, pairs, placeholders, quoted};
use crate::store::commit::row_write::{ChildAction, ChildWrite};
use crate::store::mapping::snapshot::NO_POSITION;
use crate::store::mapping::{ChildTable, Origin};
use crate::store::{RowWrite, Values};

/// For each part, the expressions for the id of a row or of its owner there.
pub(super) type Path = Vec<Vec<String>>;

/// The expressions for the arguments of a row, in the order of [`ChildWrite`].
struct Arguments<'w, DB> {
    row: &'w RowWrite,
    write: ChildWrite,
    child: &'w ChildTable,
    /// The number of arguments so far.
    width: usize,
    /// Whether each row begins with the id of its aggregate.
    is_combined: bool,
    database: PhantomData<DB>,
}

/// The conditions for a stored row.
#[derive(Default)]
struct Key {
    /// The condition that is the same for all rows.
    constant: String,
    /// Expressions of `c`, and those of `v` that they must equal.
    columns: Vec<String>,
    values: Vec<String>,
    /// Another condition on both.
    check: Option<String>,
}

impl RowWrite {
    pub(super) fn delete_children_sql<DB: Values>(&self, part: usize, condition: &str) -> String {
        let rows = self.is_below::<DB>(part, 0, "");
        self.remove_sql::<DB>(part, false, &format!("{rows} AND {condition}"))
    }

    /// `combined` is the table `v` with the rows of many aggregates. Without it, the write has its own arguments.
    pub(super) fn children_sql<DB: Values>(
        &self,
        write: ChildWrite,
        condition: &str,
        combined: Option<&str>,
    ) -> String {
        let (part, child) = (write.part, self.table.child(write.part));
        let table = child.table.quoted::<DB>();
        let mut arguments = Arguments::<DB> {
            row: self,
            write,
            child,
            width: combined.map_or(0, |_| self.table.root.columns.ids.len()),
            is_combined: combined.is_some(),
            database: PhantomData,
        };
        let is_new = matches!(write.action, ChildAction::Insert | ChildAction::Restore);
        let key = if is_new {
            Key::default()
        } else {
            arguments.key()
        };
        let (names, values) = arguments.assignments(is_new);
        let columns = quoted::<DB>("", &names);
        let (list, is_used) = match combined {
            Some(list) => (list.to_owned(), "true".to_owned()),
            // The first column numbers the rows, so that those which fill up the list can be left out.
            None => (
                arguments.list(),
                format!("v.column1 <= {}", self.after_id()),
            ),
        };
        let source = format!("FROM {list} WHERE {is_used}");
        let live = is_live::<DB>("c.", child.archive);
        let restore_key = self
            .facts
            .as_ref()
            .and_then(|facts| facts.parts[part].restore_key.as_ref());
        let (mut archived, mut restored) = (Vec::new(), Vec::new());
        if let Some((key, archive)) = restore_key.zip(child.archive.map(DB::quote_name)) {
            for ((name, column), value) in names.iter().zip(&columns).zip(&values) {
                match key.iter().any(|other| other == name) {
                    true => archived.push(format!("c.{column} = {value}")),
                    false => restored.push(format!("{column} = {value}")),
                }
            }
            archived.push(format!("c.{archive} IS NOT NULL"));
            restored.push(format!("{archive} = NULL"));
        }
        let archived = archived.join(" AND ");
        let remove = |part, archives, rows: &str| {
            self.remove_sql::<DB>(part, archives, &format!("{rows} AND {condition}"))
        };
        let update = |sets: &str, rows: &str| {
            DB::update_from(
                &table,
                sets,
                &list,
                &format!("{is_used} AND {rows} AND {condition}"),
            )
        };
        match write.action {
            ChildAction::Clear { below, archives } => remove(
                below,
                archives,
                &self.is_below::<DB>(below, part, &key.is_in(&source)),
            ),
            // Only a join can return which rows of the list were found.
            ChildAction::Remove if combined.is_some() => match child.archive.map(DB::quote_name) {
                Some(archive) => update(
                    &format!("{archive} = {}", DB::NOW),
                    &(key.is_equal() + &live),
                ),
                None => format!(
                    "DELETE FROM {table} AS c USING {list} WHERE {}",
                    key.is_equal()
                ),
            },
            ChildAction::Remove => remove(part, true, &key.is_in(&source)),
            ChildAction::RemoveTwins => {
                let (id, rows, count) = (DB::ROW_ID, key.is_in(&source), self.after_id());
                let some = format!(
                    "SELECT {id} FROM {table} AS c WHERE {rows}{live} ORDER BY 1 DESC LIMIT {count}"
                );
                remove(part, true, &format!("{rows} AND ({id}) IN ({some})"))
            }
            ChildAction::Update { .. } => {
                update(&pairs(&columns, &values, ", "), &(key.is_equal() + &live))
            }
            ChildAction::Restore => update(&restored.join(", "), &archived),
            ChildAction::Insert => {
                let insert = insert_into::<DB>(&child.table, &columns);
                let insert = format!(
                    "{insert} SELECT {} {source} AND {condition}",
                    values.join(", ")
                );
                match restore_key {
                    Some(_) => format!(
                        "{insert} AND NOT EXISTS (SELECT 1 FROM {table} AS c WHERE {archived})"
                    ),
                    None => insert,
                }
            }
        }
    }

    fn remove_sql<DB: Values>(&self, part: usize, may_archive: bool, rows: &str) -> String {
        let child = self.table.child(part);
        let table = child.table.quoted::<DB>();
        match child.archive.filter(|_| may_archive).map(DB::quote_name) {
            Some(archive) => format!(
                "UPDATE {table} AS c SET {archive} = {} WHERE c.{archive} IS NULL AND {rows}",
                DB::NOW
            ),
            None => DB::delete_from(&table, rows),
        }
    }

    /// The condition for the rows of `part` below the `rows` of the part `top`, or below the aggregate.
    pub(super) fn is_below<DB: Values>(&self, part: usize, top: usize, rows: &str) -> String {
        if part == top {
            return rows.to_owned();
        }
        let child = self.table.child(part);
        let parent = quoted::<DB>("c.", &child.parent);
        let owners = match child.owner {
            0 => {
                return pairs(
                    &parent,
                    &self.parent::<DB>(part, &self.root_path()),
                    " AND ",
                );
            }
            owner => self.is_below::<DB>(owner, top, rows),
        };
        format!(
            "({}) IN (SELECT {} FROM {} AS c WHERE {owners}){}",
            quoted::<DB>("c.", child.foreign_key()).join(", "),
            quoted::<DB>("c.", &child.references).join(", "),
            self.table.table(child.owner).quoted::<DB>(),
            is_of_field::<DB>(child),
        )
    }

    pub(super) fn root_path(&self) -> Path {
        let mut path = vec![Vec::new(); self.table.children.len() + 1];
        path[0] = placeholders(self.first_argument, self.table.root.columns.ids.len());
        path
    }

    /// The values of a child's foreign key.
    pub(super) fn parent<DB: Values>(&self, part: usize, path: &Path) -> Vec<String> {
        let value = |name: &String| match self.table.origin(part, name) {
            Origin::Id(part, index) => path[part][index].clone(),
            Origin::Constant(value) => literal::<DB>(value),
            Origin::Column(part, name) => {
                let table = self.table.table(part);
                let mut row = pairs(
                    &quoted::<DB>("p.", &table.columns.ids),
                    &path[part],
                    " AND ",
                );
                if part > 0 {
                    let child = self.table.child(part);
                    let owner = pairs(
                        &quoted::<DB>("p.", &child.parent),
                        &self.parent::<DB>(part, path),
                        " AND ",
                    );
                    row = format!("{row} AND {owner}{}", is_live::<DB>("p.", child.archive));
                }
                format!(
                    "(SELECT p.{} FROM {} AS p WHERE {row})",
                    DB::quote_name(name),
                    table.quoted::<DB>()
                )
            }
        };
        self.table.child(part).parent.iter().map(value).collect()
    }
}

impl<'w, DB: Values> Arguments<'w, DB> {
    fn next(&mut self) -> String {
        self.width += 1;
        format!("v.column{}", self.width + 1)
    }

    fn path(&mut self, part: usize) -> Path {
        let row = self.row;
        if part == 0 {
            let mut path = row.root_path();
            if self.is_combined {
                path[0] = Vec::from_iter(
                    (0..path[0].len()).map(|index| format!("v.column{}", index + 2)),
                );
            }
            return path;
        }
        let child = row.table.child(part);
        let mut path = self.path(child.owner);
        path[part] = child
            .table
            .columns
            .ids
            .iter()
            .map(|name| row.cast::<DB>(part, name, self.next()))
            .collect();
        path
    }

    fn key(&mut self) -> Key {
        let (part, child) = (self.write.part, self.child);
        let path = self.path(part);
        let mut key = Key::default();
        let mut constants = Vec::new();
        for (name, value) in child.parent.iter().zip(self.row.parent::<DB>(part, &path)) {
            let column = format!("c.{}", DB::quote_name(name));
            // A literal gets the type of its column only in a direct comparison.
            if child.owner == 0 && !self.is_combined
                || matches!(self.row.table.origin(part, name), Origin::Constant(_))
            {
                constants.push(format!("{column} = {value}"));
            } else {
                key.columns.push(column);
                key.values.push(value);
            }
        }
        key.constant = match constants.is_empty() {
            true => "true".to_owned(),
            false => constants.join(" AND "),
        };
        key.columns
            .extend(quoted::<DB>("c.", &child.table.columns.ids));
        key.values.extend_from_slice(&path[part]);
        if child.has_fingerprints() {
            let (stored, known, position) =
                (fingerprint::<DB>("c.", child), self.next(), self.next());
            let column = child.position_column().map(DB::quote_name);
            // A row that was inserted since the load has only its position.
            key.check = column
                .is_some()
                .then(|| format!("({known} IS NULL OR {known} = {stored})"));
            let (column, value) = match column {
                Some(column) if self.write.lacks_positions => {
                    (format!("coalesce(c.{column}, {NO_POSITION})"), position)
                }
                Some(column) => (format!("c.{column}"), position),
                None => (stored, known),
            };
            key.columns.push(column);
            key.values.push(value);
        }
        key
    }

    /// The written columns and their values.
    fn assignments(&mut self, is_new: bool) -> (Vec<&'w str>, Vec<String>) {
        let (row, child, ChildWrite { part, action, .. }) = (self.row, self.child, self.write);
        let mut all = Vec::new();
        if action.sets_owner() {
            let path = self.path(part);
            all.extend(
                child
                    .parent
                    .iter()
                    .map(String::as_str)
                    .zip(row.parent::<DB>(part, &path)),
            );
            if is_new {
                all.extend(
                    child
                        .table
                        .columns
                        .ids
                        .iter()
                        .map(String::as_str)
                        .zip(path[part].clone()),
                );
            }
        }
        let position = child.position_column().filter(|_| action.sets_position());
        all.extend(
            row.written(part)
                .chain(position)
                .map(|name| (name, row.cast::<DB>(part, name, self.next()))),
        );
        all.into_iter().unzip()
    }

    /// The table `v` with all arguments so far.
    fn list(&self) -> String {
        let before = self.row.first_argument + self.row.table.root.columns.ids.len() + 1;
        let row = |n: usize| {
            [
                vec![(n + 1).to_string()],
                placeholders(before + n * self.width, self.width),
            ]
            .concat()
        };
        DB::row_list(&Vec::from_iter((0..self.write.rows).map(row)))
    }
}

impl Key {
    /// The condition of a join.
    fn is_equal(&self) -> String {
        let equal = pairs(&self.columns, &self.values, " AND ");
        let all = [&self.constant, &equal].into_iter().chain(&self.check);
        Vec::from_iter(all.filter(|one| !one.is_empty()).cloned()).join(" AND ")
    }

    /// The condition without a join. SQLite uses an index for `IN`, but not for `EXISTS`.
    fn is_in(&self, source: &str) -> String {
        let mut all = vec![self.constant.clone()];
        if !self.columns.is_empty() {
            all.push(format!(
                "({}) IN (SELECT {} {source})",
                self.columns.join(", "),
                self.values.join(", ")
            ));
        }
        if self.check.is_some() || self.columns.is_empty() {
            all.push(format!(
                "EXISTS (SELECT 1 {source} AND {})",
                self.is_equal()
            ));
        }
        all.join(" AND ")
    }
}
