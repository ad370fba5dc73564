//! Keeps the events of each aggregate in order while they are published.
//!
//! A lane is in one publish call at a time, so a later event can't overtake one that is retried.

use std::collections::hash_map::Entry;
use std::collections::{BTreeMap, HashMap, VecDeque};
use std::hash::Hash;

use tokio::time::Instant;

use crate::policy::backoff::Backoff;

/// An item whose size counts towards the limits.
pub(in crate::relay) trait ByteSize {
    /// The size in bytes.
    fn bytes(&self) -> usize;
}

/// The limits of one call to the publisher.
#[derive(Debug, Clone, Copy)]
pub(in crate::relay) struct Quota {
    /// Maximum number of items.
    pub(super) items: usize,
    /// Maximum size of all items, unless the first item alone is larger.
    pub(in crate::relay) bytes: usize,
    /// Maximum size of the first item.
    pub(in crate::relay) first: usize,
    /// The number of calls that may start now, including this one.
    pub(in crate::relay) calls: usize,
}

/// Queues of items, one for each key. Items of one key are processed in order, different keys in parallel.
///
/// If a key fails, it waits for its retry with all items behind it. Other keys continue. A key is *busy* from
/// [`take`](Self::take) until [`done`](Self::done) or [`fail`](Self::fail). A busy key is not taken again.
#[derive(Debug)]
pub(in crate::relay) struct Lanes<K, T> {
    lanes: HashMap<K, Lane<T>>,
    /// Keys to check first, oldest first. An entry may be outdated, so the state of the lane decides.
    ready: VecDeque<K>,
    /// Keys that wait for a retry, by the time when it is due. Entries may be outdated, too.
    waiting: BTreeMap<Ticket, K>,
    tickets: u64,
    held: usize,
    held_bytes: usize,
    /// The number of items whose key waits for a retry.
    delayed: usize,
}

/// When a retry is due, and a number that makes it unique.
type Ticket = (Instant, u64);

#[derive(Debug)]
struct Lane<T> {
    queue: VecDeque<T>,
    state: State,
    attempts: u32,
    failing_since: Option<Instant>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum State {
    Ready,
    Waiting(Ticket),
    /// Items are being processed. If `dropped` is set, they must not come back.
    Busy {
        taken: usize,
        bytes: usize,
        dropped: bool,
    },
}

/// Items of one key, in order, that are being processed.
#[derive(Debug)]
pub(in crate::relay) struct LaneBatch<K, T> {
    pub(in crate::relay) key: K,
    /// At least one item.
    pub(super) items: VecDeque<T>,
}

impl<K, T> Default for Lanes<K, T> {
    fn default() -> Self {
        Self {
            lanes: HashMap::new(),
            ready: VecDeque::new(),
            waiting: BTreeMap::new(),
            tickets: 0,
            held: 0,
            held_bytes: 0,
            delayed: 0,
        }
    }
}

impl<K: Hash + Eq + Clone, T: ByteSize> Lanes<K, T> {
    /// Adds an item behind the others of its key.
    pub(in crate::relay) fn push(&mut self, key: K, item: T) {
        self.held += 1;
        self.held_bytes += item.bytes();
        match self.lanes.entry(key) {
            Entry::Occupied(mut entry) => {
                let lane = entry.get_mut();
                if let State::Waiting(_) = lane.state {
                    self.delayed += 1;
                }
                lane.queue.push_back(item);
            }
            Entry::Vacant(entry) => {
                self.ready.push_back(entry.key().clone());
                entry.insert(Lane {
                    queue: VecDeque::from([item]),
                    state: State::Ready,
                    attempts: 0,
                    failing_since: None,
                });
            }
        }
    }

    /// The number of items in the queues and in progress.
    pub(in crate::relay) fn held(&self) -> usize {
        self.held
    }

    /// The number of these items whose key waits for a retry.
    pub(in crate::relay) fn delayed(&self) -> usize {
        self.delayed
    }

    /// The size of the items in the queues and in progress.
    pub(in crate::relay) fn held_bytes(&self) -> usize {
        self.held_bytes
    }

