//! The writes of an aggregate's own row.

use std::fmt::Write as _;

use super::{is_live, pairs, placeholders, quoted};
use crate::store::mapping::{Table, TableMapping};
use crate::store::{RowWrite, Values, WriteStep};

impl RowWrite {
    /// The SQL of the write, which has an effect only if `condition` holds. [`WriteStep`] describes its arguments.
    pub(in crate::store) fn sql<DB: Values>(&self, condition: &str) -> String {
        let root = &self.table.root;
        let table = root.quoted::<DB>();
        let fields = || self.written(0).chain([self.table.version.as_str()]);
        let values = |names: &[&str]| {
            let values = names
                .iter()
                .zip(placeholders(self.first_argument, names.len()));
            Vec::from_iter(values.map(|(name, value)| self.cast::<DB>(0, name, value)))
        };
        match self.step {
            WriteStep::Insert => {
                let names =
                    Vec::from_iter(root.columns.ids.iter().map(String::as_str).chain(fields()));
                let if_new = match self.facts.as_ref().and_then(|facts| facts.id_key.as_ref()) {
                    Some(key) => DB::ignore_conflict(&quoted::<DB>("", key).join(", ")),
                    None => format!(
                        "AND NOT EXISTS (SELECT 1 FROM {table} WHERE {})",
                        self.has_id::<DB>()
                    ),
                };
                let insert = insert_into::<DB>(root, &quoted::<DB>("", &names));
                format!(
                    "{insert} SELECT {} WHERE {condition} {if_new}",
                    values(&names).join(", ")
                )
            }
            WriteStep::Update | WriteStep::Archive => {
                let names = Vec::from_iter(fields());
                let mut sets = pairs(&quoted::<DB>("", &names), &values(&names), ", ");
                if let (WriteStep::Archive, Some(archive)) = (self.step, &self.table.archive) {
                    let _ = write!(sets, ", {} = {}", DB::quote_name(archive), DB::NOW);
                }
                let row = self.is_expected_row::<DB>();
                format!("UPDATE {table} SET {sets} WHERE {row} AND {condition}")
            }
            WriteStep::Lock => {
                let (row, lock) = (self.is_expected_row::<DB>(), DB::FOR_UPDATE);
                format!("SELECT 1 FROM {table} WHERE {row} AND {condition}{lock}")
            }
            WriteStep::Delete => {
                let row = self.is_expected_row::<DB>();
                format!("DELETE FROM {table} WHERE {row} AND {condition}")
            }
            WriteStep::DeleteChildren { part } => self.delete_children_sql::<DB>(part, condition),
            WriteStep::Children(write) => self.children_sql::<DB>(write, condition, None),
        }
    }

    /// The same write for each row of the table `v`, whose columns after the first one are the arguments.
    #[cfg(feature = "sqlx-postgres")]
    pub(in crate::store) fn combined_sql<DB: Values>(&self, list: &str) -> String {
        if let WriteStep::Children(write) = self.step {
            return self.children_sql::<DB>(write, "true", Some(list));
        }
        let (root, version) = (&self.table.root, self.table.version.as_str());
        let is_insert = self.step == WriteStep::Insert;
        let new_ids = root
            .columns
            .ids
            .iter()
            .filter(|_| is_insert)
            .map(String::as_str);
        let names = Vec::from_iter(new_ids.chain(self.written(0)).chain([version]));
        let mut arguments = (2_usize..).map(|number| format!("v.column{number}"));
        let values = names.iter().zip(&mut arguments);
        let values = Vec::from_iter(values.map(|(name, value)| self.cast::<DB>(0, name, value)));
        let columns = quoted::<DB>("", &names);
        if is_insert {
            let key = self
                .facts
                .iter()
                .flat_map(|facts| facts.id_key.iter().flatten());
            let if_new = DB::ignore_conflict(&quoted::<DB>("", key).join(", "));
            let (insert, values) = (insert_into::<DB>(root, &columns), values.join(", "));
            return format!("{insert} SELECT {values} FROM {list} {if_new}");
        }
        let mut compared = quoted::<DB>("c.", &root.columns.ids);
        compared.push(format!("coalesce(c.{}, 0)", DB::quote_name(version)));
        let expected = Vec::from_iter(arguments.take(compared.len()));
        let row = pairs(&compared, &expected, " AND ")
            + &is_live::<DB>("c.", self.table.archive.as_deref());
        DB::update_from(
            &root.quoted::<DB>(),
            &pairs(&columns, &values, ", "),
            list,
            &row,
        )
    }

