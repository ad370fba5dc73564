//! Reads all aggregates of a type in pages. One statement reads a page, so it has one snapshot.
//!
//! A page continues after the stored values of the last key. The Rust type of the id could refuse or change them.
//!
//! The number of children is known only after a page was read. So its statement has a limit, and a page that reaches
//! the limit is read again with fewer aggregates.

use super::sql::page::{count_nulls, page};
use super::{LoadedRows, TableMapping};
use crate::store::{Backend, Row, SqlResult, StoredTable};

/// Number of aggregates in the first page, before their number of children is known.
const FIRST_PAGE: usize = 128;
/// Later pages have about this many rows, including those of children.
const ROWS_PER_PAGE: usize = 2_048;
/// The limit of the statement, unless the page is one aggregate.
const MAX_ROWS: usize = 8_192;
/// The factor by which a page shrinks after it has reached the limit, and by which it grows at most.
const STEP: usize = 16;

pub(crate) struct Scan<DB: Backend> {
    table: &'static TableMapping,
    stored: StoredTable,
    /// The arguments of the next page. `None` before the first one.
    after: Option<DB::Arguments>,
    /// Number of aggregates in the next page; 0 after the last one.
    pub(crate) size: usize,
    /// Number of rows that no page has, because their id is `NULL`.
    pub(crate) without_id: u64,
}

impl<DB: Backend> Scan<DB> {
    pub(crate) fn new(table: &'static TableMapping) -> Self {
        Self {
            table,
            stored: StoredTable::default(),
            after: None,
            size: FIRST_PAGE,
            without_id: 0,
        }
    }

    pub(crate) async fn next(
        &mut self,
        connection: &mut DB::Connection,
    ) -> SqlResult<LoadedRows<DB>> {
        let (table, ids, after) = (self.table, &self.table.root.columns.ids, self.after.take());
        if after.is_none() {
            self.stored = DB::describe_table(connection, &table.root).await?;
        }
        // In another order than that of an index, each page would sort the whole table.
        let index = self.stored.keys().find(|one| one.makes_unique::<DB>(ids));
        let key = Vec::from_iter(index.map_or(ids, |one| &one.columns).iter().map(|n| &**n));
        let column = |name: &str| self.stored.column::<DB>(name);
        let mut nullable = key.clone();
        nullable.retain(|name| column(name).is_some_and(|one| one.is_nullable));
        if after.is_none() && !nullable.is_empty() {
            let sql = count_nulls::<DB>(table, &nullable);
            for row in DB::fetch_all(connection, sql, Default::default()).await? {
                self.without_id = row.integer(0)?.unsigned_abs();
            }
        }
        let rows = loop {
            let mut sql = page::<DB>(table, (&key, &nullable), after.is_some(), self.size);
            let has_limit = self.size > 1 && !table.children.is_empty();
            if has_limit {
                sql = format!("{sql} LIMIT {MAX_ROWS}");
            }
            let arguments = after.clone().unwrap_or_default();
            let rows = DB::fetch_mapped(connection, sql, arguments).await?;
            if !has_limit || rows.len() < MAX_ROWS {
                break rows;
            }
            self.size = self.size.div_ceil(STEP);
        };
        let (count, loaded) = (rows.len(), LoadedRows::<DB>::new(table, rows)?);
        let size = std::mem::take(&mut self.size);
        if let Some((_, last)) = loaded.roots().nth(size - 1) {
            let after = self.after.insert(Default::default());
            for name in key {
                let index = ids.iter().position(|id| DB::is_same_column(id, name));
                let labels = column(name).map_or(&[][..], |one| &one.labels);
                DB::add_stored(after, last, index.unwrap_or(0), labels)
                    .map_err(sqlx::Error::Encode)?;
            }
            // With powers of two, a connection prepares few statements.
            let fitting = (ROWS_PER_PAGE * size / count).next_power_of_two();
            self.size = fitting.min(STEP * size);
        }
        Ok(loaded)
    }
}
