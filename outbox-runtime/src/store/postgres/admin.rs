use sqlx::postgres::PgArguments;
use sqlx::query::Query;
use sqlx::{
    AssertSqlSafe, Column, ConnectOptions, Connection, Executor, PgConnection, Pool, Postgres, Row,
    SqlSafeStr, Statement, TypeInfo,
};

use crate::error::error_text::is_statement_lost;
use crate::store::driver::row::{FromRow, decode};
use crate::store::{
    AdminStore, ColumnMismatch, ColumnType, Dialect, Error, IdSource, SqlResult, StoredTable, Table,
};

impl AdminStore for Postgres {
    const IGNORES_CASE: bool = false;

    /// Two new connections give their first statement the same name. A pooler in transaction mode can send both to one
    /// server connection, which refuses the second.
    async fn keeps_prepared_statements(pool: &Pool<Self>) -> Result<bool, Error> {
        let operation = "checking the connection to the database";
        for _ in 0..2 {
            // If the database can't be reached, the next check reports it.
            let Ok(mut connection) = pool.connect_options().connect().await else {
                return Ok(true);
            };
            let answer = sqlx::query("SELECT $1::integer")
                .bind(1)
                .execute(&mut connection)
                .await;
            match answer {
                Ok(_) => connection
                    .close()
                    .await
                    .map_err(Error::database(operation))?,
                Err(sqlx::Error::Database(error)) if is_statement_lost(&*error) => {
                    return Ok(false);
                }
                Err(error) => return Err(Error::database(operation)(error)),
            }
        }
        Ok(true)
    }

    async fn describe_table(
        connection: &mut PgConnection,
        table: &Table,
    ) -> SqlResult<StoredTable> {
        let mut found = about(connection, table, include_str!("sql/table_kind.sql")).await?;
        let mut stored: StoredTable = found.pop().unwrap_or_default();
        stored.columns = about(connection, table, include_str!("sql/table_columns.sql")).await?;
        stored.foreign_keys = about(
            connection,
            table,
            include_str!("sql/table_foreign_keys.sql"),
        )
        .await?;
        if let Some(indexes) = &mut stored.indexes {
            *indexes = about(connection, table, include_str!("sql/table_indexes.sql")).await?;
        }
        let has_id = |id: &String| stored.column::<Self>(id).is_some();
        if table.id_source.is_some() && table.columns.ids.iter().all(has_id) {
            let query = with_sequence(table, "SELECT sequence IS NULL FROM s");
            stored.lacks_sequence = query.fetch_one(connection).await?.try_get(0)?;
        }
        Ok(stored)
    }

    /// Prepares a query for the columns. PostgreSQL then describes them, and reads no rows.
    async fn mismatches(
        connection: &mut PgConnection,
        table: &Table,
        _: &StoredTable,
        columns: &[(&str, &ColumnType<Self>)],
    ) -> SqlResult<Vec<ColumnMismatch>> {
        let names: Vec<_> = columns
            .iter()
            .map(|(name, _)| Self::quote_name(name))
            .collect();
        let sql = format!(
            "SELECT {} FROM {}",
            names.join(", "),
            table.quoted::<Self>()
        );
        let statement = connection
            .prepare(AssertSqlSafe(sql).into_sql_str())
            .await?;
        // Otherwise, sqlx would return cached types, even after the table has changed.
        connection.clear_cached_statements().await?;
        let columns = statement.columns().iter().zip(columns);
        Ok(columns
            .filter_map(|(column, (name, wanted))| {
                let stored = column.type_info();
                wanted.mismatch(name, stored, stored.name())
            })
            .collect())
    }
}

/// Runs a query whose argument is the name of a table.
async fn about<T: FromRow + Send + Unpin>(
    connection: &mut PgConnection,
    table: &Table,
    sql: &'static str,
) -> SqlResult<Vec<T>> {
    let query = sqlx::query(sql).bind(table.quoted::<Postgres>());
    query
        .try_map(|row| decode(&row))
        .fetch_all(connection)
        .await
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
