//! The lease of an instance's consumers.
//!
//! An instance reads only until its lease expires. It measures this with its monotonic clock, from before it sent the
//! last renewal. On SQLite, a renewal waits for the handlers that hold the write lock, so there is more time for it.
//! With the lease, it reports the list of consumers that it uses (`registration.rs`), its lag (`lag.rs`), and
//! the pauses that it confirms (`inbox/pause_gates.rs`).

use std::time::Duration;

use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, sleep_until, timeout};
use tracing::{Level, warn};
use uuid::Uuid;

use super::lag::SubscriptionLag;
use super::partitions::{OwnedPartition, Partitions, RENEWING};
use super::reader::report_subscribed;
use super::registration::Registration;
use crate::coordination::lease::{Lease, fair_portion};
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::service::store_write;
use crate::store::{Error, HandlerRow, Role, Signal};

/// The health key of the lease.
const LEASE: &str = "the consumer's lease";
/// The least time for ending the lease at a shutdown.
const MIN_END_TIMEOUT: Duration = Duration::from_secs(1);
/// The factor for the duration of a lease without partitions on SQLite. Nothing waits for its end but new handlers.
const SINGLE_WRITER_FACTOR: u32 = 4;

/// Renews the lease, and starts and stops the reading with it.
pub(crate) struct InstanceLease<'a> {
    context: &'a Context,
    lag: &'a SubscriptionLag,
    registration: Registration<'a>,
    lease: Lease,
    duration: Duration,
    /// The number of the list of consumers that the other instances know to be used by this one.
    reported_list: Option<i64>,
    partitions: Partitions<'a>,
    /// When the lease expires, by this machine's monotonic clock.
    lease_until: Instant,
    next_renewal: Instant,
    failures: u32,
}

impl<'a> InstanceLease<'a> {
    /// `all` is the number of partitions to share, or 0 if the broker assigns them.
    pub(crate) fn new(
        context: &'a Context,
        lag: &'a SubscriptionLag,
        registration: Registration<'a>,
        all: u16,
    ) -> Self {
        let service = context.service.clone();
        let now = Instant::now();
        let mut duration = context.options.lease_duration();
        if service.database.has_single_writer && all == 0 {
            duration *= SINGLE_WRITER_FACTOR;
        }
        let mut lease = Lease::new(service, Role::Consumer, duration);
        // Instances with partitions to share don't count this one.
        lease.report.max_shards = (all == 0).then_some(0);
        lag.set_owner(lease.owner());
        Self {
            context,
            lag,
            registration,
            lease,
            duration,
            reported_list: None,
            partitions: Partitions::new(context, lag, all),
            lease_until: now,
            next_renewal: now,
            failures: 0,
        }
    }

    /// Renews the lease until the consumer stops, and sends acquired partitions to `begin`. `finished` signals that the
    /// last message of a partition is finished.
    pub(crate) async fn run(&mut self, begin: &mpsc::Sender<OwnedPartition>, finished: &Notify) {
        let stop = &self.context.stop;
        let signals = &self.context.service.signals;
        let mut freed = signals.subscribe(Signal::Released);
        let mut consumers = signals.subscribe(Signal::Consumers);
        loop {
            let update = self.update(begin);
            if stop.run_until_cancelled(update).await.is_none() {
                return;
            }
            let mut next = self.next_renewal;
            if self.partitions.must_poll() {
                next = next.min(self.partitions.next_poll);
            }
            if self.registration.is_reading() {
                next = next.min(self.lease_until.max(Instant::now()));
            }
            tokio::select! {
                biased;
                () = stop.cancelled() => return,
                () = finished.notified() => {}
                Ok(()) = freed.changed(), if self.partitions.all > 0 => self.next_renewal = Instant::now(),
                Ok(()) = consumers.changed() => self.next_renewal = Instant::now(),
                () = self.context.gates.stopped() => self.next_renewal = Instant::now(),
                () = self.registration.switched() => {
                    self.registration.settle();
                    self.next_renewal = Instant::now();
                }
                () = sleep_until(next) => {}
            }
        }
    }

    /// When the lease expires, by this machine's monotonic clock.
    pub(crate) const fn expires_at(&self) -> Instant {
        self.lease_until
    }

    /// Ends the lease at a shutdown.
    pub(crate) async fn end(&mut self) {
        // An app keeps a third of the handlers' time for this.
        let limit = MIN_END_TIMEOUT.max(self.context.options.shutdown_deadline / 3);
        let limit = limit.min(self.duration / 3);
        let ended = timeout(limit, self.lease.end());
        if !matches!(ended.await, Ok(Ok(()))) {
            warn!("the consumer could not end its lease; other instances wait until it expires");
        }
    }

