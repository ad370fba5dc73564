use std::future::pending;
use std::time::Duration;

use async_trait::async_trait;
use time::OffsetDateTime;
use uuid::Uuid;

use super::*;
use crate::domain::{AggregateRef, MessageId, Metadata};
use crate::health::HealthHandle;
use crate::store::Unreadable;
use crate::telemetry::metrics::Metrics;

#[derive(Clone, Copy)]
enum FakePublisher {
    Accept,
    RejectSecond,
    Panic,
    Hang,
    ReturnOneResult,
    NoSubscription,
}

#[async_trait]
impl Publisher for FakePublisher {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        match self {
            Self::Accept => messages.iter().map(|_| Ok(())).collect(),
            Self::RejectSecond => messages
                .iter()
                .enumerate()
                .map(|(n, _)| {
                    if n == 1 {
                        Err(PublishError::permanent("no"))
                    } else {
                        Ok(())
                    }
                })
                .collect(),
            Self::Panic => panic!("on purpose"),
            Self::Hang => pending().await,
            Self::ReturnOneResult => vec![Ok(())],
            Self::NoSubscription => {
                let missing = |_| Err(PublishError::NoSubscription);
                messages.iter().map(missing).collect()
            }
        }
    }
}

fn item(id: i64, aggregate: &str) -> Item {
    Item {
        id,
        epoch: 1,
        attempts: Attempts::default(),
        content: Ok(Box::new(Message {
            metadata: Metadata {
                message_id: MessageId::from_uuid(Uuid::from_u128(1)),
                event_type: "Happened".to_owned(),
                schema_version: 1,
                aggregate: Some(AggregateRef {
                    aggregate_type: "Thing".to_owned(),
                    aggregate_id: aggregate.to_owned(),
                    sequence: id,
                }),
                correlation_id: String::new(),
                causation_id: None,
                producer: String::new(),
                occurred_at: OffsetDateTime::UNIX_EPOCH,
                traceparent: None,
                tracestate: None,
                headers: Default::default(),
            },
            payload: "{}".to_owned(),
        })),
    }
}

fn lease(seconds: u64) -> watch::Sender<Instant> {
    watch::Sender::new(Instant::now() + Duration::from_secs(seconds))
}

/// Accepted ids, remaining ids and the error of each key, for the batch a1 a2 a3 b4.
async fn outcome(publisher: FakePublisher) -> Vec<(Vec<i64>, Vec<i64>, Option<String>)> {
    outcome_of(publisher, vec![item(1, "a"), item(2, "a"), item(3, "a")]).await
}

async fn outcome_of(
    publisher: FakePublisher,
    of_a: Vec<Item>,
) -> Vec<(Vec<i64>, Vec<i64>, Option<String>)> {
    let key = |name: &str| Key {
        shard: 0,
        lane: name.into(),
    };
    let batch = vec![
        LaneBatch {
            key: key("a"),
            items: of_a.into(),
        },
        LaneBatch {
            key: key("b"),
            items: [item(4, "b")].into(),
        },
    ];
    let timeout = Instant::now() + Duration::from_millis(20);
    let metrics = Metrics::new("test", &crate::clock::Clock::system());
    let published = publish(
        Arc::new(publisher),
        batch,
        time_limit(timeout, lease(60).subscribe()),
        metrics.clone(),
        MissingSubscriptions::new(HealthHandle::new(), metrics),
    )
    .await;
    published
        .into_iter()
        .map(|one| {
            let accepted = one.accepted.iter().map(|&(id, _)| id).collect();
            let rest = one.rest.iter().map(|item| item.id).collect();
            (accepted, rest, one.error.map(|error| error.to_string()))
        })
        .collect()
}

#[tokio::test]
async fn messages_behind_a_failed_one_are_returned_with_it() {
    let outcome = outcome(FakePublisher::RejectSecond).await;
    assert_eq!(
        (&outcome[0].0[..], &outcome[0].1[..]),
        (&[1][..], &[2, 3][..])
    );
    assert!(outcome[0].2.as_ref().unwrap().contains("rejected"));
    assert_eq!(outcome[1], (vec![4], vec![], None));
}

