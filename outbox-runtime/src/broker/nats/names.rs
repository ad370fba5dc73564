//! Names of streams, subjects and consumers.

use crate::broker::adapter::name_part;
use crate::broker::cloud_events::derived_id;
use crate::broker::group::InboxLabel;
use crate::broker::{BrokerOptions, Topics};
use crate::clock::Clock;
use crate::domain::Message;

/// The longest token for an event type or an aggregate id, in bytes.
const LONGEST_TOKEN: usize = 200;
/// The longest group in a consumer's name, which may have 255 bytes.
const LONGEST_GROUP: usize = 80;
const LONGEST_GROUP_IN_FORMAT_1: usize = 100;

/// The stream of a topic.
pub(super) fn stream(topics: &Topics, topic: &str) -> String {
    topics.full_name(topic, '_')
}

/// All subjects of a topic's stream.
pub(super) fn subjects(topics: &Topics, topic: &str) -> String {
    format!("{}.>", topics.full_name(topic, '.'))
}

/// The subjects of one partition.
pub(super) fn subjects_of_partition(topics: &Topics, topic: &str, partition: u16) -> String {
    format!("{}.{partition}.>", topics.full_name(topic, '.'))
}

/// The subjects of an event type in one partition.
pub(super) fn subjects_of_type(topics: &Topics, event_type: &str, partition: u16) -> String {
    let topic = topics.full_name(topics.of(event_type), '.');
    format!("{topic}.{partition}.{}.>", tokens(event_type))
}

/// The subject of a message: namespace, topic, partition, event type, aggregate id.
pub(super) fn subject(options: &BrokerOptions, message: &Message) -> String {
    let (topics, metadata) = (&options.topics, &message.metadata);
    let topic = topics.full_name(topics.of(&metadata.event_type), '.');
    let partition = options.partition_of(metadata);
    let event_type = tokens(&metadata.event_type);
    let key = match &metadata.aggregate {
        Some(aggregate) => token(&aggregate.aggregate_id),
        None => metadata.message_id.to_string(),
    };
    format!("{topic}.{partition}.{event_type}.{key}")
}

/// The start of a subject up to the partition.
pub(super) fn partition_of(subject: &str) -> &str {
    let end = subject.match_indices('.').nth(2).map(|(end, _)| end);
    end.and_then(|end| subject.get(..end)).unwrap_or(subject)
}

/// Any text as one token of a subject, which must not be empty.
fn token(text: &str) -> String {
    match text {
        "" => "=".to_owned(),
        _ => name_part(text, '=', false, LONGEST_TOKEN),
    }
}

/// An event type as the tokens between its dots.
fn tokens(event_type: &str) -> String {
    match event_type.split('.').any(str::is_empty) {
        true => token(event_type),
        false => name_part(event_type, '=', true, LONGEST_TOKEN),
    }
}

/// The prefix of a consumer's name in format 1, and the one for new consumers. They differ only for long groups.
pub(super) type Prefixes = [String; 2];

/// A group in the names of consumers, in the order of [`Prefixes`].
fn group_names(group: &str) -> [String; 2] {
    let mut format_1 = name_part(group, '=', false, usize::MAX);
    if format_1.len() > LONGEST_GROUP_IN_FORMAT_1 {
        format_1 = format!("={}", derived_id(&["group", group]).as_uuid().simple());
    }
    [format_1, name_part(group, '=', false, LONGEST_GROUP)]
}

/// The name of a consumer, after the prefix that it shares with the others of its group and source.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ConsumerName {
    pub(super) generation: u64,
    /// Distinguishes consumers that were created at the same moment. The label of the inbox follows its UUID.
    pub(super) nonce: String,
}

impl ConsumerName {
    pub(super) fn new(generation: u64, label: Option<InboxLabel>) -> Self {
        let mut nonce = Clock::system().new_id().simple().to_string();
        nonce.extend(label.map(|label| label.to_string()));
        Self { generation, nonce }
    }

    pub(super) fn label(&self) -> Option<InboxLabel> {
        InboxLabel::parse(self.nonce.get(uuid::fmt::Simple::LENGTH..)?)
    }

    /// The prefixes for a partition.
    pub(super) fn prefixes(group: &str, partition: u16) -> Prefixes {
        group_names(group).map(|group| format!("{group}-{partition}-"))
    }

    /// The prefixes for a foreign stream, which services of several namespaces may read.
    pub(super) fn foreign_prefixes(topics: &Topics, group: &str) -> Prefixes {
        group_names(group).map(|group| format!("{}-{group}-foreign-", topics.namespace()))
    }

    pub(super) fn parse(name: &str, prefix: &str) -> Option<Self> {
        let (generation, nonce) = name.strip_prefix(prefix)?.split_once('-')?;
        let is_nonce = !nonce.is_empty() && nonce.bytes().all(|byte| byte.is_ascii_hexdigit());
        Some(Self {
            generation: generation.parse().ok().filter(|_| is_nonce)?,
            nonce: nonce.to_owned(),
        })
    }

    pub(super) fn full(&self, prefix: &str) -> String {
        format!("{prefix}{}-{}", self.generation, self.nonce)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_text_is_a_token() {
        assert_eq!(token("order-17_a"), "order-17_a");
        assert_eq!(token(""), "=");
        assert_eq!(token("="), "=3D");
        assert_eq!(token("a.b *>ö"), "a=2Eb=20=2A=3E=C3=B6");
        assert_eq!(tokens("order.placed"), "order.placed");
        assert_eq!(tokens("order..placed."), "order=2E=2Eplaced=2E");
        assert_eq!(tokens(""), "=");
        let long = "é".repeat(5_000);
        assert!(token(&long).len() <= LONGEST_TOKEN);
        assert_ne!(token(&long), token(&format!("{long}x")));
    }

    #[test]
    fn consumers_of_other_partitions_and_groups_are_recognised() {
        let [format_1, prefix] = ConsumerName::prefixes("a-b", 1);
        assert_eq!(format_1, prefix);
        assert_eq!(prefix, "a-b-1-");
        let name = ConsumerName {
            generation: 12,
            nonce: "0af".to_owned(),
        };
        assert_eq!(
            ConsumerName::parse(&name.full(&prefix), &prefix),
            Some(name)
        );
        let [_, long] = ConsumerName::prefixes(&"ö".repeat(99), 65_535);
        assert!(long.len() < 120);
        assert_ne!(long, ConsumerName::prefixes(&"ö".repeat(98), 65_535)[1]);
        for other in [
            "a-b-1-",
            "a-b-1-x-0af",
            "a-b-1-1-",
            "a-b-1-2-3-0af",
            "a-b-11-1-0af",
        ] {
            assert_eq!(ConsumerName::parse(other, &prefix), None, "{other}");
        }
    }
}
