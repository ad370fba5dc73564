//! Decides who receives a message. It has no I/O.
//!
//! - This program handles it for each consumer whose handler it has.
//! - If only another program can read it for a consumer, it is parked until that program takes it.
//! - If no program handles the event, [`OnUnhandled`] decides.
//! - A republished event is only for the consumer that it names. All others skip it.

use super::lanes::ReceivedMessage;
use crate::inbox::options::{ConsumerOptions, OnUnhandled};

/// What happens to a message for one consumer, or because it has none. `H` is a handler.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Route<'a, H> {
    Own(H),
    /// Only another program has this consumer's handler for the event type.
    OtherProgram(String),
    /// Only another program can read the schema version for this consumer.
    OtherVersion(String),
    /// The message could not be decoded, for this reason.
    Undecodable(&'a str),
    /// The event was republished for this consumer, which has no handler for it.
    RepublishedWithoutHandler(&'a str),
    /// No program handles the event.
    Unhandled(OnUnhandled),
}

/// A consumer for which this program can't read a message.
pub(super) struct OtherConsumer {
    pub(super) name: String,
    /// Whether this program has its handler for another schema version.
    pub(super) has_other_version: bool,
}

/// The routes of a message, without those that batches have finished. `own` has the handlers that accept the message,
/// and `group` is their consumer group.
pub(super) fn routes<'a, H>(
    received: &'a ReceivedMessage,
    own: impl Iterator<Item = H>,
    others: impl Iterator<Item = OtherConsumer>,
    group: &str,
    options: &ConsumerOptions,
) -> Vec<Route<'a, H>> {
    if let Some(reason) = &received.decode_error {
        return vec![Route::Undecodable(reason)];
    }
    let own = own.skip(received.finished_handlers).map(Route::Own);
    let others = others.map(|other| match other.has_other_version {
        false => Route::OtherProgram(other.name),
        true => Route::OtherVersion(other.name),
    });
    let mut routes: Vec<_> = own.chain(others).collect();
    if routes.is_empty() && received.finished_handlers == 0 {
        let metadata = &received.message.metadata;
        match metadata.republished_for() {
            None => routes.push(Route::Unhandled(options.on_unhandled)),
            Some(consumer) if metadata.is_for(group, consumer) => {
                routes.push(Route::RepublishedWithoutHandler(consumer));
            }
            Some(_) => {}
        }
    }
    routes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::Message;
    use crate::inbox::fixtures::{message, republished};

    fn received(message: Message) -> ReceivedMessage {
        ReceivedMessage {
            message,
            published_at: None,
            decode_error: None,
            is_near_delivery_limit: false,
            audience: None,
            withdrawn: tokio_util::sync::CancellationToken::new(),
            finished_handlers: 0,
            deliveries: Vec::new(),
        }
    }

    /// Handlers are numbers. `others` has a value of `has_other_version` for each consumer.
    fn route<'a>(
        received: &'a ReceivedMessage,
        own: &[u8],
        others: &[bool],
        options: &ConsumerOptions,
    ) -> Vec<Route<'a, u8>> {
        let others = others.iter().map(|&has_other_version| OtherConsumer {
            name: "mail".to_owned(),
            has_other_version,
        });
        routes(received, own.iter().copied(), others, "shop", options)
    }

    #[test]
    fn own_handlers_come_before_other_programs() {
        let (received, options) = (received(message()), ConsumerOptions::new());
        let expected = [
            Route::Own(1),
            Route::OtherProgram("mail".to_owned()),
            Route::OtherVersion("mail".to_owned()),
        ];
        assert_eq!(route(&received, &[1], &[false, true], &options), expected);
    }

    #[test]
    fn handlers_that_a_batch_has_finished_are_skipped() {
        let (mut received, options) = (received(message()), ConsumerOptions::new());
        received.finished_handlers = 1;
        assert_eq!(route(&received, &[1, 2], &[], &options), [Route::Own(2)]);
        assert_eq!(route(&received, &[1], &[], &options), []);
    }

    #[test]
    fn an_undecodable_message_reaches_no_handler() {
        let (mut received, options) = (received(message()), ConsumerOptions::new());
        received.decode_error = Some("no id".to_owned());
        let expected = [Route::Undecodable("no id")];
        assert_eq!(route(&received, &[1], &[false], &options), expected);
    }

    #[test]
    fn on_unhandled_applies_only_without_any_consumer() {
        let received = received(message());
        let options = ConsumerOptions::new().on_unhandled(OnUnhandled::Park);
        let expected = [Route::Unhandled(OnUnhandled::Park)];
        assert_eq!(route(&received, &[], &[], &options), expected);
        let expected = [Route::OtherVersion("mail".to_owned())];
        assert_eq!(route(&received, &[], &[true], &options), expected);
    }

    #[test]
    fn a_republished_event_is_never_unhandled() {
        let options = ConsumerOptions::new().on_unhandled(OnUnhandled::Park);
        let own_group = received(republished("shop", "mail"));
        let expected = [Route::RepublishedWithoutHandler("mail")];
        assert_eq!(route(&own_group, &[], &[], &options), expected);
        let other_group = received(republished("billing", "mail"));
        assert_eq!(route(&other_group, &[], &[], &options), []);
    }
}
