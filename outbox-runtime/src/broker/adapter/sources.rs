use std::fmt;
use std::ops::RangeInclusive;

use super::Host;
use crate::broker::cloud_events::derived_id;
use crate::broker::foreign::ForeignTopic;
use crate::broker::{BrokerError, BrokerOptions, Gap, Subscription, Topics};
use crate::domain::{Metadata, part_of};

/// A source of messages for a subscription: a partition of a topic, or a foreign topic.
#[derive(Debug, Clone)]
pub(crate) struct Source {
    /// The topic's name in its namespace. A foreign topic has its full name.
    pub(crate) topic: String,
    /// `None` for a foreign topic.
    pub(crate) partition: Option<u16>,
}

impl Source {
    pub(crate) const fn is_foreign(&self) -> bool {
        self.partition.is_none()
    }

    /// The report that an unknown number of its messages was removed.
    pub(crate) fn gap(&self, topics: &Topics) -> Gap {
        Gap {
            topic: match self.is_foreign() {
                true => self.topic.clone(),
                false => topics.full_name(&self.topic, '.'),
            },
            partition: self.partition.map(u32::from),
            messages: None,
        }
    }
}

impl fmt::Display for Source {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.partition {
            Some(partition) => write!(f, "{}.{partition}", self.topic),
            None => f.write_str(&self.topic),
        }
    }
}

impl BrokerOptions {
    /// Identifies the namespace on these servers.
    pub(crate) fn address(&self, hosts: &[Host]) -> String {
        let mut hosts = Vec::from_iter(hosts.iter().map(Host::to_string));
        hosts.sort();
        derived_id(&[self.topics.namespace(), &hosts.join(",")]).to_string()
    }

    /// The partition of a message. All messages of an aggregate are in one.
    ///
    /// It is the 64-bit [FNV-1a](https://datatracker.ietf.org/doc/html/draft-eastlake-fnv) of the
    /// aggregate's id, folded to 32 bits, modulo the number of partitions. A message without an
    /// aggregate uses its own id.
    pub(crate) fn partition_of(&self, metadata: &Metadata) -> u16 {
        let partitions = self.partitions.get();
        match &metadata.aggregate {
            Some(aggregate) => part_of(aggregate.aggregate_id.bytes(), partitions),
            None => part_of(metadata.message_id.to_string().bytes(), partitions),
        }
    }

    /// The partition of a subscription, or all partitions.
    pub(crate) fn partitions_of(&self, subscription: &Subscription) -> RangeInclusive<u16> {
        match subscription.partition {
            Some(partition) => partition..=partition,
            None => 0..=self.partitions.get() - 1,
        }
    }

    /// Returns the sources of a subscription: its partition of each topic, or all partitions.
    ///
    /// A foreign topic has no partitions, so the reader of one partition reads all of it.
    pub(crate) fn sources(&self, subscription: &Subscription) -> Vec<Source> {
        let partitions = self.partitions_of(subscription);
        let topics = self.topics.of_all(&subscription.event_types);
        let own = topics.into_iter().flat_map(|topic| {
            partitions.clone().map(|partition| Source {
                topic: topic.to_owned(),
                partition: Some(partition),
            })
        });
        let is_read = |topic: &&ForeignTopic| {
            partitions.contains(&part_of(topic.name.bytes(), self.partitions.get()))
        };
        let foreign = self.foreign.iter().filter(is_read).map(|topic| Source {
            topic: topic.name.clone(),
            partition: None,
        });
        own.chain(foreign).collect()
    }

    /// Checks a subscription.
    ///
    /// # Errors
    /// [`BrokerError`] if its partition does not exist.
    pub(crate) fn check_partition(&self, subscription: &Subscription) -> Result<(), BrokerError> {
        let partitions = self.partitions.get();
        let Some(partition) = subscription.partition.filter(|it| *it >= partitions) else {
            return Ok(());
        };
        let missing = format!(
            "partition {partition} does not exist; there are {partitions} of them, and all services need the same \
             number"
        );
        Err(BrokerError::new("subscribing", missing))
    }
}
