use std::sync::Mutex;

use tokio::sync::{Notify, Semaphore, SemaphorePermit};
use tokio::time::{Instant, timeout_at};
use tracing::{info, warn};

use crate::handler::CallRegistration;
use crate::health::HealthHandle;
use crate::lock::lock;
use crate::policy::backoff::Backoff;
use crate::policy::circuit_breaker::{Change, CircuitBreaker, Outcome, Permit};
use crate::telemetry::metrics::{CALL_CIRCUIT_STATE, Metrics};

/// The number of consecutive failed first requests that open the circuit.
const MAX_FAILURES: u32 = 5;

/// The concurrency limit and the circuit breaker of an external call. Dropping it removes the call from the health.
pub(crate) struct CallLimit {
    name: &'static str,
    slots: Semaphore,
    /// Its holder is next, so that each message gets its turn as a probe.
    queue: Semaphore,
    breaker: Mutex<CircuitBreaker>,
    changed: Notify,
    health: HealthHandle,
    metrics: Metrics,
}

/// The right to make one request.
pub(crate) struct CallSlot<'a> {
    limit: &'a CallLimit,
    /// `None` after the outcome was recorded.
    permit: Option<Permit>,
    _slot: SemaphorePermit<'a>,
}

impl CallLimit {
    pub(crate) fn new(
        call: &CallRegistration,
        backoff: Backoff,
        health: &HealthHandle,
        metrics: &Metrics,
    ) -> Self {
        let limit = Self {
            name: call.name,
            slots: Semaphore::new(call.concurrency),
            queue: Semaphore::new(1),
            breaker: Mutex::new(CircuitBreaker::new(MAX_FAILURES, backoff)),
            changed: Notify::new(),
            health: health.clone(),
            metrics: metrics.clone(),
        };
        limit.report_circuit(&lock(&limit.breaker));
        limit
    }

    /// Waits for a free slot, and until the circuit is closed or a probe is due.
    pub(crate) async fn acquire(&self) -> Option<CallSlot<'_>> {
        let _first = self.queue.acquire().await.ok()?;
        let slot = self.slots.acquire().await.ok()?;
        loop {
            let next_probe = {
                let mut breaker = lock(&self.breaker);
                if let Some(permit @ (Permit::Ordinary | Permit::Probe)) =
                    breaker.permit(Instant::now(), 0)
                {
                    breaker.began(permit);
                    self.report_circuit(&breaker);
                    return Some(CallSlot {
                        limit: self,
                        permit: Some(permit),
                        _slot: slot,
                    });
                }
                breaker.next_probe()
            };
            match next_probe {
                Some(time) => timeout_at(time, self.changed.notified())
                    .await
                    .unwrap_or(()),
                None => self.changed.notified().await,
            }
        }
    }

    /// Reports why unsettled calls need attention, or that they don't.
    pub(crate) fn report_unsettled(&self, reason: Option<String>) {
        let key = format!("unsettled external call {}", self.name);
        match reason {
            Some(reason) => self.health.degrade(&key, reason),
            None => self.health.recover(&key),
        }
    }

    /// Removes the pause from the health if no message waits for the call. Without one, no probe can end it.
    pub(crate) fn report_if_idle(&self) {
        if self.queue.available_permits() > 0
            && lock(&self.breaker)
                .next_probe()
                .is_some_and(|time| time < Instant::now())
        {
            self.health.recover(&self.health_key());
        }
    }

    fn report_circuit(&self, breaker: &CircuitBreaker) {
        let state = breaker.circuit().as_gauge();
        self.metrics
            .set(&CALL_CIRCUIT_STATE, &[("call", self.name)], state);
    }

    fn health_key(&self) -> String {
        format!("paused external call {}", self.name)
    }
}

impl Drop for CallLimit {
    fn drop(&mut self) {
        self.health.recover(&self.health_key());
        self.report_unsettled(None);
    }
}

impl CallSlot<'_> {
    /// Records that the provider has answered.
    pub(crate) fn succeeded(&mut self) {
        self.end(Outcome::Accepted, None);
    }

    /// Records a failed request. Retries don't open the circuit, because their message may be the cause.
    pub(crate) fn failed(&mut self, is_retry: bool, reason: &str) {
        if !is_retry || self.permit == Some(Permit::Probe) {
            self.end(Outcome::Failed { alone: false }, Some(reason));
        }
    }

    fn end(&mut self, outcome: Outcome, reason: Option<&str>) {
        let Some(permit) = self.permit.take() else {
            return;
        };
        let (limit, call) = (self.limit, self.limit.name);
        let mut breaker = lock(&limit.breaker);
        let Some(change) = breaker.ended(permit, outcome, Instant::now()) else {
            return;
        };
        let paused = "is paused, because several requests failed one after another";
        match change {
            Change::Opened => warn!(call, reason, "the external call {paused}"),
            Change::StaysOpen => {}
            Change::Closed => {
                info!(call, "the external call continues");
                limit.health.recover(&limit.health_key());
            }
        }
        if let Some(reason) = reason {
            let text = format!("external call {call} {paused}; last error: {reason}");
            limit.health.degrade(&limit.health_key(), text);
        }
        limit.report_circuit(&breaker);
        limit.changed.notify_one();
    }
}

impl Drop for CallSlot<'_> {
    fn drop(&mut self) {
        self.end(Outcome::Unclear, None);
    }
}
