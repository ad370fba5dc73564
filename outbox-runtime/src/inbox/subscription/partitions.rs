//! The partitions of brokers that do not assign them to consumers.
//!
//! Each instance of a service owns about the same number of partitions. To free one, it stops reading it, and gives the
//! messages in progress 5 s to finish (`reader.rs`). If the broker assigns the partitions, the instance leases none.
//!
//! # Frozen instances
//!
//! An instance that was frozen can continue to handle messages that the new owner has received, too. The inbox gives
//! each message one effect. The order is kept, because both instances handle the messages of an aggregate one after
//! another, start with the oldest unfinished one, and continue only after a message is handled or parked.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::lag::{ReaderLag, SubscriptionLag};
use crate::coordination::lease::Lease;
use crate::inbox::context::Context;
use crate::service::{store_read, store_write};
use crate::store::{Error, Signal};

/// Interval of queries for free partitions if other processes can't notify this one.
const POLL: Duration = Duration::from_millis(400);

pub(super) const RENEWING: &str = "renewing the consumer's lease";

/// The partitions that this instance reads.
pub(super) struct Partitions<'a> {
    context: &'a Context,
    lag: &'a SubscriptionLag,
    /// The number of partitions of the broker. 0 if it assigns them to consumers.
    pub(super) all: u16,
    owned: BTreeMap<u16, OwnedPartition>,
    pub(super) next_poll: Instant,
}

/// A partition that this instance reads.
#[derive(Clone)]
pub(crate) struct OwnedPartition {
    pub(crate) partition: u16,
    /// Stops the reading.
    pub(crate) stop: CancellationToken,
    /// Set when all its messages are finished.
    pub(crate) finished: CancellationToken,
    /// It counts from the takeover until the partition is free, also while no reader runs.
    pub(crate) lag: Arc<ReaderLag>,
}

impl<'a> Partitions<'a> {
    pub(super) fn new(context: &'a Context, lag: &'a SubscriptionLag, all: u16) -> Self {
        Self {
            context,
            lag,
            all,
            owned: BTreeMap::new(),
            next_poll: Instant::now(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.owned.len()
    }

    /// Frees the partitions that were stopped and have no messages in progress.
    pub(super) async fn free_finished(&mut self, lease: &Lease) -> Result<(), Error> {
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
        let service = &self.context.service;
        let free = async {
            store_write!(
                service,
                "releasing partitions",
                release_partitions(lease.owner(), &finished)
            )?;
            service.signal_now(Signal::Released).await;
            Ok(())
        };
        lease.in_time(RENEWING, free).await?;
        self.owned
            .retain(|partition, _| !finished.contains(partition));
        debug!(partitions = finished.len(), "released partitions");
        Ok(())
    }

    /// Whether this instance must poll for free partitions.
    pub(super) fn must_poll(&self) -> bool {
        self.owned.len() < usize::from(self.all) && !self.context.service.is_notified()
    }

    /// Whether there are free partitions. Returns `false` if no poll is due.
    pub(super) async fn poll(&mut self, lease: &Lease) -> Result<bool, Error> {
        if !self.must_poll() || self.next_poll > Instant::now() {
            return Ok(false);
        }
        let service = &self.context.service;
        let any_free = async {
            store_read!(
                service,
                "looking for free partitions",
                any_partition_free(self.all)
            )
        };
        let any_free = lease.in_time(RENEWING, any_free).await?;
        self.next_poll = Instant::now() + POLL.min(self.context.options.lease / 12);
        Ok(any_free)
    }

    pub(super) async fn acquire(&self, lease: &Lease, most: usize) -> Result<Vec<u16>, Error> {
        let service = &self.context.service;
        store_write!(
            service,
            "acquiring partitions",
            acquire_partitions(lease.owner(), self.all, most)
        )
    }

    /// Sends the new ones of these partitions to `begin`, and stops reading those above this instance's `share`.
    pub(super) async fn start_reading(
        &mut self,
        partitions: Vec<u16>,
        portion: usize,
        begin: &mpsc::Sender<OwnedPartition>,
    ) {
        for partition in partitions {
            if self.owned.contains_key(&partition) {
                continue;
            }
            let owned = OwnedPartition {
                partition,
                stop: self.context.stop.child_token(),
                finished: CancellationToken::new(),
                lag: Arc::new(self.lag.add_reader()),
            };
            if begin.send(owned.clone()).await.is_ok() {
                self.owned.insert(partition, owned);
            }
        }
        // The highest numbers, because takeovers start with the lowest.
        for owned in self.owned.values().skip(portion) {
            owned.stop.cancel();
        }
    }

    /// Stops reading partitions that belong to another instance now. Their messages get some seconds to finish, and are
    /// then withdrawn. The inbox prevents a second effect.
    pub(super) fn stop_reading(&mut self, is_lost: impl Fn(u16) -> bool) {
        self.owned.retain(|&partition, owned| {
            let lost = is_lost(partition);
            if lost {
                owned.stop.cancel();
            }
            !lost
        });
    }
}
