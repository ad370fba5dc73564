use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::domain::Message;
use crate::inbox::handlers::Handler;
use crate::lock::lock;
use crate::store::AwaitedMessage;
use crate::unit_of_work::CopiedEvents;

/// The events of a unit of work for one consumer, from [`track_events_for`](crate::UnitOfWork::track_events_for).
///
/// Store it in the answer of [`begin_once`](crate::Outbox::begin_once), so that a repeated request can wait too. It is
/// serialized as the ids and idempotency keys of the events that were raised so far. Don't send those to a client.
#[derive(Clone, Serialize, Deserialize)]
#[must_use = "pass it to `Outbox::wait_until_handled` after the commit"]
pub struct TrackedEvents {
    consumer: String,
    events: Events,
}

#[derive(Clone)]
enum Events {
    /// The unit of work adds to them.
    Raised(Vec<Handler>, CopiedEvents),
    Deserialized(Vec<AwaitedMessage>),
}

impl TrackedEvents {
    pub(super) fn new(consumer: &str, handlers: Vec<Handler>, events: CopiedEvents) -> Self {
        Self {
            consumer: consumer.to_owned(),
            events: Events::Raised(handlers, events),
        }
    }

    pub(super) fn consumer(&self) -> &str {
        &self.consumer
    }

    pub(super) fn messages(&self) -> Vec<AwaitedMessage> {
        self.events.messages()
    }
}

impl Events {
    fn messages(&self) -> Vec<AwaitedMessage> {
        match self {
            Self::Raised(handlers, events) => {
                let events = lock(events);
                events
                    .iter()
                    .filter_map(|one| awaited(handlers, one))
                    .collect()
            }
            Self::Deserialized(messages) => messages.clone(),
        }
    }
}

/// Returns `None` if no handler has the event type. A version that none accepts waits for another release.
pub(crate) fn awaited(handlers: &[Handler], message: &Message) -> Option<AwaitedMessage> {
    let metadata = &message.metadata;
    let of_type = |one: &&Handler| one.registration.event_type == metadata.event_type;
    let mut handlers = handlers.iter().filter(of_type).peekable();
    handlers.peek()?;
    let handler = handlers.find(|one| one.registration.accepts(metadata.schema_version));
    Some(AwaitedMessage {
        id: metadata.message_id.as_uuid(),
        key: handler.and_then(|handler| key_of_duplicates(handler, message)),
        content: handler.and_then(|handler| handler.registration.deciding_content(message)),
    })
}

fn key_of_duplicates(handler: &Handler, message: &Message) -> Option<String> {
    // A message with a reused sequence becomes a dead letter, see `keys.rs`.
    let has_sequence =
        handler.registration.key_has_sequence && message.metadata.aggregate.is_some();
    if has_sequence || handler.registration.template.is_none() {
        return None;
    }
    // The worker reports a key that fails.
    handler.key(message).ok()
}

impl Serialize for Events {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.messages().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Events {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Vec::deserialize(deserializer).map(Self::Deserialized)
    }
}

impl fmt::Debug for TrackedEvents {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("TrackedEvents")
            .field("consumer", &self.consumer)
            .finish_non_exhaustive()
    }
}
