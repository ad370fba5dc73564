use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep, timeout};
use tracing::warn;

use super::Pipeline;
use crate::error_text;
use crate::saga::handlers::fire_timeouts;
use crate::store::{Backend, Error, Signal, from_millis};
use crate::telemetry::metrics::{OVERDUE_SAGAS, RUNNING_SAGAS};

/// The health key for errors of this task.
const TIMEOUTS: &str = "timeouts of sagas";
/// Maximum number of sagas of each name in a query for timeouts.
const MAX_DUE: i64 = 100;
/// Minimum time between two queries for timeouts.
const QUERY_INTERVAL: Duration = Duration::from_millis(20);
/// Delay before the next attempt at a saga that another transaction has locked.
const BUSY_DELAY: Duration = Duration::from_millis(200);
/// Number of poll intervals between two counts of the sagas.
const RECOUNT: u32 = 3;

impl<DB: Backend> Pipeline<DB> {
    /// Parks a message for each timeout that is due, and reports overdue sagas, until the consumer stops.
    pub(super) async fn watch_sagas(self: Arc<Self>) {
        let mut signals = self.outbox.inner.signals.subscribe(Signal::Parked);
        let (mut failures, mut counted_at) = (0_u32, None);
        let watch = async {
            loop {
                let check = self.check_sagas(&mut counted_at);
                match self.outbox.unless_lost("checking sagas", check).await {
                    Ok(pause) => {
                        failures = 0;
                        self.health.recover(TIMEOUTS);
                        let _ =
                            tokio::join!(sleep(QUERY_INTERVAL), timeout(pause, signals.changed()));
                    }
                    Err(error) => {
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
        for saga in self.handlers.sagas() {
            self.report_overdue(saga, 0);
        }
    }

    /// Returns the time until the next check.
    async fn check_sagas(&self, counted_at: &mut Option<Instant>) -> Result<Duration, Error> {
        let mut pause = self.options.poll_interval;
        if counted_at.is_none_or(|at| at.elapsed() >= pause.saturating_mul(RECOUNT)) {
            self.report_sagas().await?;
            *counted_at = Some(Instant::now());
        }
        let mut result = Ok(());
        for saga in self.handlers.sagas() {
            for (key, wait) in self.next_timeouts(saga).await? {
                if wait > 0 {
                    pause = pause.min(from_millis(wait));
                    break;
                }
                let _running = self.health.track_task("a timeout of a saga");
                match fire_timeouts(&self.outbox, &key).await {
                    Ok(true) => pause = Duration::ZERO,
                    Ok(false) => pause = pause.min(BUSY_DELAY),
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

    async fn next_timeouts(&self, saga: &str) -> Result<Vec<(String, i64)>, Error> {
        let mut connection = self.outbox.connection().await?;
        DB::next_timeouts(&mut connection, &self.outbox.inner.queries, saga, MAX_DUE)
            .await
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
        Ok(())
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
