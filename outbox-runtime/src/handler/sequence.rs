use std::time::Duration;

use super::failure::HandlerError;
use super::registration::HandlerRegistration;
use crate::domain::Message;

/// What a message must pass before its handler is called. It is one of the handler's `entries`, so that the
/// registration of other handlers has no field for it.
#[derive(Debug)]
pub struct MessageCheck {
    /// The argument `sequence`.
    pub sequence: Option<SequenceRule>,
    /// The argument `expires_after`.
    pub expires_after: Option<Duration>,
}

/// The argument `sequence` of a handler.
#[derive(Debug)]
pub struct SequenceRule {
    /// Fills the template `of`, and reads the field `number`.
    pub position: fn(&Message) -> Result<StreamPosition, HandlerError>,
    /// The template `of`.
    pub text: &'static str,
    /// The stream if no placeholder has a value, before it is shortened.
    pub without_values: &'static str,
    /// The number with which a stream starts.
    pub first: Option<i64>,
    /// Whether a late message is skipped. Otherwise, it is a dead letter.
    pub skips_late: bool,
    /// Whether a message waits for the number before it.
    pub waits_for_gaps: bool,
}

/// The place of a message.
#[derive(Debug)]
pub struct StreamPosition {
    /// The name of its stream.
    pub stream: String,
    /// Its number.
    pub number: StreamNumber,
}

/// The number of a message in its stream.
#[derive(Debug, Clone, Copy)]
pub enum StreamNumber {
    /// The sequence of its aggregate.
    OfAggregate,
    /// A field of its event; `None` if that is out of the range of `i64`.
    OfEvent(Option<i64>),
}

impl HandlerRegistration {
    pub(crate) fn check(&self) -> Option<&'static MessageCheck> {
        self.entries.iter().find_map(|entry| entry.downcast_ref())
    }

    pub(crate) fn sequence(&self) -> Option<&'static SequenceRule> {
        self.check()?.sequence.as_ref()
    }
}
