//! The rules for forwarded events.

use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use super::envelope::{AggregateRef, MessageId, Metadata};
use super::key::KeyWriter;

/// The header of a forwarded event with the time of its first source, in RFC 3339.
pub(crate) const SOURCE_TIME_HEADER: &str = "outboxsourcetime";

impl Metadata {
    /// When the fact occurred: `occurred_at`, or for a forwarded event that of its first source.
    pub(crate) fn source_time(&self) -> OffsetDateTime {
        let header = self.headers.get(SOURCE_TIME_HEADER);
        header
            .and_then(|text| OffsetDateTime::parse(text, &Rfc3339).ok())
            .and_then(|time| time.checked_to_offset(time::UtcOffset::UTC))
            .unwrap_or(self.occurred_at)
    }

    /// The value of [`SOURCE_TIME_HEADER`] for the event that replaces this one. `None` before the year 0. In a test with
    /// a clock, `occurred_at` is `ahead` of the stored time.
    pub(crate) fn source_time_header(&self, ahead: time::Duration) -> Option<String> {
        let time = match self.source_time() {
            time if time == self.occurred_at => time.saturating_sub(ahead),
            time => time,
        };
        time.format(&Rfc3339).ok()
    }
}

/// Why [`UnitOfWork::forward`](crate::UnitOfWork::forward) has refused an event.
///
/// ```
/// use outbox_runtime::{Error, ForwardError};
///
/// fn needs_handler(error: &Error) -> bool {
///     matches!(error, Error::Forward(ForwardError::OutsideHandler))
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ForwardError {
    /// The unit of work does not belong to a handler, so nothing keeps the order.
    #[error(
        "`forward` was called outside of a handler's unit of work, so it can't keep the order; use the unit of work \
         that the handler receives, or `raise`. In a test, call the handler with `TestApp::deliver`"
    )]
    OutsideHandler,
    /// The envelope belongs to another message than the one that is handled.
    #[error(
        "`forward` got the message {passed}, but the handler is handling {handled}; pass the envelope that the handler \
         receives"
    )]
    OtherMessage {
        /// The id in the envelope.
        passed: MessageId,
        /// The id of the message that is handled.
        handled: MessageId,
    },
    /// The handler has already forwarded its message. Both events would have the same sequence.
    #[error(
        "`forward` was called twice for the message {message_id}, so two events would have the same sequence; forward \
         one event with both facts, or forward the second one in another consumer"
    )]
    AlreadyForwarded {
        /// The id of the message that is handled.
        message_id: MessageId,
    },
}

/// The message that a unit of work handles.
#[derive(Debug, Clone, Copy)]
pub(crate) struct HandledMessage {
    /// The stored name of the consumer, which a rename does not change.
    pub(crate) consumer: &'static str,
    pub(crate) id: MessageId,
}

impl HandledMessage {
    /// The aggregate of the event that replaces `source`. Returns `None` if the source has no aggregate.
    ///
    /// Only one consumer handles an aggregate's messages in order. So each consumer has a type of its own, in which no
    /// sequence repeats.
    pub(crate) fn forwarded_aggregate(
        self,
        source: &Metadata,
    ) -> Result<Option<AggregateRef>, ForwardError> {
        if source.message_id != self.id {
            return Err(ForwardError::OtherMessage {
                passed: source.message_id,
                handled: self.id,
            });
        }
        // PostgreSQL's text types do not support NUL.
        let storable = |text: &str| text.replace('\0', "\u{fffd}");
        Ok(source.aggregate.as_ref().map(|aggregate| {
            // Like a key, the type has a limited length, however often an event is forwarded.
            let mut aggregate_type = KeyWriter::new();
            aggregate_type.literal(self.consumer);
            aggregate_type.literal("/");
            aggregate_type.literal(&storable(&aggregate.aggregate_type));
            AggregateRef {
                // Only values can fail.
                aggregate_type: aggregate_type.finish().unwrap_or_default(),
                aggregate_id: storable(&aggregate.aggregate_id),
                sequence: aggregate.sequence,
            }
        }))
    }
}
