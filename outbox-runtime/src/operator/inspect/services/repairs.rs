use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use super::Reconciliation;
use crate::operator::inspect::text::{command, option};

/// One [republish](crate::republish) of all events of an outbox that a consumer lacks.
///
/// It has all their types, because a run for each type would change the order of an aggregate's events.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::inspect::Repair;
/// use outbox_runtime::republish::Republish;
///
/// fn prepare<DB: Backend>(producer: &Outbox<DB>, repair: Repair) -> Republish {
///     let run = producer.republish(repair.consumer).of_other_service(repair.group);
///     run.event_types(repair.event_types).positions(repair.positions)
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Repair {
    /// The service that raised the events.
    pub producer: String,
    /// The consumer's service.
    pub service: String,
    /// The consumer group of that service.
    pub group: String,
    /// The consumer's name.
    pub consumer: String,
    /// The types with missing events.
    pub event_types: Vec<String>,
    /// The log ids from the first to the last missing event.
    pub positions: RangeInclusive<i64>,
}

impl Repair {
    /// The dry run of the `outbox` command that makes this repair.
    pub fn command(&self) -> String {
        let mut options = vec![option("--service", &self.producer)];
        if self.producer != self.service {
            options.push(option("--group", &self.group));
        }
        let event_types = self.event_types.iter();
        options.extend(event_types.map(|name| option("--event-type", name)));
        let first = self.positions.start();
        let last = self.positions.end();
        options.push(format!("--from {first} --to {last} --dry-run"));
        command("republish", &[&self.consumer], &options.join(" "))
    }
}

impl Reconciliation {
    /// The repairs for all missing events, one for each producer and consumer.
    pub fn repairs(&self) -> Vec<Repair> {
        let mut repairs = BTreeMap::new();
        for events in &self.events {
            for totals in &events.consumers {
                let first = totals.first_missing.first().map(|event| event.position);
                let Some((first, last)) = first.zip(totals.last_missing_position) else {
                    continue;
                };
                let key = (&events.service, &totals.service, &totals.consumer);
                let repair = repairs.entry(key).or_insert_with(|| Repair {
                    producer: events.service.clone(),
                    service: totals.service.clone(),
                    group: totals.group.clone(),
                    consumer: totals.consumer.clone(),
                    event_types: Vec::new(),
                    positions: first..=last,
                });
                repair.event_types.push(events.event_type.clone());
                repair.positions =
                    first.min(*repair.positions.start())..=last.max(*repair.positions.end());
            }
        }
        repairs.into_values().collect()
    }
}
