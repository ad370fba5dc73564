//! `trace`, `reconcile` and `republish`.

use std::process::ExitCode;
use std::time::Duration;

use clap::Parser;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::republish::RepublishRequest;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::{Value, json};

use crate::command::{CONFIRMED, assert_fields, outbox};
use crate::rows::numbers;

on_each_database!(
    a_nul_in_a_header_stops_no_search,
    events_after_the_dry_run_are_not_republished,
    a_dry_run_reports_refused_events,
    #[slow]
    a_trace_shows_timeouts_and_operators_as_causes,
    #[slow]
    a_trace_names_what_is_stuck,
    #[slow]
    a_lost_event_is_found_and_republished,
    #[slow]
    a_republish_reports_the_events_that_the_consumer_skips,
    #[slow]
    events_of_another_database_are_counted_in_chunks,
    cycles_long_ids_and_schedules_are_traced,
    the_real_run_searches_what_the_dry_run_left_out
);
outbox_tests::behind_pooler!(a_lost_event_is_found_and_republished);

#[domain_event(version = 1)]
pub struct KiteOrdered {
    pub kite: String,
}

#[domain_event(version = 1)]
struct KiteRecalled {
    kite: String,
}

#[saga(id = String, events(KiteRecalled))]
struct Kite {
    card: String,
}

#[saga(consumer = "kite.saga", correlate = kite)]
impl Kite {
    fn ordered(_: &KiteOrdered, saga: &mut SagaContext<Self>) -> Self {
        saga.on_compensate(KiteRecalled { kite: saga.id() });
        saga.schedule(Self::LATE, Duration::from_secs(3600));
        Self {
            card: "secret".to_owned(),
        }
    }

    #[timeout]
    fn late(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(KiteRecalled { kite: saga.id() });
        Next::Wait
    }
}

#[idempotent_handler(consumer = "kite.pack", key = "{event.kite}")]
async fn pack<DB: Backend>(_: Envelope<KiteOrdered>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "kite.bad.paint", key = "{event.kite}")]
async fn paint<DB: Backend>(
    _: Envelope<KiteOrdered>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    Err(HandlerError::permanent("out of paint"))
}

#[external_call(name = "kite.charge", on_unknown = operator)]
async fn charge(_: &KiteOrdered, _: &Call) -> Result<String, CallError> {
    Err(CallError::unknown("connection reset"))
}

#[idempotent_handler(consumer = "kite.bad.pay", key = "{event.kite}", after = charge)]
async fn pay<DB: Backend>(
    _: Envelope<KiteOrdered>,
    _: &mut UnitOfWork<'_, DB>,
    _: Answer<String>,
) -> Result<()> {
    Ok(())
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>, prefix: &'static str) -> TestApp<DB> {
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = app.select_consumers(move |name| name.starts_with(prefix));
    TestApp::start(app).await.unwrap()
}

/// Commits `number` events for the kite `red`, with the correlation id `order-1`.
async fn order<DB: TestDatabase>(fixture: &Fixture<DB>, number: u32) {
    let insert = format!(
        r#"INSERT INTO outbox_message (event_type, correlation_id, payload)
           SELECT 'KiteOrdered', 'order-1', '{{"kite": "red", "card": "secret"}}' FROM {}"#,
        numbers::<DB>(number)
    );
    fixture.run_sql(&insert).await;
    fixture.outbox.wake();
}

/// Marks all events as published, as if the broker had lost them.
const LOSE: &str = "UPDATE outbox_shard SET position = (SELECT max(id) FROM outbox_message)";

fn depths(trace: &Value) -> Value {
    let steps = trace["steps"].as_array().unwrap().iter();
    steps.map(|step| step["depth"].clone()).collect()
}