    async fn update(&mut self, begin: &mpsc::Sender<OwnedPartition>) {
        if Instant::now() >= self.lease_until && self.registration.is_reading() {
            warn!(
                partitions = self.partitions.len(),
                "the lease expired before it was renewed; reading continues after the next renewal"
            );
            self.registration.stop_reading();
            self.partitions.stop_reading(|_| true);
            self.next_renewal = Instant::now();
        }
        // A slow database must not delay the end of reading.
        let limit = match self.registration.is_reading() {
            true => self.lease_until.saturating_duration_since(Instant::now()),
            false => Duration::MAX,
        };
        let service = &self.context.service;
        let updated = Box::pin(async {
            self.partitions.free_finished(&self.lease).await?;
            if self.partitions.poll(&self.lease).await? {
                self.next_renewal = Instant::now();
            }
            self.renew(begin).await
        });
        let result = service.in_time(limit, RENEWING, updated).await;
        let health = &self.context.health;
        let options = &self.context.options;
        match result {
            Ok(()) => {
                self.failures = 0;
                health.recover(LEASE);
            }
            Err(error) => {
                self.failures = self.failures.saturating_add(1);
                let reason = error_text::of_error(&error);
                health.degrade(LEASE, format!("can't renew the consumer's lease: {reason}"));
                // The lease must not expire during a long backoff.
                let wait = options.backoff.delay(self.failures);
                self.next_renewal = Instant::now() + wait.min(options.lease / 6);
                self.partitions.next_poll = self.next_renewal;
            }
        }
    }

    /// Renews the lease if it is due, adopts the current list of consumers, and acquires or stops partitions, so that all
    /// instances own about the same number.
    async fn renew(&mut self, begin: &mpsc::Sender<OwnedPartition>) -> Result<(), Error> {
        if self.next_renewal > Instant::now() {
            return Ok(());
        }
        if !self.registration.is_reading() {
            // While it had no lease, another instance may have deleted the rows.
            let store = store_handlers(self.context, self.lease.owner());
            self.lease.in_time(RENEWING, store).await?;
        }
        let mut used = self.registration.used().clone();
        let list = used.number;
        let marks = self.context.gates.marks();
        used.handlers.extend(&marks);
        self.lease.used_list = Some(used);
        self.lease.report.published = Some(self.lag.get());
        let renew = self.lease.renew(&self.context.health);
        let renewed = self.lease.in_time(RENEWING, renew).await;
        let (renewed_at, mut renewal) = renewed?;
        if self.reported_list.replace(list) != Some(list) {
            // Instances that are starting wait for it.
            self.context.service.signal(Signal::Consumers);
        }
        let follow = self.registration.follow(renewal.consumer_list);
        self.lease.in_time(RENEWING, follow).await?;
        let portion = fair_portion(self.partitions.all, &renewal);
        let mut owned = std::mem::take(&mut renewal.partitions);
        if let wanted @ 1.. = portion.saturating_sub(owned.len()) {
            let acquiring = self.partitions.acquire(&self.lease, wanted);
            owned.extend(self.lease.in_time(RENEWING, acquiring).await?);
        }
        self.lease.log_wait(
            portion.saturating_sub(owned.len()),
            "partitions",
            renewal.next_end,
        );
        self.lease_until = renewed_at + self.duration;
        if self.lease_until <= Instant::now() {
            // The steps after the renewal took too long. It is still due.
            return Ok(());
        }
        let latest = renewed_at + self.context.options.lease / 3;
        let next_end = renewal.next_end.map(|end| Instant::now() + end);
        self.next_renewal = next_end.map_or(latest, |end| end.min(latest));
        self.registration.start_reading();
        if self.registration.used().number != list || self.context.gates.marks() != marks {
            self.next_renewal = Instant::now();
        }
        self.partitions
            .stop_reading(|partition| !owned.contains(&partition));
        if self.partitions.all > 0 && owned.is_empty() {
            // Other instances have all partitions. This one can still handle requests.
            report_subscribed(&self.context.health);
        }
        self.partitions.start_reading(owned, portion, begin).await;
        Ok(())
    }
}

/// Stores which jobs this instance allows to cancel or to stop. Without that, those actions are refused beside it.
async fn store_handlers(context: &Context, instance: Uuid) -> Result<(), Error> {
    const STORING: &str = "storing which jobs can be cancelled";
    let rows = Vec::from_iter(context.handlers.registrations().map(|one| HandlerRow {
        consumer: one.consumer,
        event_type: one.event_type,
        call: one.after.map(|call| call.name),
        may_repeat: one.has_repeatable_call(),
        can_cancel: one.can_cancel(),
    }));
    match store_write!(context.service, STORING, store_handlers(instance, &rows)) {
        // Consumers must also run without a privilege on this table.
        Err(error) if error.lacks_privilege() => {
            let text = error_text::of_error(&error);
            context.health.log(Level::WARN, STORING, text);
            Ok(())
        }
        stored => stored,
    }
}
