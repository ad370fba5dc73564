//! Input as people type and save it.

use std::path::Path;

use clap::{CommandFactory, Parser};
use outbox_cli::Cli;
use outbox_runtime::inspect::text::nearest;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::Value;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

use crate::command::{CONFIRMED, Output, add_call, outbox, outbox_with_input, run};

on_each_database!(
    #[ci(all)]
    a_misspelt_name_gets_a_warning_and_the_same_result
);

async fn since(url: &str, typed: &str) -> (OffsetDateTime, String) {
    let output = run(url, &["audit", "--json", "--since", typed]).await;
    let json = output.check(0, &[]).json();
    let since = json["databases"][0]["since"].as_str().unwrap();
    (
        OffsetDateTime::parse(since, &Rfc3339).unwrap(),
        output.stderr,
    )
}

#[tokio::test]
async fn times_and_ages_have_their_value_and_ambiguous_ones_a_warning() {
    let fixture = outbox_tests::sqlite().await;
    for (typed, expected, warning) in [
        ("2026-12-25 10:00", "2026-12-25T10:00:00Z", "read as UTC"),
        (
            "2026-12-25 10:00:00.123456+01",
            "2026-12-25T09:00:00.123456Z",
            "",
        ),
        ("2026-12-25 09:00:00-0530\r", "2026-12-25T14:30:00Z", ""),
        ("2026-12-25T08:00:00Z", "2026-12-25T08:00:00Z", ""),
        ("2026-12-25 08:00 UTC", "2026-12-25T08:00:00Z", ""),
        ("2026-12-25", "2026-12-25T00:00:00Z", ""),
    ] {
        let (time, stderr) = since(&fixture.url, typed).await;
        assert_eq!(time.format(&Rfc3339).unwrap(), expected);
        assert!(stderr.contains(warning) && stderr.is_empty() == warning.is_empty());
    }
    for (typed, minutes, warning) in [
        ("30M", 30, "read as minutes"),
        ("2H", 120, ""),
        ("1h 30m", 90, ""),
        ("now", 0, ""),
        ("1.5 Hours ago", 90, ""),
    ] {
        let (before, age) = (OffsetDateTime::now_utc(), time::Duration::minutes(minutes));
        let (time, stderr) = since(&fixture.url, typed).await;
        assert!((before..=OffsetDateTime::now_utc()).contains(&(time + age)));
        assert!(stderr.contains(warning) && stderr.is_empty() == warning.is_empty());
    }
    // Minutes would delete more.
    for arguments in ["purge --older-than 6M --dry-run", "reconcile --before 6M"] {
        let refused = outbox(&fixture.url, arguments).await;
        refused.check(2, &["write `m` for minutes, or `months`"]);
    }
    let purge = outbox(&fixture.url, "purge --older-than 6months --dry-run").await;
    purge.check(0, &["older than 182d"]);
    for typed in [
        "2026-12-25 10:00 CET",
        "2026-12-25 10:00 PM",
        "2026-12-25 10:00 UTC+1",
        "2026-12-25T10:00[Europe/Berlin]",
        "01/02/2026",
        "30",
        "1,5h",
    ] {
        let error = Cli::try_parse_from(["outbox", "audit", "--since", typed]).unwrap_err();
        assert!(error.to_string().contains("use an age"), "{typed}");
    }
}

#[test]
fn each_age_and_time_of_each_command_takes_the_same_forms() {
    fn check(command: &clap::Command) -> usize {
        let is_time = |argument: &&clap::Arg| {
            let names = argument.get_value_names().unwrap_or_default();
            names.iter().any(|name| name == "AGE" || name == "TIME")
        };
        let arguments = Vec::from_iter(command.get_arguments().filter(is_time));
        for argument in &arguments {
            let alone = clap::Arg::new("value").value_parser(argument.get_value_parser().clone());
            let mut parser = clap::Command::new("test").arg(alone);
            for typed in ["2H", "1.5h", "2 hours", "3h 20m", "250ms", " 7d\r"] {
                let parsed = parser.try_get_matches_from_mut(["test", typed]);
                assert!(parsed.is_ok(), "{command} {:?} {typed}", argument.get_id());
            }
        }
        arguments.len() + command.get_subcommands().map(check).sum::<usize>()
    }
    assert!(check(&Cli::command()) >= 19);
}

fn names(output: &Output) -> Vec<String> {
    let json = output.check(0, &[]).json();
    let databases = json["databases"].as_array().unwrap().iter();
    let name = |one: &Value| one["name"].as_str().unwrap().to_owned();
    databases.map(name).collect()
}

#[tokio::test]
async fn databases_can_have_spaces_quotes_and_line_breaks() {
    let folder = tempfile::tempdir().unwrap();
    let url = format!("sqlite://{}/My Data, old.db", folder.path().display());
    let create = format!("{url}?mode=rwc");
    run("", &["migrate", "-d", &create]).await.check(0, &[]);
    assert!(folder.path().join("My Data, old.db").exists());
    for typed in [
        format!("a={url} user={url}"),
        format!("\u{feff}# services\r\na = {url}\r\n\r\nuser=\"{url}\"\r\n"),
        format!("\"a={url}, user={url}\""),
        format!("'a={url}'\t“user={url}”"),
    ] {
        let output = outbox(&typed, "calls list --json").await;
        assert_eq!(names(&output), ["a", "user"], "{typed}");
    }
    let mut status = crate::command::command(&url, "status");
    status
        .envs(["OUTBOX_BROKER", "OUTBOX_NAMESPACE", "OUTBOX_PARTITIONS"].map(|name| (name, "\r")));
    assert!(status.output().await.unwrap().status.success());
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_connection_string_of_libpq_and_unencoded_passwords_work_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    let options = fixture.pool.connect_options();
    let (host, port, user) = (
        options.get_host(),
        options.get_port(),
        options.get_username(),
    );
    let database = options.get_database().unwrap();
    let own = fixture.url.split_once(&format!("{user}:"));
    let password = own.and_then(|(_, rest)| rest.split_once('@'));
    let password = password.map_or(r"a \' b=@/#%", |(password, _)| password);
    let keywords = format!(
        "host={host} port = {port} dbname={database} user={user} password='{password}' outbox_prefix=a_"
    );
    outbox(&keywords, "migrate").await.check(0, &["Applied"]);
    assert_eq!(
        fixture.number("SELECT count(*) FROM a_outbox_shard").await,
        64
    );
    let both = format!("one={keywords} two={}", fixture.url);
    assert_eq!(
        names(&outbox(&both, "calls list --json").await),
        ["one", "two"]
    );
}