async fn a_trace_shows_timeouts_and_operators_as_causes<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, "kite.saga").await;
    let url = &fixture.url;
    order(&fixture, 1).await;
    app.handle_all().await.unwrap();
    outbox(url, "trace red --grace 1h")
        .await
        .check(0, &["late due at", "by saga id. Correlation id: order-1"]);
    outbox(url, "trace blue")
        .await
        .check(1, &["No events found", "outbox events list"]);
    for action in ["fire kite.saga red late", "compensate kite.saga red"] {
        outbox(url, &format!("sagas {action} {CONFIRMED}"))
            .await
            .check(0, &[]);
        app.handle_all().await.unwrap();
    }
    // The relay stores its position later.
    eventually!(
        !outbox(url, "trace order-1 --grace 1h")
            .await
            .stdout
            .contains("Still in progress")
    );
    let text = outbox(url, "trace order-1 --grace 1h").await;
    text.check(
        0,
        &[
            "timeout late",
            "compensate by ada",
            "compensated",
            "Nothing is stuck",
        ],
    );
    let trace = outbox(url, "trace order-1 --json").await.json();
    assert!(!format!("{trace}{text:?}").contains("secret"));
    assert_eq!(depths(&trace), json!([0, 1, 1, 2, 1, 2]));
    assert_fields(
        &trace,
        "branch_of correlation_id found_by histories is_truncated other_processes problems sagas search_limits steps unreachable",
    );
    assert_fields(
        &trace["steps"][0],
        "aggregate_id aggregate_type at causation_id correlation_id deliveries depth due_at event id is_late parked position republished_for service state",
    );
    assert_fields(
        &trace["steps"][0]["deliveries"][0],
        "at calls condition consumer group may_be_duplicate parked service state",
    );
}

async fn a_trace_names_what_is_stuck<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, "kite.bad").await;
    let url = &fixture.url;
    let mut event = envelope(KiteOrdered {
        kite: "red".to_owned(),
    });
    event.metadata.correlation_id = "foreign".to_owned();
    app.deliver(&event).await.unwrap();
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    let are_dead = async |number| {
        // A message waits for the lease of its call before it is dead.
        app.advance(Duration::from_secs(10)).await.unwrap();
        fixture.number(dead).await == number
    };
    eventually!(are_dead(2).await);
    // An insert that is rolled back uses up an id.
    let call = "SELECT id FROM inbox_call";
    let settle = format!("outbox calls settle {} ", fixture.number(call).await);
    let text = outbox(url, "trace foreign").await;
    text.check(
        1,
        &[
            "not found in an outbox",
            "out of paint",
            "outbox messages requeue",
            &format!("{settle}--service default"),
        ],
    );
    assert_eq!(text.stdout.matches("messages requeue").count(), 1);
    // This event has the same key, so it shares the call.
    order(&fixture, 1).await;
    eventually!(are_dead(4).await);
    outbox(url, "trace order-1").await.check(1, &[&settle]);
    let report = outbox(url, "reconcile --json").await.json();
    assert_eq!(report["events"][0]["consumers"][0]["parked"], 1);
    let broken = outbox_tests::sqlite().await;
    broken.run_sql("DROP TABLE inbox_call").await;
    let all = format!("down=sqlite://missing/x broken={} {url}", broken.url);
    outbox(&all, "trace foreign")
        .await
        .check(2, &["without down", "without broken", "out of paint"]);
}

async fn a_lost_event_is_found_and_republished<DB: TestDatabase>(fixture: Fixture<DB>) {
    let url = &fixture.url;
    start(&fixture, "kite.pack").await.shutdown().await.unwrap();
    order(&fixture, 2).await;
    let reading = ["reconcile --grace 0s", "trace order-1 --grace 0s"];
    for command in reading {
        outbox(url, command).await.check(1, &["not published"]);
    }
    fixture.run_sql(LOSE).await;
    for command in reading {
        outbox(url, command).await.check(
            1,
            &["outbox republish kite.pack --service default", "duplicate"],
        );
    }
    let mounted = || {
        outbox_cli::Cli::parse_from(["outbox", "reconcile", "--grace", "0s"])
            .run_with(fixture.outbox.operations())
    };
    assert_eq!(mounted().await, ExitCode::from(1));
    outbox(url, "republish nobody --dry-run")
        .await
        .check(2, &["kite.pack", "--group"]);
    let done = outbox(url, &format!("republish kite.pack --json {CONFIRMED}")).await;
    assert_fields(
        &done.check(0, &["would republish 2"]).json(),
        "allow_repeated_effects consumer dry_run duplicates events group inbox_unknown passed position refused remedy skipped unsearched",
    );
    let app = start(&fixture, "kite.pack").await;
    app.handle_all().await.unwrap();
    // Both events have the same key. Only a program with the handler knows that.
    assert_eq!(mounted().await, ExitCode::SUCCESS);
    outbox(url, reading[0])
        .await
        .check(1, &["2 committed", ": 1 KiteOrdered"]);
    outbox(url, "trace order-1 --grace 1h")
        .await
        .check(0, &["republished for kite.pack", "handled after"]);
}

