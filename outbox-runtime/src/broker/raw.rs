use std::collections::BTreeMap;
use std::fmt;

use time::OffsetDateTime;

/// A received message before decoding.
///
/// The mapping of a [`ForeignTopic`](super::ForeignTopic) gets it. `Debug` shows neither body nor headers.
///
/// ```
/// use outbox_runtime::broker::RawMessage;
///
/// let mut raw = RawMessage::new("billing.invoices", "0/17", r#"{"invoice":17}"#);
/// raw.headers.insert("Tenant".to_owned(), "blue".to_owned());
/// assert_eq!(raw.header("tenant"), Some("blue"));
/// ```
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct RawMessage {
    /// The Kafka topic, NATS stream, RabbitMQ exchange or Redis stream.
    pub topic: String,
    /// The unique position in the topic, such as `"3/1042"` for partition and offset. RabbitMQ has no
    /// positions, so it is the message id that the publisher set.
    pub position: String,
    /// Kafka's key, NATS's subject or RabbitMQ's routing key.
    pub key: Option<String>,
    /// The content type.
    pub content_type: Option<String>,
    /// The headers by name. Invalid UTF-8 is replaced.
    pub headers: BTreeMap<String, String>,
    /// The body.
    pub body: Vec<u8>,
    /// When the message was published, if the broker stores it.
    pub published_at: Option<OffsetDateTime>,
    /// Whether the broker stores that time, so that it is the same after a redelivery.
    pub(super) is_time_stored: bool,
}

impl RawMessage {
    /// Creates a message without key, headers or time.
    pub fn new(
        topic: impl Into<String>,
        position: impl Into<String>,
        body: impl Into<Vec<u8>>,
    ) -> Self {
        Self {
            topic: topic.into(),
            position: position.into(),
            key: None,
            content_type: None,
            headers: BTreeMap::new(),
            body: body.into(),
            published_at: None,
            is_time_stored: false,
        }
    }

    /// Finds a header. The case of the name does not matter.
    pub fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.headers.iter();
        headers
            .find(|(known, _)| known.eq_ignore_ascii_case(name))
            .map(|(_, value)| value.as_str())
    }
}

/// Converts a Unix time in milliseconds.
#[cfg(any(feature = "kafka", feature = "rabbitmq", feature = "redis"))]
pub(super) fn time_of_millis(milliseconds: i64) -> Option<OffsetDateTime> {
    OffsetDateTime::from_unix_timestamp_nanos(i128::from(milliseconds) * 1_000_000).ok()
}

impl fmt::Debug for RawMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RawMessage")
            .field("topic", &self.topic)
            .field("position", &self.position)
            .field("headers", &self.headers.len())
            .field("body_bytes", &self.body.len())
            .finish_non_exhaustive()
    }
}
