//! `status`, `check` and `consumers`.

use std::process::Stdio;
use std::time::{Duration, SystemTime};

use outbox_runtime::Clock;
use outbox_runtime::broker::{DatabaseBroker, Subscriber, Subscription};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database,
};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::command::{CONFIRMED, assert_fields, command, outbox, with_parameter};

on_each_database!(
    #[ci(all)]
    a_backlog_is_explained_until_it_is_published,
    #[ci(all)]
    dead_letters_unknown_calls_and_overdue_sagas_are_warnings,
    #[ci(all)]
    the_group_of_a_removed_module_is_forgotten,
    #[ci(all)]
    a_stopped_reader_is_named_and_forgotten,
    #[ci(all)]
    a_missing_consumer_is_forgotten_with_a_note,
    #[ci(all)]
    watch_survives_errors_and_ends_with_its_reader,
    #[ci(all)]
    an_incident_is_critical_until_it_is_resolved,
    #[slow(mysql)]
    check_finds_a_damaged_schema_and_a_wrong_clock
);
outbox_tests::behind_pooler!(dead_letters_unknown_calls_and_overdue_sagas_are_warnings);

#[domain_event(version = 1)]
struct MeterRead {
    meter: String,
}

#[external_call(name = "meter.report", on_unknown = operator)]
async fn report_meter(event: &MeterRead, _: &Call) -> Result<bool, CallError> {
    match event.meter.as_str() {
        "good" => Ok(true),
        _ => Err(CallError::unknown("connection reset")),
    }
}

#[idempotent_handler(consumer = "meter", key = "{event.meter}", after = report_meter)]
async fn meter_read<DB: Backend>(
    _: Envelope<MeterRead>,
    _: &mut UnitOfWork<'_, DB>,
    _: Answer<bool>,
) -> Result<()> {
    Ok(())
}

async fn report(url: &str, args: &str) -> Value {
    outbox(url, &format!("{args} --json")).await.json()["databases"][0].take()
}

fn codes(report: &Value) -> Vec<&str> {
    let findings = report["findings"].as_array().into_iter().flatten();
    findings.map(|one| one["code"].as_str().unwrap()).collect()
}

async fn a_backlog_is_explained_until_it_is_published<DB: TestDatabase>(fixture: Fixture<DB>) {
    let read_only = match DB::NAME {
        "SQLite" => "mode=ro",
        // No parameter makes its connection read-only.
        "MySQL" => "",
        _ => "options[role]=pg_read_all_data",
    };
    let url = &with_parameter(&fixture.url, read_only);
    outbox(url, "status").await.check(0, &["OK", "0 pending"]);
    fixture.run_sql(&insert_events("a", 1..=3)).await;
    fixture.add_lease("relay", Duration::ZERO).await;
    outbox(url, "status")
        .await
        .check(2, &["no relay runs", "3 pending", "lease expired"]);

    let publisher = RecordingPublisher::new();
    publisher.start_outage();
    for aggregate in 0..20 {
        fixture
            .run_sql(&insert_events(&aggregate.to_string(), [1]))
            .await;
    }
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let process = format!(":{}", std::process::id());
    let parts = ["circuit breaker", "is older than", "64 shard(s)", &process];
    eventually!({
        let output = outbox(url, "status --max-age 1ms").await;
        output.code == 2 && parts.iter().all(|part| output.stdout.contains(part))
    });

    publisher.accept();
    eventually!({
        let status = report(url, "status").await;
        status["severity"] == "ok" && status["relay"]["per_second"].as_f64() > Some(0.0)
    });
    let status = report(url, "status").await;
    assert_fields(
        &status,
        "calls consumers error findings group incidents instances name overdue_schedules read_at relay sagas severity shards unread",
    );
    assert_fields(
        &status["relay"],
        "max_pending oldest_age parked pending per_second",
    );
    assert_fields(
        &status["instances"][0],
        "expired_for health owner partitions process role",
    );
    assert_fields(&status["shards"][63], "owner position shard");
    relay.stop().await;
}

