//! Wakes the relay when the write-ahead log has a commit to the outbox.
//!
//! It only sends [`Signal::Events`]. The relay reads the table and polls as it does without it, so a failure here delays
//! events and can't lose any. Each connection has a temporary slot of its own.

use std::convert::Infallible;
use std::pin::pin;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::task::AbortOnDropHandle;
use tracing::Instrument;
use uuid::Uuid;

use super::context::Context;
use crate::error::error_text;
use crate::health::HealthHandle;
use crate::policy::backoff::Backoff;
use crate::service::Service;
use crate::store::{
    Error, Signal, SlotState, Snapshot, TransactionId, WalError, WalMessage, WalOptions, WalSetup,
    WalStore, WalStream,
};

const PROBLEM: &str = "the relay does not follow the write-ahead log, and only polls";
const SLOT_WAITS: &str = "its replication slot waits for open transactions; end those with the oldest `backend_xid` \
                          in `pg_stat_activity`, and those in `pg_prepared_xacts`";

/// Number of heartbeats and of checks of the setup in one `lease`.
const CHECKS_PER_LEASE: u32 = 3;
/// The server waits this many times as long for the relay as the relay waits for the server.
const SERVER_PATIENCE: u32 = 4;
/// The pauses between the queries whether commits are visible.
const MIN_VISIBILITY_PAUSE: Duration = Duration::from_millis(10);
const MAX_VISIBILITY_PAUSE: Duration = Duration::from_millis(100);
/// Maximum number of commits that wait for such a query. Further ones are signalled only once.
const MAX_UNCHECKED: usize = 4_096;

/// Follows the log, if the options say so, until the handle is dropped.
pub(super) fn start(context: &Context) -> Option<AbortOnDropHandle<()>> {
    let options = context.options.wal.clone()?;
    let Some(store) = context.service.store.wal() else {
        report(&context.health, &WalError::Unsupported.to_string());
        return None;
    };
    let follower = WalFollower {
        store,
        options,
        service: context.service.clone(),
        health: context.health.clone(),
        backoff: context.options.backoff,
        interval: context.options.lease / CHECKS_PER_LEASE,
        timeout: context.options.lease_duration(),
        slot: String::new(),
        was_following: false,
    };
    let task = follower.run(context.instance).in_current_span();
    Some(AbortOnDropHandle::new(tokio::spawn(task)))
}

fn report(health: &HealthHandle, reason: &str) {
    health.degrade(PROBLEM, format!("{PROBLEM}: {reason}"));
}

/// The positions that the tasks of one stream exchange. Zero means none.
#[derive(Default)]
struct Positions {
    received: AtomicU64,
    /// The next position of the slot. No commit before it waits for a standby.
    removable: AtomicU64,
}

struct WalFollower {
    store: Box<dyn WalStore>,
    options: WalOptions,
    service: Service,
    health: HealthHandle,
    backoff: Backoff,
    /// The time between two heartbeats, and between two checks of the setup.
    interval: Duration,
    /// A connection that is silent for this time is dead.
    timeout: Duration,
    /// The name of the current slot.
    slot: String,
    /// Whether the last connection has followed the log.
    was_following: bool,
}

impl WalFollower {
    /// Reconnects after each failure.
    async fn run(mut self, instance: Uuid) {
        let mut failures = 0_u32;
        for attempt in 1..=u64::MAX {
            // The server may still have the slot of a dead connection.
            self.slot = format!("outbox_wake_{}_{attempt}", instance.simple());
            let start = Instant::now();
            let Err(error) = self.follow().await;
            if std::mem::take(&mut self.was_following) && start.elapsed() > self.backoff.max() {
                failures = 0;
            }
            failures = failures.saturating_add(1);
            report(&self.health, &error.to_string());
            sleep(self.backoff.delay(failures)).await;
        }
    }

    /// Follows the log with one connection.
    async fn follow(&mut self) -> Result<Infallible, WalError> {
        let setup = self.read_setup().await.map_err(unreadable)?;
        require_settings(&setup)?;
        let patience = self.timeout * SERVER_PATIENCE;
        let connect = self.store.connect(&self.options, &setup, patience);
        let mut stream = self.in_time(connect).await?;
        self.create_slot(&mut stream).await?;
        require_unchanged(&setup, &self.read_setup().await.map_err(unreadable)?)?;
        self.in_time(stream.start(&self.slot)).await?;

        tracing::info!(slot = self.slot, "the relay follows the write-ahead log");
        self.was_following = true;
        self.health.recover(PROBLEM);
        // The stream does not have earlier commits.
        self.signal();
        let (commits, unchecked) = mpsc::channel(MAX_UNCHECKED);
        let positions = Positions::default();
        tokio::select! {
            result = self.receive(&mut stream, commits, &positions) => result,
            result = self.watch_setup(&setup, &positions) => result,
            never = self.signal_when_visible(unchecked) => Ok(never),
        }
    }

    /// Waits as long as the slot waits for open transactions. Only the pool can see that, because the replication
    /// connection is silent.
    async fn create_slot(&self, stream: &mut WalStream) -> Result<(), WalError> {
        let slot = self.slot.clone();
        let mut created = pin!(stream.create_slot(&slot));
        let mut last_seen = Instant::now();
        while last_seen.elapsed() < self.timeout {
            let check = async {
                sleep(self.interval).await;
                self.read_setup().await
            };
            let setup = tokio::select! {
                result = &mut created => return result,
                setup = check => setup,
            };
            if setup.is_ok_and(|setup| setup.slot == SlotState::Waiting) {
                last_seen = Instant::now();
                report(&self.health, SLOT_WAITS);
            }
        }
        Err(WalError::Timeout(self.timeout))
    }

