//! The writes for a database that can't join a list of arguments, because the list's columns would get types and
//! collations of their own. Each placeholder here meets its column directly.

use std::marker::PhantomData;

use super::children::Path;
use super::write::insert_into;
use super::{fingerprint, is_live, pairs, placeholders, quoted};
use crate::store::commit::row_write::{ChildAction, ChildWrite};
use crate::store::mapping::ChildTable;
use crate::store::mapping::snapshot::NO_POSITION;
use crate::store::{Backend, RowWrite, StoredTable, WriteStep};

/// One written row.
#[derive(Default)]
struct Target<'w> {
    /// The condition for the stored row.
    key: String,
    /// The written columns and their values.
    names: Vec<&'w str>,
    values: Vec<String>,
}

/// Reads the placeholders of rows, in the order of [`ChildWrite`].
struct Targets<'w, DB> {
    row: &'w RowWrite,
    write: ChildWrite,
    child: &'w ChildTable,
    /// The number of arguments so far.
    before: usize,
    database: PhantomData<DB>,
}

impl RowWrite {
    /// The statements of the write. Those in an inner list run only until one of them has hit a row.
    pub(in crate::store) fn plain_sql<DB: Backend>(&self) -> Vec<Vec<String>> {
        match self.step {
            WriteStep::Insert => {
                let ids = self.table.root.columns.ids.iter().map(String::as_str);
                let names =
                    Vec::from_iter(ids.chain(self.written(0)).chain([&*self.table.version]));
                let values = placeholders(self.first_argument, names.len());
                vec![vec![self.insert_values::<DB>(
                    0,
                    &[Target {
                        names,
                        values,
                        ..Target::default()
                    }],
                )]]
            }
            WriteStep::Children(write) => self.plain_children::<DB>(write),
            _ => vec![vec![self.sql::<DB>("true")]],
        }
    }

    /// The query for the row that has the id of an insert. With the lock, it ignores the transaction's snapshot.
    pub(in crate::store) fn taken_id_sql<DB: Backend>(&self) -> String {
        let (root, key) = (
            &self.table.root,
            self.facts.as_ref().and_then(|facts| facts.id_key.as_ref()),
        );
        let ids = &root.columns.ids;
        let id = Target {
            names: ids.iter().map(String::as_str).collect(),
            values: placeholders(self.first_argument, ids.len()),
            ..Target::default()
        };
        format!(
            "SELECT 1 FROM {} WHERE {} LOCK IN SHARE MODE",
            root.quoted::<DB>(),
            id.equals::<DB>(key.unwrap_or(ids))
        )
    }

    fn plain_children<DB: Backend>(&self, write: ChildWrite) -> Vec<Vec<String>> {
        let (part, child) = (write.part, self.table.child(write.part));
        let before = self.first_argument + self.table.root.columns.ids.len() + 1;
        let mut targets = Targets::<DB> {
            row: self,
            write,
            child,
            before,
            database: PhantomData,
        };
        let rows = Vec::from_iter((0..self.count).map(|_| targets.next_row()));
        let (table, live) = (child.table.quoted::<DB>(), is_live::<DB>("", child.archive));
        let any = format!(
            "({})",
            Vec::from_iter(rows.iter().map(|row| &*row.key)).join(" OR ")
        );
        let update =
            |sets: &str, rows: &str| format!("UPDATE {table} SET {sets} WHERE {rows}{live}");
        let remove = |rows: &str| match child.archive.map(DB::quote_name) {
            Some(archive) => update(&format!("{archive} = {}", DB::NOW), rows),
            None => format!("DELETE FROM {table} WHERE {rows}"),
        };
        let sql = match write.action {
            ChildAction::Clear { below, archives } => {
                self.clear::<DB>(below, archives, &self.is_below::<DB>(below, part, &any))
            }
            ChildAction::Remove => remove(&any),
            ChildAction::RemoveTwins => {
                let key = self
                    .stored(part)
                    .and_then(|table| table.keys().find(|index| !index.has_expression()));
                let order = key.map(|key| {
                    format!(
                        " ORDER BY {} DESC",
                        quoted::<DB>("", &key.columns).join(" DESC, ")
                    )
                });
                format!(
                    "{}{} LIMIT {}",
                    remove(&rows[0].key),
                    order.unwrap_or_default(),
                    self.count
                )
            }
            // Values are found by their positions, so all must move at once.
            ChildAction::Update {
                owner: false,
                position: true,
            } if rows[0].names.len() == 1 => {
                let cases = rows
                    .iter()
                    .map(|row| format!("WHEN {} THEN {} ", row.key, row.values[0]));
                let position = DB::quote_name(rows[0].names[0]);
                update(
                    &format!(
                        "{position} = CASE {}ELSE {position} END",
                        String::from_iter(cases)
                    ),
                    &any,
                )
            }
            ChildAction::Update { .. } => {
                return rows
                    .iter()
                    .map(|row| vec![update(&row.sets::<DB>(), &row.key)])
                    .collect();
            }
            ChildAction::Insert => return self.restore_or_insert::<DB>(part, &rows),
            ChildAction::Restore => return Vec::new(),
        };
        vec![vec![sql]]
    }

    fn clear<DB: Backend>(&self, part: usize, may_archive: bool, rows: &str) -> String {
        let child = self.table.child(part);
        let table = child.table.quoted::<DB>();
        match child.archive.filter(|_| may_archive).map(DB::quote_name) {
            // MariaDB uses an index for a subquery only in an update of several tables.
            Some(archive) => format!(
                "UPDATE {table} AS c, (SELECT 1) AS v SET c.{archive} = {} WHERE c.{archive} IS NULL AND {rows}",
                DB::NOW
            ),
            None => DB::delete_from(&table, rows),
        }
    }

