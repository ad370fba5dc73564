//! The circuit breaker for the relay's calls to the broker and for the handlers of each consumer. It gets the time as
//! an argument.

use tokio::time::Instant;

use crate::policy::backoff::Backoff;

/// The state of the relay's circuit breaker, see [`RelayOptions::circuit_breaker`].
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::relay::{Circuit, Relay};
///
/// fn is_broker_down<DB: Backend>(relay: &Relay<DB>) -> bool {
///     relay.circuit() != Circuit::Closed
/// }
/// ```
///
/// [`RelayOptions::circuit_breaker`]: crate::relay::RelayOptions::circuit_breaker
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Circuit {
    /// The relay calls its publisher.
    #[default]
    Closed,
    /// Repeated calls failed. The relay makes one call at a time, with messages that have not failed yet. The others wait
    /// for the next probe.
    Open {
        /// When the circuit opened.
        since: std::time::Instant,
        /// When the next probe is due. It also waits for a running call and for a message.
        next_probe: std::time::Instant,
    },
    /// A single call is running, the probe.
    HalfOpen {
        /// When the circuit opened.
        since: std::time::Instant,
    },
}

impl Circuit {
    /// The value for metrics.
    pub(crate) const fn as_gauge(self) -> f64 {
        match self {
            Self::Closed => 0.0,
            Self::HalfOpen { .. } => 1.0,
            Self::Open { .. } => 2.0,
        }
    }
}

/// The kind of a call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum CallKind {
    Ordinary,
    /// The only call of an open circuit. It has no message that waits for a retry, so it may succeed although the others
    /// failed.
    NewMessages,
    /// The only call of a half-open circuit.
    Probe,
}

/// The state of the broker or of a handler's dependencies, as the result of a call shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// It accepted a message.
    Accepted,
    /// It answered, but the destination of a message is missing.
    Answered,
    /// It accepted nothing. `alone`: the messages of only one aggregate failed, so a message may be the cause.
    Failed { alone: bool },
    /// Unknown, for example because the broker rejected the messages permanently.
    Unclear,
}

/// A change of the circuit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Change {
    Opened,
    /// It was open, and the probe failed.
    StaysOpen,
    Closed,
}

#[derive(Debug)]
pub(crate) struct CircuitBreaker {
    /// The number of consecutive failed calls that opens the circuit, if they belong to several aggregates.
    threshold: u32,
    backoff: Backoff,
    circuit: Circuit,
    /// The number of consecutive failed calls while the circuit is closed, and of failed probes while it is not.
    failures: u32,
}

impl CircuitBreaker {
    pub(crate) fn new(threshold: u32, backoff: Backoff) -> Self {
        Self {
            threshold,
            backoff,
            circuit: Circuit::Closed,
            failures: 0,
        }
    }

    /// The kind of the next call, if it may start. `running_calls` is the number of running calls.
    pub(crate) fn allowed_call(&self, now: Instant, running_calls: usize) -> Option<CallKind> {
        match self.circuit {
            Circuit::Closed => Some(CallKind::Ordinary),
            // Only one at a time, so that a broker that starts gets a single call.
            Circuit::Open { next_probe, .. } if running_calls == 0 => {
                match next_probe <= now.into_std() {
                    true => Some(CallKind::Probe),
                    false => Some(CallKind::NewMessages),
                }
            }
            Circuit::Open { .. } | Circuit::HalfOpen { .. } => None,
        }
    }

    /// A call starts.
    pub(crate) fn began(&mut self, kind: CallKind) {
        if let (CallKind::Probe, Circuit::Open { since, .. }) = (kind, self.circuit) {
            self.circuit = Circuit::HalfOpen { since };
        }
    }

    /// A call finished.
    pub(crate) fn ended(
        &mut self,
        kind: CallKind,
        outcome: Outcome,
        now: Instant,
    ) -> Option<Change> {
        let now = now.into_std();
        match (self.circuit, outcome) {
            // This includes calls that started before the circuit opened.
            (circuit, Outcome::Accepted | Outcome::Answered) => {
                self.circuit = Circuit::Closed;
                self.failures = 0;
                (circuit != Circuit::Closed).then_some(Change::Closed)
            }
            (Circuit::Closed, Outcome::Failed { alone }) => {
                self.failures = self.failures.saturating_add(1);
                if alone || self.failures < self.threshold {
                    return None;
                }
                self.failures = 0;
                self.circuit = Circuit::Open {
                    since: now,
                    next_probe: now + self.backoff.delay(1),
                };
                Some(Change::Opened)
            }
            (Circuit::HalfOpen { since }, Outcome::Failed { .. }) if kind == CallKind::Probe => {
                self.failures = self.failures.saturating_add(1);
                self.circuit = Circuit::Open {
                    since,
                    next_probe: now + self.backoff.delay(self.failures.saturating_add(1)),
                };
                Some(Change::StaysOpen)
            }
            // The probe was inconclusive, so the next call is a probe again.
            (Circuit::HalfOpen { since }, Outcome::Unclear) if kind == CallKind::Probe => {
                self.circuit = Circuit::Open {
                    since,
                    next_probe: now,
                };
                Some(Change::StaysOpen)
            }
            (_, Outcome::Failed { .. } | Outcome::Unclear) => None,
        }
    }

    /// When the next probe is due, if the circuit is open.
    pub(crate) fn next_probe(&self) -> Option<Instant> {
        match self.circuit {
            Circuit::Open { next_probe, .. } => Some(next_probe.into()),
            Circuit::Closed | Circuit::HalfOpen { .. } => None,
        }
    }

    pub(crate) fn circuit(&self) -> Circuit {
        self.circuit
    }
}

#[cfg(test)]
mod tests;
