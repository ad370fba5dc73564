//! What commits and `next_id` need to know about the tables of aggregates.

use std::collections::HashMap;
use std::ptr;
use std::sync::{Arc, Mutex};

use sqlx::AssertSqlSafe;
use sqlx::postgres::{PgArguments, PgConnection, Postgres};
use sqlx::query::Query;

use crate::lock::lock;
use crate::store::{Dialect, IdSource, SqlResult, StoredIndex, Table};

/// Facts from the catalog.
#[derive(Debug)]
pub(super) struct TableFacts {
    /// `FOR UPDATE` fails on some views, and without the right to update.
    pub(super) is_lockable: bool,
    /// `None` for a view or a foreign table.
    pub(super) indexes: Option<Vec<StoredIndex>>,
}

impl TableFacts {
    pub(super) async fn read(connection: &mut PgConnection, table: &Table) -> SqlResult<Self> {
        let kind: Option<(bool, bool)> = sqlx::query_as(include_str!("sql/table_kind.sql"))
            .bind(table.quoted::<Postgres>())
            .fetch_optional(&mut *connection)
            .await?;
        let (has_indexes, is_lockable) = kind.unwrap_or_default();
        let indexes = sqlx::query_as(include_str!("sql/table_indexes.sql"))
            .bind(table.quoted::<Postgres>())
            .fetch_all(connection)
            .await?;
        let index = |(name, is_unique, is_partial, columns)| StoredIndex {
            name,
            is_unique,
            is_partial,
            columns,
        };
        Ok(Self {
            is_lockable,
            indexes: has_indexes.then(|| indexes.into_iter().map(index).collect()),
        })
    }

    /// Whether `index` is the name of a unique index on exactly these columns.
    pub(super) fn is_key(&self, index: &str, columns: &[String]) -> bool {
        let mut indexes = self.indexes.iter().flatten();
        indexes.any(|found| found.name == index && found.is_key::<Postgres>(columns))
    }
}

/// The facts of each table for which a commit has needed them, by the table's address.
#[derive(Debug, Default)]
pub(super) struct KnownTables(Mutex<HashMap<usize, Arc<TableFacts>>>);

impl KnownTables {
    pub(super) async fn get_or_read(
        &self,
        connection: &mut PgConnection,
        table: &'static Table,
    ) -> SqlResult<Arc<TableFacts>> {
        let address = ptr::from_ref(table).addr();
        if let Some(facts) = lock(&self.0).get(&address) {
            return Ok(Arc::clone(facts));
        }
        let facts = Arc::new(TableFacts::read(connection, table).await?);
        lock(&self.0).insert(address, Arc::clone(&facts));
        Ok(facts)
    }

    /// Makes the next commit read the facts again, because a migration may have changed them.
    pub(super) fn forget(&self) {
        lock(&self.0).clear();
    }
}

/// A query that can read the sequence of the table's ids from `s`. Its own arguments start at `$4`.
pub(super) fn with_sequence(table: &Table, select: &str) -> Query<'static, Postgres, PgArguments> {
    let named = match table.id_source {
        Some(IdSource::Sequence(name)) => {
            let parts: Vec<_> = name.split('.').map(Postgres::quote_name).collect();
            Some(parts.join("."))
        }
        _ => None,
    };
    let sql = format!(
        "WITH s AS ({}) {select}",
        include_str!("sql/table_sequence.sql")
    );
    sqlx::query(AssertSqlSafe(sql))
        .bind(named)
        .bind(table.quoted::<Postgres>())
        .bind(table.columns.ids.first().cloned())
}
