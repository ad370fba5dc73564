//! The lease of an instance's consumers, and the partitions of brokers that do not assign them to consumers.
//!
//! An instance reads only until its lease expires. It measures this with its monotonic clock, from before it sent the
//! last renewal. On SQLite, a renewal waits for the handlers that hold the write lock, so there is more time for it.
//! With the lease, it reports the list of consumers that it uses (`registration.rs`), and its lag
//! (`subscription_lag.rs`).
//!
//! Each instance of a service owns about the same number of partitions. To free one, it stops reading it and
//! finishes the messages in progress. If the broker assigns partitions to consumers, there are none to lease.
//!
//! # Paused instances
//!
//! An instance that was paused can continue to handle messages that the new owner has received, too. The inbox gives
//! each message one effect. The order is kept, because both instances handle the messages of an aggregate one after
//! another, start with the oldest unfinished one, and continue only after a message is handled or parked.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, sleep_until, timeout};
use tokio_util::sync::CancellationToken;
use tracing::{debug, warn};

use super::consumer::Consumer;
use super::registration::Registration;
use super::subscription_lag::ReaderLag;
use crate::error::error_text;
use crate::lease::{Lease, fair_share};
use crate::store::{Backend, Error, Role, Signal};

/// The health key of the lease.
const LEASE: &str = "the consumer's lease";
/// Interval of queries for free partitions if other processes can't notify this one.
const POLL: Duration = Duration::from_millis(400);
/// The least time for ending the lease at a shutdown.
const MIN_END_TIMEOUT: Duration = Duration::from_secs(1);
const RENEWING: &str = "renewing the consumer's lease";
/// The factor for the duration of a lease without partitions on SQLite. Nothing waits for its end but new handlers.
const SINGLE_WRITER_FACTOR: u32 = 4;

/// The partitions that this instance reads.
pub(super) struct Partitions<'a, DB: Backend> {
    consumer: &'a Consumer<DB>,
    registration: Registration<'a, DB>,
    lease: Lease<DB>,
    duration: Duration,
    /// The number of the list of consumers that the other instances know to be used by this one.
    reported_list: Option<i64>,
    /// The number of partitions of the broker. 0 if it assigns them to consumers.
    all: u16,
    owned: BTreeMap<u16, OwnedPartition>,
    /// When the lease expires, by this machine's monotonic clock.
    lease_until: Instant,
    next_renewal: Instant,
    next_poll: Instant,
    failures: u32,
}

/// A partition that this instance reads.
#[derive(Clone)]
pub(super) struct OwnedPartition {
    pub(super) partition: u16,
    /// Stops the reading.
    pub(super) stop: CancellationToken,
    /// Set when all its messages are finished.
    pub(super) finished: CancellationToken,
    /// It counts from the claim until the partition is free, also while no reader runs.
    pub(super) lag: Arc<ReaderLag>,
}

impl<'a, DB: Backend> Partitions<'a, DB> {
    pub(super) fn new(
        consumer: &'a Consumer<DB>,
        registration: Registration<'a, DB>,
        all: u16,
    ) -> Self {
        let (outbox, now) = (consumer.outbox.clone(), Instant::now());
        let mut duration = consumer.options.lease_duration();
        if DB::SINGLE_WRITER && all == 0 {
            duration *= SINGLE_WRITER_FACTOR;
        }
        let mut lease = Lease::new(outbox, Role::Consumer, duration);
        // Instances with partitions to share don't count this one.
        lease.report.max_shards = (all == 0).then_some(0);
        consumer.lag.set_owner(lease.owner());
        Self {
            consumer,
            registration,
            lease,
            duration,
            reported_list: None,
            all,
            owned: BTreeMap::new(),
            lease_until: now,
            next_renewal: now,
            next_poll: now,
            failures: 0,
        }
    }

