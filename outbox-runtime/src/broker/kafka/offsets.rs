//! The offset up to which a partition is finished.

use std::collections::BTreeMap;

use super::checkpoint::{Checkpoint, Position};

/// The unfinished messages of a partition.
#[derive(Debug, Default)]
pub(super) struct OffsetTracker {
    /// By offset, each with the message before it.
    unfinished: BTreeMap<i64, Option<Checkpoint>>,
    /// The position after the last delivered or skipped message. `None` before the first.
    next: Option<Position>,
}

impl OffsetTracker {
    pub(super) const fn starting_at(position: Position) -> Self {
        Self {
            unfinished: BTreeMap::new(),
            next: Some(position),
        }
    }

    /// Adds a message that is delivered.
    pub(super) fn start(&mut self, message: Checkpoint) {
        let before = self.next.and_then(|next| next.checkpoint);
        self.unfinished.entry(message.offset).or_insert(before);
        self.skip(message);
    }

    /// Skips a message that is not delivered.
    pub(super) fn skip(&mut self, message: Checkpoint) {
        if !self.is_behind(message.offset) {
            self.next = Some(Position {
                offset: message.offset.saturating_add(1),
                checkpoint: Some(message),
            });
        }
    }

    /// Skips the offsets before this one, which have no messages.
    pub(super) fn skip_to(&mut self, offset: i64) {
        let next = self.next.get_or_insert(Position::START);
        next.offset = next.offset.max(offset);
    }

    /// Finishes a message. Returns whether it was unfinished.
    pub(super) fn finish(&mut self, offset: i64) -> bool {
        self.unfinished.remove(&offset).is_some()
    }

    /// Goes back to the first unfinished message, if the one at this offset is unfinished. Returns whether it is.
    pub(super) fn rewind(&mut self, offset: i64) -> bool {
        let is_unfinished = self.unfinished.contains_key(&offset);
        if is_unfinished {
            self.next = self.position();
            self.unfinished.clear();
        }
        is_unfinished
    }

    /// Whether a message at this offset, or a later one, was delivered or skipped.
    pub(super) fn is_behind(&self, offset: i64) -> bool {
        self.next.is_some_and(|next| offset < next.offset)
    }

    /// The position to commit: all messages before it are finished.
    pub(super) fn position(&self) -> Option<Position> {
        let first = self.unfinished.first_key_value();
        let first = first.map(|(&offset, &checkpoint)| Position { offset, checkpoint });
        first.or(self.next)
    }

    /// The number of unfinished messages.
    pub(super) fn len(&self) -> usize {
        self.unfinished.len()
    }
}

#[cfg(test)]
mod tests;
