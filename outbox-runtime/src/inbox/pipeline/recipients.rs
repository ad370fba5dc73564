use std::collections::HashSet;
use std::slice;
use std::sync::{Arc, Mutex};

use tracing::{Level, debug, warn};

use super::lanes::ReceivedMessage;
use super::routing::{OtherConsumer, Route, routes};
use crate::domain::Message;
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::inbox::failure::describe_unhandled;
use crate::inbox::handlers::Handler;
use crate::inbox::options::OnUnhandled;
use crate::lock::lock;
use crate::store::stored_texts::UNDECODABLE;
use crate::store::{FailureCode, ParkedFailure};

/// For whom a message must be handled or parked before it is acknowledged.
pub(super) enum Recipient {
    /// A consumer of this program.
    Own(Handler),
    /// The name of a consumer for which only another program can read the message.
    OfOtherProgram(String),
    /// There is no consumer. The message becomes a dead letter.
    Missing(ParkedFailure),
}

/// Finds the recipients of messages, and reports those that this program can't read.
pub(super) struct Recipients {
    context: Arc<Context>,
    /// Event types without a handler that were logged.
    logged_events: Mutex<HashSet<String>>,
}

impl Recipients {
    pub(super) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            logged_events: Mutex::default(),
        }
    }

    /// Finds the recipients that have not finished with a message.
    pub(super) fn find(&self, received: &ReceivedMessage) -> impl Iterator<Item = Recipient> {
        let context = &self.context;
        let metadata = &received.message.metadata;
        let handlers = &context.handlers;
        let options = &context.options;
        let others = received.consumers_elsewhere(context).into_iter();
        let others = others.map(|name| OtherConsumer {
            has_other_version: handlers.has(&name, &metadata.event_type),
            name,
        });
        let own = received.handlers(context);
        let mut routes = routes(received, own, others, &handlers.group, options);
        // Its consumers can be outside of its audience.
        routes.retain(|route| {
            !matches!(
                route,
                Route::Unhandled(_) | Route::RepublishedWithoutHandler(_)
            ) || !context.has_recipients(metadata)
        });
        routes
            .into_iter()
            .filter_map(move |route| self.follow(route, &received.message))
    }

    /// Counts and logs a route. Returns its recipient, if it has one.
    fn follow(&self, route: Route<'_, Handler>, message: &Message) -> Option<Recipient> {
        let counters = &self.context.counters;
        let metadata = &message.metadata;
        match route {
            Route::Own(handler) => Some(Recipient::Own(handler)),
            Route::OtherProgram(consumer) => Some(Recipient::OfOtherProgram(consumer)),
            Route::OtherVersion(consumer) => {
                counters.unreadable(&consumer);
                debug!(
                    event_type = metadata.event_type,
                    schema_version = metadata.schema_version,
                    message_id = %metadata.message_id,
                    consumer,
                    "unsupported schema version; the message waits for another program"
                );
                Some(Recipient::OfOtherProgram(consumer))
            }
            Route::Undecodable(reason) => {
                counters.unreadable("");
                // The reason can contain the payload, and characters that databases reject.
                let cause = format!("{UNDECODABLE}: {reason}");
                let cause = error_text::cause(&cause, slice::from_ref(&cause), &[&message.payload]);
                Some(Recipient::Missing(ParkedFailure::dead(
                    FailureCode::InvalidMessage,
                    cause,
                )))
            }
            Route::RepublishedWithoutHandler(consumer) => {
                let consumer = error_text::cause(consumer, &[], &[]);
                let id = metadata.message_id;
                let text = format!(
                    "a republished event names a consumer without a handler for it: {consumer}; message {id} is acknowledged"
                );
                self.context
                    .health
                    .log(Level::WARN, "republished events", text);
                None
            }
            Route::Unhandled(OnUnhandled::Park) => {
                counters.unhandled();
                Some(Recipient::Missing(ParkedFailure::dead(
                    FailureCode::NoHandler,
                    describe_unhandled(metadata),
                )))
            }
            Route::Unhandled(OnUnhandled::Ignore) => {
                counters.unhandled();
                if lock(&self.logged_events).insert(metadata.event_type.clone()) {
                    warn!(
                        event_type = metadata.event_type,
                        "there is no handler for this event type; its messages are acknowledged"
                    );
                }
                None
            }
        }
    }
}
