//! The last message before a committed offset.
//!
//! A partition that loses its end uses those offsets again, but Kafka keeps the offsets of groups. So an offset alone
//! can skip new messages. A member commits the checkpoint as the offset's metadata, and the next member first checks
//! that the partition still has that message.

const PREFIX: &str = "outbox checkpoint ";
/// The marker of a transaction can be between a checkpoint and its position.
const MAX_MARKERS: i64 = 1;

/// Identifies a message in its partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Checkpoint {
    pub(super) offset: i64,
    /// The timestamp of the record.
    pub(super) time: i64,
}

impl Checkpoint {
    pub(super) fn metadata(self) -> String {
        format!("{PREFIX}{} {}", self.offset, self.time)
    }

    fn parse(metadata: &str) -> Option<Self> {
        let (offset, time) = metadata.strip_prefix(PREFIX)?.split_once(' ')?;
        let (offset, time) = (offset.parse().ok()?, time.parse().ok()?);
        Some(Self { offset, time })
    }
}

/// What a group commits for a partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Position {
    /// All messages before it are finished.
    pub(super) offset: i64,
    /// `None` before the first message, and after a commit of an older release or of Kafka's tools.
    pub(super) checkpoint: Option<Checkpoint>,
}

/// What the first message of a member shows.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum FirstMessage {
    /// It is the checkpoint, which the group has finished.
    Finished,
    /// Retention or compaction has removed the checkpoint.
    New,
    /// The partition has lost the checkpoint, and uses its offset again.
    AfterLoss,
}

impl Position {
    pub(super) const START: Self = Self {
        offset: 0,
        checkpoint: None,
    };

    /// Ignores a checkpoint that a tool has kept while it changed the offset.
    pub(super) fn committed(offset: i64, metadata: &str) -> Self {
        let distances = 1..=MAX_MARKERS + 1;
        let is_before =
            |it: &Checkpoint| it.offset >= 0 && distances.contains(&(offset - it.offset));
        let checkpoint = Checkpoint::parse(metadata).filter(is_before);
        Self { offset, checkpoint }
    }

    /// Judges the first message of a member that has started at the checkpoint.
    pub(super) fn judge(self, first: Checkpoint) -> FirstMessage {
        match self.checkpoint {
            Some(checkpoint) if checkpoint == first => FirstMessage::Finished,
            _ if first.offset >= self.offset => FirstMessage::New,
            _ => FirstMessage::AfterLoss,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(offset: i64, time: i64) -> Checkpoint {
        Checkpoint { offset, time }
    }

    #[test]
    fn only_a_checkpoint_just_before_the_offset_counts() {
        let metadata = at(6, 60).metadata();
        for (offset, expected) in [(6, false), (7, true), (8, true), (9, false), (0, false)] {
            let checkpoint = Position::committed(offset, &metadata).checkpoint;
            assert_eq!(checkpoint, expected.then_some(at(6, 60)), "{offset}");
        }
        let lowest = at(i64::MIN, 0).metadata();
        for other in [
            "",
            "6 60",
            "outbox checkpoint 6",
            "outbox checkpoint a b",
            &lowest,
        ] {
            assert_eq!(Position::committed(7, other).checkpoint, None, "{other}");
        }
    }

    #[test]
    fn another_message_before_the_offset_shows_a_loss() {
        let position = Position::committed(7, &at(6, 60).metadata());
        for (first, expected) in [
            (at(6, 60), FirstMessage::Finished),
            (at(6, 61), FirstMessage::AfterLoss),
            (at(0, 60), FirstMessage::AfterLoss),
            (at(7, 70), FirstMessage::New),
        ] {
            assert_eq!(position.judge(first), expected, "{first:?}");
        }
    }
}
