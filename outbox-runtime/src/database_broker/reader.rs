//! The task that reads one outbox for the front of a group, for a cohort, or for a consumer that reads the history.
//!
//! It serves all partitions that its instance has, and runs while it has one. Its state can become wrong in many ways: another
//! instance takes a partition, the database is restored, or consumers are regrouped. It repairs none of them. It ends the
//! affected subscriptions, and their successors start at the stored positions, which is always safe.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep, sleep_until};
use tracing::{debug, info};

use super::feed::{Feed, Phase};
use super::limits::TIMEOUT;
use super::partition::Partition;
use super::positions::{Positions, join_group};
use super::source::{ReaderKey, Source, Takeover};
use crate::error::error_text;
use crate::log_reader::{Context, Limits, LogReader, Memory, Shards};
use crate::policy::backlog::{BacklogTimer, EventCounts, TOLERATED_EVENTS, Workloads};
use crate::policy::backoff::Backoff;
use crate::store::{Cohort, Error, Progress, ShardSet, Signal, partition_of, shards_of};

const LIMITS: Limits = Limits {
    held: Memory {
        messages: 10_000,
        bytes: 64 << 20,
    },
    read_size: 2_000,
    poll_min: Duration::from_millis(10),
    poll_max: Duration::from_secs(1),
    time: TIMEOUT,
    backoff: Backoff::new(Duration::from_millis(100), TIMEOUT),
    max_backoff: TIMEOUT,
    needs_content: true,
};
/// A cohort's reader holds less, because there can be many, and each renewal discards it.
const OF_COHORT: Limits = Limits {
    held: Memory {
        messages: 2_500,
        bytes: 16 << 20,
    },
    read_size: 1_000,
    ..LIMITS
};
/// The number of oldest events whose consumers are compared. Later events wait for these, so they must not count: a
/// consumer whose backlog follows that of another one would look just as busy, while it stands still.
const COMPARED_EVENTS: usize = 512;
/// How long acknowledgements and new subscriptions wait, so that one step serves many.
const GATHER: Duration = Duration::from_millis(5);
/// The interval of the pings that find dead connections.
const WATCH_INTERVAL: Duration = Duration::from_secs(2);

pub(super) struct Reader {
    source: Arc<Source>,
    key: ReaderKey,
    /// Signals acknowledgements, and new and closed feeds.
    wake: Arc<Notify>,
    context: Context,
    log: LogReader,
    shards: Shards,
    partitions: BTreeMap<i16, Partition>,
    /// The feeds whose partitions are being taken over.
    taking_over: Vec<Arc<Feed>>,
    positions: Positions,
    backlog: BacklogTimer,
    /// Signals that another task waits for the stored positions.
    awaited: watch::Receiver<u64>,
    /// What the feeds report.
    problem: Option<String>,
    is_retired: bool,
}

impl Reader {
    /// Gives a feed to the reader with this key, which is started if necessary. `feed` gets the signal that wakes it.
    pub(super) fn attach(
        source: &Arc<Source>,
        key: &ReaderKey,
        feed: impl FnOnce(Arc<Notify>) -> Feed,
    ) -> Arc<Feed> {
        let (feed, to_start) = source.add_feed(key, feed);
        if let Some(wake) = to_start {
            let reader = Self::new(Arc::clone(source), key.clone(), wake);
            source.tasks.spawn(reader.run());
        }
        feed
    }

    fn new(source: Arc<Source>, key: ReaderKey, wake: Arc<Notify>) -> Self {
        let limits = key.1.as_ref().map_or(LIMITS, |_| OF_COHORT);
        let context = Context::new(source.service.clone(), limits, None);
        Self {
            log: LogReader::new(&context, "can't read new events"),
            awaited: context.service.signals.subscribe(Signal::Positions),
            source,
            key,
            wake,
            context,
            shards: Shards::default(),
            partitions: BTreeMap::new(),
            taking_over: Vec::new(),
            positions: Positions::new(),
            backlog: BacklogTimer::default(),
            problem: None,
            is_retired: false,
        }
    }

