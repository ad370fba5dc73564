mod restore;
mod shutdown;

use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep_until, timeout_at};

use super::context::Context;
use super::leases::{LeaseChanges, Leases};
use super::parking::Parking;
use super::positions::{Positions, StoredPositions};
use super::publishing::item::{Attempts, Item, Key};
use super::publishing::{PublishCallResult, Publishing};
use super::restore_check::RestoreCheck;
use super::source::Source;
use super::source::in_process::Subscribers;
use crate::broker::Publisher;
use crate::coordination::lease::Lease;
use crate::health::Milestone;
use crate::lock::lock;
use crate::log_reader::{LogReader, Memory, Shards};
use crate::store::{Error, LogContent, LogRow, ShardSet};
use crate::telemetry::metrics::{LEASE_CHANGES, LEASED_SHARDS};

/// Small messages that wait for a retry don't count as messages in memory, up to this many times `max_held`. So the relay
/// reads those behind them, which the broker may accept.
const MAX_DELAYED: usize = 4;

/// A running relay. Each part owns its state, and the loop in [`run_until`](Self::run_until) connects them:
/// [`work`](Self::work) does what is due, and [`wait`](Self::wait) waits for the next time, result or signal.
///
/// An event passes through [`LogReader`], [`distribute`](Self::distribute), [`Publishing`] and [`Positions`]. After a
/// failure, [`Parking`] stores and retries it.
///
/// A crash loses nothing: the database has the positions and the lease.
pub(super) struct Engine {
    context: Arc<Context>,
    leases: Leases,
    /// The shards of this relay, and which of their events are not published yet.
    shards: Shards,
    source: Source,
    log: LogReader,
    publishing: Publishing,
    parking: Parking,
    positions: Positions,
    restore: RestoreCheck,
}

impl Engine {
    pub(super) fn new(
        context: Arc<Context>,
        lease: Lease,
        publisher: Arc<dyn Publisher>,
        source: Source,
        subscribers: Option<Subscribers>,
    ) -> Self {
        let service = &context.service;
        let publisher = subscribers
            .as_ref()
            .map_or(publisher, Subscribers::publisher);
        Self {
            leases: Leases::new(&context, lease, subscribers),
            shards: Shards::default(),
            source,
            log: LogReader::new(&context, "the relay can't read the outbox"),
            publishing: Publishing::new(publisher, &context),
            parking: Parking::new(&service.signals),
            positions: Positions::new(),
            restore: RestoreCheck::new(),
            context,
        }
    }

    /// Runs until `shutdown`, then finishes the calls in progress.
    pub(super) async fn run_until(mut self, shutdown: impl Future<Output = ()> + Send) {
        tracing::info!(instance = %self.context.instance, "the relay starts");
        let mut shutdown = pin!(shutdown);
        let deadline = loop {
            if let Some(deadline) = self.work_until(shutdown.as_mut()).await {
                break deadline;
            }
            tokio::select! {
                biased;
                () = &mut shutdown => break Instant::now() + self.context.options.shutdown_deadline,
                () = self.wait() => {}
            }
        };
        self.shut_down(deadline).await;
    }

    /// Does the work that is due. If a shutdown starts, returns its deadline.
    ///
    /// Running statements get time to finish, because a cancelled statement may have succeeded, and its journal entry would
    /// be repeated.
    async fn work_until(
        &mut self,
        shutdown: Pin<&mut (impl Future<Output = ()> + Send)>,
    ) -> Option<Instant> {
        let time = self.context.options.shutdown_deadline;
        let _task = self.context.health.track_task("the relay's loop");
        let mut work = pin!(self.work());
        tokio::select! {
            () = &mut work => None,
            () = shutdown => {
                let deadline = Instant::now() + time;
                let _ = timeout_at(deadline - time / 2, work).await;
                Some(deadline)
            }
        }
    }

    /// Does the work that is due.
    ///
    /// # Cancel safety
    /// The state in memory changes only after a statement has finished, so the next call continues.
    async fn work(&mut self) {
        self.follow_restore();
        self.update_lease().await;
        self.check_restore().await;
        self.source
            .update(&self.context, &mut self.shards, &self.log.cursors)
            .await;
        let held = self.held();
        self.log
            .proceed(&self.context, held, &mut self.shards)
            .await;
        if !self.log.is_reading() {
            // Between two rounds, because parked and new messages share the memory.
            if self.parking.task.is_due() && !self.parking.is_idle() {
                self.distribute();
                self.update_parking().await;
            }
            if self.log.task.is_due() && self.can_read() {
                let held = self.held();
                self.log.start(&self.context, held, &mut self.shards).await;
            }
        }
        self.distribute();
        self.publishing.start_calls(
            &self.context,
            &self.leases.until(),
            &mut self.shards,
            &self.parking,
        );
        self.store_positions().await;
        *lock(&self.context.first_gap) = self.log.cursors.first_gap();
        self.follow_restore();
    }