    /// Signals commits, and advances the slot with each heartbeat.
    async fn receive(
        &self,
        stream: &mut WalStream,
        commits: mpsc::Sender<TransactionId>,
        positions: &Positions,
    ) -> Result<Infallible, WalError> {
        let mut heartbeat = pin!(sleep(self.interval));
        let mut last_message = Instant::now();
        loop {
            tokio::select! {
                message = stream.receive() => {
                    last_message = Instant::now();
                    positions.received.store(stream.position(), Ordering::Relaxed);
                    match message? {
                        WalMessage::Commit(transaction) => {
                            self.signal();
                            let _full = commits.try_send(transaction.into());
                        }
                        WalMessage::ReplyRequested => self.in_time(stream.confirm(None, false)).await?,
                        WalMessage::Other => {}
                    }
                }
                () = &mut heartbeat => {
                    if last_message.elapsed() >= self.timeout {
                        return Err(WalError::Timeout(self.timeout));
                    }
                    let removable = positions.removable.swap(0, Ordering::Relaxed);
                    self.in_time(stream.confirm((removable > 0).then_some(removable), true)).await?;
                    heartbeat.as_mut().reset(Instant::now() + self.interval);
                }
            }
        }
    }

    /// The stream does not report that the publication has lost the table, or that the pool has another server.
    ///
    /// It also finds the removable positions. A commit that waits for a standby is an open transaction, so a position is
    /// removable when all transactions have ended that were open after it was received.
    async fn watch_setup(
        &self,
        first: &WalSetup,
        positions: &Positions,
    ) -> Result<Infallible, WalError> {
        let (mut candidate, mut open) = (0, Vec::new());
        loop {
            sleep(self.interval).await;
            let received = positions.received.load(Ordering::Relaxed);
            // A busy pool is no reason to end a stream that works.
            let Ok(setup) = self.read_setup().await else {
                continue;
            };
            require_unchanged(first, &setup)?;
            open.retain(|id| setup.transactions.contains(id));
            if open.is_empty() {
                let removable = if setup.transactions.is_empty() {
                    received
                } else {
                    candidate
                };
                positions.removable.store(removable, Ordering::Relaxed);
                (candidate, open) = (received, setup.transactions);
            }
        }
    }

    /// Signals commits again when they are visible. The log has a commit before that: for a moment, or for as long as
    /// the commit waits for a synchronous standby.
    async fn signal_when_visible(&self, mut commits: mpsc::Receiver<TransactionId>) -> Infallible {
        let mut invisible = Vec::new();
        let mut pause = MIN_VISIBILITY_PAUSE;
        loop {
            if invisible.is_empty() {
                invisible.extend(commits.recv().await);
            }
            sleep(pause).await;
            while let Ok(transaction) = commits.try_recv() {
                invisible.push(transaction);
            }
            let before = invisible.len();
            match self.read_snapshot().await {
                Ok(Some(snapshot)) => invisible.retain(|&id| snapshot.is_in_progress(id)),
                // Polling finds their rows.
                Ok(None) | Err(_) => invisible.clear(),
            }
            if invisible.len() < before {
                self.signal();
                pause = MIN_VISIBILITY_PAUSE;
            } else {
                pause = (pause * 2).min(MAX_VISIBILITY_PAUSE);
            }
        }
    }

    async fn read_setup(&self) -> Result<WalSetup, Error> {
        const READING: &str = "reading the settings of replication";
        let read = async {
            let mut connection = self.service.connection().await?;
            let (names, options) = (self.service.names(), &self.options);
            let read = self
                .store
                .setup(&mut *connection, names, options, &self.slot);
            read.await.map_err(Error::database(READING))
        };
        self.service.in_time(self.timeout, READING, read).await
    }

    async fn read_snapshot(&self) -> Result<Option<Box<dyn Snapshot>>, Error> {
        const QUERYING: &str = "querying open transactions";
        let query = async {
            let mut connection = self.service.connection().await?;
            let query = self.store.snapshot(&mut *connection);
            query.await.map_err(Error::database(QUERYING))
        };
        self.service.in_time(self.timeout, QUERYING, query).await
    }

    async fn in_time<T>(
        &self,
        step: impl Future<Output = Result<T, WalError>>,
    ) -> Result<T, WalError> {
        let result = timeout(self.timeout, step).await;
        result.unwrap_or(Err(WalError::Timeout(self.timeout)))
    }

    /// Each relay has its own stream, so other processes are not notified.
    fn signal(&self) {
        self.service.signals.send(Signal::Events);
    }
}

fn unreadable(error: Error) -> WalError {
    WalError::Setup(vec![error_text::of_error(&error)])
}

fn require_settings(setup: &WalSetup) -> Result<(), WalError> {
    match setup.problems.is_empty() {
        true => Ok(()),
        false => Err(WalError::Setup(setup.problems.clone())),
    }
}

/// Checks that a stream that began with `first` still has the commits of the outbox.
fn require_unchanged(first: &WalSetup, setup: &WalSetup) -> Result<(), WalError> {
    require_settings(setup)?;
    if setup.slot == SlotState::Missing {
        return Err(WalError::OtherDatabase);
    }
    match setup.table == first.table {
        true => Ok(()),
        false => Err(WalError::TableReplaced),
    }
}