    /// The keys whose last attempt failed.
    pub(super) fn failing(&self) -> impl Iterator<Item = &K> {
        let failing = self.lanes.iter().filter(|(_, lane)| lane.attempts > 0);
        failing.map(|(key, _)| key)
    }

    /// When the earliest retry is due.
    pub(super) fn next_retry(&self) -> Option<Instant> {
        self.waiting.keys().next().map(|&(due, _)| due)
    }

    /// Takes items of keys that are neither busy nor waiting and that `allowed` accepts, within `quota`. A key whose
    /// last attempt failed gives a single item. An item that does not fit ends the batch, because it would starve if
    /// smaller ones overtook it.
    pub(in crate::relay) fn take(
        &mut self,
        quota: Quota,
        allowed: impl Fn(&K) -> bool,
    ) -> Vec<LaneBatch<K, T>> {
        let mut batches = Vec::new();
        let mut left = quota.items;
        let mut room = quota.first;
        let mut rest = quota.bytes;
        let mut skipped = Vec::new();
        // Spread the keys over the calls, and the items of a call over its keys, because a publisher may have to wait
        // for each item before it sends the next one of the key.
        let keys = self.ready.len().div_ceil(quota.calls.max(1)).max(1);
        let portion = quota.items.div_ceil(keys);
        while left > 0
            && let Some(key) = self.ready.pop_front()
        {
            let Some(lane) = self.lanes.get_mut(&key) else {
                continue;
            };
            if lane.state != State::Ready {
                continue;
            }
            if !allowed(&key) {
                skipped.push(key);
                continue;
            }
            let most = if lane.attempts > 0 {
                1
            } else {
                portion.min(left)
            };
            let mut count = 0;
            let mut bytes = 0;
            let mut is_full = false;
            for item in lane.queue.iter().take(most) {
                let size = item.bytes();
                if size > room {
                    is_full = true;
                    break;
                }
                rest = rest.saturating_sub(size);
                room = rest;
                bytes += size;
                count += 1;
            }
            if count == 0 {
                skipped.push(key);
                break;
            }
            let items = match count == lane.queue.len() {
                // The usual case. It copies nothing.
                true => std::mem::take(&mut lane.queue),
                false => lane.queue.drain(..count).collect(),
            };
            left -= items.len();
            lane.state = State::Busy {
                taken: items.len(),
                bytes,
                dropped: false,
            };
            batches.push(LaneBatch { key, items });
            if is_full {
                break;
            }
        }
        for key in skipped.into_iter().rev() {
            self.ready.push_front(key);
        }
        batches
    }

    /// Finishes the items that were taken from the key, except those in `rest`. These go back to
    /// the front and may be taken immediately.
    pub(in crate::relay) fn done(&mut self, key: K, rest: Vec<T>) {
        self.finish(key, rest, None);
    }

    /// Finishes the items that were taken from the key, except those in `rest`. These go back to
    /// the front and are retried with backoff.
    pub(super) fn fail(&mut self, key: K, rest: Vec<T>, now: Instant, backoff: &Backoff) {
        self.finish(key, rest, Some((now, backoff)));
    }

    fn finish(&mut self, key: K, rest: Vec<T>, failed: Option<(Instant, &Backoff)>) {
        let Entry::Occupied(mut entry) = self.lanes.entry(key) else {
            return;
        };
        let lane = entry.get_mut();
        let State::Busy {
            taken,
            bytes,
            dropped,
        } = lane.state
        else {
            return;
        };
        self.held -= taken;
        self.held_bytes -= bytes;
        if rest.len() < taken {
            lane.attempts = 0;
            lane.failing_since = None;
        }
        if !dropped {
            self.held += rest.len();
            self.held_bytes += bytes_of(&rest);
            for item in rest.into_iter().rev() {
                lane.queue.push_front(item);
            }
        }
        if lane.queue.is_empty() {
            entry.remove();
        } else if let Some((now, backoff)) = failed.filter(|_| !dropped) {
            lane.attempts = lane.attempts.saturating_add(1);
            lane.failing_since.get_or_insert(now);
            self.tickets = self.tickets.wrapping_add(1);
            let ticket = (now + backoff.delay(lane.attempts), self.tickets);
            lane.state = State::Waiting(ticket);
            self.delayed += lane.queue.len();
            self.waiting.insert(ticket, entry.key().clone());
        } else {
            lane.state = State::Ready;
            self.ready.push_back(entry.key().clone());
        }
    }

