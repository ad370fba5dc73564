use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use time::OffsetDateTime;

use super::Binding;
use super::malformed::{is_storable_time, malformed_message, storable};
use super::message_ids::{derived_id, position_id};
use super::reading::{Malformed, read};
use crate::broker::foreign::{ForeignEvent, ForeignTopic, Map};
use crate::broker::raw::RawView;
use crate::broker::{Acknowledge, Delivery, RawMessage, Subscription};
use crate::clock::Clock;
use crate::domain::{AggregateRef, Message, Metadata};
use crate::error::error_text;

/// Decodes received messages: CloudEvents, and messages of foreign topics.
///
/// ```
/// use outbox_runtime::broker::cloud_events::Decoder;
/// use outbox_runtime::broker::{Acknowledge, Delivery, RawMessage};
///
/// /// Returns `None` for a message that the subscription does not need. Acknowledge it.
/// fn receive(
///     decoder: &Decoder,
///     raw: RawMessage,
///     answer: impl Acknowledge + 'static,
/// ) -> Option<Delivery> {
///     Some(decoder.decode(raw)?.deliver(answer))
/// }
/// ```
#[derive(Debug, Clone)]
pub struct Decoder {
    binding: Binding,
    wanted: BTreeSet<String>,
    foreign: Vec<ForeignTopic>,
}

/// A decoded message, or a malformed one with the reason.
#[derive(Debug)]
pub struct Decoded {
    message: Message,
    decode_error: Option<String>,
    published_at: Option<OffsetDateTime>,
}

impl Decoder {
    /// A decoder for the event types of a subscription and for these foreign topics.
    pub fn new(binding: Binding, subscription: &Subscription, foreign: &[ForeignTopic]) -> Self {
        Self {
            binding,
            wanted: subscription.event_types.clone(),
            foreign: foreign.to_vec(),
        }
    }

    /// Decodes a message. Returns `None` if the subscription does not need it. The caller must then
    /// acknowledge it.
    pub fn decode(&self, mut raw: RawMessage) -> Option<Decoded> {
        let now = OffsetDateTime::from(Clock::system().now());
        raw.published_at = raw.published_at.filter(is_storable_time);
        let decoded = match self.map_of(&raw.topic) {
            None => read(&raw.view(), self.binding, &self.wanted, now),
            Some(map) => mapped(map, &raw, now).map_err(|reason| Malformed {
                reason,
                event_type: None,
            }),
        };
        let (message, decode_error) = match decoded {
            Ok(message) => (message?, None),
            Err(Malformed { reason, event_type }) => {
                (malformed_message(&raw, event_type, now), Some(reason))
            }
        };
        Some(Decoded {
            message,
            decode_error,
            published_at: raw.published_at,
        })
    }

    /// Like [`decode`](Self::decode). Only a mapping and a malformed message need a copy, and the position.
    #[allow(dead_code, reason = "only the adapters use it")]
    pub(in crate::broker) fn decode_view(
        &self,
        mut raw: RawView<'_>,
        position: impl FnOnce() -> String,
    ) -> Option<Decoded> {
        let now = OffsetDateTime::from(Clock::system().now());
        raw.published_at = raw.published_at.filter(is_storable_time);
        if self.map_of(raw.topic).is_none()
            && let Ok(message) = read(&raw, self.binding, &self.wanted, now)
        {
            return Some(Decoded {
                message: message?,
                decode_error: None,
                published_at: raw.published_at,
            });
        }
        self.decode(raw.into_message(position()))
    }

    fn map_of(&self, topic: &str) -> Option<&Map> {
        let foreign = self.foreign.iter().find(|foreign| foreign.name == topic);
        foreign.and_then(ForeignTopic::map)
    }
}

impl Decoded {
    /// A message that the adapter has found to be malformed.
    #[cfg(feature = "rabbitmq")]
    pub(in crate::broker) fn rejected(mut raw: RawMessage, reason: &str) -> Self {
        raw.published_at = raw.published_at.filter(is_storable_time);
        Self {
            message: malformed_message(&raw, None, Clock::system().now().into()),
            decode_error: Some(reason.to_owned()),
            published_at: raw.published_at,
        }
    }

    /// The message with its publish time, or else with the time of its event.
    #[allow(dead_code, reason = "only the adapters use it")]
    pub(in crate::broker) fn with_time(self) -> (Message, OffsetDateTime) {
        let occurred_at = self.message.metadata.occurred_at;
        (self.message, self.published_at.unwrap_or(occurred_at))
    }

    /// Creates the delivery of the message. `answer` acknowledges it at the broker.
    pub fn deliver(self, answer: impl Acknowledge + 'static) -> Delivery {
        Delivery {
            message: self.message,
            published_at: self.published_at,
            decode_error: self.decode_error,
            answer: Box::new(answer),
        }
    }
}

/// Applies the mapping of a foreign topic.
fn mapped(map: &Map, raw: &RawMessage, now: OffsetDateTime) -> Result<Option<Message>, String> {
    match catch_unwind(AssertUnwindSafe(|| map(raw))) {
        Ok(Ok(Some(event))) => storable(message_of(event, raw, now)).map(Some),
        Ok(Ok(None)) => Ok(None),
        Ok(Err(error)) => {
            let own_words = error_text::own_words(&*error, |_| false);
            let body = String::from_utf8_lossy(&raw.body);
            let error = error_text::cause(&error_text::with_causes(&*error), &own_words, &[&body]);
            Err(format!("the mapping of the foreign topic failed: {error}"))
        }
        Err(_) => Err("the mapping of the foreign topic panicked".to_owned()),
    }
}

fn message_of(event: ForeignEvent, raw: &RawMessage, now: OffsetDateTime) -> Message {
    let producer = event.producer.unwrap_or_else(|| raw.topic.clone());
    let message_id = match &event.id {
        None => position_id(raw),
        Some(id) => id
            .parse()
            .unwrap_or_else(|_| derived_id(&["event", &producer, id])),
    };
    let correlation_id = event.correlation_id.or(event.id);
    Message {
        metadata: Metadata {
            message_id,
            event_type: event.event_type,
            schema_version: event.schema_version,
            aggregate: event
                .aggregate
                .map(|(aggregate_type, aggregate_id)| AggregateRef {
                    aggregate_type,
                    aggregate_id,
                    sequence: 0,
                }),
            correlation_id: correlation_id.unwrap_or_else(|| message_id.to_string()),
            causation_id: None,
            producer,
            occurred_at: event.occurred_at.or(raw.published_at).unwrap_or(now),
            traceparent: None,
            tracestate: None,
            headers: event.headers,
        },
        payload: event.payload,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_failed_mapping_does_not_quote_the_message() {
        let topic = ForeignTopic::mapped("invoices", |raw| {
            let _number: i64 = serde_json::from_slice(&raw.body)?;
            Ok(None)
        });
        let subscription = Subscription::new("g", ["e"]);
        let decoder = Decoder::new(Binding::KAFKA, &subscription, &[topic]);
        let raw = RawMessage::new("invoices", "1", "\"MARKER\"");
        let decoded = decoder.decode(raw).unwrap();
        assert_eq!(
            decoded.decode_error.unwrap(),
            "the mapping of the foreign topic failed: the JSON does not match its type at line 1, column 8"
        );
    }
}
