use std::time::Duration;

use tokio::time::{Instant, timeout_at};

use crate::store::{self, Backend, Cause, Error, OnceError, REQUESTS_MIGRATION, RequestRow};
use crate::unit_of_work::{Outbox, WriteTransaction};

const CLAIMING: &str = "claiming the key of a request";
/// Maximum number of transactions. Usually the second one reads the answer that the first one could not see.
const MAX_ATTEMPTS: usize = 5;
/// The time after the deadline for the database to report its lock timeout. That timeout alone is no limit, because it
/// starts again for each transaction that takes the key.
const GRACE: Duration = Duration::from_secs(1);

pub(super) enum Claim<DB: Backend> {
    /// This transaction has the key.
    New(WriteTransaction<DB>),
    /// The stored answer as JSON.
    Done(String),
}

impl<DB: Backend> Outbox<DB> {
    /// Claims the key in a new transaction, or reads its answer.
    pub(super) async fn claim_request(
        &self,
        request: RequestRow,
        max_wait: Duration,
    ) -> Result<Claim<DB>, Error> {
        let deadline = Instant::now() + max_wait;
        let in_progress = || OnceError::InProgress {
            operation: request.operation,
            max_wait,
        };
        let queued = self.inner.claims.enter(request.id);
        let _first = timeout_at(deadline + GRACE, queued.wait())
            .await
            .map_err(|_| in_progress())?;
        for _ in 0..MAX_ATTEMPTS {
            match self.try_claim(request, deadline).await {
                Ok(Attempt::Decided(claim)) => return Ok(claim),
                Ok(Attempt::Removed) => {}
                Ok(Attempt::TimedOut) => break,
                Err(Error::Database { operation, source }) => {
                    match store::classify(&source).cause {
                        // With a stricter isolation level, the answer was committed after the snapshot.
                        Cause::SerializationFailure => {}
                        Cause::LockTimeout | Cause::WriteLock => break,
                        _ => {
                            let error = Error::Database { operation, source };
                            return Err(self.explain_claim(error).await);
                        }
                    }
                }
                Err(error) => return Err(error),
            }
        }
        Err(in_progress().into())
    }

    async fn try_claim(
        &self,
        request: RequestRow,
        deadline: Instant,
    ) -> Result<Attempt<DB>, Error> {
        let (store, operation) = (&self.inner.store, request.operation);
        let mut transaction = match DB::SINGLE_WRITER {
            // The write lock is what a duplicate waits for.
            true => match timeout_at(deadline + GRACE, self.begin_write()).await {
                Ok(begun) => begun?,
                Err(_) => return Ok(Attempt::TimedOut),
            },
            false => self.begin_write().await?,
        };
        let wait = deadline.saturating_duration_since(Instant::now());
        let claim = store.claim_request(transaction.connection(), request, wait);
        let Ok(is_new) = timeout_at(Instant::now() + wait + GRACE, claim).await else {
            return Ok(Attempt::TimedOut);
        };
        if is_new.map_err(Error::database(CLAIMING))? {
            return Ok(Attempt::Decided(Claim::New(transaction)));
        }
        let stored = store.read_request(transaction.connection(), request.id);
        let stored = stored.await.map_err(Error::database(CLAIMING))?;
        // The transaction has written nothing, so a failure does not matter.
        let _ = transaction.rollback().await;
        match stored {
            None => Ok(Attempt::Removed),
            Some((fingerprint, _)) if fingerprint != request.fingerprint => {
                Err(OnceError::KeyReused { operation }.into())
            }
            Some((_, json)) if json.is_empty() => {
                Err(OnceError::MissingAnswer { operation }.into())
            }
            Some((_, json)) => Ok(Attempt::Decided(Claim::Done(json))),
        }
    }

    /// Replaces the error by [`Error::NotMigrated`] if that is its cause.
    async fn explain_claim(&self, error: Error) -> Error {
        if error.is_transient() {
            return error;
        }
        match self.inner.store.read_applied(self.pool()).await {
            Ok(applied) if applied.newest < REQUESTS_MIGRATION => Error::NotMigrated {
                found: applied.newest,
                needed: REQUESTS_MIGRATION,
            },
            _ => error,
        }
    }
}

/// The result of one transaction.
enum Attempt<DB: Backend> {
    Decided(Claim<DB>),
    /// Retention has removed the key between the two statements.
    Removed,
    TimedOut,
}
