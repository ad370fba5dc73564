//! How the tables keep what is parked.

use std::time::Duration;

use outbox_runtime::__private::store::{
    FailedRetry, FailureCode, LaneRequest, MessageToPark, ParkResult, ParkedFailure, TakeResult,
};
use outbox_runtime::Message;
use outbox_runtime::dead_letters::ParkReason;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, message, on_each_database};
use sqlx::Connection;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::support::{Account, Paid, paid};

on_each_database!(
    #[ci(all)]
    a_parked_message_is_loaded_byte_for_byte,
    #[ci(all)]
    the_newest_fifty_attempts_are_kept,
    #[ci(all)]
    a_program_finds_the_lanes_that_it_can_continue,
    #[ci(all)]
    the_newest_untried_lane_is_found_among_many_failed_ones,
    #[ci(all)]
    the_newest_lane_has_the_newest_event_in_any_order_of_parking,
);

fn to_park<'a>(message: &'a Message, failure: &'a ParkedFailure) -> MessageToPark<'a> {
    MessageToPark::failed("c", Some("k"), message, failure)
}

fn failure(retry_after: Duration) -> ParkedFailure {
    ParkedFailure {
        retry_after: Some(retry_after),
        ..ParkedFailure::dead(FailureCode::Handler, "cause".to_owned())
    }
}

async fn a_parked_message_is_loaded_byte_for_byte<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let store = DB::new_store(fixture.outbox.names());
    let mut connection = fixture.pool.acquire().await.unwrap();
    let mut first = message(&paid("a", 1), "Größe\u{1f600}", i64::MAX);
    first.payload = "{ \"z\":1.0e2,\n\"a\" : \"\\u0000 é\" , \"z\":2}".to_owned();
    first.metadata.schema_version = u32::MAX;
    first.metadata.occurred_at =
        OffsetDateTime::from_unix_timestamp_nanos(1_740_355_200_123_456_789).unwrap();
    first.metadata.headers = [("tenant", "blue\"'"), ("empty", "")]
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .into();
    first.metadata.causation_id = Some("cause".to_owned());
    let mut second = message(&paid("a", 1), "x", 1);
    second.metadata.aggregate = None;
    second.metadata.traceparent = None;
    second.metadata.tracestate = None;
    second.metadata.occurred_at =
        OffsetDateTime::from_unix_timestamp_nanos(-1_000_000_001).unwrap();
    // Too long for an index, and not to be compressed.
    let mut third = message(&paid("a", 1), "y", 2);
    if let Some(aggregate) = &mut third.metadata.aggregate {
        aggregate.aggregate_id = (0..500).map(|_| Uuid::new_v4().to_string()).collect();
    }
    let failure = failure(Duration::ZERO);
    for message in [first, second, third] {
        for expected in [ParkResult::First, ParkResult::AlreadyParked] {
            let to_park = to_park(&message, &failure);
            let parked = DB::park_message(&mut connection, &store, to_park).await;
            assert_eq!(parked.unwrap(), expected);
        }
        let request = LaneRequest {
            consumers: &["c"],
            most: 10,
            ..LaneRequest::default()
        };
        let due = DB::due_lanes(&mut connection, &store, request)
            .await
            .unwrap();
        let lane = &*due[0].lane;
        let taken = DB::take_message(&mut connection, &store, "c", lane).await;
        let TakeResult::Message(taken) = taken.unwrap() else {
            panic!("the lane gave no message");
        };
        assert_eq!(taken.message, message);
        assert_eq!(taken.attempts, 1);
        let removed = store
            .remove_empty_lanes(&mut connection, "c", &[lane])
            .await;
        assert_eq!(removed.unwrap(), [lane]);
    }
}

async fn the_newest_fifty_attempts_are_kept<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let store = DB::new_store(fixture.outbox.names());
    let mut connection = fixture.pool.acquire().await.unwrap();
    let message = message(&paid("a", 1), "order-1", 1);
    let failed = failure(Duration::ZERO);
    DB::park_message(&mut connection, &store, to_park(&message, &failed))
        .await
        .unwrap();
    let id = fixture.number("SELECT id FROM outbox_parked").await;
    for attempts in 1..70 {
        let failed = FailedRetry {
            id,
            attempts,
            attempt: attempts + 1,
            // No wait is too long for a database's time.
            failure: failure(Duration::MAX),
            own_lane: None,
        };
        let mut transaction = connection.begin().await.unwrap();
        let recorded = DB::record_failed_retries(&mut transaction, &store, &[&failed]).await;
        assert_eq!(recorded.unwrap(), 1);
        transaction.commit().await.unwrap();
    }
    drop(connection);
    let kept = fixture
        .texts("SELECT CAST(attempt AS text) FROM outbox_parked_attempt ORDER BY id")
        .await;
    let newest: Vec<String> = (21..=70).map(|attempt: i32| attempt.to_string()).collect();
    assert_eq!(kept, newest);
}

