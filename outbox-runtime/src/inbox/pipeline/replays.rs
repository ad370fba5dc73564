//! Messages that the broker delivers again after the consumer group's position was lost or rewound.
//!
//! The inbox recognises them, unless retention has removed their keys. Such a message becomes a dead letter, until an
//! operator decides about its replay (`incidents/replay.rs`). Only marked messages (`replay_tracker.rs`) without a key
//! need a statement. It runs after the claim, so it sees a retention that has just removed the key.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};
use tracing::{debug, warn};
use uuid::Uuid;

use super::Pipeline;
use crate::domain::Metadata;
use crate::error::error_text;
use crate::inbox::failure::Failure;
use crate::inbox::replay_tracker::replay_of;
use crate::incidents::{Replay, Resolution};
use crate::lock::lock;
use crate::store::{Backend, ClaimResult, Error, IncidentRow};
use crate::unit_of_work::WriteTransaction;

/// How far the broker's clock may be ahead of the database's, in milliseconds.
const CLOCK_SKEW: i64 = 60_000;
/// The shortest interval at which the progress is stored.
const MIN_INTERVAL: Duration = Duration::from_secs(1);
/// The progress of other instances is read once in this many intervals.
const READ_ROUNDS: u32 = 60;
/// The longest time between the check of a message and the commit of its dead letter.
const MAX_PARKING: Duration = Duration::from_secs(60);
/// The longest time for storing the progress at a shutdown.
const LAST_STORE: Duration = Duration::from_secs(5);

const CHECKING: &str = "checking a replayed message";
/// Also the health key.
const TRACKING: &str = "tracking the position at the broker";

/// The replays whose messages this instance has recently refused, each with the last time.
#[derive(Default)]
pub(super) struct RecentRefusals(Mutex<BTreeMap<String, Instant>>);

impl<DB: Backend> Pipeline<DB> {
    /// Applies [`is_dropped`](Self::is_dropped) to a claim. A dropped message is a duplicate, and leaves no key.
    pub(super) async fn check_replayed(
        &self,
        transaction: &mut WriteTransaction<DB>,
        (consumer, key): (&str, &str),
        metadata: &Metadata,
        claimed: ClaimResult,
    ) -> Result<ClaimResult, Failure> {
        let is_first = matches!(claimed, ClaimResult::First { .. });
        if !is_first || !self.is_dropped(transaction, consumer, metadata).await? {
            return Ok(claimed);
        }
        let queries = &self.outbox.inner.queries;
        let unclaimed = DB::unclaim(transaction.connection(), queries, consumer, key);
        let unclaimed = Box::pin(unclaimed).await;
        unclaimed.map_err(Error::database(CHECKING))?;
        Ok(ClaimResult::Duplicate)
    }

    /// Whether an operator has dropped a message whose key is not in the inbox. Fails if it needs a decision.
    pub(super) async fn is_dropped(
        &self,
        transaction: &mut WriteTransaction<DB>,
        consumer: &str,
        metadata: &Metadata,
    ) -> Result<bool, Failure> {
        let Some((replay, published_at)) = replay_of(metadata) else {
            return Ok(false);
        };
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let row = replay.row();
        let state = DB::replay_state(connection, queries, consumer, &metadata.event_type, &row);
        let (removed_until, decision) = Box::pin(state).await.map_err(Error::database(CHECKING))?;
        if removed_until.is_none_or(|until| until.saturating_add(CLOCK_SKEW) < published_at) {
            return Ok(false);
        }
        if let Some(decision) = decision {
            return Ok(decision == Resolution::Drop.as_str());
        }
        lock(&self.refusals.0).insert(replay.0.to_owned(), Instant::now());
        Err(Failure::refused(replay.cause(self.outbox.service())))
    }

    /// Reads and stores the progress at intervals, until the consumer stops.
    pub(super) async fn watch_replays(self: Arc<Self>) {
        let interval = MIN_INTERVAL.max(self.options.lease / 15);
        let (mut rounds, mut failures, mut has_warned) = (0_u32, 0_u32, false);
        let watch = async {
            loop {
                let round = async {
                    self.store_progress().await?;
                    self.read_progress(rounds == 0).await?;
                    has_warned = has_warned || self.warn_without_time().await?;
                    Ok(())
                };
                let Err(error) = self.outbox.unless_lost(TRACKING, Box::pin(round)).await else {
                    self.health.recover(TRACKING);
                    rounds = (rounds + 1) % READ_ROUNDS;
                    sleep(interval).await;
                    continue;
                };
                let reason = error_text::of_error(&error);
                // The health has the other failures from the lease's statements.
                debug!(reason, "{TRACKING} failed");
                if self.replays.is_loaded() {
                    sleep(interval).await;
                } else {
                    failures = failures.saturating_add(1);
                    self.health.degrade(TRACKING, reason);
                    sleep(self.options.database_backoff(failures)).await;
                }
            }
        };
        self.stop.run_until_cancelled(watch).await;
        self.health.recover(TRACKING);
    }

    /// Stores the progress after the last acknowledgement, within `limit`.
    pub(super) async fn finish_replays(&self, limit: Duration) {
        let stored = timeout(limit.min(LAST_STORE), self.store_progress()).await;
        if !matches!(stored, Ok(Ok(()))) {
            warn!(
                "can't store the position at the broker; a replay of the last messages would not be noticed"
            );
        }
    }

    async fn store_progress(&self) -> Result<(), Error> {
        let changes = self.replays.changes();
        if changes.is_empty() {
            return Ok(());
        }
        let rows = changes.iter().filter_map(|(row, progress)| {
            Some((row.to_string(), serde_json::to_string(progress).ok()?))
        });
        let rows: Vec<_> = rows.collect();
        let mut writing = self.outbox.write_connection().await?;
        DB::store_all_seen(writing.connection(), &self.outbox.inner.queries, &rows)
            .await
            .map_err(Error::database(TRACKING))?;
        writing.finish().await?;
        self.replays.confirm(changes);
        Ok(())
    }

    /// Reads the stored progress if it is due, and the decisions while messages are refused.
    async fn read_progress(&self, is_due: bool) -> Result<(), Error> {
        let refused = lock(&self.refusals.0).clone();
        if !is_due && refused.is_empty() {
            return Ok(());
        }
        let mut connection = self.outbox.connection().await?;
        let rows = DB::read_incidents(&mut connection, &self.outbox.inner.queries).await;
        drop(connection);
        let rows = rows.map_err(Error::database(TRACKING))?;
        self.replays.load(&rows);
        for id in refused.keys() {
            self.requeue_if_decided(Replay(id), &rows).await?;
        }
        lock(&self.refusals.0).retain(|_, at| at.elapsed() < MAX_PARKING);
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
        let mut writing = self.outbox.write_connection().await?;
        let requeued = replay.release(&self.outbox, writing.connection()).await;
        let requeued = requeued.map_err(Error::database(TRACKING))?;
        writing.finish().await?;
        if requeued > 0 {
            self.parked.notify_one();
        }
        Ok(())
    }

    /// Warns about messages that may be replayed, if the broker gives no publish time. Returns whether it did.
    async fn warn_without_time(&self) -> Result<bool, Error> {
        let Some(oldest) = self.replays.take_oldest_without_time() else {
            return Ok(false);
        };
        let mut connection = self.outbox.connection().await?;
        let traces = DB::traces(&mut connection, &self.outbox.inner.queries, "", Uuid::nil()).await;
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