    async fn run(mut self) {
        let service = self.context.service.clone();
        let read = async {
            sleep(GATHER).await;
            while !self.is_retired {
                self.work().await;
                match self.partitions.is_empty() {
                    true => {
                        self.flush().await;
                        self.is_retired = self.source.retire(&self.key);
                    }
                    false => self.wait().await,
                }
            }
        };
        tokio::select! {
            () = read => {}
            () = service.listen() => {}
            () = service.watch_connections_later(WATCH_INTERVAL) => {}
        }
    }

    /// Does the work that is due.
    async fn work(&mut self) {
        self.advance();
        self.taking_over = self.source.take_feeds(&self.key);
        if !self.taking_over.is_empty() {
            self.open_partitions().await;
        }
        self.read().await;
        if self.context.is_log_changed.swap(false, Ordering::Relaxed) {
            debug!("the outbox has changed; the group starts again from the stored positions");
            self.forget();
        }
        self.advance();
        self.regroup();
        if self
            .positions_due()
            .is_some_and(|due| due <= Instant::now())
        {
            self.store();
        }
        self.end_histories().await;
        self.report();
    }

    /// Waits until there may be work.
    async fn wait(&mut self) {
        let can_read = !self.log.is_reading() && self.can_read();
        let next = [can_read.then(|| self.log.task.due()), self.positions_due()];
        let next = next.into_iter().flatten().min();
        let woken = async {
            self.wake.notified().await;
            sleep(GATHER).await;
        };
        let stored = tokio::select! {
            () = self.log.changed() => return,
            Some(stored) = self.positions.finish(&self.context) => stored,
            () = woken => return,
            Ok(()) = self.awaited.changed() => return self.positions.hurry(),
            () = sleep_until(next.unwrap_or_else(|| Instant::now() + TIMEOUT)) => return,
        };
        self.adopt(stored);
    }

    async fn read(&mut self) {
        let held = self.held();
        self.log
            .proceed(&self.context, held, &mut self.shards)
            .await;
        for (epoch, row) in self.log.take_rows() {
            let (shard, id) = (row.shard, row.id);
            let partition = self.partitions.get(&partition_of(shard));
            if partition.is_some_and(|one| !one.feed.push(row, &self.context.service)) {
                self.shards.finished(shard, epoch, id);
            }
        }
        if self.log.is_reading() {
            return;
        }
        let is_alone = self.partitions.len() == 1;
        for partition in self.partitions.values_mut() {
            if partition.divide_memory(&mut self.log.cursors, self.context.limits.held, is_alone) {
                self.log.read_soon();
            }
        }
        if self.log.task.is_due() && self.can_read() {
            let held = self.held();
            self.log.event_types = self.types_of_front();
            self.log.start(&self.context, held, &mut self.shards).await;
        }
    }

    /// The event types that the front needs while it passes a backlog. Fetching and decoding the backlog's rows only to drop
    /// them would take processor time from its handlers.
    fn types_of_front(&self) -> Option<Vec<String>> {
        let feeds = self.partitions.values().map(|one| &one.feed);
        feeds.clone().find(|one| one.state().ahead.is_apart())?;
        let all = feeds.clone().flat_map(|one| &one.wanted.event_types);
        let mut all = BTreeSet::from_iter(all);
        all.retain(|one| feeds.clone().any(|feed| feed.is_for_it(one)));
        Some(all.into_iter().cloned().collect())
    }

    fn held(&self) -> Memory {
        let all = self.partitions.values().map(|one| one.feed.state().held());
        all.fold(Memory::default(), |sum, one| Memory {
            messages: sum.messages + one.messages,
            bytes: sum.bytes + one.bytes,
        })
    }

    fn can_read(&self) -> bool {
        self.log.cursors.len() > 0 && self.log.has_room(&self.context, self.held())
    }

    /// Takes the acknowledgements, and leaves the partitions whose subscriptions are gone.
    fn advance(&mut self) {
        let mut closed = Vec::new();
        for (&number, partition) in &mut self.partitions {
            let (finished, is_closed) = partition.advance(&mut self.shards, &self.log.cursors);
            self.backlog.finished(finished);
            closed.extend(is_closed.then_some(number));
        }
        closed.into_iter().for_each(|number| self.leave(number));
    }

