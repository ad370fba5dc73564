use std::collections::HashMap;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::task::{Id, JoinError, JoinSet};
use tokio::time::{Instant, sleep, sleep_until};
use tracing::{debug, warn};

use super::Pipeline;
use super::attempt::Effect;
use super::crashes::{Turn, crashed};
use super::parked_health::ParkedHealth;
use crate::domain::Metadata;
use crate::error::error_text;
use crate::inbox::connections::Permit;
use crate::inbox::consumer_limits::{HandlerSlot, Retries};
use crate::inbox::failure::{Failure, is_undecoded};
use crate::inbox::handlers::linked_consumer_names;
use crate::store::{Backend, DueLane, Error, LaneRequest, Signal, TakeResult, TakenMessage};
use crate::unit_of_work::{WriteTransaction, dead_connection};

/// The lowest value of `max_lanes`.
const MIN_LANES: usize = 100;
/// The number of failed attempts after which a message degrades the health.
const MAX_HEALTHY_ATTEMPTS: u32 = 5;
/// Delay before the retry of a lane that another instance is handling.
pub(super) const BUSY_DELAY: Duration = Duration::from_millis(200);
/// Minimum time between two queries for due lanes.
const QUERY_INTERVAL: Duration = Duration::from_millis(20);
/// Minimum time between two counts of the parked messages.
const COUNT_INTERVAL: Duration = Duration::from_millis(500);
/// Number of poll intervals after which the messages are counted again, even without a signal of a change.
const RECOUNT: u32 = 3;

const QUERYING: &str = "querying parked messages";

type EndedTask = Result<(Id, Result<(), Error>), JoinError>;

/// Retries parked messages when they are due.
///
/// It queries them after a message was parked, when the next one is due, and at least once in every
/// [`poll_interval`](crate::inbox::ConsumerOptions::poll_interval). It leaves out stalled consumers. If a consumer is
/// paused, a single message at a time is retried as a probe.
pub(super) struct RetryTask<DB: Backend> {
    pipeline: Arc<Pipeline<DB>>,
    health: ParkedHealth,
    /// The messages that this program can read.
    readable: Vec<(&'static str, &'static str, u32)>,
    /// One task for each lane that is retried.
    tasks: JoinSet<Result<(), Error>>,
    /// The tasks by consumer and lane.
    lanes: HashMap<String, HashMap<String, Id>>,
    /// Maximum number of tasks of a consumer, at least twice the concurrency. While there are more than half as many,
    /// some wait for others, and no further lanes are queried.
    max_lanes: usize,
    /// The number of recent database errors. Each lane without one decreases it.
    failures: u32,
    counted_at: Option<Instant>,
    /// Whether the parked messages have changed since they were counted.
    is_changed: bool,
}

impl<DB: Backend> RetryTask<DB> {
    pub(super) fn new(pipeline: Arc<Pipeline<DB>>, concurrency: usize) -> Self {
        let consumers = pipeline.handlers.consumer_names();
        let health = pipeline.health.clone();
        let mut health = ParkedHealth::new(health, consumers, linked_consumer_names());
        health.names = pipeline.handlers.names.clone();
        Self {
            health,
            readable: pipeline.handlers.readable(),
            pipeline,
            tasks: JoinSet::new(),
            lanes: HashMap::new(),
            max_lanes: MIN_LANES.max(concurrency.saturating_mul(2)),
            failures: 0,
            counted_at: None,
            is_changed: true,
        }
    }

    /// Runs until the consumer stops, and finishes the messages in progress.
    pub(super) async fn run(mut self) {
        let pipeline = Arc::clone(&self.pipeline);
        let stop = &pipeline.stop;
        let mut signals = pipeline.outbox.inner.signals.subscribe(Signal::Parked);
        // The filter is set when the lease has begun. Before, a crash would leave no sign.
        drop(
            stop.run_until_cancelled(pipeline.filter.observe().next())
                .await,
        );
        loop {
            pipeline.loops.forget_ended();
            let start_due = pipeline.outbox.unless_lost(QUERYING, self.start_due());
            let pause = match stop.run_until_cancelled(start_due).await {
                None => break,
                Some(Ok(pause)) => pause,
                Some(Err(error)) => self.report_error(&error),
            };
            let (queried_at, mut ended) = (Instant::now(), None);
            tokio::select! {
                () = stop.cancelled() => break,
                () = pipeline.parked.notified() => self.is_changed = true,
                () = pipeline.limits.recovered() => {}
                Ok(()) = signals.changed() => self.is_changed = true,
                () = sleep(pause) => {}
                Some(task) = self.tasks.join_next_with_id() => ended = Some(task),
            }
            // Under load, one query serves many parked messages and ended tasks.
            stop.run_until_cancelled(sleep_until(queried_at + QUERY_INTERVAL))
                .await;
            if let Err(error) = self.remove_ended(ended) {
                let pause = self.report_error(&error);
                stop.run_until_cancelled(sleep(pause)).await;
            }
        }
        while self.tasks.join_next().await.is_some() {}
    }