    /// Renews the lease until `stop`, and sends claimed partitions to `begin`. `finished` signals that the last message
    /// of a partition is finished.
    pub(super) async fn run(
        &mut self,
        begin: &mpsc::Sender<OwnedPartition>,
        finished: &Notify,
        stop: &CancellationToken,
    ) {
        let signals = &self.consumer.outbox.inner.signals;
        let mut freed = signals.subscribe(Signal::Released);
        let mut consumers = signals.subscribe(Signal::Consumers);
        loop {
            let update = self.update(begin, stop);
            if stop.run_until_cancelled(update).await.is_none() {
                return;
            }
            let mut next = self.next_renewal;
            if self.must_poll() {
                next = next.min(self.next_poll);
            }
            if self.registration.is_reading() {
                next = next.min(self.lease_until.max(Instant::now()));
            }
            tokio::select! {
                biased;
                () = stop.cancelled() => return,
                () = finished.notified() => {}
                Ok(()) = freed.changed(), if self.all > 0 => self.next_renewal = Instant::now(),
                Ok(()) = consumers.changed() => self.next_renewal = Instant::now(),
                () = self.registration.switched() => {
                    self.registration.settle();
                    self.next_renewal = Instant::now();
                }
                () = sleep_until(next) => {}
            }
        }
    }

    /// When the lease expires, by this machine's monotonic clock.
    pub(super) const fn expires_at(&self) -> Instant {
        self.lease_until
    }

    /// Ends the lease at a shutdown.
    pub(super) async fn end_lease(&mut self) {
        // An app keeps a third of the handlers' time for this.
        let limit = MIN_END_TIMEOUT.max(self.consumer.options.shutdown_deadline / 3);
        let limit = limit.min(self.duration / 3);
        let ended = timeout(limit, self.lease.end());
        if !matches!(ended.await, Ok(Ok(()))) {
            warn!("the consumer could not end its lease; other instances wait until it expires");
        }
    }

    async fn update(&mut self, begin: &mpsc::Sender<OwnedPartition>, stop: &CancellationToken) {
        if Instant::now() >= self.lease_until && self.registration.is_reading() {
            warn!(
                partitions = self.owned.len(),
                "the lease expired before it was renewed; reading stops until then"
            );
            self.registration.stop_reading();
            self.stop_reading(|_| true);
            self.next_renewal = Instant::now();
        }
        // A slow database must not delay the end of reading.
        let limit = match self.registration.is_reading() {
            true => self.lease_until.saturating_duration_since(Instant::now()),
            false => Duration::MAX,
        };
        let outbox = &self.consumer.outbox;
        let updated = Box::pin(async {
            self.free_finished().await?;
            self.poll().await?;
            self.renew(begin, stop).await
        });
        let result = outbox.in_time(limit, RENEWING, updated).await;
        let (health, options) = (&self.consumer.health, &self.consumer.options);
        match result {
            Ok(()) => {
                self.failures = 0;
                health.recover(LEASE);
            }
            Err(error) => {
                self.failures = self.failures.saturating_add(1);
                let reason = error_text::of_error(&error);
                warn!(reason, failures = self.failures, "can't renew the lease");
                health.degrade(LEASE, format!("can't renew the consumer's lease: {reason}"));
                // The lease must not expire during a long backoff.
                let wait = options.backoff.delay(self.failures);
                self.next_renewal = Instant::now() + wait.min(options.lease / 6);
                self.next_poll = self.next_renewal;
            }
        }
    }

    /// Frees the partitions that were stopped and have no messages in progress.
    async fn free_finished(&mut self) -> Result<(), Error> {
        let finished = |owned: &&OwnedPartition| owned.finished.is_cancelled();
        let finished: Vec<u16> = self
            .owned
            .values()
            .filter(finished)
            .map(|owned| owned.partition)
            .collect();
        if finished.is_empty() {
            return Ok(());
        }
        let outbox = &self.consumer.outbox;
        let free = async {
            let mut writing = outbox.write_connection().await?;
            DB::release_partitions(
                writing.connection(),
                &outbox.inner.queries,
                self.lease.owner(),
                &finished,
            )
            .await
            .map_err(Error::database("releasing partitions"))?;
            writing.finish().await?;
            outbox.signal_now(Signal::Released).await;
            Ok(())
        };
        self.lease.in_time(RENEWING, free).await?;
        self.owned
            .retain(|partition, _| !finished.contains(partition));
        debug!(partitions = finished.len(), "released partitions");
        Ok(())
    }

    /// Whether this instance must poll for free partitions.
    fn must_poll(&self) -> bool {
        self.owned.len() < usize::from(self.all) && !self.consumer.outbox.is_notified()
    }