    /// What the oldest events mean for each consumer, if they have waited long enough to be a backlog.
    fn find_backlog(&mut self) -> Option<Workloads> {
        let any = self.partitions.values().next()?;
        let inbox = any.feed.wanted.inbox.as_ref()?;
        // A cohort has few lanes, so a few long jobs of one member can already stop the others.
        let tolerated = self.key.1.as_ref().map_or(TOLERATED_EVENTS, |_| 0);
        let (held, window) = (self.held().messages, inbox.separate_after);
        if !self.backlog.has_elapsed(held, tolerated, window) {
            return None;
        }
        let (mut waiting, each) = (EventCounts::new(), COMPARED_EVENTS / self.partitions.len());
        for partition in self.partitions.values() {
            for event_type in partition.feed.state().waiting_types().take(each) {
                *waiting.entry(event_type.clone()).or_default() += 1;
            }
        }
        Some(inbox.consumers.workloads(&waiting))
    }

    /// Renews the subscriptions in which consumers leave this reader or return to it.
    fn regroup(&mut self) {
        let workloads = self.find_backlog();
        let all = self.partitions.iter_mut();
        let changes = Vec::from_iter(
            all.filter_map(|(&number, one)| Some((number, one.regroup(workloads.as_ref())?))),
        );
        let mut left = Cohort::new();
        for (number, consumers) in changes {
            left.extend(consumers);
            self.leave(number);
        }
        let outbox = self.context.service.name();
        for consumer in left {
            info!(
                consumer,
                outbox, "the consumer has a backlog; the others pass it"
            );
        }
    }

    /// Whether it has rows to take over and store. The position of a cohort is in those of its group.
    const fn has_rows(&self) -> bool {
        self.key.1.is_none()
    }

    /// Ends a subscription. The next statement stores its position.
    fn leave(&mut self, number: i16) {
        let left = self.remove(number).map(|progress| Progress {
            active_for: Duration::ZERO,
            ..progress
        });
        let left = left.filter(|_| self.has_rows());
        self.positions.left.extend(left);
    }

    fn remove(&mut self, number: i16) -> Option<Progress> {
        let partition = self.partitions.remove(&number)?;
        self.shards.remove(shards_of(number));
        self.log.cursors.drop_shards(shards_of(number));
        Some(partition.progress.clone())
    }

    /// Ends all subscriptions without storing their positions, whose ids can belong to other events.
    fn forget(&mut self) {
        self.partitions.clear();
        self.positions.left.clear();
        self.shards = Shards::default();
        self.log.forget();
    }

    /// Takes over the partitions of the new feeds.
    async fn open_partitions(&mut self) {
        self.taking_over.retain(|feed| !feed.state().is_closed);
        let numbers = Vec::from_iter(self.taking_over.iter().map(|feed| feed.wanted.partition));
        numbers.iter().for_each(|&number| self.leave(number));
        self.flush().await;
        let refusal = self.take_over(&numbers).await.err();
        let refusal = refusal.map(|error| Phase::Refused(error_text::of_error(&error)));
        for feed in self.taking_over.drain(..) {
            feed.enter(refusal.clone().unwrap_or(Phase::Ended));
        }
    }

    /// Removes the feeds that it has opened from `taking_over`. The others must subscribe again.
    async fn take_over(&mut self, numbers: &[i16]) -> Result<(), Error> {
        let Some(first) = self.taking_over.first() else {
            return Ok(());
        };
        let takeover = match self.has_rows() {
            true => {
                self.source
                    .take_over(&self.key.0, Some(&first.wanted), numbers)
                    .await?
            }
            false => Takeover {
                partitions: self
                    .taking_over
                    .iter()
                    .rev()
                    .filter_map(|feed| feed.row_behind())
                    .collect(),
                server: String::new(),
                earlier: None,
            },
        };
        let check = self.source.check(self.log.cursors.anchor()).await?;
        if !check.state.has_anchor || self.positions.server != takeover.server {
            self.forget();
        }
        self.positions.server = takeover.server;
        let (mut new, mut after) = (ShardSet::EMPTY, i64::MAX);
        // Of two feeds for one partition, the later one wins.
        for feed in std::mem::take(&mut self.taking_over).into_iter().rev() {
            let number = feed.wanted.partition;
            let Some(row) = takeover
                .partitions
                .iter()
                .find(|row| row.partition == number)
            else {
                feed.enter(Phase::Joined);
                continue;
            };
            let mut states = check.state.subscriptions.iter();
            let state = states.find(|(name, one)| {
                (name, one.shard, one.epoch) == (&self.key.0, number, row.epoch)
            });
            match state.filter(|_| !self.partitions.contains_key(&number)) {
                Some((_, state)) => self.log.cursors.raise_anchor(state.anchor),
                None => {
                    self.taking_over.push(feed);
                    continue;
                }
            }
            feed.state().problem.clone_from(&self.problem);
            if self.has_rows() {
                feed.state().earlier.clone_from(&takeover.earlier);
            }
            self.log.cursors.raise_anchor(row.ahead.anchor());
            self.partitions
                .insert(number, Partition::open(feed, row, &mut self.shards));
            (new, after) = (new.with(shards_of(number)), after.min(row.ahead.front));
        }
        self.log.cursors.add(new, after);
        self.log.read_soon();
        Ok(())
    }

