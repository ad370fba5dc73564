use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};
use tracing::warn;

use super::backlog::SagaBacklog;
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::saga::SagaCount;
use crate::saga::handlers::fire_timeouts;
use crate::store::{Backend, Error, Signal, from_millis};
use crate::telemetry::metrics::{OVERDUE_SAGAS, RUNNING_SAGAS};

/// The health key for errors of this task.
const TIMEOUTS: &str = "timeouts of sagas";
/// The health key for running sagas that no program has.
const STRANDED: &str = "sagas without a program";
/// Minimum time between two queries for timeouts.
const QUERY_INTERVAL: Duration = Duration::from_millis(20);
/// Delay before the next attempt at a timeout that waits for the backlog, or whose saga is locked.
const BUSY_DELAY: Duration = Duration::from_millis(100);
/// Number of poll intervals between two counts of the sagas.
const RECOUNT: u32 = 3;

/// Fires the timeouts of sagas, and reports the sagas to the metrics and the health.
pub(crate) struct SagaTask<DB: Backend> {
    context: Arc<Context<DB>>,
    backlog: SagaBacklog,
    counted_at: Option<Instant>,
}

impl<DB: Backend> SagaTask<DB> {
    pub(crate) fn new(context: &Arc<Context<DB>>, backlog: SagaBacklog) -> Self {
        Self {
            context: Arc::clone(context),
            backlog,
            counted_at: None,
        }
    }

    /// Parks a message for each timeout that is due, and reports overdue sagas, until the consumer stops.
    pub(crate) async fn run(mut self) {
        let context = Arc::clone(&self.context);
        let mut signals = context.outbox.inner.signals.subscribe(Signal::Parked);
        let mut failures = 0_u32;
        let watch = async {
            loop {
                let check = self.check();
                match context
                    .outbox
                    .inner
                    .unless_lost("checking sagas", check)
                    .await
                {
                    Ok(pause) => {
                        failures = 0;
                        context.health.recover(TIMEOUTS);
                        let _ =
                            tokio::join!(sleep(QUERY_INTERVAL), timeout(pause, signals.changed()));
                    }
                    Err(error) => {
                        if error.is_transient() {
                            self.backlog.restart();
                        }
                        failures = failures.saturating_add(1);
                        let reason = error_text::of_error(&error);
                        warn!(reason, failures, "can't check the {TIMEOUTS}");
                        context
                            .health
                            .degrade(TIMEOUTS, format!("can't check the {TIMEOUTS}: {reason}"));
                        sleep(context.options.database_backoff(failures)).await;
                    }
                }
            }
        };
        context.stop.run_until_cancelled(watch).await;
        context.health.recover(TIMEOUTS);
        context.health.recover(STRANDED);
        for saga in context.handlers.sagas() {
            self.report_overdue(saga, 0);
        }
    }

    /// Returns the time until the next check.
    async fn check(&mut self) -> Result<Duration, Error> {
        let context = &self.context;
        let mut pause = context.options.poll_interval;
        if self
            .counted_at
            .is_none_or(|at| at.elapsed() >= pause.saturating_mul(RECOUNT))
        {
            self.report_sagas().await?;
            self.counted_at = Some(Instant::now());
        }
        let mut result = Ok(());
        for saga in context.handlers.sagas() {
            let known = context.consumers();
            if known.paused.contains(saga) {
                self.backlog.end_wait(saga);
                continue;
            }
            let wait = self.next_timeout(saga).await?.unwrap_or(i64::MAX);
            if wait > 0 {
                self.backlog.end_wait(saga);
                pause = pause.min(from_millis(wait));
                continue;
            }
            pause = pause.min(BUSY_DELAY);
            let event_types = known.event_types_of(saga);
            let ready = self.backlog.ready_timeouts(
                &context.outbox,
                saga,
                &event_types,
                wait.saturating_neg(),
                context.gates.resumed_at(saga),
            );
            for ready in ready.await? {
                let _running = context.health.track_task("a timeout of a saga");
                match fire_timeouts(&context.outbox, &ready.key, ready.deadline).await {
                    Ok(true) => {
                        pause = Duration::ZERO;
                        if ready.is_forced {
                            warn!(
                                saga = ready.key,
                                max_timeout_delay = ?context.options.max_timeout_delay,
                                "a timeout fires although events from before its deadline may still wait; clear the \
                                 backlog, or increase `max_timeout_delay`"
                            );
                        }
                    }
                    Ok(false) => {}
                    Err(error) if error.is_transient() => return Err(error),
                    // An invalid row must not stop the other sagas.
                    Err(error) => result = Err(error),
                }
            }
        }
        if pause.is_zero() {
            // The backoff begins when the other timeouts are done.
            return Ok(pause);
        }
        result.map(|()| pause)
    }

    /// The milliseconds until the next timeout is due.
    async fn next_timeout(&self, saga: &str) -> Result<Option<i64>, Error> {
        let mut connection = self.context.outbox.inner.connection().await?;
        self.context
            .store()
            .next_timeouts(&mut *connection, saga, 1)
            .await
            .map(|next| next.first().map(|&(_, wait)| wait))
            .map_err(Error::database("querying the timeouts of sagas"))
    }

    async fn report_sagas(&self) -> Result<(), Error> {
        let (counts, metrics) = (
            self.context.outbox.inner.saga_counts().await?,
            self.context.outbox.inner.metrics(),
        );
        for saga in self.context.handlers.sagas() {
            let count = counts.iter().find(|count| count.saga == saga);
            let (running, overdue) = count.map_or((0, 0), |count| (count.running, count.overdue));
            metrics.set(&RUNNING_SAGAS, &[("saga", saga)], running as f64);
            metrics.set(&OVERDUE_SAGAS, &[("saga", saga)], overdue as f64);
            self.report_overdue(saga, overdue);
        }
        self.report_stranded(&counts);
        Ok(())
    }

    /// Reports running sagas whose consumer has ended, as after a rename. Before that, it is reported as missing.
    fn report_stranded(&self, counts: &[SagaCount]) {
        let known = self.context.consumers();
        let stranded = counts
            .iter()
            .filter(|count| known.ended_consumers.contains(&count.saga));
        let names: Vec<_> = stranded
            .map(|count| format!("{} ({})", count.saga, count.running))
            .collect();
        if names.is_empty() {
            return self.context.health.recover(STRANDED);
        }
        let reason = format!(
            "no program has these running sagas, so their timeouts and compensations wait: {}; deploy them under this \
             name, or end them with `outbox sagas`",
            names.join(", ")
        );
        self.context.health.degrade_from_tables(STRANDED, reason);
    }

    fn report_overdue(&self, saga: &str, overdue: u64) {
        let part = format!("saga {saga}");
        match overdue {
            0 => self.context.health.recover(&part),
            _ => self.context.health.degrade_from_tables(
                &part,
                format!("{part}: {overdue} overdue; list them with `outbox sagas list --overdue`"),
            ),
        }
    }
}
