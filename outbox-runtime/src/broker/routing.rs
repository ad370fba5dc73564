use std::collections::BTreeMap;
use std::fmt;
use std::num::NonZeroU16;

use serde::{Deserialize, Serialize};

/// The options that decide where a message is published.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// async fn print_routing<DB: Backend>(outbox: &Outbox<DB>) -> Result<()> {
///     if let Some(routing) = outbox.operations().stored_routing().await? {
///         println!("{routing}");
///     }
///     Ok(())
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Routing {
    /// The namespace of the topics.
    pub namespace: String,
    /// The topics of the event types that are not in the default topic.
    pub topics: BTreeMap<String, String>,
    /// The number of partitions. `None` if the broker knows it.
    pub partitions: Option<NonZeroU16>,
}

impl Routing {
    /// Whether both send each message to the same place.
    pub fn agrees_with(&self, other: &Self) -> bool {
        let partitions = self.partitions.zip(other.partitions);
        self.namespace == other.namespace
            && self.topics == other.topics
            && partitions.is_none_or(|(own, other)| own == other)
    }
}

impl fmt::Display for Routing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "namespace {}", self.namespace)?;
        if let Some(partitions) = self.partitions {
            write!(f, ", {partitions} partitions")?;
        }
        let mut topics = self.topics.iter();
        topics.try_for_each(|(event_type, topic)| write!(f, ", topic {event_type}={topic}"))
    }
}
