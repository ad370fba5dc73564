use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};
use std::time::{Duration, Instant};

use outbox_runtime::MessageId;

use super::frames::WireMessage;

type Key = (String, String);
pub(super) type ConnectionId = u64;

/// The messages of the broker, until they are acknowledged.
///
/// The order of each key is kept: while a connection has messages of a key in flight, it also gets
/// the next ones, and returned messages are delivered first.
#[derive(Default)]
pub(super) struct Queue {
    lanes: HashMap<Key, Lane>,
    /// Keys with waiting messages and no connection. May contain outdated entries.
    free: VecDeque<Key>,
    /// Keys with waiting messages whose connection has others in flight. May contain outdated
    /// entries.
    owned: HashMap<ConnectionId, VecDeque<Key>>,
    in_flight: HashMap<u64, (Key, ConnectionId, Instant)>,
    next_tag: u64,
    seen: HashSet<MessageId>,
    /// Messages that were published again.
    pub(super) republished: u64,
    /// Deliveries after the first.
    pub(super) redelivered: u64,
}

#[derive(Default)]
struct Lane {
    owner: Option<ConnectionId>,
    waiting: BTreeMap<u64, (WireMessage, u32)>,
    in_flight: BTreeMap<u64, (WireMessage, u32)>,
}

impl Queue {
    /// Adds a message.
    pub(super) fn push(&mut self, message: WireMessage) {
        if !self.seen.insert(message.metadata.message_id) {
            self.republished += 1;
        }
        let key = message.metadata.ordering_key();
        let tag = self.next_tag;
        self.next_tag += 1;
        let lane = self.lanes.entry(key.clone()).or_default();
        lane.waiting.insert(tag, (message, 0));
        if lane.waiting.len() == 1 {
            self.schedule(key);
        }
    }

    /// Takes the next message for a connection. Returns it with its tag.
    pub(super) fn take(&mut self, to: ConnectionId) -> Option<(u64, WireMessage)> {
        loop {
            let own = self.owned.get_mut(&to).and_then(VecDeque::pop_front);
            let key = own.or_else(|| self.free.pop_front())?;
            let Some(lane) = self.lanes.get_mut(&key) else {
                continue;
            };
            if lane.owner.is_some_and(|owner| owner != to) {
                continue;
            }
            let Some((tag, (message, deliveries))) = lane.waiting.pop_first() else {
                continue;
            };
            lane.owner = Some(to);
            let deliveries = deliveries + 1;
            self.redelivered += u64::from(deliveries > 1);
            lane.in_flight.insert(tag, (message.clone(), deliveries));
            self.in_flight
                .insert(tag, (key.clone(), to, Instant::now()));
            if !lane.waiting.is_empty() {
                self.schedule(key);
            }
            return Some((tag, message));
        }
    }

    /// Removes an acknowledged message.
    pub(super) fn ack(&mut self, tag: u64) {
        self.settle(tag, false);
    }

    /// Returns the messages of a closed connection to the queue.
    pub(super) fn disconnect(&mut self, connection: ConnectionId) {
        let mut tags: Vec<_> = self
            .in_flight
            .iter()
            .filter(|(_, (_, owner, _))| *owner == connection)
            .map(|(tag, _)| *tag)
            .collect();
        // In ascending order, so that the key is released only after its last message has returned.
        tags.sort_unstable();
        for tag in tags {
            self.settle(tag, true);
        }
        self.owned.remove(&connection);
    }

    /// Number of messages that a connection has in flight.
    pub(super) fn in_flight(&self, connection: ConnectionId) -> usize {
        let owners = self.in_flight.values();
        owners.filter(|(_, owner, _)| *owner == connection).count()
    }

    /// Connections that have held a message for longer than the timeout.
    pub(super) fn timed_out(&self, ack_timeout: Duration) -> HashSet<ConnectionId> {
        let in_flight = self.in_flight.values();
        in_flight
            .filter(|(_, _, since)| since.elapsed() > ack_timeout)
            .map(|(_, owner, _)| *owner)
            .collect()
    }

    fn settle(&mut self, tag: u64, redeliver: bool) {
        let Some((key, _, _)) = self.in_flight.remove(&tag) else {
            return;
        };
        let Some(lane) = self.lanes.get_mut(&key) else {
            return;
        };
        if let Some(message) = lane.in_flight.remove(&tag).filter(|_| redeliver) {
            lane.waiting.insert(tag, message);
        }
        let is_free = lane.in_flight.is_empty();
        if is_free {
            lane.owner = None;
        }
        match lane.waiting.len() {
            0 if is_free => drop(self.lanes.remove(&key)),
            0 => {}
            // The key is not listed, or only in an outdated entry.
            waiting if is_free || (redeliver && waiting == 1) => self.schedule(key),
            _ => {}
        }
    }

    fn schedule(&mut self, key: Key) {
        match self.lanes.get(&key).and_then(|lane| lane.owner) {
            Some(owner) => self.owned.entry(owner).or_default().push_back(key),
            None => self.free.push_back(key),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bank::{Deposited, id};
    use crate::message;

    fn wire_message(account: &str, cents: i64) -> WireMessage {
        let account_id = id(account);
        let sequence = cents;
        (&message(&Deposited { account_id, cents }, account, sequence)).into()
    }

    fn taken(queue: &mut Queue, to: ConnectionId) -> Option<(u64, i64)> {
        let (tag, message) = queue.take(to)?;
        Some((tag, message.metadata.aggregate.unwrap().sequence))
    }

    #[test]
    fn a_key_stays_with_a_connection_until_its_messages_are_done() {
        let mut queue = Queue::default();
        for sequence in 1..=3 {
            queue.push(wire_message("a", sequence));
        }
        let (first, one) = taken(&mut queue, 1).unwrap();
        assert_eq!((one, taken(&mut queue, 2)), (1, None));
        let (second, two) = taken(&mut queue, 1).unwrap();
        assert_eq!(two, 2);
        queue.ack(first);
        assert_eq!(taken(&mut queue, 2), None);
        queue.ack(second);
        assert_eq!(taken(&mut queue, 2).map(|(_, three)| three), Some(3));
    }

    #[test]
    fn a_redelivered_message_goes_to_the_front() {
        let mut queue = Queue::default();
        for sequence in 1..=3 {
            queue.push(wire_message("a", sequence));
        }
        taken(&mut queue, 1).unwrap();
        taken(&mut queue, 1).unwrap();
        queue.disconnect(1);
        let order: Vec<_> = std::iter::from_fn(|| taken(&mut queue, 2))
            .map(|(_, sequence)| sequence)
            .collect();
        assert_eq!(order, [1, 2, 3]);
        assert_eq!((queue.redelivered, queue.in_flight(2)), (2, 3));
    }
}
