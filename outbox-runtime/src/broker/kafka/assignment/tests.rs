use std::time::Duration;

use futures_util::FutureExt;

use super::*;
use crate::broker::cloud_events::{Binding, Decoder};
use crate::broker::{RawMessage, Subscription};

fn key(partition: i32) -> TopicPartition {
    ("t".to_owned(), partition)
}

/// A member that has partition 0.
fn member() -> Assignment {
    let assignment = Assignment::default();
    assignment.assign([key(0)]);
    assignment
}

fn decoded() -> Option<Decoded> {
    let nothing = Subscription::new("group", [""; 0]);
    let raw = RawMessage::new("t", "0/0", "no event");
    Decoder::new(Binding::KAFKA, &nothing, &[]).decode(raw)
}

/// Receives a message, as the member's thread does. Returns whether it is delivered.
fn arrive(assignment: &Assignment, offset: i64) -> bool {
    let tag = assignment.start_delivery(key(0), Checkpoint { offset, time: 0 });
    let is_delivered = tag.is_some();
    if let Some(tag) = tag {
        assignment.deliver(tag, decoded());
    }
    assignment.notify_subscription();
    is_delivered
}

fn offsets(positions: Vec<(TopicPartition, Position)>) -> Vec<(TopicPartition, i64)> {
    let positions = positions.into_iter();
    positions.map(|(key, it)| (key, it.offset)).collect()
}

async fn next(assignment: &Assignment) -> DeliveryTag {
    assignment.next().await.unwrap().unwrap().tag
}

#[tokio::test]
async fn a_waiting_subscription_receives_a_new_message() {
    let assignment = member();
    let (tag, is_admitted) = tokio::join!(next(&assignment), async { arrive(&assignment, 0) });
    assert!(is_admitted);
    assert_eq!(tag.message.offset, 0);
}

#[tokio::test]
async fn offsets_are_committed_once_and_again_after_a_failure() {
    let assignment = member();
    assert_eq!(offsets(assignment.uncommitted()), []);
    for offset in 5..8 {
        assert!(arrive(&assignment, offset));
    }
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 5)]);
    let tags = [next(&assignment).await, next(&assignment).await];
    assert!(assignment.finish(&tags[1]));
    assert_eq!(offsets(assignment.uncommitted()), []);
    assert!(assignment.finish(&tags[0]));
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 7)]);
    assert_eq!(offsets(assignment.uncommitted()), []);
    // The last 6 is an older commit that librdkafka has retried after the newer one.
    for (confirmed, is_stuck) in [
        (5, false),
        (5, true),
        (6, false),
        (7, false),
        (7, false),
        (6, false),
    ] {
        assert_eq!(assignment.check_commits(|_| Some(confirmed)), is_stuck);
        let repeated = Vec::from_iter((confirmed != 7).then_some((key(0), 7)));
        assert_eq!(offsets(assignment.uncommitted()), repeated);
    }
}

#[tokio::test]
async fn the_members_thread_is_notified_only_if_it_has_something_to_do() {
    let assignment = member();
    for offset in 0..4 {
        arrive(&assignment, offset);
    }
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 0)]);
    let mut tags = Vec::new();
    for _ in 0..4 {
        tags.push(next(&assignment).await);
    }
    let is_notified_after = |offset: usize| {
        assert!(assignment.finish(&tags[offset]));
        assignment.changed().now_or_never().is_some()
    };
    assert!(!assignment.has_room(3));
    assert!(!is_notified_after(3));
    assert!(is_notified_after(2), "there is room");
    assert!(assignment.has_room(3));
    assert!(!is_notified_after(1));
    assert!(is_notified_after(0), "an offset can be committed");
}

#[tokio::test]
async fn a_redelivered_message_comes_before_those_that_follow_it() {
    let assignment = member();
    for offset in 0..5 {
        arrive(&assignment, offset);
    }
    let tags = [
        next(&assignment).await,
        next(&assignment).await,
        next(&assignment).await,
    ];
    assert!(assignment.finish(&tags[0]));
    assignment.redeliver(&tags[1]);
    // Until the seek, received messages are discarded and former deliveries are invalid.
    assert!(assignment.has_room(1));
    assert!(!assignment.finish(&tags[2]));
    assert!(!arrive(&assignment, 5));
    assert_eq!(assignment.pending_seeks(), [(key(0), 1)]);
    assignment.finish_seek(&key(0));
    assert_eq!(assignment.pending_seeks(), []);
    for offset in 1..6 {
        assert!(arrive(&assignment, offset));
    }
    for offset in 1..6 {
        let tag = next(&assignment).await;
        assert_eq!(tag.message.offset, offset);
        assert!(assignment.finish(&tag));
    }
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 6)]);
    // A second call has no effect.
    assignment.redeliver(&tags[1]);
    assert_eq!(assignment.pending_seeks(), []);
}

#[tokio::test]
async fn a_redelivery_starts_at_the_first_unfinished_message() {
    let assignment = member();
    for offset in 0..2 {
        arrive(&assignment, offset);
    }
    let (_first, second) = (next(&assignment).await, next(&assignment).await);
    assignment.redeliver(&second);
    assert_eq!(assignment.pending_seeks(), [(key(0), 0)]);
}

