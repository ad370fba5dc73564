use std::fmt;

use serde::Serialize;

const REBUILD: &str =
    "to handle them again, such as for a read model, republish them for a consumer with a new name";

/// What a run has done, or would do. `Display` prints, for example, "745 republished, 3 refused".
///
/// [`Republish`](super::Republish) has an example.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Republished {
    /// The number of events that were republished.
    pub events: u64,
    /// The number of events that were refused, because an operator has discarded them or the inbox may have removed
    /// their keys.
    pub refused: u64,
    /// How many of the republished events the consumer has handled. It skips them, also with
    /// [`allow_repeated_effects`](super::Republish::allow_repeated_effects), unless its handler's `key` has changed.
    ///
    /// They are found by their message ids, because only the handler can compute a key. So an event is not counted if
    /// another message has its key. 0 if the inbox is [unknown](Self::inbox_unknown).
    pub duplicates: u64,
    /// How many of the republished events take effect out of order: the consumer lacks them, but has handled or parked a
    /// later event of their aggregate.
    pub passed: u64,
    /// The number of such events that [`skip_passed`](super::Republish::skip_passed) left out.
    pub skipped: u64,
    /// Whether the consumer's inbox is unknown. No duplicates are counted then, and each event counts as passed if its
    /// aggregate has a later one.
    pub inbox_unknown: bool,
    /// Whether events are passed, and messages of the consumer wait for a gap in their stream. It then needs these
    /// events, so don't skip them. `false` if the inbox is unknown, or without the feature `sequences`.
    #[serde(skip)]
    pub waits_for_gap: bool,
    /// The log id of the last processed event: its id in `outbox_message`. To continue after an
    /// interruption, pass the ids after it to [`positions`](super::Republish::positions). `None` in a dry run.
    pub position: Option<i64>,
    /// The number of older log ids that a dry run did not search, because of its
    /// [limit](super::RepublishRequest::dry_run_limit). Otherwise 0.
    pub unsearched: u64,
}

impl fmt::Display for Republished {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} republished, {} refused", self.events, self.refused)?;
        if self.refused > 0 {
            f.write_str(", which were discarded or may have been handled")?;
        }
        if self.duplicates > 0 {
            write!(
                f,
                "; {} are duplicates, which the consumer skips unless its key has changed; {REBUILD}",
                self.duplicates
            )?;
        } else if self.inbox_unknown && self.events > 0 {
            write!(
                f,
                "; the consumer skips those that it has handled, which `with_inbox_of` counts; {REBUILD}"
            )?;
        }
        let verb = if self.inbox_unknown {
            "may have"
        } else {
            "has"
        };
        if self.passed > 0 && !self.waits_for_gap {
            write!(
                f,
                "; warning: {} arrive out of order, because their aggregate {verb} passed them at the consumer; \
                 `skip_passed` leaves them out",
                self.passed
            )?;
        }
        if self.skipped > 0 {
            write!(
                f,
                "; {} skipped, because their aggregate {verb} passed them",
                self.skipped
            )?;
        }
        Ok(())
    }
}
