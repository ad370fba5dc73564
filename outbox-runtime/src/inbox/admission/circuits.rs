//! When the circuits of a consumer open, and which of its parked messages go next. It has no I/O.
//!
//! - The handlers of a consumer share a circuit, and each of its external calls has one.
//! - Transient errors in the first attempts of five aggregates open it, unless a success comes between them. Permanent
//!   errors and retries don't count, because their message is the likely cause.
//! - While it is open, one probe at a time runs. Every second one takes the newest untried message, so that bad messages
//!   don't hold up later ones. The others take a random one and the oldest failed one in turn.
//! - After a success, untried messages go first, the oldest before the newest. If those have opened the circuit again,
//!   the newest go first.

use std::collections::{BTreeMap, HashSet};
use std::time::Duration;

use tokio::time::Instant;

use crate::handler::FailureKind;
use crate::inbox::failure::Failure;
use crate::policy::backoff::{Backoff, random};
use crate::policy::circuit_breaker::{Circuit, CircuitBreaker, Outcome, Permit};

const MAX_FAILED_AGGREGATES: u32 = 5;
/// For how long untried messages go first. Without a limit, a backlog would hold up all retries.
const RECOVERY: Duration = Duration::from_secs(30);
/// While a call's circuit is open, the time between two searches that find no message for another handler.
const SEARCH_INTERVAL: Duration = Duration::from_millis(250);

/// Names a circuit: that of an external call, or `None` for that of the handlers.
pub(crate) type Call = Option<&'static str>;

/// A parked lane that is due.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Candidate {
    pub(crate) is_untried: bool,
    /// The call that its first message needs.
    pub(crate) call: Call,
}

/// Which parked lanes to query.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Search {
    NotFor(Duration),
    Oldest,
    /// Also the newest untried ones.
    BothEnds,
}

/// The circuits of one consumer.
pub(super) struct Circuits {
    all: BTreeMap<Call, Breaker>,
    probe_interval: Duration,
    recovers_until: Instant,
    prefers_untried: bool,
    prefers_newest: bool,
    next_search: Instant,
}

struct Breaker {
    state: CircuitBreaker,
    /// The messages of one aggregate count once, because one of them may be the cause.
    failed_lanes: HashSet<String>,
    /// The number of probes since it has opened.
    probes: u32,
    latest_probe: Instant,
    /// Whether a dependency has failed since the last probe began.
    has_failed: bool,
}

impl Breaker {
    /// Returns `None` if it is closed, or if a probe is running.
    fn next_probe(&self) -> Option<Instant> {
        Some(self.state.next_probe()?.min(self.latest_probe))
    }
}

impl Circuits {
    pub(super) fn new(
        calls: &[Call],
        backoff: Backoff,
        probe_interval: Duration,
        now: Instant,
    ) -> Self {
        let breaker = || Breaker {
            state: CircuitBreaker::new(MAX_FAILED_AGGREGATES, backoff),
            failed_lanes: HashSet::new(),
            probes: 0,
            latest_probe: now,
            has_failed: false,
        };
        Self {
            all: calls.iter().map(|&call| (call, breaker())).collect(),
            probe_interval,
            recovers_until: now,
            prefers_untried: false,
            prefers_newest: false,
            next_search: now,
        }
    }

    pub(super) fn states(&self) -> impl Iterator<Item = (Call, Circuit)> {
        self.all
            .iter()
            .map(|(&call, one)| (call, one.state.circuit()))
    }

    /// Whether a message that needs `call` can only run as a probe.
    pub(super) fn stops(&self, call: Call) -> bool {
        self.states()
            .any(|(own, state)| state != Circuit::Closed && applies(own, call))
    }

    /// Returns whether that closes the circuit.
    pub(super) fn succeeded(&mut self, call: Call, now: Instant) -> bool {
        let closes = self.all.get_mut(&call).is_some_and(|breaker| {
            breaker.failed_lanes.clear();
            breaker
                .state
                .ended(Permit::Ordinary, Outcome::Accepted, now)
                .is_some()
        });
        if closes {
            (self.prefers_untried, self.recovers_until) = (true, now + RECOVERY);
        }
        closes
    }

