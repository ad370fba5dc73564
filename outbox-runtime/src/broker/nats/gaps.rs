//! Detects messages that a stream has removed before a group received them.
//!
//! The partitions of a topic share the sequence numbers of its stream, so a reader can't see that one of its messages
//! is missing. That is why each message names the one that its publisher had sent to the partition before. If the
//! group has not received that one, the stream has removed or lost it. A message that is sent while others of its
//! partition are in flight can't name them, and only says that they exist.

use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use async_nats::jetstream::stream::RetentionPolicy;
use async_nats::{HeaderMap, HeaderName};

use super::connection::Connection;
use super::names::partition_of;
use super::stream;
use crate::broker::BoxError;
use crate::lock::lock;

/// The header with the sequence number of the publisher's previous message in the partition.
const PREVIOUS: HeaderName = HeaderName::from_static("Outbox-Previous");
/// The header of a message that was sent while an earlier one of its partition was not confirmed yet.
const FOLLOWS: HeaderName = HeaderName::from_static("Outbox-Follows");
/// The headers of messages that were sourced or republished from another stream, which has other sequence numbers.
const COPIED: [HeaderName; 2] = [
    HeaderName::from_static("Nats-Stream-Source"),
    HeaderName::from_static("Nats-Sequence"),
];

/// The messages that were sent to each partition.
#[derive(Debug, Default)]
pub(super) struct LastSent(Mutex<HashMap<String, Arc<Sent>>>);

#[derive(Debug, Default)]
struct Sent {
    /// The sequence number of the last confirmed message, or 0.
    confirmed: AtomicU64,
    in_flight: AtomicUsize,
}

/// A message whose confirmation is awaited.
pub(super) struct InFlight(Arc<Sent>);

impl LastSent {
    /// Adds the headers about the earlier messages in the partition of this subject.
    pub(super) fn start(&self, subject: &str, headers: &mut HeaderMap) -> InFlight {
        let partition = partition_of(subject);
        let mut all = lock(&self.0);
        let sent = match all.get(partition) {
            Some(sent) => Arc::clone(sent),
            None => Arc::clone(all.entry(partition.to_owned()).or_default()),
        };
        if sent.in_flight.fetch_add(1, Ordering::Relaxed) > 0 {
            headers.insert(FOLLOWS, "1");
        }
        if let previous @ 1.. = sent.confirmed.load(Ordering::Relaxed) {
            headers.insert(PREVIOUS, previous.to_string());
        }
        InFlight(sent)
    }
}

impl InFlight {
    pub(super) fn confirm(self, sequence: u64) {
        self.0.confirmed.store(sequence, Ordering::Relaxed);
    }
}

impl Drop for InFlight {
    fn drop(&mut self) {
        self.0.in_flight.fetch_sub(1, Ordering::Relaxed);
    }
}

/// The sequence number of the message that the publisher had sent to the partition before this one.
pub(super) fn previous(headers: Option<&HeaderMap>) -> Option<u64> {
    own(headers)?.get(PREVIOUS)?.as_str().parse().ok()
}

/// The headers, if they are about this stream.
fn own(headers: Option<&HeaderMap>) -> Option<&HeaderMap> {
    headers.filter(|headers| COPIED.into_iter().all(|name| headers.get(name).is_none()))
}

/// The highest sequence number that the group has received in a partition. For a new group, the one before its start.
#[derive(Debug)]
pub(super) struct LastReceived {
    sequence: AtomicU64,
    /// A message that needs no report: several messages can name the same missing one.
    missing: AtomicU64,
    /// The last message of any reader in this process. After the stream was created again, a publisher still names it.
    delivered: Arc<AtomicU64>,
}

impl LastReceived {
    pub(super) fn new(sequence: u64, delivered: Arc<AtomicU64>) -> Self {
        Self {
            sequence: AtomicU64::new(sequence),
            missing: AtomicU64::new(delivered.load(Ordering::Relaxed)),
            delivered,
        }
    }

