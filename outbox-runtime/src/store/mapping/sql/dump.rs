//! Reads whole tables of aggregates, for the test kit.

use super::quoted;
use crate::store::{Backend, Row, SqlResult, Table, TableMapping};

/// The mapped columns of all rows of a table, without the version.
pub(crate) struct TableDump {
    pub(crate) table: &'static Table,
    pub(crate) columns: Vec<&'static str>,
    /// Each value is a text, unless its column is binary.
    pub(crate) rows: Vec<Vec<Option<Vec<u8>>>>,
}

/// Leaves out missing tables and columns. With `lacks_tenant`, also the tables whose policies may need one.
pub(crate) async fn dump_tables<DB: Backend>(
    connection: &mut DB::Connection,
    mapping: &'static TableMapping,
    lacks_tenant: bool,
) -> SqlResult<Vec<TableDump>> {
    let mut dumps = Vec::new();
    for (table, mut columns) in mapped_columns(mapping) {
        let stored = DB::describe_table(connection, table).await?;
        columns.retain(|name| {
            let is_read_only = table.columns.read_only.iter().any(|one| one == name);
            stored
                .column::<DB>(name)
                .is_some_and(|column| !(is_read_only && column.is_identity))
        });
        if columns.is_empty() || lacks_tenant && stored.has_row_security {
            continue;
        }
        let cast = |name| format!("CAST({name} AS {})", DB::DUMP_TYPE);
        let list = Vec::from_iter(quoted::<DB>("", &columns).into_iter().map(cast));
        let sql = format!("SELECT {} FROM {}", list.join(", "), table.quoted::<DB>());
        let rows = DB::fetch_all(connection, sql, Default::default()).await?;
        let rows = rows
            .iter()
            .map(|row| values(row, columns.len()))
            .collect::<SqlResult<_>>()?;
        dumps.push(TableDump {
            table,
            columns,
            rows,
        });
    }
    Ok(dumps)
}

fn mapped_columns(mapping: &TableMapping) -> Vec<(&Table, Vec<&str>)> {
    let own = mapping.root.columns.all().chain(mapping.archive.as_deref());
    let mut tables = vec![(&mapping.root, Vec::from_iter(own))];
    for child in &mapping.children {
        let read_only = child.table.columns.read_only.iter().map(String::as_str);
        let columns = child.inserted().chain(read_only).chain(child.archive);
        tables.push((&child.table, columns.collect()));
    }
    tables
}

fn values(row: &dyn Row, count: usize) -> SqlResult<Vec<Option<Vec<u8>>>> {
    let value = |column| match row.is_null(column)? {
        true => Ok(None),
        false => row.bytes(column).map(Some),
    };
    (0..count).map(value).collect()
}
