use std::sync::{Arc, OnceLock};
use std::time::Duration;

use tokio::sync::OwnedSemaphorePermit;

use super::Service;
use super::connection::{Connection, fault_point};
use crate::fault::Point;
use crate::store::{Begin, Cause, Driver, Error, Session};

/// Timeout for SQLite's write lock.
const WRITE_LOCK_TIMEOUT: Duration = Duration::from_secs(30);

/// What happens to the connection of a transaction after its commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AfterCommit {
    /// It returns to the pool.
    ReturnConnection,
    /// The commit begins the next transaction on it, and returns that.
    BeginNext,
}

/// A write transaction. On SQLite it holds the permit to write.
pub(crate) struct WriteTransaction {
    // Fields are dropped in this order: the permit must be dropped after the transaction has ended.
    transaction: Connection,
    permit: Option<OwnedSemaphorePermit>,
    /// A batch of grouped handlers must take one batch lock before it locks a row: that of the first table that its consumer
    /// has ever locked. With one for each table, two batches would wait for each other.
    pub(crate) batch_lock: Option<Arc<OnceLock<&'static str>>>,
}

impl WriteTransaction {
    pub(crate) fn connection(&mut self) -> &mut dyn Session {
        &mut *self.transaction
    }

    /// The batch lock to take before it locks a row of this table, unless it has one or needs none.
    pub(crate) fn missing_batch_lock(&mut self, table: &'static str) -> Option<&'static str> {
        Some(*self.batch_lock.take()?.get_or_init(|| table))
    }

    /// The generation of its connection in the pool.
    pub(crate) const fn generation(&self) -> u64 {
        self.transaction.generation
    }

    /// Ends a transaction without writes, without waiting.
    ///
    /// The pool rolls it back when it checks the connection. But a single writer keeps its permit until the rollback has
    /// ended, so that the next one does not find the database locked.
    pub(crate) fn abandon(self) {
        if let (Some(_), Ok(runtime)) = (&self.permit, tokio::runtime::Handle::try_current()) {
            runtime.spawn(self.rollback());
        }
    }

    pub(crate) async fn commit(self) -> Result<(), Error> {
        self.transaction.commit().await.map_err(Error::committing)
    }

    /// Commits the transaction. With `checked`, it fails if the transaction is no longer open.
    pub(crate) async fn commit_then(
        mut self,
        store: &dyn Driver,
        after: AfterCommit,
        checked: bool,
    ) -> Result<Option<Self>, Error> {
        fault_point(Point::BeforeCommit, Error::committing).await?;
        self.require_open()?;
        if after == AfterCommit::BeginNext {
            self.batch_lock = None;
            let is_begun = store
                .commit_and_begin(&mut *self.transaction, checked)
                .await;
            let is_begun = is_begun.map_err(Error::committing)?;
            return Ok(is_begun.then_some(self));
        }
        let ended = match checked {
            true => self.transaction.pooled.commit_checked().await,
            false => self.transaction.commit().await,
        };
        ended.map(|()| None).map_err(Error::committing)
    }

    /// Fails if sqlx has rolled the transaction back. That happens if a savepoint of the user can't
    /// begin, or is cancelled while it begins.
    pub(crate) fn require_open(&self) -> Result<(), Error> {
        if self.transaction.pooled.is_in_transaction() {
            return Ok(());
        }
        let text = "the transaction has ended: it was rolled back because a savepoint failed";
        Err(Error::committing(Cause::Other.error(true, text)))
    }

    pub(crate) async fn rollback(self) -> Result<(), Error> {
        self.transaction
            .rollback()
            .await
            .map_err(Error::database("rolling back"))
    }
}

impl Service {
    /// Begins a write transaction. On SQLite it waits for the permit to write.
    pub(crate) async fn begin_write(&self) -> Result<WriteTransaction, Error> {
        self.begin_with(Begin::Work).await
    }

    /// Like [`begin_write`](Self::begin_write), for a transaction that has only statements of the runtime.
    pub(crate) async fn begin_own(&self) -> Result<WriteTransaction, Error> {
        let kind = match self.pool_state.is_suspect() {
            true => Begin::WithLockTimeout,
            false => Begin::Own,
        };
        self.begin_with(kind).await
    }

    pub(crate) async fn begin_with_lock_timeout(&self) -> Result<WriteTransaction, Error> {
        self.begin_with(Begin::WithLockTimeout).await
    }

    pub(crate) async fn begin_with(&self, kind: Begin) -> Result<WriteTransaction, Error> {
        let statement = self.store.begin_statement(kind);
        let permit = self.write_permit().await?;
        // Otherwise, all callers would contain this future, even if they already have a transaction.
        let transaction = Box::pin(async {
            let mut connection = self.acquire().await?;
            connection.begin(statement).await?;
            Ok::<_, Error>(connection)
        });
        Ok(WriteTransaction {
            transaction: transaction.await?,
            permit,
            batch_lock: None,
        })
    }

    /// Waits for the permit to write; `None` on a database with concurrent writers.
    async fn write_permit(&self) -> Result<Option<OwnedSemaphorePermit>, Error> {
        if !self.database.has_single_writer {
            return Ok(None);
        }
        let permit = Arc::clone(&self.write_lock).acquire_owned();
        match tokio::time::timeout(WRITE_LOCK_TIMEOUT, permit).await {
            Ok(Ok(permit)) => Ok(Some(permit)),
            // The semaphore is never closed, so this is always the timeout.
            _ => Err(Error::Busy {
                seconds: WRITE_LOCK_TIMEOUT.as_secs(),
            }),
        }
    }
}