    /// If a message follows others that the group may not have received, returns the first sequence number that they
    /// can have. `is_first`: the reader has received nothing yet, so it does not know what its group has.
    pub(super) fn unnamed(&self, headers: Option<&HeaderMap>, is_first: bool) -> Option<u64> {
        own(headers)?.get(FOLLOWS)?;
        let last = self.sequence.load(Ordering::Relaxed);
        let has_none = previous(headers).is_some_and(|previous| last <= previous);
        (is_first || has_none).then(|| last.saturating_add(1))
    }

    /// Records a message. Returns the sequence number of the `previous` one if the group has not received that.
    pub(super) fn receive(&self, sequence: u64, previous: Option<u64>) -> Option<u64> {
        let last = self.sequence.fetch_max(sequence, Ordering::Relaxed);
        self.delivered.store(sequence, Ordering::Relaxed);
        let missing = previous.filter(|&previous| last < previous)?;
        (self.missing.swap(missing, Ordering::Relaxed) != missing).then_some(missing)
    }
}

/// Whether the stream has removed or lost the `missing` message. It has not if an operator deleted only this one.
///
/// `sequence` and `subject` are those of the message that names it.
pub(super) async fn is_gap(
    connection: &Connection,
    name: &str,
    missing: u64,
    (sequence, subject): (u64, &str),
) -> Result<bool, BoxError> {
    // The stream uses its sequence numbers again.
    if missing >= sequence {
        return Ok(true);
    }
    let stream = stream::existing(connection, name).await?;
    let (config, state) = (&stream.cached_info().config, &stream.cached_info().state);
    let removes_single_messages = config.max_messages_per_subject > 0
        || config.allow_rollup
        || config.retention == RetentionPolicy::Interest;
    if missing < state.first_sequence || removes_single_messages {
        return Ok(true);
    }
    let stored = connection.next_message(name, missing).await?;
    Ok(stored.is_some_and(|stored| {
        stored.sequence == missing && partition_of(&stored.subject) != partition_of(subject)
    }))
}

/// Whether the stream has removed its messages up to this sequence number.
pub(super) async fn is_removed(
    connection: &Connection,
    name: &str,
    sequence: u64,
) -> Result<bool, BoxError> {
    let stream = stream::existing(connection, name).await?;
    Ok(sequence < stream.cached_info().state.first_sequence)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_message_is_missing_if_the_group_has_received_only_earlier_ones() {
        let last = LastReceived::new(10, Arc::default());
        // Redelivered, the first of its publisher, and without a gap.
        for (sequence, previous) in [(9, Some(7)), (12, None), (15, Some(12))] {
            assert_eq!(last.receive(sequence, previous), None, "{sequence}");
        }
        assert_eq!(last.receive(30, Some(25)), Some(25));
        assert_eq!(last.receive(31, Some(25)), None);
        // The stream was created again.
        assert_eq!(last.receive(32, Some(900)), Some(900));
        assert_eq!(last.receive(33, Some(900)), None);
    }

    #[test]
    fn partitions_are_distinguished() {
        let last = LastSent::default();
        let send = |subject| {
            let mut headers = HeaderMap::new();
            let in_flight = last.start(subject, &mut headers);
            (
                previous(Some(&headers)),
                headers.get(FOLLOWS).is_some(),
                in_flight,
            )
        };
        send("shop.events.1.order.placed.17").2.confirm(4);
        send("shop.events.1.paid.18").2.confirm(6);
        let first = send("shop.events.1.paid.19");
        assert!(matches!(first, (Some(6), false, _)));
        assert!(matches!(send("shop.events.1.paid.20"), (Some(6), true, _)));
        assert!(matches!(send("shop.events.11.paid.19"), (None, false, _)));
        assert!(matches!(send("shop.other.1.paid.19"), (None, false, _)));
        drop(first);
        assert!(matches!(send("shop.events.1.paid.19"), (Some(6), false, _)));
    }

    #[test]
    fn a_copied_message_names_no_previous_one() {
        let mut headers = HeaderMap::new();
        assert_eq!(previous(Some(&headers)), None);
        headers.insert(PREVIOUS, "17");
        assert_eq!(previous(Some(&headers)), Some(17));
        headers.insert("Nats-Stream-Source", "other 1");
        assert_eq!(previous(Some(&headers)), None);
    }
}
