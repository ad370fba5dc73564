use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::{Instant, sleep_until};

use crate::error::error_text;
use crate::lock::lock;
use crate::service::{Connection, Service};
use crate::store::{Error, LogRead, LogRequest};

/// Maximum idle time. Then the connection returns to the pool.
const MAX_IDLE: Duration = Duration::from_millis(50);
/// Maximum time. Then the connection returns to the pool even between two reads, so that the pool's
/// hooks and lifetimes apply.
const MAX_KEPT: Duration = Duration::from_secs(1);

pub(super) const READING: &str = "reading the outbox";

/// Keeps a connection for the next read of the outbox. This saves the pool's two pings, which take as long as a small
/// read.
///
/// It keeps the connection only if the pool has another one for other tasks.
#[derive(Debug)]
pub(super) struct KeptConnection {
    service: Service,
    kept: Mutex<Option<Kept>>,
    /// How often plans were renewed since the rounds began to leave rows.
    renewals: AtomicU32,
}

#[derive(Debug)]
struct Kept {
    connection: Connection,
    /// When the pool returned it.
    since: Instant,
    /// When it returns to the pool.
    until: Instant,
}

impl KeptConnection {
    pub(super) fn new(service: Service) -> Self {
        Self {
            service,
            kept: Mutex::default(),
            renewals: AtomicU32::new(0),
        }
    }

    /// Reads the outbox. If the kept connection fails, it repeats the read on another one.
    ///
    /// # Cancel safety
    /// If it is cancelled, the connection returns to the pool.
    pub(super) async fn read(
        self: &Arc<Self>,
        mut request: LogRequest<'_>,
        has_more_rows: bool,
    ) -> Result<LogRead, Error> {
        let kept = lock(&self.kept).take();
        let is_good = |kept: &Kept| kept.until > Instant::now() && !self.service.store.is_closed();
        if let Some(mut kept) = kept.filter(is_good) {
            request.renews_plans = self.renews_plans(has_more_rows, 1);
            let read = self
                .service
                .store
                .read_log(&mut *kept.connection, &request)
                .await;
            match read {
                Ok(read) => {
                    self.keep(kept.connection, kept.since);
                    return Ok(read);
                }
                Err(error) => {
                    let reason = error_text::of_error(&Error::database(READING)(error));
                    tracing::debug!(%reason, "the kept connection failed; using another one");
                }
            }
        }
        // The pool hands out its connections in turn, but not exactly.
        let connections = self.service.store.max_connections().saturating_mul(2);
        request.renews_plans = self.renews_plans(has_more_rows, connections);
        let since = Instant::now();
        let mut connection = self.service.connection().await?;
        let read = self
            .service
            .store
            .read_log(&mut *connection, &request)
            .await
            .map_err(Error::database(READING))?;
        self.keep(connection, since);
        Ok(read)
    }

    /// A connection keeps the plans that it has made for an almost empty outbox, which read the whole table. So the first
    /// reads after a round that has left rows renew them.
    fn renews_plans(&self, has_more_rows: bool, most: u32) -> bool {
        let before = self.renewals.load(Ordering::Relaxed);
        let renews = has_more_rows && before < most;
        let after = if has_more_rows {
            before + u32::from(renews)
        } else {
            0
        };
        self.renewals.store(after, Ordering::Relaxed);
        renews
    }

    fn keep(self: &Arc<Self>, connection: Connection, since: Instant) {
        let store = &self.service.store;
        // Without a server, there are no round trips to save.
        let is_useful = self.service.database.has_server && !connection.has_transaction();
        if !is_useful || !store.has_free_connection() || store.is_closed() {
            return;
        }
        let until = (since + MAX_KEPT).min(Instant::now() + MAX_IDLE);
        *lock(&self.kept) = Some(Kept {
            connection,
            since,
            until,
        });
        // In a task, because the reader's owner may be waiting for a connection of the same pool.
        let this = Arc::downgrade(self);
        tokio::spawn(async move {
            sleep_until(until).await;
            if let Some(this) = this.upgrade() {
                drop(lock(&this.kept).take_if(|kept| kept.until <= until));
            }
        });
    }
}
