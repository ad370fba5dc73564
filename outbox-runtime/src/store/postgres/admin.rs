use sqlx::{
    AssertSqlSafe, Column, ConnectOptions, Connection, Executor, PgConnection, Pool, Postgres, Row,
    SqlSafeStr, Statement, TypeInfo,
};

use super::user_tables::{TableFacts, with_sequence};
use crate::error::error_text::is_statement_lost;
use crate::store::row::decode;
use crate::store::{
    AdminStore, ColumnMismatch, ColumnType, Dialect, Error, SqlResult, StoredTable, Table,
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
        let columns = sqlx::query(include_str!("sql/table_columns.sql"))
            .bind(table.quoted::<Self>())
            .try_map(|row| decode(&row))
            .fetch_all(&mut *connection)
            .await?;
        let mut stored = StoredTable {
            indexes: TableFacts::read(connection, table).await?.indexes,
            columns,
            lacks_sequence: false,
        };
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
