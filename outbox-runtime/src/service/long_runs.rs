//! The handlers and external calls that have been running in this process for some seconds.
//!
//! Shutdowns, redeliveries and operators must treat a long job differently from other messages. A timeout in the attribute does
//! not show how long a run really takes. So each run is listed once it has lasted for 5 s, and short ones cost no lock.

use std::collections::BTreeMap;
use std::mem::DropGuard;
use std::pin::pin;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use time::OffsetDateTime;
use tokio::time::{Instant, timeout};

use crate::domain::MessageId;
use crate::lock::lock;

/// The time after which a run is long.
pub(crate) const LONG_RUN: Duration = Duration::from_secs(5);

#[derive(Default)]
pub(crate) struct LongRuns {
    next: AtomicU64,
    /// Each with its start, the oldest first.
    all: Mutex<BTreeMap<u64, (Instant, LongRun)>>,
}

/// A handler or the request of an external call.
#[derive(Clone, Copy)]
pub(crate) struct LongRun {
    /// The stored name.
    pub(crate) consumer: &'static str,
    pub(crate) event_type: &'static str,
    pub(crate) call: Option<&'static str>,
    pub(crate) message_id: MessageId,
    /// For this time, it is not late. Usually zero after a failure, and zero if a handler has not set its timeout.
    pub(crate) on_time_for: Duration,
    /// The time of its event, unless the message is parked.
    pub(crate) occurred_at: Option<OffsetDateTime>,
}

impl LongRuns {
    /// Runs `work`, and lists it from [`LONG_RUN`] on, until it ends or is cancelled.
    pub(crate) async fn observe<T>(&self, run: LongRun, work: impl Future<Output = T>) -> T {
        let start = Instant::now();
        let mut work = pin!(work);
        if let Ok(result) = timeout(LONG_RUN, work.as_mut()).await {
            return result;
        }
        let id = self.next.fetch_add(1, Ordering::Relaxed);
        lock(&self.all).insert(id, (start, run));
        let _listed = DropGuard::new(id, |id| {
            lock(&self.all).remove(&id);
        });
        work.await
    }

    /// Whether a consumer's handler has been running with a message for some seconds.
    pub(crate) fn has_handler(&self, consumer: &str, id: MessageId) -> bool {
        let is_it =
            |run: &LongRun| (run.consumer, run.message_id, run.call) == (consumer, id, None);
        lock(&self.all).values().any(|(_, run)| is_it(run))
    }

    /// Each with the time since its start, the oldest first.
    pub(crate) fn list(&self) -> Vec<(Duration, LongRun)> {
        let all = lock(&self.all);
        Vec::from_iter(all.values().map(|(start, run)| (start.elapsed(), *run)))
    }
}
