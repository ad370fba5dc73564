//! Messages that their handler's `final_failure` has finished.

use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::dead_letters::{ParkedFilter, ParkedState};
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Retention};
use outbox_tests::{Fixture, TestDatabase, on_each_database, raise};

use crate::command::{CONFIRMED, assert_fields, outbox};
use crate::rows::{ago, numbers, uuid};

on_each_database!(
    #[slow(mysql)]
    final_failures_are_shown_with_their_errors_and_are_no_problem,
    #[slow(mysql)]
    many_discarded_messages_hide_no_final_failure,
    an_emptied_message_is_shown_as_such_and_is_not_requeued,
);

#[domain_event(version = 1)]
struct UploadWanted {
    file: u32,
}

#[domain_event(version = 1)]
struct UploadFailed {}

fn failed(_: Envelope<UploadWanted>) -> UploadFailed {
    UploadFailed {}
}

fn error(event: &UploadWanted) -> CallError {
    CallError::permanent(match event.file {
        0 => "the file is empty".to_owned(),
        file => format!("the storage has refused file {file}"),
    })
}

#[external_call(name = "final.upload", on_unknown = repeat, handler(key = "{message_id}", final_failure = failed))]
async fn upload(event: &UploadWanted) -> Result<(), CallError> {
    Err(error(event))
}

/// It leaves a dead letter.
#[external_call(name = "final.backup", on_unknown = repeat, handler)]
async fn backup(event: &UploadWanted) -> Result<(), CallError> {
    Err(error(event))
}

/// The consumer, the number and the error without its digits, of each cause.
async fn final_failures<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<String> {
    let status = fixture.outbox.status().await.unwrap();
    let causes = fixture.outbox.operations().message_causes(1).await.unwrap();
    assert_eq!(status.final_failures, causes.final_failures);
    Vec::from_iter(status.final_failures.iter().map(|it| {
        let error = it.example.rsplit(": ").next().unwrap();
        let error = error.replace(char::is_numeric, "");
        format!("{} {} {}", it.consumer, it.messages, error.trim())
    }))
}

async fn final_failures_are_shown_with_their_errors_and_are_no_problem<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name.starts_with("final."));
    let app = app.broker(DatabaseBroker::new(&fixture.outbox)).start();
    let _app = app.await.unwrap();
    let url = &fixture.url;
    for file in 0..4 {
        raise(&fixture.outbox, UploadWanted { file }).await;
    }
    let failures = "SELECT count(*) FROM inbox_failure";
    fixture.wait_for(failures, 4).await;
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    fixture.wait_for(dead, 4).await;
    let expected = [
        "final.upload 3 the storage has refused file",
        "final.upload 1 the file is empty",
    ];
    assert_eq!(final_failures(&fixture).await, expected);

    // The dead letters have the same errors. Their causes select nothing else.
    let causes = &outbox(url, "messages causes --json").await.json()["databases"][0];
    let fields = "consumer example example_id last_at messages";
    assert_fields(&causes["final_failures"][0], fields);
    let dead = causes["causes"].as_array().unwrap();
    assert_eq!(Vec::from_iter(dead.iter().map(|it| &it["dead"])), [3, 1]);
    for cause in dead {
        let id = cause["id"].as_str().unwrap();
        let discard = format!("messages discard --cause {id} {CONFIRMED}");
        outbox(url, &discard).await.check(0, &[]);
    }
    let notes = "SELECT count(*) FROM outbox_operator_note";
    assert_eq!(fixture.number(notes).await, 4);
    assert_eq!(final_failures(&fixture).await, expected);

    let example = &causes["final_failures"][0]["example_id"];
    let details = format!("outbox messages show {example}");
    let shown = [
        "4 final failure(s) in the last 24 hours",
        "the storage has refused file",
        "the file is empty",
        &details,
    ];
    let status = outbox(url, "status").await;
    status.check(0, &shown).check(0, &["OK: no problems found"]);
    let causes = outbox(url, "messages causes").await;
    causes.check(0, &shown).check(0, &["No message is dead"]);
    let first = outbox(url, "messages causes --limit 1").await;
    first.check(0, &["outbox messages causes --limit 2"]);
    assert!(!first.stdout.contains("the file is empty"));

    for (seconds, causes) in [("86000", 2), ("86401", 0)] {
        let time = ago::<DB>(seconds);
        let age = format!("UPDATE outbox_parked_message SET discarded_at = {time}");
        fixture.run_sql(&age).await;
        assert_eq!(final_failures(&fixture).await.len(), causes);
    }
    outbox(url, "messages causes").await.check(0, &["none"]);
}

/// Adds messages that were discarded `age` seconds ago, by a final failure or by an operator.
async fn add_discarded<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    (consumer, messages): (&str, u32),
    age: &str,
    is_final: bool,
) {
    let time = ago::<DB>(age);
    let rows = numbers::<DB>(messages);
    let id = uuid::<DB>("00000000-0000-0000-0000-000000000001");
    let own = format!("FROM outbox_parked_message WHERE consumer = '{consumer}'");
    let insert = format!(
        "INSERT INTO outbox_parked_message (consumer, discarded_at, message_id, event_type, schema_version, occurred_at, payload)
         SELECT '{consumer}', {time}, {id}, 'UploadWanted', 1, {time}, '{{}}' FROM {rows};
         INSERT INTO outbox_parked_attempt (parked_id, attempt, cause) SELECT id, 1, 'no disk ' || id {own};
         INSERT INTO inbox_failure SELECT id, 'UploadFailed', {is_final}, false {own}"
    );
    fixture.run_sql(&insert).await;
}

async fn many_discarded_messages_hide_no_final_failure<DB: TestDatabase>(fixture: Fixture<DB>) {
    // It was parked before all others, and has failed today.
    add_discarded(&fixture, ("early", 1), "10", true).await;
    add_discarded(&fixture, ("old", 10_000), "90000", true).await;
    // An operator has discarded many messages since it has failed.
    add_discarded(&fixture, ("recent", 2), "600", true).await;
    add_discarded(&fixture, ("operator", 10_000), "60", false).await;
    let expected = ["recent 2 no disk", "early 1 no disk"];
    let discarded = ParkedFilter::new().states([ParkedState::Discarded]);
    let dead_letters = fixture.outbox.dead_letters();
    let old = discarded.consumer("old");
    assert_eq!(dead_letters.count(&old).await.unwrap(), 10_000);
    assert_eq!(final_failures(&fixture).await, expected);

    let time = ago::<DB>("3600");
    let today =
        format!("UPDATE outbox_parked_message SET discarded_at = {time} WHERE consumer = 'old'");
    fixture.run_sql(&today).await;
    let parts = ["10,000+ final failure(s)", "9,997+", "2+"];
    outbox(&fixture.url, "status").await.check(0, &parts);
}

async fn an_emptied_message_is_shown_as_such_and_is_not_requeued<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    add_discarded(&fixture, ("final.upload", 1), "120", true).await;
    let retention = Retention::for_age(Duration::from_secs(60));
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    cleaner.clean_once().await.unwrap();
    let shown = outbox(&fixture.url, "messages show 1").await;
    shown.check(0, &["  removed by retention", "(removed by retention)"]);
    let requeued = outbox(&fixture.url, &format!("messages requeue 1 {CONFIRMED}")).await;
    requeued.check(1, &["discarded"]);
}
