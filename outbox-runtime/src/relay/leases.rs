use std::time::Duration;

use futures_util::future::OptionFuture;
use tokio::sync::watch;
use tokio::time::Instant;

use super::context::Context;
use super::shard_limit::{Acceptance, ShardLimit};
use super::source::in_process::{Plan, Subscribers, UPDATING};
use crate::coordination::broker::{BrokerRecord, COMPARING};
use crate::coordination::lease::{Lease, fair_portion};
use crate::domain::{SHARDS, Shard};
use crate::health::HealthReason;
use crate::log_reader::{PeriodicTask, Shards};
use crate::service::{store_read, store_write};
use crate::store::{Error, Renewal, ShardLease, ShardSet, Signal, UsedList};
use crate::telemetry::metrics::{LEASE_CHANGES, LEASED_SHARDS};

/// Interval of queries for released shards if other processes can't notify this one.
const POLL: Duration = Duration::from_millis(400);

/// The health key of the limit on the shards.
const LIMIT: &str = "the relay's limit on its shards";

/// The lease of this relay, which gives it a part of the shards.
#[derive(Debug)]
pub(super) struct Leases {
    lease: Lease,
    limit: ShardLimit,
    /// When the lease expires, by this machine's monotonic clock. Until then, no other relay can
    /// own its shards.
    until: watch::Sender<Instant>,
    pub(super) renewal: PeriodicTask,
    poll: PeriodicTask,
    /// Signals that another instance released shards.
    released: watch::Receiver<u64>,
    /// `None` unless the broker is in this process.
    subscribers: Option<Subscribers>,
    broker: Option<BrokerRecord>,
    pub(super) plan: Plan,
}

/// The changes after a renewal.
#[derive(Debug)]
pub(super) struct LeaseChanges {
    /// Shards that belong to other relays now.
    pub(super) lost: ShardSet,
    /// Shards that this relay did not have before.
    pub(super) new: Vec<ShardLease>,
    /// The number of shards to keep, so that all relays own about the same number.
    pub(super) portion: usize,
    /// From when the duration of the lease counts.
    renewed_at: Instant,
    next_end: Option<Duration>,
}

impl Leases {
    pub(super) fn new(context: &Context, lease: Lease, subscribers: Option<Subscribers>) -> Self {
        let now = Instant::now();
        Self {
            lease,
            limit: ShardLimit::new(now),
            until: watch::Sender::new(now),
            renewal: PeriodicTask::new("the relay can't renew its lease", now),
            poll: PeriodicTask::new("the relay can't look for free shards", now),
            broker: context.broker.map(BrokerRecord::new),
            released: context.service.signals.subscribe(Signal::Released),
            subscribers,
            plan: Plan::default(),
        }
    }

    /// Waits until the share of this relay may have changed.
    pub(super) async fn changed(&mut self) {
        let groups = OptionFuture::from(self.subscribers.as_mut().map(Subscribers::changed));
        // The relay keeps the sender alive.
        tokio::select! {
            _ = self.released.changed() => {}
            Some(()) = groups => {}
        }
    }

    pub(super) fn until(&self) -> watch::Receiver<Instant> {
        self.until.subscribe()
    }

    pub(super) fn is_valid(&self) -> bool {
        Instant::now() < *self.until.borrow()
    }

    /// When the next renewal or the next query for free shards is due.
    pub(super) fn due(&self, context: &Context, shards: &Shards) -> Instant {
        match !self.plan.stands_by && must_poll(context, shards) {
            true => self.renewal.due().min(self.poll.due()),
            false => self.renewal.due(),
        }
    }

    /// Whether this relay owns at most one shard, because only others can publish.
    pub(super) fn is_limited(&self) -> bool {
        self.limit.max_shards().is_some()
    }

    /// Whether the renewal is due. Free shards make it due.
    pub(super) async fn is_due(&mut self, context: &Context, shards: &Shards) -> bool {
        if self.poll.is_due() && !self.plan.stands_by && must_poll(context, shards) {
            self.query_free_shards(context).await;
        }
        self.renewal.is_due()
    }

    /// Renews the lease, and acquires free shards.
    pub(super) async fn renew(
        &mut self,
        context: &Context,
        shards: &Shards,
        acceptance: Acceptance,
    ) -> Option<LeaseChanges> {
        let start = Instant::now();
        let renewed = self.renew_and_acquire(context, shards, acceptance, start);
        match renewed.await {
            Ok(changes) => Some(changes),
            Err(error) => {
                self.failed(context, &error, start);
                None
            }
        }
    }