    /// Removes `first` and all other tasks that have ended. Returns one of their errors, so that tasks that have failed
    /// together cause one backoff.
    fn remove_ended(&mut self, mut first: Option<EndedTask>) -> Result<(), Error> {
        let mut outcome = Ok(());
        while let Some(ended) = first.take().or_else(|| self.tasks.try_join_next_with_id()) {
            self.is_changed = true;
            let (task, result) = ended.unwrap_or_else(|error| (error.id(), Ok(())));
            for lanes in self.lanes.values_mut() {
                lanes.retain(|_, other| *other != task);
            }
            match result {
                Ok(()) => self.failures = self.failures.saturating_sub(1),
                Err(error) => outcome = Err(error),
            }
        }
        outcome
    }

    /// Starts to retry the lanes that are due. Returns the time until the next query.
    async fn start_due(&mut self) -> Result<Duration, Error> {
        let pipeline = &self.pipeline;
        let _running = pipeline.health.track_task("the query for parked messages");
        let poll_interval = pipeline.options.poll_interval;
        let mut pause = poll_interval;
        let known = pipeline.consumers();
        let ended = known.ended_consumers.iter().map(String::as_str);
        let (mut consumers, mut paused) = (Vec::new(), Vec::new());
        for consumer in self.health.consumers.iter().copied().chain(ended) {
            let running = self.lanes.get(consumer).map_or(0, HashMap::len);
            match pipeline.limits.of(consumer).retries() {
                Retries::All if running <= self.max_lanes / 2 => consumers.push(consumer),
                Retries::All | Retries::None => {}
                Retries::Probe { wait, .. } if !wait.is_zero() => pause = pause.min(wait),
                Retries::Probe { has_failed, .. } => paused.push((consumer, has_failed)),
            }
        }
        let request = LaneRequest {
            consumers: &consumers,
            most: self.max_lanes,
            paused: &paused,
            readable: &self.readable,
            release: pipeline.release.get().map(String::as_str),
            ended: &known.ended,
        };
        let due_lanes = pipeline.due_lanes(request).await?;
        for (consumer, _) in paused {
            if due_lanes.iter().all(|due| due.consumer != consumer) {
                pipeline.limits.of(consumer).report_idle();
            }
        }
        for due in due_lanes {
            if !due.wait.is_zero() {
                pause = pause.min(due.wait);
                continue;
            }
            if pipeline.has_failed(due.failed_release.as_deref()).await {
                continue;
            }
            let running = self.lanes.entry(due.consumer.clone()).or_default();
            if running.len() < self.max_lanes && !running.contains_key(&due.lane) {
                let lane = due.lane.clone();
                let retry = Arc::clone(pipeline).retry_unless_lost(due);
                running.insert(lane, self.tasks.spawn(retry).id());
            }
        }
        let age = self.counted_at.map_or(Duration::MAX, |at| at.elapsed());
        if age >= poll_interval.saturating_mul(RECOUNT)
            || (self.is_changed && age >= COUNT_INTERVAL)
        {
            let summary = pipeline.outbox.parked_summary(MAX_HEALTHY_ATTEMPTS).await?;
            pipeline.report_calls().await?;
            self.health.update(&summary);
            self.counted_at = Some(Instant::now());
            self.is_changed = false;
        } else if self.is_changed {
            pause = pause.min(COUNT_INTERVAL.saturating_sub(age));
        }
        if self.tasks.is_empty() {
            self.failures = 0;
        }
        Ok(pause)
    }

