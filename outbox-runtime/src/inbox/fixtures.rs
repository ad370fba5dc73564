//! Values for unit tests.

use std::collections::BTreeMap;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::domain::{Message, MessageId, Metadata, REPUBLISHED_FOR, REPUBLISHED_GROUP};

pub(super) fn message() -> Message {
    Message {
        metadata: Metadata {
            message_id: MessageId::from_uuid(Uuid::nil()),
            event_type: "Paid".to_owned(),
            schema_version: 1,
            aggregate: None,
            correlation_id: "c".to_owned(),
            causation_id: None,
            producer: "tests".to_owned(),
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::new(),
        },
        payload: "{}".into(),
    }
}

pub(super) fn republished(group: &str, consumer: &str) -> Message {
    let mut message = message();
    let headers = &mut message.metadata.headers;
    headers.insert(REPUBLISHED_GROUP.to_owned(), group.to_owned());
    headers.insert(REPUBLISHED_FOR.to_owned(), consumer.to_owned());
    message
}