async fn dead_letters_unknown_calls_and_overdue_sagas_are_warnings<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let url = &format!("shop={}", fixture.url);
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = TestApp::start(app.select_consumers(|name| name == "meter"))
        .await
        .unwrap();
    for meter in ["bad", "good"].map(str::to_owned) {
        app.deliver(&envelope(MeterRead { meter })).await.unwrap();
    }
    let finished = "SELECT count(*) FROM inbox_message, outbox_parked_attempt";
    eventually!(fixture.number(finished).await > 0);
    // The message is dead only after the lease of its call.
    app.advance(Duration::from_secs(3600)).await.unwrap();
    let saga =
        "INSERT INTO inbox_saga (key, saga, id, status) VALUES ('k', 'tour', '1', 'running');
        UPDATE inbox_saga SET overdue_at = started_at";
    fixture.run_sql(saga).await;
    let mut status;
    eventually!({
        status = report(url, "status").await;
        codes(&status) == ["dead_letters", "unknown_calls", "overdue_sagas"]
            && status["consumers"][0]["per_second"].as_f64() > Some(0.0)
    });
    assert_fields(&status["findings"][0], "code is_critical problem remedy");
    assert_fields(
        &status["consumers"][0],
        "conditions delay handlers name parked per_second",
    );
    assert_fields(
        &status["consumers"][0]["parked"],
        "dead failing retrying stalled total",
    );
    assert_eq!(
        status["calls"],
        json!({"running": 0, "unknown": 1, "retried": 0})
    );
    assert_eq!(
        status["sagas"],
        json!([{"saga": "tour", "running": 1, "overdue": 1}])
    );
    outbox(url, "status")
        .await
        .check(1, &["1 dead", "outbox messages causes --service shop"]);
    outbox(url, "consumers forget meter --dry-run")
        .await
        .check(2, &["are running"]);
}

async fn a_missing_consumer_is_forgotten_with_a_note<DB: TestDatabase>(fixture: Fixture<DB>) {
    let url = &fixture.url;
    let register = "INSERT INTO inbox_group (consumer_group) VALUES ('shop');
        INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version)
        VALUES ('mail', 'Paid', 1, 2), ('mail', '@timeout', 1, 1)";
    fixture.run_sql(register).await;
    let subscription = fixture.outbox.status().await.unwrap().subscription();
    assert_eq!(Vec::from_iter(subscription.unwrap().event_types), ["Paid"]);
    outbox(url, "consumers forget male --dry-run")
        .await
        .check(2, &["unknown consumer"]);
    outbox(url, "consumers forget mail --dry-run")
        .await
        .check(0, &["Dry run", "Paid v1-2"]);
    outbox(url, "status").await.check(1, &["consumers list"]);
    outbox(url, "consumers list")
        .await
        .check(0, &["missing", "consumers forget"]);

    let forget = format!("consumers forget mail --json {CONFIRMED}");
    let done = outbox(url, &forget).await.check(0, &[]).json();
    assert_fields(&done, "consumer dry_run handlers parked");
    assert_fields(&done["handlers"][0], "event_type state unseen_for versions");
    outbox(url, &forget).await.check(2, &["already ended"]);
    let notes = "SELECT action || ' ' || consumer || ' ' || operator FROM outbox_operator_note";
    assert_eq!(fixture.texts(notes).await, ["forget_consumer mail ada"]);
    let list = report(url, "consumers list").await;
    assert_fields(&list, "consumers error group name");
    assert_eq!(list["consumers"][0]["handlers"][0]["state"], "ended");
    outbox(url, "status").await.check(0, &[]);
}

async fn watch_survives_errors_and_ends_with_its_reader<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut watch = command(&fixture.url, "status --watch --interval 100ms --json");
    let mut child = watch.stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    for (sql, fails) in [
        ("ALTER TABLE outbox_journal RENAME TO away", true),
        ("ALTER TABLE away RENAME TO outbox_journal", false),
    ] {
        fixture.run_sql(sql).await;
        eventually!({
            let round: Value = lines.next_line().await.unwrap().unwrap().parse().unwrap();
            round["databases"][0]["error"].is_string() == fails
        });
    }
    drop(lines);
    eventually!(child.try_wait().unwrap().is_some());
    assert!(child.wait().await.unwrap().success());
}

