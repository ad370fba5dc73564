use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::{Notify, watch};
use tokio::time::Instant;

use super::count::ParkedCountTask;
use super::lane::{LaneRetries, RETRYING};
use super::running_lanes::RunningLanes;
use crate::inbox::admission::{Candidate, Search};
use crate::inbox::attempt::Attempts;
use crate::inbox::context::Context;
use crate::inbox::external_calls::ExternalCalls;
use crate::inbox::subscription::FilterObserver;
use crate::service::store_read;
use crate::store::{DueLane, Error, LaneRequest, Signal};
use crate::task::Task;

/// The lowest value of `max_lanes`.
const MIN_LANES: usize = 100;
/// The number of oldest and of newest lanes among which a circuit chooses. Also the most that batches add to `max_lanes`.
const MANY_LANES: usize = 500;
/// The number of lanes among which the newest events are searched.
const COMPARED_LANES: usize = 10_000;
/// The number of lanes of a queue that one query takes over from another program or release.
const UNQUEUED_LANES: usize = 8;
/// Time between two queries while each consumer with running lanes has enough of them, or has a queue that chooses the
/// next ones. Otherwise, each message that is parked or finished would cause a query, only for the other consumers.
const BUSY_INTERVAL: Duration = Duration::from_millis(50);

/// Retries parked messages when they are due.
///
/// It queries them after a message was parked, when the next one is due, and at least once in every
/// [`poll_interval`](crate::inbox::ConsumerOptions::poll_interval).
pub(crate) struct RetryTask {
    context: Arc<Context>,
    attempts: Arc<Attempts>,
    calls: Arc<ExternalCalls>,
    filter: FilterObserver,
    signals: watch::Receiver<u64>,
    /// The consumers that run here.
    consumers: Vec<&'static str>,
    /// Signals that the parked messages have changed.
    recount: Arc<Notify>,
    /// The messages that this program can read.
    readable: Arc<[(&'static str, &'static str, u32)]>,
    running: RunningLanes,
    /// Maximum number of running lanes of a consumer, at least twice the concurrency.
    max_lanes: usize,
    /// When the last query ended, and the consumers that had running lanes then.
    last_query: (Instant, Vec<String>),
}

#[async_trait]
impl Task for RetryTask {
    fn name(&self) -> &'static str {
        RETRYING
    }

    /// The filter is set when the lease has begun. Before, a crash would leave no sign.
    async fn begin(&mut self) {
        drop(self.filter.next().await);
        self.recount.notify_one();
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let _running = self
            .context
            .health
            .track_task("the query for parked messages");
        self.attempts.caller.loops.forget_ended();
        if self.running.collect()? {
            self.recount.notify_one();
        }
        for (consumer, queue) in &self.calls.queues {
            let running = self.running.of(consumer);
            queue.keep_running(|lane| running.contains(lane));
        }
        let (at, consumers) = &self.last_query;
        let rest = BUSY_INTERVAL.saturating_sub(at.elapsed());
        let (queued, others): (Vec<_>, Vec<_>) =
            (consumers.iter().cloned()).partition(|one| self.takes_turns(one));
        if !rest.is_zero()
            && !consumers.is_empty()
            && others.iter().all(|one| self.has_enough_lanes(one))
        {
            let mut wait = rest;
            for consumer in queued {
                wait = wait.min(self.start_queued(&consumer, None).await?);
            }
            return Ok(wait);
        }
        let wait = self.start_due().await?;
        self.last_query = (
            Instant::now(),
            self.running.consumers().map(str::to_owned).collect(),
        );
        Ok(wait)
    }

    async fn woken(&mut self) {
        tokio::select! {
            () = self.attempts.admission.slots.recovered.notified() => return,
            () = self.context.parked.notified() => {}
            Ok(()) = self.signals.changed() => {}
            () = self.running.ended() => {}
        }
        self.recount.notify_one();
    }

    async fn drain(&mut self) {
        self.running.finish().await;
    }
}

