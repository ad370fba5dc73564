use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep, sleep_until};
use tracing::warn;

use super::call_health::report_calls;
use super::lane::LaneRetries;
use super::parked_health::ParkedHealth;
use super::running_lanes::RunningLanes;
use crate::error::error_text;
use crate::inbox::attempt::Loops;
use crate::inbox::context::Context;
use crate::inbox::handlers::linked_consumer_names;
use crate::inbox::limits::{Limits, Retries};
use crate::inbox::subscription::FilterObserver;
use crate::store::{Backend, DueLane, Error, LaneRequest, Signal};

/// The number of failed attempts after which a message degrades the health.
const MAX_HEALTHY_ATTEMPTS: u32 = 5;
/// Minimum time between two queries for due lanes.
const QUERY_INTERVAL: Duration = Duration::from_millis(20);
/// Minimum time between two counts of the parked messages.
const COUNT_INTERVAL: Duration = Duration::from_millis(500);
/// Number of poll intervals after which the messages are counted again, even without a signal of a change.
const RECOUNT: u32 = 3;

const QUERYING: &str = "querying parked messages";

/// Retries parked messages when they are due.
///
/// It queries them after a message was parked, when the next one is due, and at least once in every
/// [`poll_interval`](crate::inbox::ConsumerOptions::poll_interval). It leaves out stalled consumers, and those that an
/// operator has paused. If its circuit breaker has paused a consumer, a single message at a time is retried as a probe.
pub(crate) struct RetryTask<DB: Backend> {
    context: Arc<Context<DB>>,
    limits: Arc<Limits<DB>>,
    retries: Arc<LaneRetries<DB>>,
    loops: Arc<Loops>,
    health: ParkedHealth,
    /// The messages that this program can read.
    readable: Vec<(&'static str, &'static str, u32)>,
    running: RunningLanes,
    /// The number of recent database errors. Each lane without one decreases it.
    failures: u32,
    counted_at: Option<Instant>,
    /// Whether the parked messages have changed since they were counted.
    is_changed: bool,
}

impl<DB: Backend> RetryTask<DB> {
    pub(crate) fn new(
        context: &Arc<Context<DB>>,
        limits: &Arc<Limits<DB>>,
        retries: LaneRetries<DB>,
        loops: &Arc<Loops>,
    ) -> Self {
        let handlers = &context.handlers;
        let consumers = handlers.consumer_names();
        let mut health =
            ParkedHealth::new(context.health.clone(), consumers, linked_consumer_names());
        health.names = handlers.names.clone();
        let concurrent_calls: usize = handlers.calls().map(|call| call.concurrency).sum();
        Self {
            context: Arc::clone(context),
            limits: Arc::clone(limits),
            retries: Arc::new(retries),
            loops: Arc::clone(loops),
            health,
            readable: handlers.readable(),
            running: RunningLanes::new(limits.concurrency.saturating_add(concurrent_calls)),
            failures: 0,
            counted_at: None,
            is_changed: true,
        }
    }

    /// Runs until the consumer stops, and finishes the messages in progress.
    pub(crate) async fn run(mut self, mut filter: FilterObserver) {
        let context = Arc::clone(&self.context);
        let stop = &context.stop;
        let mut signals = context.outbox.inner.signals.subscribe(Signal::Parked);
        // The filter is set when the lease has begun. Before, a crash would leave no sign.
        drop(stop.run_until_cancelled(filter.next()).await);
        loop {
            self.loops.forget_ended();
            let work = context.outbox.inner.unless_lost(QUERYING, self.work());
            let pause = match stop.run_until_cancelled(work).await {
                None => break,
                Some(Ok(pause)) => pause,
                Some(Err(error)) => self.report_error(&error),
            };
            let (queried_at, mut ended) = (Instant::now(), None);
            tokio::select! {
                () = stop.cancelled() => break,
                () = context.parked.notified() => self.is_changed = true,
                () = self.limits.consumers.recovered() => {}
                Ok(()) = signals.changed() => self.is_changed = true,
                () = sleep(pause) => {}
                Some(result) = self.running.join_next() => ended = Some(result),
            }
            // Under load, one query serves many parked messages and ended tasks.
            stop.run_until_cancelled(sleep_until(queried_at + QUERY_INTERVAL))
                .await;
            if let Err(error) = self.collect_ended(ended) {
                let pause = self.report_error(&error);
                stop.run_until_cancelled(sleep(pause)).await;
            }
        }
        while self.running.join_next().await.is_some() {}
    }

