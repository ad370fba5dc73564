//! A gap in a stream is found and passed.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, TestDatabase, bank, on_each_database};

use crate::command::{CONFIRMED, assert_fields, outbox};

on_each_database!(
    #[slow]
    a_gap_is_listed_and_passed,
    a_republish_for_a_stream_that_waits_suggests_no_skipping
);
outbox_tests::behind_pooler!(a_gap_is_listed_and_passed);

#[domain_event(version = 1)]
struct EntryBooked {
    account: String,
    entry: u32,
}

#[idempotent_handler(
    consumer = "ledger",
    key = "{message_id}",
    sequence(of = "{event.account}", number = event.entry, first = 1, late = skip, gap = wait)
)]
async fn book<DB: Backend>(_: Envelope<EntryBooked>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn a_gap_is_listed_and_passed<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(bank::SCHEMA).await;
    let app = App::new(fixture.outbox.clone()).select_consumers(|name| name == "ledger");
    let app = TestApp::start(app).await.unwrap();
    for (account, entry) in [("a b", 1), ("a b", 3), ("a b", 4), ("c", 1)] {
        let account = account.to_owned();
        app.deliver(&envelope(EntryBooked { account, entry }))
            .await
            .unwrap();
    }
    let run = async |args: &str| outbox(&fixture.url, args).await;
    let list = run("sequences list --waiting --json").await.json();
    let streams = list["databases"][0]["streams"].as_array().unwrap();
    assert_fields(
        &streams[0],
        "changed_at consumer first_waiting number stream waiting",
    );
    assert_eq!(
        (streams.len(), &streams[0]["first_waiting"]),
        (1, &3.into())
    );
    run("sequences list --limit 1")
        .await
        .check(0, &["a%20b", "--after ledger a%20b"]);
    let page = run("sequences list --after ledger a%20b --json")
        .await
        .json();
    assert_eq!(page["databases"][0]["streams"][0]["stream"], "c");

    run("sequences set ledger a 2 --dry-run")
        .await
        .check(2, &["unknown stream", "percent-encoded"]);
    run("sequences set ledger a%20b 2 --yes")
        .await
        .check(2, &["--reason"]);
    run("sequences set ledger a%20b 3 --dry-run")
        .await
        .check(0, &["1 waiting message(s) become late"]);
    run("sequences set ledger a%20b -1 --dry-run").await.check(
        0,
        &[
            "from 1 to -1",
            "2 message(s) keep waiting",
            "stays a duplicate",
        ],
    );
    run("sequences set ledger a%20b 2 --dry-run")
        .await
        .check(0, &["1 waiting message(s) with number 3 continue. 1 later"]);
    let done = run(&format!("sequences set ledger a%20b 2 --json {CONFIRMED}"))
        .await
        .json();
    assert_fields(
        &done,
        "consumer dry_run later next number passed previous stream",
    );
    fixture
        .wait_for("SELECT max(number) FROM inbox_sequence", 4)
        .await;
    run("audit")
        .await
        .check(0, &["set_sequence", "stream a%20b from 1 to 2: ticket-17"]);

    app.shutdown().await.unwrap();
}

async fn a_republish_for_a_stream_that_waits_suggests_no_skipping<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(bank::SCHEMA).await;
    let app = App::new(fixture.outbox.clone()).select_consumers(|name| name == "ledger");
    let commit = |entry| {
        format!(
            r#"INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, payload)
        VALUES ('EntryBooked', 'Account', 'a', '{{"account": "a", "entry": {entry}}}')"#
        )
    };
    // The broker loses the first entry.
    fixture.run_sql(&commit(1)).await;
    fixture
        .run_sql("UPDATE outbox_shard SET position = 1")
        .await;
    fixture.run_sql(&commit(2)).await;
    let app = TestApp::start(app).await.unwrap();
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_message", 1)
        .await;
    app.shutdown().await.unwrap();
    let plan = outbox(&fixture.url, "republish ledger --to 1 --dry-run").await;
    assert!(
        !plan
            .check(0, &["so it needs them"])
            .stdout
            .contains("--skip-passed")
    );
}
