use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use crate::broker::PublishError;
use crate::domain::Message;
use crate::health::{HealthHandle, HealthReason};
use crate::lock::lock;
use crate::telemetry::metrics::{Metrics, NO_SUBSCRIPTION};

/// The health key of event types without a subscription.
const SUBSCRIPTIONS: &str = "the relay's event types without a subscription";

/// Reports event types to which no consumer group has subscribed, each once. Clones share the state.
#[derive(Clone)]
pub(in crate::relay) struct MissingSubscriptions {
    health: HealthHandle,
    metrics: Metrics,
    event_types: Arc<Mutex<BTreeSet<String>>>,
}

impl MissingSubscriptions {
    pub(in crate::relay) fn new(health: HealthHandle, metrics: Metrics) -> Self {
        Self {
            health,
            metrics,
            event_types: Arc::default(),
        }
    }

    /// Updates the report with the results of a call to the publisher.
    pub(in crate::relay) fn update(
        &self,
        messages: &[Message],
        results: &[Result<(), PublishError>],
    ) {
        let mut event_types = lock(&self.event_types);
        let mut count = 0;
        let mut has_changed = false;
        for (message, result) in messages.iter().zip(results) {
            let event_type = message.metadata.event_type.as_str();
            match result {
                Ok(()) => has_changed |= event_types.remove(event_type),
                Err(PublishError::NoSubscription) => {
                    count += 1;
                    if !event_types.contains(event_type) {
                        event_types.insert(event_type.to_owned());
                        has_changed = true;
                    }
                }
                Err(_) => {}
            }
        }
        self.metrics.add(&NO_SUBSCRIPTION, &[], count);
        if has_changed {
            self.report(&event_types);
        }
    }

    fn report(&self, event_types: &BTreeSet<String>) {
        if event_types.is_empty() {
            return self.health.recover(SUBSCRIPTIONS);
        }
        let names: Vec<_> = event_types.iter().map(String::as_str).collect();
        let reason = format!(
            "no consumer group has subscribed to these event types: {}; their messages count as published",
            names.join(", ")
        );
        let remedy = "start a service that handles them, or allow it in the broker's options";
        self.health
            .degrade(SUBSCRIPTIONS, HealthReason::new(reason, remedy));
    }
}
