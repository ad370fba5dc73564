use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::Instant;

use super::circuits::{Call, Candidate, Circuits, Search, applies};
use crate::health::Problems;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::lock::lock;
use crate::telemetry::metrics::{CALL_CIRCUIT_STATE, INBOX_CIRCUIT_STATE, Metrics};

/// Shares the [`Circuits`] of a consumer, and reports them to the health and the metrics.
pub(crate) struct ReportedCircuits {
    /// The consumer's name for people.
    consumer: String,
    circuits: Mutex<Circuits>,
    problems: Problems,
    metrics: Metrics,
}

/// Lets a parked message pass the open circuits. The next probe waits until it is dropped.
pub(crate) struct Probe(Arc<ReportedCircuits>, Call);

impl ReportedCircuits {
    pub(super) fn new(context: &Context, consumer: &str) -> Arc<Self> {
        let handlers = &context.handlers;
        let options = &context.options;
        let own = handlers
            .registrations()
            .filter(|one| one.consumer == consumer);
        let calls: Vec<_> = own.map(|one| Some(one.after?.name)).chain([None]).collect();
        let backoff = options.backoff;
        let interval = options.timers.probe_interval;
        let this = Self {
            consumer: handlers.names.shown(consumer).to_owned(),
            circuits: Mutex::new(Circuits::new(&calls, backoff, interval, Instant::now())),
            problems: Problems::new(&context.health),
            metrics: context.service.metrics().clone(),
        };
        this.set_gauges(&lock(&this.circuits));
        Arc::new(this)
    }

    pub(crate) fn stops(&self, call: Call) -> bool {
        lock(&self.circuits).stops(call)
    }

    pub(crate) fn search(&self) -> Search {
        lock(&self.circuits).search(Instant::now())
    }

    pub(super) fn succeeded(&self, call: Call) -> bool {
        let mut circuits = lock(&self.circuits);
        let closes = circuits.succeeded(call, Instant::now());
        if closes {
            self.problems.set(&self.name(call), None);
            self.set_gauges(&circuits);
        }
        closes
    }

    pub(super) fn failed(&self, call: Call, failure: &Failure, first_of: Option<String>) {
        let mut circuits = lock(&self.circuits);
        if circuits.failed(call, failure, first_of, Instant::now()) {
            let name = self.name(call);
            let reason = &failure.reason;
            let text = format!(
                "{name} is open, because messages of several aggregates failed one after another; last error: {reason}"
            );
            self.problems.set(&name, Some(text.into()));
            self.set_gauges(&circuits);
        }
    }

    /// Keeps the lanes of `due` that start now. Returns the probes, and the time until the next one.
    pub(crate) fn select<L>(
        self: &Arc<Self>,
        due: &mut Vec<(Candidate, L)>,
    ) -> (Vec<(Probe, L)>, Duration) {
        let mut circuits = lock(&self.circuits);
        let now = Instant::now();
        let probes = circuits.take_probes(due, now);
        circuits.select(due, now);
        self.set_gauges(&circuits);
        let probe = |(call, lane)| (Probe(Arc::clone(self), call), lane);
        (
            probes.into_iter().map(probe).collect(),
            circuits.until_probe(now),
        )
    }

    /// Removes the circuits from the health that no message waits for, because no probe can close them. `needed` has the
    /// calls of all parked lanes.
    pub(crate) fn report_unused(&self, needed: &[Call]) {
        for (call, _) in lock(&self.circuits).states() {
            if !needed.iter().any(|&needed| applies(call, needed)) {
                self.problems.set(&self.name(call), None);
            }
        }
    }

    fn name(&self, call: Call) -> String {
        match call {
            Some(call) => format!("the circuit of external call {call}"),
            None => format!("the circuit of consumer {}", self.consumer),
        }
    }

    fn set_gauges(&self, circuits: &Circuits) {
        for (call, state) in circuits.states() {
            let (gauge, label) = match call {
                Some(call) => (&CALL_CIRCUIT_STATE, ("call", call)),
                None => (&INBOX_CIRCUIT_STATE, ("consumer", &*self.consumer)),
            };
            self.metrics.set(gauge, &[label], state.as_gauge());
        }
    }
}

impl Drop for Probe {
    fn drop(&mut self) {
        let mut circuits = lock(&self.0.circuits);
        circuits.end_probe(self.1, Instant::now());
        self.0.set_gauges(&circuits);
    }
}
