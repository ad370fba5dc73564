use sqlx::{
    AssertSqlSafe, Column, ConnectOptions, Connection, Executor, Pool, Postgres, SqlSafeStr,
    Statement, TypeInfo,
};

use crate::error::error_text::is_statement_lost;
use crate::store::{AdminStore, ColumnMismatch, ColumnType, Error, Names, TableMapping};

impl AdminStore for Postgres {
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
            .bind(table.quoted_table())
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
        let sql = format!("SELECT {} FROM {}", table.loaded(), table.quoted_table());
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
            .bind(table.quoted_table())
            .bind(&table.id)
            .fetch_one(pool)
            .await
            .map_err(Error::database(
                "reading the indexes of an aggregate's table",
            ))
    }

    fn is_same_column(a: &str, b: &str) -> bool {
        a == b
    }

    async fn routing(pool: &Pool<Self>, names: &Names) -> Result<Option<String>, sqlx::Error> {
        let sql = names.render(include_str!("sql/routing_read.sql"));
        sqlx::query_scalar(AssertSqlSafe(sql))
            .fetch_optional(pool)
            .await
    }

    async fn store_routing(
        connection: &mut Self::Connection,
        names: &Names,
        source: &str,
        routing: &str,
    ) -> Result<(), sqlx::Error> {
        let sql = names.render(include_str!("sql/routing_store.sql"));
        let query = sqlx::query(AssertSqlSafe(sql)).bind(source).bind(routing);
        query.execute(connection).await.map(drop)
    }

    async fn recent_event_types(
        pool: &Pool<Self>,
        names: &Names,
        producer: &str,
    ) -> Result<Vec<String>, Error> {
        let sql = names.render(include_str!("sql/recent_event_types.sql"));
        sqlx::query_scalar(AssertSqlSafe(sql))
            .bind(producer)
            .fetch_all(pool)
            .await
            .map_err(Error::database("reading the names of recent events"))
    }
}
