use std::fmt::Write as _;

use super::{pairs, placeholders, quoted};
use crate::store::mapping::{ChildTable, TableMapping};
use crate::store::{RowLock, Values};

const NO_RANK: &str = "CAST(NULL AS bigint)";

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
/// children follow, a tag, and, if the query [has ranks](has_ranks), the child's rank or position. Each row comes from
/// one table, and has `NULL` for the others. The tag is the aggregate's number times the number of tables, plus the
/// table's index (0 for the aggregate's own). Children without a rank arrive in their order.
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
        "WITH outbox_root AS MATERIALIZED (SELECT {loaded}{keys}, {} * row_number() OVER () AS outbox_tag {from})\n\
         SELECT {}, r.outbox_tag{} FROM outbox_root AS r{empty_tables}{children}",
        table.tables().count(),
        columns.join(", "),
        rank_column::<DB>(table, NO_RANK),
    )
}

/// Whether the query for this aggregate has a column for ranks.
pub(in crate::store::mapping) fn has_ranks<DB: Values>(table: &TableMapping) -> bool {
    !DB::HAS_LATERAL || table.children.iter().any(|child| child.position.is_some())
}

fn rank_column<DB: Values>(table: &TableMapping, rank: &str) -> String {
    match has_ranks::<DB>(table) {
        true => format!(", {rank}"),
        false => String::new(),
    }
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
    let ids = child.table.columns.ids.iter().map(String::as_str);
    let order = match child.position_column() {
        Some(position) => quoted::<DB>("c.", [position]),
        None => quoted::<DB>("c.", child.order_by.into_iter().chain(ids)),
    };
    let order_by = match order.is_empty() {
        true => String::new(),
        false => format!("ORDER BY {}", order.join(", ")),
    };
    let rank = match child.position {
        Some(_) => format!("CAST({} AS bigint)", order.concat()),
        None if DB::HAS_LATERAL => NO_RANK.to_owned(),
        None => format!("row_number() OVER ({order_by})"),
    };
    let keys = (0..child.parent.len()).map(|n| format!("r.outbox_key_{index}_{n}"));
    let keys: Vec<_> = keys.collect();
    let of_parent = pairs(&quoted::<DB>("c.", child.parent), &keys, " AND ");
    let name = child.table.quoted::<DB>();
    let columns = quoted::<DB>("c.", child.table.columns.all()).join(", ");
    let (before, after) = ("NULL, ".repeat(before), "NULL, ".repeat(after));
    let source = match DB::HAS_LATERAL {
        // An index can give each aggregate's children in order, which saves sorting and numbering all of them.
        true => {
            let is_loaded = |name: &&str| child.table.columns.all().any(|other| other == *name);
            let position = child.position_column().filter(|name| !is_loaded(name));
            let position = quoted::<DB>(", c.", position).concat();
            format!(
                ", LATERAL (SELECT {columns}{position} FROM {name} AS c WHERE {of_parent} {order_by}) AS c"
            )
        }
        false => format!(" JOIN {name} AS c ON {of_parent}"),
    };
    format!(
        "\nUNION ALL SELECT {before}{columns}, {after}r.outbox_tag + {}{} FROM outbox_root AS r{source}",
        index + 1,
        rank_column::<DB>(table, &rank),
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
        // PostgreSQL plans a query with such a list again for each load, which takes long with children.
        [id] if table.children.is_empty() => {
            format!("{id} IN ({})", placeholders(0, rows).join(", "))
        }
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
