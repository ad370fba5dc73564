//! After an error, the program prints one clear sentence without secrets and exits with code 2.

use std::process::{Command, Stdio};

const UNREACHABLE: &str = "postgres://shop:topsecret@127.0.0.1:1/postgres";
const COMMANDS: [&[&str]; 5] = [
    &["service", "ordering"],
    &["relay"],
    &["place"],
    &["status"],
    &["reconcile", "--json"],
];

fn assert_fails(arguments: &[&str], sentence: &str) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_order-fulfilment-distributed"));
    for variable in [
        "FULFILMENT_BROKER",
        "FULFILMENT_BROKER_URL",
        "FULFILMENT_DATABASE_URL",
    ] {
        command.env_remove(variable);
    }
    let output = command
        .args(arguments)
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert_eq!(output.status.code(), Some(2), "{arguments:?}: {stderr}");
    assert!(
        stderr.contains(sentence),
        "{sentence:?} is missing in {stderr:?}"
    );
    assert!(output.stdout.is_empty(), "both a result and an error");
    for forbidden in ["topsecret", "panicked"] {
        assert!(!stderr.contains(forbidden), "{stderr}");
    }
}

#[test]
fn an_unreachable_database_is_an_error() {
    for command in COMMANDS {
        let arguments = [command, &["--database", UNREACHABLE]].concat();
        assert_fails(&arguments, "can't connect to the PostgreSQL database");
    }
}

#[test]
fn an_invalid_database_url_is_an_error() {
    for (url, sentence) in [
        (
            "mysql://shop:topsecret@localhost/shop",
            "must begin with postgres://",
        ),
        ("topsecret", "must begin with postgres://"),
        (
            "postgres://shop:topsecret@localhost:notaport/shop",
            "invalid PostgreSQL URL",
        ),
    ] {
        for command in COMMANDS {
            assert_fails(&[command, &["--database", url]].concat(), sentence);
        }
    }
}

#[test]
fn an_invalid_broker_is_an_error() {
    for command in [&["service", "payment"][..], &["relay"]] {
        assert_fails(
            &[command, &["--broker", "pigeon"]].concat(),
            "[possible values: database, nats",
        );
        for (url, sentence) in [
            ("pigeon://a:topsecret@loft", "unsupported broker URL"),
            ("topsecret", "invalid broker URL"),
            ("nats://a:topsecret@", "can't open the broker"),
            (
                "kafka://a:topsecret@host?no.such.setting=topsecret",
                "can't open the broker",
            ),
            ("amqp://a:topsecret@host:port", "can't open the broker"),
            ("redis://a:topsecret@host:port", "can't open the broker"),
        ] {
            assert_fails(&[command, &["--broker-url", url]].concat(), sentence);
        }
    }
}

#[test]
fn invalid_arguments_are_errors() {
    assert_fails(&["service", "shipping"], "[possible values: ordering");
    assert_fails(&["relay", "--lease", "0"], "from 0.3 to 3600");
    assert_fails(&["place", "--per-second", "NaN"], "from 0.01 to");
    assert_fails(
        &["place", "--orders", "no/such/orders.csv"],
        "no/such/orders.csv",
    );
    assert_fails(&[], "Usage");
}