/// Parks messages of these aggregates in the ways that a consumer does.
async fn park_lanes<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let event = |id: &str, version: u32| {
        let mut event = message(&paid("a", 1), id, 1);
        event.metadata.schema_version = version;
        event
    };
    let failed = failure(Duration::ZERO);
    let undecodable = ParkedFailure {
        retry_after: None,
        failed_release: Some("1".to_owned()),
        ..failed.clone()
    };
    let store = DB::new_store(fixture.outbox.names());
    let mut connection = fixture.pool.acquire().await.unwrap();
    for to_park in [
        MessageToPark::failed("c", None, &event("failed", 1), &failed),
        MessageToPark::untried("c", None, &event("untried", 1), ParkReason::Paused),
        MessageToPark::for_other_program("c", &event("v2", 2)),
        MessageToPark::for_other_program("c", &event("v3", 3)),
        MessageToPark::failed("c", None, &event("undecodable", 1), &undecodable),
    ] {
        let parked = DB::park_message(&mut connection, &store, to_park).await;
        assert_eq!(parked.unwrap(), ParkResult::First);
    }
}

/// The aggregates of the lanes that the database returns.
async fn found<DB: TestDatabase>(fixture: &Fixture<DB>, request: LaneRequest<'_>) -> Vec<String> {
    let store = DB::new_store(fixture.outbox.names());
    let mut connection = fixture.pool.acquire().await.unwrap();
    let due = DB::due_lanes(&mut connection, &store, request).await;
    let lanes = due.unwrap().into_iter().map(|due| due.lane);
    let mut ids: Vec<_> = lanes
        .filter_map(|lane| Some(lane.split_once('\u{1f}')?.1.to_owned()))
        .collect();
    ids.sort();
    ids
}

async fn a_program_finds_the_lanes_that_it_can_continue<DB: TestDatabase>(fixture: Fixture<DB>) {
    park_lanes(&fixture).await;
    let all = LaneRequest {
        consumers: &["c"],
        most: 10,
        readable: &[("c", Paid::NAME, 1), ("c", Paid::NAME, 2)],
        release: Some("1"),
        ..LaneRequest::default()
    };
    assert_eq!(found(&fixture, all).await, ["failed", "untried", "v2"]);
    let next_release = LaneRequest {
        release: Some("2"),
        ..all
    };
    let with_undecodable = ["failed", "undecodable", "untried", "v2"];
    assert_eq!(found(&fixture, next_release).await, with_undecodable);
    let removed = LaneRequest {
        readable: &[],
        ended: &[("c".to_owned(), Paid::NAME.to_owned())],
        ..all
    };
    let of_all_versions = ["failed", "untried", "v2", "v3"];
    assert_eq!(found(&fixture, removed).await, of_all_versions);
    let busy = LaneRequest {
        consumers: &[],
        ..all
    };
    assert_eq!(found(&fixture, busy).await, [""; 0]);
}

async fn the_newest_untried_lane_is_found_among_many_failed_ones<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let due_at = match DB::NAME {
        "SQLite" => "n",
        _ => "to_timestamp(n)",
    };
    for (untried, expected) in [(50, "50"), (150, "150"), (250, "250")] {
        let lanes = format!(
            "DELETE FROM outbox_parked_lane; \
             INSERT INTO outbox_parked_lane (consumer, lane, waits_for, next_attempt_at, attempts) \
             WITH RECURSIVE lanes (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM lanes WHERE n < 300) \
             SELECT 'c', 'a\u{1f}' || n, 'retry', {due_at}, CASE WHEN n <= {untried} THEN 0 ELSE 1 END \
             FROM lanes"
        );
        fixture.run_sql(&lanes).await;
        let probe = LaneRequest {
            consumers: &["c"],
            most: 1,
            with_newest: &["c"],
            compared: 1,
            ..LaneRequest::default()
        };
        assert_eq!(found(&fixture, probe).await, ["1", expected]);
    }
}

async fn the_newest_lane_has_the_newest_event_in_any_order_of_parking<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let store = DB::new_store(fixture.outbox.names());
    let mut connection = fixture.pool.acquire().await.unwrap();
    for second in [2, 9, 1, 3] {
        let mut event = message(&paid("a", 1), &second.to_string(), 1);
        event.metadata.occurred_at = OffsetDateTime::from_unix_timestamp(second).unwrap();
        let to_park = MessageToPark::untried("c", None, &event, ParkReason::Paused);
        DB::park_message(&mut connection, &store, to_park)
            .await
            .unwrap();
    }
    let request = LaneRequest {
        consumers: &["c"],
        most: 1,
        with_newest: &["c"],
        compared: 4,
        ..LaneRequest::default()
    };
    let due = DB::due_lanes(&mut connection, &store, request)
        .await
        .unwrap();
    assert_eq!(
        due.iter().map(|lane| lane.time.0).max(),
        Some(9_000_000_000)
    );
}