async fn a_misspelt_name_gets_a_warning_and_the_same_result<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let rows = "INSERT INTO inbox_group (consumer_group) VALUES ('shop');
        INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version)
            VALUES ('payments.charge', 'OrderPlaced', 1, 1);
        INSERT INTO inbox_saga (key, saga, id, status) VALUES ('k', 'fulfilment', '1', 'running')";
    fixture.run_sql(rows).await;
    let url = &format!("shop={}", fixture.url);
    let requeue = format!("messages requeue --consumer payment.charge --json {CONFIRMED}");
    let done = outbox(url, &requeue).await;
    let warning = "unknown consumer `payment.charge`; did you mean `payments.charge`?";
    assert_eq!(done.check(0, &[warning]).json()["done"], 0);
    for (arguments, code, nearest) in [
        (
            "messages list --event-type order_placed",
            0,
            "`OrderPlaced`?",
        ),
        ("sagas show fulfilments 1", 2, "`fulfilment`?"),
        ("status --service shpo", 2, "`shop`?"),
    ] {
        outbox(url, arguments).await.check(code, &[nearest]);
    }
    let known = outbox(url, "messages list --consumer payments.charge").await;
    assert_eq!(known.check(0, &["none"]).stderr, "");
}

#[test]
fn only_plausible_names_are_suggested() {
    let known = ["billing.invoice", "billing.refund", "mail", "@relay"];
    assert_eq!(nearest("Billing_Invo1ce", known), ["billing.invoice"]);
    assert_eq!(nearest("relay", known), ["@relay"]);
    assert_eq!(nearest("refund", known), ["billing.refund"]);
    assert!(nearest("stock", known).is_empty() && nearest("", known).is_empty());
}

async fn settle(url: &str, id: i64, answer: &str) -> Output {
    let arguments = format!("calls settle {id} {CONFIRMED} --happened");
    run(url, &Vec::from_iter(arguments.split(' ').chain([answer]))).await
}

#[tokio::test]
async fn an_answer_is_read_from_an_argument_a_file_or_the_standard_input() {
    let fixture = outbox_tests::sqlite().await;
    let (url, folder) = (&fixture.url, tempfile::tempdir().unwrap());
    let json = "{\r\n \"name\": \"Zoë\"\r\n}";
    let (saved, file) = (format!("{json}\r\n"), folder.path().join("my answer.json"));
    std::fs::write(&file, &saved).unwrap();
    for answer in [json, &format!("@{}", file.display())] {
        let id = add_call(&fixture, None).await;
        settle(url, id, answer).await.check(0, &["Done"]);
    }
    let id = add_call(&fixture, None).await;
    let piped = format!("calls settle {id} --happened - {CONFIRMED}");
    outbox_with_input(url, &piped, &saved)
        .await
        .check(0, &["Done"]);
    assert_eq!(
        fixture.texts("SELECT answer FROM inbox_call").await,
        [json; 3]
    );
}

#[tokio::test]
async fn an_unreadable_answer_is_refused_with_its_cause_and_is_not_printed() {
    let fixture = outbox_tests::sqlite().await;
    let (id, folder) = (add_call(&fixture, None).await, tempfile::tempdir().unwrap());
    let refuse = async |answer: &str, parts: &[&str]| {
        let refused = settle(&fixture.url, id, answer).await;
        refused.check(2, parts);
        assert!(!refused.stderr.contains("secret") && refused.stdout.is_empty());
    };
    let refuse_file = async |path: &Path, cause: &str| {
        let path = path.to_str().unwrap();
        refuse(&format!("@{path}"), &[&format!("`{path}`"), cause]).await;
    };
    let file = folder.path().join("answer.json");
    refuse_file(&file, "No such file").await;
    refuse_file(folder.path(), "Is a directory").await;

    let utf_16 = |text: &str| Vec::from_iter(text.encode_utf16().flat_map(u16::to_le_bytes));
    let large = format!("\"secret {}\"", "é".repeat(8 << 20));
    for (bytes, cause) in [
        (large.into_bytes(), "larger than 16 MiB"),
        (utf_16("\u{feff}\"secret\""), "valid UTF-8"),
        (utf_16("\"secret\""), "must be JSON in UTF-8"),
        (b"\"secret Zo\xeb\"".to_vec(), "valid UTF-8"),
        ("\u{feff}\"secret\"".into(), "byte order mark"),
        ("{\n\"card\": secret}".into(), "at line 2 column 9"),
        (Vec::new(), "EOF while parsing"),
    ] {
        std::fs::write(&file, bytes).unwrap();
        refuse_file(&file, cause).await;
    }
    refuse("{card: secret}", &["must be JSON", "at line 1 column 2"]).await;
    let states = fixture.texts("SELECT state FROM inbox_call").await;
    assert_eq!(states, ["unknown"]);
}
