use std::collections::BTreeMap;

use serde_json::Value;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::{AggregateRef, Message, MessageId, Metadata, Shard, shard_of};
use crate::error::error_text;

/// The columns of [`StoredMessage`], in the order of the statements.
const COLUMNS: &str = "message_id event_type schema_version aggregate_type aggregate_id sequence correlation_id \
                       causation_id producer occurred_at traceparent tracestate headers payload";

/// The content of a row of the outbox.
#[derive(Debug)]
pub enum LogContent {
    /// The shard was not requested.
    NotRead,
    /// A message.
    Message(Box<Message>),
    /// The row is too large, or a writer in another language has stored an invalid one.
    Unreadable(Box<Unreadable>),
}

impl LogContent {
    /// Creates the content of a row with an invalid column. The message begins at the column `first`.
    pub(crate) fn unreadable(
        error: &sqlx::Error,
        first: usize,
        event_type: Option<String>,
        aggregate: Option<(String, String)>,
    ) -> Self {
        Self::Unreadable(Box::new(Unreadable {
            reason: with_column_name(error, first),
            too_large: None,
            event_type,
            aggregate: aggregate.map(|(aggregate_type, aggregate_id)| AggregateRef {
                aggregate_type,
                aggregate_id,
                sequence: 0,
            }),
        }))
    }

    /// Sets the reason of a row that has a size instead of its payload.
    #[cfg(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
    pub(crate) fn with_size(mut self, too_large: Option<i64>) -> Self {
        if let (Self::Unreadable(row), Some(bytes)) = (&mut self, too_large) {
            row.too_large = usize::try_from(bytes).ok();
            row.reason = format!(
                "a row of {bytes} bytes can't be read within a third of the relay's `lease`; discard it, or increase \
                 the lease and requeue it"
            );
        }
        self
    }

    /// The size of a row that was too large to be sent.
    pub(crate) fn too_large(&self) -> Option<usize> {
        match self {
            Self::Unreadable(row) => row.too_large,
            Self::NotRead | Self::Message(_) => None,
        }
    }

    pub(crate) fn message_id(&self) -> Option<Uuid> {
        match self {
            Self::Message(message) => Some(message.metadata.message_id.as_uuid()),
            Self::NotRead | Self::Unreadable(_) => None,
        }
    }

    /// The size of payload and headers, in bytes.
    pub(crate) fn bytes(&self) -> usize {
        match self {
            Self::Message(message) => message.bytes(),
            Self::NotRead | Self::Unreadable(_) => 0,
        }
    }

    /// Computes the shard. For an invalid row without an aggregate, every shard is correct.
    pub(crate) fn shard(&self) -> Shard {
        let (aggregate, message_id) = match self {
            Self::Message(message) => (&message.metadata.aggregate, message.metadata.message_id),
            Self::Unreadable(unreadable) => {
                (&unreadable.aggregate, MessageId::from_uuid(Uuid::nil()))
            }
            Self::NotRead => return 0,
        };
        let names = aggregate
            .as_ref()
            .map(|of| (&*of.aggregate_type, &*of.aggregate_id));
        shard_of(names, message_id)
    }
}

/// The text of an error, with the name of its column instead of the index.
fn with_column_name(error: &sqlx::Error, first: usize) -> String {
    let text = error_text::with_causes(error);
    let sqlx::Error::ColumnDecode { index, .. } = error else {
        return text;
    };
    let offset = index.parse().ok().and_then(|n: usize| n.checked_sub(first));
    match offset.and_then(|offset| COLUMNS.split(' ').nth(offset)) {
        Some(name) => text.replacen(&format!("column {index}"), &format!("column `{name}`"), 1),
        None => text,
    }
}

/// An invalid row, with the columns that could be read.
#[derive(Debug)]
pub struct Unreadable {
    /// Why the row is invalid.
    pub reason: String,
    /// The size of payload and headers in bytes, if that is the reason.
    pub too_large: Option<usize>,
    /// The event type.
    pub event_type: Option<String>,
    /// The aggregate. Its later events wait behind this row.
    pub aggregate: Option<AggregateRef>,
}

