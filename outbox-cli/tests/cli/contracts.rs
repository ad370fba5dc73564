//! `outbox contracts check`, mounted in this test program.

use std::env;
use std::process::ExitCode;

use clap::Parser;
use outbox_cli::Cli;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::{Value, json};
use tokio::process::Command;

use crate::command::{Output, assert_fields, outbox};

on_each_database!(
    payloads_that_the_program_cannot_read_are_reported_without_their_content,
    #[ci(all)]
    the_payloads_of_schedules_are_decoded,
    pages_of_many_and_of_large_payloads_skip_no_row,
    published_versions_are_compared_with_the_consumers_of_other_services
);

#[domain_event(version = 1, name = "crate.packed")]
struct PackedV1 {
    grams: String,
}

#[domain_event(version = 2, name = "crate.packed", upcast_from = PackedV1)]
struct Packed {
    grams: u32,
}

impl From<PackedV1> for Packed {
    fn from(old: PackedV1) -> Self {
        let grams = old.grams.parse();
        Self {
            grams: grams.unwrap_or_else(|_| panic!("invalid weight {}", old.grams)),
        }
    }
}

/// It has no handler.
#[domain_event(version = 3, name = "crate.sealed")]
struct Sealed {
    seal: String,
}

/// Its key does not decode the event.
#[idempotent_handler(consumer = "crates.weigh", renamed_from = ["crates.scale"], key = "{message_id}", versions = 2..=2)]
async fn weigh<DB: Backend>(_: Envelope<Packed>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    panic!("the check must not call a handler")
}

/// The service's program, with the mounted command.
#[tokio::test]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    let (url, args) = (env::var("OWN").unwrap(), env::var("ARGS").unwrap());
    let cli = Cli::parse_from(format!("outbox contracts check {args}").split_whitespace());
    let own = match url.starts_with("postgres") {
        true => Outbox::new("shop", sqlx::PgPool::connect_lazy(&url).unwrap()).operations(),
        #[cfg(feature = "mysql")]
        false if url.starts_with("mysql") => {
            Outbox::new("shop", sqlx::MySqlPool::connect_lazy(&url).unwrap()).operations()
        }
        false => Outbox::new("shop", sqlx::SqlitePool::connect_lazy(&url).unwrap()).operations(),
    };
    let code = cli.run_with(own).await;
    std::process::exit((0..3).find(|&n| ExitCode::from(n) == code).unwrap().into());
}

async fn check(own: &str, others: &str, args: &str) -> Output {
    let mut command = Command::new(env::current_exe().unwrap());
    command.args([
        "contracts::child_process",
        "--exact",
        "--ignored",
        "--nocapture",
        "--quiet",
    ]);
    command.envs([("OWN", own), ("OUTBOX_DATABASE", others), ("ARGS", args)]);
    let output = command.kill_on_drop(true).output().await.unwrap();
    let stdout = String::from_utf8(output.stdout).unwrap();
    Output {
        code: output.status.code().unwrap(),
        stdout: stdout.replace("running 1 test", ""),
        stderr: String::from_utf8(output.stderr).unwrap(),
    }
}

fn counts(decoded: u64, failed: u64, skipped: u64) -> Value {
    json!({"decoded": decoded, "failed": failed, "skipped": skipped})
}

fn codes(report: &Value) -> Vec<&str> {
    let findings = report["findings"].as_array().unwrap().iter();
    findings.map(|one| one["code"].as_str().unwrap()).collect()
}

/// A time and a random message id in SQL.
fn time_and_id<DB: TestDatabase>() -> (&'static str, &'static str) {
    match DB::NAME {
        "SQLite" => ("0", "randomblob(16)"),
        _ => ("now()", "gen_random_uuid()"),
    }
}

async fn payloads_that_the_program_cannot_read_are_reported_without_their_content<
    DB: TestDatabase,
