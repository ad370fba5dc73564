//! The queries that read all aggregates of a type. `key` has the columns by which the pages are ordered.

use super::select::with_children;
use super::{placeholders, quoted};
use crate::store::mapping::{Table, TableMapping};
use crate::store::{RowLock, Values};

/// The query for `size` aggregates with their children, including archived aggregates. Its result is that of a load.
///
/// If `continues`, the arguments are the key of the previous aggregate. Rows with `NULL` in `nullable` are left out.
pub(in crate::store::mapping) fn page<DB: Values>(
    table: &TableMapping,
    (key, nullable): (&[&str], &[&str]),
    continues: bool,
    size: usize,
) -> String {
    let mut names = Vec::from_iter(table.loaded_names());
    for name in table.fields_of(0).flat_map(|n| &table.child(n).references) {
        if !names.iter().any(|other| other.eq_ignore_ascii_case(name)) {
            names.push(name);
        }
    }
    // Without the prefix, SQLite would take the name of a missing column for a text.
    let (names, key) = (
        quoted::<DB>("r.", names).join(", "),
        quoted::<DB>("r.", key),
    );
    let (order, name) = (
        format!("ORDER BY {}", key.join(", ")),
        table.root.quoted::<DB>(),
    );
    let after = continues.then(|| DB::is_after(&key, &placeholders(0, key.len())));
    let rows = format!(
        "SELECT {names} FROM {name} AS r WHERE {} AND NOT ({}) {order} LIMIT {size}",
        after.as_deref().unwrap_or("true"),
        has_null::<DB>(nullable),
    );
    match table.children.is_empty() {
        true => rows,
        false => with_children::<DB>(table, &format!("FROM ({rows}) AS r"), &order, RowLock::None),
    }
}

/// The query with a column for each of `count` pairs of arguments: 1 if they are equal as values of `column`, else 0.
///
/// It reads no row. The union gives the first value the type and the collation of the column.
pub(in crate::store::mapping) fn compare_pairs<DB: Values>(
    table: &Table,
    column: &str,
    count: usize,
) -> String {
    let (table, column) = (table.quoted::<DB>(), DB::quote_name(column));
    let empty = format!("SELECT r.{column} AS v FROM {table} AS r WHERE false");
    let compare = |[stored, written]: &[String; 2]| {
        format!(
            "(SELECT count(*) FROM ({empty} UNION ALL SELECT {stored}) AS s WHERE s.v = {written})"
        )
    };
    let values = placeholders(0, 2 * count);
    let columns = Vec::from_iter(values.as_chunks().0.iter().map(compare));
    format!("SELECT {}", columns.join(", "))
}

/// The query for the number of rows that [`page`] leaves out.
pub(in crate::store::mapping) fn count_nulls<DB: Values>(
    table: &TableMapping,
    nullable: &[&str],
) -> String {
    let (name, condition) = (table.root.quoted::<DB>(), has_null::<DB>(nullable));
    format!("SELECT count(*) FROM {name} AS r WHERE {condition}")
}

fn has_null<DB: Values>(columns: &[&str]) -> String {
    let tests = quoted::<DB>("r.", columns).into_iter();
    String::from_iter(tests.map(|name| name + " IS NULL OR ")) + "false"
}
