//! The output on a terminal of 80 columns, and commands that are copied from it.

use std::fs::File;
use std::io::Read;
use std::path::Path;
use std::process::Stdio;

use outbox_runtime::inspect::text::{self, is_invisible, quote, shorten, visible};
use outbox_test_support::rng;
use outbox_tests::Release;
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use sqlx::Sqlite;
use tokio::process::Command;

use crate::command::{command, outbox, run};

/// Returns the standard output. The terminal reports no size, so it has 80 columns.
async fn on_terminal(databases: &str, arguments: &str) -> String {
    let screen = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC).unwrap();
    grantpt(&screen).and_then(|()| unlockpt(&screen)).unwrap();
    let name = ptsname(&screen, []).unwrap();
    let terminal = File::options()
        .write(true)
        .open(name.to_str().unwrap())
        .unwrap();
    let mut child = command(databases, arguments)
        .stdout(terminal)
        .stderr(Stdio::null())
        .spawn()
        .unwrap();
    let read = tokio::task::spawn_blocking(|| {
        let mut bytes = Vec::new();
        // It ends with an error when the command has closed the terminal.
        let _ = File::from(screen).read_to_end(&mut bytes);
        String::from_utf8(bytes).unwrap().replace("\r\n", "\n")
    });
    let text = read.await.unwrap();
    child.wait().await.unwrap();
    assert!(!text.is_empty(), "{arguments}");
    for line in text.lines() {
        assert!(!line.contains(is_invisible), "{arguments}:\n{text}");
    }
    text
}

async fn shell(databases: &str, script: &str) -> String {
    let folder = Path::new(env!("CARGO_BIN_EXE_outbox")).parent().unwrap();
    let script = format!("PATH={}\n{script}", quote(folder.to_str().unwrap()));
    let mut bash = Command::new("bash");
    let output = bash
        .args(["-c", &script])
        .env("OUTBOX_DATABASE", databases)
        .output()
        .await
        .unwrap();
    assert!(output.stderr.is_empty(), "{script}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

fn ids(number: usize) -> Vec<String> {
    let (mut rng, characters) = (
        rng(),
        Vec::from_iter("-a1 '\"\\$`!*~=#é\n\t\u{1b}\u{200b}\u{202e}\u{2028}\u{e0041}".chars()),
    );
    let id = |_| {
        (0..rng.usize(..12))
            .map(|_| characters[rng.usize(..characters.len())])
            .collect()
    };
    (0..number).map(id).collect()
}

#[tokio::test]
async fn a_shell_and_a_json_parser_read_back_any_id() {
    let ids = ids(500);
    let words = Vec::from_iter(ids.iter().map(|id| quote(id))).join(" ");
    assert!(!words.contains(is_invisible));
    let printed = shell("", &format!(r"printf '%s\0' {words}")).await;
    assert_eq!(Vec::from_iter(printed.split_terminator('\0')), ids);
    let json = serde_json::to_string(&ids).unwrap();
    assert!(!visible(&json).contains(is_invisible));
    assert_eq!(
        serde_json::from_str::<Vec<String>>(&visible(&json)).unwrap(),
        ids
    );
}

#[test]
fn a_shortened_error_keeps_its_root_cause() {
    let error = "can't charge order 17: the request failed: the certificate has expired";
    assert_eq!(shorten(error, 33), "can't…the certificate has expired");
    for limit in 0..80 {
        assert_eq!(
            shorten(error, limit).chars().count(),
            limit.min(error.len())
        );
    }
}

#[tokio::test]
async fn suggested_commands_work_for_any_id() {
    let fixture = outbox_tests::sqlite().await;
    let id = format!("-d it's `a`\n\u{200b}{}", "long \u{202e}".repeat(12));
    let literal = id.replace('\'', "''");
    let rows = format!(
        "INSERT INTO inbox_group (consumer_group) VALUES ('shop');
        INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version, registered_at)
        VALUES ('-bill', '{literal}', 1, 1, 0);
        INSERT INTO outbox_message (event_type, payload) VALUES ('{literal}', '1');
        UPDATE outbox_shard SET position = 1"
    );
    fixture.run_sql(&rows).await;
    let databases = &format!("-shop={}", fixture.url);
    let screen = on_terminal(databases, "reconcile --grace 0s").await;
    let copied = &screen[screen.find("outbox republish").unwrap()..];
    assert!(
        shell(databases, copied)
            .await
            .contains("would republish 1 event")
    );

    let status = outbox(databases, "status --json").await.json();
    let remedy = status["databases"][0]["findings"][0]["remedy"]
        .as_str()
        .unwrap();
    assert!(shell(databases, remedy).await.contains("-bill"));
    let options = text::option("--service", "-shop");
    let show = text::command("sagas show", &["trip", &id], &options) + " 2>&1";
    assert!(
        shell(databases, &show)
            .await
            .contains("unknown saga trip \"-d it")
    );
}

#[tokio::test]
async fn errors_and_prompts_escape_invisible_characters() {
    let fixture = outbox_tests::sqlite().await;
    let mut purge = vec![
        "purge",
        "--older-than=1d",
        "--reason=old",
        "--by",
        "a\u{202e}da",
    ];
    run(&fixture.url, &purge)
        .await
        .check(2, &[r"Continue as a\u202eda?"]);
    purge.push("\u{200b}\n\u{1b}[2J");
    run(&fixture.url, &purge)
        .await
        .check(2, &[r"'\u200b\u000a\u001b[2J'"]);
}

#[tokio::test]
async fn a_terminal_gets_the_same_values_as_a_pipe() {
    let fixture = Release::FORMAT_2.restore::<Sqlite>().await;
    fixture.outbox.migrate().await.unwrap();
    let url = &format!("a-service-with-a-long-name={}", fixture.url);
    for arguments in ["status", "messages causes", "calls list", "status --help"] {
        let (screen, piped) = (
            on_terminal(url, arguments).await,
            outbox(url, arguments).await.stdout,
        );
        for word in piped
            .split_whitespace()
            .filter(|word| word.contains(char::is_lowercase))
        {
            assert!(screen.contains(word), "no {word} in:\n{screen}");
        }
    }
}

#[tokio::test]
async fn the_columns_that_do_not_fit_a_terminal_appear_below_their_row() {
    let fixture = Release::FORMAT_2.restore::<Sqlite>().await;
    fixture.outbox.migrate().await.unwrap();
    let url = &format!("a-service-with-a-long-name={}", fixture.url);
    let header = |text: &str| {
        let is_header = |line: &&str| !line.is_empty() && !line.contains(char::is_lowercase);
        text.lines().find(is_header).unwrap().to_owned()
    };
    let screen = on_terminal(url, "calls list").await;
    let (shown, whole) = (
        header(&screen),
        header(&outbox(url, "calls list").await.stdout),
    );
    assert!(shown.len() <= 80 && whole.len() > 80, "{screen}");
    let moved = whole.strip_prefix(&shown).unwrap().to_lowercase();
    let mut moved = moved.split("  ").map(str::trim);
    assert!(
        moved.any(|name| screen.contains(&format!("\n  {name}:"))),
        "{screen}"
    );
}