    /// Reports a database error, and returns the backoff.
    fn report_error(&mut self, error: &Error) -> Duration {
        self.failures = self.failures.saturating_add(1);
        let reason = error_text::of_error(error);
        warn!(
            reason,
            failures = self.failures,
            "can't retry parked messages"
        );
        self.health.report_error(&reason);
        self.is_changed = true;
        self.pipeline.options.database_backoff(self.failures)
    }
}

/// The retry of the first message of a lane.
struct Retry<'a> {
    lane: &'a DueLane,
    taken: &'a TakenMessage,
    /// The number of its version conflicts.
    conflicts: &'a mut u32,
    /// Set while its external call is running.
    is_calling: &'a AtomicBool,
}

impl<DB: Backend> Pipeline<DB> {
    /// Cancels [`retry_lane`](Self::retry_lane) if its connection is dead. An external call continues, because its
    /// answer would be lost.
    async fn retry_unless_lost(self: Arc<Self>, lane: DueLane) -> Result<(), Error> {
        let is_calling = AtomicBool::new(false);
        let mut retry = pin!(self.retry_lane(lane, &is_calling));
        loop {
            tokio::select! {
                biased;
                result = &mut retry => return result.inspect_err(|error| self.outbox.notice(error)),
                () = self.outbox.connections_lost() => if !is_calling.load(Ordering::Relaxed) {
                    return Err(Error::database("retrying a parked message")(dead_connection()));
                }
            }
        }
    }

    /// Retries the messages of a parked lane one after another, until one fails or the lane is empty.
    ///
    /// Removing a message from the lane, its inbox row and its effect are one transaction. If even the failure can't be
    /// recorded, it returns an error, and the message is still due. It also stays due in a stalled or paused consumer.
    async fn retry_lane(&self, lane: DueLane, is_calling: &AtomicBool) -> Result<(), Error> {
        let mut conflicts = 0;
        while let Some((slot, permit)) = self.acquire(&lane.consumer).await {
            let Some(slot) = slot.and_then(HandlerSlot::for_retry) else {
                self.connections.return_unused().await;
                return Ok(());
            };
            let (mut turn, transaction, taken) = self.take_in_turn(&lane).await?;
            let taken = match taken {
                TakeResult::Message(taken) => taken,
                TakeResult::Empty => {
                    if !self.remove_lane(transaction, &lane).await? {
                        // Another transaction is parking a message in it.
                        self.wait_for_others(slot, permit).await;
                    }
                    return Ok(());
                }
                TakeResult::Busy => {
                    debug!(lane = lane.lane, "another instance handles the lane");
                    transaction.rollback().await?;
                    self.wait_for_others(slot, permit).await;
                    return Ok(());
                }
            };
            let retry = Retry {
                lane: &lane,
                taken: &taken,
                conflicts: &mut conflicts,
                is_calling,
            };
            let continues = match turn.is_crashing {
                true => {
                    transaction.rollback().await?;
                    let recorded = self.record_failure(&lane, &taken, &crashed()).await;
                    recorded.map(|_| false)
                }
                false => {
                    self.retry_message(retry, &mut turn, transaction, slot, permit)
                        .await
                }
            };
            self.end_turn(turn).await;
            if !continues? {
                break;
            }
        }
        Ok(())
    }

