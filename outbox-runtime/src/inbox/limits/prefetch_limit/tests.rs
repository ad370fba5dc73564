use std::collections::BTreeMap;

use futures_util::FutureExt;
use time::OffsetDateTime;
use uuid::Uuid;

use super::*;
use crate::domain::{MessageId, Metadata};

fn message(bytes: usize) -> Message {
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
        payload: "x".repeat(bytes),
    }
}

fn receive(limit: &PrefetchLimit, bytes: usize) -> Option<PrefetchSlot> {
    let slot = limit.acquire().now_or_never()??;
    limit.reserve_size(slot, &message(bytes)).now_or_never()?
}

#[test]
fn messages_and_bytes_are_limited() {
    let limit = PrefetchLimit::new(3, 4 * KIB);
    let first = receive(&limit, 3 * KIB).unwrap();
    assert!(receive(&limit, 2 * KIB).is_none(), "too many bytes");
    let second = receive(&limit, KIB).unwrap();
    drop(first);
    let third = receive(&limit, 1).unwrap();
    let fourth = receive(&limit, 1).unwrap();
    assert!(receive(&limit, 1).is_none(), "too many messages");
    drop((second, third, fourth));
    assert!(receive(&limit, 4 * KIB).is_some());
}

#[test]
fn a_message_above_the_size_limit_is_received_alone() {
    let limit = PrefetchLimit::new(9, 4 * KIB);
    let small = receive(&limit, KIB).unwrap();
    assert!(receive(&limit, 100 * KIB).is_none());
    drop(small);
    let large = receive(&limit, 100 * KIB).unwrap();
    assert!(receive(&limit, 1).is_none());
    drop(large);
    assert!(receive(&limit, 1).is_some());
}

#[test]
fn all_limits_fit_into_the_semaphores() {
    for (messages, bytes) in [(1, KIB), (usize::MAX, usize::MAX)] {
        assert!(receive(&PrefetchLimit::new(messages, bytes), 10).is_some());
    }
}