impl RetryTask {
    pub(crate) fn new(
        attempts: &Arc<Attempts>,
        external: &Arc<ExternalCalls>,
        filter: FilterObserver,
        count: &ParkedCountTask,
    ) -> Self {
        let context = &attempts.context;
        let batching = &attempts.batching;
        let handlers = &context.handlers;
        let concurrency = context.connections.concurrency;
        let calls: usize = handlers.calls().map(|call| call.concurrency).sum();
        let batch = batching.consumers().map(|one| batching.size(one)).max();
        let in_batches = concurrency.saturating_mul(batch.unwrap_or(1));
        let alone = concurrency.saturating_add(calls).saturating_mul(2);
        Self {
            context: Arc::clone(context),
            attempts: Arc::clone(attempts),
            calls: Arc::clone(external),
            filter,
            signals: context.service.signals.subscribe(Signal::Parked),
            consumers: handlers.consumer_names(),
            recount: Arc::clone(&count.changed),
            readable: handlers.readable().into(),
            running: RunningLanes::new(LaneRetries::new(attempts, external)),
            max_lanes: in_batches.clamp(MIN_LANES, MANY_LANES).max(alone),
            last_query: (Instant::now(), Vec::new()),
        }
    }

    /// With more running lanes, some tasks would wait for others.
    fn has_enough_lanes(&self, consumer: &str) -> bool {
        match self.calls.queues.get(consumer) {
            Some(queue) => queue.free_slots() == 0,
            None => self.running.count(consumer) > self.max_lanes / 2,
        }
    }

    /// Starts to retry the lanes that are due. Returns the time until the next one can be.
    async fn start_due(&mut self) -> Result<Duration, Error> {
        let context = Arc::clone(&self.context);
        let admission = &self.attempts.admission;
        let known = context.consumers();
        let mut wait = context.options.poll_interval;
        let ended = known.ended_consumers.iter().map(String::as_str);
        let mut consumers = Vec::new();
        let mut with_newest = Vec::new();
        let mut compared = MANY_LANES;
        let mut queued = Vec::new();
        for consumer in self.consumers.iter().copied().chain(ended) {
            match admission.circuits.get(consumer).map(|all| all.search()) {
                _ if self.takes_turns(consumer) => queued.push(consumer),
                _ if admission.parks_all(consumer) => {}
                Some(Search::NotFor(time)) => wait = wait.min(time),
                Some(Search::BothEnds) => with_newest.push(consumer),
                Some(Search::NewestEvents) => {
                    with_newest.push(consumer);
                    compared = COMPARED_LANES;
                }
                _ if self.has_enough_lanes(consumer) => {}
                _ => consumers.push(consumer),
            }
        }
        consumers.extend(&with_newest);
        // The failed messages of the others may not be parked yet.
        let mut idle = with_newest.clone();
        idle.retain(|consumer| context.gates.is_idle(consumer));
        let readable = Arc::clone(&self.readable);
        let request = LaneRequest {
            consumers: &consumers,
            most: self.max_lanes.max(if with_newest.is_empty() {
                0
            } else {
                MANY_LANES
            }),
            with_newest: &with_newest,
            compared,
            readable: &readable,
            release: context.release.get().map(String::as_str),
            ended: &known.ended,
        };
        let mut lanes = self.due_lanes(request).await?;
        for &consumer in &consumers {
            let own = lanes.extract_if(.., |lane| lane.consumer == consumer);
            wait = wait.min(self.start(consumer, own, idle.contains(&consumer)));
        }
        for consumer in queued {
            wait = wait.min(self.start_queued(consumer, Some(request)).await?);
        }
        Ok(wait)
    }

    async fn due_lanes(&self, request: LaneRequest<'_>) -> Result<Vec<DueLane>, Error> {
        let service = &self.context.service;
        let mut lanes = store_read!(service, "querying parked messages", due_lanes(request))?;
        if lanes.iter().any(|lane| lane.failed_release.is_some()) {
            let own = self.context.release().await;
            lanes.retain(|lane| lane.failed_release.as_deref() != Some(own));
        }
        Ok(lanes)
    }

