use std::collections::HashMap;
use std::collections::hash_map::Entry;
use std::sync::{Arc, Mutex};

use tokio::sync::{Mutex as AsyncMutex, MutexGuard};
use uuid::Uuid;

use crate::lock::lock;

/// The claims of each request in this process, which run one at a time.
///
/// A duplicate that waits in the database holds a connection. Without the queue, the retries of one slow request would
/// take the whole pool.
#[derive(Default)]
pub(crate) struct ClaimQueues(Mutex<HashMap<Uuid, Queue>>);

#[derive(Default)]
struct Queue {
    length: usize,
    lock: Arc<AsyncMutex<()>>,
}

/// A claim in its queue. The last one removes the queue when it is dropped.
pub(super) struct QueuedClaim<'q> {
    queues: &'q ClaimQueues,
    id: Uuid,
    lock: Arc<AsyncMutex<()>>,
}

impl ClaimQueues {
    pub(super) fn enter(&self, id: Uuid) -> QueuedClaim<'_> {
        let mut queues = lock(&self.0);
        let queue = queues.entry(id).or_default();
        queue.length += 1;
        QueuedClaim {
            queues: self,
            id,
            lock: Arc::clone(&queue.lock),
        }
    }
}

impl QueuedClaim<'_> {
    /// Waits until the earlier claims have dropped their guards.
    pub(super) async fn wait(&self) -> MutexGuard<'_, ()> {
        self.lock.lock().await
    }
}

impl Drop for QueuedClaim<'_> {
    fn drop(&mut self) {
        if let Entry::Occupied(mut queue) = lock(&self.queues.0).entry(self.id) {
            queue.get_mut().length -= 1;
            if queue.get().length == 0 {
                queue.remove();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    #[test]
    fn only_claims_of_one_request_wait_for_each_other_and_no_queue_stays() {
        let queues = ClaimQueues::default();
        let [first, second, other] = [1, 1, 2].map(|id| queues.enter(Uuid::from_u128(id)));
        let guard = first.wait().now_or_never().unwrap();
        assert!(second.wait().now_or_never().is_none());
        assert!(other.wait().now_or_never().is_some());
        drop(guard);
        assert!(second.wait().now_or_never().is_some());
        drop([first, other]);
        assert_eq!(lock(&queues.0).len(), 1);
        drop(second);
        assert!(lock(&queues.0).is_empty());
    }
}
