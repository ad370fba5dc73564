//! What follows from each result of a request.

use std::time::Duration;

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::testing::{TestApp, crashes};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::shop::Behaviour::*;
use super::shop::*;

on_each_database!(
    duplicates_share_a_call_also_in_batches,
    a_request_that_was_not_sent_needs_no_operator,
    a_rejected_request_is_sent_again_only_after_a_requeue,
    a_rejection_does_not_settle_an_earlier_request,
    a_retry_waits_as_long_as_the_provider_asks,
    a_timeout_is_retried_with_the_same_key,
    repeat_can_repeat_the_effect,
    ask_changes_the_key_only_after_a_stored_failure,
    ask_waits_until_the_provider_has_had_time_to_finish,
    the_test_kit_crashes_before_and_after_the_request,
    an_answer_waits_for_a_database_that_fails,
);

async fn duplicates_share_a_call_also_in_batches<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let app = app(&fixture, &["operator", "without-call"], &provider)
        .consumer_options(ConsumerOptions::new().batch_all(10));
    let app = TestApp::start(app).await.unwrap();
    let gate = provider.gate.write().await;
    let first = wanted(1);
    for event in [&first, &first, &wanted(1), &wanted(1)] {
        app.deliver(event).await.unwrap();
    }
    let linked = "SELECT count(call_id) FROM outbox_parked_message";
    eventually!(fixture.number(linked).await == 3);
    drop(gate);
    assert_eq!(receipts(&app).await, [0.0]);
    app.deliver(&wanted(1)).await.unwrap();
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (1, 1));
}

async fn a_request_that_was_not_sent_needs_no_operator<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([Refuse, Refuse]);
    let app = start(&fixture, &["operator"], &provider).await;
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (3, 1));
}

async fn a_rejected_request_is_sent_again_only_after_a_requeue<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    // More than would open the circuit.
    let provider = Provider::with([Reject; 8]);
    let app = start(&fixture, &["operator"], &provider).await;
    for order in 2..=9 {
        fixture.wait_for(DEAD, order - 1).await;
        app.deliver(&wanted(order)).await.unwrap();
    }
    eventually!(provider.counts() == (9, 1));
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 8);
    assert_eq!(receipts(&app).await.len(), 9);
    assert_eq!(provider.counts(), (17, 9));
}

async fn a_rejection_does_not_settle_an_earlier_request<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([LoseAnswer, Reject]);
    let _app = start(&fixture, &["retry"], &provider).await;
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(
        fixture.texts("SELECT state FROM inbox_call").await,
        ["unknown"]
    );
    assert_eq!(provider.counts(), (2, 1));
}

async fn a_retry_waits_as_long_as_the_provider_asks<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([Throttle]);
    let app = start(&fixture, &["operator"], &provider).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_attempt", 1)
        .await;
    let waits = match DB::NAME {
        "SQLite" => "(next_attempt_at - failing_since + 30000) / 60000",
        "MySQL" => "(timestampdiff(SECOND, failing_since, next_attempt_at) + 30) DIV 60",
        _ => "(extract(epoch FROM next_attempt_at - failing_since) / 60)::bigint",
    };
    assert_eq!(
        fixture
            .number(&format!("SELECT {waits} FROM outbox_parked_lane"))
            .await,
        60
    );
    assert_eq!(provider.counts(), (1, 0));
    app.advance(HOUR).await.unwrap();
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (2, 1));
}

async fn a_timeout_is_retried_with_the_same_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([ChargeAndHang]);
    let app = start(&fixture, &["timeout"], &provider).await;
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (2, 1));
}

async fn repeat_can_repeat_the_effect<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([LoseAnswer]);
    let app = start(&fixture, &["repeat"], &provider).await;
    assert_eq!(receipts(&app).await, [1.0]);
}

async fn ask_changes_the_key_only_after_a_stored_failure<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let app = start(&fixture, &["ask"], &provider).await;
    receipts(&app).await;
    for (order, behaviour, requests, keys) in [
        (2, LoseAnswer, 1, 1),
        (3, LoseRequest, 2, 1),
        (4, StoreFailure, 2, 2),
    ] {
        *provider.book() = Book {
            script: [behaviour].into(),
            ..Book::default()
        };
        app.deliver(&wanted(order)).await.unwrap();
        assert_eq!(receipts(&app).await.len() as i64, order);
        assert_eq!(provider.counts(), (requests, 1), "{behaviour:?}");
        provider.book().requests.dedup();
        assert_eq!(provider.book().requests.len(), keys, "{behaviour:?}");
    }
}

async fn ask_waits_until_the_provider_has_had_time_to_finish<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::with([LoseAnswer]);
    let app = start(&fixture, &["ask"], &provider).await;
    let waits = "SELECT count(*) FROM outbox_parked_lane AS lane, inbox_call AS made \
                 WHERE lane.attempts = 1 AND lane.next_attempt_at >= made.lease_until";
    eventually!(fixture.number(waits).await == 1);
    assert_eq!(provider.book().lookups, 0);
    app.advance(Duration::from_secs(21 * 60)).await.unwrap();
    eventually!(provider.book().lookups == 1);
    assert_eq!(receipts(&app).await, [0.0]);
}

async fn the_test_kit_crashes_before_and_after_the_request<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let app = TestApp::start(app(&fixture, &["ask"], &provider))
        .await
        .unwrap();
    for crash in crashes() {
        app.deliver_with_crash(&wanted(crash.step().into()), &crash)
            .await
            .unwrap();
        let orders = crash.step() as usize;
        assert_eq!(provider.counts(), (orders, orders));
        assert_eq!(receipts(&app).await.len(), orders);
    }
    assert_eq!(provider.book().lookups, 2);
}

async fn an_answer_waits_for_a_database_that_fails<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let gate = provider.gate.write().await;
    let app = start(&fixture, &["operator"], &provider).await;
    eventually!(provider.counts() == (1, 1));
    fixture
        .run_sql("ALTER TABLE inbox_call RENAME TO hidden")
        .await;
    drop(gate);
    tokio::time::sleep(Duration::from_millis(300)).await;
    fixture
        .run_sql("ALTER TABLE hidden RENAME TO inbox_call")
        .await;
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (1, 1));
}
