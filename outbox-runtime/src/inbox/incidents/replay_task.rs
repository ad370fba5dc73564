use std::sync::Arc;
use std::time::Duration;

use tokio::time::{sleep, timeout};
use tracing::{debug, warn};
use uuid::Uuid;

use super::replay_check::ReplayCheck;
use super::replay_tracker::ReplayTracker;
use crate::coordination::incidents::Replay;
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::store::{Backend, Error, IncidentRow};

/// The shortest interval at which the progress is stored.
const MIN_INTERVAL: Duration = Duration::from_secs(1);
/// The progress of other instances is read once in this many intervals.
const READ_ROUNDS: u32 = 60;
/// The longest time for storing the progress at a shutdown.
const LAST_STORE: Duration = Duration::from_secs(5);

/// Also the health key.
const TRACKING: &str = "tracking the position at the broker";

/// Stores how far the streams are acknowledged, and reads the decisions of operators about replays.
pub(crate) struct ReplayTask<DB: Backend> {
    context: Arc<Context<DB>>,
    check: Arc<ReplayCheck<DB>>,
    pub(crate) tracker: Arc<ReplayTracker>,
}

impl<DB: Backend> ReplayTask<DB> {
    pub(crate) fn new(context: &Arc<Context<DB>>, check: &Arc<ReplayCheck<DB>>) -> Self {
        Self {
            context: Arc::clone(context),
            check: Arc::clone(check),
            tracker: Arc::default(),
        }
    }

    /// Reads and stores the progress at intervals, until the consumer stops.
    pub(crate) async fn run(self: Arc<Self>) {
        let interval = MIN_INTERVAL.max(self.context.options.lease / 15);
        let (mut rounds, mut failures, mut has_warned) = (0_u32, 0_u32, false);
        let watch = async {
            loop {
                let round = async {
                    self.store_progress().await?;
                    self.read_progress(rounds == 0).await?;
                    has_warned = has_warned || self.warn_without_time().await?;
                    Ok(())
                };
                let Err(error) = self
                    .context
                    .outbox
                    .inner
                    .unless_lost(TRACKING, Box::pin(round))
                    .await
                else {
                    self.context.health.recover(TRACKING);
                    rounds = (rounds + 1) % READ_ROUNDS;
                    sleep(interval).await;
                    continue;
                };
                let reason = error_text::of_error(&error);
                // The health has the other failures from the lease's statements.
                debug!(reason, "{TRACKING} failed");
                if self.tracker.is_loaded() {
                    sleep(interval).await;
                } else {
                    failures = failures.saturating_add(1);
                    self.context.health.degrade(TRACKING, reason);
                    sleep(self.context.options.database_backoff(failures)).await;
                }
            }
        };
        self.context.stop.run_until_cancelled(watch).await;
        self.context.health.recover(TRACKING);
    }

    /// Stores the progress after the last acknowledgement, within `limit`.
    pub(crate) async fn finish(&self, limit: Duration) {
        let stored = timeout(limit.min(LAST_STORE), self.store_progress()).await;
        if !matches!(stored, Ok(Ok(()))) {
            warn!(
                "can't store the position at the broker; a replay of the last messages would not be noticed"
            );
        }
    }

    async fn store_progress(&self) -> Result<(), Error> {
        let changes = self.tracker.changes();
        if changes.is_empty() {
            return Ok(());
        }
        let rows = changes.iter().filter_map(|(row, progress)| {
            Some((row.to_string(), serde_json::to_string(progress).ok()?))
        });
        let rows: Vec<_> = rows.collect();
        let mut writing = self.context.outbox.inner.write_connection().await?;
        self.context
            .store()
            .store_all_seen(writing.connection(), &rows)
            .await
            .map_err(Error::database(TRACKING))?;
        writing.finish().await?;
        self.tracker.confirm(changes);
        Ok(())
    }

    /// Reads the stored progress if it is due, and the decisions while messages are refused.
    async fn read_progress(&self, is_due: bool) -> Result<(), Error> {
        let refused = self.check.refused();
        if !is_due && refused.is_empty() {
            return Ok(());
        }
        let mut connection = self.context.outbox.inner.connection().await?;
        let rows = self.context.store().read_incidents(&mut *connection).await;
        drop(connection);
        let rows = rows.map_err(Error::database(TRACKING))?;
        self.tracker.load(&rows);
        for id in &refused {
            self.requeue_if_decided(Replay(id), &rows).await?;
        }
        self.check.forget_parked();
        Ok(())
    }

    /// Requeues the messages that were refused before the decision, but became dead letters after it.
    async fn requeue_if_decided(
        &self,
        replay: Replay<'_>,
        rows: &[IncidentRow],
    ) -> Result<(), Error> {
        let decision = replay.row();
        if rows.iter().all(|row| row.kind != decision) {
            return Ok(());
        }
        let mut writing = self.context.outbox.inner.write_connection().await?;
        let requeued = replay
            .release(&self.context.outbox.inner, writing.connection())
            .await;
        let requeued = requeued.map_err(Error::database(TRACKING))?;
        writing.finish().await?;
        if requeued > 0 {
            self.context.parked.notify_one();
        }
        Ok(())
    }

    /// Warns about messages that may be replayed, if the broker gives no publish time. Returns whether it did.
    async fn warn_without_time(&self) -> Result<bool, Error> {
        let Some(oldest) = self.tracker.take_oldest_without_time() else {
            return Ok(false);
        };
        let mut connection = self.context.outbox.inner.connection().await?;
        let traces = self
            .context
            .store()
            .traces(&mut *connection, "", Uuid::nil())
            .await;
        let (removed_until, _) = traces.map_err(Error::database(TRACKING))?;
        let is_old = Some(oldest) <= removed_until;
        if is_old {
            warn!(
                occurred_at = %oldest,
                "a message from before the oldest inbox key is handled, perhaps a second time: the broker gives no \
                 publish time, so a replay can't be detected; set `Delivery::published_at` in the adapter, or keep \
                 inbox keys longer than the broker keeps messages"
            );
        }
        Ok(is_old)
    }
}
