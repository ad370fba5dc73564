//! Parking: a message that can't be published waits in its own table, and other aggregates continue.
//!
//! A *lane* contains the messages of one ordering key. If one of them fails, it moves to the table
//! `outbox_parked_message`, together with all later ones of the lane that are in memory. Later messages follow when they
//! are read. The first message is retried when it is due by the database's clock. After it is published, the next one is
//! the first. When the lane is empty, its events are published directly again.
//!
//! # When a lane is parked
//!
//! Immediately, if the broker rejects a message permanently, for a row that is not a valid message, and if the
//! in-process broker lacks a group that wants it.
//!
//! After a transient failure, only if the message fails again although the broker accepted a
//! message in a call that began after the first failure. Otherwise the broker is down, and parking
//! would move the whole outbox. Until then, the message is retried from memory, and its attempts do
//! not count towards the limits of the [`RetryPolicy`](crate::retry::RetryPolicy). Retries of a
//! parked message also count only while the broker accepts others.
//!
//! # Why no event is lost and the order stays
//!
//! - Only the owner of a shard parks its events, in a transaction that locks the shard's row and checks its epoch. So
//!   the transaction ends before another relay can acquire the shard, or has no effect.
//! - A position passes parked events only after that transaction has committed.
//! - A new owner reads which lanes are parked after its takeover and before its first read of the outbox. Events of these
//!   lanes that it reads again go behind the others, or are parked already.
//! - After the decision to park, no message of the lane goes to the broker until the events are stored and due. If the
//!   answer to a statement is lost, repeating it has no effect.
//! - A message is deleted from the table after the broker confirmed it. After a crash in between, it is published again,
//!   in the same place of its lane.

mod failure;
mod state;

use std::collections::{BTreeSet, HashSet};
use std::time::Duration;

use tokio::time::{Instant, sleep};

use self::state::Chunk;
pub(super) use self::state::Parking;
use super::context::Context;
use super::publishing::item::{Attempts, Item, Key};
use super::publishing::lanes::Lanes;
use crate::domain::Shard;
use crate::error::error_text;
use crate::fault::Point;
use crate::log_reader::{Memory, Shards};
use crate::service::{fault_point, store_read};
use crate::store::{
    Anchor, DueEvent, DueRequest, Error, FailedRetry, LogContent, RELAY, ShardLease, ShardSet,
};

/// The health key of parked messages.
const PARKED: &str = "the relay's parked messages";
const PARKING: &str = "parking messages";

impl Parking {
    /// Removes shards that belong to another relay now.
    pub(super) fn drop_shards(&mut self, context: &Context, gone: ShardSet) {
        self.lanes.retain(|key| !gone.contains(key.shard));
        self.to_park.retain(|row| !gone.contains(row.shard));
        self.results.retain(|key, _| !gone.contains(key.shard));
        self.report(context);
    }

    /// Reads which lanes of new shards are parked.
    pub(super) async fn load(
        &mut self,
        context: &Context,
        new: &[ShardLease],
    ) -> Result<(), Error> {
        const READING: &str = "reading parked lanes";
        let shards: ShardSet = new.iter().map(|lease| lease.shard).collect();
        if shards.is_empty() {
            return Ok(());
        }
        let read = async { store_read!(context.service, READING, parked_lanes(shards)) };
        let lanes = context.in_time(READING, read).await?;
        if !lanes.is_empty() {
            let lanes = lanes.into_iter();
            let lanes = lanes.map(|(shard, lane)| Key::new(shard, lane));
            self.lanes.extend(lanes);
            self.task.run_now();
            self.report(context);
        }
        Ok(())
    }

