use std::collections::BTreeMap;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use tokio::sync::{Notify, Semaphore, SemaphorePermit};
use tokio::time::timeout;
use tracing::debug;

use super::consumer_circuit::{ConsumerCircuit, Retries};
use crate::health::HealthHandle;
use crate::inbox::options::ConsumerOptions;
use crate::policy::circuit_breaker::{Circuit, Permit};
use crate::store::ConsumerNames;
use crate::telemetry::metrics::Metrics;

/// The number of connections that extra permits leave in the pool, for the relay and the leases.
const FREE_CONNECTIONS: usize = 2;

/// Prevents a consumer whose handlers hang or fail from stopping the others.
///
/// - **Slots.** A handler needs a slot of its consumer. A consumer has fewer slots than there are permits in
///   [`Connections`](super::connections::Connections), so that some permits are left for others. If all slots are in
///   use and the handlers are slow or hang, the consumer is *stalled* until one ends. So is each consumer with a slow
///   handler while slow handlers hold all permits (`slow_handlers.rs`).
/// - **Circuit breaker.** If the messages of several aggregates fail one after another, the consumer is *paused*. Then
///   only single probes run, which are retries of parked messages (`consumer_circuit.rs`).
///
/// New messages of a stalled or paused consumer are parked without an attempt.
///
/// Tasks wait for a slot first and for a permit afterwards. The holder of a permit only tries to get a slot. Otherwise,
/// they could deadlock.
pub(crate) struct ConsumerLimits {
    /// The number of slots of each consumer; `None` if a consumer can use all permits.
    slots: Option<usize>,
    /// The number of extra permits for which the pool has connections.
    max_extra: usize,
    by_consumer: BTreeMap<&'static str, ConsumerLimit>,
    /// For parked messages without a consumer. It is never reached.
    without_consumer: ConsumerLimit,
    /// Notified when a consumer is no longer stalled or paused.
    recovered: Arc<Notify>,
}

/// The limits and the state of a consumer.
pub(crate) struct ConsumerLimit {
    concurrency: usize,
    /// The number of slow handlers of this consumer, and of all consumers.
    slow: AtomicUsize,
    all_slow: Arc<AtomicUsize>,
    slots: Option<Semaphore>,
    slot_count: usize,
    stalled_after: Duration,
    /// The number of handlers that have ended.
    ended: AtomicUsize,
    /// The value of `ended` when the consumer was last found to be stalled. It is stalled until another handler ends.
    stalled_at: AtomicUsize,
    circuit: ConsumerCircuit,
    recovered: Arc<Notify>,
}

/// The right to run a handler of a consumer.
pub(crate) struct HandlerSlot<'a> {
    limit: &'a ConsumerLimit,
    permit: Option<SemaphorePermit<'a>>,
    /// Whether it is the probe of a paused consumer, and its result is not known yet.
    is_probe: bool,
}

impl ConsumerLimits {
    /// `consumers` are stored names. `concurrency` is the number of handlers that run at the same time, and `connections`
    /// the size of the pool.
    pub(crate) fn new(
        (consumers, names): (&[&'static str], &ConsumerNames),
        (concurrency, connections): (usize, usize),
        options: &ConsumerOptions,
        health: &HealthHandle,
        metrics: &Metrics,
    ) -> Self {
        let (recovered, all_slow) = (Arc::new(Notify::new()), Arc::default());
        let limit = |consumer, slots: Option<usize>| ConsumerLimit {
            concurrency,
            slow: AtomicUsize::new(0),
            all_slow: Arc::clone(&all_slow),
            slots: slots.map(|slots| Semaphore::new(slots.min(Semaphore::MAX_PERMITS))),
            slot_count: slots.unwrap_or(0),
            stalled_after: options.timers.stalled_after,
            ended: AtomicUsize::new(0),
            stalled_at: AtomicUsize::new(usize::MAX),
            circuit: ConsumerCircuit::new(
                names.shown(consumer),
                options.backoff,
                health,
                metrics,
                &recovered,
            ),
            recovered: Arc::clone(&recovered),
        };
        let named = consumers.iter().filter(|consumer| !consumer.is_empty());
        let slots = max_slots(named.clone().count(), concurrency);
        let by_consumer: BTreeMap<_, _> = named
            .map(|&consumer| (consumer, limit(consumer, slots)))
            .collect();
        for named in by_consumer.values() {
            named.circuit.report_circuit(Circuit::Closed);
        }
        Self {
            slots,
            max_extra: connections.saturating_sub(concurrency.saturating_add(FREE_CONNECTIONS)),
            by_consumer,
            without_consumer: limit("", None),
            recovered,
        }
    }

    /// Limits the size of a batch. A quarter of the prefetched messages is left for others, even if the batches of all other
    /// consumers hang.
    pub(crate) fn batch_size(&self, wanted: usize, prefetch: usize) -> usize {
        let hanging = |slots| match self.by_consumer.len().checked_sub(3) {
            Some(further) => {
                (self.without_consumer.concurrency).saturating_add(further.min(self.max_extra))
            }
            None => slots,
        };
        let fitting = self
            .slots
            .map(|slots| (prefetch - prefetch / 4) / hanging(slots));
        fitting.map_or(wanted, |fitting| wanted.min(fitting).max(1))
    }

    /// Whether consumers have a limited number of slots.
    pub(crate) const fn has_slots(&self) -> bool {
        self.slots.is_some()
    }

    /// The number of permits above the concurrency that leaves one to consumers without a slow handler.
    pub(crate) fn extra_permits(&self) -> usize {
        let any = &self.without_consumer;
        let needed = any.all_slow.load(Ordering::SeqCst).saturating_add(1);
        needed.saturating_sub(any.concurrency).min(self.max_extra)
    }

    /// The limit of a consumer. Messages without a consumer have an empty name.
    pub(crate) fn of(&self, consumer: &str) -> &ConsumerLimit {
        self.by_consumer
            .get(consumer)
            .unwrap_or(&self.without_consumer)
    }

    /// Waits until a consumer is no longer stalled or paused.
    pub(crate) async fn recovered(&self) {
        self.recovered.notified().await;
    }
}

/// The number of slots of each consumer. A quarter of the permits, at least one, is left for the others.
fn max_slots(consumers: usize, concurrency: usize) -> Option<usize> {
    let for_others = (concurrency / 4).max(1);
    (consumers > 1 && concurrency > 1).then(|| concurrency - for_others)
}

impl ConsumerLimit {
    /// Returns a slot if one is free.
    pub(crate) fn try_slot(&self) -> Option<HandlerSlot<'_>> {
        match &self.slots {
            Some(slots) => Some(self.slot(Some(slots.try_acquire().ok()?))),
            None => Some(self.slot(None)),
        }
    }

    /// Waits for a slot. Returns `None` if the consumer is stalled.
    pub(crate) async fn wait_for_slot(&self) -> Option<HandlerSlot<'_>> {
        let Some(slots) = &self.slots else {
            return Some(self.slot(None));
        };
        let mut acquired = pin!(slots.acquire());
        while !self.is_stalled() {
            let before = self.ended.load(Ordering::SeqCst);
            if let Ok(permit) = timeout(self.stalled_after, acquired.as_mut()).await {
                return Some(self.slot(Some(permit.ok()?)));
            }
            let ended = self.ended.load(Ordering::SeqCst);
            // Then at least one handler has been running all the time.
            if ended.wrapping_sub(before) < self.slot_count {
                self.stalled_at.store(ended, Ordering::SeqCst);
                debug!(
                    consumer = self.circuit.consumer,
                    "all slots of the consumer are in use, and its handlers are slow"
                );
            }
        }
        None
    }

