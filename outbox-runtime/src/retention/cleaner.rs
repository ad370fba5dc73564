use std::future::Future;
use std::pin::pin;
use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::options::{CHUNK, Removed, Retention};
use crate::coordination::lease::Lease;
use crate::error::options_error::OptionsError;
use crate::health::HealthHandle;
use crate::store::{Backend, Error, RemovalRequest, RemovalResult, RetentionTable, Role};
use crate::telemetry::metrics::REMOVED;
use crate::unit_of_work::Outbox;

/// Duration of the lease. Each step renews it. After a crash, other instances wait until it
/// expires.
const LEASE: Duration = Duration::from_secs(60);
/// Maximum time between the start and the first pass. Until then, the broker redelivers messages that were not
/// acknowledged before the last shutdown. Their inbox keys must still exist, regardless of their age.
const FIRST_PASS: Duration = Duration::from_secs(60);
/// Time until a failed pass is retried.
const RETRY: Duration = Duration::from_secs(10);
/// The interval at which a pass checks that the positions are true.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// The number of steps on a table after which retention counts as behind.
const GENTLE_STEPS: u32 = 10;
const PROBLEM: &str = "retention failed";

/// Deletes or archives finished rows, as defined by a [`Retention`].
///
/// An `App` runs a cleaner. Create your own if you use a `Relay` or a `Consumer` without an `App`.
///
/// ```no_run
/// # use outbox_runtime::prelude::*;
/// # use outbox_runtime::Error;
/// use outbox_runtime::retention::{Cleaner, Retention};
///
/// # #[cfg(feature = "sqlite")]
/// # async fn example(outbox: Outbox<sqlx::Sqlite>, retention: Retention) -> Result<(), Box<dyn std::error::Error>> {
/// let removed = Cleaner::new(outbox, retention)?.clean_once().await?;
/// println!("deleted {} events", removed.outbox);
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct Cleaner<DB: Backend> {
    pub(crate) outbox: Outbox<DB>,
    pub(crate) retention: Retention,
    health: HealthHandle,
    lease: Lease<DB>,
}

impl<DB: Backend> Cleaner<DB> {
    /// Creates a cleaner.
    ///
    /// # Errors
    /// [`OptionsError`] if an option is out of range.
    pub fn new(outbox: Outbox<DB>, retention: Retention) -> Result<Self, OptionsError> {
        retention.check()?;
        Ok(Self {
            lease: Lease::new(outbox.clone(), Role::Retention, LEASE),
            outbox,
            retention,
            health: HealthHandle::new(),
        })
    }

    /// Sets the handle to which errors are reported. Default: a new one.
    #[must_use]
    pub fn with_health(mut self, health: HealthHandle) -> Self {
        self.health = health;
        self
    }

    /// Deletes finished rows at regular intervals, until `shutdown` resolves. If several instances
    /// run, only the oldest one deletes. If the database fails, the health is degraded and the pass
    /// is retried.
    ///
    /// # Cancel safety
    /// Cancel safe: each step is one transaction. After a cancellation, other instances wait until
    /// the lease expires.
    pub async fn run_until(&self, shutdown: impl Future<Output = ()> + Send) {
        DB::run_compiled_cleaner(self, pin!(shutdown)).await;
    }

    pub(crate) async fn run(&self, shutdown: impl Future<Output = ()> + Send) {
        let mut shutdown = pin!(shutdown);
        let interval = self.retention.pass.interval;
        let mut pause = interval.min(FIRST_PASS);
        loop {
            tokio::select! {
                biased;
                () = &mut shutdown => break,
                succeeded = self.run_pass(pause) => pause = if succeeded { interval } else { interval.min(RETRY) },
            }
        }
        // If this fails, the lease expires.
        let _ = self.lease.end().await;
    }

