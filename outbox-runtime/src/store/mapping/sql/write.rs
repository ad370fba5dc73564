use std::fmt::Write as _;

use super::{pairs, placeholders, quoted};
use crate::store::mapping::{ChildTable, Table};
use crate::store::write::{ChildAction, WriteStep};
use crate::store::{RowWrite, Values};

impl RowWrite {
    /// The SQL of the write, which has an effect only if `condition` holds. [`WriteStep`] describes its arguments.
    pub(in crate::store) fn sql<DB: Values>(&self, condition: &str) -> String {
        let root = &self.table.root;
        let table = root.quoted::<DB>();
        let version = [self.table.version.as_str()];
        match self.step {
            WriteStep::Insert => {
                let columns = quoted::<DB>("", root.columns.inserted().chain(version));
                format!(
                    "{} SELECT {} WHERE {condition} ON CONFLICT ({}) DO NOTHING",
                    insert_into::<DB>(root, &columns),
                    placeholders(self.first_argument, columns.len()).join(", "),
                    quoted::<DB>("", &root.columns.ids).join(", "),
                )
            }
            WriteStep::Update | WriteStep::Archive => {
                let written = root.columns.written.iter().map(String::as_str);
                let columns = quoted::<DB>("", written.chain(version));
                let values = placeholders(self.first_argument, columns.len());
                let mut sets = pairs(&columns, &values, ", ");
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
            WriteStep::DeleteChildren { table } => self.with_child(table, |child| {
                let of_parent = self.is_of_parent::<DB>(child);
                let table = child.table.quoted::<DB>();
                format!("DELETE FROM {table} AS c WHERE {of_parent} AND {condition}")
            }),
            WriteStep::Children {
                table,
                action,
                rows,
            } => self.with_child(table, |child| {
                self.children_sql::<DB>(child, action, rows, condition)
            }),
        }
    }

    /// The condition for the aggregate's row with the expected version.
    pub(in crate::store) fn is_expected_row<DB: Values>(&self) -> String {
        let version = DB::quote_name(&self.table.version);
        let mut sql = format!(
            "{} AND coalesce({version}, 0) = {}",
            self.has_id::<DB>(),
            self.after_id()
        );
        if let Some(archive) = &self.table.archive {
            let _ = write!(sql, " AND {} IS NULL", DB::quote_name(archive));
        }
        sql
    }

    /// The condition for the aggregate's row.
    pub(in crate::store) fn has_id<DB: Values>(&self) -> String {
        let ids = quoted::<DB>("", &self.table.root.columns.ids);
        pairs(&ids, &placeholders(self.before_id(), ids.len()), " AND ")
    }

    /// The placeholder after those of the aggregate's id: the expected version, or the number of children.
    pub(in crate::store) fn after_id(&self) -> String {
        let ids = self.table.root.columns.ids.len();
        format!("${}", self.before_id() + ids + 1)
    }

    /// The number of arguments before the aggregate's id.
    fn before_id(&self) -> usize {
        match self.step {
            WriteStep::Update | WriteStep::Archive => {
                self.first_argument + self.table.root.columns.written.len() + 1
            }
            _ => self.first_argument,
        }
    }

    fn with_child(&self, index: usize, sql: impl FnOnce(&ChildTable) -> String) -> String {
        self.table.children.get(index).map(sql).unwrap_or_default()
    }

    /// The values of a child's foreign key.
    fn parent<DB: Values>(&self, child: &ChildTable) -> Vec<String> {
        if child.references.is_empty() {
            return placeholders(self.before_id(), child.parent.len());
        }
        let (root, has_id) = (self.table.root.quoted::<DB>(), self.has_id::<DB>());
        let select = |column| format!("(SELECT {column} FROM {root} WHERE {has_id})");
        let columns = quoted::<DB>("", child.references);
        columns.into_iter().map(select).collect()
    }

    fn is_of_parent<DB: Values>(&self, child: &ChildTable) -> String {
        let columns = quoted::<DB>("c.", child.parent);
        pairs(&columns, &self.parent::<DB>(child), " AND ")
    }

    fn children_sql<DB: Values>(
        &self,
        child: &ChildTable,
        action: ChildAction,
        rows: usize,
        condition: &str,
    ) -> String {
        let (table, columns) = (child.table.quoted::<DB>(), &child.table.columns);
        let fields = columns.written.iter().map(String::as_str);
        let fields = fields.filter(|_| action.writes_fields());
        let position = child.position_column();
        let position = position.filter(|_| action != ChildAction::Delete);
        let written = quoted::<DB>("", fields.chain(position));
        let width = columns.ids.len() + written.len();

        // The first column numbers the rows, so that those which fill up the list can be left out.
        let before = self.before_id() + self.table.root.columns.ids.len() + 1;
        let row = |n: usize| {
            let values = placeholders(before + n * width, width);
            format!("({}, {})", n + 1, values.join(", "))
        };
        let list: Vec<_> = (0..rows).map(row).collect();
        let source = format!(
            "FROM (VALUES {}) AS v WHERE v.column1 <= {}",
            list.join(", "),
            self.after_id()
        );
        let values: Vec<_> = (2..width + 2).map(|n| format!("v.column{n}")).collect();
        let (id_values, written_values) = values.split_at(columns.ids.len());
        let (ids, of_parent) = (
            quoted::<DB>("c.", &columns.ids),
            self.is_of_parent::<DB>(child),
        );
        match action {
            ChildAction::Delete => format!(
                "DELETE FROM {table} AS c WHERE {of_parent} AND ({}) IN (SELECT {} {source}) AND {condition}",
                ids.join(", "),
                id_values.join(", "),
            ),
            ChildAction::Move | ChildAction::Update => format!(
                "UPDATE {table} AS c SET {} {source} AND {of_parent} AND {} AND {condition}",
                pairs(&written, written_values, ", "),
                pairs(&ids, id_values, " AND "),
            ),
            ChildAction::Insert => format!(
                "{} SELECT {}, {} {source} AND {condition}",
                insert_into::<DB>(&child.table, &quoted::<DB>("", child.inserted())),
                self.parent::<DB>(child).join(", "),
                values.join(", "),
            ),
        }
    }
}

fn insert_into<DB: Values>(table: &Table, columns: &[String]) -> String {
    let overriding = table.id_source.map_or("", |_| DB::WITH_OWN_ID);
    let (table, columns) = (table.quoted::<DB>(), columns.join(", "));
    format!("INSERT INTO {table} ({columns}){overriding}")
}