    /// Removes a busy key and returns the items behind those in progress.
    pub(in crate::relay) fn remove(&mut self, key: &K) -> VecDeque<T> {
        let Some(Lane { queue, state, .. }) = self.lanes.remove(key) else {
            return VecDeque::new();
        };
        let (out, out_bytes) = match state {
            State::Busy { taken, bytes, .. } => (taken, bytes),
            State::Ready => (0, 0),
            State::Waiting(_) => {
                self.delayed -= queue.len();
                (0, 0)
            }
        };
        self.held -= out + queue.len();
        self.held_bytes -= out_bytes + bytes_of(&queue);
        queue
    }

    /// Whether there are items of the key.
    pub(in crate::relay) fn contains(&self, key: &K) -> bool {
        self.lanes.contains_key(key)
    }

    /// The size of the items of the key.
    pub(in crate::relay) fn bytes(&self, key: &K) -> usize {
        self.lanes.get(key).map_or(0, |lane| {
            let out = match lane.state {
                State::Busy { bytes, .. } => bytes,
                State::Ready | State::Waiting(_) => 0,
            };
            out + bytes_of(&lane.queue)
        })
    }

    /// When the key began to fail. `None` if its last attempt succeeded.
    pub(in crate::relay) fn failing_since(&self, key: &K) -> Option<Instant> {
        self.lanes.get(key)?.failing_since
    }

    /// Makes the keys ready whose retry is due.
    pub(super) fn wake_due(&mut self, now: Instant) {
        while let Some((&ticket, _)) = self.waiting.first_key_value()
            && ticket.0 <= now
        {
            self.wake(ticket);
        }
    }

    /// Makes up to `most` waiting keys ready before their retry is due, the next ones first. `wanted` gets the key and
    /// the time when it began to fail.
    pub(super) fn wake_early(&mut self, most: usize, wanted: impl Fn(&K, Instant) -> bool) {
        let is_wanted = |key: &K| {
            let since = self.failing_since(key);
            since.is_some_and(|since| wanted(key, since))
        };
        let waiting = self.waiting.iter().filter(|(_, key)| is_wanted(key));
        let tickets: Vec<Ticket> = waiting.map(|(&ticket, _)| ticket).take(most).collect();
        for ticket in tickets {
            self.wake(ticket);
        }
    }

    /// Removes the items of the keys that `gone` accepts. Items in progress don't come back, and their key stays busy
    /// until they are finished.
    pub(in crate::relay) fn drop_keys(&mut self, gone: impl Fn(&K) -> bool) {
        let held = &mut self.held;
        let held_bytes = &mut self.held_bytes;
        let delayed = &mut self.delayed;
        self.lanes.retain(|key, lane| {
            if !gone(key) {
                return true;
            }
            if let State::Waiting(_) = lane.state {
                *delayed -= lane.queue.len();
            }
            *held -= lane.queue.len();
            *held_bytes -= bytes_of(&lane.queue);
            lane.queue.clear();
            lane.attempts = 0;
            lane.failing_since = None;
            match &mut lane.state {
                State::Busy { dropped, .. } => {
                    *dropped = true;
                    true
                }
                State::Ready | State::Waiting(_) => false,
            }
        });
    }

    fn wake(&mut self, ticket: Ticket) {
        if let Some(key) = self.waiting.remove(&ticket)
            && let Some(lane) = self.lanes.get_mut(&key)
            && lane.state == State::Waiting(ticket)
        {
            lane.state = State::Ready;
            self.delayed -= lane.queue.len();
            self.ready.push_back(key);
        }
    }
}

fn bytes_of<'a, T: ByteSize + 'a>(items: impl IntoIterator<Item = &'a T>) -> usize {
    items.into_iter().map(ByteSize::bytes).sum()
}

#[cfg(test)]
mod tests;
