//! Emits metrics. Without the feature `metrics`, all functions do nothing.
#![cfg_attr(not(feature = "metrics"), allow(dead_code, unused_variables))]

use std::sync::Arc;

use time::OffsetDateTime;

#[cfg(feature = "metrics")]
use super::facades::{v24, v25};
use super::table::Metric;
use crate::clock::Clock;

/// Registers the descriptions and units of all metrics with the recorder.
///
/// `App::start` calls it. Without an `App`, call it after you have installed the recorder. Without the feature
/// `metrics` it does nothing.
pub fn describe() {
    #[cfg(feature = "metrics")]
    for metric in super::table::METRICS {
        v24::describe(metric);
        v25::describe(metric);
    }
}

/// The metrics of a service.
///
/// All have the label `service`. Otherwise, gauges of several outboxes in a process would overwrite each other.
#[derive(Debug, Clone)]
pub(crate) struct Metrics {
    service: Arc<str>,
    /// The clock for delays that begin on another machine.
    clock: Clock,
}

/// Names and values of labels, without the label `service`.
pub(super) type Labels<'a> = &'a [(&'static str, &'a str)];

impl Metrics {
    pub(crate) fn new(service: &str, clock: &Clock) -> Self {
        Self {
            service: service.into(),
            clock: clock.clone(),
        }
    }

    /// Increases a counter.
    pub(crate) fn add(&self, metric: &'static Metric, labels: Labels<'_>, by: u64) {
        #[cfg(feature = "metrics")]
        if by > 0 {
            v24::add(metric, &self.service, labels, by);
            v25::add(metric, &self.service, labels, by);
        }
    }

    /// Sets a gauge.
    pub(crate) fn set(&self, metric: &'static Metric, labels: Labels<'_>, value: f64) {
        #[cfg(feature = "metrics")]
        {
            v24::set(metric, &self.service, labels, value);
            v25::set(metric, &self.service, labels, value);
        }
    }

    /// A histogram with these labels, to record several values.
    pub(crate) fn series(&self, metric: &'static Metric, labels: Labels<'_>) -> Series {
        Series {
            #[cfg(feature = "metrics")]
            histograms: (
                v24::histogram(metric, &self.service, labels),
                v25::histogram(metric, &self.service, labels),
            ),
            #[cfg(feature = "metrics")]
            now: self.clock.now().into(),
        }
    }
}

/// A histogram with its labels.
pub(crate) struct Series {
    #[cfg(feature = "metrics")]
    histograms: (v24::Histogram, v25::Histogram),
    #[cfg(feature = "metrics")]
    now: OffsetDateTime,
}

impl Series {
    /// Records a number, or a duration in seconds.
    pub(crate) fn record(&self, value: f64) {
        #[cfg(feature = "metrics")]
        {
            self.histograms.0.record(value);
            self.histograms.1.record(value);
        }
    }

    /// Records the time between `then` and the creation of this series; 0 if `then` is later.
    pub(crate) fn record_since(&self, then: OffsetDateTime) {
        #[cfg(feature = "metrics")]
        self.record(seconds_between(then, self.now));
    }
}

fn seconds_between(then: OffsetDateTime, now: OffsetDateTime) -> f64 {
    (now - then).as_seconds_f64().max(0.0)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn a_negative_delay_is_zero() {
        let now = OffsetDateTime::UNIX_EPOCH + Duration::from_secs(10);
        let second = Duration::from_secs(1);
        assert_eq!(seconds_between(now - second, now), 1.0);
        assert_eq!(seconds_between(now + second, now), 0.0);
    }
}
