//! `messages`, `audit` and `purge`.

use outbox_runtime::dead_letters::{CauseId, Note, OperatorAction, ParkedFilter, ParkedState};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_runtime::{IdempotencyKey, Once, OnceRequest};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::{Value, json};

use crate::command::{CONFIRMED, outbox};

on_each_database!(
    a_run_leaves_out_what_aged_or_began_to_fail_after_its_preview,
    #[slow]
    a_cause_is_found_requeued_and_audited,
    a_run_leaves_out_what_died_after_its_preview,
    a_purge_keeps_inbox_keys_unless_they_are_named,
    a_purge_frees_the_keys_of_requests_only_if_they_are_named
);

#[domain_event(version = 1)]
struct LabelOrdered {
    error: String,
    address: String,
}

#[idempotent_handler(consumer = "labels", key = "{event.error}")]
async fn print_label<DB: Backend>(
    event: Envelope<LabelOrdered>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    match event.error.as_str() {
        "none" => Ok(()),
        error => Err(HandlerError::permanent(error.to_owned())),
    }
}

fn label(error: &str) -> LabelOrdered {
    LabelOrdered {
        error: error.to_owned(),
        address: "secret".to_owned(),
    }
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>, errors: &[&str]) -> TestApp<DB> {
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = TestApp::start(app.select_consumers(|name| name == "labels"))
        .await
        .unwrap();
    for error in errors {
        app.deliver(&envelope(label(error))).await.unwrap();
    }
    app
}

async fn read(url: &str, args: &str) -> Value {
    let json = outbox(url, &format!("{args} --json"))
        .await
        .check(0, &[])
        .json();
    json.pointer("/databases/0").unwrap_or(&json).clone()
}

fn fields(object: &Value) -> String {
    let mut names: Vec<_> = object.as_object().unwrap().keys().cloned().collect();
    names.sort();
    names.join(" ")
}

#[test]
fn fingerprints_are_stable_and_ignore_values() {
    assert_eq!(CauseId::of("foobar").to_string(), "4171f739e27c");
    for (one, other, is_same) in [
        ("balance -1.50 of ada@x.org", "balance 7 of bob@y.com", true),
        ("no 0199-abcd-7e", "no beef-1234-aa", true),
        (r#"no "a\"b" in `é`"#, "no 'c d' in `e`", true),
        ("can't read", "can't write", false),
        ("'a' is late", "'a' is lost", false),
    ] {
        assert_eq!(CauseId::of(one) == CauseId::of(other), is_same, "{one}");
    }
}

async fn a_cause_is_found_requeued_and_audited<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, &["no zip 1", "no zip 22", "jam"]).await;
    app.shutdown().await.unwrap();
    let url = &fixture.url;
    let causes = &read(url, "messages causes").await["causes"];
    assert_eq!(
        fields(&causes[0]),
        "consumer dead example example_id first_at id last_at retrying"
    );
    assert_eq!([&causes[0]["dead"], &causes[1]["dead"]], [2, 1]);
    let cause = format!("--cause {}", causes[0]["id"].as_str().unwrap());
    outbox(url, "messages causes")
        .await
        .check(0, &[&cause, "jam"]);
    assert_eq!(
        read(url, "messages causes --limit 1").await["has_more"],
        true
    );
    for (filter, count) in [
        (&*cause, 2),
        ("--error-contains jam --consumer labels --newer-than 1d", 1),
        ("--state retrying", 0),
    ] {
        let page = read(url, &format!("messages list {filter}")).await;
        assert_eq!(page["messages"].as_array().unwrap().len(), count);
    }
    assert_eq!(
        fields(&read(url, "messages show 1").await),
        "aggregate_id aggregate_type attempts behind business_key causation_id cause_id condition consumer correlation_id \
         discarded_at event_type failed_attempts failing_since first_behind headers id idempotency_key last_cause \
         message_id next_attempt_at notes occurred_at parked_at payload payload_bytes producer reason schema_version \
         sequence state traceparent tracestate waits_behind waits_for_program"
    );
    for (flags, is_shown) in [("", false), ("--json", false), ("--show-payload", true)] {
        let shown = outbox(url, &format!("messages show 3 {flags}")).await;
        assert_eq!(shown.check(0, &["jam"]).stdout.contains("secret"), is_shown);
    }

    outbox(url, "messages requeue --dry-run")
        .await
        .check(2, &["--all"]);
    outbox(url, "messages requeue 1 --consumer x --dry-run")
        .await
        .check(2, &["cannot be used with"]);
    let plan = read(url, "messages discard --all --dry-run").await;
    assert_eq!(
        fields(&plan),
        "action dry_run errors sample selected warnings"
    );
    assert_eq!(plan["selected"], 3);
    assert_eq!(
        read(url, &format!("messages requeue {cause} {CONFIRMED}")).await,
        json!({"dry_run": false, "action": "requeue", "done": 2, "refused": 0, "refusals": [], "chunks": 1})
    );
    outbox(url, "messages discard 3 99 --yes --by bob --reason lost")
        .await
        .check(1, &["99 is refused", "1 message(s) discarded"]);
    assert_eq!(read(url, "messages causes").await["causes"], json!([]));

    let runs = &read(url, "audit").await["runs"];
    assert_eq!(
        fields(&runs[0]),
        "action at calls consumers event_types messages operator reason run saga_id"
    );
    assert_eq!([&runs[0]["operator"], &runs[1]["operator"]], ["bob", "ada"]);
    outbox(url, "audit --by ada --limit 1")
        .await
        .check(0, &["2 LabelOrdered for labels", "ticket-17"]);
    assert_eq!(
        read(url, "audit --since 2999-01-01").await["runs"],
        json!([])
    );
}

