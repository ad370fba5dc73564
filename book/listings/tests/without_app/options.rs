//! The page of all options has the defaults and ranges of the code.

use std::fmt::Debug;
use std::time::Duration;

use outbox_runtime::broker::BrokerOptions;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::retention::Retention;
use outbox_runtime::retry::RetryPolicy;

const PAGE: &str = include_str!("../../../src/options.md");

/// The rows of a section's table, as cells.
fn rows(section: &str) -> Vec<Vec<&'static str>> {
    let heading = format!("\n## `{section}`\n");
    let (_, text) = PAGE.split_once(&heading).expect("the section");
    let text = text.split("\n## ").next().unwrap_or_default();
    let rows = text.lines().filter(|line| line.starts_with("| `"));
    rows.map(|row| row.trim_matches('|').split('|').collect())
        .collect()
}

/// Whether the first cell of a row has the name of an option.
fn has_name(row: &[&str], option: &str) -> bool {
    row[0].contains(&format!("`{option}`"))
}

/// The numbers in a text, with their units: `10,000`, `15 s` or `64 MiB`.
fn numbers(text: &str) -> Vec<u128> {
    let text = text.replace(',', "");
    let mut numbers = Vec::new();
    let mut rest = text.as_str();
    while let Some(start) = rest.find(|c: char| c.is_ascii_digit()) {
        let digits = &rest[start..];
        let end = digits.find(|c: char| !c.is_ascii_digit());
        let (digits, after) = digits.split_at(end.unwrap_or(digits.len()));
        let mut words = after.trim_start().split(|c: char| !c.is_alphabetic());
        let factor = match words.next().unwrap_or_default() {
            "KiB" => 1 << 10,
            "MiB" => 1 << 20,
            // Durations are in nanoseconds.
            "ms" => 1_000_000,
            "s" => 1_000_000_000,
            "min" => 60 * 1_000_000_000,
            "h" => 3_600 * 1_000_000_000,
            "day" => 86_400 * 1_000_000_000,
            _ => 1,
        };
        numbers.push(digits.parse::<u128>().expect("a number") * factor);
        rest = after;
    }
    numbers
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// The value of a field in the output of `{:#?}`.
fn value_of(code: &str, field: &str) -> String {
    let start = format!("{field}: ");
    let mut lines = code
        .lines()
        .skip_while(|line| !line.trim_start().starts_with(&start));
    let first = lines.next().unwrap_or_else(|| panic!("no field {field}"));
    let nested = lines.take_while(|line| indent(line) > indent(first));
    nested.fold(first.to_owned(), |value, line| value + "\n" + line)
}

fn check_defaults(section: &str, defaults: &impl Debug) {
    let code = format!("{defaults:#?}")
        .replace(",\n    poll_max:", "")
        .replace(" wal:", " wake_from_wal:")
        .replace("poll_min", "poll_interval")
        .replace("shares_commits", "without_shared_commits")
        .replace("failed_calls", "circuit_breaker")
        .replace("retry_by_event", "retry_event");
    let rows = rows(section);
    for row in &rows {
        let expected = numbers(row[1]);
        if expected.is_empty() {
            continue; // described in words
        }
        let option = row[0].trim_matches([' ', '`']);
        let default = numbers(&value_of(&code, option));
        assert_eq!(default, expected, "default of {section}::{option}");
    }
    let fields = code.lines().filter_map(|line| line.strip_prefix("    "));
    for field in fields.filter(|field| field.starts_with(char::is_alphabetic)) {
        let option = field.split(':').next().unwrap_or_default();
        // The field `pass` has options of its own, only tests can set the next three, and the last four record
        // whether a default applies.
        let hidden = [
            "pass",
            "timers",
            "has_test_broker",
            "batches_all",
            "has_default_batch_size",
            "is_prefetch_set",
            "keeps_contents",
            "has_long_delays",
        ];
        let is_listed = hidden.contains(&option) || rows.iter().any(|row| has_name(row, option));
        assert!(is_listed, "{section}::{option} is not on the page");
    }
}

/// `error` names invalid options: "`batch_size` must be at least 1, got 0; ..".
fn check_ranges(section: &str, error: &str) {
    let rows = rows(section);
    for row in &rows {
        let option = row[0].trim_matches([' ', '`']);
        let messages = error.split("; ").filter(|message| {
            [format!("`{option}`"), format!("`{option}.")]
                .iter()
                .any(|name| message.contains(name))
        });
        let ranges = messages.flat_map(|message| {
            let (range, _) = message.split_once(", got").expect("the value");
            numbers(range)
        });
        let range: Vec<_> = ranges.collect();
        if !range.is_empty() {
            assert_eq!(range, numbers(row[2]), "range of {section}::{option}");
        }
    }
}

#[test]
fn the_page_has_the_defaults_of_the_code() {
    check_defaults("RelayOptions", &RelayOptions::default());
    check_defaults("ConsumerOptions", &ConsumerOptions::default());
    check_defaults("RetryPolicy", &RetryPolicy::new());
    check_defaults("Retention", &Retention::new());
    check_defaults("BrokerOptions", &BrokerOptions::new());
}

#[test]
fn the_page_has_the_ranges_of_the_code() {
    let relay = RelayOptions::default()
        .batch_size(0)
        .max_in_flight(0)
        .batch_bytes(0)
        .max_in_flight_bytes(0)
        .max_held_bytes(0)
        .rate_limit(0, 0)
        .circuit_breaker(0)
        .lease(Duration::ZERO)
        .backlog_interval(Duration::ZERO);
    check_ranges("RelayOptions", &relay.check().unwrap_err().to_string());
    let consumer = ConsumerOptions::new()
        .concurrency(0)
        .batch_size(0)
        .prefetch(0)
        .prefetch_bytes(0)
        .poll_interval(Duration::ZERO)
        .max_timeout_delay(Duration::MAX)
        .lease(Duration::ZERO)
        .broker_timeout(Duration::ZERO);
    let error = consumer.check().unwrap_err().to_string();
    check_ranges("ConsumerOptions", &error);
    let retention = Retention::new().chunk(0);
    check_ranges("Retention", &retention.check().unwrap_err().to_string());
    let broker = BrokerOptions::new()
        .prefetch(0)
        .confirm_within(Duration::ZERO);
    let error = outbox_runtime::broker::open("in-process://", broker)
        .err()
        .unwrap();
    check_ranges("BrokerOptions", &error.to_string());
}
