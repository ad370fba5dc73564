use std::collections::HashSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::sync::Notify;
use tokio::time::Instant;
use tracing::{info, warn};

use crate::health::HealthHandle;
use crate::lock::lock;
use crate::policy::backoff::Backoff;
use crate::policy::circuit_breaker::{Change, Circuit, CircuitBreaker, Outcome, Permit};
use crate::telemetry::metrics::{INBOX_CIRCUIT_STATE, Metrics};

/// A consumer is paused after the messages of this number of aggregates have failed one after another.
const MAX_FAILED_AGGREGATES: u32 = 5;

/// The circuit breaker of a consumer. Dropping it removes the pause from the health.
pub(super) struct ConsumerCircuit {
    /// The consumer's name for people.
    pub(super) consumer: String,
    /// Whether a message has failed since the last success. While none has, `failures` is not locked.
    is_failing: AtomicBool,
    failures: Mutex<Failures>,
    health: HealthHandle,
    metrics: Metrics,
    /// Notified when the pause ends.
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

/// Which parked messages of a consumer can be retried now.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Retries {
    All,
    /// None until the consumer has recovered or the running probe has ended.
    None,
    /// A single one after `wait`, if possible one that has failed before or one that has not.
    Probe {
        wait: Duration,
        has_failed: bool,
    },
}

impl ConsumerCircuit {
    pub(super) fn new(
        consumer: &str,
        backoff: Backoff,
        health: &HealthHandle,
        metrics: &Metrics,
        recovered: &Arc<Notify>,
    ) -> Self {
        Self {
            consumer: consumer.to_owned(),
            is_failing: AtomicBool::new(false),
            failures: Mutex::new(Failures {
                breaker: CircuitBreaker::new(MAX_FAILED_AGGREGATES, backoff),
                lanes: HashSet::new(),
                probes_failed: false,
            }),
            health: health.clone(),
            metrics: metrics.clone(),
            recovered: Arc::clone(recovered),
        }
    }

    /// Allows the retry of a parked message. If the consumer is paused, the retry is its probe. Returns `None` if no
    /// probe is due.
    pub(super) fn begin_retry(&self) -> Option<Permit> {
        if !self.is_failing.load(Ordering::Relaxed) {
            return Some(Permit::Ordinary);
        }
        let mut failures = lock(&self.failures);
        // Handlers that started before the pause may hang, so the probe does not wait for them.
        let permit = failures.breaker.permit(Instant::now(), 0)?;
        if permit == Permit::NewMessages {
            return None;
        }
        if permit == Permit::Probe {
            failures.breaker.began(permit);
            failures.probes_failed = !failures.probes_failed;
            self.report_circuit(failures.breaker.circuit());
        }
        Some(permit)
    }

    /// Ends a probe without a result, as with a duplicate. The next probe is due immediately.
    pub(super) fn cancel_probe(&self) {
        let mut failures = lock(&self.failures);
        let (probe, now) = (Permit::Probe, Instant::now());
        failures.breaker.ended(probe, Outcome::Unclear, now);
        self.report_circuit(failures.breaker.circuit());
    }

    /// Whether only probes can run.
    pub(super) fn is_paused(&self) -> bool {
        self.is_failing.load(Ordering::Relaxed)
            && lock(&self.failures).breaker.circuit() != Circuit::Closed
    }

    /// Returns which parked messages can be retried now.
    pub(super) fn retries(&self) -> Retries {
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

    pub(super) fn succeeded(&self) {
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

    pub(super) fn failed(&self, permit: Permit, lane: String, reason: &str) {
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

    pub(super) fn report_circuit(&self, circuit: Circuit) {
        let labels = [("consumer", self.consumer.as_str())];
        self.metrics
            .set(&INBOX_CIRCUIT_STATE, &labels, circuit.as_gauge());
    }
}

impl Drop for ConsumerCircuit {
    fn drop(&mut self) {
        self.health.recover(&self.health_key());
    }
}
