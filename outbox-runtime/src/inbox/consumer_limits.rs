use std::collections::{BTreeMap, HashSet};
use std::pin::pin;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::{Notify, Semaphore, SemaphorePermit};
use tokio::time::{Instant, timeout};
use tracing::{debug, info, warn};

use super::options::ConsumerOptions;
use crate::health::HealthHandle;
use crate::lock::lock;
use crate::policy::circuit_breaker::{Change, Circuit, CircuitBreaker, Outcome, Permit};
use crate::store::ConsumerNames;
use crate::telemetry::metrics::{INBOX_CIRCUIT_STATE, Metrics};

/// A consumer is paused after the messages of this number of aggregates have failed one after another.
const MAX_FAILED_AGGREGATES: u32 = 5;
/// The number of connections that extra permits leave in the pool, for the relay and the leases.
const FREE_CONNECTIONS: usize = 2;

/// Prevents a consumer whose handlers hang or fail from stopping the others.
///
/// - **Slots.** A handler needs a slot of its consumer. A consumer has fewer slots than there are permits in
///   [`Connections`](super::connections::Connections), so that some permits are left for others. If all slots are in
///   use and the handlers are slow or hang, the consumer is *stalled* until one ends. So is each consumer with a slow
///   handler while slow handlers hold all permits (`pipeline/slow_handlers.rs`).
/// - **Circuit breaker.** If the messages of several aggregates fail one after another, the consumer is *paused*. Then
///   only single probes run, which are retries of parked messages.
///
/// New messages of a stalled or paused consumer are parked without an attempt.
///
/// Tasks wait for a slot first and for a permit afterwards. The holder of a permit only tries to get a slot. Otherwise,
/// they could deadlock.
pub(super) struct ConsumerLimits {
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
pub(super) struct ConsumerLimit {
    consumer: String,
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
    /// Whether a message has failed since the last success. While none has, `failures` is not locked.
    is_failing: AtomicBool,
    failures: Mutex<Failures>,
    health: HealthHandle,
    metrics: Metrics,
    recovered: Arc<Notify>,
}

/// The failures since the last success.
struct Failures {
    breaker: CircuitBreaker,
    /// The lanes whose messages have failed while the circuit was closed.
    lanes: HashSet<String>,
    /// Whether the next probe is a message that has failed. Probes alternate between those and messages that were never
    /// tried, so that neither bad messages nor many old failures keep a healthy consumer paused.
    probes_failed: bool,
}

/// The right to run a handler of a consumer.
pub(super) struct HandlerSlot<'a> {
    limit: &'a ConsumerLimit,
    permit: Option<SemaphorePermit<'a>>,
    /// Whether it is the probe of a paused consumer, and its result is not known yet.
    is_probe: bool,
}

/// Which parked messages of a consumer can be retried now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Retries {
    All,
    /// None until the consumer has recovered or the running probe has ended.
    None,
    /// A single one after `wait`, if possible one that has failed before or one that has not.
    Probe {
        wait: Duration,
        has_failed: bool,
    },
}

