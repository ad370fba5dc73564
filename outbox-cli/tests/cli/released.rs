//! Scripts for the released command keep working, and it upgrades released databases.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::Write;

use outbox_tests::{Fixture, Release, TestDatabase};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use serde_json::Value;
use sqlx::{Postgres, Sqlite};

use crate::command::{command, outbox};

/// Each line has a format, a command, a colon, and paths in the JSON that version 0.1.28 prints for that database.
const FIELDS: &str = include_str!("../../../tests/released/8b12360b/command-fields.txt");

/// Adds the paths of a value and of all values in it.
fn add_paths(value: &Value, path: &str, paths: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                add_paths(value, &format!("{path}.{name}"), paths);
            }
        }
        Value::Array(values) => {
            for value in values {
                add_paths(value, &format!("{path}[]"), paths);
            }
        }
        _ => {}
    }
    paths.insert(path.to_owned());
}

#[tokio::test]
async fn all_released_json_fields_exist() {
    for (format, release) in [
        ("2 ", Release::FORMAT_2),
        ("3 ", Release::FORMAT_3),
        ("4 ", Release::FORMAT_4),
        ("5 ", Release::FORMAT_5),
        ("6 ", Release::FORMAT_6),
        ("7 ", Release::FORMAT_7),
    ] {
        let fixture = release.restore().await;
        outbox(&fixture.url, "migrate").await.check(0, &[]);
        assert_fields(&fixture, format).await;
    }
}

async fn assert_fields(fixture: &Fixture<Sqlite>, format: &str) {
    let lines = FIELDS.lines().filter_map(|line| line.strip_prefix(format));
    for (arguments, fields) in lines.map(|line| line.split_once(": ").unwrap()) {
        let output = outbox(
            &format!("shop={}", fixture.url),
            &format!("{arguments} --json"),
        )
        .await;
        let mut paths = BTreeSet::new();
        add_paths(&output.json(), "", &mut paths);
        for field in fields.split(' ') {
            assert!(
                paths.contains(field),
                "{arguments} lacks {field}: {output:?}"
            );
        }
    }
}

/// Runs the command with a terminal as its input. Returns the exit code and the standard error.
async fn on_terminal<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    arguments: &str,
    typed: &str,
) -> (i32, String) {
    let keyboard = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY | OpenptFlags::CLOEXEC).unwrap();
    grantpt(&keyboard)
        .and_then(|()| unlockpt(&keyboard))
        .unwrap();
    let terminal = File::open(ptsname(&keyboard, []).unwrap().to_str().unwrap()).unwrap();
    let mut keyboard = File::from(keyboard);
    keyboard.write_all(typed.as_bytes()).unwrap();
    let output = command(&fixture.url, arguments)
        .stdin(terminal)
        .output()
        .await
        .unwrap();
    (
        output.status.code().unwrap(),
        String::from_utf8(output.stderr).unwrap(),
    )
}

async fn migrate_asks_only_on_a_terminal<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    outbox(&fixture.url, "status")
        .await
        .check(2, &["at migration 7", "outbox migrate"]);
    let (code, text) = on_terminal(&fixture, "migrate", "n\n").await;
    assert!(
        code == 2 && text.contains("would apply migration 8"),
        "{text}"
    );
    fixture.outbox.check_migrations().await.unwrap_err();
    assert_eq!(on_terminal(&fixture, "migrate", "y\n").await.0, 0);
    outbox(&fixture.url, "messages causes")
        .await
        .check(0, &["account 17 is closed"]);
    assert_eq!(
        on_terminal(&fixture, "migrate", "").await,
        (0, String::new())
    );

    let fixture = Release::FORMAT_1.restore::<DB>().await;
    assert_eq!(
        on_terminal(&fixture, "migrate --yes", "").await,
        (0, String::new())
    );
    fixture.outbox.check_migrations().await.unwrap();
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    outbox(&fixture.url, "migrate")
        .await
        .check(0, &["Applied migration 8"]);

    let fixture = Release::FORMAT_1.restore::<DB>().await;
    fixture
        .run_sql(&outbox(&fixture.url, "migrate --plan").await.stdout)
        .await;
    assert_eq!(
        fixture.number("SELECT count(*) FROM outbox_parked").await,
        13
    );
}

#[tokio::test]
async fn migrate_asks_only_on_a_terminal_on_sqlite() {
    migrate_asks_only_on_a_terminal::<Sqlite>().await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn migrate_asks_only_on_a_terminal_on_postgres() {
    migrate_asks_only_on_a_terminal::<Postgres>().await;
}
