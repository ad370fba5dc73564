//! Finds out whether the server has reached a limit of connections.
//!
//! On PostgreSQL, the pool hides that refusal and tries again until its timeout, as it does while the server is down. Its
//! size includes these attempts, so it can also look full. Only a connection outside of the pool tells the three apart.

use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};

use super::Service;
use super::pool_state::ANSWER_TIMEOUT;
use crate::lock::lock;
use crate::store::{Cause, Error, classify};

/// How long an acquisition waits before it starts a probe.
const PROBE_AFTER: Duration = Duration::from_secs(1);
/// The pause between two probes.
const PROBE_PAUSE: Duration = Duration::from_secs(4);
/// How long a refusal counts. A success does not end it, because a full server often has room for a moment.
const REFUSED_FOR: Duration = Duration::from_secs(15);

impl Service {
    pub(crate) const LIMIT_REMEDY: &str = "reduce the pools or the number of instances, or raise `max_connections` or the limit of the role or database";

    /// The problem and its remedy, if the server has recently refused a connection because of a limit.
    pub(crate) fn reached_limit(&self) -> Option<String> {
        let (at, answer) = lock(&self.pool_state.refusal).clone()?;
        (at.elapsed() < REFUSED_FOR).then_some(format!(
            "the database has reached a connection limit ({answer})"
        ))
    }

    /// Records why a connection could not be opened. A server that is down is no longer full.
    pub(super) fn note_refusal(&self, error: &sqlx::Error) {
        let was_full = self.reached_limit().is_some();
        *lock(&self.pool_state.refusal) = match (classify(error).cause, error.as_database_error()) {
            (Cause::ConnectionLimit, Some(it)) => Some((Instant::now(), it.message().to_owned())),
            (Cause::ConnectionLost, _) => None,
            _ => return,
        };
        if let Some(limit) = self.reached_limit().filter(|_| !was_full) {
            tracing::warn!(parent: None, "{limit}; {}", Self::LIMIT_REMEDY);
        }
    }

    async fn probe_limit(&self) {
        match timeout(ANSWER_TIMEOUT, self.store.connect()).await {
            Ok(Ok(open)) => drop(timeout(ANSWER_TIMEOUT, self.store.close(open)).await),
            Ok(Err(error)) => self.note_refusal(&error),
            Err(elapsed) => self.note_refusal(&sqlx::Error::Io(elapsed.into())),
        }
    }

    /// Runs beside an acquisition, and never returns. A probe has its own task, so that it does not end in a handshake.
    pub(super) async fn probe_while_waiting(&self) {
        loop {
            sleep(PROBE_AFTER).await;
            let service = self.clone();
            tokio::spawn(async move {
                if let Ok(_only) = service.pool_state.probing.try_lock() {
                    service.probe_limit().await;
                    sleep(PROBE_PAUSE).await;
                }
            });
        }
    }

    /// Names the limit after an error of the startup, which uses the pool directly.
    pub(crate) async fn name_limit(&self, error: Error) -> Error {
        if self.database.has_server && error.is_transient() {
            self.probe_limit().await;
        }
        self.name_full_pool(error)
    }
}
