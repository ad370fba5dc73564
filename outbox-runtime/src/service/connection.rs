//! The connections that the runtime takes from the user's pool.
//!
//! sqlx keeps a connection until the server answers, however long that takes, and it keeps one to a standby. So a lock
//! or a failover can fill the pool with useless connections. Three rules prevent that:
//!
//! - A connection that does not answer when it returns to the pool is closed.
//! - After a timeout or a read-only error, the pool is *suspect* for a while. Then each connection is closed if it is
//!   read-only, and the runtime's own statements run in a transaction with a lock timeout. Always doing so would triple
//!   the round trips, and a setting of the session would apply to the user's statements, too.
//! - When `connection_watch.rs` finds that open connections are dead, operations that wait for them are cancelled.

use std::collections::BTreeSet;
use std::fmt;
use std::io::{self, ErrorKind};
use std::ops::{Deref, DerefMut};
use std::sync::Arc;
use std::time::Duration;

use tokio::runtime::Handle;
use tokio::time::timeout;

use super::Service;
use super::pool_state::{ANSWER_TIMEOUT, PoolState};
use crate::fault::{self, Point};
use crate::store::{Begin, Error, PooledSession, Session, SqlResult};

/// Maximum number of read-only connections that one acquisition closes.
const MAX_REPLACED: usize = 3;

const ACQUIRING: &str = "taking a connection from the pool";

/// A connection of the pool. Dropping it rolls its transaction back.
pub(crate) struct Connection {
    pub(super) pooled: Box<dyn PooledSession>,
    pool: Arc<PoolState>,
    pub(crate) generation: u64,
    has_server: bool,
    has_transaction: bool,
    /// Known only while the pool is suspect.
    is_read_only: bool,
}

impl Connection {
    pub(crate) const fn has_transaction(&self) -> bool {
        self.has_transaction
    }

    /// Whether the connection is known to be read-only.
    pub(crate) const fn is_read_only(&self) -> bool {
        self.is_read_only
    }

    pub(super) async fn begin(&mut self, statement: &'static str) -> Result<(), Error> {
        // Set first, because the statement may succeed although this call is cancelled.
        self.has_transaction = true;
        self.pooled
            .begin(statement)
            .await
            .map_err(Error::database("beginning a transaction"))
    }

    /// Commits the transaction, if there is one.
    pub(super) async fn commit(mut self) -> SqlResult<()> {
        if self.has_transaction {
            self.pooled.commit().await?;
            self.has_transaction = false;
        }
        Ok(())
    }

    pub(super) async fn rollback(mut self) -> SqlResult<()> {
        self.pooled.rollback().await?;
        self.has_transaction = false;
        Ok(())
    }
}

impl Drop for Connection {
    fn drop(&mut self) {
        if self.has_transaction {
            self.pooled.start_rollback();
        }
        // A database in memory ends with its last connection.
        if !self.has_server {
            return;
        }
        if self.is_read_only || self.generation != self.pool.generation() {
            return self.pooled.close_on_drop();
        }
        if let Ok(runtime) = Handle::try_current() {
            let returning = self.pooled.return_to_pool();
            let pool = Arc::clone(&self.pool);
            runtime.spawn(async move {
                // Dropping the future closes the connection.
                if timeout(ANSWER_TIMEOUT, returning).await.is_err() {
                    pool.suspect();
                }
            });
        }
    }
}

impl Deref for Connection {
    type Target = dyn Session;

    fn deref(&self) -> &Self::Target {
        self.pooled.session()
    }
}

impl DerefMut for Connection {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.pooled.session_mut()
    }
}

impl fmt::Debug for Connection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Connection").finish_non_exhaustive()
    }
}

impl Service {
    /// Acquires a connection for a unit of work.
    pub(crate) async fn acquire(&self) -> Result<Connection, Error> {
        let pool = &self.pool_state;
        loop {
            let generation = pool.generation();
            tokio::select! {
                biased;
                acquired = self.acquire_writable(generation) => {
                    let acquired = acquired.inspect_err(|error| self.note_refusal(error));
                    return acquired.map_err(Error::database(ACQUIRING));
                }
                // The pool may be testing a dead connection.
                () = pool.lost(generation) => {}
                () = Box::pin(self.probe_while_waiting()), if self.database.has_server => {}
            }
        }
    }

