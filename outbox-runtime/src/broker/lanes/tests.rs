#![allow(clippy::unwrap_used)]

use std::cell::Cell;
use std::collections::BTreeMap;
use std::future::poll_fn;
use std::pin::pin;

use time::OffsetDateTime;
use tokio::task::coop::consume_budget;
use tokio::time::sleep;
use uuid::Uuid;

use super::*;
use crate::domain::{AggregateRef, MessageId, Metadata};

fn message(aggregate_id: Option<&str>) -> Message {
    Message {
        metadata: Metadata {
            message_id: MessageId::from_uuid(Uuid::nil()),
            event_type: "Happened".to_owned(),
            schema_version: 1,
            aggregate: aggregate_id.map(|id| AggregateRef {
                aggregate_type: "Thing".to_owned(),
                aggregate_id: id.to_owned(),
                sequence: 1,
            }),
            correlation_id: "c".to_owned(),
            causation_id: None,
            producer: "p".to_owned(),
            occurred_at: OffsetDateTime::UNIX_EPOCH,
            traceparent: None,
            tracestate: None,
            headers: BTreeMap::new(),
        },
        payload: String::new(),
    }
}

/// A character for each message: `+` published, `!` failed, `-` withheld.
fn outcomes(results: &[Result<(), PublishError>]) -> String {
    let one = |result: &Result<(), PublishError>| match result {
        Ok(()) => '+',
        Err(error) if error.is_withheld() => '-',
        Err(_) => '!',
    };
    results.iter().map(one).collect()
}

#[tokio::test(start_paused = true)]
async fn only_the_first_message_of_a_key_is_sent_late() {
    let messages = ["a", "a", "b", "a", "a", "b"].map(|id| message(Some(id)));
    let slow = async |_: &Message| {
        sleep(Duration::from_secs(2)).await;
        Ok(())
    };
    let results = publish_in_lanes(&messages, Duration::from_secs(3), slow).await;
    assert_eq!(outcomes(&results), "+++--+");
    let results = publish_in_lanes(&messages, Duration::ZERO, slow).await;
    assert_eq!(outcomes(&results), "+-+---");
    let results = publish_in_lanes(&messages, Duration::MAX, slow).await;
    assert_eq!(outcomes(&results), "++++++");
}

#[tokio::test]
async fn a_message_without_a_subscription_withholds_nothing() {
    let messages = ["a", "a"].map(|id| message(Some(id)));
    let no_subscription = async |_: &Message| Err(PublishError::NoSubscription);
    let results = publish_in_lanes(&messages, Duration::MAX, no_subscription).await;
    assert_eq!(outcomes(&results), "!!");
}

#[tokio::test]
async fn a_failure_withholds_the_later_messages_of_its_key() {
    let messages = [Some("a"), Some("b"), None, Some("a"), None, Some("b")].map(message);
    let publish = async |message: &Message| match &message.metadata.aggregate {
        Some(aggregate) if aggregate.aggregate_id == "a" => Err(PublishError::transient("no")),
        None if std::ptr::eq(message, &messages[2]) => Err(PublishError::permanent("never")),
        _ => Ok(()),
    };
    let results = publish_in_lanes(&messages, Duration::MAX, publish).await;
    assert_eq!(outcomes(&results), "!+!-++");
}

#[tokio::test]
async fn thousands_of_keys_are_polled_about_once_and_let_other_tasks_run() {
    let messages = vec![message(None); 5_000];
    let polls = Cell::new(0);
    let publish = async |_: &Message| {
        // Like sending to one of tokio's channels.
        let mut sending = pin!(consume_budget());
        let counted = poll_fn(|context| {
            polls.set(polls.get() + 1);
            sending.as_mut().poll(context)
        });
        counted.await;
        Ok(())
    };
    let other_task = tokio::spawn(async {});
    let results = publish_in_lanes(&messages, Duration::MAX, publish).await;
    assert_eq!(outcomes(&results), "+".repeat(5_000));
    assert!(polls.get() < 5_500, "{} polls", polls.get());
    assert!(other_task.is_finished());
}
