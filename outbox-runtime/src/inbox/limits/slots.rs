//! Prevents a consumer whose handlers hang from stopping the others.
//!
//! All consumers share `concurrency` permits, because each running handler needs a connection. With only that limit, one
//! consumer whose provider hangs would soon hold all permits. So each consumer also has *slots*, which are fewer than the permits.

use std::collections::BTreeMap;
use std::mem::DropGuard;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tokio::sync::{Mutex, Notify, OwnedSemaphorePermit, Semaphore};
use tokio::time::timeout;

use super::connections::Connections;

/// The number of connections that extra permits leave in the pool, for the relay and the leases.
const FREE_CONNECTIONS: usize = 2;

/// The slots of all consumers and calls.
///
/// If all slots of a consumer are in use and its handlers are slow or hang, it is *stalled* until one ends.
///
/// A handler is *slow* after it has run for a second. If slow handlers hold all permits, their consumers are stalled, and
/// there is an extra permit. A consumer that hangs with that permit is stalled too, and causes another one.
pub(crate) struct AllSlots {
    /// The number of slots of each consumer; `None` if a consumer can use all permits.
    slots: Option<usize>,
    /// The number of extra permits for which the pool has connections.
    max_extra: usize,
    by_consumer: BTreeMap<&'static str, Slots>,
    /// The requests of each external call. It is never stalled.
    by_call: BTreeMap<&'static str, Slots>,
    /// For parked messages without a consumer. It is never reached.
    without_consumer: Slots,
    /// Notified when a consumer can run parked messages again.
    pub(crate) recovered: Arc<Notify>,
}

/// The slots of a consumer or of an external call.
pub(crate) struct Slots {
    concurrency: usize,
    /// The number of slow handlers of this consumer, and of all consumers.
    slow: AtomicUsize,
    all_slow: Arc<AtomicUsize>,
    slots: Option<Arc<Semaphore>>,
    slot_count: usize,
    stalled_after: Duration,
    /// The number of handlers that have ended.
    ended: AtomicUsize,
    /// The value of `ended` when the consumer was last found to be stalled. It is stalled until another handler ends.
    stalled_at: AtomicUsize,
    /// In a backlog of the consumer, only the message that holds this lock queues for a permit.
    pub(crate) next_of_backlog: Mutex<()>,
    recovered: Arc<Notify>,
}

/// The right to run a handler or a request.
pub(crate) struct Slot<'a> {
    limit: &'a Slots,
    pub(crate) permit: Option<OwnedSemaphorePermit>,
}

