use std::time::Duration;

use tokio::time::{Instant, sleep_until, timeout_at};

use crate::policy::backoff::Backoff;
use crate::service::WriteTransaction;
use crate::store::{self, Backend, Cause, Error, OnceError, RequestRow};
use crate::unit_of_work::Outbox;

const RESERVING: &str = "reserving the key of a request";
/// The delays between the attempts of a duplicate. Jitter can double them.
const BACKOFF: Backoff = Backoff::new(Duration::from_millis(2), Duration::from_millis(200));
/// The time after the deadline for the last attempt.
const GRACE: Duration = Duration::from_secs(1);

pub(super) enum RequestKey {
    /// This transaction has the key.
    New(WriteTransaction),
    /// The stored answer as JSON.
    Done(String),
}

impl<DB: Backend> Outbox<DB> {
    /// Reserves the key in a new transaction, or reads its answer. A duplicate holds no connection between its attempts.
    pub(super) async fn reserve_request(
        &self,
        request: RequestRow,
        max_wait: Duration,
    ) -> Result<RequestKey, Error> {
        let deadline = Instant::now() + max_wait;
        for attempt in 1..=u32::MAX {
            match self.try_reserve(request, deadline).await {
                Ok(Some(result)) => return Ok(result),
                Ok(None) => {}
                Err(Error::Database { operation, source }) => {
                    match store::classify(&source).cause {
                        // With a stricter isolation level, the answer was committed after the snapshot.
                        Cause::SerializationFailure => {}
                        Cause::LockTimeout | Cause::WriteLock => break,
                        _ => return Err(Error::Database { operation, source }),
                    }
                }
                Err(error) => return Err(error),
            }
            let now = Instant::now();
            if now >= deadline {
                break;
            }
            sleep_until(deadline.min(now + BACKOFF.long_delay(attempt))).await;
        }
        let operation = request.operation;
        Err(Error::Once(OnceError::InProgress {
            operation,
            max_wait,
        }))
    }

    /// Returns `None` if another transaction has the key, or if retention has just removed it.
    async fn try_reserve(
        &self,
        request: RequestRow,
        deadline: Instant,
    ) -> Result<Option<RequestKey>, Error> {
        let store = &self.inner.store;
        let operation = request.operation;
        let mut transaction = match DB::CAPABILITIES.has_single_writer {
            // The write lock is what a duplicate waits for.
            true => match timeout_at(deadline + GRACE, self.inner.begin_write()).await {
                Ok(begun) => begun?,
                Err(_) => return Ok(None),
            },
            false => self.inner.begin_write().await?,
        };
        // It waits if the row is written without the advisory lock, as retention does.
        let reserving = store.reserve_request(transaction.connection(), request);
        let Ok(is_new) = timeout_at(deadline.max(Instant::now()) + GRACE, reserving).await else {
            return Ok(None);
        };
        if is_new.map_err(Error::database(RESERVING))? {
            return Ok(Some(RequestKey::New(transaction)));
        }
        let stored = store.read_request(transaction.connection(), request.id);
        let stored = stored.await.map_err(Error::database(RESERVING))?;
        // The transaction has written nothing, so a failure does not matter.
        let _ = transaction.rollback().await;
        match stored {
            None => Ok(None),
            Some((fingerprint, _)) if fingerprint != request.fingerprint => {
                Err(OnceError::KeyReused { operation }.into())
            }
            Some((_, json)) if json.is_empty() => {
                Err(OnceError::MissingAnswer { operation }.into())
            }
            Some((_, json)) => Ok(Some(RequestKey::Done(json))),
        }
    }
}
