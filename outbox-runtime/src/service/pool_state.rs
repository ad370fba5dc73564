use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::{Instant, sleep};

use crate::lock::lock;

/// The time in which a working connection answers.
pub(super) const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);
/// How long the pool stays suspect.
const SUSPECT_FOR: Duration = Duration::from_secs(30);

/// What is known about the connections of a pool.
#[derive(Debug, Default)]
pub(crate) struct PoolState {
    /// Increases when the open connections are found dead.
    generation: AtomicU64,
    lost: Notify,
    suspect_until: Mutex<Option<Instant>>,
    /// When the server last refused a connection because of a limit, and its answer.
    pub(super) refusal: Mutex<Option<(Instant, String)>>,
    /// Held by the task that asks the server for its limit.
    pub(super) probing: tokio::sync::Mutex<()>,
    /// Held by the task that closes read-only connections.
    pub(super) replacing: tokio::sync::Mutex<()>,
    /// Held by the task that looks for dead connections.
    pub(super) watching: tokio::sync::Mutex<()>,
}

impl PoolState {
    pub(crate) fn generation(&self) -> u64 {
        self.generation.load(Ordering::Acquire)
    }

    /// Declares the open connections dead.
    pub(super) fn lose_connections(&self) {
        self.generation.fetch_add(1, Ordering::AcqRel);
        self.lost.notify_waiters();
    }

    /// Waits until the connections of `generation` are found dead, and then gives a working one the time to answer.
    pub(crate) async fn lost(&self, generation: u64) {
        let lost = self.lost.notified();
        if self.generation() == generation {
            lost.await;
        }
        Box::pin(sleep(ANSWER_TIMEOUT)).await;
    }

    pub(crate) fn is_suspect(&self) -> bool {
        lock(&self.suspect_until).is_some_and(|until| Instant::now() < until)
    }

    pub(super) fn suspect(&self) {
        *lock(&self.suspect_until) = Some(Instant::now() + SUSPECT_FOR);
    }
}
