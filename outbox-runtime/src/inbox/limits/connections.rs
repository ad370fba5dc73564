use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;
use tokio_util::task::task_tracker::TaskTrackerToken;

use crate::inbox::options::ConsumerOptions;
use crate::lock::lock;
use crate::service::{AfterCommit, Service, WriteTransaction};
use crate::store::Error;

/// Maximum time for which a connection is kept if the pool has no other one.
const MAX_KEPT_ALONE: Duration = Duration::from_millis(100);
/// Maximum time for which a connection is kept. Then the pool can run its hooks and replace the connection.
const MAX_KEPT: Duration = Duration::from_secs(1);
/// Maximum age of a transaction when a message gets it. `now()` returns the start of the transaction.
pub(crate) const MAX_TRANSACTION_AGE: Duration = Duration::from_millis(100);

/// Limits how many messages or batches are handled at the same time, and keeps the connection from one to the next.
///
/// The commit of one message begins the transaction of the next. So the next message does not wait for the pool,
/// which checks each connection twice, and needs no `BEGIN`. A connection is kept only while a message waits for a
/// permit, or has just begun to wait for a slot of its consumer. Otherwise it returns to the pool, so that no
/// transaction is idle.
///
/// The holder of a permit must begin its transactions here. With another connection it could deadlock: the kept one can
/// be the last one of the pool, and on SQLite its transaction holds the write lock.
pub(crate) struct Connections {
    service: Service,
    /// The number of permits.
    pub(crate) concurrency: usize,
    permits: Arc<Semaphore>,
    /// The number of permits above the concurrency.
    extra: Mutex<usize>,
    /// The number of former extra permits that are removed when they are acquired next.
    surplus: AtomicUsize,
    /// Has a token for each message and task that waits for a permit or a slot.
    waiting: TaskTracker,
    kept: Mutex<Vec<OpenTransaction>>,
    /// Extends the times for which connections and transactions are kept. Only tests set it.
    margin: Duration,
}

/// The permission to handle one message or batch. Dropping it returns the kept connections that no message waits for.
pub(crate) struct Permit {
    connections: Arc<Connections>,
    _permit: OwnedSemaphorePermit,
}

impl Drop for Permit {
    fn drop(&mut self) {
        self.connections.return_unused();
    }
}

/// A transaction without writes.
pub(crate) struct OpenTransaction {
    pub(crate) transaction: WriteTransaction,
    /// When the connection left the pool.
    pub(crate) connected_at: Instant,
    begun_at: Instant,
    /// Whether the connection served another message. The pool has not checked it since.
    pub(crate) is_reused: bool,
}

impl Connections {
    pub(crate) fn new(service: &Service, options: &ConsumerOptions) -> Arc<Self> {
        let concurrency = options.concurrency_with(service.store.max_connections());
        Arc::new(Self {
            service: service.clone(),
            concurrency,
            permits: Arc::new(Semaphore::new(concurrency.min(Semaphore::MAX_PERMITS))),
            extra: Mutex::default(),
            surplus: AtomicUsize::new(0),
            waiting: TaskTracker::new(),
            kept: Mutex::default(),
            margin: options.timers.connection_margin,
        })
    }

    /// Waits for a permit. Returns `None` after `stop` was cancelled.
    pub(crate) async fn acquire(self: &Arc<Self>, stop: &CancellationToken) -> Option<Permit> {
        let waiting = self.register_waiting();
        let permit = stop.run_until_cancelled(self.next_permit()).await;
        drop(waiting);
        if permit.is_none() {
            // A connection may have been kept for this task.
            self.return_unused();
        }
        Some(Permit {
            connections: Arc::clone(self),
            _permit: permit??,
        })
    }

    async fn next_permit(&self) -> Option<OwnedSemaphorePermit> {
        loop {
            let permit = Arc::clone(&self.permits).acquire_owned().await.ok()?;
            if !count_down(&self.surplus) {
                return Some(permit);
            }
            permit.forget();
        }
    }

    /// Sets the number of permits above the concurrency. `wanted` runs under a lock, so that the last value stays.
    pub(crate) fn set_extra_permits(&self, wanted: impl FnOnce() -> usize) {
        let mut extra = lock(&self.extra);
        let wanted = wanted();
        let surplus = extra.saturating_sub(wanted);
        self.surplus.fetch_add(surplus, Ordering::Relaxed);
        self.permits.add_permits(wanted.saturating_sub(*extra));
        *extra = wanted;
    }

    /// Counts a message as waiting for a permit or a slot until the returned token is dropped.
    pub(crate) fn register_waiting(&self) -> TaskTrackerToken {
        self.waiting.token()
    }

