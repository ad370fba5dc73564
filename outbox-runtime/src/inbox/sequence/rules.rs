//! The place of a message in its stream, and why it can't advance the stream. It has no I/O.

use std::time::Duration;

use time::OffsetDateTime;

use crate::domain::{Message, has_no_values};
use crate::handler::{SequenceRule, StreamNumber};
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::store::stored_texts::early_cause;
use crate::store::{NumberedMessage, StreamRow, millis_of_time};

const NO_SEQUENCE: &str = "the message has no aggregate with a sequence from 1, so its order is unknown; add a counter \
                           to the event, and `number = event.<field>` to the handler's `sequence`";
const NO_STREAM: &str = "no placeholder in the `of` of the handler's `sequence` has a value, so the stream of the message \
                         is unknown; use a field that each event has, or discard the message";
const OUT_OF_RANGE: &str =
    "the `number` of the message is out of the range of `i64`; discard the message";

/// The place of a message.
#[derive(Debug)]
pub(super) struct Position {
    pub(super) stream: String,
    pub(super) number: i64,
    /// The aggregate whose sequence the number is; empty for a number from the payload.
    aggregate: String,
    occurred_at: OffsetDateTime,
}

impl Position {
    /// The template of the stream can call code of the program, which can panic.
    pub(super) fn of(
        rule: &SequenceRule,
        handler: Handler,
        message: &Message,
    ) -> Result<Self, Failure> {
        let scope = handler.registration.scope_of(message, handler.tenants);
        let scope = scope.map_err(|error| Failure::of_handler(&error))?;
        let position = (rule.position)(message).map_err(|error| Failure::of_handler(&error))?;
        let (number, aggregate) = match (position.number, &message.metadata.aggregate) {
            (StreamNumber::OfEvent(Some(number)), _) => (number, String::new()),
            (StreamNumber::OfEvent(None), _) => return Err(Failure::refused(OUT_OF_RANGE)),
            (StreamNumber::OfAggregate, Some(of)) if of.sequence > 0 => (of.sequence, of.lane()),
            (StreamNumber::OfAggregate, _) => return Err(Failure::refused(NO_SEQUENCE)),
        };
        if has_no_values(&position.stream, rule.without_values) {
            return Err(Failure::refused(NO_STREAM));
        }
        Ok(Self {
            stream: scope.apply(position.stream),
            number,
            aggregate,
            occurred_at: message.metadata.source_time(),
        })
    }

    pub(super) fn numbered(&self, rule: &SequenceRule) -> NumberedMessage<'_> {
        NumberedMessage {
            number: self.number,
            aggregate: &self.aggregate,
            occurred_at: self.occurred_at,
            first: rule.first,
            must_be_next: rule.waits_for_gaps,
        }
    }
}

/// Why a message has not advanced its stream, which is at the number `last`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Obstacle {
    Late {
        last: i64,
    },
    Early {
        last: i64,
    },
    /// The sequence of the aggregate is not higher, but the event is newer.
    Restarted {
        last: i64,
    },
    /// The numbers of the stream come from another aggregate, or from another source than an aggregate.
    OtherCounter,
}

impl Obstacle {
    pub(super) fn of(message: NumberedMessage<'_>, row: &StreamRow) -> Self {
        if (row.aggregate.as_deref()).is_some_and(|stored| stored != message.aggregate) {
            return Self::OtherCounter;
        }
        let before_first = || message.first.unwrap_or(i64::MIN).saturating_sub(1);
        let last = row.number.unwrap_or_else(before_first);
        // Milliseconds are what each database stores.
        let is_newer = |stored| millis_of_time(message.occurred_at) > millis_of_time(stored);
        if message.number > last {
            Self::Early { last }
        } else if !message.aggregate.is_empty() && row.occurred_at.is_some_and(is_newer) {
            Self::Restarted { last }
        } else {
            Self::Late { last }
        }
    }

    /// The cause for operators. It leaves out the stream, which is a value of the payload.
    pub(super) fn describe(self, number: i64) -> String {
        match self {
            Self::Late { last } => format!(
                "number {number} is late, because its stream is at {last}; discard the message, or move the stream with \
                 `outbox sequences set` and requeue it"
            ),
            Self::Early { last } => { let explanation = format!(
                    "because its stream waits for {}; `outbox sequences list --waiting` shows the stream; republish or \
                     requeue the missing message, or pass it with `outbox sequences set`",
                    last.saturating_add(1)
                );
early_cause(number, &explanation) }
            Self::Restarted { last } => format!(
                "sequence {number} occurred after sequence {last} of its aggregate, so the id was used again or the \
                 producer's database was restored; move the stream back with `outbox sequences set`, and requeue the \
                 message"
            ),
            Self::OtherCounter => "the numbers of its stream come from another aggregate or another `number`, so they \
                                   can't be compared; give each counter its own `of`, or move the stream with `outbox \
                                   sequences set`, and requeue the message"
                .to_owned(),
        }
    }
}

pub(super) fn has_expired(
    occurred_at: OffsetDateTime,
    limit: Duration,
    now: OffsetDateTime,
) -> bool {
    now - occurred_at > limit
}

#[cfg(test)]
mod tests {
    use super::*;

    const START: OffsetDateTime = OffsetDateTime::UNIX_EPOCH;
    const SECOND: Duration = Duration::from_secs(1);

    fn message(number: i64, aggregate: &str, after: Duration) -> NumberedMessage<'_> {
        NumberedMessage {
            number,
            aggregate,
            occurred_at: START + after,
            first: Some(1),
            must_be_next: true,
        }
    }

    fn row(aggregate: &str) -> StreamRow {
        StreamRow {
            number: Some(5),
            aggregate: Some(aggregate.to_owned()),
            occurred_at: Some(START),
        }
    }

    #[test]
    fn only_the_sequence_of_an_aggregate_restarts() {
        let (last, same_millisecond) = (5, Duration::from_micros(999));
        for (message, row, expected) in [
            (
                message(5, "a", SECOND),
                row("a"),
                Obstacle::Restarted { last },
            ),
            (
                message(4, "a", same_millisecond),
                row("a"),
                Obstacle::Late { last },
            ),
            (message(4, "", SECOND), row(""), Obstacle::Late { last }),
            (message(7, "", SECOND), row(""), Obstacle::Early { last }),
            (message(6, "b", SECOND), row("a"), Obstacle::OtherCounter),
            (message(4, "", SECOND), row("a"), Obstacle::OtherCounter),
        ] {
            assert_eq!(Obstacle::of(message, &row), expected, "{message:?}");
        }
    }

    #[test]
    fn a_stream_without_a_number_is_before_its_first_one() {
        let of = |number| Obstacle::of(message(number, "", SECOND), &StreamRow::default());
        assert_eq!(of(0), Obstacle::Late { last: 0 });
        assert_eq!(of(2), Obstacle::Early { last: 0 });
    }

    #[test]
    fn a_message_expires_after_its_limit() {
        assert!(!has_expired(START, SECOND, START + SECOND));
        assert!(has_expired(START, SECOND, START + 2 * SECOND));
        assert!(!has_expired(START + 2 * SECOND, SECOND, START));
        assert!(!has_expired(START, Duration::MAX, START + SECOND));
    }
}