    /// Stores the next chunk of changes. Only then, positions pass the parked events. Returns the shards that belong to
    /// another relay.
    pub(super) async fn store(
        &mut self,
        context: &Context,
        shards: &mut Shards,
        anchor: Anchor,
    ) -> Result<ShardSet, Error> {
        let mut lost = ShardSet::EMPTY;
        if self.is_stored() {
            return Ok(lost);
        }
        fault_point(Point::BeforePark, Error::database(PARKING)).await?;
        let chunk = self.next_chunk();
        let start = Instant::now();
        let write = self.write(context, shards, anchor, &chunk);
        let written = context.in_time(PARKING, write).await;
        let (locked, empty) = written.inspect_err(|_| self.shrink_chunk())?;
        let mut owned = ShardSet::EMPTY;
        for (shard, parkings) in locked {
            owned.insert(shard);
            shards.parked(shard, parkings);
        }
        for key in chunk.lanes.iter().filter(|key| !owned.contains(key.shard)) {
            lost.insert(key.shard);
        }
        for event in self.to_park.iter().take(chunk.rows) {
            if owned.contains(event.shard) {
                shards.finished(event.shard, event.epoch, event.id);
            } else {
                lost.insert(event.shard);
            }
        }
        self.stored(&chunk, &empty);
        if start.elapsed() < context.options.lease / 12 {
            self.grow_chunk();
        }
        Ok(lost)
    }

    /// Stores all changes before the relay stops. Repeats failed statements until it is cancelled, because a cancelled
    /// statement may still run in the server and hold locks.
    pub(super) async fn store_all(
        &mut self,
        context: &Context,
        shards: &mut Shards,
        anchor: Anchor,
    ) {
        let mut failures = 0;
        while !self.is_stored() {
            match self.store(context, shards, anchor).await {
                Ok(lost) => {
                    failures = 0;
                    self.drop_shards(context, lost);
                }
                Err(error) if error.is_log_changed() => return,
                Err(error) => {
                    failures += 1;
                    let reason = error_text::of_error(&error);
                    tracing::warn!(failures, %reason, "can't park messages; trying again");
                    sleep(context.options.backoff.delay(failures)).await;
                }
            }
        }
    }

    /// Returns the shards that this relay still owns with their numbers of parkings, and the lanes that are now empty.
    async fn write(
        &self,
        context: &Context,
        owned: &Shards,
        anchor: Anchor,
        chunk: &Chunk,
    ) -> Result<(Vec<(Shard, i64)>, HashSet<String>), Error> {
        let failed = Error::database(PARKING);
        let store = &*context.service.store;
        let events = self.to_park.get(..chunk.rows).unwrap_or_default();
        let results = chunk.lanes.iter();
        let results = results.filter_map(|key| Some((key, self.results.get(key)?)));
        let results: Vec<_> = results.collect();
        let of_events = events.iter().map(|event| (event.shard, event.epoch));
        let of_results = results
            .iter()
            .map(|(key, result)| (key.shard, result.epoch));
        let shards: BTreeSet<_> = of_events.chain(of_results).collect();
        let shards = Vec::from_iter(
            shards
                .into_iter()
                .map(|(shard, epoch)| owned.lease(shard, epoch)),
        );

        // The lock on the shards must last until all is written.
        let mut transaction = context.service.begin_own().await?;
        let connection = transaction.connection();
        let locked = store
            .lock_shards(connection, context.instance, &shards, anchor)
            .await
            .map_err(failed)?;
        let owned: ShardSet = locked.iter().map(|&(shard, _)| shard).collect();
        let events = events.iter().filter(|event| owned.contains(event.shard));
        let events: Vec<_> = events.collect();
        if !events.is_empty() {
            let parked = store.park_events(connection, &events).await;
            parked.map_err(failed)?;
        }
        let mut published: Vec<i64> = Vec::new();
        let mut failures: Vec<&FailedRetry> = Vec::new();
        let mut lanes: Vec<&str> = Vec::new();
        for (key, result) in results {
            if owned.contains(key.shard) {
                published.extend(&result.published);
                failures.extend(&result.failed);
                lanes.push(&key.lane);
            }
        }
        if !published.is_empty() {
            let removed = store.remove_published_events(connection, &published).await;
            removed.map_err(failed)?;
        }
        if !failures.is_empty() {
            let recorded = store.record_failed_retries(connection, &failures).await;
            recorded.map_err(failed)?;
        }
        let mut empty = Vec::new();
        if !lanes.is_empty() {
            let removed = store.remove_empty_lanes(connection, RELAY, &lanes).await;
            empty = removed.map_err(failed)?;
        }
        transaction.commit().await?;
        Ok((locked, empty.into_iter().collect()))
    }

