use std::fmt;

use outbox_runtime::{Backend, UnitOfWork};
use sea_orm::{
    ConnectionTrait, DbBackend, DbErr, ExecResult, QueryResult, RuntimeErr, Statement, Values,
};
use sea_query_sqlx::SqlxValues;
use sqlx::{AssertSqlSafe, Database, Executor};
use tokio::sync::Mutex;

/// The transaction of a unit of work, with SeaORM's [`ConnectionTrait`].
///
/// Its statements have the same effects as those on [`UnitOfWork::connection`], also if they fail or are cancelled.
/// Concurrent statements run one after another. It has no nested transactions and no streams.
pub struct Connection<'a, DB: Backend>(Mutex<&'a mut DB::Connection>);

/// Returns the transaction of a unit of work, for SeaORM's entities.
///
/// # Errors
/// The errors of [`UnitOfWork::connection`].
///
/// # Cancel safety
/// See [`UnitOfWork`].
pub async fn connection<'a, DB: Backend>(
    uow: &'a mut UnitOfWork<'_, DB>,
) -> Result<Connection<'a, DB>, outbox_runtime::Error> {
    Ok(Connection(Mutex::new(uow.connection().await?)))
}

impl<DB: Backend> fmt::Debug for Connection<'_, DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Connection").finish_non_exhaustive()
    }
}

fn query<DB: Database>(statement: Statement) -> sqlx::query::Query<'static, DB, SqlxValues>
where
    SqlxValues: sqlx::IntoArguments<DB>,
{
    let values = statement.values.unwrap_or(Values(Vec::new()));
    sqlx::query_with(AssertSqlSafe(statement.sql), SqlxValues(values))
}

// These are the errors of SeaORM's own connections, so `DbErr::sql_err` works.
fn exec_error(error: sqlx::Error) -> DbErr {
    DbErr::Exec(RuntimeErr::SqlxError(error.into()))
}

fn query_error(error: sqlx::Error) -> DbErr {
    DbErr::Query(RuntimeErr::SqlxError(error.into()))
}

macro_rules! connection_trait {
    ($database:ident) => {
        #[async_trait::async_trait]
        impl ConnectionTrait for Connection<'_, sqlx::$database> {
            fn get_database_backend(&self) -> DbBackend {
                DbBackend::$database
            }

            async fn execute_raw(&self, statement: Statement) -> Result<ExecResult, DbErr> {
                let mut connection = self.0.lock().await;
                let result = query(statement).execute(&mut **connection).await;
                result.map(Into::into).map_err(exec_error)
            }

            async fn execute_unprepared(&self, sql: &str) -> Result<ExecResult, DbErr> {
                let mut connection = self.0.lock().await;
                let result = (&mut **connection).execute(AssertSqlSafe(sql)).await;
                result.map(Into::into).map_err(exec_error)
            }

            async fn query_one_raw(
                &self,
                statement: Statement,
            ) -> Result<Option<QueryResult>, DbErr> {
                let mut connection = self.0.lock().await;
                let row = query(statement).fetch_optional(&mut **connection).await;
                Ok(row.map_err(query_error)?.map(Into::into))
            }

            async fn query_all_raw(&self, statement: Statement) -> Result<Vec<QueryResult>, DbErr> {
                let mut connection = self.0.lock().await;
                let rows = query(statement).fetch_all(&mut **connection).await;
                Ok(rows
                    .map_err(query_error)?
                    .into_iter()
                    .map(Into::into)
                    .collect())
            }
        }
    };
}

#[cfg(feature = "sqlx-postgres")]
connection_trait!(Postgres);
#[cfg(feature = "sqlx-sqlite")]
connection_trait!(Sqlite);
#[cfg(feature = "sqlx-mysql")]
connection_trait!(MySql);