    /// Whether a queue chooses the lanes of a consumer. While a circuit is open, that chooses its probes instead.
    fn takes_turns(&self, consumer: &str) -> bool {
        let admission = &self.attempts.admission;
        let queue = self
            .calls
            .queues
            .get(consumer)
            .zip(admission.circuits.get(consumer));
        queue.is_some_and(|(queue, circuits)| !circuits.stops(Some(queue.call_name())))
            && !admission.parks_all(consumer)
    }

    /// Starts the lanes that the queue of a consumer chooses, and with a `request` takes over those of other programs.
    /// Returns the time until more can start.
    async fn start_queued(
        &mut self,
        consumer: &str,
        request: Option<LaneRequest<'_>>,
    ) -> Result<Duration, Error> {
        let calls = Arc::clone(&self.calls);
        let Some(queue) = calls
            .queues
            .get(consumer)
            .filter(|queue| queue.free_slots() > 0)
        else {
            return Ok(Duration::MAX);
        };
        let mut lanes = Vec::new();
        if let Some(request) = request {
            let request = LaneRequest {
                consumers: &[consumer],
                most: UNQUEUED_LANES,
                with_newest: &[],
                ..request
            };
            lanes = self.due_lanes(request).await?;
            if lanes.is_empty() {
                return Ok(Duration::MAX);
            }
        }
        // These only get their keys, and need no slot.
        lanes.retain(|lane| lane.needs_program && !self.running.contains(lane));
        let service = &self.context.service;
        let mut connection = service.connection().await?;
        let choice = queue.choose(&service.store, &mut *connection, self.running.of(consumer));
        let choice = choice
            .await
            .map_err(Error::database("choosing the next jobs of a queue"))?;
        for lane in lanes.into_iter().chain(choice.lanes) {
            self.running.start(lane, None, false);
        }
        Ok(choice.wait)
    }

    /// Starts the lanes of a consumer that its circuits select. Returns the time until the next lane or probe is due.
    fn start(
        &mut self,
        consumer: &str,
        lanes: impl Iterator<Item = DueLane>,
        was_idle: bool,
    ) -> Duration {
        let handlers = &self.context.handlers;
        let batching = &self.attempts.batching;
        let mut due = Vec::new();
        let mut needed = Vec::new();
        let mut wait = Duration::MAX;
        for lane in lanes {
            let handler = handlers.of_lane(&lane).filter(|_| !lane.has_answer);
            let call = handler.and_then(|one| Some(one.registration.after?.name));
            needed.push(call);
            if !lane.wait.is_zero() {
                wait = wait.min(lane.wait);
            } else if !self.running.contains(&lane) {
                let candidate = Candidate {
                    is_untried: lane.is_untried,
                    time: lane.time,
                    call,
                };
                due.push((candidate, lane));
            }
        }
        if let Some(circuits) = self.attempts.admission.circuits.get(consumer) {
            if was_idle {
                circuits.report_unused(&needed);
            }
            let (probes, until_next) = circuits.select(&mut due);
            wait = wait.min(until_next);
            for (probe, lane) in probes {
                self.running.start(lane, Some(probe), false);
            }
        }
        #[cfg(feature = "testing")]
        if self.context.service.fault_plan.delays(consumer) {
            due.sort_by_key(|(_, lane)| lane.time);
            due.truncate(usize::from(self.running.count(consumer) == 0));
        }
        due.truncate(self.max_lanes.saturating_sub(self.running.count(consumer)));
        let mut together = Vec::new();
        for (_, lane) in due {
            match handlers.of_lane(&lane) {
                Some(handler) if lane.is_untried && self.context.has_batches(handler) => {
                    together.push(lane)
                }
                _ => self.running.start(lane, None, false),
            }
        }
        for lanes in together.chunks(batching.size(consumer)) {
            if let [lane] = lanes {
                batching.record(consumer, 1, true);
                self.running.start(lane.clone(), None, together.len() > 1);
            } else {
                self.running.start_batch(consumer.to_owned(), lanes);
            }
        }
        wait
    }
}