    /// Waits until there may be work.
    async fn wait(&mut self) {
        let mut next = self.leases.due(&self.context, &self.shards);
        next = next.min(self.restore.task.due());
        if let Some(due) = self.source.due(&self.shards, &self.log.cursors) {
            next = next.min(due);
        }
        if !self.log.is_reading() && self.can_read() {
            next = next.min(self.log.task.due());
        }
        if !self.log.is_reading() && !self.parking.is_idle() {
            next = next.min(self.parking.task.due());
        }
        let has_drained = !self.shards.drained().is_empty();
        if (self.shards.have_changes() || has_drained) && !self.positions.is_storing() {
            next = next.min(self.positions.task.due());
        }
        // Without a lease, the next call follows the next renewal.
        if self.leases.is_valid()
            && let Some(call) = self.publishing.next_call(&self.context.options)
        {
            next = next.min(call);
        }
        tokio::select! {
            Some(result) = self.publishing.calls.join_next() => {
                self.finish_call(result);
                while let Some(result) = self.publishing.calls.try_join_next() {
                    self.finish_call(result);
                }
            }
            () = self.log.changed() => {}
            Some(result) = self.positions.result() => self.finish_positions_and_report(result),
            Ok(()) = self.parking.changes.changed() => self.parking.task.run_now(),
            () = self.leases.changed() => self.leases.renewal.run_now(),
            () = sleep_until(next) => {}
        }
    }

    fn finish_call(&mut self, result: PublishCallResult) {
        let context = &self.context;
        let shards = &mut self.shards;
        self.publishing
            .finish(context, shards, &mut self.parking, result);
        if self.leases.is_limited() {
            // The result decides whether to acquire more shards or to release this one.
            self.leases.renewal.run_now();
        }
    }

    /// The memory in use, without the rows in the reader.
    fn held(&self) -> Memory {
        let lanes = &self.publishing.lanes;
        let options = &self.context.options;
        let bytes = lanes.held_bytes();
        let uncounted = match bytes < options.max_held_bytes / 4 {
            true => lanes.delayed(),
            false => 0,
        };
        let uncounted = uncounted.min(options.max_held.saturating_mul(MAX_DELAYED));
        let messages = lanes.held() - uncounted + self.parking.unstored();
        Memory { messages, bytes }
    }

    /// Whether to read more events. Events to park are stored first, because parked messages are
    /// retried only after that. If storing them fails, other events must not wait.
    fn can_read(&self) -> bool {
        if self.parking.unstored() > 0 && !self.parking.task.is_failing() {
            return false;
        }
        self.shards.len() > 0 && self.log.has_room(&self.context, self.held())
    }

    /// Renews the lease if it is due, and starts to read new shards.
    async fn update_lease(&mut self) {
        if !self.leases.is_due(&self.context, &self.shards).await {
            return;
        }
        let is_limited = self.leases.is_limited();
        let acceptance = self.publishing.acceptance(&self.parking, is_limited);
        let renewed = self
            .leases
            .renew(&self.context, &self.shards, acceptance)
            .await;
        let Some(changes) = renewed else {
            return;
        };
        if !changes.lost.is_empty() {
            self.lose_shards(changes.lost);
        }
        let started = self.start_shards(&changes).await;
        if started.is_ok() {
            self.shards.drain_surplus(changes.portion);
            let metrics = self.context.service.metrics();
            metrics.set(&LEASED_SHARDS, &[], self.shards.len() as f64);
            if !self.leases.plan.waits_for_others {
                self.context.health.reach(Milestone::Relaying);
            }
        }
        self.leases.finish(&self.context, &changes, started);
    }

    async fn start_shards(&mut self, changes: &LeaseChanges) -> Result<(), Error> {
        if !changes.new.is_empty() && !self.may_start(&changes.new).await? {
            return Ok(());
        }
        // Before the first read, because parked messages come first.
        self.parking.load(&self.context, &changes.new).await?;
        let mut new = ShardSet::EMPTY;
        let mut cursor = i64::MAX;
        for &lease in &changes.new {
            self.shards.add(lease);
            new.insert(lease.shard);
            cursor = cursor.min(lease.position);
        }
        if !new.is_empty() {
            tracing::debug!(shards = new.len(), from = cursor, "acquired shards");
            let metrics = self.context.service.metrics();
            metrics.add(&LEASE_CHANGES, &[("change", "claimed")], new.len() as u64);
            self.log.cursors.add(new, cursor);
            self.log.task.run_now();
        }
        Ok(())
    }

    /// Removes shards that belong to another relay now.
    fn lose_shards(&mut self, lost: ShardSet) {
        tracing::warn!(
            shards = lost.len(),
            "the relay has lost shards: its lease has expired, another relay took over, or the database has lost their progress"
        );
        let metrics = self.context.service.metrics();
        metrics.add(&LEASE_CHANGES, &[("change", "lost")], lost.len() as u64);
        self.drop_shards(lost);
    }

    fn drop_shards(&mut self, gone: ShardSet) {
        self.shards.remove(gone);
        self.log.cursors.drop_shards(gone);
        self.publishing
            .lanes
            .drop_keys(|key| gone.contains(key.shard));
        self.parking.drop_shards(&self.context, gone);
        self.publishing.report_outage(&self.context, None);
        let metrics = self.context.service.metrics();
        metrics.set(&LEASED_SHARDS, &[], self.shards.len() as f64);
    }

