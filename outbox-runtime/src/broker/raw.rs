use std::borrow::Cow;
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

    pub(super) fn view(&self) -> RawView<'_> {
        let headers = self.headers.iter();
        RawView {
            topic: &self.topic,
            key: self.key.as_deref().map(Cow::Borrowed),
            content_type: self.content_type.as_deref().map(Cow::Borrowed),
            headers: (headers.map(|(name, value)| (name.into(), value.into()))).collect(),
            body: &self.body,
            published_at: self.published_at,
            is_time_stored: self.is_time_stored,
        }
    }
}

/// A [`RawMessage`] that borrows from the broker's client. Copying each header takes longer than decoding it.
#[derive(Default)]
pub(super) struct RawView<'a> {
    pub(super) topic: &'a str,
    pub(super) key: Option<Cow<'a, str>>,
    pub(super) content_type: Option<Cow<'a, str>>,
    pub(super) headers: Headers<'a>,
    pub(super) body: &'a [u8],
    pub(super) published_at: Option<OffsetDateTime>,
    pub(super) is_time_stored: bool,
}

impl RawView<'_> {
    pub(super) fn into_message(self, position: String) -> RawMessage {
        let headers = self.headers.0.into_iter();
        RawMessage {
            topic: self.topic.to_owned(),
            position,
            key: self.key.map(Cow::into_owned),
            content_type: self.content_type.map(Cow::into_owned),
            headers: (headers.map(|(name, value)| (name.into(), value.into()))).collect(),
            body: self.body.to_owned(),
            published_at: self.published_at,
            is_time_stored: self.is_time_stored,
        }
    }
}

/// Headers in the order of their names, like those of a [`RawMessage`]. Of equal names, the last one counts.
#[derive(Default)]
pub(super) struct Headers<'a>(Vec<(Cow<'a, str>, Cow<'a, str>)>);

impl<'a> Headers<'a> {
    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &Cow<'a, str>)> {
        self.0.iter().map(|(name, value)| (&**name, value))
    }
}

impl<'a> FromIterator<(Cow<'a, str>, Cow<'a, str>)> for Headers<'a> {
    fn from_iter<I: IntoIterator<Item = (Cow<'a, str>, Cow<'a, str>)>>(headers: I) -> Self {
        /// Enough for an event with all attributes.
        const USUAL: usize = 20;
        let mut all = Vec::with_capacity(USUAL);
        all.extend(headers);
        all.reverse();
        all.sort_by(|(one, _), (other, _)| one.cmp(other));
        all.dedup_by(|(one, _), (other, _)| one == other);
        Self(all)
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn borrowed_headers_equal_those_of_a_map() {
        let mut rng = fastrand::Rng::with_seed(1);
        for _ in 0..200 {
            let header = |number: usize| {
                let name = format!("{}{}", rng.char('A'..='c'), rng.u8(0..2));
                (name, number.to_string())
            };
            let sent = Vec::from_iter((0..40).map(header));
            let borrowed = sent.iter().map(|(name, value)| (name.into(), value.into()));
            let headers = Headers::from_iter(borrowed);
            let headers =
                (headers.iter()).map(|(name, value)| (name.to_owned(), value.to_string()));
            assert!(headers.eq(BTreeMap::from_iter(sent.clone())));
        }
    }
}
