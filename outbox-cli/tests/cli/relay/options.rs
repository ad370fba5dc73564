//! The flags and variables reach `RelayOptions`.

use std::time::Duration;

use clap::CommandFactory;
use outbox_cli::Cli;
use outbox_runtime::backoff::Backoff;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::retry::{OnDead, RetryPolicy};
use tokio::process::Command;

use super::process::{Relay, broken_broker};
use crate::command::{command, outbox};

const fn millis(millis: u64) -> Duration {
    Duration::from_millis(millis)
}

async fn assert_options(expected: RelayOptions, configure: impl FnOnce(&mut Command)) {
    let fixture = outbox_tests::sqlite().await;
    let mut relay = command(
        &fixture.url,
        &format!("relay --broker {}", broken_broker().await),
    );
    configure(relay.env("RUST_LOG", "outbox_cli=debug"));
    let relay = Relay::start(&mut relay).await;
    let line = relay.line_with("RelayOptions").await;
    assert_eq!(
        &line[line.find("RelayOptions").unwrap()..],
        format!("{expected:?}")
    );
    relay.stop().await;
}

#[tokio::test]
async fn the_defaults_are_those_of_the_library() {
    let expected = RelayOptions::new().poll_interval(millis(10), millis(250));
    assert_options(expected, |_| {}).await;
}

#[tokio::test]
async fn each_option_has_a_flag_and_a_variable() {
    let values = [
        ("poll-interval", "2s"),
        ("rate-limit", "70"),
        ("rate-burst", "7"),
        ("batch-size", "11"),
        ("batch-bytes", "1234"),
        ("max-in-flight", "3"),
        ("max-in-flight-bytes", "2 kib\n"),
        ("max-held", "12"),
        ("max-held-bytes", "1Gi"),
        ("lease", "40s"),
        ("publish-timeout", "4s"),
        ("shutdown-deadline", "5s"),
        ("circuit-breaker", "6"),
        ("backoff-min", "7ms"),
        ("backoff-max", "8s"),
        ("retry-max-age", "9s"),
        ("retry-max-attempts", "13"),
        ("retry-permanent-attempts", "2"),
        ("on-dead", "continue"),
        ("backlog-max-events", "14"),
        ("backlog-max-age", "15s"),
        ("backlog-interval", "16s"),
    ];
    let retry = RetryPolicy::new().max_age(millis(9_000)).max_attempts(13);
    let expected = RelayOptions::new()
        .poll_interval(millis(10), millis(2_000))
        .rate_limit(70, 7)
        .batch_size(11)
        .batch_bytes(1234)
        .max_in_flight(3)
        .max_in_flight_bytes(2048)
        .max_held(12)
        .max_held_bytes(1 << 30)
        .lease(millis(40_000))
        .publish_timeout(millis(4_000))
        .shutdown_deadline(millis(5_000))
        .circuit_breaker(6)
        .backoff(Backoff::new(millis(7), millis(8_000)))
        .retry(retry.permanent_attempts(2).on_dead(OnDead::Continue))
        .backlog_ceiling(14, millis(15_000))
        .backlog_interval(millis(16_000));
    assert_options(expected.clone(), |relay| {
        relay.env("OUTBOX_RELAY_LEASE", "1h");
        relay.args(values.map(|(flag, value)| format!("--{flag}={value}")));
    })
    .await;
    let variable = |flag: &str| format!("OUTBOX_RELAY_{}", flag.to_uppercase().replace('-', "_"));
    assert_options(expected, |relay| {
        relay.envs(values.map(|(flag, value)| (variable(flag), value)));
    })
    .await;
}

#[tokio::test]
async fn invalid_options_are_explained() {
    let broker = broken_broker().await;
    for (flags, problem) in [
        ("--listen 9464", "127.0.0.1:9464"),
        ("--batch-bytes 1MB", "such as 64MiB"),
        ("--batch-bytes 99999999999999GiB", "such as 64MiB"),
        ("--backoff-min 0s", "must be above zero"),
        ("--backoff-min 11s", "at most `--backoff-max` (10s)"),
        ("--rate-burst 5", "--rate-limit"),
        ("--retry-max-attempts 0", "zero"),
        (
            "--batch-size 20 --max-held 10",
            "`max_held` must be at least",
        ),
    ] {
        let output = outbox("", &format!("relay --broker {broker} {flags}")).await;
        output.check(2, &[problem]);
    }
}

#[test]
fn the_book_lists_each_flag() {
    let page = include_str!("../../../../book/src/reference/relay.md");
    let cli = Cli::command();
    let flags = cli.find_subcommand("relay").unwrap().get_arguments();
    for flag in flags.filter(|flag| flag.get_help_heading() != Some("Broker")) {
        let flag = flag.get_long().unwrap();
        assert!(page.contains(&format!("`--{flag}`")), "{flag}");
    }
}
