//! The relay: publishes committed events from the outbox to the broker.
//!
//! An [`App`](crate::App) runs the relay. Start with [`RelayOptions`].
//!
//! It publishes every committed event at least once, and the events of an aggregate in the order of their commits. This
//! holds across crashes, broker outages and several relays.
//!
//! # The steps of an event
//!
//! The loop in `engine.rs` connects the parts. Each part owns its state:
//!
//! 1. `log_reader/` reads new rows of the outbox, and has them as unfinished until they are published or parked.
//! 2. `engine.rs` distributes them to *lanes* (`publishing/lanes.rs`), one queue for each aggregate.
//! 3. `publishing/` calls the publisher with messages of many lanes, and never twice at a time for the same lane.
//!    `publishing/call.rs` is a single call.
//! 4. `positions.rs` stores how far each shard is published: up to its first unfinished event.
//!
//! `leases.rs` shares the shards among relays, and `parking.rs` stores and retries messages that can't be
//! published. `source/` decides whether the relay publishes the rows that it reads, or Debezium does, or
//! consumers read them from the outbox (`source/database.rs`).
//! `wal.rs` wakes the reader when the write-ahead log has a commit of another writer. `source/in_process.rs` stores who
//! must get the events from an in-process broker.
//!
//! `backlog.rs` and `scheduling.rs` run beside the loop, so a slow statement of theirs delays no committed event.
//!
//! # Several relays
//!
//! The outbox has 64 shards. Each relay owns about the same number of them while it renews its
//! lease. After a crash, another relay removes the expired lease, which frees the shards.
//!
//! A relay calls the publisher only while its lease is valid, and a call is cancelled when the
//! lease expires. The relay measures this with its own monotonic clock, from before it sent the
//! last renewal. Only the owner of a shard can change its position, in the epoch of its takeover. So a
//! relay that was frozen changes nothing.
//!
//! # Why no event is skipped or out of order
//!
//! On PostgreSQL, a row with a lower id can become visible after one with a higher id. No position passes a missing id
//! until its row was read, or until all transactions that could write it have ended. No timeout decides that. Each read
//! also checks that the database is still the one that was read. `log_reader/mod.rs` has the proof.
//!
//! The events of an aggregate are read in the order of their commits. Then they wait in the queue of their lane, and only
//! one call at a time takes events of a lane.
//!
//! # When the broker fails
//!
//! While the broker accepts nothing, the relay retries the messages in memory with backoff and jitter. It continues to
//! read, because the broker may accept later messages, up to five times [`RelayOptions::max_held`]. After
//! [`RelayOptions::circuit_breaker`] consecutive failed calls, it makes only one call at a time: immediately for new
//! messages, and with growing pauses for retries. This ends when the broker accepts a message. Order and parking stay the
//! same.
//!
//! If another relay has published since this one last did, only this one can't reach the broker. Then it releases its
//! shards, and tries one at a time until the broker accepts a message. If no relay can publish, all keep their shards.
//! `shard_limit.rs` has the rules.
//!
//! # When a message fails
//!
//! A message is *parked* if the broker rejects it permanently, or if it fails again although the broker accepts others.
//! Later messages of its aggregate wait behind it in the table `outbox_parked_message`, and positions pass them. The first
//! one is retried as [`RelayOptions::retry`] defines. When its attempts are used up, it becomes a *dead letter*. It is kept
//! with its last 50 errors and waits for an operator. Depending on the policy, later messages wait behind it or continue.
//! `parking.rs` has the rules and the proof.
//!
//! A message to which no consumer group has subscribed is not a failure, even if the broker does not store it. It counts
//! as published, and the health names its event type (`publishing/missing_subscriptions.rs`).
//!
//! While nothing is parked, this costs one statement after each takeover of shards. Otherwise, it costs one query a second at
//! most, and one for each retry.

mod backlog;
mod backlog_ceiling;
mod context;
mod counters;
mod engine;
mod leases;
mod options;
mod parking;
mod part;
mod positions;
mod publishing;
mod restore_check;
mod scheduling;
mod shard_limit;
mod source;
#[cfg(feature = "sqlx-postgres-wal")]
mod wal;

use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;

use crate::broker::Publisher;
use crate::error::options_error::OptionsError;
use crate::health::HealthHandle;
use crate::store::Backend;
use crate::task::run_until;
use crate::unit_of_work::Outbox;

pub use crate::policy::circuit_breaker::Circuit;
#[cfg(feature = "sqlx-postgres-wal")]
pub use crate::store::WalOptions;
pub use crate::store::{Backlog, OldestPending};
pub use counters::RelayCounts;
pub use options::RelayOptions;
pub(crate) use part::RelayPart;

/// Publishes the events of an [`Outbox`] with a [`Publisher`].
///
/// An [`App`](crate::App) runs one. Several instances of a service share the work.
///
/// ```no_run
/// # use outbox_runtime::prelude::*;
/// # use outbox_runtime::broker::Publisher;
/// # use outbox_runtime::relay::Relay;
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example(
/// #     outbox: Outbox<sqlx::Sqlite>,
/// #     publisher: impl Publisher + 'static,
/// #     shutdown: impl Future<Output = ()> + Send,
/// # ) {
/// let relay = Relay::new(outbox, publisher);
/// let health = relay.health();
/// relay.run_until(shutdown).await;
/// # let _ = health;
/// # }
/// ```
pub struct Relay<DB: Backend> {
    pub(crate) part: RelayPart,
    database: PhantomData<fn() -> DB>,
}

impl<DB: Backend> Relay<DB> {
    /// Creates a relay with default options.
    pub fn new(outbox: Outbox<DB>, publisher: impl Publisher + 'static) -> Self {
        Self {
            part: RelayPart::new(outbox.inner.service.clone(), Arc::new(publisher)),
            database: PhantomData,
        }
    }

    /// Sets the options.
    ///
    /// # Errors
    /// [`OptionsError`] if an option is invalid.
    pub fn with_options(mut self, options: RelayOptions) -> Result<Self, OptionsError> {
        options.check()?;
        self.part.options = options;
        Ok(self)
    }

    /// The health of the relay.
    pub fn health(&self) -> HealthHandle {
        self.part.health.clone()
    }

    /// The counters since the start.
    pub fn counts(&self) -> RelayCounts {
        self.part.counters.latest().counts
    }

    /// The state of the circuit breaker.
    pub fn circuit(&self) -> Circuit {
        self.part.counters.latest().circuit
    }

    /// The latest sample of the backlog; `None` before the first one. See
    /// [`backlog_interval`](RelayOptions::backlog_interval).
    pub fn backlog(&self) -> Option<Backlog> {
        self.part.counters.latest().backlog
    }

    /// Publishes events until `shutdown` resolves, then stops within [`RelayOptions::shutdown_deadline`].
    ///
    /// If the database or the broker fails, it tries again and reports the problem in its [`health`](Self::health).
    ///
    /// # Cancel safety
    /// Cancelling it loses no events. But other instances must wait until the lease ends.
    pub async fn run_until(&self, shutdown: impl Future<Output = ()> + Send) {
        run_until(shutdown, |stop| self.part.run(stop)).await;
    }
}

impl<DB: Backend> fmt::Debug for Relay<DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Relay")
            .field("outbox", &self.part.service)
            .field("options", &self.part.options)
            .finish_non_exhaustive()
    }
}