impl AllSlots {
    /// `consumers` are stored names. `concurrency` is the number of handlers that run at the same time, and `connections`
    /// the size of the pool.
    pub(crate) fn new(
        consumers: &[&'static str],
        calls: impl Iterator<Item = (&'static str, usize)>,
        (concurrency, connections): (usize, usize),
        stalled_after: Duration,
    ) -> Self {
        let (recovered, all_slow) = (Arc::new(Notify::new()), Arc::default());
        let limit = |slots: Option<usize>, stalled_after| Slots {
            concurrency,
            slow: AtomicUsize::new(0),
            all_slow: Arc::clone(&all_slow),
            slots: slots.map(|slots| Arc::new(Semaphore::new(slots.min(Semaphore::MAX_PERMITS)))),
            slot_count: slots.unwrap_or(0),
            stalled_after,
            ended: AtomicUsize::new(0),
            stalled_at: AtomicUsize::new(usize::MAX),
            next_of_backlog: Mutex::default(),
            recovered: Arc::clone(&recovered),
        };
        let named = consumers.iter().filter(|consumer| !consumer.is_empty());
        let slots = max_slots(named.clone().count(), concurrency);
        let by_consumer: BTreeMap<_, _> = named
            .map(|&consumer| (consumer, limit(slots, stalled_after)))
            .collect();
        Self {
            slots,
            max_extra: connections.saturating_sub(concurrency.saturating_add(FREE_CONNECTIONS)),
            by_consumer,
            by_call: calls
                .map(|(call, slots)| (call, limit(Some(slots), Duration::MAX)))
                .collect(),
            without_consumer: limit(None, stalled_after),
            recovered,
        }
    }

    /// The number of handlers of one consumer that can run at the same time.
    pub(crate) fn for_each_consumer(&self) -> usize {
        self.slots.unwrap_or(self.without_consumer.concurrency)
    }

    /// How many batches can hang while another consumer must continue; `None` if there is no other one.
    pub(crate) fn hanging_batches(&self) -> Option<usize> {
        self.slots
            .map(|slots| match self.by_consumer.len().checked_sub(3) {
                Some(further) => self
                    .without_consumer
                    .concurrency
                    .saturating_add(further.min(self.max_extra)),
                None => slots,
            })
    }

    /// The number of permits above the concurrency that leaves one to consumers without a slow handler.
    fn extra_permits(&self) -> usize {
        let any = &self.without_consumer;
        let needed = any.all_slow.load(Ordering::SeqCst).saturating_add(1);
        needed.saturating_sub(any.concurrency).min(self.max_extra)
    }

    /// The limit of a consumer. Messages without a consumer have an empty name.
    pub(crate) fn of(&self, consumer: &str) -> &Slots {
        self.by_consumer
            .get(consumer)
            .unwrap_or(&self.without_consumer)
    }

    pub(crate) fn of_call(&self, call: &str) -> &Slots {
        self.by_call.get(call).unwrap_or(&self.without_consumer)
    }

    /// Runs a handler, and counts it while it is slow.
    pub(crate) async fn note_if_slow<T>(
        &self,
        connections: &Connections,
        consumer: &str,
        mut handler: impl Future<Output = T> + Unpin,
    ) -> T {
        if self.slots.is_none() {
            return handler.await;
        }
        let own = self.of(consumer);
        if let Ok(result) = timeout(own.stalled_after, &mut handler).await {
            return result;
        }
        own.slow_handler_began();
        connections.set_extra_permits(|| self.extra_permits());
        let _slow = DropGuard::new(own, |own| {
            own.slow_handler_ended();
            connections.set_extra_permits(|| self.extra_permits());
        });
        handler.await
    }
}

/// The number of slots of each consumer. A quarter of the permits, at least one, is left for the others.
fn max_slots(consumers: usize, concurrency: usize) -> Option<usize> {
    let for_others = (concurrency / 4).max(1);
    (consumers > 1 && concurrency > 1).then(|| concurrency - for_others)
}

impl Slots {
    /// Returns a slot if one is free.
    pub(crate) fn try_slot(&self) -> Option<Slot<'_>> {
        match &self.slots {
            Some(slots) => Some(self.slot(Some(Arc::clone(slots).try_acquire_owned().ok()?))),
            None => Some(self.slot(None)),
        }
    }

    pub(crate) fn has_free_slot(&self) -> bool {
        self.slots
            .as_ref()
            .is_none_or(|slots| slots.available_permits() > 0)
    }

    /// Waits for a slot. Returns `None` if the consumer is stalled.
    pub(crate) async fn wait_for_slot(&self) -> Option<Slot<'_>> {
        let Some(slots) = &self.slots else {
            return Some(self.slot(None));
        };
        let mut acquired = pin!(Arc::clone(slots).acquire_owned());
        while !self.is_stalled() {
            let before = self.ended.load(Ordering::SeqCst);
            if let Ok(permit) = timeout(self.stalled_after, acquired.as_mut()).await {
                return Some(self.slot(Some(permit.ok()?)));
            }
            let ended = self.ended.load(Ordering::SeqCst);
            // Then at least one handler has been running all the time.
            if ended.wrapping_sub(before) < self.slot_count {
                self.stalled_at.store(ended, Ordering::SeqCst);
            }
        }
        None
    }

    fn slot(&self, permit: Option<OwnedSemaphorePermit>) -> Slot<'_> {
        Slot {
            limit: self,
            permit,
        }
    }

    /// Whether slow handlers use all its slots, or leave it no permit.
    pub(crate) fn is_stalled(&self) -> bool {
        self.stalled_at.load(Ordering::SeqCst) == self.ended.load(Ordering::SeqCst)
            || self.is_out_of_permits()
    }

    /// Whether it has a slow handler while slow handlers hold all permits. Extra permits are for other consumers.
    pub(crate) fn is_out_of_permits(&self) -> bool {
        self.slow.load(Ordering::SeqCst) > 0
            && self.all_slow.load(Ordering::SeqCst) >= self.concurrency
    }

    fn slow_handler_began(&self) {
        self.slow.fetch_add(1, Ordering::SeqCst);
        self.all_slow.fetch_add(1, Ordering::SeqCst);
    }

    fn slow_handler_ended(&self) {
        self.slow.fetch_sub(1, Ordering::SeqCst);
        if self.all_slow.fetch_sub(1, Ordering::SeqCst) >= self.concurrency {
            self.recovered.notify_one();
        }
    }
}

impl Slot<'_> {
    /// Records that a handler has ended. Dropping the slot does the same, so only batches call it.
    pub(crate) fn handler_ended(&self) {
        if self.permit.is_none() {
            return;
        }
        let ended = self.limit.ended.fetch_add(1, Ordering::SeqCst);
        if self.limit.stalled_at.load(Ordering::SeqCst) == ended {
            self.limit.recovered.notify_one();
        }
    }
}

impl Drop for Slot<'_> {
    fn drop(&mut self) {
        // The permit is dropped afterwards, when the consumer no longer counts as stalled.
        self.handler_ended();
    }
}

#[cfg(test)]
mod tests;
