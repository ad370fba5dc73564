//! Messages as [CloudEvents 1.0](https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/spec.md),
//! which other systems can read and write.
//!
//! | envelope | CloudEvents attribute |
//! |---|---|
//! | `message_id` | `id` |
//! | `event_type` | `type` |
//! | `producer` | `source`. If it is not a valid URI reference, `source` is percent-encoded and `producer` has the original |
//! | `occurred_at` | `time` |
//! | `aggregate_id` | `subject`, `aggregateid`, `partitionkey` |
//! | `aggregate_type` | `aggregatetype` |
//! | `sequence` | `aggregatesequence` |
//! | `schema_version` | `schemaversion` |
//! | `correlation_id` | `correlationid` |
//! | `causation_id` | `causationid` |
//! | `traceparent`, `tracestate` | the same |
//! | headers | `outboxheaders`, a JSON object |
//! | headers `republishedfor` and `republishedgroup` of a [republished](crate::Outbox::republish) event | also the same |
//! | | `datacontenttype` is always `application/json` |
//!
//! Messages of other systems need only `id`, `type`, `source` and `specversion`. Defaults:
//!
//! - The schema version is 1, and the correlation id is the `id`.
//! - The time is that of the broker.
//! - A message with a `partitionkey` or a Kafka key belongs to the aggregate with this id and the type
//!   `source`, and is ordered by it.
//! - An `id` is unique only together with its source. So without `schemaversion` the message id is a
//!   UUID of version 8, made from the SHA-256 of source and id.
//! - Other attributes become headers.

mod attributes;
mod decoding;
mod malformed;
mod message_ids;
mod reading;
mod times;
mod writing;

pub use decoding::{Decoded, Decoder};
pub(crate) use message_ids::derived_id;
#[cfg(feature = "nats")]
pub(crate) use writing::encode_with;
pub use writing::{CloudEventError, Encoded, encode};

/// The media type of a CloudEvent in JSON.
pub const STRUCTURED: &str = "application/cloudevents+json";
/// The media type of payloads.
pub const JSON: &str = "application/json";

/// How a CloudEvent is laid out in a broker's message.
///
/// [`BrokerOptions`](super::BrokerOptions) has an example.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum ContentMode {
    /// The attributes are headers, and the body is the payload.
    #[default]
    Binary,
    /// The body is one JSON object, which survives systems that drop headers.
    Structured,
}

/// How a protocol writes attributes as headers in binary mode.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Binding {
    /// The prefix of the headers.
    pub prefix: &'static str,
    /// Other prefixes that are read.
    pub also: &'static [&'static str],
    /// Whether values are percent-encoded, as in the HTTP binding.
    pub is_percent_encoded: bool,
    /// Whether the protocol's key orders messages without a `partitionkey`.
    pub is_ordered_by_key: bool,
}

impl Binding {
    /// [Kafka](https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/bindings/kafka-protocol-binding.md).
    pub const KAFKA: Self = Self {
        prefix: "ce_",
        also: &[],
        is_percent_encoded: false,
        is_ordered_by_key: true,
    };
    /// [NATS](https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/bindings/nats-protocol-binding.md).
    pub const NATS: Self = Self {
        prefix: "ce-",
        also: &[],
        is_percent_encoded: true,
        is_ordered_by_key: false,
    };
    /// [AMQP](https://github.com/cloudevents/spec/blob/v1.0.2/cloudevents/bindings/amqp-protocol-binding.md),
    /// whose application properties are the headers of AMQP 0.9.1. Knative and others write `ce-`.
    pub const AMQP: Self = Self {
        prefix: "cloudEvents_",
        also: &["cloudEvents:", "ce-"],
        is_percent_encoded: false,
        is_ordered_by_key: false,
    };
    /// CloudEvents has no binding for Redis Streams. The fields have the names of Kafka's headers.
    pub const REDIS: Self = Self {
        prefix: "ce_",
        also: &[],
        is_percent_encoded: false,
        is_ordered_by_key: false,
    };
}

#[cfg(test)]
mod properties;
#[cfg(test)]
mod tests;
