//! Stops the consumers that an operator has paused.
//!
//! Each attempt, batch and request of an external call passes the gate of its consumer. At a closed gate, a delivered
//! message is parked, and a parked one stays. When nothing runs behind a closed gate, the instance confirms the pause
//! in its lease.

use std::collections::BTreeMap;
use std::sync::Mutex;

use tokio::sync::Notify;
use tokio::time::Instant;

use crate::lock::lock;
use crate::store::{ConsumerList, FOLLOWS_PAUSES};

/// The gates of the consumers of this instance.
pub(super) struct PauseGates {
    /// By stored name.
    gates: BTreeMap<&'static str, Mutex<Gate>>,
    stopped: Notify,
}

#[derive(Default)]
struct Gate {
    /// The id of the pause that closes it.
    pause: Option<i64>,
    /// The number of passes.
    running: usize,
    resumed_at: Option<Instant>,
}

/// The right to cause effects of a consumer. A pause is not confirmed until it is dropped.
pub(super) struct Pass<'a> {
    /// `None` for a consumer of which this instance has no handler.
    gate: Option<&'a Mutex<Gate>>,
    stopped: &'a Notify,
}

impl PauseGates {
    pub(super) fn new(consumers: &[&'static str], list: &ConsumerList) -> Self {
        let gates = consumers.iter().map(|&name| (name, Mutex::default()));
        let gates = Self {
            gates: gates.collect(),
            stopped: Notify::new(),
        };
        gates.follow(list);
        gates
    }

    /// Closes the gates of the paused consumers, and opens the others.
    pub(super) fn follow(&self, list: &ConsumerList) {
        for (consumer, gate) in &self.gates {
            let (pause, mut gate) = (list.pause_of(consumer), lock(gate));
            if gate.pause.is_some() && pause.is_none() {
                gate.resumed_at = Some(Instant::now());
            }
            gate.pause = pause.map(|pause| pause.id);
        }
    }

    /// Returns `None` if the consumer is paused.
    pub(super) fn pass(&self, consumer: &str) -> Option<Pass<'_>> {
        let gate = self.gates.get(consumer);
        if let Some(gate) = gate {
            let mut gate = lock(gate);
            if gate.pause.is_some() {
                return None;
            }
            gate.running += 1;
        }
        let stopped = &self.stopped;
        Some(Pass { gate, stopped })
    }

    /// Whether no attempt of the consumer is running, or parking its failed message.
    pub(super) fn is_idle(&self, consumer: &str) -> bool {
        self.gates
            .get(consumer)
            .is_none_or(|gate| lock(gate).running == 0)
    }

    /// When the last pause of a consumer ended in this instance.
    pub(super) fn resumed_at(&self, consumer: &str) -> Option<Instant> {
        lock(self.gates.get(consumer)?).resumed_at
    }

    /// What the lease adds to its handlers: that this release follows pauses, and the pauses that it confirms.
    pub(super) fn marks(&self) -> Vec<i64> {
        let confirmed = self.gates.values().filter_map(|gate| {
            let gate = lock(gate);
            gate.pause.filter(|_| gate.running == 0)
        });
        confirmed.chain([FOLLOWS_PAUSES]).collect()
    }

    /// Waits until the last pass of a paused consumer is dropped. It is cancel safe.
    pub(super) async fn stopped(&self) {
        self.stopped.notified().await;
    }
}

impl Drop for Pass<'_> {
    fn drop(&mut self) {
        let Some(gate) = self.gate else { return };
        let mut gate = lock(gate);
        gate.running = gate.running.saturating_sub(1);
        if gate.running == 0 && gate.pause.is_some() {
            self.stopped.notify_one();
        }
    }
}
