//! Connections whose type does not name the database.

use std::any::Any;

use futures_util::future::BoxFuture;
use sqlx::pool::PoolConnection;
use sqlx::{Connection, Database, SqlSafeStr};
use sqlx_core::transaction::TransactionManager;

use crate::store::{Dialect, Request, Response, SqlResult, TransactionStore};

/// The connection of any database.
pub trait Session: Any + Send {
    /// Runs the statements of a file.
    fn run<'a>(&'a mut self, request: Request<'a>) -> BoxFuture<'a, SqlResult<Response>>;
}

impl<C: Connection<Database: Dialect<Connection = C>> + 'static> Session for C {
    fn run<'a>(&'a mut self, request: Request<'a>) -> BoxFuture<'a, SqlResult<Response>> {
        Box::pin(async move {
            let response = C::Database::run_query(self, request).await?;
            let rows = response.rows.into_iter();
            Ok(Response {
                rows: rows.map(|row| Box::new(row) as _).collect(),
                rows_affected: response.rows_affected,
            })
        })
    }
}

impl dyn Session {
    /// The connection with its type. An outbox has one database, so it only fails for a connection of another outbox.
    pub(crate) fn typed<DB: Database>(&mut self) -> SqlResult<&mut DB::Connection> {
        let other = || sqlx::Error::Protocol(format!("expected a connection to {}", DB::NAME));
        (self as &mut dyn Any).downcast_mut().ok_or_else(other)
    }
}

/// A connection that belongs to a pool.
#[allow(missing_docs, reason = "the methods are those of sqlx")]
pub trait PooledSession: Send + Sync {
    fn session(&self) -> &dyn Session;
    fn session_mut(&mut self) -> &mut dyn Session;
    fn begin(&mut self, statement: &'static str) -> BoxFuture<'_, SqlResult<()>>;
    fn commit(&mut self) -> BoxFuture<'_, SqlResult<()>>;
    /// See [`TransactionStore::commit_checked`].
    fn commit_checked(&mut self) -> BoxFuture<'_, SqlResult<()>>;
    fn rollback(&mut self) -> BoxFuture<'_, SqlResult<()>>;
    fn start_rollback(&mut self);
    fn is_in_transaction(&self) -> bool;
    fn close_on_drop(&mut self);
    fn return_to_pool(&mut self) -> BoxFuture<'static, ()>;
}

impl<DB: Dialect<Connection: Sync> + TransactionStore> PooledSession for PoolConnection<DB> {
    fn session(&self) -> &dyn Session {
        &**self
    }

    fn session_mut(&mut self) -> &mut dyn Session {
        &mut **self
    }

    fn begin(&mut self, statement: &'static str) -> BoxFuture<'_, SqlResult<()>> {
        let statement = Some(statement.into_sql_str());
        Box::pin(DB::TransactionManager::begin(self, statement))
    }

    fn commit(&mut self) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(DB::TransactionManager::commit(self))
    }

    fn commit_checked(&mut self) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(DB::commit_checked(self))
    }

    fn rollback(&mut self) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(DB::TransactionManager::rollback(self))
    }

    fn start_rollback(&mut self) {
        DB::TransactionManager::start_rollback(self);
    }

    fn is_in_transaction(&self) -> bool {
        Connection::is_in_transaction(&**self)
    }

    fn close_on_drop(&mut self) {
        Self::close_on_drop(self);
    }

    fn return_to_pool(&mut self) -> BoxFuture<'static, ()> {
        Box::pin(Self::return_to_pool(self))
    }
}
