//! Conversion between messages and Kafka's records.

use std::borrow::Cow;
use std::iter::once;
use std::panic::{AssertUnwindSafe, catch_unwind};

use rdkafka::message::{
    BorrowedHeaders, BorrowedMessage, Header, Headers as _, Message as _, OwnedHeaders,
};

use crate::broker::cloud_events::{Binding, CloudEventError, encode};
use crate::broker::options::BrokerOptions;
use crate::broker::raw::{RawView, time_of_millis};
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
pub(super) fn read<'a>(record: &'a BorrowedMessage<'_>) -> RawView<'a> {
    let mut content_type = None;
    let headers = record.headers().into_iter().flat_map(readable);
    let headers = headers.filter_map(|header| {
        let value = String::from_utf8_lossy(header.value.unwrap_or_default());
        if header.key.eq_ignore_ascii_case(CONTENT_TYPE) {
            content_type = Some(value);
            return None;
        }
        Some((header.key.into(), value))
    });
    RawView {
        topic: record.topic(),
        key: record.key().map(String::from_utf8_lossy),
        headers: headers.collect(),
        content_type,
        body: record.payload().unwrap_or_default(),
        published_at: record.timestamp().to_millis().and_then(time_of_millis),
        is_time_stored: true,
    }
}

/// Leaves out headers whose name is not UTF-8. The broker accepts them, but rdkafka panics.
fn readable(headers: &BorrowedHeaders) -> impl Iterator<Item = Header<'_, &[u8]>> {
    let header = |index| catch_unwind(AssertUnwindSafe(|| headers.try_get(index))).ok()?;
    (0..headers.count()).filter_map(header)
}