    /// Counts `first` and the results of all other tasks that have ended. Returns one of their errors, so that tasks
    /// that have failed together cause one backoff.
    fn collect_ended(&mut self, mut first: Option<Result<(), Error>>) -> Result<(), Error> {
        let mut outcome = Ok(());
        while let Some(result) = first.take().or_else(|| self.running.try_join_next()) {
            self.is_changed = true;
            match result {
                Ok(()) => self.failures = self.failures.saturating_sub(1),
                Err(error) => outcome = Err(error),
            }
        }
        outcome
    }

    /// Does the work that is due. Returns the time until the next query.
    async fn work(&mut self) -> Result<Duration, Error> {
        let context = Arc::clone(&self.context);
        let _running = context.health.track_task("the query for parked messages");
        let next_retry = self.start_due().await?;
        let next_count = self.count_parked().await?;
        if self.running.is_empty() {
            self.failures = 0;
        }
        Ok(next_count.map_or(next_retry, |next| next.min(next_retry)))
    }

    /// Starts to retry the lanes that are due. Returns the time until the next one can be.
    async fn start_due(&mut self) -> Result<Duration, Error> {
        let (context, limits) = (&self.context, &self.limits.consumers);
        let mut pause = context.options.poll_interval;
        let known = context.consumers();
        let ended = known.ended_consumers.iter().map(String::as_str);
        let (mut consumers, mut paused) = (Vec::new(), Vec::new());
        let all = self.health.consumers.iter().copied().chain(ended);
        for consumer in all.filter(|&consumer| !known.paused.contains(consumer)) {
            match limits.of(consumer).retries() {
                Retries::All if self.running.needs_lanes(consumer) => consumers.push(consumer),
                Retries::All | Retries::None => {}
                Retries::Probe { wait, .. } if !wait.is_zero() => pause = pause.min(wait),
                Retries::Probe { has_failed, .. } => paused.push((consumer, has_failed)),
            }
        }
        let request = LaneRequest {
            consumers: &consumers,
            most: self.running.max_lanes,
            paused: &paused,
            readable: &self.readable,
            release: context.release.get().map(String::as_str),
            ended: &known.ended,
        };
        let due_lanes = self.due_lanes(request).await?;
        for (consumer, _) in paused {
            if due_lanes.iter().all(|due| due.consumer != consumer) {
                limits.of(consumer).report_idle();
            }
        }
        for due in due_lanes {
            if !due.wait.is_zero() {
                pause = pause.min(due.wait);
            } else if !context.is_release(due.failed_release.as_deref()).await {
                self.running
                    .start(due, |due| Arc::clone(&self.retries).run(due));
            }
        }
        Ok(pause)
    }

    async fn due_lanes(&self, request: LaneRequest<'_>) -> Result<Vec<DueLane>, Error> {
        let mut connection = self.context.outbox.inner.connection().await?;
        self.context
            .store()
            .due_lanes(&mut *connection, request)
            .await
            .map_err(Error::database(QUERYING))
    }

    /// Counts the parked messages for the health, if that is due. If a change has to wait, returns for how long.
    async fn count_parked(&mut self) -> Result<Option<Duration>, Error> {
        let max_age = self.context.options.poll_interval.saturating_mul(RECOUNT);
        let age = self.counted_at.map_or(Duration::MAX, |at| at.elapsed());
        if age >= max_age || (self.is_changed && age >= COUNT_INTERVAL) {
            let mut summary = self
                .context
                .outbox
                .inner
                .parked_summary(MAX_HEALTHY_ATTEMPTS)
                .await?;
            let known = self.context.consumers();
            for parked in &mut summary {
                if parked
                    .consumer
                    .as_ref()
                    .is_some_and(|name| known.paused.contains(name))
                {
                    // They wait for the operator, not for an instance.
                    (parked.overdue, parked.unread) = (0, 0);
                }
            }
            report_calls(&self.context, &self.limits).await?;
            self.health.update(&summary);
            self.counted_at = Some(Instant::now());
            self.is_changed = false;
        }
        Ok(self.is_changed.then(|| COUNT_INTERVAL.saturating_sub(age)))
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
        self.context.options.database_backoff(self.failures)
    }
}