impl ConsumerLimits {
    /// `consumers` are stored names. `concurrency` is the number of handlers that run at the same time, and `connections`
    /// the size of the pool.
    pub(super) fn new(
        (consumers, names): (&[&'static str], &ConsumerNames),
        (concurrency, connections): (usize, usize),
        options: &ConsumerOptions,
        health: &HealthHandle,
        metrics: &Metrics,
    ) -> Self {
        let (recovered, all_slow) = (Arc::new(Notify::new()), Arc::default());
        let limit = |consumer, slots: Option<usize>| ConsumerLimit {
            consumer: names.shown(consumer).to_owned(),
            concurrency,
            slow: AtomicUsize::new(0),
            all_slow: Arc::clone(&all_slow),
            slots: slots.map(|slots| Semaphore::new(slots.min(Semaphore::MAX_PERMITS))),
            slot_count: slots.unwrap_or(0),
            stalled_after: options.timers.stalled_after,
            ended: AtomicUsize::new(0),
            stalled_at: AtomicUsize::new(usize::MAX),
            is_failing: AtomicBool::new(false),
            failures: Mutex::new(Failures {
                breaker: CircuitBreaker::new(MAX_FAILED_AGGREGATES, options.backoff),
                lanes: HashSet::new(),
                probes_failed: false,
            }),
            health: health.clone(),
            metrics: metrics.clone(),
            recovered: Arc::clone(&recovered),
        };
        let named = consumers.iter().filter(|consumer| !consumer.is_empty());
        let slots = max_slots(named.clone().count(), concurrency);
        let by_consumer: BTreeMap<_, _> = named
            .map(|&consumer| (consumer, limit(consumer, slots)))
            .collect();
        for named in by_consumer.values() {
            named.report_circuit(Circuit::Closed);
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
    pub(super) fn batch_size(&self, wanted: usize, prefetch: usize) -> usize {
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
    pub(super) const fn has_slots(&self) -> bool {
        self.slots.is_some()
    }

    /// The number of permits above the concurrency that leaves one to consumers without a slow handler.
    pub(super) fn extra_permits(&self) -> usize {
        let any = &self.without_consumer;
        let needed = any.all_slow.load(Ordering::SeqCst).saturating_add(1);
        needed.saturating_sub(any.concurrency).min(self.max_extra)
    }

    /// The limit of a consumer. Messages without a consumer have an empty name.
    pub(super) fn of(&self, consumer: &str) -> &ConsumerLimit {
        self.by_consumer
            .get(consumer)
            .unwrap_or(&self.without_consumer)
    }

    /// Waits until a consumer is no longer stalled or paused.
    pub(super) async fn recovered(&self) {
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
    pub(super) fn try_slot(&self) -> Option<HandlerSlot<'_>> {
        match &self.slots {
            Some(slots) => Some(self.slot(Some(slots.try_acquire().ok()?))),
            None => Some(self.slot(None)),
        }
    }

    /// Waits for a slot. Returns `None` if the consumer is stalled.
    pub(super) async fn wait_for_slot(&self) -> Option<HandlerSlot<'_>> {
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
                    consumer = self.consumer,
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
    pub(super) fn is_stalled(&self) -> bool {
        self.stalled_at.load(Ordering::SeqCst) == self.ended.load(Ordering::SeqCst)
            || self.is_out_of_permits()
    }

    /// Whether it has a slow handler while slow handlers hold all permits. Extra permits are for other consumers.
    fn is_out_of_permits(&self) -> bool {
        self.slow.load(Ordering::SeqCst) > 0
            && self.all_slow.load(Ordering::SeqCst) >= self.concurrency
    }

    pub(super) fn slow_handler_began(&self) {
        self.slow.fetch_add(1, Ordering::SeqCst);
        self.all_slow.fetch_add(1, Ordering::SeqCst);
    }

    pub(super) fn slow_handler_ended(&self) {
        self.slow.fetch_sub(1, Ordering::SeqCst);
        if self.all_slow.fetch_sub(1, Ordering::SeqCst) >= self.concurrency {
            self.recovered.notify_one();
        }
    }

    /// Whether new messages are parked, even if they have a slot.
    pub(super) fn must_park(&self) -> bool {
        self.is_paused() || self.is_out_of_permits()
    }

    /// Whether only probes can run.
    fn is_paused(&self) -> bool {
        self.is_failing.load(Ordering::Relaxed)
            && lock(&self.failures).breaker.circuit() != Circuit::Closed
    }

    /// Returns which parked messages can be retried now.
    pub(super) fn retries(&self) -> Retries {
        if self.is_stalled() {
            return Retries::None;
        }
        if !self.is_failing.load(Ordering::Relaxed) {
            return Retries::All;
        }
        let failures = lock(&self.failures);
        match (failures.breaker.circuit(), failures.breaker.next_probe()) {
            (Circuit::Closed, _) => Retries::All,
            (_, Some(next_probe)) => Retries::Probe {
                wait: next_probe.saturating_duration_since(Instant::now()),
                has_failed: failures.probes_failed,
            },
            (_, None) => Retries::None,
        }
    }

    /// Removes the consumer from the health while it is paused, but no message waits for it.
    pub(super) fn report_idle(&self) {
        self.health.recover(&self.health_key());
    }

    fn succeeded(&self) {
        if !self.is_failing.load(Ordering::Relaxed) {
            return;
        }
        let mut failures = lock(&self.failures);
        self.is_failing.store(false, Ordering::Relaxed);
        failures.lanes.clear();
        let now = Instant::now();
        let change = failures
            .breaker
            .ended(Permit::Ordinary, Outcome::Accepted, now);
        if change == Some(Change::Closed) {
            info!(consumer = self.consumer, "the consumer continues");
            self.health.recover(&self.health_key());
            self.report_circuit(Circuit::Closed);
            self.recovered.notify_one();
        }
    }

    fn failed(&self, permit: Permit, lane: String, reason: &str) {
        let mut failures = lock(&self.failures);
        self.is_failing.store(true, Ordering::Relaxed);
        let is_closed = failures.breaker.circuit() == Circuit::Closed;
        // The messages of one aggregate count once, because one of them may be the cause.
        if is_closed && !failures.lanes.insert(lane) {
            return;
        }
        let outcome = Outcome::Failed { alone: false };
        let change = failures.breaker.ended(permit, outcome, Instant::now());
        if change.is_none() {
            return;
        }
        let cause = "messages of several aggregates failed one after another";
        if change == Some(Change::Opened) {
            failures.lanes.clear();
            warn!(
                consumer = self.consumer,
                reason, "the consumer is paused, because {cause}"
            );
        }
        let consumer = &self.consumer;
        let text = format!("consumer {consumer} is paused, because {cause}; last error: {reason}");
        self.health.degrade(&self.health_key(), text);
        self.report_circuit(failures.breaker.circuit());
    }

    fn health_key(&self) -> String {
        format!("paused consumer {}", self.consumer)
    }

    fn report_circuit(&self, circuit: Circuit) {
        let labels = [("consumer", self.consumer.as_str())];
        self.metrics
            .set(&INBOX_CIRCUIT_STATE, &labels, circuit.as_gauge());
    }
}

impl Drop for ConsumerLimit {
    fn drop(&mut self) {
        self.health.recover(&self.health_key());
    }
}

impl HandlerSlot<'_> {
    /// Allows the retry of a parked message. If the consumer is paused, the retry is its probe. Returns `None` if no
    /// probe is due, or if the permit is for other consumers.
    pub(super) fn for_retry(mut self) -> Option<Self> {
        if self.limit.is_out_of_permits() {
            return None;
        }
        if self.limit.is_failing.load(Ordering::Relaxed) {
            let mut failures = lock(&self.limit.failures);
            // Handlers that started before the pause may hang, so the probe does not wait for them.
            let permit = failures.breaker.permit(Instant::now(), 0)?;
            if permit == Permit::NewMessages {
                return None;
            }
            if permit == Permit::Probe {
                failures.breaker.began(permit);
                failures.probes_failed = !failures.probes_failed;
                self.limit.report_circuit(failures.breaker.circuit());
                self.is_probe = true;
            }
        }
        Some(self)
    }

    /// Records that a handler has ended. Dropping the slot does the same, so only batches call it.
    pub(super) fn handler_ended(&self) {
        if self.permit.is_none() {
            return;
        }
        let ended = self.limit.ended.fetch_add(1, Ordering::SeqCst);
        if self.limit.stalled_at.load(Ordering::SeqCst) == ended {
            self.limit.recovered.notify_one();
        }
    }

    /// Records that the handler has committed.
    pub(super) fn succeeded(&mut self) {
        self.is_probe = false;
        self.limit.succeeded();
    }

    /// Records that the handler has failed with a message of this lane.
    pub(super) fn failed(&mut self, lane: String, reason: &str) {
        let permit = match std::mem::take(&mut self.is_probe) {
            true => Permit::Probe,
            false => Permit::Ordinary,
        };
        self.limit.failed(permit, lane, reason);
    }
}

impl Drop for HandlerSlot<'_> {
    fn drop(&mut self) {
        if self.is_probe {
            // The message was a duplicate, for example. The next probe is due immediately.
            let mut failures = lock(&self.limit.failures);
            let (probe, now) = (Permit::Probe, Instant::now());
            failures.breaker.ended(probe, Outcome::Unclear, now);
            self.limit.report_circuit(failures.breaker.circuit());
        }
        // The permit is dropped afterwards, when the consumer no longer counts as stalled.
        self.handler_ended();
    }
}

#[cfg(test)]
mod tests;
