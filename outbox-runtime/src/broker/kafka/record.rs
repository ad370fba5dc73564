//! Conversion between messages and Kafka's records.

use std::borrow::Cow;
use std::iter::once;

use rdkafka::message::{BorrowedMessage, Header, Headers as _, Message as _, OwnedHeaders};

use crate::broker::cloud_events::{Binding, CloudEventError, encode};
use crate::broker::options::BrokerOptions;
use crate::broker::raw::{RawMessage, time_of_millis};
use crate::domain::Message;

const CONTENT_TYPE: &str = "content-type";

/// A record for a topic.
pub(super) struct Record<'a> {
    pub(super) topic: &'a str,
    /// `None`: the key decides.
    pub(super) partition: Option<i32>,
    pub(super) key: Option<&'a str>,
    pub(super) headers: OwnedHeaders,
    pub(super) body: Cow<'a, str>,
}

/// The record of a message. Its key is the aggregate's id.
pub(super) fn write<'a>(
    message: &'a Message,
    topic: &'a str,
    options: &BrokerOptions,
) -> Result<Record<'a>, CloudEventError> {
    let encoded = encode(message, options.content_mode, Binding::KAFKA)?;
    let attributes = encoded.headers.iter();
    let attributes = attributes.map(|(name, value)| (name.as_str(), &**value));
    let headers = OwnedHeaders::new_with_capacity(encoded.headers.len() + 1);
    let headers = once((CONTENT_TYPE, encoded.content_type))
        .chain(attributes)
        .fold(headers, |headers, (key, value)| {
            let value = Some(value);
            headers.insert(Header { key, value })
        });
    let aggregate = message.metadata.aggregate.as_ref();
    Ok(Record {
        topic,
        partition: None,
        key: aggregate.map(|aggregate| &*aggregate.aggregate_id),
        headers,
        body: encoded.body,
    })
}

/// Converts a record. A tombstone has an empty body.
pub(super) fn read(record: &BorrowedMessage<'_>) -> RawMessage {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    let position = format!("{}/{}", record.partition(), record.offset());
    let mut raw = RawMessage::new(
        record.topic(),
        position,
        record.payload().unwrap_or_default(),
    );
    raw.is_time_stored = true;
    raw.key = record.key().map(text);
    for header in record.headers().iter().flat_map(|headers| headers.iter()) {
        let value = text(header.value.unwrap_or_default());
        match header.key.eq_ignore_ascii_case(CONTENT_TYPE) {
            true => raw.content_type = Some(value),
            false => {
                raw.headers.insert(header.key.to_owned(), value);
            }
        }
    }
    raw.published_at = record.timestamp().to_millis().and_then(time_of_millis);
    raw
}
