//! Keeps a connection for the next statement of a frequent step.
//!
//! The pool pings a connection when it gives it out and when it takes it back, which takes as long as a small statement.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

use super::{Connection, Service};
use crate::lock::lock;
use crate::store::Error;

/// Maximum idle time. Then the connection returns to the pool.
const MAX_IDLE: Duration = Duration::from_millis(50);
/// Maximum time. Then the connection returns to the pool even between two statements, so that the pool's
/// hooks and lifetimes apply.
const MAX_KEPT: Duration = Duration::from_secs(1);

/// Holds at most one connection between two statements. It keeps one only if the pool has another one for other tasks.
#[derive(Debug)]
pub(crate) struct KeptConnection {
    service: Service,
    /// With the time at which it returns to the pool.
    kept: Arc<Mutex<Option<(Lent, Instant)>>>,
}

/// A connection that is in use, and can be kept afterwards. Dropping it returns the connection to the pool.
#[derive(Debug)]
pub(crate) struct Lent {
    pub(crate) connection: Connection,
    /// When it left the pool.
    since: Instant,
}

impl KeptConnection {
    pub(crate) fn new(service: Service) -> Self {
        Self {
            service,
            kept: Arc::default(),
        }
    }

    /// The kept connection, which the pool has not checked since its last statement.
    pub(crate) fn take(&self) -> Option<Lent> {
        let (lent, until) = lock(&self.kept).take()?;
        (until > Instant::now() && !self.service.store.is_closed()).then_some(lent)
    }

    /// A connection from [`Service::connection`].
    pub(crate) async fn acquire(&self) -> Result<Lent, Error> {
        let since = Instant::now();
        let connection = self.service.connection().await?;
        Ok(Lent { connection, since })
    }

    /// The kept connection, or one from the pool. A kept one can be broken, so the caller needs a fallback if its statement fails.
    pub(crate) async fn take_or_acquire(&self) -> Result<Lent, Error> {
        match self.take() {
            Some(lent) if !self.service.pool_state.is_suspect() => Ok(lent),
            _ => self.acquire().await,
        }
    }

    /// Keeps the connection for the next statement. Call it only after a statement has succeeded.
    pub(crate) fn keep(&self, lent: Lent) {
        let store = &self.service.store;
        // Without a server, there are no round trips to save.
        let is_useful = self.service.database.has_server && !lent.connection.has_transaction();
        if !is_useful || !store.has_free_connection() || store.is_closed() {
            return;
        }
        let until = (lent.since + MAX_KEPT).min(Instant::now() + MAX_IDLE);
        *lock(&self.kept) = Some((lent, until));
        // In a task, because the owner may be waiting for a connection of the same pool.
        let kept = Arc::downgrade(&self.kept);
        tokio::spawn(async move {
            sleep_until(until).await;
            if let Some(kept) = kept.upgrade() {
                drop(lock(&kept).take_if(|kept| kept.1 <= until));
            }
        });
    }

    /// Like [`keep`](Self::keep) after a write. It commits if the connection has a transaction.
    pub(crate) async fn finish(&self, lent: Lent) -> Result<(), Error> {
        if lent.connection.has_transaction() {
            return lent.connection.commit().await.map_err(Error::committing);
        }
        self.keep(lent);
        Ok(())
    }
}
