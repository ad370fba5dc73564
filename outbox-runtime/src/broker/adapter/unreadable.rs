use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex};

use tracing::debug;

use crate::lock::lock;

/// The topics that a subscription can't read at the moment, with the reasons. It reads its other
/// topics and retries these.
#[derive(Clone, Default)]
pub(crate) struct UnreadableTopics(Arc<Mutex<BTreeMap<String, String>>>);

impl UnreadableTopics {
    /// Records a failed attempt to read the topic.
    pub(crate) fn insert(&self, topic: &str, reason: &impl fmt::Display) {
        let reason = reason.to_string();
        // The health has it, and logs it once for all partitions.
        debug!(topic, reason, "can't read a topic; retrying");
        lock(&self.0).insert(topic.to_owned(), reason);
    }

    /// Records that the topic is read.
    pub(crate) fn remove(&self, topic: &str) {
        lock(&self.0).remove(topic);
    }

    /// The topics.
    pub(crate) fn topics(&self) -> Vec<String> {
        lock(&self.0).keys().cloned().collect()
    }

    /// All reasons, for [`Deliveries::problem`](crate::broker::Deliveries::problem).
    pub(crate) fn problem(&self) -> Option<String> {
        let reasons: Vec<String> = lock(&self.0).values().cloned().collect();
        (!reasons.is_empty()).then(|| reasons.join("; "))
    }
}
