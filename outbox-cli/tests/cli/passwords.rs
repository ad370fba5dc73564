//! No password appears in any output.

use std::env;

use clap::Parser;
use outbox_cli::Cli;
use outbox_runtime::dead_letters::Note;
use outbox_runtime::inspect::text::{hide_passwords, quote, shorten};
use outbox_test_support::rng;
use tokio::process::Command;

use crate::command::{add_call, run};

/// Each part of a password has it.
const MARK: &str = "zq";
/// The places for a value. The command connects to none of them.
const PLACES: [&str; 14] = [
    "trace VALUE",
    "trace VALUE --json",
    "sagas show VALUE VALUE",
    "status --service VALUE",
    "messages list --consumer VALUE",
    "calls settle 1 --dry-run --happened @VALUE",
    "sequences set VALUE VALUE 1 --dry-run",
    "republish VALUE --group VALUE --dry-run --json",
    "VALUE",
    "messages show VALUE",
    "messages list --state VALUE",
    "audit --since VALUE",
    "status VALUE",
    "status --json=VALUE",
];

/// URLs and connection strings with random passwords, and a port that this test holds.
fn values(number: usize) -> (Vec<String>, std::net::TcpListener) {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let (address, mut rng) = (listener.local_addr().unwrap(), rng());
    let value = |_| {
        let mut password = ["", "12/", "7 "][rng.usize(..3)].to_owned() + MARK;
        for _ in 0..rng.usize(..5) {
            password.extend(rng.choice("@/#=% :?&,;'\"\\`é\n".chars().collect::<Vec<_>>()));
            password += MARK;
        }
        let escaped = password.replace('\\', r"\\").replace('\'', r"\'");
        match rng.usize(..8) {
            0 => format!("shop=postgres://ada:{password}@{address}/shop"),
            1 => format!("REDIS://:{password}@{address}"),
            2 => format!("amqps://ada@home:{password}@{address}/%2f?a=b"),
            3 => format!("nats://{MARK}@{address}"),
            4 => format!(
                "kafka://{address}?sasl.password={}",
                password.replace(' ', "+")
            ),
            5 => format!("mysql://ada:{password}@{address}/shop"),
            6 => format!("mariadb://ada:{password}@{address}/shop"),
            _ => format!("user=ada password = '{escaped}' dbname=shop"),
        }
    };
    ((0..number).map(value).collect(), listener)
}

#[test]
fn passwords_are_hidden_in_any_form_of_a_text() {
    for value in values(1_000).0 {
        let forms = [
            format!("unknown `{value}`; see"),
            format!("{value:?}"),
            quote(&value),
            shorten(&value, 30),
        ];
        for text in forms {
            assert!(!hide_passwords(&text).contains(MARK), "{text}");
        }
        if let Ok(note) = Note::new(&value, &format!("used {value}")) {
            assert!(!format!("{note:?}").contains(MARK), "{value}");
        }
    }
    for harmless in [
        "order:ada@example.org",
        "sip://ada@example.org",
        "http://host:8080/users/ada@example.org",
        "a=b",
    ] {
        assert_eq!(hide_passwords(harmless), harmless);
    }
    assert_eq!(
        hide_passwords("see redis://ada:a/b@c@host/0 now"),
        "see redis://ada:***@host/0 now"
    );
}

fn fill(place: &str, value: &str) -> Vec<String> {
    place
        .split(' ')
        .map(|word| word.replace("VALUE", value))
        .collect()
}

#[test]
fn the_parser_quotes_no_part_of_a_password() {
    let (values, _listener) = values(60);
    for (value, place) in values.iter().zip(PLACES[8..].iter().cycle()) {
        let whole = fill(&format!("outbox {place}"), value);
        let without_quotes = whole.join(" ").split(' ').map(str::to_owned).collect();
        for arguments in [whole, without_quotes] {
            let error = Cli::try_parse_from(&arguments).unwrap_err().to_string();
            assert!(!error.contains(MARK), "{arguments:?}: {error}");
        }
    }
}

async fn check_commands(number: usize) {
    let ((values, _listener), fixture) = (values(number), outbox_tests::sqlite().await);
    for (value, place) in values.iter().zip(PLACES.iter().cycle()) {
        let arguments = fill(place, value);
        let output = run(
            &fixture.url,
            &Vec::from_iter(arguments.iter().map(String::as_str)),
        )
        .await;
        let text = output.stdout + &output.stderr;
        assert!(
            !text.is_empty() && !text.contains(MARK),
            "{arguments:?}: {text}"
        );
    }
}

#[tokio::test]
async fn no_command_prints_a_password() {
    check_commands(10).await;
}

#[tokio::test]
async fn the_audit_stores_no_password() {
    let fixture = outbox_tests::sqlite().await;
    let id = add_call(&fixture, None).await.to_string();
    let reason = "--reason=checked with password=zq as admin";
    let settle = [
        "calls",
        "settle",
        &id,
        "--happened=1",
        "--yes",
        "--by=ada",
        reason,
    ];
    run(&fixture.url, &settle).await.check(0, &[]);
    let stored = fixture
        .texts("SELECT reason FROM outbox_operator_note")
        .await;
    assert_eq!(stored, ["checked with password=*** as admin"]);
}

/// A service's program, whose own parser prints the errors.
#[tokio::test]
#[ignore = "another test starts it as a process"]
async fn child_process() {
    #[derive(Parser)]
    enum Program {
        Outbox(Cli),
    }
    let Program::Outbox(cli) = Program::parse_from(env::args().skip_while(|word| word != "--"));
    let _ = cli.run().await;
}

#[tokio::test]
async fn a_mounted_command_prints_no_password() {
    let (values, _listener) = values(4);
    let expected = [
        ("VALUE", "unrecognized subcommand"),
        ("messages show VALUE", "invalid value"),
        ("status VALUE", "unexpected argument"),
        ("trace --json -- VALUE", "no database"),
    ];
    for (value, (place, error)) in values.iter().zip(expected) {
        let mut child = Command::new(env::current_exe().unwrap());
        child.args([
            "passwords::child_process",
            "--exact",
            "--ignored",
            "--nocapture",
            "--",
            "outbox",
        ]);
        let output = child
            .args(fill(place, value))
            .env_remove("OUTBOX_DATABASE")
            .output()
            .await;
        let text = String::from_utf8(output.unwrap().stderr).unwrap();
        assert!(text.contains(error) && !text.contains(MARK), "{text}");
    }
}

mod slow {
    #[tokio::test]
    async fn no_command_prints_a_password() {
        super::check_commands(140).await;
    }
}
