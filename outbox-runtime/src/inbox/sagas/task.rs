use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::watch;
use tokio::time::Instant;
use tracing::Level;

use super::backlog::SagaBacklog;
use crate::health::Problems;
use crate::inbox::context::Context;
use crate::saga::SagaCount;
use crate::store::{Error, Signal, from_millis};
use crate::task::Task;
use crate::telemetry::metrics::{OVERDUE_SAGAS, RUNNING_SAGAS};

/// The health key for running sagas that no program has.
const STRANDED: &str = "sagas without a program";
/// Delay before the next attempt at a timeout that waits for the backlog, or whose saga is locked.
const BUSY_DELAY: Duration = Duration::from_millis(100);
/// Number of poll intervals between two counts of the sagas.
const RECOUNT: u32 = 3;

const FORCED: &str = "a timeout fires although events from before its deadline may still wait; clear the backlog, or \
                      increase `max_timeout_delay`";

/// Fires the timeouts of sagas, and reports the sagas to the metrics and the health.
pub(crate) struct SagaTask {
    context: Arc<Context>,
    backlog: SagaBacklog,
    signals: watch::Receiver<u64>,
    problems: Problems,
    counted_at: Option<Instant>,
}

impl SagaTask {
    pub(crate) fn new(context: &Arc<Context>, backlog: SagaBacklog) -> Self {
        Self {
            context: Arc::clone(context),
            backlog,
            signals: context.service.signals.subscribe(Signal::Parked),
            problems: Problems::from_tables(&context.health),
            counted_at: None,
        }
    }

    /// The milliseconds until the next timeout is due.
    async fn next_timeout(&self, saga: &str) -> Result<Option<i64>, Error> {
        let mut connection = self.context.service.connection().await?;
        self.context
            .store()
            .next_timeouts(&mut *connection, saga, 1)
            .await
            .map(|next| next.first().map(|&(_, wait)| wait))
            .map_err(Error::database("querying the timeouts of sagas"))
    }

    async fn report_sagas(&self) -> Result<(), Error> {
        let (counts, metrics) = (
            self.context.service.saga_counts().await?,
            self.context.service.metrics(),
        );
        for saga in self.context.handlers.sagas() {
            let count = counts.iter().find(|count| count.saga == saga);
            let (running, overdue) = count.map_or((0, 0), |count| (count.running, count.overdue));
            metrics.set(&RUNNING_SAGAS, &[("saga", saga)], running as f64);
            metrics.set(&OVERDUE_SAGAS, &[("saga", saga)], overdue as f64);
            let part = format!("saga {saga}");
            let text =
                format!("{part}: {overdue} overdue; list them with `outbox sagas list --overdue`");
            self.problems.set(&part, (overdue > 0).then_some(text));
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
            return self.problems.set(STRANDED, None);
        }
        let reason = format!(
            "no program has these running sagas, so their timeouts and compensations wait: {}; deploy them under this \
             name, or end them with `outbox sagas`",
            names.join(", ")
        );
        self.problems.set(STRANDED, Some(reason));
    }
}

#[async_trait]
impl Task for SagaTask {
    fn name(&self) -> &'static str {
        "checking the timeouts of sagas"
    }

    /// Parks a message for each timeout that is due.
    async fn tick(&mut self) -> Result<Duration, Error> {
        let context = &self.context;
        let mut delay = context.options.poll_interval;
        if self
            .counted_at
            .is_none_or(|at| at.elapsed() >= delay.saturating_mul(RECOUNT))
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
                delay = delay.min(from_millis(wait));
                continue;
            }
            delay = delay.min(BUSY_DELAY);
            let event_types = known.event_types_of(saga);
            let ready = self.backlog.ready_timeouts(
                &context.service,
                saga,
                &event_types,
                wait.saturating_neg(),
                context.gates.resumed_at(saga),
            );
            for ready in ready.await? {
                let _running = context.health.track_task("a timeout of a saga");
                match context
                    .typed
                    .fire_timeouts(&ready.key, ready.deadline)
                    .await
                {
                    Ok(true) => {
                        delay = Duration::ZERO;
                        if ready.is_forced {
                            let text = format!("{FORCED} (saga '{}')", ready.key);
                            context.health.log(Level::WARN, "forced timeouts", text);
                        }
                    }
                    Ok(false) => {}
                    Err(error) if error.is_transient() => return Err(error),
                    // An invalid row must not stop the other sagas.
                    Err(error) => result = Err(error),
                }
            }
        }
        if delay.is_zero() {
            // The backoff begins when the other timeouts are done.
            return Ok(delay);
        }
        result.map(|()| delay)
    }

    async fn woken(&mut self) {
        // The service keeps the sender.
        let _ = self.signals.changed().await;
    }

    fn failed(&mut self, error: &Error) {
        if error.is_transient() {
            self.backlog.restart();
        }
    }
}
