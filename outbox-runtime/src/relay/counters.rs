use std::sync::{Arc, Mutex};

use crate::lock::lock;
use crate::policy::circuit_breaker::Circuit;
use crate::store::Backlog;
use crate::telemetry::metrics::{
    CIRCUIT_OPENED, CIRCUIT_STATE, Metrics, OLDEST_PENDING, PENDING, PUBLISHED, RELAY_DEAD,
    RELAY_PARKED, WATERMARK_LAG,
};

/// Counters of a relay since its start.
///
/// [`AppCounts`](crate::app::AppCounts) has an example.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct RelayCounts {
    /// Messages that the publisher confirmed. Messages that are published again after a crash count again.
    pub published: u64,
    /// Parked messages, including those behind a failed one.
    pub parked: u64,
    /// Messages that became dead letters.
    pub dead: u64,
    /// How often the circuit breaker opened, see [`Circuit`].
    pub circuit_opened: u64,
}

/// Updates the counters, the latest samples and the metrics. Clones share them.
#[derive(Debug, Clone)]
pub(super) struct Counters {
    metrics: Metrics,
    latest: Arc<Mutex<Latest>>,
}

/// The counters and the latest samples.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Latest {
    pub(super) counts: RelayCounts,
    pub(super) backlog: Option<Backlog>,
    pub(super) circuit: Circuit,
}

impl Counters {
    pub(super) fn new(metrics: Metrics) -> Self {
        Self {
            metrics,
            latest: Arc::default(),
        }
    }

    pub(super) fn latest(&self) -> Latest {
        *lock(&self.latest)
    }

    pub(super) fn published(&self, messages: usize) {
        lock(&self.latest).counts.published += messages as u64;
        self.metrics.add(&PUBLISHED, &[], messages as u64);
    }

    pub(super) fn parked(&self, messages: usize) {
        lock(&self.latest).counts.parked += messages as u64;
        self.metrics.add(&RELAY_PARKED, &[], messages as u64);
    }

    pub(super) fn dead(&self, messages: usize) {
        lock(&self.latest).counts.dead += messages as u64;
        self.metrics.add(&RELAY_DEAD, &[], messages as u64);
    }

    pub(super) fn circuit_opened(&self) {
        lock(&self.latest).counts.circuit_opened += 1;
        self.metrics.add(&CIRCUIT_OPENED, &[], 1);
    }

    pub(super) fn circuit(&self, circuit: Circuit) {
        self.metrics.set(&CIRCUIT_STATE, &[], circuit.as_gauge());
        lock(&self.latest).circuit = circuit;
    }

    pub(super) fn backlog(&self, backlog: Backlog) {
        let age = backlog.oldest.map(|oldest| oldest.age).unwrap_or_default();
        let lag = backlog.watermark_lag as f64;
        self.metrics.set(&PENDING, &[], backlog.pending as f64);
        self.metrics.set(&OLDEST_PENDING, &[], age.as_secs_f64());
        self.metrics.set(&WATERMARK_LAG, &[], lag);
        lock(&self.latest).backlog = Some(backlog);
    }
}