    async fn renew_and_acquire(
        &mut self,
        context: &Context,
        shards: &Shards,
        acceptance: Acceptance,
        start: Instant,
    ) -> Result<LeaseChanges, Error> {
        let lease = context.options.lease;
        self.lease.report = self.limit.report(acceptance, lease, start);
        let has_new_plan = self.update_plan(context).await?;
        let (renewed_at, renewal) = self.renew_lease(context, shards).await?;
        if has_new_plan {
            // The shares of the others depend on it.
            context.service.signal(Signal::Released);
        }
        // This is the limit that the others know. So they acquire the shards that this relay releases.
        let portion = match self.lease.report.max_shards {
            Some(most) => usize::from(most),
            None => fair_portion(SHARDS, &renewal),
        };
        let is_changed = self.update_limit(context, acceptance, &renewal);
        let acquiring = self.acquire_portion(context, shards, renewal, portion, renewed_at);
        let mut changes = acquiring.await?;
        if is_changed {
            // Report it at once.
            changes.next_end = Some(Duration::ZERO);
        } else if self.plan.waits_for_others {
            changes.next_end = Some(POLL);
        }
        Ok(changes)
    }

    /// Follows the service's broker, and the groups of an in-process one. Returns whether this relay has other groups or
    /// another role.
    async fn update_plan(&mut self, context: &Context) -> Result<bool, Error> {
        let mut plan = Plan::default();
        if let Some(broker) = &mut self.broker {
            let allows = Box::pin(broker.allows_relay(&context.service, &context.health));
            plan.stands_by = !self.lease.in_time(COMPARING, allows).await?;
        }
        if let Some(subscribers) = self.subscribers.as_mut().filter(|_| !plan.stands_by) {
            let update = Box::pin(subscribers.update(context));
            plan = self.lease.in_time(UPDATING, update).await?;
        }
        let is_new = plan.serves != self.plan.serves || plan.stands_by != self.plan.stands_by;
        if plan.stands_by {
            self.lease.report.max_shards = Some(0);
        }
        self.lease.used_list = self.subscribers.as_ref().map(|_| UsedList {
            number: 0,
            handlers: plan.serves.clone(),
        });
        self.plan = plan;
        Ok(is_new)
    }

    /// Returns whether the limit has changed.
    fn update_limit(
        &mut self,
        context: &Context,
        acceptance: Acceptance,
        renewal: &Renewal,
    ) -> bool {
        let before = self.limit.max_shards();
        let lease = context.options.lease;
        self.limit
            .update(acceptance, renewal, lease, Instant::now());
        let after = self.limit.max_shards();
        if before.is_none() && after.is_some() {
            let text = "the broker accepts messages of other relays, but not of this one; this relay releases its \
                        shards and tries one at a time";
            context.health.degrade(LIMIT, text);
        } else if before.is_some() && after.is_none() {
            context.health.recover(LIMIT);
        }
        before != after
    }

    /// Records whether the relay could start with the new shards, and plans the next renewal.
    pub(super) fn finish(
        &mut self,
        context: &Context,
        changes: &LeaseChanges,
        result: Result<(), Error>,
    ) {
        if let Err(error) = result {
            return self.failed(context, &error, changes.renewed_at);
        }
        let latest = changes.renewed_at + context.options.lease / 3;
        let next_end = changes.next_end.map(|end| Instant::now() + end);
        let next = next_end.map_or(latest, |end| end.min(latest));
        self.renewal.succeeded(next, context);
        self.poll.succeeded(next_poll(context), context);
    }

    fn failed(&mut self, context: &Context, error: &Error, start: Instant) {
        self.renewal.failed(error, context);
        // The lease must not expire during a long backoff.
        self.renewal.run_by(start + context.options.lease / 3);
    }

    /// Renews the lease. If it had already ended, counts the shards that no other relay has acquired since.
    async fn renew_lease(
        &self,
        context: &Context,
        shards: &Shards,
    ) -> Result<(Instant, Renewal), Error> {
        let renew = self.lease.renew(&context.health);
        let renewed = self.lease.in_time("renewing the relay's lease", renew);
        let (renewed_at, renewal) = renewed.await?;
        let until = renewed_at + context.options.lease_duration();
        let ended = self.until.send_replace(until);
        if ended < Instant::now() {
            let kept = shards.len() - shards.lost(&renewal.shards).len();
            let metrics = context.service.metrics();
            metrics.add(&LEASE_CHANGES, &[("change", "renewed_late")], kept as u64);
        }
        Ok((renewed_at, renewal))
    }