>(
    shop: Fixture<DB>,
) {
    let (now, id) = time_and_id::<DB>();
    let rows = format!(
        r#"INSERT INTO outbox_message (event_type, schema_version, payload) VALUES
            ('crate.packed', 1, '{{"grams":"7"}}'), ('crate.packed', 2, '{{"grams":7}}'),
            ('crate.packed', 2, '{{"grams":"marker"}}'), ('crate.packed', 2, '{{"grams":["marker"]}}'),
            ('crate.packed', 1, '{{"grams":"marker"}}'), ('crate.lost', 1, '"marker"');
        INSERT INTO outbox_scheduled (due_at, event_type, schema_version, payload) VALUES
            ({now}, 'crate.sealed', 3, '{{"seal":"marker"}}'), ({now}, 'crate.sealed', 2, '{{"seal":"marker"}}'),
            ({now}, 'crate.packed', 1, '{{"grams":"7"}}');
        INSERT INTO outbox_parked_lane (consumer, lane, waits_for) VALUES
            ('crates.scale', 'a', 'operator'), ('', 'a', 'operator');
        INSERT INTO outbox_parked_message
            (consumer, lane, discarded_at, message_id, occurred_at, event_type, schema_version, payload) VALUES
            ('crates.scale', 'a', NULL, {id}, {now}, 'crate.packed', 2, '{{"marker":1}}'),
            ('crates.scale', 'a', NULL, {id}, {now}, 'crate.packed', 1, '{{"grams":"7"}}'),
            ('crates.scale', 'a', NULL, {id}, {now}, 'crate.packed', 2, '{{"grams":7}}'),
            ('crates.scale', 'a', NULL, {id}, {now}, '@timeout', 1, 'marker'),
            ('crates.scale', NULL, {now}, {id}, {now}, 'crate.packed', 2, 'marker'),
            ('', 'a', NULL, {id}, {now}, 'foreign', 1, 'marker')"#
    );
    shop.run_sql(&rows).await;

    let text = check(&shop.url, "", "").await;
    text.check(
        1,
        &[
            "2 stored crate.packed v2, such as id 4: invalid type at `grams`: expected u32",
            "1 stored crate.packed v1, such as id 5: decoding or upcasting panicked",
            "1 stored crate.lost v1, such as id 6: this program has no event of this name",
            "1 scheduled crate.sealed v2, such as id 2: this program has no type for this version",
            "1 scheduled crate.packed v1, such as id 3: the consumer `crates.weigh` does not accept",
            "1 parked crate.packed v2, such as id 1: missing field `grams`",
            "1 parked crate.packed v1, such as id 2: the consumer `crates.weigh` does not accept",
            "upcast_from",
            "a panic at outbox-cli/tests/cli/contracts.rs",
            "No consumers of other services were compared",
        ],
    );
    let json = check(&shop.url, "", "--json --ignore crate.lost").await;
    assert!(!format!("{text:?}{json:?}").contains("marker"));
    let report = json.check(1, &[]).json();
    assert_fields(
        &report,
        "compared findings has_older parked scheduled services stored unreachable",
    );
    assert_eq!(
        [&report["stored"], &report["scheduled"], &report["parked"]],
        [&counts(2, 3, 1), &counts(1, 2, 0), &counts(1, 2, 2)]
    );
    let expected =
        "undecodable undecodable handler_version unknown_version handler_version undecodable";
    assert_eq!(codes(&report).join(" "), expected);
}

async fn the_payloads_of_schedules_are_decoded<DB: TestDatabase>(shop: Fixture<DB>) {
    let next_at = if DB::NAME == "SQLite" { "0" } else { "'epoch'" };
    let row = |n| {
        format!("('{n}', '@daily', 'UTC', false, 'crate.sealed', 3, '{{}}', 'shop', {next_at})")
    };
    let columns = "name, expression, time_zone, raises_missed, event_type, schema_version, payload, producer, next_at";
    let rows = Vec::from_iter((0..45).map(row)).join(",");
    shop.run_sql(&format!(
        "INSERT INTO outbox_recurring ({columns}) VALUES {rows}"
    ))
    .await;
    check(&shop.url, "", "")
        .await
        .check(1, &["45 recurring crate.sealed v3"]);
}