    /// Retries the first message of a lane, in the transaction that has taken it. Returns whether the lane continues.
    async fn retry_message(
        &self,
        retry: Retry<'_>,
        turn: &mut Turn<'_>,
        mut transaction: WriteTransaction<DB>,
        mut slot: HandlerSlot<'_>,
        permit: Permit,
    ) -> Result<bool, Error> {
        let Retry { lane, taken, .. } = retry;
        if self.has_failed(taken.failed_release.as_deref()).await {
            // Another instance of this release has tried it since the lane was queried.
            return transaction.rollback().await.map(|()| false);
        }
        let metadata = &taken.message.metadata;
        if lane.consumer.is_empty() && !is_undecoded(metadata) && self.has_recipients(metadata, 0) {
            self.park_for_recipients(transaction, &taken.message)
                .await?;
            return Ok(true);
        }
        let result = match self.handlers.find(&lane.consumer, metadata) {
            Some(handler) => match self.pending_call(&mut transaction, handler, taken).await {
                Ok(None) => {
                    self.attempt_parked(&mut slot, transaction, handler, &lane.lane, taken)
                        .await
                }
                Ok(Some(call)) => {
                    transaction.rollback().await?;
                    drop((slot, permit));
                    turn.unlock();
                    retry.is_calling.store(true, Ordering::Relaxed);
                    let continues = Box::pin(self.make_call(lane, call)).await;
                    retry.is_calling.store(false, Ordering::Relaxed);
                    return continues;
                }
                Err(failure) => {
                    transaction.rollback().await?;
                    Err(failure)
                }
            },
            None => {
                transaction.rollback().await?;
                if lane.consumer.is_empty() {
                    Err(Failure::without_handler(metadata))
                } else if self.wait_for_program(lane, metadata).await? {
                    self.wait_for_others(slot, permit).await;
                    return Ok(false);
                } else {
                    Err(Failure::ended(&lane.consumer, metadata))
                }
            }
        };
        let failure = match result {
            Ok(effect) => {
                match effect {
                    Effect::Committed => self.counters.handled(),
                    Effect::Duplicate => self.counters.duplicate(&lane.consumer),
                    // It has moved to the lane of its saga.
                    Effect::Parked => {}
                }
                *retry.conflicts = 0;
                return Ok(true);
            }
            Err(failure) => failure,
        };
        self.counters.failed_attempt();
        if let Some(delay) = failure.conflict_delay(retry.conflicts) {
            self.counters.retried(&lane.consumer);
            sleep(delay).await;
            return Ok(true);
        }
        let is_recorded = self.record_failure(lane, taken, &failure).await?;
        if !is_recorded && failure.is_in_doubt {
            // The commit was successful and has removed the message. Only its response was lost.
            self.counters.handled();
        }
        Ok(false)
    }

    /// Lets the lane wait for a program that can read its first message. Returns `false` if there is none any more.
    async fn wait_for_program(&self, lane: &DueLane, metadata: &Metadata) -> Result<bool, Error> {
        let mut transaction = self.connections.begin_checked().await?;
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let list = DB::consumer_list(connection, queries)
            .await
            .map_err(Error::database("reading the list of consumers"))?;
        let has_program = list.has(&lane.consumer, &metadata.event_type);
        if has_program {
            DB::wait_for_program(connection, queries, &lane.consumer, &lane.lane)
                .await
                .map_err(Error::database("parking a message for another program"))?;
        }
        transaction.commit().await?;
        if has_program {
            self.outbox.signal(Signal::Parked);
        }
        Ok(has_program)
    }

    /// Waits before the next attempt at a lane that another transaction uses. The lane is still due.
    async fn wait_for_others(&self, slot: HandlerSlot<'_>, permit: Permit) {
        self.connections.return_unused().await;
        drop((slot, permit));
        self.stop.run_until_cancelled(sleep(BUSY_DELAY)).await;
    }

    async fn due_lanes(&self, request: LaneRequest<'_>) -> Result<Vec<DueLane>, Error> {
        let mut connection = self.outbox.connection().await?;
        DB::due_lanes(&mut connection, &self.outbox.inner.queries, request)
            .await
            .map_err(Error::database(QUERYING))
    }

    /// Whether this release is the one that could not decode a message.
    async fn has_failed(&self, failed_release: Option<&str>) -> bool {
        match failed_release {
            Some(release) => release == self.release().await,
            None => false,
        }
    }

    /// Takes the first message out of a lane. A rollback puts it back.
    pub(super) async fn take_parked(
        &self,
        lane: &DueLane,
    ) -> Result<(WriteTransaction<DB>, TakeResult), Error> {
        let mut transaction = self.connections.begin_checked().await?;
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let taken = DB::take_message(connection, queries, &lane.consumer, &lane.lane)
            .await
            .map_err(Error::database("taking a parked message"))?;
        Ok((transaction, taken))
    }

    /// Removes an empty lane, unless a message was parked in it since. Returns whether it is gone.
    async fn remove_lane(
        &self,
        mut transaction: WriteTransaction<DB>,
        lane: &DueLane,
    ) -> Result<bool, Error> {
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let gone = DB::remove_empty_lanes(connection, queries, &lane.consumer, &[&*lane.lane])
            .await
            .map_err(Error::database("removing a lane of parked messages"))?;
        transaction.commit().await?;
        Ok(!gone.is_empty())
    }
}