    /// Acquires free shards up to this relay's share, unless it has lost shards. Returns all changes since the last renewal.
    async fn acquire_portion(
        &self,
        context: &Context,
        shards: &Shards,
        renewal: Renewal,
        portion: usize,
        renewed_at: Instant,
    ) -> Result<LeaseChanges, Error> {
        let lost = shards.lost(&renewal.shards);
        // Includes shards whose takeover succeeded although its answer was lost.
        let mut new = renewal.shards;
        let mut next_end = renewal.next_end;
        if !lost.is_empty() {
            // Acquires nothing now: if the takeover failed, the caller would not learn about the lost shards and would
            // continue to publish from them. The next renewal follows at once and acquires others.
            next_end = Some(Duration::ZERO);
        } else if let wanted @ 1.. = portion.saturating_sub(new.len()) {
            let acquiring = self.acquire(context, wanted);
            new.extend(self.lease.in_time("acquiring shards", acquiring).await?);
            // A relay that stands by does not count, and may still be releasing its shards.
            let others = renewal.others.max(usize::from(next_end.is_some()));
            check_shards_exist(context, new.len(), others);
        }
        if lost.is_empty() {
            self.lease
                .log_wait(portion.saturating_sub(new.len()), "shards", next_end);
        }
        new.retain(|lease| shards.epoch(lease.shard) != Some(lease.epoch));
        Ok(LeaseChanges {
            lost,
            new,
            portion,
            renewed_at,
            next_end,
        })
    }

    async fn acquire(&self, context: &Context, most: usize) -> Result<Vec<ShardLease>, Error> {
        store_write!(
            context.service,
            "acquiring shards",
            acquire_shards(context.instance, most)
        )
    }

    /// Renews the lease early if there are free shards.
    async fn query_free_shards(&mut self, context: &Context) {
        const LOOKING: &str = "looking for free shards";
        let look = async { store_read!(context.service, LOOKING, any_shard_free()) };
        match context.in_time(LOOKING, look).await {
            Ok(any) => {
                if any {
                    self.renewal.run_now();
                }
                self.poll.succeeded(next_poll(context), context);
            }
            Err(error) => self.poll.failed(&error, context),
        }
    }

    /// Releases shards that this relay owns in these epochs. Their positions must be stored.
    pub(super) async fn release(
        &self,
        context: &Context,
        shards: &[(Shard, i64)],
    ) -> Result<(), Error> {
        const RELEASING: &str = "releasing shards";
        let release = async {
            store_write!(
                context.service,
                RELEASING,
                release_shards(context.instance, shards)
            )?;
            context.service.signal_now(Signal::Released).await;
            Ok(())
        };
        self.lease.in_time(RELEASING, release).await?;
        tracing::debug!(shards = shards.len(), "released shards");
        let metrics = context.service.metrics();
        let released = shards.len() as u64;
        metrics.add(&LEASE_CHANGES, &[("change", "released")], released);
        Ok(())
    }

    /// Ends the lease, which releases all shards.
    pub(super) async fn end(&self, context: &Context, shards: &Shards) -> Result<(), Error> {
        self.lease.end().await?;
        let metrics = context.service.metrics();
        let released = shards.len() as u64;
        metrics.add(&LEASE_CHANGES, &[("change", "released")], released);
        metrics.set(&LEASED_SHARDS, &[], 0.0);
        Ok(())
    }
}

fn next_poll(context: &Context) -> Instant {
    Instant::now() + POLL.min(context.options.lease / 12)
}

/// Whether this relay must poll for free shards, because other instances can release them without a signal.
fn must_poll(context: &Context, shards: &Shards) -> bool {
    shards.len() < usize::from(SHARDS) && !context.service.is_notified()
}

/// Without the rows of its shards, no relay would read the outbox.
fn check_shards_exist(context: &Context, owned: usize, others: usize) {
    const SHARDS_MISSING: &str = "the relay's shards";
    if owned == 0 && others == 0 {
        let problem = "no shard is free although no other relay runs";
        let remedy = "check that the table outbox_shard has 64 rows (0 to 63)";
        context
            .health
            .degrade(SHARDS_MISSING, HealthReason::new(problem, remedy));
    } else {
        context.health.recover(SHARDS_MISSING);
    }
}