    /// `first_of` is the lane if it was the first attempt. Returns whether the failure is a reason for an open circuit.
    pub(super) fn failed(
        &mut self,
        call: Call,
        failure: &Failure,
        first_of: Option<String>,
        now: Instant,
    ) -> bool {
        if !failure.is_of_handler || failure.kind == FailureKind::Permanent {
            return false;
        }
        // The probe of one circuit can fail in another.
        self.all.values_mut().for_each(|one| one.has_failed = true);
        let Some(breaker) = self.all.get_mut(&call) else {
            return false;
        };
        if breaker.state.circuit() != Circuit::Closed {
            return true;
        }
        let outcome = Outcome::Failed { alone: false };
        let opens = first_of.is_some_and(|lane| breaker.failed_lanes.insert(lane))
            && breaker
                .state
                .ended(Permit::Ordinary, outcome, now)
                .is_some();
        if opens {
            (breaker.probes, breaker.latest_probe) = (0, now + self.probe_interval);
            self.prefers_newest = now < self.recovers_until;
        }
        opens
    }

    /// Ends a probe. If it has shown nothing, as a duplicate or a permanent error does, the next one is due at once.
    pub(super) fn end_probe(&mut self, call: Call, now: Instant) {
        if let Some(breaker) = self.all.get_mut(&call) {
            let outcome = match breaker.has_failed {
                true => Outcome::Failed { alone: true },
                false => Outcome::Unclear,
            };
            if breaker.state.circuit() != Circuit::Closed {
                breaker.state.ended(Permit::Probe, outcome, now);
            }
        }
    }

    /// The time until the next probe that is not due yet.
    pub(super) fn until_probe(&self, now: Instant) -> Duration {
        let later = self
            .all
            .values()
            .filter_map(Breaker::next_probe)
            .filter(|&at| at > now);
        later.min().map_or(Duration::MAX, |at| at - now)
    }

    pub(super) fn search(&self, now: Instant) -> Search {
        let is_due = self
            .all
            .values()
            .filter_map(Breaker::next_probe)
            .any(|at| at <= now);
        let is_open = self.states().any(|(_, state)| state != Circuit::Closed);
        match self.until_probe(now) {
            wait if !is_due && self.stops(None) => Search::NotFor(wait),
            wait if !is_due && is_open && now < self.next_search => {
                Search::NotFor(wait.min(self.next_search - now))
            }
            _ if is_open || self.prefers_untried => Search::BothEnds,
            _ => Search::Oldest,
        }
    }

    /// Takes a probe for each circuit whose probe is due out of `due`, which has the oldest lane first.
    pub(super) fn take_probes<L>(
        &mut self,
        due: &mut Vec<(Candidate, L)>,
        now: Instant,
    ) -> Vec<(Call, L)> {
        let mut probes = Vec::new();
        for (&call, breaker) in &mut self.all {
            if breaker.next_probe().is_none_or(|at| at > now) {
                continue;
            }
            let all = due.iter().map(|(lane, _)| lane).enumerate();
            let lanes = || all.clone().filter(|(_, lane)| applies(call, lane.call));
            let preferred = match breaker.probes % 4 {
                1 => lanes().nth((random() * lanes().count() as f64) as usize),
                3 => lanes().find(|(_, lane)| !lane.is_untried),
                _ => lanes().rfind(|(_, lane)| lane.is_untried),
            };
            if let Some((index, _)) = preferred.or_else(|| lanes().next()) {
                breaker.state.began(Permit::Probe);
                breaker.probes = breaker.probes.wrapping_add(1);
                (breaker.latest_probe, breaker.has_failed) = (now + self.probe_interval, false);
                probes.push((call, due.remove(index).1));
            }
        }
        probes
    }

    /// Keeps the lanes that start now, in their order.
    pub(super) fn select<L>(&mut self, due: &mut Vec<(Candidate, L)>, now: Instant) {
        due.retain(|(lane, _)| !self.stops(lane.call));
        if due.is_empty() {
            self.next_search = now + SEARCH_INTERVAL;
        }
        self.prefers_untried &=
            now < self.recovers_until && due.iter().any(|(lane, _)| lane.is_untried);
        if self.prefers_untried {
            due.retain(|(lane, _)| lane.is_untried);
            if self.prefers_newest {
                due.reverse();
            }
        }
    }
}

/// Whether a circuit applies to a message that needs `call`.
pub(super) fn applies(circuit: Call, call: Call) -> bool {
    circuit.is_none() || circuit == call
}
