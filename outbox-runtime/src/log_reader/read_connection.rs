use std::sync::atomic::{AtomicU32, Ordering};

use crate::error::error_text;
use crate::service::{KeptConnection, Service};
use crate::store::{Error, LogRead, LogRequest};

pub(super) const READING: &str = "reading the outbox";

/// Runs the reads of the outbox on a kept connection.
#[derive(Debug)]
pub(super) struct ReadConnection {
    service: Service,
    kept: KeptConnection,
    /// How often plans were renewed since the rounds began to leave rows.
    renewals: AtomicU32,
}

impl ReadConnection {
    pub(super) fn new(service: Service) -> Self {
        Self {
            kept: KeptConnection::new(service.clone()),
            service,
            renewals: AtomicU32::new(0),
        }
    }

    /// Reads the outbox. If the kept connection fails, it repeats the read on another one.
    ///
    /// # Cancel safety
    /// If it is cancelled, the connection returns to the pool.
    pub(super) async fn read(
        &self,
        mut request: LogRequest<'_>,
        has_more_rows: bool,
    ) -> Result<LogRead, Error> {
        let store = &self.service.store;
        if let Some(mut lent) = self.kept.take() {
            request.renews_plans = self.renews_plans(has_more_rows, 1);
            match store.read_log(&mut *lent.connection, &request).await {
                Ok(read) => {
                    self.kept.keep(lent);
                    return Ok(read);
                }
                Err(error) => {
                    let reason = error_text::of_error(&Error::database(READING)(error));
                    tracing::debug!(%reason, "the kept connection failed; using another one");
                }
            }
        }
        // The pool hands out its connections in turn, but not exactly.
        let connections = store.max_connections().saturating_mul(2);
        request.renews_plans = self.renews_plans(has_more_rows, connections);
        let mut lent = self.kept.acquire().await?;
        let read = store.read_log(&mut *lent.connection, &request).await;
        let read = read.map_err(Error::database(READING))?;
        self.kept.keep(lent);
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
}
