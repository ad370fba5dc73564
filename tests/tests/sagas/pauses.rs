//! Sagas that an operator has paused.

use std::time::Duration;

use outbox_runtime::operations::Mode;
use outbox_runtime::saga::SagaStatus;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use tokio::time::{Instant, sleep, sleep_until};

use crate::deadlines::paid_in_time;
use crate::service::*;
use crate::shop::*;

on_each_database!(
    no_timeout_overtakes_a_reply_that_has_waited,
    the_paused_time_is_no_wait_for_the_start,
);

async fn pause<DB: TestDatabase>(fixture: &Fixture<DB>, saga: &str) {
    eventually!({
        let report = fixture.outbox.pause_consumer(saga, Mode::Apply(note()));
        report.await.unwrap().paused.unwrap().is_confirmed()
    });
}

async fn resume<DB: TestDatabase>(fixture: &Fixture<DB>, saga: &str) {
    let report = fixture.outbox.resume_consumer(saga, Mode::Apply(note()));
    assert!(report.await.unwrap().changed);
}

async fn no_timeout_overtakes_a_reply_that_has_waited<DB: TestDatabase>(fixture: Fixture<DB>) {
    let limit = Duration::from_secs(2);
    let service = Service::start_with(&fixture.outbox, "shop", options().max_timeout_delay(limit));
    let placed = (1..=2).map(|order| unordered(placed(order)));
    service.deliver_all(placed).await;
    let started = Instant::now();
    let dry_run = fixture.outbox.pause_consumer("order", Mode::DryRun).await;
    assert!(dry_run.unwrap().warnings[0].contains("also pause poll"));
    pause(&fixture, "order").await;
    service.deliver_all([paid_in_time(1)]).await;
    // Both the deadlines and the start of the instance are longer ago than the limit.
    advance(&fixture, 2 * HOUR).await;
    let in_time = match DB::NAME {
        "SQLite" => "occurred_at - 2 * 3600000",
        _ => "occurred_at - interval '2 hours'",
    };
    let sql = format!("UPDATE outbox_parked_message SET occurred_at = {in_time}");
    fixture.run_sql(&sql).await;
    sleep_until(started + limit + Duration::from_millis(300)).await;
    assert_eq!(fixture.number(PARKED).await, 1);
    assert_eq!(fixture.number(ENDED).await, 0);

    // The reply is the last of a long backlog: its turn comes after the timeout of the other saga.
    let late = match DB::NAME {
        "SQLite" => "next_attempt_at + 9 * 3600000",
        _ => "next_attempt_at + interval '9 hours'",
    };
    let sql = format!("UPDATE outbox_parked_lane SET next_attempt_at = {late}");
    fixture.run_sql(&sql).await;
    let resumed = Instant::now();
    resume(&fixture, "order").await;
    eventually!(fixture.number(ENDED).await > 0);
    fixture.make_due().await;
    let was_in_time = resumed.elapsed() < limit / 2;
    fixture.wait_for(ENDED, 2).await;
    assert_eq!(status(&fixture, "order", 2).await, SagaStatus::Compensated);
    // On a slow machine, the limit can pass again. The test then only proves less.
    let first = status(&fixture, "order", 1).await;
    assert!(first == SagaStatus::Completed || !was_in_time);
}

async fn the_paused_time_is_no_wait_for_the_start<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start_only(&fixture.outbox, "patient", options());
    for order in [1, 2] {
        service.deliver(Closed { order }).await;
    }
    pause(&fixture, "patient").await;
    advance(&fixture, 2 * HOUR).await;
    let since = match DB::NAME {
        "SQLite" => "registered_at - 2 * 3600000",
        _ => "registered_at - interval '2 hours'",
    };
    let sql = format!("UPDATE inbox_consumer SET registered_at = {since}");
    fixture.run_sql(&sql).await;
    resume(&fixture, "patient").await;
    // Gives the early events time to be ignored. On a slow machine, the test only proves less.
    sleep(Duration::from_millis(300)).await;
    service.deliver(Opened { order: 1 }).await;
    fixture.wait_for(ENDED, 1).await;
    fixture.wait_for(PARKED, 1).await;
    advance(&fixture, HOUR).await;
    fixture.wait_for(PARKED, 0).await;
}