async fn a_run_leaves_out_what_died_after_its_preview<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, &["old", "again"]).await;
    let dead_letters = fixture.outbox.dead_letters();
    let all = ParkedFilter::new();
    let note = || Note::new("ada", "test").unwrap();
    let preview = fixture
        .outbox
        .operations()
        .preview_messages(OperatorAction::Discard, all.clone().into())
        .await
        .unwrap();
    // SQLite's clock has milliseconds.
    tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    dead_letters
        .requeue(all.clone().cause("again"), note())
        .finish()
        .await
        .unwrap();
    app.deliver(&envelope(label("new"))).await.unwrap();
    eventually!(dead_letters.count(&all).await.unwrap() == 3);
    let run = dead_letters.discard(preview.selection, note());
    assert_eq!(run.finish().await.unwrap().done, 1);
    let causes = fixture.outbox.operations().message_causes(10).await;
    assert_eq!(causes.unwrap().causes.len(), 2);
}

async fn a_purge_keeps_inbox_keys_unless_they_are_named<DB: TestDatabase>(fixture: Fixture<DB>) {
    start(&fixture, &["none", "jam"])
        .await
        .shutdown()
        .await
        .unwrap();
    fixture.run_sql("INSERT INTO outbox_message (event_type, payload) VALUES ('A', '1'), ('A', '2'), ('A', '3'); \
             UPDATE outbox_shard SET position = 2").await;
    let url = &fixture.url;
    let purge = "purge --older-than 0s";
    assert_eq!(
        read(url, "purge --older-than 1d --dry-run").await["rows"]["outbox"],
        0
    );
    let plan = read(url, &format!("{purge} --dry-run")).await;
    assert_eq!(
        plan["rows"],
        json!({"outbox": 2, "journal": 0, "inbox": 0, "calls": 0, "sagas": 0, "requests": 0, "discarded": 0, "notes": 0})
    );
    let done = read(url, &format!("{purge} --archive --chunk 1 {CONFIRMED}")).await;
    assert_eq!(done, json!({"dry_run": false, "rows": plan["rows"]}));
    let rows = async |table: &str| {
        fixture
            .number(&format!("SELECT count(*) FROM {table}"))
            .await
    };
    assert_eq!(
        [
            rows("outbox_message_archive").await,
            rows("inbox_message").await
        ],
        [2, 1]
    );
    let declare = "INSERT INTO outbox_retention SELECT 'inbox', '', 86400000, 0, false, processed_at FROM inbox_message";
    fixture.run_sql(declare).await;
    outbox(
        url,
        &format!("{purge} --tables inbox,discarded {CONFIRMED}"),
    )
    .await
    .check(0, &["no longer recognised", "retention is longer"]);
    assert_eq!(
        rows("inbox_message").await,
        1,
        "its key lacks the message id"
    );
    let all_keys = format!("{purge} --tables inbox --all-keys {CONFIRMED}");
    assert_eq!(read(url, &all_keys).await["rows"]["inbox"], 1);
    assert_eq!(
        [rows("inbox_message").await, rows("outbox_parked").await],
        [0, 1]
    );
    outbox(url, "audit")
        .await
        .check(0, &["purge", "ticket-17 (inbox"]);
}

async fn a_run_leaves_out_what_aged_or_began_to_fail_after_its_preview<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    start(&fixture, &["jam"]).await.shutdown().await.unwrap();
    let dead_letters = fixture.outbox.dead_letters();
    let age = std::time::Duration::from_secs(1);
    let note = || Note::new("ada", "test").unwrap();
    let preview = async |filter: ParkedFilter| {
        fixture
            .outbox
            .operations()
            .preview_messages(OperatorAction::Discard, filter.into())
            .await
            .unwrap()
    };
    let old = preview(ParkedFilter::new().older_than(age)).await;
    let retrying = preview(ParkedFilter::new().states([ParkedState::Retrying])).await;
    tokio::time::sleep(age).await;
    let run = dead_letters.dry_run(OperatorAction::Discard, old.selection);
    assert_eq!(run.finish().await.unwrap().done, old.selected);

    dead_letters
        .requeue(ParkedFilter::new(), note())
        .finish()
        .await
        .unwrap();
    fixture
        .run_sql("UPDATE outbox_parked_lane SET attempts = 1, failing_since = next_attempt_at")
        .await;
    let run = dead_letters.discard(retrying.selection, note());
    assert_eq!(run.finish().await.unwrap().done, 0);
}

async fn a_purge_frees_the_keys_of_requests_only_if_they_are_named<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let key = IdempotencyKey::new("k").unwrap();
    let request = OnceRequest::new("print", "ada", &key, &()).unwrap();
    let answer = async |new: u8| {
        let once = fixture.outbox.begin_once(MessageContext::new(), &request);
        match once.await.unwrap() {
            Once::New(uow) => uow.commit(new).await.unwrap(),
            Once::Done(stored) => stored,
        }
    };
    let purge = format!("purge --older-than 0s {CONFIRMED}");
    assert_eq!(answer(1).await, 1);
    assert_eq!(read(&fixture.url, &purge).await["rows"]["requests"], 0);
    assert_eq!(answer(2).await, 1);
    let done = read(&fixture.url, &format!("{purge} --tables requests")).await;
    assert_eq!(done["rows"]["requests"], 1);
    assert_eq!(answer(3).await, 3);
}
