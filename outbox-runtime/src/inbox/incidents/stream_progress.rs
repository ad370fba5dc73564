//! How far the consumer group has acknowledged one stream of the broker. It has no I/O.
//!
//! A delivery at or before that mark begins a replay, and all deliveries up to the mark belong to it. The mark never
//! passes a message that is not acknowledged, so a backlog is never a replay, however old it is.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use tokio::time::Instant;

/// After this time without messages, the next one is published later than all earlier ones, whatever its publisher.
const IDLE: Duration = Duration::from_secs(1);

/// The position of a message in its stream.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Mark {
    pub(super) offset: Option<u64>,
    /// The publish time in Unix microseconds.
    pub(super) time: i64,
}

impl Mark {
    /// Whether the other message is not newer. A stream that was created again uses offsets again, but no times.
    fn covers(self, other: Self) -> bool {
        other.offset <= self.offset && other.time <= self.time
    }

    /// The mark after another message. Publishers can set the times, so they need not increase.
    fn with(self, next: Self) -> Self {
        match self.covers(next) {
            true => self,
            false => Self {
                offset: next.offset,
                time: next.time.max(self.time),
            },
        }
    }
}

/// The last replay of a stream.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct LastReplay {
    id: String,
    /// The last message that the group had acknowledged before.
    until: Mark,
}

/// What outlasts a restart.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct StoredProgress {
    pub(super) acknowledged: Option<Mark>,
    replay: Option<LastReplay>,
}

/// The progress in one stream.
#[derive(Debug, Default)]
pub(super) struct StreamProgress {
    /// The newest received message. A replay resets it.
    received: Option<Mark>,
    /// The unacknowledged deliveries by their numbers, each with the mark before it.
    pending: BTreeMap<u64, Option<Mark>>,
    replay: Option<LastReplay>,
    /// What was acknowledged when the stream was last idle. Messages without an offset are compared with it, because
    /// neighbours can have equal or swapped times.
    settled: Option<Mark>,
    active_at: Option<Instant>,
}

impl StreamProgress {
    pub(super) fn new(stored: StoredProgress) -> Self {
        Self {
            received: stored.acknowledged,
            replay: stored.replay,
            ..Self::default()
        }
    }

    pub(super) fn stored(&self) -> StoredProgress {
        StoredProgress {
            acknowledged: self.acknowledged(),
            replay: self.replay.clone(),
        }
    }

    pub(super) fn has_pending(&self) -> bool {
        !self.pending.is_empty()
    }

    /// All messages up to this one are acknowledged.
    fn acknowledged(&self) -> Option<Mark> {
        let oldest = self.pending.first_key_value();
        oldest.map_or(self.received, |(_, before)| *before)
    }

    /// Records a delivery, and returns the id of its replay. Numbers must increase. If a replay begins, `new_id`
    /// receives the id of the last one.
    pub(super) fn receive(
        &mut self,
        number: u64,
        mark: Mark,
        now: Instant,
        new_id: impl FnOnce(Option<&str>) -> String,
    ) -> Option<&str> {
        let active_at = self.active_at.replace(now);
        if !self.has_pending() && active_at.is_none_or(|at| now - at >= IDLE) {
            self.settled = self.received;
        }
        let known = match mark.offset {
            Some(_) => self.acknowledged(),
            None => self.settled,
        };
        if let Some(known) = known.filter(|known| known.covers(mark)) {
            let last = self.replay.take();
            let known = self.acknowledged().map_or(known, |newer| known.with(newer));
            self.replay = Some(LastReplay {
                id: new_id(last.as_ref().map(|last| last.id.as_str())),
                until: last.map_or(known, |last| last.until.with(known)),
            });
            (self.received, self.settled) = (None, None);
            self.pending.clear();
        }
        let before = self.received.map(|before| match mark.offset {
            Some(_) => before,
            None => Mark {
                time: before.time.min(mark.time.saturating_sub(1)),
                ..before
            },
        });
        self.pending.insert(number, before);
        self.received = Some(self.received.map_or(mark, |newest| newest.with(mark)));
        let replay = self.replay.as_ref().filter(|last| last.until.covers(mark));
        replay.map(|replay| replay.id.as_str())
    }

    pub(super) fn acknowledge(&mut self, number: u64, now: Instant) {
        self.pending.remove(&number);
        self.active_at = Some(now);
    }

    /// Forgets a delivery that was not acknowledged, and all later ones. The broker continues with it.
    pub(super) fn forget(&mut self, number: u64) {
        if let Some(&before) = self.pending.get(&number) {
            self.received = before;
            drop(self.pending.split_off(&number));
        }
    }
}

#[cfg(test)]
mod tests;