async fn pages_of_many_and_of_large_payloads_skip_no_row<DB: TestDatabase>(shop: Fixture<DB>) {
    let insert = "INSERT INTO outbox_message (event_type, schema_version, payload) VALUES";
    let row = |seal: &str| format!(r#"('crate.sealed', 3, '{{"seal":"{seal}"}}')"#);
    let (small, large) = (vec![row(""); 450].join(","), row(&"x".repeat(4_200_000)));
    let rows = format!(
        "{insert} ('crate.sealed', 3, '{{}}'), {small}, {large}, {large}, {}",
        row("")
    );
    shop.run_sql(&rows).await;

    let report = check(&shop.url, "", "--json").await.check(1, &[]).json();
    assert_eq!(
        (&report["stored"], &report["has_older"]),
        (&counts(453, 1, 0), &json!(false))
    );
    let newest = check(&shop.url, "", "--newest 453").await;
    newest.check(0, &["453", "The outbox has older events", "OK"]);
}

async fn published_versions_are_compared_with_the_consumers_of_other_services<DB: TestDatabase>(
    depot: Fixture<DB>,
) {
    let shop = outbox_tests::sqlite().await;
    let (now, _) = time_and_id::<DB>();
    let insert = "INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, ended_at) VALUES";
    let group = |name| format!("INSERT INTO inbox_group (consumer_group) VALUES ('{name}')");
    let consumers = format!(
        "{}; {insert} ('load', 'crate.packed', 1, 1, NULL), ('log', 'crate.sealed', 1, 2, NULL),
            ('log', 'crate.sealed', 1, 3, {now}), ('gone', 'crate.sealed', 1, 1, {now}), ('log', 'other', 1, 1, NULL)",
        group("depot")
    );
    depot.run_sql(&consumers).await;
    let others = format!("depot={}", depot.url);
    let run = async |code| {
        check(&shop.url, &others, "--json")
            .await
            .check(code, &[])
            .json()
    };

    // The program handles `crate.packed`, and nothing shows that it also raises it.
    let log =
        "this program publishes crate.sealed v3, but the consumer `log` of depot accepts v1 to v2";
    check(&shop.url, &others, "")
        .await
        .check(1, &[log, "first deploy a release of depot"]);
    assert_eq!(codes(&run(1).await), ["consumer_version"]);

    // The program replaces `crates.scale`. `print` belongs to another program of the service.
    let own = format!(
        r#"INSERT INTO outbox_message (event_type, payload) VALUES ('crate.packed', '{{"grams":"7"}}');
        {}; {insert} ('crates.scale', 'crate.packed', 1, 1, NULL), ('print', 'crate.packed', 1, 1, NULL)"#,
        group("shop")
    );
    shop.run_sql(&own).await;
    let report = run(1).await;
    assert_eq!(codes(&report), ["consumer_version"; 3]);
    for consumer in ["`print` of shop", "`load` of depot", "`log` of depot"] {
        assert!(report.to_string().contains(consumer), "{report}");
    }

    shop.run_sql(&format!("{insert} ('print', 'crate.packed', 1, 2, NULL)"))
        .await;
    let upgrade = format!(
        "{insert} ('load', 'crate.packed', 1, 2, NULL), ('log', 'crate.sealed', 3, 3, NULL)"
    );
    depot.run_sql(&upgrade).await;
    let report = run(0).await;
    assert_eq!(
        (&report["compared"], &report["services"]),
        (&json!(3), &json!(["depot"]))
    );

    let incomplete = check(&shop.url, "depot=sqlite://missing/depot.db", "").await;
    assert!(
        !incomplete
            .check(2, &["Incomplete without depot"])
            .stdout
            .contains("OK")
    );
}

#[tokio::test]
async fn the_plain_command_and_a_database_without_tables_get_a_remedy() {
    let remedy = ["no event types", "outbox_cli::Cli::run_with"];
    outbox("", "contracts check").await.check(2, &remedy);
    let empty = check("sqlite::memory:", "", "").await;
    empty.check(2, &["the database has no outbox tables"]);
}