    /// Returns a read-only connection only if it finds no other.
    async fn acquire_writable(&self, generation: u64) -> SqlResult<Connection> {
        let mut replaced = 0;
        loop {
            let mut connection = Connection {
                pooled: self.store.acquire().await?,
                has_server: self.database.has_server,
                pool: Arc::clone(&self.pool_state),
                generation,
                has_transaction: false,
                is_read_only: false,
            };
            if self.database.has_server && self.pool_state.is_suspect() {
                let server = self.store.server_state(&mut *connection).await?;
                connection.is_read_only = server.is_read_only;
            }
            if !connection.is_read_only || replaced == MAX_REPLACED {
                return Ok(connection);
            }
            replaced += 1;
        }
    }

    /// Acquires a connection for the runtime's own statements. Writes need [`write_connection`](Self::write_connection).
    pub(crate) async fn connection(&self) -> Result<Connection, Error> {
        let mut connection = self.acquire().await?;
        if self.database.has_server && self.pool_state.is_suspect() {
            connection
                .begin(self.store.begin_statement(Begin::WithLockTimeout))
                .await?;
        }
        Ok(connection)
    }

    /// Waits until the connections that are open now are found dead.
    pub(crate) fn connections_lost(&self) -> impl Future<Output = ()> {
        let pool = &self.pool_state;
        pool.lost(pool.generation())
    }

    /// Runs a database operation, and cancels it if its connection is dead.
    pub(crate) async fn unless_lost<T>(
        &self,
        doing: &'static str,
        operation: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, Error> {
        let result = tokio::select! {
            biased;
            result = operation => result,
            () = self.connections_lost() => Err(Error::database(doing)(dead_connection())),
        };
        let result = result.inspect_err(|error| self.notice(error));
        result.map_err(|error| self.name_full_pool(error))
    }

    /// Replaces a timeout by its likely cause, if the server is full, or the pool while external calls run.
    pub(super) fn name_full_pool(&self, error: Error) -> Error {
        let Error::Database { operation, source } = &error else {
            return error;
        };
        let is_timeout = matches!(source, sqlx::Error::PoolTimedOut)
            || matches!(source, sqlx::Error::Io(error) if error.kind() == ErrorKind::TimedOut);
        let runs = self.long_runs.list();
        let calls = BTreeSet::from_iter(runs.iter().filter_map(|(_, run)| run.call));
        let text = match self.reached_limit() {
            _ if !is_timeout => return error,
            Some(limit) => format!("timed out while {limit}; {}", Self::LIMIT_REMEDY),
            None if calls.is_empty() || self.store.has_free_connection() => return error,
            None => format!(
                "all {} connections of the pool are in use while external calls run ({}); increase the pool, or reduce \
                 the `concurrency` of the calls that use it",
                self.store.max_connections(),
                Vec::from_iter(calls).join(", ")
            ),
        };
        Error::database(operation)(sqlx::Error::Io(io::Error::new(ErrorKind::TimedOut, text)))
    }

    /// Like [`unless_lost`](Self::unless_lost), with a time limit.
    pub(crate) async fn in_time<T>(
        &self,
        limit: Duration,
        doing: &'static str,
        operation: impl Future<Output = Result<T, Error>>,
    ) -> Result<T, Error> {
        let limited = async {
            let timed_out = |_| {
                Err(Error::database(doing)(sqlx::Error::Io(
                    ErrorKind::TimedOut.into(),
                )))
            };
            timeout(limit, operation).await.unwrap_or_else(timed_out)
        };
        self.unless_lost(doing, Box::pin(limited)).await
    }

    /// Makes the pool suspect if the error calls for it.
    pub(crate) fn notice(&self, error: &Error) {
        if !self.database.has_server || !(error.is_timeout() || error.is_read_only()) {
            return;
        }
        self.pool_state.suspect();
        // A program that only joins its own transactions acquires no connection here.
        if let (true, Ok(runtime)) = (error.is_read_only(), Handle::try_current()) {
            let service = self.clone();
            runtime.spawn(async move {
                if let Ok(_only) = service.pool_state.replacing.try_lock() {
                    let _ = timeout(ANSWER_TIMEOUT, service.acquire()).await;
                }
            });
        }
    }
}

/// The error of an operation that was cancelled because its connection is dead.
pub(crate) fn dead_connection() -> sqlx::Error {
    let text = "the connection no longer answers, although new ones do";
    sqlx::Error::Io(io::Error::new(ErrorKind::ConnectionAborted, text))
}

/// A fault point at which an injected failure looks like an error of the database.
pub(crate) async fn fault_point(
    point: Point,
    error: impl FnOnce(sqlx::Error) -> Error,
) -> Result<(), Error> {
    fault::at(point).await.map_err(|fault| error(fault.into()))
}
