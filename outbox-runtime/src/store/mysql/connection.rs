//! Keeps a connection out of the pool while it has a transaction of the runtime, or the settings of one.

use std::mem;

use futures_util::future::BoxFuture;
use sqlx::Executor;
use sqlx::mysql::MySql;
use sqlx::pool::PoolConnection;

use super::transaction::{COMMIT, ROLLBACK, run_checked};
use crate::store::{PooledSession, Request, Response, Session, SqlResult, TransactionStore};

#[derive(Default)]
pub(super) struct Pooled {
    connection: Option<PoolConnection<MySql>>,
    /// Set before `BEGIN` is sent. sqlx counts a transaction only after the answer, so it misses a cancelled one.
    needs_rollback: bool,
    /// Whether the transaction has a mark and its own settings.
    is_marked: bool,
    returned: Returned,
}

/// The session after the connection has returned to the pool.
#[derive(Default)]
struct Returned;

impl Session for Returned {
    fn run<'a>(&'a mut self, _: Request<'a>) -> BoxFuture<'a, SqlResult<Response>> {
        Box::pin(async { Err(sqlx::Error::PoolClosed) })
    }
}

impl Pooled {
    pub(super) const fn new(connection: PoolConnection<MySql>) -> Self {
        Self {
            connection: Some(connection),
            needs_rollback: false,
            is_marked: false,
            returned: Returned,
        }
    }

    pub(super) fn connection(&mut self) -> SqlResult<&mut PoolConnection<MySql>> {
        self.connection.as_mut().ok_or(sqlx::Error::PoolClosed)
    }
}

impl PooledSession for Pooled {
    fn session(&self) -> &dyn Session {
        self.connection
            .as_ref()
            .map_or(&self.returned, PooledSession::session)
    }

    fn session_mut(&mut self) -> &mut dyn Session {
        self.connection
            .as_mut()
            .map_or(&mut self.returned, PooledSession::session_mut)
    }

    fn begin(&mut self, statement: &'static str) -> BoxFuture<'_, SqlResult<()>> {
        self.needs_rollback = true;
        self.is_marked = statement != MySql::BEGIN_COMMIT;
        Box::pin(async move { self.connection()?.begin(statement).await })
    }

    fn commit(&mut self) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(async move {
            match self.is_marked {
                true => run_checked(self.connection()?, COMMIT).await?,
                false => self.connection()?.commit().await?,
            }
            self.needs_rollback = false;
            // Only this ends a marked transaction for sqlx without a wait.
            self.start_rollback();
            Ok(())
        })
    }

    fn commit_checked(&mut self) -> BoxFuture<'_, SqlResult<()>> {
        self.commit()
    }

    fn rollback(&mut self) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(async move {
            self.start_rollback();
            let sql = if self.is_marked {
                ROLLBACK
            } else {
                "ROLLBACK; SELECT 1"
            };
            // After a cancelled statement, sqlx can take an old packet for the answer. That one lacks the row.
            if self.connection()?.fetch_all(sql).await?.len() != 1 {
                return Err(sqlx::Error::Protocol(
                    "unexpected answer to a rollback".to_owned(),
                ));
            }
            self.needs_rollback = false;
            Ok(())
        })
    }

    fn start_rollback(&mut self) {
        self.connection
            .iter_mut()
            .for_each(PooledSession::start_rollback);
    }

    fn is_in_transaction(&self) -> bool {
        self.connection
            .as_ref()
            .is_some_and(PooledSession::is_in_transaction)
    }

    fn close_on_drop(&mut self) {
        self.connection
            .iter_mut()
            .for_each(PoolConnection::close_on_drop);
    }

    fn return_to_pool(&mut self) -> BoxFuture<'static, ()> {
        let mut this = mem::take(self);
        Box::pin(async move {
            if (!this.needs_rollback || this.rollback().await.is_ok())
                && let Some(mut connection) = this.connection.take()
            {
                connection.return_to_pool().await;
            }
        })
    }
}

impl Drop for Pooled {
    fn drop(&mut self) {
        self.close_on_drop();
    }
}
