//! Releases change while calls are in progress.

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::shop::Behaviour::*;
use super::shop::*;

on_each_database!(
    a_message_keeps_its_key_when_all_names_change,
    #[slow]
    a_release_without_the_call_does_not_handle_its_message,
    #[ci(all)]
    the_old_and_the_new_name_of_a_consumer_share_a_call,
    a_copied_name_and_a_missing_state_are_refused_at_startup,
);

/// Leaves a dead letter with an unknown call, and passes it to another consumer, as if its handler had been changed.
async fn change_handler<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    to: &'static [&str; 1],
) -> (TestApp<DB>, Provider) {
    let provider = Provider::with([LoseAnswer]);
    let old = start(fixture, &["operator"], &provider).await;
    old.handle_all().await.unwrap_err();
    old.shutdown().await.unwrap();
    let [consumer] = to;
    fixture
        .run_sql(&format!(
            "INSERT INTO outbox_parked_lane (consumer, lane, waits_for, failed_id) \
         SELECT '{consumer}', lane, waits_for, failed_id FROM outbox_parked_lane; \
         UPDATE outbox_parked_message SET consumer = '{consumer}'"
        ))
        .await;
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    let new = TestApp::start(app(fixture, to, &provider)).await.unwrap();
    (new, provider)
}

async fn a_message_keeps_its_key_when_all_names_change<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (app, provider) = change_handler(&fixture, &["renamed"]).await;
    assert_eq!(receipts(&app).await, [0.0]);
    assert_eq!(provider.counts(), (2, 1));
}

async fn a_release_without_the_call_does_not_handle_its_message<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (app, _) = change_handler(&fixture, &["without-call"]).await;
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("has no `after`"), "{error}");
    assert_eq!(
        fixture.texts("SELECT waits_for FROM outbox_parked").await,
        ["other_release"]
    );
}

async fn the_old_and_the_new_name_of_a_consumer_share_a_call<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let provider = Provider::default();
    let _new = TestApp::start(app(&fixture, &["renamed"], &provider))
        .await
        .unwrap();
    let _old = start(&fixture, &["retry"], &provider).await;
    eventually!(fixture.number("SELECT count(*) FROM inbox_message").await == 2);
    assert_eq!(provider.counts(), (1, 1));
}

async fn a_copied_name_and_a_missing_state_are_refused_at_startup<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = App::new(fixture.outbox).select_consumers(|name| ["retry", "copy"].contains(&name));
    let error = TestApp::start(app).await.unwrap_err().to_string();
    assert!(error.contains("have the same name `retry`"), "{error}");
    assert!(error.contains("needs a state of type"), "{error}");
}
