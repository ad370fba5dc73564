//! The readers and the acknowledged messages of a consumer group at a broker.
//!
//! Only the adapters of this crate provide it. Its types are not exported.
#![allow(unreachable_pub, reason = "hidden methods of the ports name the types")]
#![allow(dead_code, reason = "only the adapters use some parts")]

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fmt;

use async_trait::async_trait;
use time::OffsetDateTime;

use super::{BoxError, BrokerError, DatabaseBroker, Deliveries, InProcessBroker, Subscription};
use crate::domain::Message;

/// Where the position of a consumer group is stored.
pub enum GroupStorage<'a> {
    /// The adapter can't inspect it.
    Unknown,
    /// The broker stores nothing. The databases of its relays have the position.
    InProcess(&'a InProcessBroker),
    /// Beside each outbox that the group reads.
    Database(&'a DatabaseBroker),
    /// At the broker.
    Broker(&'a dyn GroupInspector),
}

impl<'a> GroupStorage<'a> {
    pub(crate) const fn in_process(self) -> Option<&'a InProcessBroker> {
        match self {
            Self::InProcess(broker) => Some(broker),
            _ => None,
        }
    }

    pub(crate) const fn database(self) -> Option<&'a DatabaseBroker> {
        match self {
            Self::Database(broker) => Some(broker),
            _ => None,
        }
    }

    /// The outboxes that have the positions: the address of each database, and the table. `None` if a broker has them.
    pub(crate) fn outboxes(self) -> Option<BTreeSet<(String, String)>> {
        match self {
            Self::InProcess(broker) => Some(broker.sources()),
            Self::Database(broker) => Some(broker.locations()),
            Self::Unknown | Self::Broker(_) => None,
        }
    }
}

/// Inspects consumer groups at a broker.
#[async_trait]
pub trait GroupInspector: Send + Sync {
    /// Identifies the servers and the namespace.
    fn address(&self) -> String;

    /// Like [`subscribe`](super::Subscriber::subscribe), with the label in the reader's name.
    async fn subscribe_as(
        &self,
        subscription: Subscription,
        label: Option<InboxLabel>,
    ) -> Result<Box<dyn Deliveries>, BrokerError>;

    /// The readers of the group, without those of the inbox with the id `own`.
    async fn other_readers(
        &self,
        subscription: &Subscription,
        own: u64,
    ) -> Result<Vec<GroupReader>, BoxError>;

    /// Searches each stream of the subscription for acknowledged messages. It does not move the group.
    async fn acknowledged(
        &self,
        subscription: &Subscription,
        search: &Search,
    ) -> Result<Vec<Acknowledged>, BoxError>;
}

/// Identifies the inbox of a reader. Of two inboxes, the lower label owns the group.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct InboxLabel {
    /// When the inbox first read the group, in Unix milliseconds.
    pub(crate) since: u64,
    pub(crate) id: u64,
}

impl InboxLabel {
    /// Parses the output of `Display`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let (since, id) = text.split_at_checked(12).filter(|it| it.1.len() == 16)?;
        Some(Self {
            since: u64::from_str_radix(since, 16).ok()?,
            id: u64::from_str_radix(id, 16).ok()?,
        })
    }

    /// Appends the label to the name of a reader.
    pub(crate) fn append_to(self, name: &str) -> String {
        format!("{name}-inbox-{self}")
    }

    /// The label that was [appended](Self::append_to) to a name.
    pub(crate) fn of_name(name: &str) -> Option<Self> {
        Self::parse(name.rsplit_once("-inbox-")?.1)
    }
}

/// Only hexadecimal digits, because older releases ignore consumers with other names.
impl fmt::Display for InboxLabel {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:012x}{:016x}", self.since, self.id)
    }
}

/// A current or former reader of a group.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GroupReader {
    /// It reads for this inbox.
    Active(InboxLabel),
    /// It has a label, and has stopped.
    Idle,
    /// Its inbox is unknown.
    Unlabelled,
}

/// Which acknowledged messages to read.
#[derive(Clone)]
pub struct Search {
    /// The first offset, by the name of the [stream](super::StreamOffset).
    pub(crate) from: BTreeMap<String, u64>,
    /// Whether all messages are needed, also of streams that are not in `from`. Otherwise, a sample with the newest
    /// ones is enough.
    pub(crate) is_exhaustive: bool,
}

impl Search {
    /// Maximum number of results for a stream.
    pub(crate) const fn max_messages(&self) -> usize {
        if self.is_exhaustive { 256 } else { 16 }
    }

    /// Maximum number of messages of any type to read from a stream.
    pub(crate) const fn max_scanned(&self) -> u32 {
        if self.is_exhaustive { u32::MAX } else { 1_024 }
    }

    /// The result for a stream before any message is read. The group has acknowledged nothing from `end` on.
    pub(crate) fn begin(&self, stream: String, end: u64) -> Acknowledged {
        let default = if self.is_exhaustive { 0 } else { end };
        let from = self.from.get(&stream).copied().unwrap_or(default);
        Acknowledged {
            stream,
            from,
            position: end,
            end,
            messages: VecDeque::new(),
            // Otherwise, the broker has lost the group's position.
            is_complete: from <= end,
        }
    }
}

/// The acknowledged messages of a stream with offsets in `from..end`.
pub struct Acknowledged {
    pub(crate) stream: String,
    pub(crate) from: u64,
    /// All messages before this offset are acknowledged.
    pub(crate) position: u64,
    pub(crate) end: u64,
    /// Those with the subscription's event types, each with its publish time.
    pub(crate) messages: VecDeque<(Message, OffsetDateTime)>,
    /// `false` if the search has reached a limit, or if the broker has removed messages.
    pub(crate) is_complete: bool,
}

impl Acknowledged {
    pub(crate) const fn has_offsets(&self) -> bool {
        self.from < self.end
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_names_with_a_whole_label_have_one() {
        let label = InboxLabel { since: 7, id: 9 };
        let name = label.append_to("outbox");
        assert_eq!(InboxLabel::of_name(&name), Some(label));
        for other in ["", "outbox-1", "my-inbox-1", &format!("{name}0")] {
            assert_eq!(InboxLabel::of_name(other), None, "{other}");
        }
    }
}
