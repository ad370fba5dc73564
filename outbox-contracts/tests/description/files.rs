//! Reading and writing the file, and accepting a change.

use std::fs;

use outbox_contracts::{ContractError, Contracts, Mode};
use serde_json::{Value, json};
use tempfile::{TempDir, tempdir};

use crate::releases::{Sent, key_text};
use crate::{assert_error, dangers, shop};

fn written(release: &str) -> TempDir {
    let folder = tempdir().unwrap();
    shop(release, &folder).run(Mode::Write).unwrap();
    folder
}

fn text(folder: &TempDir) -> String {
    fs::read_to_string(folder.path().join("service.json")).unwrap()
}

fn content(folder: &TempDir) -> Value {
    serde_json::from_str(&text(folder)).unwrap()
}

#[tokio::test]
async fn a_missing_or_outdated_file_fails() {
    for folder in [tempdir().unwrap(), written("event")] {
        let result = shop("base", &folder).run(Mode::Check);
        assert!(matches!(result, Err(ContractError::Outdated(_))));
    }
}

/// Version 0.1.22 has written the file.
#[tokio::test]
async fn a_file_of_the_first_format_passes_until_it_is_written_again() {
    let (release, file) = ("first_format", include_str!("first_format.json"));
    let folder = tempdir().unwrap();
    fs::write(folder.path().join("service.json"), file).unwrap();
    shop(release, &folder).run(Mode::Check).unwrap();
    assert!(!dangers(shop("base", &folder).run(Mode::Check)).is_empty());
    shop(release, &folder).run(Mode::Write).unwrap();
    assert_eq!(text(&folder), text(&written(release)));
    assert_ne!(text(&folder), file);
}

/// Version 0.1.25 has written the file.
#[tokio::test]
async fn a_file_of_the_second_format_passes_until_it_is_written_again() {
    let file = include_str!("second_format.json");
    let folder = tempdir().unwrap();
    fs::write(folder.path().join("service.json"), file).unwrap();
    shop("done", &folder).run(Mode::Check).unwrap();
    shop("done", &folder).run(Mode::Write).unwrap();
    assert_eq!(text(&folder), text(&written("done")));
    let found = dangers(shop("done_sprint", &folder).run(Mode::Check));
    assert_eq!(found.len(), 1);
}

#[tokio::test]
async fn rust_names_and_order_are_not_in_the_file() {
    for (old, new) in [("base", "rust_names"), ("order", "order_pinned")] {
        assert_eq!(text(&written(old)), text(&written(new)));
    }
}

#[tokio::test]
async fn types_that_validate_get_a_sample() {
    let event = &content(&written("formats"))["events"]["paid"];
    let fields = json!({
        "at": "timestamp", "day": "date", "extra": "unchecked", "id": "optional uuid or null", "price": "decimal",
        "wait": "object", "wait.nanos": "u32", "wait.secs": "u64",
    });
    assert_eq!(event["versions"]["1"]["fields"], fields);
    assert!(event["key"]["example"].is_string(), "{event}");
}

#[tokio::test]
async fn an_acceptance_is_recorded_and_covers_one_change_once() {
    let folder = written("base");
    let write =
        |release, id: &str, reason| shop(release, &folder).accept(id, reason).run(Mode::Write);
    let change = dangers(shop("key_text", &folder).run(Mode::Check)).remove(0);
    assert!(
        include_str!("../../../book/src/description.md").contains(&change.to_string()),
        "{change}"
    );
    assert_error(write("key_text", &change.id, " "), "is empty");
    assert_eq!(dangers(write("key_field", &change.id, "unused")).len(), 1);
    let unwritten = shop("key_text", &folder).accept(&change.id, "unused");
    assert_error(unwritten.run(Mode::Check), "outdated");

    write("key_text", &change.id, "unused").unwrap();
    shop("key_text", &folder).run(Mode::Check).unwrap();
    assert_eq!(
        content(&folder)["accepted"],
        json!([{ "change": change.change, "reason": "unused" }])
    );

    let back = dangers(write("base", &change.id, "unused")).remove(0);
    write("base", &back.id, "reverted").unwrap();
    assert_eq!(dangers(write("key_text", &change.id, "unused")).len(), 1);
}

#[tokio::test]
async fn line_ends_are_ignored_and_a_damaged_file_is_kept() {
    let folder = written("base");
    let (valid, path) = (text(&folder), folder.path().join("service.json"));
    fs::write(&path, format!("\u{feff}{}", valid.replace('\n', "\r\n"))).unwrap();
    shop("base", &folder).run(Mode::Check).unwrap();
    for (damaged, part) in [
        (format!("<<<<<<< HEAD\n{valid}"), "merge conflict"),
        (String::new(), "is invalid"),
        (valid.replace("consumers", "consumer"), "unknown field"),
        (valid.replace("contracts/3", "contracts/4"), "upgrade"),
    ] {
        fs::write(&path, &damaged).unwrap();
        assert_error(shop("base", &folder).run(Mode::Write), part);
        assert_eq!(text(&folder), damaged);
    }
}

#[tokio::test]
async fn no_random_edit_passes_or_panics() {
    let mut rng = outbox_test_support::rng();
    for release in ["v2", "lines", "step", "order", "call", "level", "done"] {
        let folder = written(release);
        let valid = text(&folder).into_bytes();
        for _ in 0..100 {
            let mut edited = valid.clone();
            edited[rng.usize(..valid.len())] = rng.choice(*b"09.-*x{\"\xff").unwrap();
            fs::write(folder.path().join("service.json"), &edited).unwrap();
            assert_eq!(
                shop(release, &folder).run(Mode::Check).is_ok(),
                edited == valid
            );
        }
    }
}

#[tokio::test]
async fn an_empty_service_and_an_unknown_consumer_are_refused() {
    let folder = tempdir().unwrap();
    assert_error(shop("missing", &folder).run(Mode::Write), "as _;");
    let unknown = shop("base", &folder).consumer_raises::<Sent>("boot");
    assert_error(unknown.run(Mode::Write), "unknown consumer `boot`");
}

#[tokio::test]
async fn contracts_check_their_description() {
    let folder = written("base");
    let contracts =
        Contracts::of(shop("key_text", &folder)).handles_without_schema::<key_text::Paid>();
    assert_eq!(dangers(contracts.run(Mode::Write)).len(), 1);
    assert_eq!(folder.path().read_dir().unwrap().count(), 1);
}