    /// Renews the lease early if there are free partitions.
    async fn poll(&mut self) -> Result<(), Error> {
        if !self.must_poll() || self.next_poll > Instant::now() {
            return Ok(());
        }
        let outbox = &self.consumer.outbox;
        let any_free = async {
            let mut connection = outbox.connection().await?;
            DB::any_partition_free(&mut connection, &outbox.inner.queries, self.all)
                .await
                .map_err(Error::database("looking for free partitions"))
        };
        if self.lease.in_time(RENEWING, any_free).await? {
            self.next_renewal = Instant::now();
        }
        self.next_poll = Instant::now() + POLL.min(self.consumer.options.lease / 12);
        Ok(())
    }

    /// Renews the lease if it is due, adopts the current list of consumers, and claims or stops partitions, so that all
    /// instances own about the same number.
    async fn renew(
        &mut self,
        begin: &mpsc::Sender<OwnedPartition>,
        stop: &CancellationToken,
    ) -> Result<(), Error> {
        if self.next_renewal > Instant::now() {
            return Ok(());
        }
        let used = self.registration.used().clone();
        let list = used.number;
        self.lease.used_list = Some(used);
        self.lease.report.published = Some(self.consumer.lag.get());
        let renew = self.lease.renew(&self.consumer.health);
        let renewed = self.lease.in_time(RENEWING, renew).await;
        let (renewed_at, mut renewal) = renewed?;
        if self.reported_list.replace(list) != Some(list) {
            // Instances that are starting wait for it.
            self.consumer.outbox.signal(Signal::Consumers);
        }
        let follow = self.registration.follow(renewal.consumer_list);
        self.lease.in_time(RENEWING, follow).await?;
        let share = fair_share(self.all, &renewal);
        let mut owned = std::mem::take(&mut renewal.partitions);
        if let wanted @ 1.. = share.saturating_sub(owned.len()) {
            let claim = self.claim(wanted);
            owned.extend(self.lease.in_time(RENEWING, claim).await?);
        }
        self.lease_until = renewed_at + self.duration;
        if self.lease_until <= Instant::now() {
            // The steps after the renewal took too long. It is still due.
            return Ok(());
        }
        let latest = renewed_at + self.consumer.options.lease / 3;
        let next_end = renewal.next_end.map(|end| Instant::now() + end);
        self.next_renewal = next_end.map_or(latest, |end| end.min(latest));
        self.registration.start_reading();
        if self.registration.used().number != list {
            self.next_renewal = Instant::now();
        }
        self.stop_reading(|partition| !owned.contains(&partition));
        if self.all > 0 && owned.is_empty() {
            // Other instances have all partitions. This one can still handle requests.
            self.consumer.report_subscribed();
        }
        for partition in owned {
            if self.owned.contains_key(&partition) {
                continue;
            }
            let owned = OwnedPartition {
                partition,
                stop: stop.child_token(),
                finished: CancellationToken::new(),
                lag: Arc::new(self.consumer.lag.add_reader()),
            };
            if begin.send(owned.clone()).await.is_ok() {
                self.owned.insert(partition, owned);
            }
        }
        // The highest numbers, because claims start with the lowest.
        for owned in self.owned.values().skip(share) {
            owned.stop.cancel();
        }
        Ok(())
    }

    async fn claim(&self, most: usize) -> Result<Vec<u16>, Error> {
        let outbox = &self.consumer.outbox;
        let mut writing = outbox.write_connection().await?;
        let claimed = DB::claim_partitions(
            writing.connection(),
            &outbox.inner.queries,
            self.lease.owner(),
            self.all,
            most,
        )
        .await
        .map_err(Error::database("claiming partitions"))?;
        writing.finish().await?;
        Ok(claimed)
    }

    /// Stops reading partitions that belong to another instance now. Their messages in progress are finished; the inbox
    /// prevents a second effect.
    fn stop_reading(&mut self, is_lost: impl Fn(u16) -> bool) {
        self.owned.retain(|&partition, owned| {
            let lost = is_lost(partition);
            if lost {
                owned.stop.cancel();
            }
            !lost
        });
    }
}