#[tokio::test]
async fn only_confirmed_messages_count_as_accepted() {
    for (publisher, reason) in [
        (FakePublisher::Panic, "on purpose"),
        (FakePublisher::Hang, "timed out"),
    ] {
        let outcome = outcome(publisher).await;
        assert!(outcome.iter().all(|(accepted, _, _)| accepted.is_empty()));
        assert_eq!(outcome[0].1, [1, 2, 3]);
        assert!(outcome[1].2.as_ref().unwrap().contains(reason));
    }
    let outcome = outcome(FakePublisher::ReturnOneResult).await;
    assert_eq!(
        (&outcome[0].0[..], &outcome[0].1[..]),
        (&[1][..], &[2, 3][..])
    );
    assert_eq!(outcome[1].1, [4]);
}

#[tokio::test]
async fn messages_without_a_subscription_count_as_accepted() {
    let outcome = outcome(FakePublisher::NoSubscription).await;
    assert_eq!(outcome[0], (vec![1, 2, 3], vec![], None));
    assert_eq!(outcome[1], (vec![4], vec![], None));
}

/// Returns after how many seconds a call ends. Its timeout is a minute, and its lease of three
/// seconds is renewed at these times.
async fn ends_after(renewals: &[u64]) -> u64 {
    let began = Instant::now();
    let lease = lease(3);
    let limit = time_limit(began + Duration::from_secs(60), lease.subscribe());
    let renewing = async {
        for &renewal in renewals {
            let at = began + Duration::from_secs(renewal);
            tokio::time::sleep_until(at).await;
            lease.send_replace(at + Duration::from_secs(3));
        }
        std::future::pending::<()>().await;
    };
    tokio::select! {
        () = limit => began.elapsed().as_secs(),
        () = renewing => 0,
    }
}

#[tokio::test(start_paused = true)]
async fn a_call_can_run_while_the_lease_is_renewed() {
    assert_eq!(ends_after(&[]).await, 3);
    assert_eq!(ends_after(&[1, 2, 3]).await, 6);
    assert_eq!(ends_after(&[1, 2, 9]).await, 5, "renewed too late");
    let often: Vec<u64> = (1..100).collect();
    assert_eq!(ends_after(&often).await, 60, "the call timed out");
}

#[tokio::test(start_paused = true)]
async fn a_renewal_after_the_lease_has_expired_is_too_late() {
    let lease = lease(3);
    let timeout = Instant::now() + Duration::from_secs(60);
    let mut reached = Box::pin(time_limit(timeout, lease.subscribe()));
    assert!((&mut reached).now_or_never().is_none());
    tokio::time::advance(Duration::from_secs(4)).await;
    lease.send_replace(Instant::now() + Duration::from_secs(3));
    assert!(reached.now_or_never().is_some());
}

fn invalid_row(id: i64) -> Item {
    let unreadable = Unreadable {
        reason: "`headers` is not a JSON object".to_owned(),
        too_large: None,
        event_type: None,
        aggregate: None,
    };
    Item {
        content: Err(Box::new(unreadable)),
        ..item(id, "a")
    }
}

#[tokio::test]
async fn an_invalid_row_fails_after_the_messages_before_it() {
    let outcome = outcome_of(
        FakePublisher::Accept,
        vec![item(1, "a"), invalid_row(2), item(3, "a")],
    )
    .await;
    let (accepted, rest, reason) = &outcome[0];
    assert_eq!((&accepted[..], &rest[..]), (&[1][..], &[2, 3][..]));
    assert!(reason.as_ref().unwrap().contains("not a JSON object"));
    assert_eq!(
        outcome[1],
        (vec![4], vec![], None),
        "the other key keeps its results"
    );
}

#[test]
fn rows_without_an_aggregate_have_separate_lanes() {
    assert_ne!(Key::alone(0, 1), Key::alone(0, 2));
}