    /// The condition for the aggregate's row with the expected version.
    pub(in crate::store) fn is_expected_row<DB: Values>(&self) -> String {
        // The lock has checked the version, and a trigger of the children may have raised it since then.
        let is_locked = self.step == WriteStep::Delete && !self.table.children.is_empty();
        format!(
            "{} AND coalesce({}, 0) {} {}{}",
            self.has_id::<DB>(),
            DB::quote_name(&self.table.version),
            if is_locked { ">=" } else { "=" },
            self.after_id(),
            is_live::<DB>("", self.table.archive.as_deref()),
        )
    }

    /// The condition for the aggregate's row.
    pub(in crate::store) fn has_id<DB: Values>(&self) -> String {
        has_id::<DB>(self.table, self.before_id())
    }

    /// The placeholder after those of the aggregate's id: the expected version, or the number of children.
    pub(in crate::store) fn after_id(&self) -> String {
        let ids = self.table.root.columns.ids.len();
        placeholders(self.before_id() + ids, 1).concat()
    }

    /// The number of arguments before the aggregate's id.
    pub(in crate::store) fn before_id(&self) -> usize {
        match self.step {
            WriteStep::Update | WriteStep::Archive => {
                self.first_argument + self.written(0).count() + 1
            }
            _ => self.first_argument,
        }
    }

    /// The columns of fields that it writes in this part.
    pub(super) fn written(&self, part: usize) -> impl Iterator<Item = &str> {
        let all = self
            .table
            .table(part)
            .columns
            .written
            .iter()
            .zip(&*self.columns);
        all.filter_map(|(name, is_written)| is_written.then_some(name.as_str()))
    }

    /// The label of an enum is bound as a text, which a column with an enum type does not accept.
    pub(super) fn cast<DB: Values>(&self, part: usize, column: &str, value: String) -> String {
        let mut columns = self
            .facts
            .iter()
            .flat_map(|facts| &facts.parts[part].stored.columns);
        match columns
            .find(|stored| DB::CASTS_LABELS && stored.name == column && !stored.labels.is_empty())
        {
            Some(stored) => format!("CAST({value} AS {})", stored.declared_type),
            None => value,
        }
    }
}

fn has_id<DB: Values>(table: &TableMapping, before: usize) -> String {
    let ids = quoted::<DB>("", &table.root.columns.ids);
    pairs(&ids, &placeholders(before, ids.len()), " AND ")
}

pub(super) fn insert_into<DB: Values>(table: &Table, columns: &[String]) -> String {
    let overriding = table.id_source.map_or("", |_| DB::WITH_OWN_ID);
    let (table, columns) = (table.quoted::<DB>(), columns.join(", "));
    format!("INSERT INTO {table} ({columns}){overriding}")
}

/// The query for a stored version that differs, and the update that sets it. Their arguments are an id and a version.
pub(in crate::store::mapping) fn version_statements<DB: Values>(
    table: &TableMapping,
) -> [String; 2] {
    let (name, version) = (table.root.quoted::<DB>(), DB::quote_name(&table.version));
    let (row, wanted) = (
        has_id::<DB>(table, 0),
        placeholders(table.root.columns.ids.len(), 1).concat(),
    );
    [
        format!(
            "SELECT coalesce({version}, 0) FROM {name} WHERE {row} AND coalesce({version}, 0) <> {wanted}"
        ),
        format!("UPDATE {name} SET {version} = {wanted} WHERE {row}"),
    ]
}
