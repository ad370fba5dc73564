use std::borrow::Cow;

use lapin::BasicProperties;
use lapin::types::{AMQPValue, FieldTable, ShortString};
use time::OffsetDateTime;

use super::RabbitMqBroker;
use super::failure::short;
use super::names::routing_key;
use crate::broker::PublishError;
use crate::broker::cloud_events::{Binding, encode};
use crate::broker::error::Reason;
use crate::clock::Clock;
use crate::domain::Message;

/// The delivery mode of messages that are stored on disk.
const PERSISTENT: u8 = 2;
/// The header for the time in milliseconds, with the name that a plugin of the server uses. AMQP's own
/// property has whole seconds.
pub(super) const MILLISECONDS: &str = "timestamp_in_ms";
/// The largest size of all properties except the headers.
const OTHER_PROPERTIES: usize = 2_048;

/// A message for RabbitMQ.
pub(super) struct OutgoingMessage<'a> {
    pub(super) exchange: ShortString,
    pub(super) routing_key: ShortString,
    pub(super) properties: BasicProperties,
    pub(super) body: Cow<'a, str>,
    header_bytes: usize,
}

impl<'a> OutgoingMessage<'a> {
    /// Encodes a message. Its errors are permanent.
    pub(super) fn new(broker: &RabbitMqBroker, message: &'a Message) -> Result<Self, PublishError> {
        let options = &broker.options;
        let metadata = &message.metadata;
        let topic = options.topics.of(&metadata.event_type);
        let exchange = short(&options.topics.full_name(topic, '.'))?;
        let routing_key = routing_key(options.partition_of(metadata), &metadata.event_type)?;
        let event_type = short(&metadata.event_type)?;
        let encoded = encode(message, options.content_mode, Binding::AMQP);
        let encoded = encoded.map_err(PublishError::permanent)?;
        let bytes = encoded.body.len();
        let limit = broker.max_message_bytes;
        if bytes > limit {
            return Err(PublishError::permanent(Reason(format!(
                "the message has {bytes} bytes and {limit} are allowed; publish a reference to large \
                 data, or raise max_message_bytes here and max_message_size at RabbitMQ"
            ))));
        }
        let mut header_bytes = 0;
        let mut headers = FieldTable::default();
        for (name, value) in encoded.headers {
            // Each has a length and a type.
            header_bytes += name.len() + value.len() + 6;
            let value = AMQPValue::LongString(value.into_owned().into());
            headers.insert(short(&name)?, value);
        }
        let now = OffsetDateTime::from(Clock::system().now());
        let milliseconds = i64::try_from(now.unix_timestamp_nanos() / 1_000_000);
        let milliseconds = AMQPValue::LongLongInt(milliseconds.unwrap_or_default());
        headers.insert(MILLISECONDS.into(), milliseconds);
        let properties = BasicProperties::default()
            .with_content_type(encoded.content_type.into())
            .with_delivery_mode(PERSISTENT)
            .with_message_id(metadata.message_id.to_string().into())
            .with_timestamp(u64::try_from(now.unix_timestamp()).unwrap_or_default())
            .with_type(event_type)
            .with_headers(headers);
        Ok(Self {
            exchange,
            routing_key,
            properties,
            body: encoded.body,
            header_bytes,
        })
    }

    /// Checks that the properties fit into a frame. Otherwise RabbitMQ would close the connection.
    pub(super) fn check_frame(&self, frame_bytes: usize) -> Result<(), PublishError> {
        let limit = frame_bytes.saturating_sub(OTHER_PROPERTIES);
        if self.header_bytes <= limit {
            return Ok(());
        }
        Err(PublishError::permanent(Reason(format!(
            "the message's headers have {} bytes and {limit} fit into RabbitMQ's frame_max; shorten \
             them, or publish in structured mode",
            self.header_bytes
        ))))
    }
}
