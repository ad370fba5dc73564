use std::fmt::Write as _;

use super::{pairs, placeholders, quoted};
use crate::store::mapping::{ChildTable, TableMapping};
use crate::store::{RowLock, Values};

/// Which aggregates to load. The arguments are the columns of each id, or of the key.
#[derive(Debug, Clone, Copy)]
pub(in crate::store::mapping) enum Selection {
    /// This many ids.
    Ids(usize),
    /// The unique key with this index.
    Key(usize),
}

/// The query that locks the rows of aggregates.
pub(in crate::store::mapping) fn lock<DB: Values>(
    table: &TableMapping,
    selection: Selection,
) -> String {
    format!(
        "SELECT 1 {}{}",
        from::<DB>(table, selection),
        DB::FOR_UPDATE
    )
}

/// The query for aggregates with their children. It locks only aggregates without tables of children.
///
/// Without such tables, a row has the columns of [`TableMapping::loaded_names`]. Otherwise, those of each table of
/// children follow, and three numbers: of the aggregate, of the table (0 for the aggregate's own), and the child's rank
/// or position. Each row comes from one table, and has `NULL` for the others.
pub(in crate::store::mapping) fn select<DB: Values>(
    table: &TableMapping,
    selection: Selection,
    row_lock: RowLock,
) -> String {
    let loaded = quoted::<DB>("", table.loaded_names()).join(", ");
    let from = from::<DB>(table, selection);
    if table.children.is_empty() {
        let row_lock = match row_lock {
            RowLock::None => "",
            RowLock::ForUpdate => DB::FOR_UPDATE,
        };
        return format!("SELECT {loaded} {from}{row_lock}");
    }
    let (mut keys, mut empty_tables, mut children) = (String::new(), String::new(), String::new());
    let mut columns = quoted::<DB>("r.", table.loaded_names());
    for (index, child) in table.children.iter().enumerate() {
        let referenced = match child.references {
            [] => quoted::<DB>("", &table.root.columns.ids),
            references => quoted::<DB>("", references),
        };
        for (n, column) in referenced.iter().enumerate() {
            let _ = write!(keys, ", {column} AS outbox_key_{index}_{n}");
        }
        // The first part of a union decides the types of the columns, so it needs those of the children.
        let _ = write!(
            empty_tables,
            " LEFT JOIN (SELECT {} FROM {} LIMIT 0) AS c{index} ON true",
            quoted::<DB>("", child.table.columns.all()).join(", "),
            child.table.quoted::<DB>(),
        );
        children.push_str(&select_children::<DB>(table, child, index, columns.len()));
        let alias = format!("c{index}.");
        columns.extend(quoted::<DB>(&alias, child.table.columns.all()));
    }
    format!(
        "WITH outbox_root AS MATERIALIZED (SELECT {loaded}{keys}, row_number() OVER () AS outbox_number {from})\n\
         SELECT {}, r.outbox_number, CAST(0 AS bigint), CAST(0 AS bigint) FROM outbox_root AS r{empty_tables}{children}",
        columns.join(", "),
    )
}

/// The part of the union for one table of children, whose columns follow `before` others.
fn select_children<DB: Values>(
    table: &TableMapping,
    child: &ChildTable,
    index: usize,
    before: usize,
) -> String {
    let later = table.children.iter().skip(index + 1);
    let after = later.flat_map(|other| other.table.columns.all()).count();
    let rank = match child.position_column() {
        Some(position) => format!("CAST(c.{} AS bigint)", DB::quote_name(position)),
        None => {
            let ids = child.table.columns.ids.iter().map(String::as_str);
            match quoted::<DB>("c.", child.order_by.into_iter().chain(ids)).join(", ") {
                order if order.is_empty() => "row_number() OVER ()".to_owned(),
                order => format!("row_number() OVER (ORDER BY {order})"),
            }
        }
    };
    let keys = (0..child.parent.len()).map(|n| format!("r.outbox_key_{index}_{n}"));
    format!(
        "\nUNION ALL SELECT {}{}, {}r.outbox_number, CAST({} AS bigint), {rank} FROM outbox_root AS r JOIN {} AS c ON {}",
        "NULL, ".repeat(before),
        quoted::<DB>("c.", child.table.columns.all()).join(", "),
        "NULL, ".repeat(after),
        index + 1,
        child.table.quoted::<DB>(),
        pairs(
            &quoted::<DB>("c.", child.parent),
            &keys.collect::<Vec<_>>(),
            " AND "
        ),
    )
}

/// `FROM` and `WHERE` for the rows of the aggregate's own table.
fn from<DB: Values>(table: &TableMapping, selection: Selection) -> String {
    let (columns, rows) = match selection {
        Selection::Ids(ids) => (quoted::<DB>("", &table.root.columns.ids), ids),
        Selection::Key(key) => (
            quoted::<DB>("", table.keys.get(key).into_iter().flatten()),
            1,
        ),
    };
    let width = columns.len();
    let mut condition = match columns.as_slice() {
        [id] => format!("{id} IN ({})", placeholders(0, rows).join(", ")),
        _ if rows == 1 => pairs(&columns, &placeholders(0, width), " AND "),
        _ => {
            let values = (0..rows).map(|row| placeholders(row * width, width).join(", "));
            // SQLite uses the index only with the `SELECT`.
            format!(
                "({}) IN (SELECT * FROM (VALUES ({})) AS v)",
                columns.join(", "),
                values.collect::<Vec<_>>().join("), ("),
            )
        }
    };
    if let Some(archive) = &table.archive {
        let _ = write!(condition, " AND {} IS NULL", DB::quote_name(archive));
    }
    format!("FROM {} WHERE {condition}", table.root.quoted::<DB>())
}
