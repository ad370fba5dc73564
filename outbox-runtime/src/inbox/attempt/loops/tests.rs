use std::collections::VecDeque;

use time::OffsetDateTime;
use uuid::Uuid;

use super::*;
use crate::clock::Clock;
use crate::domain::{CHAIN_HEADER, MessageId};

fn loops(health: &HealthHandle) -> Loops {
    Loops::new(100, health.clone(), Metrics::new("test", &Clock::system()))
}

fn event(event_type: &str, cause: Option<&Metadata>, chain: Option<String>) -> Metadata {
    let headers = chain.map(|chain| (CHAIN_HEADER.to_owned(), chain));
    Metadata {
        message_id: MessageId::from_uuid(Uuid::now_v7()),
        event_type: event_type.to_owned(),
        schema_version: 1,
        aggregate: None,
        correlation_id: "one process".to_owned(),
        causation_id: cause.map(|cause| cause.message_id.to_string()),
        producer: "test".to_owned(),
        occurred_at: OffsetDateTime::UNIX_EPOCH,
        traceparent: None,
        tracestate: None,
        headers: headers.into_iter().collect(),
    }
}

/// Handles up to `most` messages on these instances in turn. `raises` returns the events that a handler raises for an
/// event type. Returns the number of messages until the health is degraded.
fn run(
    instances: &[Loops],
    most: usize,
    raises: impl Fn(&str) -> Vec<&'static str>,
) -> Option<usize> {
    let mut waiting = VecDeque::from([event("A", None, None)]);
    for (number, loops) in instances.iter().cycle().take(most).enumerate() {
        let next = waiting.pop_front()?;
        let chain = loops.extend(&next.event_type.to_lowercase(), &next);
        let raised = raises(&next.event_type).into_iter();
        waiting.extend(raised.map(|raised| event(raised, Some(&next), chain.clone())));
        if !loops.health.get().is_healthy() {
            return Some(number);
        }
    }
    None
}

#[tokio::test(start_paused = true)]
async fn a_loop_through_several_instances_is_reported_until_it_ends() {
    let health = HealthHandle::new();
    let instances = [loops(&health), loops(&health), loops(&health)];
    let other = |event: &str| vec![if event == "A" { "B" } else { "A" }];
    assert_eq!(run(&instances, 1_000, other), Some(289));
    let text = health.get().to_string();
    assert!(text.contains("loop: B -> b -> A -> a -> B; "), "{text}");
    for (wait, is_healthy) in [(ENDED_AFTER / 2, false), (ENDED_AFTER / 2, true)] {
        tokio::time::advance(wait).await;
        instances.iter().for_each(Loops::forget_ended);
        assert_eq!(health.get().is_healthy(), is_healthy);
    }
}

#[test]
fn a_loop_that_doubles_its_messages_is_reported() {
    let instances = [loops(&HealthHandle::new())];
    assert_eq!(run(&instances, 10_000, |_| vec!["A", "A"]), Some(3_999));
}

#[test]
fn many_messages_of_one_process_are_no_loop() {
    let raises = |event: &str| match event {
        "A" => vec!["B"; 3_000],
        "B" => vec!["C"],
        "C" => vec!["D"],
        _ => Vec::new(),
    };
    assert_eq!(run(&[loops(&HealthHandle::new())], 10_000, raises), None);
}