    fn restore_or_insert<DB: Backend>(&self, part: usize, rows: &[Target<'_>]) -> Vec<Vec<String>> {
        let child = self.table.child(part);
        let key = self
            .facts
            .as_ref()
            .and_then(|facts| facts.parts[part].restore_key.as_ref());
        let Some((key, archive)) = key.zip(child.archive.map(DB::quote_name)) else {
            return vec![vec![self.insert_values::<DB>(part, rows)]];
        };
        let statements = |row: &Target<'_>| {
            // It also writes the key, because the archived row can have another spelling.
            let (table, sets, key) = (
                child.table.quoted::<DB>(),
                row.sets::<DB>(),
                row.equals::<DB>(key),
            );
            let restore = format!(
                "UPDATE {table} SET {sets}, {archive} = NULL WHERE {key} AND {archive} IS NOT NULL"
            );
            vec![
                restore,
                self.insert_values::<DB>(part, std::slice::from_ref(row)),
            ]
        };
        rows.iter().map(statements).collect()
    }

    /// An id that must not be 0 has a placeholder with `#`.
    fn insert_values<DB: Backend>(&self, part: usize, rows: &[Target<'_>]) -> String {
        let (table, names) = (self.table.table(part), &rows[0].names);
        let counter = names.iter().position(|name| {
            let column = self
                .stored(part)
                .and_then(|stored| stored.column::<DB>(name));
            table.columns.ids.iter().any(|id| id == name)
                && column.is_some_and(|column| column.replaces_zero)
        });
        let values = rows.iter().map(|row| {
            let mut values = row.values.clone();
            if let Some(index) = counter {
                values[index] = values[index].replace('$', "#");
            }
            values.join(", ")
        });
        format!(
            "{} VALUES ({})",
            insert_into::<DB>(table, &quoted::<DB>("", names)),
            Vec::from_iter(values).join("), (")
        )
    }

    fn stored(&self, part: usize) -> Option<&StoredTable> {
        Some(&self.facts.as_ref()?.parts[part].stored)
    }
}

impl Target<'_> {
    fn sets<DB: Backend>(&self) -> String {
        pairs(&quoted::<DB>("", &self.names), &self.values, ", ")
    }

    /// The condition that these columns have the written values.
    fn equals<DB: Backend>(&self, columns: &[String]) -> String {
        let all = self.names.iter().zip(&self.values);
        let compared = all.filter(|(name, _)| {
            columns
                .iter()
                .any(|column| DB::is_same_column(column, name))
        });
        Vec::from_iter(compared.map(|(name, value)| format!("{} = {value}", DB::quote_name(name))))
            .join(" AND ")
    }
}

impl<'w, DB: Backend> Targets<'w, DB> {
    fn take(&mut self, count: usize) -> Vec<String> {
        self.before += count;
        placeholders(self.before - count, count)
    }

    fn path(&mut self, part: usize) -> Path {
        if part == 0 {
            return self.row.root_path();
        }
        let child = self.row.table.child(part);
        let mut path = self.path(child.owner);
        path[part] = self.take(child.table.columns.ids.len());
        path
    }

    fn next_row(&mut self) -> Target<'w> {
        let (row, child, ChildWrite { part, action, .. }) = (self.row, self.child, self.write);
        let is_new = matches!(action, ChildAction::Insert | ChildAction::Restore);
        let key = if is_new { String::new() } else { self.key() };
        let (mut names, mut values) = (Vec::new(), Vec::new());
        if action.sets_owner() {
            let path = self.path(part);
            names.extend(child.parent.iter().map(String::as_str));
            values.extend(row.parent::<DB>(part, &path));
            if is_new {
                names.extend(child.table.columns.ids.iter().map(String::as_str));
                values.extend_from_slice(&path[part]);
            }
        }
        names.extend(
            row.written(part)
                .chain(child.position_column().filter(|_| action.sets_position())),
        );
        values.extend(self.take(names.len() - values.len()));
        Target { key, names, values }
    }

    fn key(&mut self) -> String {
        let (row, part, child) = (self.row, self.write.part, self.child);
        let (path, ids) = (self.path(part), &child.table.columns.ids);
        let columns = [&child.parent[..], ids].concat();
        let values = [row.parent::<DB>(part, &path), path[part].clone()].concat();
        let mut all = vec![pairs(&quoted::<DB>("", &columns), &values, " AND ")];
        // Without a unique index, a collation can make the ids of two children equal.
        if let Some(stored) = row.stored(part)
            && !stored
                .keys()
                .any(|index| index.makes_unique::<DB>(&columns))
        {
            let bytes = |text: &str| format!("CAST(CONVERT({text} USING utf8mb4) AS BINARY)");
            for (id, value) in ids.iter().zip(&path[part]) {
                if stored
                    .column::<DB>(id)
                    .is_some_and(|column| column.has_collation)
                {
                    all.push(format!("{} = {}", bytes(&DB::quote_name(id)), bytes(value)));
                }
            }
        }
        if child.has_fingerprints() {
            let (known, position) = (self.take(1).concat(), self.take(1).concat());
            let is_same = format!("{} = {known}", fingerprint::<DB>("", child));
            let column = child.position_column().map(DB::quote_name).map(|column| {
                match self.write.lacks_positions {
                    true => format!("coalesce({column}, {NO_POSITION})"),
                    false => column,
                }
            });
            all.push(match column {
                // A row that was inserted since the load has only its position.
                Some(column) => format!("{column} = {position} AND coalesce({is_same}, true)"),
                None => is_same,
            });
        }
        all.join(" AND ")
    }
}
