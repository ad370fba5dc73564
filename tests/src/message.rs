use std::collections::BTreeMap;

use outbox_runtime::{
    AggregateRef, Backend, DomainEvent, Message, MessageContext, MessageId, Metadata, Outbox,
};
use time::OffsetDateTime;
use uuid::Uuid;

/// Creates a message from another service about an aggregate of the type `Source`.
pub fn message<E: DomainEvent>(event: &E, aggregate_id: &str, sequence: i64) -> Message {
    Message {
        metadata: Metadata {
            message_id: MessageId::from_uuid(Uuid::new_v4()),
            event_type: E::NAME.to_owned(),
            schema_version: E::VERSION,
            aggregate: Some(AggregateRef {
                aggregate_type: "Source".to_owned(),
                aggregate_id: aggregate_id.to_owned(),
                sequence,
            }),
            correlation_id: format!("correlation-{aggregate_id}"),
            causation_id: None,
            producer: "another-service".to_owned(),
            occurred_at: OffsetDateTime::now_utc(),
            traceparent: Some("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01".to_owned()),
            tracestate: Some("vendor=1".to_owned()),
            headers: BTreeMap::new(),
        },
        payload: event.encode().expect("the event is serializable"),
    }
}

/// Commits an event without an aggregate.
pub async fn raise<DB: Backend>(outbox: &Outbox<DB>, event: impl DomainEvent) {
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(event).unwrap();
    uow.commit().await.unwrap();
}
