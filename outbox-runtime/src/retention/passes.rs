use std::sync::Mutex;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

use super::ages::Ages;
use super::keys::KeyPass;
use super::options::{CHUNK, Keep, Removed, Retention};
use crate::coordination::lease::Lease;
use crate::health::HealthHandle;
use crate::lock::lock;
use crate::policy::backoff::Backoff;
use crate::service::{Service, store_read, store_write};
use crate::store::{Error, KeyRule, RemovalRequest, RemovalResult, RetentionTable, Role};
use crate::task::{Runner, Task};
use crate::telemetry::metrics::REMOVED;

/// Duration of the lease. Each step renews it, and it ends with the pass. After a crash, other instances wait until it
/// expires.
const LEASE: Duration = Duration::from_secs(60);
/// Maximum time between the start and the first pass. Until then, the broker redelivers messages that were not
/// acknowledged before the last shutdown. Their inbox keys must still exist, regardless of their age.
const FIRST_PASS: Duration = Duration::from_secs(60);
/// Maximum time until a failed pass is retried.
const RETRY: Duration = Duration::from_secs(10);
/// The interval at which a pass checks that the positions are true.
const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// The number of steps on a table after which retention counts as behind.
const GENTLE_STEPS: u32 = 10;

/// A [`Cleaner`](super::Cleaner) without the type of its database.
#[derive(Debug)]
pub(crate) struct CleanerPart {
    pub(crate) service: Service,
    pub(crate) retention: Retention,
    pub(crate) health: HealthHandle,
    pub(crate) ages: Ages,
    lease: Lease,
    /// The retention and the warning that were logged last.
    logged: Mutex<(String, Option<String>)>,
}

impl CleanerPart {
    pub(crate) fn new(service: Service, retention: Retention) -> Self {
        Self {
            lease: Lease::new(service.clone(), Role::Retention, LEASE),
            service,
            retention,
            health: HealthHandle::new(),
            ages: Ages::Own,
            logged: Mutex::default(),
        }
    }

