use sqlx::{
    AssertSqlSafe, Column, ConnectOptions, Connection, Executor, Pool, Postgres, SqlSafeStr,
    Statement, TypeInfo,
};

use crate::error::error_text::is_statement_lost;
use crate::store::{AdminStore, ColumnMismatch, ColumnType, Error, TableMapping};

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

    async fn columns(pool: &Pool<Self>, table: &TableMapping) -> Result<Vec<String>, Error> {
        sqlx::query_scalar(include_str!("sql/table_columns.sql"))
            .bind(table.quoted_table::<Postgres>())
            .fetch_all(pool)
            .await
            .map_err(Error::database(
                "reading the columns of an aggregate's table",
            ))
    }

    /// Prepares the query that loads the aggregate. PostgreSQL then describes its columns, and reads no rows.
    async fn mismatches(
        pool: &Pool<Self>,
        table: &TableMapping,
        types: &[ColumnType<Self>],
    ) -> Result<Vec<ColumnMismatch>, Error> {
        let operation = "reading the column types of an aggregate's table";
        let sql = format!(
            "SELECT {} FROM {}",
            table.loaded::<Postgres>(),
            table.quoted_table::<Postgres>()
        );
        let mut connection = pool.acquire().await.map_err(Error::database(operation))?;
        let statement = connection
            .prepare(AssertSqlSafe(sql).into_sql_str())
            .await
            .map_err(Error::database(operation))?;
        // Otherwise, sqlx would return cached types, even after the table has changed.
        connection
            .clear_cached_statements()
            .await
            .map_err(Error::database(operation))?;
        let columns = statement.columns().iter().zip(types);
        Ok(columns
            .filter_map(|(column, wanted)| {
                let stored = column.type_info();
                wanted.mismatch(column.name(), stored, stored.name())
            })
            .collect())
    }

    async fn lacks_unique_id(pool: &Pool<Self>, table: &TableMapping) -> Result<bool, Error> {
        sqlx::query_scalar(include_str!("sql/table_lacks_unique_id.sql"))
            .bind(table.quoted_table::<Postgres>())
            .bind(&table.id)
            .fetch_one(pool)
            .await
            .map_err(Error::database(
                "reading the indexes of an aggregate's table",
            ))
    }
}
