//! Calls that only an operator can settle, and retention.

use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::external_calls::Settlement;
use outbox_runtime::operations::OperationError;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_runtime::testing::TestApp;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::shop::Behaviour::*;
use super::shop::*;

on_each_database!(
    #[ci(all)]
    nothing_calls_again_after_the_provider_has_forgotten_the_key,
    #[ci(all)]
    a_call_that_did_not_happen_gets_a_new_key,
    #[ci(all)]
    a_late_answer_prevents_a_second_call,
    #[ci(all)]
    an_answer_that_can_not_be_stored_is_not_requested_again,
    #[ci(all)]
    retention_keeps_unsettled_calls_and_those_in_the_inbox,
    #[ci(all)]
    a_duplicate_makes_no_call_after_the_answer_has_expired,
);

fn note() -> Note {
    Note::new("ada", "checked the dashboard").unwrap()
}

async fn nothing_calls_again_after_the_provider_has_forgotten_the_key<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    // Requests that are not sent leave the result of the first one unknown.
    let provider = Provider::with([LoseAnswer].into_iter().chain([Refuse; 1_000]));
    let app = app(&fixture, &["retry"], &provider);
    let health = app.health();
    let app = TestApp::start(app).await.unwrap();
    app.deliver(&wanted(1)).await.unwrap();
    eventually!(provider.counts().0 >= 3);
    app.advance(2 * HOUR).await.unwrap();
    eventually!(fixture.number(DEAD).await == 1);
    let reason = "external call retry: 0 running, 1 with an unknown result; the oldest was sent 12";
    eventually!(health.get().to_string().contains(reason));

    let counts = provider.counts();
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("may have forgotten its key"), "{error}");

    let calls = fixture.outbox.external_calls();
    let call = calls.list(None, 10).await.unwrap().remove(0);
    assert_eq!([call.key.to_string()], *provider.book().charges);
    assert_eq!(calls.list(Some(call.id), 10).await.unwrap(), []);
    let invalid = calls
        .settle(call.id, &Settlement::happened(&"text").unwrap(), note())
        .await;
    assert!(matches!(invalid, Err(OperationError::Invalid(_))));
    let happened = Settlement::happened(&7).unwrap();
    assert_eq!(calls.dry_run(call.id, &happened).await.unwrap().messages, 1);
    assert_eq!(fixture.number(DEAD).await, 1);
    calls.settle(call.id, &happened, note()).await.unwrap();

    assert_eq!(receipts(&app).await, [7.0]);
    assert_eq!(provider.counts(), counts);
    let notes = fixture
        .texts("SELECT action FROM outbox_operator_note ORDER BY id")
        .await;
    assert_eq!(notes, ["requeue", "happened"]);
    for settlement in [happened, Settlement::did_not_happen(&call)] {
        let again = calls.settle(call.id, &settlement, note()).await;
        assert!(matches!(again, Err(OperationError::Refused(_))));
    }
    eventually!(health.get().is_healthy());
}

async fn a_call_that_did_not_happen_gets_a_new_key<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::with([StoreFailure, LoseRequest]);
    let app = start(&fixture, &["operator"], &provider).await;
    app.handle_all().await.unwrap_err();
    let calls = fixture.outbox.external_calls();
    let call = calls.list(None, 1).await.unwrap().remove(0);
    let settlement = Settlement::did_not_happen(&call);
    let missing = calls.settle(999, &settlement, note()).await;
    assert!(matches!(missing, Err(OperationError::NotFound(_))));
    calls.settle(call.id, &settlement, note()).await.unwrap();
    app.handle_all().await.unwrap_err();
    // Nobody has checked the second request.
    let repeated = calls.settle(call.id, &settlement, note()).await;
    assert!(matches!(repeated, Err(OperationError::Changed(_))));
    let settlement = Settlement::did_not_happen(&calls.list(None, 1).await.unwrap()[0]);
    calls.settle(call.id, &settlement, note()).await.unwrap();
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (3, 1));
}

async fn a_late_answer_prevents_a_second_call<DB: TestDatabase>(fixture: Fixture<DB>) {
    let provider = Provider::default();
    let gate = provider.gate.write().await;
    // The request keeps the lane of a parked message, so the requeued one can't overtake its answer.
    let app = start_parking(&fixture, &["operator"], &provider).await;
    eventually!(provider.counts() == (1, 1));
    let calls = fixture.outbox.external_calls();
    let call = calls.list(None, 1).await.unwrap().remove(0);
    let settlement = Settlement::did_not_happen(&call);
    assert!(call.is_running);
    let early = calls.settle(call.id, &settlement, note()).await;
    assert!(matches!(early, Err(OperationError::Refused(_))));
    let discard = fixture
        .outbox
        .dead_letters()
        .discard(ParkedFilter::new().parked(), note());
    assert_eq!(discard.finish().await.unwrap().done, 0);
    app.advance(HOUR).await.unwrap();
    calls.settle(call.id, &settlement, note()).await.unwrap();
    drop(gate);
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (1, 1));
}

async fn an_answer_that_can_not_be_stored_is_not_requested_again<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::with([AnswerWithoutJson]);
    let app = start(&fixture, &["repeat"], &provider).await;
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("its answer can't be stored"), "{error}");
    assert_eq!(provider.counts(), (1, 1));
}

async fn retention_keeps_unsettled_calls_and_those_in_the_inbox<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::with([LoseAnswer]);
    let app = start(&fixture, &["operator"], &provider).await;
    app.handle_all().await.unwrap_err();
    let discard = fixture
        .outbox
        .dead_letters()
        .discard(ParkedFilter::new(), note());
    discard.finish().await.unwrap();
    for order in [2, 3] {
        app.deliver(&wanted(order)).await.unwrap();
    }
    receipts(&app).await;
    let long_ago = if DB::NAME == "SQLite" {
        "0"
    } else {
        "'2000-01-01'"
    };
    fixture
        .run_sql(&format!(
            "DELETE FROM outbox_parked_message; UPDATE inbox_call SET changed_at = {long_ago}; \
         UPDATE inbox_message SET processed_at = {long_ago} WHERE idempotency_key = '2'"
        ))
        .await;
    let retention = Retention::new().inbox(Keep::for_age(30 * 24 * HOUR));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().calls, 1);
    let left = fixture
        .texts("SELECT idempotency_key FROM inbox_call ORDER BY 1")
        .await;
    assert_eq!(left, ["1", "3"]);
}

async fn a_duplicate_makes_no_call_after_the_answer_has_expired<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::with([Reject]);
    let app = start(&fixture, &["operator"], &provider).await;
    app.handle_all().await.unwrap_err();
    let dead_letters = fixture.outbox.dead_letters();
    let discard = dead_letters.discard(ParkedFilter::new(), note());
    discard.finish().await.unwrap();
    app.deliver(&wanted(2)).await.unwrap();
    receipts(&app).await;
    fixture.expire("inbox_call", "changed_at").await;
    fixture.expire("inbox_message", "processed_at").await;
    let retention = Retention::new().inbox(Keep::for_age(HOUR / 120));
    let retention = retention.keep_keys_without_message_id();
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    // The rejected call has had no effect, so its discarded message does not keep it.
    let removed = cleaner.clean_once().await.unwrap();
    assert_eq!((removed.inbox, removed.calls), (0, 2));

    app.deliver(&wanted(2)).await.unwrap();
    assert_eq!(receipts(&app).await.len(), 1);
    assert_eq!(provider.counts(), (2, 1));
}
