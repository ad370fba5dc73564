use std::ops::DerefMut;

use sqlx::Connection as _;
use tokio::sync::OwnedSemaphorePermit;

use super::connection::{Connection, fault_point};
use super::outbox::Outbox;
use crate::fault::Point;
use crate::store::{Backend, Error, TRANSACTION_OVER};

/// The database connection of a unit of work.
pub(crate) enum Session<'a, DB: Backend> {
    /// No connection.
    Idle,
    /// A connection for reading, without a transaction.
    Reading(Connection<DB>),
    /// The unit of work's own transaction.
    Transaction(WriteTransaction<DB>),
    /// The user's transaction, which the unit of work has joined.
    Joined(&'a mut DB::Connection),
}

/// What happens to the connection of a transaction after its commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AfterCommit {
    /// It returns to the pool.
    ReturnConnection,
    /// The commit begins the next transaction on it, and returns that.
    BeginNext,
}

/// A write transaction. On SQLite it holds the permit to write.
pub(crate) struct WriteTransaction<DB: Backend> {
    // Fields are dropped in this order: the permit must be dropped after the transaction has ended.
    transaction: Connection<DB>,
    _permit: Option<OwnedSemaphorePermit>,
}

impl<DB: Backend> WriteTransaction<DB> {
    pub(crate) fn connection(&mut self) -> &mut DB::Connection {
        &mut self.transaction
    }

    pub(crate) async fn commit(self) -> Result<(), Error> {
        self.transaction.commit().await.map_err(Error::committing)
    }

    /// Commits the transaction. With `checked`, it fails if the transaction is no longer open.
    pub(crate) async fn commit_then(
        mut self,
        after: AfterCommit,
        checked: bool,
    ) -> Result<Option<Self>, Error> {
        fault_point(Point::BeforeCommit, Error::committing).await?;
        self.require_open()?;
        if after == AfterCommit::BeginNext {
            let is_begun = DB::commit_and_begin(&mut self.transaction, checked).await;
            let is_begun = is_begun.map_err(Error::committing)?;
            return Ok(Some(self).filter(|_| is_begun));
        }
        let ended = match checked {
            true => DB::commit_checked(&mut self.transaction).await,
            false => self.transaction.commit().await,
        };
        ended.map(|()| None).map_err(Error::committing)
    }

    /// Fails if sqlx has rolled the transaction back. That happens if a savepoint of the user can't
    /// begin, or is cancelled while it begins.
    pub(crate) fn require_open(&self) -> Result<(), Error> {
        if self.transaction.is_in_transaction() {
            return Ok(());
        }
        let text = format!("{TRANSACTION_OVER}: it was rolled back because a savepoint failed");
        Err(Error::committing(sqlx::Error::Protocol(text)))
    }

    pub(crate) async fn rollback(self) -> Result<(), Error> {
        self.transaction
            .rollback()
            .await
            .map_err(Error::database("rolling back"))
    }
}

impl<DB: Backend> Outbox<DB> {
    /// Begins a write transaction. On SQLite it waits for the permit to write.
    pub(crate) async fn begin_write(&self) -> Result<WriteTransaction<DB>, Error> {
        self.begin_with(DB::BEGIN).await
    }

    /// Like [`begin_write`](Self::begin_write), for a transaction that has only statements of the runtime.
    pub(crate) async fn begin_own(&self) -> Result<WriteTransaction<DB>, Error> {
        let statement = match self.inner.pool_state.is_suspect() {
            true => DB::BEGIN_WITH_LOCK_TIMEOUT,
            false => DB::BEGIN,
        };
        self.begin_with(statement).await
    }

    pub(crate) async fn begin_with(
        &self,
        statement: &'static str,
    ) -> Result<WriteTransaction<DB>, Error> {
        let permit = self.write_permit().await?;
        // Otherwise, all callers would contain this future, even if they already have a transaction.
        let transaction = Box::pin(async {
            let mut connection = self.acquire().await?;
            connection.begin(statement).await?;
            Ok::<_, Error>(connection)
        });
        Ok(WriteTransaction {
            transaction: transaction.await?,
            _permit: permit,
        })
    }
}

impl<DB: Backend> Session<'_, DB> {
    /// A connection for reading.
    pub(crate) async fn reader(
        &mut self,
        outbox: &Outbox<DB>,
    ) -> Result<&mut DB::Connection, Error> {
        if let Self::Idle = self {
            let connection = outbox.acquire().await?;
            *self = Self::Reading(connection);
        }
        self.connection()
    }

    /// The connection of the transaction. It begins the transaction if necessary.
    pub(crate) async fn writer(
        &mut self,
        outbox: &Outbox<DB>,
    ) -> Result<&mut DB::Connection, Error> {
        if let Self::Idle | Self::Reading(_) = self {
            // Return the connection before the transaction acquires one, so that a pool with one
            // connection is enough.
            *self = Self::Idle;
            *self = Self::Transaction(outbox.begin_write().await?);
        }
        self.connection()
    }

    /// Waits until the connection that the session has or acquires next is found dead.
    pub(super) fn lost<'o>(
        &self,
        outbox: &'o Outbox<DB>,
    ) -> impl Future<Output = ()> + use<'o, DB> {
        let pool = &outbox.inner.pool_state;
        pool.lost(match self {
            Self::Reading(connection) => connection.generation,
            Self::Transaction(transaction) => transaction.transaction.generation,
            Self::Idle | Self::Joined(_) => pool.generation(),
        })
    }

    pub(crate) fn in_transaction(&self) -> bool {
        matches!(self, Self::Transaction(_) | Self::Joined(_))
    }

    fn connection(&mut self) -> Result<&mut DB::Connection, Error> {
        match self {
            Self::Idle => Err(Error::MustRollBack),
            Self::Reading(connection) => Ok(connection.deref_mut()),
            Self::Transaction(transaction) => Ok(transaction.connection()),
            Self::Joined(connection) => Ok(connection),
        }
    }
}
