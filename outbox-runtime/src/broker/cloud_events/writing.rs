use std::borrow::Cow;
use std::collections::BTreeMap;

use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use serde::Serialize;
use serde_json::value::RawValue;
use time::format_description::well_known::Rfc3339;

use super::{Binding, ContentMode, JSON, STRUCTURED};
use crate::domain::{Message, REPUBLISHED_FOR, REPUBLISHED_GROUP};

/// The ASCII characters that the HTTP binding encodes in a header (section 3.1.3.2).
const HEADER: &AsciiSet = &CONTROLS.add(b' ').add(b'"').add(b'%');
/// The ASCII characters that a URI reference can't contain (RFC 3986, section 2).
const SOURCE: &AsciiSet = &CONTROLS
    .add(b' ')
    .add(b'"')
    .add(b'%')
    .add(b'<')
    .add(b'>')
    .add(b'\\')
    .add(b'^')
    .add(b'`')
    .add(b'{')
    .add(b'|')
    .add(b'}');

/// Why a message can't be written as a CloudEvent.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum CloudEventError {
    /// The event type is empty.
    #[error("the event type is empty; set it in the row of the outbox")]
    NoType,
    /// The event's time can't be written by RFC 3339.
    #[error("the event's time can't be written by RFC 3339; its year must be between 0 and 9999")]
    Time(#[source] time::error::Format),
    /// The payload is not JSON, which structured mode requires.
    #[error("the payload is not JSON, which structured mode requires; publish in binary mode")]
    Payload(#[source] serde_json::Error),
    /// The headers can't be written as JSON.
    #[error("the headers can't be written as JSON")]
    Headers(#[source] serde_json::Error),
}

/// The source of a message without a producer, because an empty URI reference is not allowed.
const NO_PRODUCER: &str = "/";

/// The capacity of lists of attributes, so that they don't grow.
const MAX_ATTRIBUTES: usize = 19;

type Attributes<'a> = Vec<(&'static str, Cow<'a, str>)>;

/// A CloudEvent as the parts of a broker's message.
pub struct Encoded<'a> {
    /// [`JSON`] in binary mode, otherwise [`STRUCTURED`].
    pub content_type: &'static str,
    /// The headers of binary mode, without the content type.
    pub headers: Vec<(String, Cow<'a, str>)>,
    /// The body. It contains the payload byte for byte.
    pub body: Cow<'a, str>,
}

/// Encodes a message as a CloudEvent.
///
/// ```
/// use outbox_runtime::Message;
/// use outbox_runtime::broker::ContentMode;
/// use outbox_runtime::broker::cloud_events::{Binding, CloudEventError, encode};
///
/// fn print(message: &Message) -> Result<(), CloudEventError> {
///     let encoded = encode(message, ContentMode::Binary, Binding::NATS)?;
///     for (name, value) in &encoded.headers {
///         println!("{name}: {value}");
///     }
///     println!("{}", encoded.body);
///     Ok(())
/// }
/// ```
///
/// # Errors
/// [`CloudEventError`] if that is impossible. A retry has the same result.
pub fn encode(
    message: &Message,
    mode: ContentMode,
    binding: Binding,
) -> Result<Encoded<'_>, CloudEventError> {
    let mut headers = Vec::with_capacity(MAX_ATTRIBUTES);
    let add = |name, value| headers.push(([binding.prefix, name].concat(), value));
    let (content_type, body) = encode_with(message, mode, binding, add)?;
    Ok(Encoded {
        content_type,
        headers,
        body,
    })
}

/// Like [`encode`], but passes each header to `add`, without its prefix. Returns the content type and the body.
pub(crate) fn encode_with<'a>(
    message: &'a Message,
    mode: ContentMode,
    binding: Binding,
    mut add: impl FnMut(&'static str, Cow<'a, str>),
) -> Result<(&'static str, Cow<'a, str>), CloudEventError> {
    let attributes = attributes(message)?;
    if mode == ContentMode::Structured {
        return Ok((STRUCTURED, structured(message, attributes)?.into()));
    }
    for (name, value) in attributes {
        match binding.is_percent_encoded {
            true => add(name, percent_encoded(value)),
            false => add(name, value),
        }
    }
    Ok((JSON, message.payload.as_str().into()))
}

