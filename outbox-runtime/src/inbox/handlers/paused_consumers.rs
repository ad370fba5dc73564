use std::collections::BTreeSet;

use tracing::{info, warn};

use crate::health::HealthHandle;
use crate::store::{ConsumerList, PauseRow};
use crate::telemetry::metrics::{INBOX_PAUSED, Metrics};

/// Reports the consumers that an operator has paused to the log, the health and the metrics. Dropping it removes the
/// reports from the health.
pub(crate) struct PausedConsumers {
    health: HealthHandle,
    metrics: Metrics,
    /// The stored name and the metric label of each consumer of this instance.
    own: Vec<(&'static str, String)>,
    /// The stored names of the paused consumers of all programs.
    reported: BTreeSet<String>,
}

impl PausedConsumers {
    pub(crate) const fn new(
        health: HealthHandle,
        metrics: Metrics,
        own: Vec<(&'static str, String)>,
    ) -> Self {
        Self {
            health,
            metrics,
            own,
            reported: BTreeSet::new(),
        }
    }

    pub(crate) fn update(&mut self, list: &ConsumerList) {
        for (stored, label) in &self.own {
            let is_paused = u8::from(list.pause_of(stored).is_some());
            let labels = [("consumer", label.as_str())];
            self.metrics.set(&INBOX_PAUSED, &labels, is_paused.into());
        }
        for pause in &list.pauses {
            let PauseRow {
                operator, reason, ..
            } = pause;
            let consumer = list.names.shown(&pause.consumer);
            let text = format!(
                "an operator has paused the consumer {consumer}, so its messages wait for `outbox consumers resume`; \
                 {operator}: {reason}"
            );
            self.health
                .degrade_from_tables(&health_key(&pause.consumer), text);
            if self.reported.insert(pause.consumer.clone()) {
                warn!(
                    consumer,
                    operator, reason, "an operator has paused the consumer"
                );
            }
        }
        self.reported.retain(|stored| {
            let is_paused = list.pause_of(stored).is_some();
            if !is_paused {
                self.health.recover(&health_key(stored));
                let consumer = list.names.shown(stored);
                info!(consumer, "an operator has resumed the consumer");
            }
            is_paused
        });
    }
}

impl Drop for PausedConsumers {
    fn drop(&mut self) {
        for stored in &self.reported {
            self.health.recover(&health_key(stored));
        }
    }
}

fn health_key(consumer: &str) -> String {
    format!("operator's pause of {consumer}")
}
