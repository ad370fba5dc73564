//! What the relay does when the database is not the one that it has read.
//!
//! It forgets everything, and starts again from the stored positions like a new relay. That is always safe, and repeats
//! only events whose positions the database does not have. Before it starts with a shard, and at intervals, it checks
//! the settings and the stored positions (`relay/restore_check.rs`). While they are unsafe, it keeps its lease, but
//! reads nothing.

use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::time::Instant;

use super::Engine;
use crate::coordination::incidents::LogCheck;
use crate::store::{Error, ShardLease};

/// The pause before the relay starts again.
const PAUSE: Duration = Duration::from_millis(50);

impl Engine {
    /// Forgets everything if the outbox has changed, and starts again when nothing runs any more.
    pub(super) fn follow_restore(&mut self) {
        if self.context.is_log_changed.swap(false, Ordering::Relaxed) {
            tracing::info!(
                "retention or a restore has changed the outbox; the relay starts again from the stored positions"
            );
            self.drop_shards(self.shards.all());
            self.log.forget();
            self.shards.take_changes();
            self.source.forget();
            self.restore.is_draining = true;
        }
        if self.restore.is_draining
            && self.publishing.calls.is_empty()
            && !self.positions.is_storing()
        {
            self.restore.is_draining = false;
            self.leases.renewal.run_by(Instant::now() + PAUSE);
        }
    }

    /// Checks the settings and the positions if that is due.
    pub(super) async fn check_restore(&mut self) {
        if self.restore.task.is_due()
            && let Err(error) = self.check_log().await
        {
            self.restore.task.failed(&error, &self.context);
        }
    }

    /// Whether the relay can start to read at the positions of these shards. Raises the anchor to them.
    pub(super) async fn may_start(&mut self, new: &[ShardLease]) -> Result<bool, Error> {
        if self.restore.is_draining {
            return Ok(false);
        }
        let check = self.check_log().await?;
        if !check.allows_relaying() || self.restore.is_draining {
            return Ok(false);
        }
        let anchor_of = |lease: &ShardLease| {
            let mut shards = check.state.shards.iter();
            let found =
                shards.find(|state| (state.shard, state.epoch) == (lease.shard, lease.epoch));
            found
                .map(|state| state.anchor)
                .filter(|anchor| anchor.up_to >= lease.position)
        };
        let Some(anchors) = new.iter().map(anchor_of).collect::<Option<Vec<_>>>() else {
            // The positions have changed since the takeover.
            self.restore.is_draining = true;
            return Ok(false);
        };
        for anchor in anchors {
            self.log.cursors.raise_anchor(anchor);
        }
        Ok(true)
    }

    async fn check_log(&mut self) -> Result<LogCheck, Error> {
        let anchor = self.log.cursors.anchor();
        let check = self.restore.check(&self.context, anchor).await?;
        if !check.state.has_anchor || (!check.allows_relaying() && self.shards.len() > 0) {
            self.context.is_log_changed.store(true, Ordering::Relaxed);
            self.follow_restore();
            // Until the next call, which also plans the renewal.
            self.restore.is_draining = true;
        }
        Ok(check)
    }
}
