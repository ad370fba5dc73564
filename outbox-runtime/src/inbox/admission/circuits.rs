//! When the circuits of a consumer open, and which of its parked messages go next. It has no I/O.
//!
//! - The handlers of a consumer share a circuit, and each of its external calls has one.
//! - Transient errors in the first attempts of five aggregates open it, unless a success comes between them. Permanent
//!   errors and retries don't count, because their message is the likely cause.
//! - While it is open, one probe at a time runs. Every third one takes the newest untried message, so that bad messages
//!   don't hold up later ones. Most others bisect the untried messages, to find good ones between bad ones.
//! - After a success, untried messages go first, and the circuit tolerates more failures for a while. If it still opens
//!   again, the messages are the likely cause: it tolerates even more after the next success, and the newest go first.

use std::collections::{BTreeMap, HashSet};
use std::time::Duration;

use tokio::time::Instant;

use crate::handler::FailureKind;
use crate::inbox::failure::Failure;
use crate::policy::backoff::Backoff;
use crate::policy::circuit_breaker::{CallKind, Circuit, CircuitBreaker, Outcome};
use crate::store::FailureCode;

/// The number of failed aggregates that opens a circuit.
const THRESHOLD: usize = 5;
/// During a recovery, the threshold is 4 times that of the last opening, up to this one.
const MAX_THRESHOLD: usize = 1_280;
/// The duration of a recovery. Without a limit, untried messages could hold up all retries.
const RECOVERY: Duration = Duration::from_secs(30);
/// While a call's circuit is open, the time between two searches that find no message for another handler.
const SEARCH_INTERVAL: Duration = Duration::from_millis(250);

/// Names a circuit: that of an external call, or `None` for that of the handlers.
pub(crate) type Call = Option<&'static str>;

/// A parked lane that is due.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Candidate {
    pub(crate) is_untried: bool,
    /// Higher for a newer event. Brokers deliver the events of different aggregates in any order.
    pub(crate) time: (i128, u128),
    /// The call that its first message needs.
    pub(crate) call: Call,
}

/// Which parked lanes to query.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Search {
    NotFor(Duration),
    Oldest,
    /// Also the untried ones that were parked last.
    BothEnds,
    /// Also the untried ones with the newest events, which costs more.
    NewestEvents,
}

/// The circuits of one consumer.
pub(super) struct Circuits {
    all: BTreeMap<Call, Breaker>,
    probe_interval: Duration,
    prefers_untried: bool,
    prefers_newest: bool,
    next_search: Instant,
}

struct Breaker {
    state: CircuitBreaker,
    /// The messages of one aggregate count once, because one of them may be the cause.
    failed_lanes: HashSet<String>,
    /// The number of failed aggregates at which it has last opened.
    opened_after: usize,
    recovers_until: Instant,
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
            state: CircuitBreaker::new(1, backoff),
            failed_lanes: HashSet::new(),
            opened_after: 0,
            recovers_until: now,
            probes: 0,
            latest_probe: now,
            has_failed: false,
        };
        Self {
            all: calls.iter().map(|&call| (call, breaker())).collect(),
            probe_interval,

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
        let Some(breaker) = self.all.get_mut(&call) else {
            return false;
        };
        breaker.failed_lanes.clear();
        let change = breaker
            .state
            .ended(CallKind::Ordinary, Outcome::Accepted, now);
        if change.is_some() {
            (self.prefers_untried, breaker.recovers_until) = (true, now + RECOVERY);
        }
        change.is_some()
    }

    /// `first_of` is the lane if it was the first attempt. Returns whether the failure is a reason for an open circuit.
    pub(super) fn failed(
        &mut self,
        call: Call,
        failure: &Failure,
        first_of: Option<String>,
        now: Instant,
    ) -> bool {
        let is_of_code = matches!(failure.cause, FailureCode::Handler | FailureCode::Postponed);
        if !is_of_code || failure.kind == FailureKind::Permanent {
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
        let (outcome, is_recovering) = (
            Outcome::Failed { alone: false },
            now < breaker.recovers_until,
        );
        let threshold = match is_recovering {
            true => MAX_THRESHOLD.min(breaker.opened_after * 4),
            false => THRESHOLD,
        };
        let opens = first_of.is_some_and(|lane| breaker.failed_lanes.insert(lane))
            && breaker.failed_lanes.len() >= threshold
            && breaker
                .state
                .ended(CallKind::Ordinary, outcome, now)
                .is_some();
        if opens {
            (breaker.probes, breaker.latest_probe) = (0, now + self.probe_interval);
            (breaker.opened_after, self.prefers_newest) = (threshold, is_recovering);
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
                breaker.state.ended(CallKind::Probe, outcome, now);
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
            _ if is_due || self.prefers_untried && self.prefers_newest => Search::NewestEvents,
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
            let lanes = all.filter(|(_, lane)| applies(call, lane.call));
            let (mut untried, failed): (Vec<_>, Vec<_>) =
                lanes.partition(|(_, lane)| lane.is_untried);
            untried.sort_by_key(|(_, lane)| lane.time);
            let preferred = match breaker.probes % 6 {
                0 | 3 => untried.last(),
                5 => failed.first().or(untried.first()),
                _ => untried.get(bisect(breaker.probes / 2 + 1, untried.len())),
            };
            if let Some(&(index, _)) = preferred.or(failed.first()) {
                breaker.state.began(CallKind::Probe);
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
        let is_recovering = self.all.values().any(|one| now < one.recovers_until);
        self.prefers_untried &= is_recovering && due.iter().any(|(lane, _)| lane.is_untried);
        if self.prefers_untried {
            due.retain(|(lane, _)| lane.is_untried);
            due.sort_by_key(|(lane, _)| lane.time);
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

/// The index at 1/2, 1/4, 3/4, 1/8 and so on of `length`, for `n` from 1.
fn bisect(n: u32, length: usize) -> usize {
    ((u64::from(n.reverse_bits()) * length as u64) >> 32) as usize
}
