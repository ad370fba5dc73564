use tracing::Span;

use crate::broker::PublishError;
use crate::domain::Message;
use crate::telemetry::spans;

/// The spans of the messages in a call to the publisher, by index. Empty if no subscriber collects them.
pub(super) struct PublishSpans(Vec<(usize, Span)>);

impl PublishSpans {
    /// Opens a span for each message. `attempts` has the numbers of the attempts.
    pub(super) fn open(messages: &[Message], attempts: impl Iterator<Item = u32>) -> Self {
        let spans = messages.iter().zip(attempts);
        let spans = spans.map(|(message, attempt)| spans::publish(&message.metadata, attempt));
        Self(
            spans
                .enumerate()
                .filter(|(_, span)| !span.is_disabled())
                .collect(),
        )
    }

    /// The span of the call. For a single message, it is the span of the message.
    pub(super) fn around(&self, messages: &[Message]) -> Span {
        match (messages, &*self.0) {
            (_, []) => Span::none(),
            ([_], [(_, span)]) => span.clone(),
            _ => spans::publish_batch(messages.iter().map(|message| &message.metadata)),
        }
    }

    /// Closes all spans, and marks those of failed messages.
    pub(super) fn close(self, results: &[Result<(), PublishError>]) {
        for (index, span) in self.0 {
            let Some(Err(error)) = results.get(index) else {
                continue;
            };
            let error_type = match error {
                PublishError::NoSubscription => continue,
                _ if error.is_pending() => continue,
                PublishError::Transient(_) | PublishError::DestinationMissing(_) => "transient",
                PublishError::Permanent(_) => "permanent",
                PublishError::Withheld => "withheld",
            };
            spans::failed(&span, error_type);
        }
    }
}