#[tokio::test]
async fn deliveries_from_a_revoked_partition_are_invalid() {
    let assignment = member();
    assignment.assign([key(1)]);
    for offset in 0..3 {
        arrive(&assignment, offset);
    }
    let tags = [next(&assignment).await, next(&assignment).await];
    assert!(assignment.finish(&tags[0]));
    assert_eq!(offsets(assignment.revoke([key(0), key(1)])), [(key(0), 1)]);
    assert!(assignment.has_room(1));
    assert!(!assignment.finish(&tags[1]));
    assert!(!arrive(&assignment, 3));
    // Even after it is assigned again.
    assignment.assign([key(0)]);
    arrive(&assignment, 1);
    assert!(!assignment.finish(&tags[1]));
    assignment.redeliver(&tags[1]);
    let again = next(&assignment).await;
    assert_eq!(again.message.offset, 1);
    assert!(assignment.finish(&again));
}

#[tokio::test]
async fn a_topic_that_was_created_again_is_read_from_its_beginning() {
    let assignment = member();
    for offset in [7, 8] {
        arrive(&assignment, offset);
    }
    let old = next(&assignment).await;
    arrive(&assignment, 0);
    assert_eq!(next(&assignment).await.message.offset, 0);
    assert!(!assignment.finish(&old));
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 0)]);
}

#[tokio::test]
async fn an_error_is_returned_once_and_ends_the_subscription() {
    let assignment = member();
    arrive(&assignment, 0);
    assignment.fail(BrokerError::new("receiving", "reasons"));
    assert!(assignment.has_ended());
    assert!(assignment.next().await.is_err());
    assert!(assignment.next().await.unwrap().is_none());
}

#[tokio::test]
async fn a_dropped_call_loses_no_message() {
    let assignment = member();
    let wait = Duration::from_millis(1);
    assert!(tokio::time::timeout(wait, assignment.next()).await.is_err());
    arrive(&assignment, 0);
    assert_eq!(next(&assignment).await.message.offset, 0);
}

#[tokio::test]
async fn a_topic_that_was_created_again_is_read_from_its_start() {
    let assignment = member();
    arrive(&assignment, 5);
    let tag = next(&assignment).await;
    assert!(assignment.finish(&tag));
    arrive(&assignment, 6);
    assignment.restart("t");
    assert!(!arrive(&assignment, 7), "it comes from before the seek");
    assert_eq!(assignment.pending_seeks(), [(key(0), 0)]);
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 0)]);
    assignment.finish_seek(&key(0));
    assert!(arrive(&assignment, 0));
    assert_eq!(next(&assignment).await.message.offset, 0);
}

#[test]
fn a_gap_ends_at_the_next_message() {
    let assignment = member();
    assert!(arrive(&assignment, 4));
    assignment.out_of_range(&key(0), 6);
    // It was fetched before.
    assert!(arrive(&assignment, 5));
    assert_eq!(assignment.gaps.take(), []);
    assert!(arrive(&assignment, 20) && arrive(&assignment, 22));
    let gap = Gap {
        topic: "t".to_owned(),
        partition: Some(0),
        messages: Some(14),
    };
    assert_eq!(assignment.gaps.take(), [gap]);
}

#[test]
fn the_marker_of_a_transaction_is_not_a_gap() {
    let assignment = member();
    assert!(arrive(&assignment, 4));
    assignment.out_of_range(&key(0), 5);
    assert!(arrive(&assignment, 6));
    assert_eq!(assignment.gaps.take(), []);
}

#[tokio::test]
async fn markers_are_skipped_but_no_unfinished_message() {
    let assignment = member();
    arrive(&assignment, 0);
    assignment.skip_to(&key(0), 2);
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 0)]);
    assignment.redeliver(&next(&assignment).await);
    assignment.skip_to(&key(0), 2);
    assert_eq!(assignment.pending_seeks(), [(key(0), 0)]);
    assignment.finish_seek(&key(0));
    arrive(&assignment, 0);
    assignment.skip_to(&key(0), 2);
    assert!(assignment.finish(&next(&assignment).await));
    assert_eq!(offsets(assignment.uncommitted()), [(key(0), 2)]);
}

#[test]
fn a_topic_that_was_created_again_has_no_gap() {
    let assignment = member();
    assert!(arrive(&assignment, 8));
    assignment.out_of_range(&key(0), 9);
    for offset in [0, 9, 30] {
        assert!(arrive(&assignment, offset));
    }
    assert_eq!(assignment.gaps.take(), []);
}

/// A member whose group has finished the message at offset 6, which had this time.
fn member_after(time: i64) -> Assignment {
    let (assignment, metadata) = (member(), Checkpoint { offset: 6, time }.metadata());
    assignment.verify(&key(0), Position::committed(7, &metadata));
    assignment
}

#[test]
fn a_checkpoint_is_neither_delivered_nor_missed() {
    let assignment = member_after(0);
    assert!(!arrive(&assignment, 6));
    assert_eq!(assignment.uncommitted(), []);
    assert!(arrive(&assignment, 7));
    assert_eq!(assignment.gaps.take(), []);

    for (first, missed) in [(7, vec![]), (10, vec![Some(3)])] {
        let assignment = member_after(0);
        assignment.out_of_range(&key(0), 6);
        assert!(arrive(&assignment, first));
        let gaps = assignment.gaps.take().into_iter();
        assert_eq!(Vec::from_iter(gaps.map(|gap| gap.messages)), missed);
    }
}

#[test]
fn a_partition_that_lost_the_checkpoint_is_read_from_its_start() {
    let assignment = member_after(1);
    assert!(!arrive(&assignment, 6) && !arrive(&assignment, 7));
    assert_eq!(assignment.pending_seeks(), [(key(0), 0)]);
    assignment.finish_seek(&key(0));
    assignment.out_of_range(&key(0), 0);
    assert!(arrive(&assignment, 3));
    assert_eq!(assignment.gaps.take().len(), 1);
}
