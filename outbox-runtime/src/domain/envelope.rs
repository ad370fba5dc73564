use std::collections::BTreeMap;
use std::fmt;
use std::ops::Deref;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use super::event::DecodeError;
use super::event_set::EventSet;
use super::key::KeyWriter;

/// Replaces NUL characters, which PostgreSQL's text types do not support.
const NUL_REPLACEMENT: &str = "\u{fffd}";

/// The id of a message: a UUID of version 7, which sorts by its time of creation.
///
/// ```
/// use outbox_runtime::MessageId;
///
/// let text = "0195c3a4-7f1e-7c2b-9d6f-3a1b2c4d5e6f";
/// let id: MessageId = text.parse()?;
/// assert_eq!(id.to_string(), text);
/// # Ok::<(), uuid::Error>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct MessageId(Uuid);

impl MessageId {
    /// Uses an existing UUID.
    pub const fn from_uuid(id: Uuid) -> Self {
        Self(id)
    }

    /// The id as a UUID.
    pub const fn as_uuid(&self) -> Uuid {
        self.0
    }
}

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl fmt::Debug for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl FromStr for MessageId {
    type Err = uuid::Error;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Uuid::from_str(text).map(Self)
    }
}

/// The aggregate that raised an event.
///
/// [`Metadata`] has an example.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct AggregateRef {
    /// The aggregate's type, such as `"Order"`.
    pub aggregate_type: String,
    /// The aggregate's id as text.
    pub aggregate_id: String,
    /// The event's number within the aggregate, from 1.
    pub sequence: i64,
}

/// The metadata of a message.
///
/// ```
/// use outbox_runtime::{AggregateRef, Metadata};
///
/// fn describe(metadata: &Metadata) -> String {
///     let event = &metadata.event_type;
///     match &metadata.aggregate {
///         Some(AggregateRef { aggregate_type, aggregate_id, .. }) => {
///             format!("{event} of {aggregate_type} {aggregate_id}")
///         }
///         None => event.clone(),
///     }
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Metadata {
    /// The message's id.
    pub message_id: MessageId,
    /// The event's name.
    pub event_type: String,
    /// The schema version of the payload, from 1.
    pub schema_version: u32,
    /// The aggregate that raised the event; `None` for an event without an aggregate.
    pub aggregate: Option<AggregateRef>,
    /// The id that all messages of a business process share.
    pub correlation_id: String,
    /// The id of the message or command that caused this message.
    pub causation_id: Option<String>,
    /// The service that created the message.
    pub producer: String,
    /// When the event occurred, by the clock of the producer's database.
    #[serde(with = "time::serde::rfc3339")]
    pub occurred_at: OffsetDateTime,
    /// The W3C trace context's `traceparent`.
    pub traceparent: Option<String>,
    /// The W3C trace context's `tracestate`.
    pub tracestate: Option<String>,
    /// Custom headers.
    pub headers: BTreeMap<String, String>,
}

impl Metadata {
    /// Has nothing but its id.
    pub(crate) const fn bare(message_id: MessageId) -> Self {
        Self {
            message_id,
            event_type: String::new(),
            schema_version: 1,
            aggregate: None,
            correlation_id: String::new(),
            causation_id: None,
            producer: String::new(),
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::new(),
        }
    }

    /// The ordering key: the aggregate's type and id. Messages with the same key stay in order. Without an
    /// aggregate, it is an empty type and the message's id.
    pub fn ordering_key(&self) -> (String, String) {
        match &self.aggregate {
            Some(aggregate) => (
                aggregate.aggregate_type.clone(),
                aggregate.aggregate_id.clone(),
            ),
            None => (String::new(), self.message_id.to_string()),
        }
    }

    /// The ordering key as one text. It identifies the lane of parked messages.
    pub(crate) fn lane(&self) -> String {
        match &self.aggregate {
            Some(aggregate) => aggregate.lane(),
            None => self.message_id.to_string(),
        }
    }
}

impl AggregateRef {
    /// The type and id as one text that every database can index: of limited length and without NUL.
    pub(crate) fn lane(&self) -> String {
        let bytes = self.aggregate_type.len() + 1 + self.aggregate_id.len();
        let mut key = KeyWriter::with_capacity(bytes);
        for text in [
            self.aggregate_type.as_str(),
            // The unit separator: a control character, which the name of a type can't contain.
            "\u{1f}",
            self.aggregate_id.as_str(),
        ] {
            match text.contains('\0') {
                true => key.literal(&text.replace('\0', NUL_REPLACEMENT)),
                false => key.literal(text),
            }
        }
        key.finish().unwrap_or_default()
    }
}

/// A message with a serialized event. The relay and the brokers never parse the payload.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::{DecodeError, Message};
///
/// #[domain_event(version = 1)]
/// pub struct OrderPaid {
///     pub order_id: i64,
/// }
///
/// fn order_of(message: &Message) -> Result<i64, DecodeError> {
///     let envelope = Envelope::<OrderPaid>::open(message)?;
///     Ok(envelope.order_id)
/// }
/// ```
#[derive(Clone, PartialEq, Eq)]
pub struct Message {
    /// The metadata.
    pub metadata: Metadata,
    /// The event as JSON text.
    pub payload: String,
}

impl Message {
    /// The size of the payload and the headers.
    pub(crate) fn bytes(&self) -> usize {
        let headers = self.metadata.headers.iter();
        let headers = headers.map(|(name, value)| name.len() + value.len());
        self.payload.len() + headers.sum::<usize>()
    }
}

/// Shows the metadata and the size of the payload, but not the payload.
impl fmt::Debug for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Message")
            .field("metadata", &self.metadata)
            .field("payload_bytes", &self.payload.len())
            .finish()
    }
}

/// An event with the metadata of its message. Handlers receive it.
///
/// It dereferences to the event, so a handler can use both `event.order_id` and
/// `event.metadata.correlation_id`.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// #[domain_event(version = 1)]
/// pub struct OrderPaid {
///     pub order_id: i64,
/// }
///
/// fn describe(event: &Envelope<OrderPaid>) -> String {
///     let producer = &event.metadata.producer;
///     format!("{producer}: order {} is paid", event.order_id)
/// }
/// ```
#[derive(Debug, Clone)]
pub struct Envelope<E> {
    /// The metadata.
    pub metadata: Metadata,
    /// The event, upcast from an older version if necessary.
    pub event: E,
}

impl<E: EventSet> Envelope<E> {
    /// Decodes a message.
    ///
    /// # Errors
    /// [`DecodeError`] if `E` can't decode the payload or its version.
    pub fn open(message: &Message) -> Result<Self, DecodeError> {
        Ok(Self {
            event: E::__open(message)?,
            metadata: message.metadata.clone(),
        })
    }
}

impl<E> Deref for Envelope<E> {
    type Target = E;

    fn deref(&self) -> &E {
        &self.event
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lane(aggregate_id: &str) -> String {
        let aggregate = AggregateRef {
            aggregate_type: "Order".to_owned(),
            aggregate_id: aggregate_id.to_owned(),
            sequence: 1,
        };
        aggregate.lane()
    }

    #[test]
    fn a_lane_has_a_limited_length_and_no_nul() {
        let long = "é".repeat(5_000);
        assert!(lane(&long).len() <= 200);
        assert_ne!(lane(&long), lane(&format!("{long}x")));
        assert_eq!(lane("a\0b"), "Order\u{1f}a\u{fffd}b");
    }
}