    fn slot<'a>(&'a self, permit: Option<SemaphorePermit<'a>>) -> HandlerSlot<'a> {
        HandlerSlot {
            limit: self,
            permit,
            is_probe: false,
        }
    }

    /// Whether slow handlers use all its slots, or leave it no permit.
    pub(crate) fn is_stalled(&self) -> bool {
        self.stalled_at.load(Ordering::SeqCst) == self.ended.load(Ordering::SeqCst)
            || self.is_out_of_permits()
    }

    /// Whether it has a slow handler while slow handlers hold all permits. Extra permits are for other consumers.
    fn is_out_of_permits(&self) -> bool {
        self.slow.load(Ordering::SeqCst) > 0
            && self.all_slow.load(Ordering::SeqCst) >= self.concurrency
    }

    pub(crate) fn slow_handler_began(&self) {
        self.slow.fetch_add(1, Ordering::SeqCst);
        self.all_slow.fetch_add(1, Ordering::SeqCst);
    }

    pub(crate) fn slow_handler_ended(&self) {
        self.slow.fetch_sub(1, Ordering::SeqCst);
        if self.all_slow.fetch_sub(1, Ordering::SeqCst) >= self.concurrency {
            self.recovered.notify_one();
        }
    }

    /// Whether new messages are parked, even if they have a slot.
    pub(crate) fn must_park(&self) -> bool {
        self.circuit.is_paused() || self.is_out_of_permits()
    }

    /// Returns which parked messages can be retried now.
    pub(crate) fn retries(&self) -> Retries {
        match self.is_stalled() {
            true => Retries::None,
            false => self.circuit.retries(),
        }
    }

    /// Removes the consumer from the health while it is paused, but no message waits for it.
    pub(crate) fn report_idle(&self) {
        self.circuit.report_idle();
    }
}

impl HandlerSlot<'_> {
    /// Allows the retry of a parked message. If the consumer is paused, the retry is its probe. Returns `None` if no
    /// probe is due, or if the permit is for other consumers.
    pub(crate) fn for_retry(mut self) -> Option<Self> {
        if self.limit.is_out_of_permits() {
            return None;
        }
        self.is_probe = self.limit.circuit.begin_retry()? == Permit::Probe;
        Some(self)
    }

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

    /// Records that the handler has committed.
    pub(crate) fn succeeded(&mut self) {
        self.is_probe = false;
        self.limit.circuit.succeeded();
    }

    /// Records that the handler has failed with a message of this lane.
    pub(crate) fn failed(&mut self, lane: String, reason: &str) {
        let permit = match std::mem::take(&mut self.is_probe) {
            true => Permit::Probe,
            false => Permit::Ordinary,
        };
        self.limit.circuit.failed(permit, lane, reason);
    }
}

impl Drop for HandlerSlot<'_> {
    fn drop(&mut self) {
        if self.is_probe {
            self.limit.circuit.cancel_probe();
        }
        // The permit is dropped afterwards, when the consumer no longer counts as stalled.
        self.handler_ended();
    }
}

#[cfg(test)]
mod tests;