    /// Moves parked messages that are due into `lanes`, and returns the pause until the next run. Needs all changes to be
    /// stored.
    pub(super) async fn retry(
        &mut self,
        context: &Context,
        shards: &Shards,
        lanes: &mut Lanes<Key, Item>,
        room: Memory,
    ) -> Result<Duration, Error> {
        const READING: &str = "reading parked messages";
        let now = Instant::now();
        let pause = context.options.poll_max;
        if self.lanes.is_empty() || now < self.waits_until {
            return Ok(pause);
        }
        let in_memory = self.lanes.iter().filter(|key| lanes.contains(key));
        let in_memory = in_memory.count();
        let batch = context.options.batch_size;
        // All parked messages together take at most half of the memory. They may fail again, and the rest must stay free
        // for reading new messages, which show whether the broker works.
        let held: usize = self.lanes.iter().map(|key| lanes.bytes(key)).sum();
        let most = (context.options.max_held_bytes / 2).max(1);
        let bytes = most.saturating_sub(held).min(room.bytes);
        // If the broker accepts nothing, the messages in memory stay there.
        if in_memory > batch || room.messages == 0 || bytes == 0 {
            return Ok(pause);
        }
        let request = DueRequest {
            shards: shards.all().without(shards.draining()),
            lanes: batch + in_memory,
            behind: batch.min(self.chunk) - 1,
            most: room.messages,
            bytes: bytes.min(self.limits.bytes()),
            max_row_bytes: self.limits.row_bytes(),
        };
        let read = async { store_read!(context.service, READING, due_events(request)) };
        let events = context.in_time(READING, read).await;
        let events = events.inspect_err(|error| {
            self.limits.failed(error.is_timeout());
            self.shrink_chunk();
        })?;
        if self.limits.is_probe() {
            let first = events
                .iter()
                .find_map(|due| due.event.as_ref()?.content.too_large());
            self.limits.probed(first);
            return Ok(Duration::ZERO);
        }
        self.limits.succeeded(now.elapsed(), context.limits.time);
        self.next_due = self.next_due.filter(|&due| due > now);
        let has_all = events.len() < batch;
        let has_new = self.push_due(shards, lanes, events);
        if has_new && !has_all || !self.is_stored() {
            return Ok(Duration::ZERO);
        }
        let until_due = |due: Instant| due.saturating_duration_since(Instant::now());
        Ok(self.next_due.map_or(pause, until_due).min(pause))
    }

    /// Returns whether there were events of a lane that is not in memory yet.
    fn push_due(
        &mut self,
        shards: &Shards,
        lanes: &mut Lanes<Key, Item>,
        events: Vec<DueEvent>,
    ) -> bool {
        // A lane that was in memory before may already have these events.
        let mut new = HashSet::new();
        for due in events {
            let Some(epoch) = shards.epoch(due.shard) else {
                continue;
            };
            let key = Key::new(due.shard, due.lane);
            if lanes.contains(&key) && !new.contains(&key) {
                continue;
            }
            self.lanes.insert(key.clone());
            new.insert(key.clone());
            let Some(event) = due.event else {
                // An operator discarded all events of the lane.
                self.result(&key, epoch);
                continue;
            };
            let content = match event.content {
                LogContent::NotRead => continue,
                LogContent::Message(message) => Ok(message),
                LogContent::Unreadable(unreadable) => Err(unreadable),
            };
            let attempts = Attempts {
                parked_id: Some(event.parked_id),
                failed: due.attempts,
                failing_for: due.failing_for,
            };
            let item = Item {
                id: event.id,
                epoch,
                content,
                attempts,
            };
            lanes.push(key, item);
        }
        !new.is_empty()
    }

    /// Reports the parked lanes to the health.
    pub(super) fn report(&self, context: &Context) {
        if self.lanes.is_empty() {
            return context.health.recover(PARKED);
        }
        let mut text = format!(
            "{} aggregate(s) have parked messages, see `outbox messages list`",
            self.lanes.len()
        );
        if let Some(last) = &self.last_failure {
            text.push_str("; the last failure: ");
            text.push_str(last);
        }
        context.health.degrade_from_tables(PARKED, text);
    }
}
