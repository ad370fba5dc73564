use std::fmt;

use super::Operations;
use crate::domain::MessageId;
use crate::operator::dead_letters::{ParkedFilter, ParkedId, ParkedState};
use crate::operator::inspect::text::is_invisible;
use crate::operator::operations::OperationError;

/// Maximum number of consumers for which a message is found.
const MAX_CONSUMERS: u32 = 1_000;

/// How an operator names a message.
///
/// ```
/// use outbox_runtime::operations::MessageRef;
///
/// assert_eq!(MessageRef::parse(" 17"), Some(MessageRef::Number(17)));
/// assert!(MessageRef::parse("message_id=019b7a3c-5d10-7c3e-9f41-2a6c8e0d4b57").is_some());
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum MessageRef {
    /// Its number in a list: a [`ParkedId`], or the log id of an event.
    Number(i64),
    /// Its message id, as in the service's log.
    Id(MessageId),
}

impl MessageRef {
    /// Reads a number or a UUID, also with the field name and the quotes of a log line.
    pub fn parse(text: &str) -> Option<Self> {
        let is_around = |c: char| c.is_whitespace() || is_invisible(c) || "\"'`,:=".contains(c);
        let text = text.trim_matches(is_around);
        let text = text
            .trim_start_matches("message_id")
            .trim_matches(is_around);
        let id = text.parse().ok().map(Self::Id);
        id.or_else(|| text.parse().ok().map(Self::Number))
    }

    /// The parked messages that it names.
    ///
    /// A message id can be parked for several consumers. It names those in the first of these states that has any:
    /// dead, discarded, retrying, waiting. So the discard of a dead letter leaves the message to the other consumers,
    /// even if it is repeated.
    ///
    /// # Errors
    /// [`OperationError`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it changes nothing.
    pub async fn parked_ids(self, outbox: &Operations) -> Result<Vec<ParkedId>, OperationError> {
        let filter = match self {
            Self::Number(number) => return Ok(vec![ParkedId::new(number)]),
            Self::Id(id) => ParkedFilter::new().states(ParkedState::ALL).message_id(id),
        };
        let all = outbox
            .list_messages(&filter, None, MAX_CONSUMERS)
            .await?
            .messages;
        let states = [
            ParkedState::Dead,
            ParkedState::Discarded,
            ParkedState::Retrying,
            ParkedState::Waiting,
        ];
        let state = states
            .into_iter()
            .find(|state| all.iter().any(|one| one.state == *state));
        Ok(all
            .iter()
            .filter(|one| Some(one.state) == state)
            .map(|one| one.id)
            .collect())
    }
}

impl fmt::Display for MessageRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => number.fmt(f),
            Self::Id(id) => id.fmt(f),
        }
    }
}