    /// Deletes finished rows once, even if another instance is doing the same. Use it in a program
    /// that a scheduler such as cron starts.
    ///
    /// # Errors
    /// [`Error::Database`] or [`Error::Busy`]. Earlier steps stay committed. [`Error::DoubtfulPositions`] if the other
    /// tables were cleaned, but the outbox was left out because of an [incident](crate::incidents).
    ///
    /// # Cancel safety
    /// Cancel safe: each step is one transaction.
    pub async fn clean_once(&self) -> Result<Removed, Error> {
        Ok(self.clean(false, |_| ()).await?.unwrap_or_default())
    }

    /// Runs a pass after `pause`. Returns whether it succeeded.
    async fn run_pass(&self, pause: Duration) -> bool {
        sleep(pause).await;
        match self
            .outbox
            .unless_lost("deleting finished rows", self.clean(true, |_| ()))
            .await
        {
            Ok(removed) => {
                self.health.recover(PROBLEM);
                if let Some(removed) = removed.filter(|removed| *removed != Removed::default()) {
                    tracing::debug!(?removed, "deleted or archived finished rows");
                }
                true
            }
            Err(error) => {
                tracing::warn!(%error, "{PROBLEM}");
                self.health.degrade(PROBLEM, format!("{PROBLEM}: {error}"));
                false
            }
        }
    }

    /// Deletes all finished rows. Returns `None` if an older instance is responsible.
    pub(crate) async fn clean(
        &self,
        leased: bool,
        mut progress: impl FnMut(u64) + Send,
    ) -> Result<Option<Removed>, Error> {
        let (mut removed, mut refusal, pass) = (Removed::default(), None, self.retention.pass);
        for (table, keep) in self.retention.tables() {
            if !self.has_table(table).await? {
                continue;
            }
            let mut request = RemovalRequest {
                table,
                age: keep.age,
                floor: i64::from(keep.floor),
                chunk: i64::from(self.retention.pass.chunk),
                after: 0,
                archive: self.retention.archive,
            };
            let mut next_check = Instant::now();
            for step in 1_u32.. {
                if leased && self.lease.renew(&self.health).await?.1.older > 0 {
                    return Ok(None);
                }
                if table == RetentionTable::Outbox && next_check <= Instant::now() {
                    match self.outbox.require_true_positions().await {
                        Err(error @ Error::DoubtfulPositions { .. }) => {
                            refusal = Some(error);
                            break;
                        }
                        result => result?,
                    }
                    next_check = Instant::now() + CHECK_INTERVAL;
                }
                let start = Instant::now();
                let result = self.remove_finished(&request).await?;
                removed.add(table, result.removed);
                progress(result.removed);
                let metrics = self.outbox.metrics();
                metrics.add(&REMOVED, &[("table", table.name())], result.removed);
                if !result.more {
                    break;
                }
                request.after = result.up_to;
                let is_behind = pass.catches_up && step >= GENTLE_STEPS;
                // On SQLite, all writers wait for the step.
                if is_behind && !DB::SINGLE_WRITER {
                    request.chunk = i64::from(*CHUNK.end());
                }
                sleep(if is_behind {
                    start.elapsed() / 4
                } else {
                    pass.pause
                })
                .await;
            }
            if table == RetentionTable::Outbox && removed.outbox > 0 {
                // The role may lack the privilege. Then the next stored position has the id.
                let _ = self.outbox.store_lowest_id().await;
            }
        }
        refusal.map_or(Ok(Some(removed)), Err)
    }

    /// Whether the table exists. Only the migration for requests is optional.
    pub(crate) async fn has_table(&self, table: RetentionTable) -> Result<bool, Error> {
        if table != RetentionTable::Requests {
            return Ok(true);
        }
        let mut connection = self.outbox.connection().await?;
        let found = self.outbox.inner.store.has_request_table(&mut connection);
        found
            .await
            .map_err(Error::database("looking for the table of requests"))
    }

    async fn remove_finished(&self, request: &RemovalRequest) -> Result<RemovalResult, Error> {
        let _task = self.health.track_task("a step of retention");
        let mut writing = self.outbox.write_connection().await?;
        let result = DB::remove_finished(writing.connection(), &self.outbox.inner.store, request)
            .await
            .map_err(Error::database("deleting finished rows"))?;
        writing.finish().await?;
        Ok(result)
    }
}
