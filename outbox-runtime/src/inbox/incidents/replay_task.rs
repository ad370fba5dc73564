use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::time::timeout;
use tracing::warn;
use uuid::Uuid;

use super::replay_check::ReplayCheck;
use super::replay_tracker::ReplayTracker;
use crate::coordination::incidents::Replay;
use crate::inbox::context::Context;
use crate::service::{store_read, store_write};
use crate::store::Error;
use crate::store::marks::{IncidentMark, IncidentMarks};
use crate::task::Task;

/// The shortest interval at which the progress is stored.
const MIN_INTERVAL: Duration = Duration::from_secs(1);
/// The progress of other instances is read once in this many intervals.
const READ_ROUNDS: u32 = 60;
/// The longest time for storing the progress at a shutdown.
const LAST_STORE: Duration = Duration::from_secs(5);

const TRACKING: &str = "tracking the position at the broker";

/// Stores how far the streams are acknowledged, and reads the decisions of operators about replays.
#[derive(Clone)]
pub(crate) struct ReplayTask {
    context: Arc<Context>,
    check: Arc<ReplayCheck>,
    pub(crate) tracker: Arc<ReplayTracker>,
    rounds: u32,
    has_warned: bool,
}

#[async_trait]
impl Task for ReplayTask {
    fn name(&self) -> &'static str {
        TRACKING
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        self.store_progress().await?;
        self.read_progress(self.rounds == 0).await?;
        self.has_warned = self.has_warned || self.warn_without_time().await?;
        self.rounds = (self.rounds + 1) % READ_ROUNDS;
        Ok(MIN_INTERVAL.max(self.context.options.lease / 15))
    }
}

impl ReplayTask {
    pub(crate) fn new(context: &Arc<Context>, check: &Arc<ReplayCheck>) -> Self {
        Self {
            context: Arc::clone(context),
            check: Arc::clone(check),
            tracker: Arc::default(),
            rounds: 0,
            has_warned: false,
        }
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
        let marks = changes.iter().filter_map(|(key, progress)| {
            Some((
                IncidentMark::Stream(key),
                serde_json::to_string(progress).ok()?,
            ))
        });
        let marks: Vec<_> = marks.collect();
        store_write!(self.context.service, TRACKING, store_marks(marks))?;
        self.tracker.confirm(changes);
        Ok(())
    }

    /// Reads the stored progress if it is due, and the decisions while messages are refused.
    async fn read_progress(&self, is_due: bool) -> Result<(), Error> {
        let refused = self.check.refused();
        if !is_due && refused.is_empty() {
            return Ok(());
        }
        let marks = store_read!(self.context.service, TRACKING, read_marks())?;
        self.tracker.load(&marks);
        for id in &refused {
            self.requeue_if_decided(Replay(id), &marks).await?;
        }
        self.check.forget_parked();
        Ok(())
    }

    /// Requeues the messages that were refused before the decision, but became dead letters after it.
    async fn requeue_if_decided(
        &self,
        replay: Replay<'_>,
        marks: &IncidentMarks,
    ) -> Result<(), Error> {
        if marks.get(IncidentMark::Replay(replay.0)).is_none() {
            return Ok(());
        }
        let mut writing = self.context.service.write_connection().await?;
        let requeued = replay
            .release(&self.context.service, writing.connection())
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
        let (removed_until, _) =
            store_read!(self.context.service, TRACKING, traces("", Uuid::nil()))?;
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