async fn check_finds_a_damaged_schema_and_a_wrong_clock<DB: TestDatabase>(fixture: Fixture<DB>) {
    let url = &with_parameter(&fixture.url, "outbox_prefix=a_");
    outbox(url, "check").await.check(2, &["outbox migrate"]);
    outbox(url, "migrate").await.check(0, &[]);
    let check = report(url, "check").await;
    assert_fields(&check, "clock_offset error findings name server tables");
    // A server for tests can have unsafe settings.
    assert_ne!(check["findings"][0]["is_critical"], true, "{check}");
    assert!(!codes(&check).contains(&"clock"));
    let drop_index = match DB::NAME {
        "MySQL" => "DROP INDEX a_inbox_saga_due ON a_inbox_saga",
        _ => "DROP INDEX a_inbox_saga_due",
    };
    for (damage, finding) in [
        ("DELETE FROM a_outbox_shard WHERE shard = 7", "shards [7]"),
        (drop_index, "indexes: a_inbox_saga_due"),
    ] {
        fixture.run_sql(damage).await;
        outbox(url, "check").await.check(2, &[finding]);
    }
    let hour = Duration::from_secs(3600);
    for time in [SystemTime::now() - hour, SystemTime::now() + hour] {
        let wrong = Outbox::builder("test", fixture.pool.clone()).clock(Clock::new(move || time));
        let check = wrong
            .build()
            .unwrap()
            .operations()
            .check_database()
            .await
            .unwrap();
        assert!(codes(&json!(check)).contains(&"clock"));
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_sql_of_the_remedies_works_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    let url = with_parameter(&fixture.url, "outbox_schema=Shop");
    outbox(&url, "migrate").await.check(0, &[]);
    fixture
        .run_sql(r#"ALTER TABLE "Shop".outbox_message ALTER id SET CACHE 20"#)
        .await;
    let url = format!("{url}&options[role]=pg_monitor&options[synchronous_commit]=off");
    let check = report(&url, "check").await;
    assert_fields(&check["tables"][0], "bytes name rows");
    let privileges = [
        "read_privileges",
        "read_privileges",
        "write_privileges",
        "sequence_privileges",
    ];
    for expected in [&privileges[..], &["sequence_cache"]] {
        let check = report(&url, "check").await;
        assert_eq!(codes(&check)[..expected.len()], *expected);
        for finding in &check["findings"].as_array().unwrap()[..expected.len()] {
            fixture.run_sql(finding["remedy"].as_str().unwrap()).await;
        }
    }
    let output = outbox(&url, "check").await;
    output.check(1, &["`synchronous_commit` is off"]);
    assert!(!output.stdout.contains("GRANT"));
    outbox(&url, "status").await.check(0, &[]);
}

#[tokio::test]
async fn check_asks_for_wal_on_sqlite() {
    let fixture = outbox_tests::sqlite().await;
    outbox(&fixture.url, "check").await.check(0, &["OK"]);
    let folder = tempfile::tempdir().unwrap();
    let url = format!("sqlite://{}/new.db?mode=rwc", folder.path().display());
    outbox(&url, "check")
        .await
        .check(2, &["journal_mode = WAL"]);
}

async fn an_incident_is_critical_until_it_is_resolved<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(&insert_events("a", 1..=3)).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(3).await;
    relay.stop().await;
    // Another event has the id of the last one.
    let other_event = match DB::NAME {
        "SQLite" => "UPDATE outbox_message SET message_id = randomblob(16) WHERE id = 3",
        _ => "UPDATE outbox_message SET message_id = gen_random_uuid() WHERE id = 3",
    };
    fixture.run_sql("UPDATE outbox_message SET occurred_at = (SELECT min(applied_at) FROM outbox_migration)").await;
    fixture.run_sql(other_event).await;
    let url = &fixture.url;
    outbox(url, "status")
        .await
        .check(2, &["outbox incidents backfill reused_ids"]);
    outbox(url, "incidents backfill reused-ids --dry-run")
        .await
        .check(0, &["Dry run", "3 event(s)"]);
    let backfill = format!("incidents backfill reused_ids --after 2 {CONFIRMED}");
    outbox(url, &backfill)
        .await
        .check(0, &["Done", "1 event(s)"]);
    outbox(url, "status")
        .await
        .check(2, &["no relay runs", "1 pending"]);
    outbox(url, "audit")
        .await
        .check(0, &["backfill", "reused_ids"]);
}

async fn the_group_of_a_removed_module_is_forgotten<DB: TestDatabase>(fixture: Fixture<DB>) {
    let url = &fixture.url;
    let record = "INSERT INTO inbox_group (consumer_group) VALUES ('shop');
        INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version)
        VALUES ('@group:billing', 'Paid', 0, 0);
        UPDATE inbox_consumer SET ended_at = seen_at";
    fixture.run_sql(record).await;
    outbox(url, "consumers forget shop --dry-run")
        .await
        .check(2, &["each of its consumers"]);
    outbox(url, "consumers forget billing --dry-run")
        .await
        .check(0, &["Dry run", "Paid"]);
    outbox(url, "consumers list")
        .await
        .check(0, &["billing", "missing"]);
    let list = report(url, "consumers list").await;
    assert_fields(&list["subscribers"][0], "event_types group state");
    assert!(list["consumers"][0].is_null());

    let forget = format!("consumers forget billing --json {CONFIRMED}");
    assert_fields(
        &outbox(url, &forget).await.check(0, &[]).json(),
        "dry_run subscriber",
    );
    outbox(url, &forget).await.check(2, &["unknown consumer"]);
    let notes = "SELECT consumer FROM outbox_operator_note";
    assert_eq!(fixture.texts(notes).await, ["billing"]);
}

