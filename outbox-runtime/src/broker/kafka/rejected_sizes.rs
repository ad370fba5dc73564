//! Sizes of messages that the broker rejected.

use std::collections::HashMap;
use std::sync::Mutex;

use super::record::Record;
use crate::lock::lock;

/// The smallest rejected size of each topic.
///
/// A rejected message stops the producer, with all messages in flight. So messages of this size or
/// more are sent alone, until the broker accepts one.
#[derive(Default)]
pub(super) struct RejectedSizes(Mutex<HashMap<String, usize>>);

impl RejectedSizes {
    /// Whether the record has to be sent alone.
    pub(super) fn contains(&self, record: &Record<'_>) -> bool {
        let sizes = lock(&self.0);
        let size = sizes.get(record.topic);
        size.is_some_and(|&size| record.body.len() >= size)
    }

    /// Records that the broker rejected a message of this size. Zero: it rejects all messages.
    pub(super) fn insert(&self, topic: &str, size: usize) {
        let mut sizes = lock(&self.0);
        let smallest = sizes.entry(topic.to_owned()).or_insert(size);
        *smallest = size.min(*smallest);
    }

    /// Records that the broker accepted a message of this size.
    pub(super) fn remove(&self, topic: &str, size: usize) {
        let mut sizes = lock(&self.0);
        if sizes.get(topic).is_some_and(|&smallest| size >= smallest) {
            sizes.remove(topic);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::borrow::Cow;

    use rdkafka::message::OwnedHeaders;

    use super::*;

    #[test]
    fn larger_messages_are_known_until_one_is_accepted() {
        let rejected_sizes = RejectedSizes::default();
        let is_known = |topic, size| {
            let body = Cow::Owned("x".repeat(size));
            let headers = OwnedHeaders::new();
            rejected_sizes.contains(&Record {
                topic,
                partition: None,
                key: None,
                headers,
                body,
            })
        };
        rejected_sizes.insert("a", 100);
        rejected_sizes.insert("a", 200);
        assert!(is_known("a", 100) && !is_known("a", 99) && !is_known("b", 100));
        rejected_sizes.remove("a", 99);
        assert!(is_known("a", 100));
        rejected_sizes.remove("a", 100);
        assert!(!is_known("a", 100));
        rejected_sizes.insert("a", 0);
        assert!(is_known("a", 0));
    }
}
