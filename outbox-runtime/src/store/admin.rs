use std::future::Future;

use sqlx::{Database, Pool};

use super::{ColumnMismatch, ColumnType, Dialect, Error, SqlResult, Store, TableMapping};

/// Reads the state of the database, for the checks at startup.
pub trait AdminStore: Database {
    /// Whether column names that differ only in ASCII case are equal.
    const IGNORES_CASE: bool;

    /// Whether a prepared statement stays on its connection, as sqlx expects. A connection pooler may prevent it.
    fn keeps_prepared_statements(
        pool: &Pool<Self>,
    ) -> impl Future<Output = Result<bool, Error>> + Send;

    /// The columns of an aggregate's table. Empty if the table does not exist.
    fn columns(
        pool: &Pool<Self>,
        table: &TableMapping,
    ) -> impl Future<Output = Result<Vec<String>, Error>> + Send;

    /// The columns whose types don't match the fields of the aggregate.
    fn mismatches(
        pool: &Pool<Self>,
        table: &TableMapping,
        types: &[ColumnType<Self>],
    ) -> impl Future<Output = Result<Vec<ColumnMismatch>, Error>> + Send;

    /// Whether an aggregate's table has no unique index on the id alone. `false` for a view, which can't have one.
    fn lacks_unique_id(
        pool: &Pool<Self>,
        table: &TableMapping,
    ) -> impl Future<Output = Result<bool, Error>> + Send;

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
