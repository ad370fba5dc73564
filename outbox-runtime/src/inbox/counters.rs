use std::sync::{Arc, Mutex};
use std::time::Duration;

use crate::handler::HandlerRegistration;
use crate::lock::lock;
use crate::store::ConsumerNames;
use crate::telemetry::metrics::{
    BATCH_MESSAGES, DUPLICATES, EXPIRED, FINAL_FAILURES, HANDLED, HANDLER_DURATION,
    HANDLER_RETRIES, INBOX_DEAD, INBOX_PARKED, LATE, Metric, Metrics, UNHANDLED, UNREADABLE,
};

/// Counters of a consumer since its start.
///
/// A message with several handlers is counted for each of them.
///
/// [`AppCounts`](crate::app::AppCounts) has an example.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ConsumerCounts {
    /// Messages whose handler has committed.
    pub handled: u64,
    /// Redeliveries of messages that were handled before or are being handled.
    pub duplicates: u64,
    /// Messages that were skipped because their stream had passed them, see `sequence` of the handler's attribute.
    pub late: u64,
    /// Messages that were skipped because they were older than the `expires_after` of their handler.
    pub expired: u64,
    /// Attempts that failed and were rolled back.
    pub failed_attempts: u64,
    /// Messages that were parked because they failed, wait behind one that failed, arrived while their consumer was
    /// paused, stalled or behind an open circuit, or wait for another program.
    pub parked: u64,
    /// Messages that became dead letters.
    pub dead: u64,
    /// Committed batches with several messages.
    pub batches: u64,
    /// Batches that were rolled back. Their messages are then handled one by one.
    pub batches_rolled_back: u64,
    /// Messages without a handler.
    pub unhandled: u64,
    /// Messages that could not be decoded, or whose schema version a consumer of this program does not support.
    pub unreadable: u64,
}

/// Counts for [`ConsumerCounts`] and the metrics. Clones share the counters.
#[derive(Debug, Clone)]
pub(super) struct Counters {
    counts: Arc<Mutex<ConsumerCounts>>,
    pub(super) metrics: Metrics,
    /// The methods take stored names of consumers. The labels are their newest names.
    names: ConsumerNames,
}

impl Counters {
    pub(super) fn new(metrics: Metrics) -> Self {
        Self {
            counts: Arc::default(),
            metrics,
            names: ConsumerNames::default(),
        }
    }

    /// A clone that knows the names of renamed consumers.
    pub(super) fn with_names(&self, names: &ConsumerNames) -> Self {
        Self {
            names: names.clone(),
            ..self.clone()
        }
    }

    fn add(&self, metric: &'static Metric, consumer: &str) {
        let labels = [("consumer", self.names.shown(consumer))];
        self.metrics.add(metric, &labels, 1);
    }

    pub(super) fn counts(&self) -> ConsumerCounts {
        *lock(&self.counts)
    }

    pub(super) fn handled(&self, consumer: &str, way: &str) {
        lock(&self.counts).handled += 1;
        let labels = [("consumer", self.names.shown(consumer)), ("way", way)];
        self.metrics.add(&HANDLED, &labels, 1);
    }

    pub(super) fn duplicate(&self, consumer: &str) {
        lock(&self.counts).duplicates += 1;
        self.add(&DUPLICATES, consumer);
    }

    pub(super) fn late(&self, consumer: &str) {
        lock(&self.counts).late += 1;
        self.add(&LATE, consumer);
    }

    pub(super) fn expired(&self, consumer: &str) {
        lock(&self.counts).expired += 1;
        self.add(&EXPIRED, consumer);
    }

    /// Records an attempt to handle a message. The metrics table lists the values of `outcome`.
    pub(super) fn attempted(
        &self,
        handler: &HandlerRegistration,
        outcome: &str,
        duration: Duration,
    ) {
        let labels = [
            ("consumer", self.names.shown(handler.consumer)),
            ("event_type", handler.event_type),
            ("outcome", outcome),
        ];
        let series = self.metrics.series(&HANDLER_DURATION, &labels);
        series.record(duration.as_secs_f64());
    }

    pub(super) fn retried(&self, consumer: &str) {
        self.add(&HANDLER_RETRIES, consumer);
    }

    pub(super) fn failed_attempt(&self) {
        lock(&self.counts).failed_attempts += 1;
    }

    pub(super) fn parked(&self, consumer: &str) {
        lock(&self.counts).parked += 1;
        self.add(&INBOX_PARKED, consumer);
    }

    pub(super) fn dead(&self, consumer: &str) {
        lock(&self.counts).dead += 1;
        self.add(&INBOX_DEAD, consumer);
    }

    pub(super) fn final_failure(&self, consumer: &str) {
        self.add(&FINAL_FAILURES, consumer);
    }

    pub(super) fn batch(&self, messages: usize) {
        lock(&self.counts).batches += 1;
        self.record_batch("committed", messages);
    }

    pub(super) fn batch_rolled_back(&self, messages: usize) {
        lock(&self.counts).batches_rolled_back += 1;
        self.record_batch("rolled_back", messages);
    }

    fn record_batch(&self, outcome: &str, messages: usize) {
        let labels = [("outcome", outcome)];
        let series = self.metrics.series(&BATCH_MESSAGES, &labels);
        series.record(messages as f64);
    }

    pub(super) fn unhandled(&self) {
        lock(&self.counts).unhandled += 1;
        self.metrics.add(&UNHANDLED, &[], 1);
    }

    pub(super) fn unreadable(&self, consumer: &str) {
        lock(&self.counts).unreadable += 1;
        self.add(&UNREADABLE, consumer);
    }
}
