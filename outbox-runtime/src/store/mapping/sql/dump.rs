//! Reads whole tables, for the test kit.

use super::quoted;
use crate::store::driver::render::OBJECTS;
use crate::store::{Backend, Row, SqlResult, Store, Table, TableMapping};

/// The columns of a table that one mapping has, without the version; or those that no mapping has.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DumpedTable {
    /// Set if the database separates the rows of tenants.
    pub(crate) tenant: Option<String>,
    pub(crate) is_plain: bool,
    pub(crate) name: String,
    pub(crate) columns: Vec<String>,
    pub(crate) ids: Vec<String>,
    pub(crate) has_sequence: bool,
    /// The plain columns that have a foreign key.
    pub(crate) references: Vec<String>,
}

/// Each value is a text, unless its column is binary. A table has no rows if its policies may need a tenant.
pub(crate) type TableDump = (DumpedTable, Option<Vec<Vec<Option<Vec<u8>>>>>);

/// Leaves out missing tables and columns.
pub(crate) async fn dump_mapped<DB: Backend>(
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
        let dumped = DumpedTable {
            name: table.to_string(),
            columns: columns.into_iter().map(str::to_owned).collect(),
            ids: table.columns.ids.clone(),
            has_sequence: table.id_source.is_some(),
            ..DumpedTable::default()
        };
        let is_hidden = lacks_tenant && stored.has_row_security;
        dumps.extend(read::<DB>(connection, table, dumped, is_hidden).await?);
    }
    Ok(dumps)
}

/// Reads the columns that belong neither to a mapping nor to an outbox.
pub(crate) async fn dump_plain<DB: Backend>(
    store: &Store,
    connection: &mut DB::Connection,
    mappings: &[&'static TableMapping],
    has_tenant: bool,
) -> SqlResult<Vec<TableDump>> {
    type Column = (Option<String>, String, String, String, bool, bool);
    let query = store.sql.testing_columns.query();
    let all: Vec<Column> = query.all(connection).await?;
    let mut mapped = Vec::from_iter(mappings.iter().flat_map(|one| mapped_columns(one)));
    mapped.extend(mappings.iter().map(|one| (&one.root, vec![&*one.version])));
    let mut dumps = Vec::new();
    for columns in all.chunk_by(|a, b| (&a.0, &a.1) == (&b.0, &b.1)) {
        let (schema, name, .., is_secured) = &columns[0];
        let is_of_outbox = all.iter().filter(|one| one.0 == *schema).any(|one| {
            let prefix = one.1.strip_suffix("outbox_migration");
            let object = prefix.and_then(|prefix| name.strip_prefix(prefix));
            object.is_some_and(|object| OBJECTS.contains(&object))
        });
        if is_of_outbox || name == "_sqlx_migrations" {
            continue;
        }
        let mut table = Table::new::<()>("", Default::default(), None);
        (table.schema, table.name) = (schema.clone(), name.clone());
        let own = mapped
            .iter()
            .filter(|(one, _)| one.name.eq_ignore_ascii_case(name));
        let own = Vec::from_iter(own.flat_map(|(_, columns)| columns));
        let names = |test: fn(&Column) -> bool| {
            let names = columns.iter().filter(|one| test(one)).map(|one| &one.2);
            let is_plain = |name: &&String| !own.iter().any(|one| one.eq_ignore_ascii_case(name));
            Vec::from_iter(names.filter(is_plain).cloned())
        };
        let (counters, key) = (
            names(|one| one.3 == "sequence"),
            names(|one| one.3 == "key"),
        );
        let dumped = DumpedTable {
            tenant: None,
            is_plain: true,
            name: table.to_string(),
            columns: names(|_| true),
            has_sequence: !counters.is_empty(),
            // The parts of a composite key are no ids.
            ids: if counters.is_empty() && key.len() == 1 {
                key
            } else {
                counters
            },
            references: names(|one| one.4),
        };
        dumps.extend(read::<DB>(connection, &table, dumped, *is_secured && !has_tenant).await?);
    }
    Ok(dumps)
}

async fn read<DB: Backend>(
    connection: &mut DB::Connection,
    table: &Table,
    dumped: DumpedTable,
    is_hidden: bool,
) -> SqlResult<Option<TableDump>> {
    if dumped.columns.is_empty() || is_hidden {
        return Ok(is_hidden.then_some((dumped, None)));
    }
    let cast = |name| format!("CAST({name} AS {})", DB::DUMP_TYPE);
    let list = Vec::from_iter(quoted::<DB>("", &dumped.columns).into_iter().map(cast));
    let sql = format!("SELECT {} FROM {}", list.join(", "), table.quoted::<DB>());
    let rows = DB::fetch_all(connection, sql, Default::default()).await?;
    let rows = rows.iter().map(|row| values(row, list.len()));
    Ok(Some((dumped, Some(rows.collect::<SqlResult<_>>()?))))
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
