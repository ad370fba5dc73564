//! The graceful shutdown of a relay.

use tokio::time::{Instant, sleep, timeout_at};

use super::Engine;
use crate::error::error_text;
use crate::store::Error;

impl Engine {
    /// Finishes the calls in progress, stores the parked messages and the positions, and ends the lease.
    pub(super) async fn shut_down(mut self, deadline: Instant) {
        // A quarter of the time is for the positions and the lease.
        let publish_until = deadline - self.context.options.shutdown_deadline / 4;
        while let Ok(Some(result)) =
            timeout_at(publish_until, self.publishing.calls.join_next()).await
        {
            self.finish_call(result);
        }
        if !self.publishing.calls.is_empty() {
            tracing::warn!(
                calls = self.publishing.calls.len(),
                "shutdown timed out while publishing; the messages are published again after the restart"
            );
            self.publishing.calls.shutdown().await;
        }
        self.log.cancel();
        match timeout_at(deadline, self.store_all_and_end_lease()).await {
            Ok(Ok(())) => {
                tracing::info!(instance = %self.context.instance, "the relay has stopped")
            }
            Ok(Err(error)) => {
                tracing::warn!(%error, "the relay stopped; its lease remains until it expires");
            }
            Err(_) => tracing::warn!("the relay stopped; its lease remains until it expires"),
        }
    }

    /// Retries after transient errors. Otherwise, the next owner would wait for the end of the lease, and publish events
    /// again.
    async fn store_all_and_end_lease(&mut self) -> Result<(), Error> {
        if self.log.cursors.has_gaps() {
            // The first round queries the open transactions. The second one closes gaps that can no
            // longer be filled, so that the next owner publishes fewer events again.
            self.read_round().await;
            self.read_round().await;
        }
        self.parking
            .store_all(&self.context, &mut self.shards, self.log.cursors.anchor())
            .await;
        let mut failures = 0_u32;
        loop {
            match self.store_positions_and_end_lease().await {
                Err(error) if self.is_worth_a_retry(&error) => {
                    failures = failures.saturating_add(1);
                    let reason = error_text::of_error(&error);
                    tracing::warn!(failures, %reason, "can't release the shards; trying again");
                    sleep(self.context.options.backoff.delay(failures)).await;
                }
                result => return result,
            }
        }
    }

    fn is_worth_a_retry(&self, error: &Error) -> bool {
        error.is_transient() && self.shards.len() > 0 && !self.context.service.store.is_closed()
    }

    async fn store_positions_and_end_lease(&mut self) -> Result<(), Error> {
        match self.store_all_positions().await {
            // The stored positions are the true ones.
            Err(error) if error.is_log_changed() => {}
            result => result?,
        }
        self.leases.end(&self.context, &self.shards).await
    }

    /// Reads one round.
    async fn read_round(&mut self) {
        self.log.cancel();
        let held = self.held();
        self.log.start(&self.context, held, &mut self.shards).await;
        while self.log.is_reading() {
            self.log.changed().await;
            let held = self.held();
            self.log
                .proceed(&self.context, held, &mut self.shards)
                .await;
            self.distribute();
        }
    }
}