async fn a_stopped_reader_is_named_and_forgotten<DB: TestDatabase>(fixture: Fixture<DB>) {
    let url = &fixture.url;
    let broker = DatabaseBroker::new(&fixture.outbox);
    let subscription = Subscription::new("billing", ["Paid"]).of_partition(0);
    let deliveries = broker.subscribe(subscription).await.unwrap();
    fixture.run_sql(&insert_events("a", 1..=3)).await;
    let forget = format!("consumers forget billing --json {CONFIRMED}");
    outbox(url, &forget)
        .await
        .check(2, &["`billing` is running"]);
    outbox(url, "consumers forget biling --dry-run")
        .await
        .check(2, &["unknown", "`billing`"]);

    drop(deliveries);
    eventually!(report(url, "consumers list").await["readers"][0]["is_running"] == false);
    outbox(url, "consumers list")
        .await
        .check(0, &["billing", "stopped", "up to 3"]);
    outbox(url, "status --max-age 1ms").await.check(
        2,
        &[
            "the reader billing does not run",
            "consumers forget billing",
        ],
    );
    outbox(url, "consumers forget billing --dry-run")
        .await
        .check(0, &["Dry run", "up to 3"]);
    assert_fields(
        &outbox(url, &forget).await.check(0, &[]).json(),
        "dry_run reader",
    );
    outbox(url, &forget).await.check(2, &["unknown consumer"]);
    let notes = "SELECT consumer FROM outbox_operator_note";
    assert_eq!(fixture.texts(notes).await, ["billing"]);
    outbox(url, "relay --broker in-process://")
        .await
        .check(2, &["only in the process of its service"]);
}

#[tokio::test]
async fn no_other_relay_is_advised_while_the_consumers_have_a_problem() {
    let fixture = outbox_tests::sqlite().await;
    fixture
        .run_sql(&outbox_tests::insert_events("a", 1..=1))
        .await;
    fixture
        .add_lease("consumer", std::time::Duration::from_secs(3_600))
        .await;
    outbox(&fixture.url, "status")
        .await
        .check(2, &["relay --broker"]);
    fixture
        .run_sql("UPDATE outbox_lease SET health = 'refused'")
        .await;
    outbox(&fixture.url, "status")
        .await
        .check(2, &["consumers first", "refused"]);
}