fn percent_encoded(value: Cow<'_, str>) -> Cow<'_, str> {
    match utf8_percent_encode(&value, HEADER).into() {
        // A single character that needs encoding is borrowed from a table.
        Cow::Borrowed(same) if same == value => value,
        encoded => Cow::Owned(Cow::into_owned(encoded)),
    }
}

fn structured(message: &Message, attributes: Attributes<'_>) -> Result<String, CloudEventError> {
    #[derive(Serialize)]
    struct Structured<'a> {
        #[serde(flatten)]
        attributes: BTreeMap<&'static str, Cow<'a, str>>,
        schemaversion: u32,
        datacontenttype: &'static str,
        data: &'a RawValue,
    }

    let mut attributes: BTreeMap<_, _> = attributes.into_iter().collect();
    attributes.remove("schemaversion");
    let structured = Structured {
        attributes,
        schemaversion: message.metadata.schema_version,
        datacontenttype: JSON,
        data: serde_json::from_str(&message.payload).map_err(CloudEventError::Payload)?,
    };
    serde_json::to_string(&structured).map_err(CloudEventError::Payload)
}

/// The attributes of a message, without their prefix.
///
/// Names can only have lower-case letters and digits, so all custom headers are in one attribute. The registered
/// extension `sequence` must sort as text, so ours has another name.
fn attributes(message: &Message) -> Result<Attributes<'_>, CloudEventError> {
    let metadata = &message.metadata;
    if metadata.event_type.is_empty() {
        return Err(CloudEventError::NoType);
    }
    let time = metadata.occurred_at.format(&Rfc3339);
    let source = source(&metadata.producer);
    let mut attributes: Attributes<'_> = Vec::with_capacity(MAX_ATTRIBUTES);
    attributes.extend([
        ("specversion", "1.0".into()),
        ("id", metadata.message_id.to_string().into()),
        ("type", metadata.event_type.as_str().into()),
        ("time", time.map_err(CloudEventError::Time)?.into()),
        ("schemaversion", metadata.schema_version.to_string().into()),
        ("correlationid", metadata.correlation_id.as_str().into()),
    ]);
    if source != metadata.producer || source == NO_PRODUCER {
        attributes.push(("producer", metadata.producer.as_str().into()));
    }
    attributes.push(("source", source));
    if let Some(aggregate) = &metadata.aggregate {
        let id = aggregate.aggregate_id.as_str();
        attributes.push(("aggregatetype", aggregate.aggregate_type.as_str().into()));
        attributes.push(("aggregateid", id.into()));
        attributes.push(("aggregatesequence", aggregate.sequence.to_string().into()));
        attributes.push(("subject", id.into()));
        attributes.push(("partitionkey", id.into()));
    }
    let optional = [
        ("causationid", &metadata.causation_id),
        ("traceparent", &metadata.traceparent),
        ("tracestate", &metadata.tracestate),
    ];
    for (name, value) in optional {
        if let Some(value) = value {
            attributes.push((name, value.as_str().into()));
        }
    }
    // Other frameworks can filter by them.
    for name in [REPUBLISHED_FOR, REPUBLISHED_GROUP] {
        if let Some(value) = metadata.headers.get(name) {
            attributes.push((name, value.as_str().into()));
        }
    }
    if !metadata.headers.is_empty() {
        let headers = serde_json::to_string(&metadata.headers);
        attributes.push((
            "outboxheaders",
            headers.map_err(CloudEventError::Headers)?.into(),
        ));
    }
    // Attributes must not be empty. Reading restores those that are left out.
    attributes.retain(|(_, value)| !value.is_empty());
    Ok(attributes)
}

/// The producer as a URI reference.
fn source(producer: &str) -> Cow<'_, str> {
    match producer {
        "" => NO_PRODUCER.into(),
        _ => utf8_percent_encode(producer, SOURCE).into(),
    }
}