async fn a_republish_reports_the_events_that_the_consumer_skips<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(&fixture, "kite.").await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for kite in ["red", "blue", "green"] {
        let kite = kite.to_owned();
        uow.raise(KiteOrdered { kite }).unwrap();
    }
    uow.commit().await.unwrap();
    let handled = "SELECT count(*) FROM inbox_message WHERE consumer = 'kite.pack'";
    let parked = "SELECT count(*) FROM outbox_parked_message WHERE consumer = 'kite.bad.paint'";
    eventually!(fixture.number(handled).await == 3 && fixture.number(parked).await == 3);
    app.shutdown().await.unwrap();
    let republish = async |flags: &str| outbox(&fixture.url, &format!("republish {flags}")).await;
    let counted = async |flags: &str| {
        let report = republish(&format!("{flags} --json")).await.json();
        (report["duplicates"].as_u64(), report["remedy"].is_string())
    };

    let rebuild = "a consumer with a new name";
    for mode in ["--dry-run", CONFIRMED] {
        let flags = format!("kite.pack --allow-repeated-effects {mode}");
        let text = republish(&flags).await;
        text.check(0, &[]);
        assert!(text.stdout.contains("All of them are duplicates"));
        assert!(text.stdout.contains(rebuild));
        assert_eq!(counted(&flags).await, (Some(3), true));
    }
    // A parked message is not handled yet.
    assert_eq!(counted("kite.bad.paint --dry-run").await, (Some(0), false));

    let lose_red = "DELETE FROM inbox_message WHERE idempotency_key = 'red'";
    fixture.run_sql(lose_red).await;
    let some = republish("kite.pack --dry-run").await;
    some.check(0, &["2 of them are duplicates"]);
    let unknown = "kite.pack --group depot --dry-run";
    let text = republish(unknown).await;
    text.check(0, &["To count them, add its database", rebuild]);
    assert_eq!(counted(unknown).await, (Some(0), true));
}

async fn events_of_another_database_are_counted_in_chunks<DB: TestDatabase>(shop: Fixture<DB>) {
    let depot = outbox_tests::sqlite().await;
    order(&shop, 1).await;
    // Times are compared in milliseconds.
    tokio::time::sleep(Duration::from_millis(2)).await;
    start(&depot, "kite.pack").await.shutdown().await.unwrap();
    tokio::time::sleep(Duration::from_millis(2)).await;
    order(&shop, 1_100).await;
    shop.run_sql(LOSE).await;
    let all = &format!("shop={} depot={}", shop.url, depot.url);
    outbox(all, "reconcile --grace 0s").await.check(
        1,
        &["--service shop --group test --event-type KiteOrdered --from 2 --to 1101"],
    );
    let mut report = outbox(all, "reconcile --grace 0s --json").await.json();
    let named = report["events"][0]["consumers"][0]["first_missing"].take();
    assert_fields(&named[4], "correlation_id message_id occurred_at position");
    let expected = json!({"unreachable": [], "events": [{
        "service": "shop", "event_type": "KiteOrdered", "committed": 1101, "published": 1101, "late": 0,
        "consumers": [{
            "service": "depot", "group": "test", "consumer": "kite.pack", "handled": 0, "parked": 0, "discarded": 0,
            "in_flight": 0, "registered_later": 1, "key_removed": 0, "missing": 1100, "may_be_duplicate": true,
            "first_missing": null, "last_missing_position": 1101,
        }],
    }]});
    assert_eq!(report, expected);
    outbox(all, "reconcile --grace 1h").await.check(0, &[]);
    outbox(all, "reconcile --before 1h")
        .await
        .check(0, &["no events"]);
    outbox(all, "trace order-1").await.check(1, &["too many"]);
    depot
        .run_sql("REPLACE INTO inbox_retention VALUES (1, unixepoch() * 1000 + 1000)")
        .await;
    outbox(all, "reconcile --grace 0s")
        .await
        .check(0, &["1100 unknown"]);
}

