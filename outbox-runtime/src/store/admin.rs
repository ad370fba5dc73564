use std::future::Future;

use sqlx::{Database, Pool};

use super::row::{FromRow, RowReader};
use super::{ColumnMismatch, ColumnType, Dialect, Error, SqlResult, Store, Table};

/// A table of the user, as the database describes it.
#[derive(Debug, Default)]
pub struct StoredTable {
    /// Empty if the table does not exist.
    pub(crate) columns: Vec<StoredColumn>,
    /// `None` for a view or a foreign table, which can't have any.
    pub(crate) indexes: Option<Vec<StoredIndex>>,
    /// Whether its ids should come from a sequence that does not exist.
    pub(crate) lacks_sequence: bool,
}

/// A column of a [`StoredTable`].
#[derive(Debug)]
pub struct StoredColumn {
    pub(crate) name: String,
    pub(crate) declared_type: String,
    pub(crate) is_nullable: bool,
    /// Whether the database provides a value if an insert leaves it out.
    pub(crate) has_default: bool,
    /// Whether the database computes it from other columns.
    pub(crate) is_computed: bool,
    /// Whether it is an identity column that refuses other values.
    pub(crate) is_identity: bool,
    pub(crate) has_foreign_key: bool,
    /// Whether it can store the database's current time.
    pub(crate) takes_time: bool,
}

impl FromRow for StoredColumn {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        Ok(Self {
            name: row.read()?,
            declared_type: row.read()?,
            is_nullable: row.read()?,
            has_default: row.read()?,
            is_computed: row.read()?,
            is_identity: row.read()?,
            has_foreign_key: row.read()?,
            takes_time: row.read()?,
        })
    }
}

/// An index of a [`StoredTable`].
#[derive(Debug)]
pub struct StoredIndex {
    #[cfg_attr(
        not(feature = "postgres"),
        allow(dead_code, reason = "only its errors have the name")
    )]
    pub(crate) name: String,
    pub(crate) is_unique: bool,
    pub(crate) is_partial: bool,
    /// An expression has an empty name.
    pub(crate) columns: Vec<String>,
}

impl StoredTable {
    pub(crate) fn column<DB: AdminStore>(&self, name: &str) -> Option<&StoredColumn> {
        self.columns
            .iter()
            .find(|column| DB::is_same_column(&column.name, name))
    }
}

impl StoredIndex {
    /// Whether it is unique and has no other columns than these.
    pub(crate) fn makes_unique<DB: AdminStore>(&self, columns: &[String]) -> bool {
        let is_given = |own: &String| columns.iter().any(|name| DB::is_same_column(name, own));
        self.is_unique && self.columns.iter().all(is_given)
    }

    /// Whether it is unique and has exactly these columns, in any order.
    pub(crate) fn is_key<DB: AdminStore>(&self, columns: &[String]) -> bool {
        self.makes_unique::<DB>(columns) && self.columns.len() == columns.len()
    }
}

/// Reads the state of the database, for the checks at startup.
pub trait AdminStore: Database {
    /// Whether column names that differ only in ASCII case are equal.
    const IGNORES_CASE: bool;

    /// Whether a prepared statement stays on its connection, as sqlx expects. A connection pooler may prevent it.
    fn keeps_prepared_statements(
        pool: &Pool<Self>,
    ) -> impl Future<Output = Result<bool, Error>> + Send;

    /// Describes a table of an aggregate.
    fn describe_table(
        connection: &mut Self::Connection,
        table: &Table,
    ) -> impl Future<Output = SqlResult<StoredTable>> + Send;

    /// The columns whose types don't match their fields. `stored` describes the table.
    fn mismatches(
        connection: &mut Self::Connection,
        table: &Table,
        stored: &StoredTable,
        columns: &[(&str, &ColumnType<Self>)],
    ) -> impl Future<Output = SqlResult<Vec<ColumnMismatch>>> + Send;

    /// Whether two column names are equal for the database.
    fn is_same_column(a: &str, b: &str) -> bool {
        a == b || (Self::IGNORES_CASE && a.eq_ignore_ascii_case(b))
    }
}

impl<DB: Dialect> Store<DB> {
    /// The stored routing, as JSON.
    pub(crate) async fn routing(&self, pool: &Pool<DB>) -> SqlResult<Option<String>> {
        let mut connection = pool.acquire().await?;
        self.sql
            .routing_read
            .query()
            .optional(&mut connection)
            .await
    }

    /// Replaces the routing of a source.
    pub(crate) async fn store_routing(
        &self,
        connection: &mut DB::Connection,
        source: &str,
        routing: &str,
    ) -> SqlResult<()> {
        let query = self.sql.routing_store.query().bind(source).bind(routing);
        query.run(connection).await
    }

    /// The names of the latest events of a service.
    pub(crate) async fn recent_event_types(
        &self,
        pool: &Pool<DB>,
        producer: &str,
    ) -> Result<Vec<String>, Error> {
        let failed = |source| Error::database("reading the names of recent events")(source);
        let mut connection = pool.acquire().await.map_err(failed)?;
        let query = self.sql.recent_event_types.query().bind(producer);
        query.all(&mut connection).await.map_err(failed)
    }
}
