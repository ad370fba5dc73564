use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};
use tracing::warn;

use super::Pipeline;
use super::saga_backlog::SagaBacklog;
use crate::error::error_text;
use crate::saga::SagaCount;
use crate::saga::handlers::{TIMEOUT_EVENT, fire_timeouts};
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

impl<DB: Backend> Pipeline<DB> {
    /// Whether a program of the service has a saga.
    pub(in crate::inbox) fn knows_sagas(&self) -> bool {
        self.consumers().of(TIMEOUT_EVENT).next().is_some()
    }

    /// Whether a saga in any program of the service receives an event type.
    pub(in crate::inbox) fn is_for_saga(&self, event_type: &str) -> bool {
        let known = self.consumers();
        let mut sagas = known.of(TIMEOUT_EVENT);
        sagas.any(|saga| known.of(event_type).any(|consumer| consumer == saga))
    }

    /// Parks a message for each timeout that is due, and reports overdue sagas, until the consumer stops.
    pub(super) async fn watch_sagas(self: Arc<Self>, mut backlog: SagaBacklog) {
        let mut signals = self.outbox.inner.signals.subscribe(Signal::Parked);
        let (mut failures, mut counted_at) = (0_u32, None);
        let watch = async {
            loop {
                let check = self.check_sagas(&mut backlog, &mut counted_at);
                match self.outbox.unless_lost("checking sagas", check).await {
                    Ok(pause) => {
                        failures = 0;
                        self.health.recover(TIMEOUTS);
                        let _ =
                            tokio::join!(sleep(QUERY_INTERVAL), timeout(pause, signals.changed()));
                    }
                    Err(error) => {
                        if error.is_transient() {
                            backlog.restart();
                        }
                        failures = failures.saturating_add(1);
                        let reason = error_text::of_error(&error);
                        warn!(reason, failures, "can't check the {TIMEOUTS}");
                        self.health
                            .degrade(TIMEOUTS, format!("can't check the {TIMEOUTS}: {reason}"));
                        sleep(self.options.database_backoff(failures)).await;
                    }
                }
            }
        };
        self.stop.run_until_cancelled(watch).await;
        self.health.recover(TIMEOUTS);
        self.health.recover(STRANDED);
        for saga in self.handlers.sagas() {
            self.report_overdue(saga, 0);
        }
    }

    /// Returns the time until the next check.
    async fn check_sagas(
        &self,
        backlog: &mut SagaBacklog,
        counted_at: &mut Option<Instant>,
    ) -> Result<Duration, Error> {
        let mut pause = self.options.poll_interval;
        if counted_at.is_none_or(|at| at.elapsed() >= pause.saturating_mul(RECOUNT)) {
            self.report_sagas().await?;
            *counted_at = Some(Instant::now());
        }
        let mut result = Ok(());
        for saga in self.handlers.sagas() {
            let wait = self.next_timeout(saga).await?.unwrap_or(i64::MAX);
            if wait > 0 {
                backlog.end_wait(saga);
                pause = pause.min(from_millis(wait));
                continue;
            }
            pause = pause.min(BUSY_DELAY);
            let known = self.consumers();
            let event_types = known.event_types_of(saga);
            let ready =
                backlog.ready_timeouts(&self.outbox, saga, &event_types, wait.saturating_neg());
            for ready in ready.await? {
                let _running = self.health.track_task("a timeout of a saga");
                match fire_timeouts(&self.outbox, &ready.key, ready.deadline).await {
                    Ok(true) => {
                        pause = Duration::ZERO;
                        if ready.is_forced {
                            warn!(
                                saga = ready.key,
                                max_timeout_delay = ?self.options.max_timeout_delay,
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
        let mut connection = self.outbox.connection().await?;
        DB::next_timeouts(&mut connection, &self.outbox.inner.queries, saga, 1)
            .await
            .map(|next| next.first().map(|&(_, wait)| wait))
            .map_err(Error::database("querying the timeouts of sagas"))
    }

    async fn report_sagas(&self) -> Result<(), Error> {
        let (counts, metrics) = (self.outbox.sagas().counts().await?, self.outbox.metrics());
        for saga in self.handlers.sagas() {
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
        let known = self.consumers();
        let stranded = counts
            .iter()
            .filter(|count| known.ended_consumers.contains(&count.saga));
        let names: Vec<_> = stranded
            .map(|count| format!("{} ({})", count.saga, count.running))
            .collect();
        if names.is_empty() {
            return self.health.recover(STRANDED);
        }
        let reason = format!(
            "no program has these running sagas, so their timeouts and compensations wait: {}; deploy them under this \
             name, or end them with `outbox sagas`",
            names.join(", ")
        );
        self.health.degrade_from_tables(STRANDED, reason);
    }

    fn report_overdue(&self, saga: &str, overdue: u64) {
        let part = format!("saga {saga}");
        match overdue {
            0 => self.health.recover(&part),
            _ => self.health.degrade_from_tables(
                &part,
                format!("{part}: {overdue} overdue; list them with `outbox sagas list --overdue`"),
            ),
        }
    }
}