    fn positions_due(&self) -> Option<Instant> {
        let ids = self.partitions.values().map(Partition::unstored).max();
        (self.has_rows() && !self.positions.is_storing())
            .then(|| self.positions.due(ids.unwrap_or_default()))
    }

    fn store(&mut self) {
        let open = Vec::from_iter(self.partitions.values().map(|one| one.progress.clone()));
        if !open.is_empty() || !self.positions.left.is_empty() {
            let anchor = self.log.cursors.anchor();
            self.positions
                .start(&self.context.service, &self.key.0, anchor, open);
        }
    }

    /// Waits until the positions of the partitions that were left are stored.
    async fn flush(&mut self) {
        loop {
            match self.positions.finish(&self.context).await {
                Some(stored) => self.adopt(stored),
                None if self.positions.left.is_empty() => return,
                None => self.store(),
            }
        }
    }

    /// Takes the result of a statement. A partition that was not stored has another reader or another server.
    fn adopt(&mut self, stored: Vec<(bool, Progress)>) {
        for (is_stored, progress) in stored {
            let partition = self.partitions.get_mut(&progress.partition);
            match partition.filter(|one| one.progress.epoch == progress.epoch) {
                Some(partition) if is_stored => partition.stored(&progress),
                Some(_) => drop(self.remove(progress.partition)),
                None => {}
            }
        }
    }

    /// Lets the consumer of a history join its group where it has caught up. The next subscription shows the result.
    async fn end_histories(&mut self) {
        let all = self.partitions.values_mut();
        let caught_up =
            Vec::from_iter(all.filter_map(|one| Some((one.catches_up()?, one.progress.clone()))));
        for (group_epoch, progress) in caught_up {
            let join = join_group(&self.context.service, &self.key.0, group_epoch, &progress);
            if let Err(error) = self.context.in_time("ending a history", join).await {
                self.positions.task.failed(&error, &self.context);
            }
            self.leave(progress.partition);
        }
    }

    fn report(&mut self) {
        let failure = self.log.task.failure().or(self.positions.task.failure());
        let service = self.context.service.name();
        let problem = failure.map(|failure| format!("the outbox of `{service}`: {failure}"));
        if problem != self.problem {
            for partition in self.partitions.values() {
                partition.feed.state().problem.clone_from(&problem);
            }
            self.problem = problem;
        }
    }
}

/// After a panic, the subscriptions end, and their successors start another reader.
impl Drop for Reader {
    fn drop(&mut self) {
        while !self.is_retired {
            self.taking_over.extend(self.source.take_feeds(&self.key));
            self.is_retired = self.source.retire(&self.key);
        }
        self.taking_over
            .iter()
            .for_each(|feed| feed.enter(Phase::Ended));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A partition is suspended when it holds half of the memory, and the last read can have been all for it. A read needs
    /// room for an eighth of its size.
    #[test]
    fn one_busy_partition_leaves_room_for_a_read_of_the_others() {
        for limits in [LIMITS, OF_COHORT] {
            let (all, read) = (limits.held.messages, limits.read_size);
            assert!(all / 2 + read + read / 8 <= all);
        }
    }
}
