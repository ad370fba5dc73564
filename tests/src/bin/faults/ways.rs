//! Logs each way in which a worker has handled a message, so that a cell can check it.

use std::collections::BTreeSet;
use std::sync::Mutex;

use metrics::{Counter, Gauge, Histogram, Key, KeyName, Metadata, Recorder, SharedString, Unit};
use outbox_tests::faults::WAY_REACHED;

/// Has the ways that are in the log. The runtime registers a counter whenever it adds to it.
#[derive(Default)]
pub(crate) struct WayLog(Mutex<BTreeSet<String>>);

impl Recorder for WayLog {
    fn register_counter(&self, key: &Key, _: &Metadata<'_>) -> Counter {
        for way in key.labels().filter(|label| label.key() == "way") {
            let mut logged = self.0.lock().expect("the lock is not poisoned");
            if logged.insert(way.value().to_owned()) {
                tracing::warn!("{WAY_REACHED} `{}`", way.value());
            }
        }
        Counter::noop()
    }

    fn register_gauge(&self, _: &Key, _: &Metadata<'_>) -> Gauge {
        Gauge::noop()
    }

    fn register_histogram(&self, _: &Key, _: &Metadata<'_>) -> Histogram {
        Histogram::noop()
    }

    fn describe_counter(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}

    fn describe_gauge(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}

    fn describe_histogram(&self, _: KeyName, _: Option<Unit>, _: SharedString) {}
}