    /// Runs passes until `stop` is cancelled. Each program would compile an `async fn` or an inlined one again.
    #[inline(never)]
    pub(crate) fn run(&self, stop: CancellationToken) -> BoxFuture<'_, ()> {
        let retry = self.retention.pass.interval.min(RETRY);
        let runner = Runner::new(
            &self.service,
            &self.health,
            stop,
            Backoff::new(retry, retry),
        );
        Box::pin(async move {
            let mut task = self;
            tokio::select! {
                () = runner.run(&mut task) => {}
                () = self.health.log_summaries() => {}
            }
        })
    }

    /// Reads which retention applies, and logs a change.
    pub(crate) async fn current(&self) -> Result<Retention, Error> {
        // The role of a cleaner, or of an app that removes nothing, can be limited to other tables.
        let needs_stored = self.ages != Ages::Own && self.retention.tables().next().is_some();
        let stored = match self.service.declared_retentions().await {
            Err(error) if !needs_stored && error.lacks_privilege() => Vec::new(),
            stored => stored?,
        };
        let (retention, warning) = self.ages.decide(&self.retention, &stored);
        let text = match retention.tables().next() {
            Some(_) => format!("retention: keeping {retention}"),
            None => "retention is off: keeping all rows".to_owned(),
        };
        let mut logged = lock(&self.logged);
        if logged.0 != text && self.ages != Ages::Own {
            tracing::info!("{text}");
        }
        if let Some(new) = warning.as_ref().filter(|_| warning != logged.1) {
            tracing::warn!("{new}");
        }
        *logged = (text, warning);
        Ok(retention)
    }

    /// The first step on each table, with the rule for the inbox. With two lifetimes of keys, the inbox is passed twice.
    async fn first_steps(
        &self,
        retention: &Retention,
    ) -> Result<Vec<(RemovalRequest, Option<KeyRule>)>, Error> {
        let mut steps = Vec::new();
        let rule = |spared| KeyRule {
            spared,
            keep_keys_without_message_id: retention.keep_keys_without_message_id,
        };
        for (table, keep) in retention.tables() {
            let step = |keep: Keep| RemovalRequest {
                table,
                age: keep.age,
                floor: i64::from(keep.floor),
                chunk: i64::from(self.retention.pass.chunk),
                after: 0,
                archive: retention.archive,
            };
            match (table, retention.long_lifetime()) {
                (RetentionTable::Inbox, Some(long)) => {
                    let spared = self.spared_consumers(retention).await?;
                    steps.push((step(keep), Some(rule(spared))));
                    steps.push((step(long), Some(rule(Vec::new()))));
                }
                (RetentionTable::Inbox, None) => steps.push((step(keep), Some(rule(Vec::new())))),
                _ => steps.push((step(keep), None)),
            }
        }
        Ok(steps)
    }

    /// The stored names of the consumers with the longer lifetime.
    async fn spared_consumers(&self, retention: &Retention) -> Result<Vec<String>, Error> {
        let failed = || Error::database("finding the consumers of `inbox_of`");
        let mut connection = self.service.connection().await?;
        let list = self.service.store.consumer_list(&mut *connection).await;
        let list = list.map_err(failed())?;
        // An app has checked its names at startup.
        if self.ages == Ages::Own && list.group.is_some() {
            let mut own = self.retention.long_consumers();
            if let Some(name) = own.find(|name| !list.knows(list.names.stored(name))) {
                let text =
                    format!("unknown consumer {name:?}; use a name from `outbox consumers list`");
                return Err(failed()(sqlx::Error::InvalidArgument(text)));
            }
        }
        let names = retention.long_consumers();
        Ok(names.map(|one| list.names.stored(one).to_owned()).collect())
    }

    /// Deletes all finished rows. Returns `None` if an older instance is responsible.
    pub(crate) async fn clean(
        &self,
        leased: bool,
        progress: &mut (dyn FnMut(u64) + Send),
    ) -> Result<Option<Removed>, Error> {
        let mut removed = Removed::default();
        let mut refusal = None;
        let pass = self.retention.pass;
        let retention = self.current().await?;
        if !self.close_jobs(&retention, leased).await? {
            return Ok(None);
        }
        for (mut request, rule) in self.first_steps(&retention).await? {
            let table = request.table;
            let mut next_check = Instant::now();
            let mut has_removed = false;
            let mut keys = match rule {
                Some(rule) => Some(KeyPass::begin(&self.service, rule, &request).await?),
                None => None,
            };
            for step in 1_u32.. {
                if leased && self.lease.renew(&self.health).await?.1.older > 0 {
                    return Ok(None);
                }
                if table == RetentionTable::Outbox && next_check <= Instant::now() {
                    match self.service.require_true_positions().await {
                        Err(error @ Error::DoubtfulPositions { .. }) => {
                            refusal = Some(error);
                            break;
                        }
                        result => result?,
                    }
                    next_check = Instant::now() + CHECK_INTERVAL;
                }
                let start = Instant::now();
                let result = self.remove_finished(&request, keys.as_mut()).await?;
                removed.add(table, result.removed);
                has_removed |= result.removed > 0;
                progress(result.removed);
                let metrics = self.service.metrics();
                metrics.add(&REMOVED, &[("table", table.name())], result.removed);
                if !result.more {
                    break;
                }
                request.after = result.up_to;
                let is_behind = pass.catches_up && step >= GENTLE_STEPS;
                // On SQLite, all writers wait for the step.
                if is_behind && !self.service.database.has_single_writer {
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
                let _ = self.service.store_lowest_id().await;
            }
            if let Some(keys) = keys.filter(|_| removed.inbox > 0) {
                keys.finish(&request).await;
            }
            if table == RetentionTable::Calls && has_removed {
                // The role may lack the privilege. Such rows count for no limit.
                let _ = store_write!(self.service, "removing places", remove_old_places());
            }
            if table == RetentionTable::Discarded && removed.discarded > 0 {
                // The role may lack the privilege. Nothing reads these rows.
                let _ = store_write!(self.service, "removing failures", remove_failures());
            }
        }
        if let Some(keep) = retention.contents() {
            self.remove_contents(keep.age, leased).await?;
        }
        refusal.map_or(Ok(Some(removed)), Err)
    }

    /// Stores the outcomes of enqueued jobs before their keys are removed, and removes the jobs as their calls. Returns `false`
    /// if an older instance is responsible.
    async fn close_jobs(&self, retention: &Retention, leased: bool) -> Result<bool, Error> {
        let calls = retention
            .tables()
            .find(|one| one.0 == RetentionTable::Calls);
        let age = calls.map(|(_, keep)| keep.age);
        let mut after = Uuid::nil();
        loop {
            if leased && self.lease.renew(&self.health).await?.1.older > 0 {
                return Ok(false);
            }
            let task = self.health.track_task("a step of retention");
            after = match self.service.close_jobs(after, age).await {
                Ok(Some(after)) => after,
                // The role of a cleaner can be limited to other tables.
                Err(error) if !error.lacks_privilege() => return Err(error),
                _ => return Ok(true),
            };
            drop(task);
            sleep(self.retention.pass.pause).await;
        }
    }

    /// Removes the payloads and errors of the discarded messages whose events are older than `age`.
    async fn remove_contents(&self, age: Duration, leased: bool) -> Result<(), Error> {
        const REMOVING: &str = "removing the payloads of discarded messages";
        let pass = self.retention.pass;
        let mut after = 0;
        loop {
            let task = self.health.track_task("a step of retention");
            let ids = match store_read!(
                self.service,
                REMOVING,
                expired_contents(age, after, pass.chunk)
            ) {
                // The role of a cleaner can be limited to other tables.
                Err(error) if self.ages == Ages::Own && error.lacks_privilege() => return Ok(()),
                ids => ids?,
            };
            let Some(&last) = ids.last() else {
                return Ok(());
            };
            if leased && self.lease.renew(&self.health).await?.1.older > 0 {
                return Ok(());
            }
            store_write!(self.service, REMOVING, remove_contents(&ids))?;
            after = last;
            drop(task);
            sleep(pass.pause).await;
        }
    }

    async fn remove_finished(
        &self,
        request: &RemovalRequest,
        keys: Option<&mut KeyPass<'_>>,
    ) -> Result<RemovalResult, Error> {
        let _task = self.health.track_task("a step of retention");
        match keys {
            Some(keys) => keys.step(request).await,
            None => store_write!(
                self.service,
                "deleting finished rows",
                remove_finished(request)
            ),
        }
    }
}

#[async_trait]
impl Task for &CleanerPart {
    fn name(&self) -> &'static str {
        "retention"
    }

    async fn begin(&mut self) {
        sleep(self.retention.pass.interval.min(FIRST_PASS)).await;
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let removed = self.clean(true, &mut |_| ()).await?;
        self.drain().await;
        if let Some(removed) = removed.filter(|removed| *removed != Removed::default()) {
            tracing::debug!(?removed, "deleted or archived finished rows");
        }
        Ok(self.retention.pass.interval)
    }

    async fn drain(&mut self) {
        // If this fails, the lease expires.
        let _ = self.lease.end().await;
    }
}
