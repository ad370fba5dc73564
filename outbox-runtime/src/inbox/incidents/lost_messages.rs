use std::collections::BTreeMap;
use std::sync::Mutex;

use crate::broker::Gap;
use crate::health::{HealthHandle, HealthReason};
use crate::lock::lock;
use crate::telemetry::metrics::{GAPS, Metrics};

/// The health key of lost messages.
const LOST: &str = "messages that the broker removed";

/// Reports messages that the broker has removed before they were read. The health names them until the process ends,
/// because only an operator can bring them back.
pub(crate) struct LostMessages {
    health: HealthHandle,
    metrics: Metrics,
    /// The number of messages by topic and partition. `None` if it is unknown.
    lost: Mutex<BTreeMap<TopicPartition, Option<u64>>>,
}

type TopicPartition = (String, Option<u32>);

impl LostMessages {
    pub(crate) const fn new(health: HealthHandle, metrics: Metrics) -> Self {
        Self {
            health,
            metrics,
            lost: Mutex::new(BTreeMap::new()),
        }
    }

    pub(crate) fn report(&self, gaps: Vec<Gap>) {
        if gaps.is_empty() {
            return;
        }
        let mut lost = lock(&self.lost);
        for gap in gaps {
            let Gap {
                topic,
                partition,
                messages,
            } = gap;
            self.metrics.add(&GAPS, &[("topic", topic.as_str())], 1);
            let total = lost.entry((topic, partition)).or_insert(Some(0));
            *total = total
                .zip(messages)
                .map(|(total, messages)| total.saturating_add(messages));
        }
        let lost: Vec<_> = lost.iter().map(describe).collect();
        let reason = format!(
            "the broker removed messages before this service read them: {}",
            lost.join(", ")
        );
        let remedy = "publish them again with `outbox republish`, if the outbox of their service still has them";
        self.health.alarm(LOST, HealthReason::new(reason, remedy));
    }
}

fn describe(((topic, partition), messages): (&TopicPartition, &Option<u64>)) -> String {
    let source = match partition {
        Some(partition) => format!("partition {partition} of {topic}"),
        None => topic.clone(),
    };
    match messages {
        Some(messages) => format!("{messages} in {source}"),
        None => format!("an unknown number in {source}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clock::Clock;

    #[test]
    fn the_health_adds_up_the_gaps_of_each_partition() {
        let health = HealthHandle::new();
        let metrics = Metrics::new("test", &Clock::system());
        let lost = LostMessages::new(health.clone(), metrics);
        lost.report(Vec::new());
        assert!(health.get().is_healthy());
        let gap = |partition, messages| Gap {
            topic: "outbox.events".to_owned(),
            partition,
            messages,
        };
        lost.report(vec![gap(Some(3), Some(5)), gap(Some(7), None)]);
        lost.report(vec![gap(Some(3), Some(2)), gap(None, Some(1))]);
        let text = health.get().to_string();
        let expected = "1 in outbox.events, 7 in partition 3 of outbox.events, an unknown number in partition 7 of \
                        outbox.events;";
        assert!(text.contains(expected), "{text}");
    }
}