/// The columns of a message. Writers in other languages can leave out the optional ones.
pub(crate) struct StoredMessage {
    pub(crate) message_id: Uuid,
    pub(crate) event_type: String,
    pub(crate) schema_version: i64,
    pub(crate) aggregate_type: Option<String>,
    pub(crate) aggregate_id: Option<String>,
    pub(crate) sequence: Option<i64>,
    pub(crate) correlation_id: Option<String>,
    pub(crate) causation_id: Option<String>,
    pub(crate) producer: Option<String>,
    pub(crate) occurred_at: OffsetDateTime,
    pub(crate) traceparent: Option<String>,
    pub(crate) tracestate: Option<String>,
    pub(crate) headers: Option<String>,
    pub(crate) payload: String,
}

impl StoredMessage {
    /// Converts the columns to a message, if they are valid.
    pub(crate) fn into_content(self) -> LogContent {
        let aggregate =
            self.aggregate_type
                .zip(self.aggregate_id)
                .map(|(aggregate_type, aggregate_id)| AggregateRef {
                    aggregate_type,
                    aggregate_id,
                    sequence: self.sequence.unwrap_or_default(),
                });
        let version = u32::try_from(self.schema_version)
            .map_err(|_| format!("invalid `schema_version` {}", self.schema_version));
        let headers = self.headers.as_deref().map(read_headers).transpose();
        let (schema_version, headers) = match (version, headers) {
            (Ok(version), Ok(headers)) => (version, headers.unwrap_or_default()),
            (Err(reason), _) | (_, Err(reason)) => {
                return LogContent::Unreadable(Box::new(Unreadable {
                    reason,
                    too_large: None,
                    event_type: Some(self.event_type),
                    aggregate,
                }));
            }
        };
        let message_id = MessageId::from_uuid(self.message_id);
        LogContent::Message(Box::new(Message {
            metadata: Metadata {
                message_id,
                event_type: self.event_type,
                schema_version,
                aggregate,
                correlation_id: self
                    .correlation_id
                    .unwrap_or_else(|| message_id.to_string()),
                causation_id: self.causation_id,
                producer: self.producer.unwrap_or_default(),
                occurred_at: self.occurred_at,
                traceparent: self.traceparent,
                tracestate: self.tracestate,
                headers,
            },
            payload: self.payload,
        }))
    }
}

/// Reads headers from JSON. Values that are not strings keep their JSON text.
pub(in crate::store) fn read_headers(json: &str) -> Result<BTreeMap<String, String>, String> {
    let headers: Option<BTreeMap<String, Value>> =
        serde_json::from_str(json).map_err(|_| "`headers` is not a JSON object".to_owned())?;
    let as_text = |(name, value)| match value {
        Value::String(text) => (name, text),
        other => (name, other.to_string()),
    };
    Ok(headers
        .unwrap_or_default()
        .into_iter()
        .map(as_text)
        .collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row() -> StoredMessage {
        StoredMessage {
            message_id: Uuid::from_u128(7),
            event_type: "OrderPaid".to_owned(),
            schema_version: 1,
            aggregate_type: None,
            aggregate_id: None,
            sequence: None,
            correlation_id: None,
            causation_id: None,
            producer: None,
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: None,
            payload: "{}".to_owned(),
        }
    }

    #[test]
    fn writers_in_other_languages_can_leave_out_optional_columns() {
        let LogContent::Message(message) = row().into_content() else {
            panic!("a message")
        };
        assert_eq!(
            message.metadata.correlation_id,
            Uuid::from_u128(7).to_string()
        );
        assert_eq!(message.metadata.aggregate, None);
    }

    #[test]
    fn headers_can_have_any_json_values_but_must_be_an_object() {
        let read = |headers: &str| {
            StoredMessage {
                headers: Some(headers.to_owned()),
                ..row()
            }
            .into_content()
        };
        let LogContent::Message(message) = read(r#"{"a":"b","n":1}"#) else {
            panic!("a message")
        };
        assert_eq!(
            message.metadata.headers.get("n").map(String::as_str),
            Some("1")
        );
        assert!(matches!(read("null"), LogContent::Message(_)));
        assert!(matches!(read("[1]"), LogContent::Unreadable(_)));
    }
}
