//! Runs the command.

use std::process::Stdio;

use outbox_tests::{Fixture, TestDatabase};
use serde_json::Value;
use tokio::io::AsyncWriteExt;
use tokio::process::Command;

/// The arguments of a confirmed change.
pub const CONFIRMED: &str = "--yes --by ada --reason ticket-17";

#[derive(Debug)]
pub struct Output {
    pub code: i32,
    pub stdout: String,
    pub stderr: String,
}

/// Spaces separate the databases, and the arguments.
pub fn command(databases: &str, args: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_outbox"));
    command
        .env_clear()
        .env("OUTBOX_DATABASE", databases)
        .args(args.split_whitespace())
        .kill_on_drop(true);
    command
}

pub async fn outbox(databases: &str, args: &str) -> Output {
    outbox_with_input(databases, args, "").await
}

pub async fn outbox_with_input(databases: &str, args: &str, input: &str) -> Output {
    finish(&mut command(databases, args), input).await
}

/// Like [`outbox`], for arguments with spaces.
pub async fn run(databases: &str, args: &[&str]) -> Output {
    finish(command(databases, "").args(args), "").await
}

async fn finish(command: &mut Command, input: &str) -> Output {
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    child
        .stdin
        .take()
        .unwrap()
        .write_all(input.as_bytes())
        .await
        .unwrap();
    let output = child.wait_with_output().await.unwrap();
    Output {
        code: output.status.code().unwrap(),
        stdout: String::from_utf8(output.stdout).unwrap(),
        stderr: String::from_utf8(output.stderr).unwrap(),
    }
}

impl Output {
    /// Checks the exit code, and that the output has all `parts`.
    #[track_caller]
    pub fn check(&self, code: i32, parts: &[&str]) -> &Self {
        let text = format!("{}{}", self.stderr, self.stdout);
        assert_eq!(self.code, code, "{text}");
        assert!(
            !text.contains(|c: char| c.is_control() && c != '\n'),
            "{text:?}"
        );
        for part in parts {
            assert!(text.contains(part), "no {part:?} in:\n{text}");
        }
        self
    }

    #[track_caller]
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).unwrap_or_else(|error| panic!("{error}: {self:?}"))
    }
}

#[track_caller]
pub fn assert_fields(value: &Value, fields: &str) {
    let mut names: Vec<_> = value.as_object().unwrap().keys().cloned().collect();
    names.sort();
    assert_eq!(names.join(" "), fields);
}

pub fn with_parameter(url: &str, parameter: &str) -> String {
    let separator = if url.contains('?') { '&' } else { '?' };
    format!("{url}{separator}{parameter}")
}

/// Adds a call `card.charge`, which is unknown without an answer. Returns its id.
pub async fn add_call<DB: TestDatabase>(fixture: &Fixture<DB>, answer: Option<&str>) -> i64 {
    let (now, uuid) = match DB::NAME {
        "SQLite" => ("0", "randomblob(16)"),
        _ => ("now()", "gen_random_uuid()"),
    };
    let values = answer.map_or("'unknown', NULL".to_owned(), |json| {
        format!("'answered', '{json}'")
    });
    let insert = format!(
        "INSERT INTO inbox_call (name, consumer, idempotency_key, message_id, event_type, call_key, first_sent_at, state, answer)
         VALUES ('card.charge', 'pay', 'order-' || (SELECT count(*) FROM inbox_call AS earlier), {uuid}, 'E', {uuid}, {now}, {values})"
    );
    fixture.run_sql(&insert).await;
    fixture.number("SELECT max(id) FROM inbox_call").await
}