async fn cycles_long_ids_and_schedules_are_traced<DB: TestDatabase>(fixture: Fixture<DB>) {
    order(&fixture, 3).await;
    let trace = outbox(&fixture.url, "trace order-1 --json").await.json();
    let long: String = (0..3_000).map(|n| (n * 7_919).to_string()).collect();
    for (id, cause, suffix) in [(1, 1, ""), (2, 0, ""), (3, 0, "other")] {
        let cause = trace["steps"][cause]["id"].as_str().unwrap();
        let set = format!("causation_id = '{cause}', correlation_id = '{long}{suffix}'");
        fixture
            .run_sql(&format!("UPDATE outbox_message SET {set} WHERE id = {id}"))
            .await;
    }
    let schedule = "INSERT INTO outbox_scheduled (due_at, event_type, correlation_id, payload) \
                    SELECT occurred_at, event_type, correlation_id, payload FROM outbox_message WHERE id = 1";
    fixture.run_sql(schedule).await;
    let trace = outbox(&fixture.url, &format!("trace {long} --json"))
        .await
        .json();
    assert_eq!(depths(&trace), json!([0, 0, 1]));
    assert_eq!(trace["steps"][0]["state"], "scheduled");
}

async fn the_real_run_searches_what_the_dry_run_left_out<DB: TestDatabase>(fixture: Fixture<DB>) {
    order(&fixture, 1).await;
    let skip_ids = match fixture.url.starts_with("sqlite") {
        true => "UPDATE sqlite_sequence SET seq = 299999 WHERE name = 'outbox_message'",
        false => "ALTER TABLE outbox_message ALTER COLUMN id RESTART WITH 300000",
    };
    fixture.run_sql(skip_ids).await;
    order(&fixture, 1).await;
    for (flags, expected) in [
        ("--dry-run", "at least 1 event"),
        ("--dry-run --count-all", "republish 2 event"),
        ("--dry-run --to 1", "republish 1 event"),
        (CONFIRMED, "republished 2 event"),
    ] {
        let command = format!("republish kite.pack --group depot --since 1h {flags}");
        outbox(&fixture.url, &command).await.check(0, &[expected]);
    }
    outbox(&fixture.url, "reconcile --grace 1h")
        .await
        .check(0, &["2 committed"]);
}

async fn a_nul_in_a_header_stops_no_search<DB: TestDatabase>(fixture: Fixture<DB>) {
    order(&fixture, 1).await;
    fixture
        .run_sql(r#"UPDATE outbox_message SET headers = '{"a":"\u0000"}'"#)
        .await;
    for (command, expected) in [
        ("trace order-1 --grace 1h", "KiteOrdered"),
        ("reconcile --grace 1h", "1 committed"),
        (
            "republish kite.pack --group depot --dry-run",
            "republish 1 event",
        ),
    ] {
        outbox(&fixture.url, command).await.check(0, &[expected]);
    }
}

async fn events_after_the_dry_run_are_not_republished<DB: TestDatabase>(fixture: Fixture<DB>) {
    order(&fixture, 2).await;
    let mut request = RepublishRequest::new("kite.pack");
    request.group = Some("depot".to_owned());
    let operations = fixture.outbox.operations();
    let mut republish = async |mode| {
        let totals = operations
            .republish(&mut request, &[], mode, &mut |_| ())
            .await;
        totals.unwrap().events
    };
    assert_eq!(republish(Mode::DryRun).await, 2);
    order(&fixture, 3).await;
    let note = Note::new("ada", "test").unwrap();
    assert_eq!(republish(Mode::Apply(note)).await, 2);
}

async fn a_dry_run_reports_refused_events<DB: TestDatabase>(fixture: Fixture<DB>) {
    start(&fixture, "kite.pack").await.shutdown().await.unwrap();
    order(&fixture, 1).await;
    let forget = "INSERT INTO inbox_retention (only_row, removed_until) SELECT true, occurred_at FROM outbox_message";
    fixture.run_sql(forget).await;
    let plan = outbox(&fixture.url, "republish kite.pack --dry-run --json").await;
    assert_eq!(plan.check(1, &[]).json()["refused"], 1);
}