    /// Distributes new rows to the lanes in memory, or behind the parked messages of their lane.
    fn distribute(&mut self) {
        for (epoch, row) in self.log.take_rows() {
            // A shard that was lost and acquired again is read again.
            if self.shards.epoch(row.shard) == Some(epoch) {
                self.distribute_row(epoch, row);
            }
        }
    }

    fn distribute_row(&mut self, epoch: i64, row: LogRow) {
        match self.source {
            Source::Table => {}
            Source::Debezium(_) => return self.shards.finished(row.shard, epoch, row.id),
            // Consumers can read it, as they can read an event that a broker has stored.
            Source::Subscriptions(_) => {
                self.shards.start(row.shard, epoch);
                self.shards.end(row.shard, epoch, row.id, true);
                return self.context.counters.published(1);
            }
        }
        let (key, content) = match row.content {
            LogContent::NotRead => return,
            LogContent::Message(message) => {
                (Key::new(row.shard, message.metadata.lane()), Ok(message))
            }
            // It keeps its place in the order, and fails when it is published.
            LogContent::Unreadable(unreadable) => (
                Key::of_unreadable(row.shard, row.id, &unreadable),
                Err(unreadable),
            ),
        };
        if self.parking.holds(&key) {
            self.parking.push(&key, epoch, row.id, None);
            self.context.counters.parked(1);
            return;
        }
        let item = Item {
            id: row.id,
            epoch,
            content,
            attempts: Attempts::default(),
        };
        self.publishing.lanes.push(key, item);
    }

    /// Stores parked messages, then retries those that are due.
    async fn update_parking(&mut self) {
        match self.store_and_retry_parked().await {
            Ok(pause) => {
                let next = Instant::now() + pause;
                self.parking.task.succeeded(next, &self.context);
            }
            Err(error) => self.parking.task.failed(&error, &self.context),
        }
        self.parking.report(&self.context);
    }

    /// Returns the pause until the next run.
    async fn store_and_retry_parked(&mut self) -> Result<Duration, Error> {
        if !self.store_parked().await? {
            // The lease may have to be renewed before the next chunk.
            return Ok(Duration::ZERO);
        }
        let room = self.log.room(&self.context, self.held());
        let shards = &self.shards;
        let lanes = &mut self.publishing.lanes;
        self.parking.retry(&self.context, shards, lanes, room).await
    }

    /// Stores a chunk of parked messages. Returns whether all are stored.
    async fn store_parked(&mut self) -> Result<bool, Error> {
        let anchor = self.log.cursors.anchor();
        let store = self.parking.store(&self.context, &mut self.shards, anchor);
        let lost = store.await?;
        if !lost.is_empty() {
            self.lose_shards(lost);
        }
        Ok(self.parking.is_stored())
    }

    /// Stores the positions if they are due, and releases shards for other relays.
    async fn store_positions(&mut self) {
        let has_drained = !self.shards.drained().is_empty();
        if has_drained {
            // No relay publishes their events until they are released.
            self.positions.task.run_now();
        }
        if !self.positions.task.is_due() || self.positions.is_storing() {
            return;
        }
        if has_drained {
            if let Err(error) = self.release_drained().await {
                self.positions.task.failed(&error, &self.context);
            }
        } else {
            let shards = &mut self.shards;
            let cursors = &self.log.cursors;
            self.positions
                .store(&self.context, shards, cursors, &self.source);
        }
    }

    /// Releases shards for other relays, if they have no calls in progress.
    async fn release_drained(&mut self) -> Result<(), Error> {
        let drained = self.shards.drained();
        // Otherwise, the next owner would publish these events again.
        let is_stored = self.store_parked().await?;
        self.store_all_positions().await?;
        // Lost shards are left out.
        let epochs = self.shards.epochs(drained);
        if !is_stored || epochs.is_empty() {
            return Ok(());
        }
        self.leases.release(&self.context, &epochs).await?;
        self.drop_shards(drained);
        Ok(())
    }

    /// Stores the positions of all shards, after the running statement.
    async fn store_all_positions(&mut self) -> Result<(), Error> {
        if let Some(result) = self.positions.result().await {
            self.finish_positions_and_report(result);
        }
        let shards = &mut self.shards;
        let cursors = &self.log.cursors;
        self.positions
            .start(&self.context, shards, cursors, &self.source, true);
        match self.positions.result().await {
            Some(result) => self.finish_positions(result),
            None => Ok(()),
        }
    }

    fn finish_positions_and_report(&mut self, result: Result<StoredPositions, Error>) {
        if let Err(error) = self.finish_positions(result) {
            self.positions.task.failed(&error, &self.context);
        }
    }

    fn finish_positions(&mut self, result: Result<StoredPositions, Error>) -> Result<(), Error> {
        let shards = &mut self.shards;
        let lost = self.positions.finish(&self.context, shards, result)?;
        if !lost.is_empty() {
            self.lose_shards(lost);
        }
        Ok(())
    }
}