    /// Whether a message waits for a permit or a slot.
    ///
    /// The answer can be outdated, but no connection stays unused. One task keeps a connection and then calls this.
    /// Another one stops waiting and then calls this. The later of the two calls sees both changes, and that task
    /// returns the connection to the pool.
    pub(crate) fn is_awaited(&self) -> bool {
        !self.waiting.is_empty()
    }

    /// Returns a kept transaction or begins one.
    pub(crate) async fn begin(&self) -> Result<OpenTransaction, Error> {
        let kept = lock(&self.kept).pop();
        self.return_old();
        self.return_unused();
        match kept {
            Some(open) if !open.is_too_old(self.margin) => Ok(open),
            Some(open) => self.replace(open).await,
            None => self.begin_new().await,
        }
    }

    /// Begins a transaction on a connection that the pool has checked, for work that is not repeated on a broken
    /// connection.
    pub(crate) async fn begin_checked(&self) -> Result<WriteTransaction, Error> {
        let mut open = self.begin().await?;
        if open.is_reused {
            open = self.replace(open).await?;
        }
        Ok(open.transaction)
    }

    /// Ends a transaction without writes, and begins another one on a connection that the pool has checked.
    pub(crate) async fn replace(&self, open: OpenTransaction) -> Result<OpenTransaction, Error> {
        open.transaction.abandon();
        self.begin_new().await
    }

    async fn begin_new(&self) -> Result<OpenTransaction, Error> {
        let now = Instant::now();
        Ok(OpenTransaction {
            transaction: self.service.begin_write().await?,
            connected_at: now,
            begun_at: now,
            is_reused: false,
        })
    }

    /// Decides whether a commit keeps its connection for the next message.
    pub(crate) fn after_commit(&self, connected_at: Instant) -> AfterCommit {
        match self.should_keep(connected_at) {
            true => AfterCommit::BeginNext,
            false => AfterCommit::ReturnConnection,
        }
    }

    fn should_keep(&self, connected_at: Instant) -> bool {
        self.is_awaited() && self.may_keep(connected_at)
    }

    /// Whether the pool can do without a connection that it has given out at this time.
    pub(crate) fn may_keep(&self, connected_at: Instant) -> bool {
        let has_others =
            || !self.service.database.has_single_writer && self.service.store.has_free_connection();
        let age = connected_at.elapsed().saturating_sub(self.margin);
        age < MAX_KEPT && (age < MAX_KEPT_ALONE || has_others())
    }

    /// Keeps a transaction that a commit has just begun.
    pub(crate) fn keep(&self, transaction: WriteTransaction, connected_at: Instant) {
        lock(&self.kept).push(OpenTransaction {
            transaction,
            connected_at,
            begun_at: Instant::now(),
            is_reused: true,
        });
        // The waiting tasks may have stopped.
        self.return_unused();
    }

    /// Keeps a transaction without writes for the next message, or returns it to the pool.
    pub(crate) fn keep_unused(&self, mut open: OpenTransaction) {
        if !open.is_too_old(self.margin) && self.should_keep(open.connected_at) {
            open.is_reused = true;
            lock(&self.kept).push(open);
            self.return_unused();
        } else {
            open.transaction.abandon();
        }
    }

    /// Returns a kept connection to the pool, so that the holder of a permit can acquire one without a transaction.
    pub(crate) fn return_one(&self) {
        let kept = lock(&self.kept).pop();
        if let Some(open) = kept {
            open.transaction.abandon();
        }
        self.return_old();
        self.return_unused();
    }

    /// Returns the kept connections that are too old. Not each message that waits needs one: it may wait for the slot of
    /// another consumer, or share its commit.
    pub(crate) fn return_old(&self) {
        let old =
            Vec::from_iter(lock(&self.kept).extract_if(.., |open| open.is_too_old(self.margin)));
        for open in old {
            open.transaction.abandon();
        }
    }

    /// Returns the kept connections to the pool if no message waits for a permit or a slot.
    pub(crate) fn return_unused(&self) {
        if !self.is_awaited() {
            self.return_kept();
        }
    }

    /// Returns the kept connections to the pool. The holder of a permit calls it before a long wait.
    pub(crate) fn return_kept(&self) {
        let kept = std::mem::take(&mut *lock(&self.kept));
        for open in kept {
            open.transaction.abandon();
        }
    }
}

/// Subtracts 1 from a counter. Returns `false` if it is 0.
pub(crate) fn count_down(counter: &AtomicUsize) -> bool {
    let less = |count: usize| count.checked_sub(1);
    let updated = counter.try_update(Ordering::Relaxed, Ordering::Relaxed, less);
    updated.is_ok()
}

impl OpenTransaction {
    fn is_too_old(&self, margin: Duration) -> bool {
        self.begun_at.elapsed().saturating_sub(margin) >= MAX_TRANSACTION_AGE
    }
}
