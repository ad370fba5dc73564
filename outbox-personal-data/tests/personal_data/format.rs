//! The text form, and the values that can be encrypted.

use std::collections::{BTreeMap, HashSet};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use fastrand::Rng;
use outbox_personal_data::{FormatError, Personal, PersonalDataError, test_keys};
use outbox_runtime::{Classify, FailureKind};
use outbox_test_support::rng;
use serde_json::json;
use sqlx::Sqlite;

use crate::{KeyDatabase, printed, read, text_of};

fn parse(text: &str) -> Result<Personal<String>, FormatError> {
    text.parse()
}

fn valid_text(rng: &mut Rng) -> String {
    let mut bytes = vec![0; 16 + 24 + 64 * rng.usize(1..4) + 16];
    rng.fill(&mut bytes);
    let (id, body) = bytes.split_at(16);
    format!("pd1.{}.{}", hex::encode(id), URL_SAFE_NO_PAD.encode(body))
}

/// Replaces, inserts or removes characters, or cuts the text off. Half of the changes are in the header.
fn change(rng: &mut Rng, text: &str) -> String {
    let mut text: Vec<char> = text.chars().collect();
    let end = if rng.bool() { 38 } else { text.len() };
    let at = rng.usize(..end);
    let other = rng.choice("pd12.AaFfgZ09-_+/= \n\0é🙂".chars().collect::<Vec<_>>());
    match rng.u8(..4) {
        0 => text[at] = other.unwrap(),
        1 => text.insert(at + 1, other.unwrap()),
        2 => drop(text.remove(at)),
        _ => text.truncate(at),
    }
    text.into_iter().collect()
}

/// The book's grammar, without the parser's code.
fn is_valid(text: &str) -> bool {
    const DIGITS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let ["pd1", id, body] = text.split('.').collect::<Vec<_>>()[..] else {
        return false;
    };
    let digits: Option<Vec<_>> = body.chars().map(|one| DIGITS.find(one)).collect();
    let (bytes, spare_bits) = (body.len() * 6 / 8, body.len() * 6 % 8);
    id.len() == 32
        && id.chars().all(|one| "0123456789abcdef".contains(one))
        && (bytes > 40 && bytes % 64 == 40 && spare_bits < 6)
        && digits.is_some_and(|digits| digits[digits.len() - 1] % (1 << spare_bits) == 0)
}

#[test]
fn the_parser_accepts_exactly_the_documented_form_and_writes_it_back() {
    let (mut rng, mut accepted) = (rng(), 0);
    for _ in 0..1_000 {
        let valid = valid_text(&mut rng);
        assert_eq!(text_of(&parse(&valid).unwrap()), valid);
        let changed = change(&mut rng, &valid);
        assert_eq!(parse(&changed).is_ok(), is_valid(&changed), "{changed:?}");
        if let Ok(value) = parse(&changed) {
            assert_eq!(text_of(&value), changed);
            accepted += 1;
        }
    }
    assert!((25..500).contains(&accepted), "{accepted}");
}

#[test]
fn each_invalid_text_names_its_cause() {
    let valid = valid_text(&mut rng());
    let too_long = URL_SAFE_NO_PAD.encode(vec![0; 40 + (1 << 20) + 64]);
    for (text, expected) in [
        (String::new(), FormatError::NotEncrypted),
        ("ada@example.com".to_owned(), FormatError::NotEncrypted),
        (valid.replace("pd1.", "pd2."), FormatError::UnknownVersion),
        (valid.replace("pd1.", "pd1.0"), FormatError::InvalidKeyId),
        (format!("{valid}\r\n"), FormatError::InvalidCiphertext),
        (valid[..100].to_owned(), FormatError::InvalidCiphertext),
        (
            valid[..37].to_owned() + &too_long,
            FormatError::InvalidCiphertext,
        ),
    ] {
        assert_eq!(parse(&text), Err(expected));
    }
}

#[test]
fn a_plain_value_in_place_of_an_encrypted_one_is_not_quoted() {
    for json in [r#""4915112345""#, "4915112345", r#"["4915112345"]"#] {
        let error = serde_json::from_str::<Personal<u64>>(json).unwrap_err();
        assert!(error.to_string().contains("Personal::legacy"), "{error}");
        assert!(!printed(&error).contains("4915112345"), "{error}");
    }
}

#[tokio::test]
async fn no_changed_value_is_decrypted_or_counts_as_erased() {
    let database = KeyDatabase::<Sqlite>::new().await;
    let keys = database.keys().await;
    let text = text_of(&crate::encrypt(&keys, "c-1", "ada").await);
    // The last character has spare bits, which the parser checks.
    for at in (4..36).chain(37..text.len() - 1) {
        let mut changed = text.clone();
        changed.replace_range(at..=at, if &text[at..=at] == "0" { "1" } else { "0" });
        match keys.decrypt(&parse(&changed).unwrap()).await.unwrap_err() {
            PersonalDataError::MissingKey { .. } if at < 36 => {}
            error @ PersonalDataError::DamagedValue { .. } if at > 36 => {
                assert_eq!(error.failure_kind(), FailureKind::Permanent);
            }
            error => panic!("{at}: {error}"),
        }
    }
}

#[tokio::test]
async fn short_values_have_one_length_and_each_encryption_differs() {
    let database = KeyDatabase::<Sqlite>::new().await;
    let keys = database.keys().await;
    let (key, mut nonces) = (keys.of("c-1").await.unwrap(), HashSet::new());
    for length in (0..=63).chain([0; 20]) {
        let plain = "x".repeat(length);
        let value = key.encrypt(&plain).unwrap();
        let text = text_of(&value);
        assert_eq!(text.len(), if length <= 62 { 176 } else { 261 });
        assert!(nonces.insert(text[37..69].to_owned()));
        assert_eq!(read(&keys, &value).await, Some(plain));
    }
}

#[test]
fn a_value_that_would_be_lost_is_refused() {
    let key = test_keys!().of("c-1").unwrap();
    let with_tuple_keys = BTreeMap::from([((1, 2), "secret".to_owned())]);
    for error in [
        key.encrypt(&f64::NAN).unwrap_err(),
        key.encrypt(&with_tuple_keys).unwrap_err(),
    ] {
        assert!(matches!(error, PersonalDataError::Encode { .. }));
        assert_eq!(error.failure_kind(), FailureKind::Permanent);
    }
    let error = key.encrypt(&"x".repeat((1 << 20) - 1)).unwrap_err();
    assert_eq!(
        error.to_string(),
        "a personal value must have at most 1048576 bytes as JSON, got 1048577"
    );
}

#[tokio::test]
async fn nothing_prints_a_value() {
    let test_keys = test_keys!();
    let (keys, key) = (test_keys.subject_keys(), test_keys.of("c-1").unwrap());
    let value = key.encrypt("secret").unwrap();
    let legacy = Personal::legacy("c-1", "secret".to_owned());
    let decrypted = keys.decrypt(&value).await.unwrap();
    assert_eq!(
        format!("{value:?} {legacy:#?} {decrypted:?}"),
        "Personal(..) Personal(..) Some(Decrypted(..))"
    );
    let as_number: Personal<i64> = text_of(&value).parse().unwrap();
    let error = keys.decrypt(&as_number).await.unwrap_err();
    assert!(matches!(error, PersonalDataError::Decode { .. }));
    assert_eq!(error.failure_kind(), FailureKind::Permanent);
    assert!(!printed(&error).contains("secret"), "{error}");
}

#[test]
fn the_schema_is_a_string_with_the_schema_of_its_plaintext() {
    let schema = schemars::schema_for!(Vec<Personal<bool>>);
    let definitions = json!({ "plaintext": { "type": "boolean" } });
    assert_eq!(
        schema.get("items"),
        Some(&json!({ "type": "string", "format": "personal-data", "definitions": definitions }))
    );
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn the_largest_value_is_read_back() {
        let (keys, plain) = (test_keys!(), "x".repeat((1 << 20) - 2));
        let text = text_of(&keys.of("c-1").unwrap().encrypt(&plain).unwrap());
        let value = parse(&text).unwrap();
        assert!(read(&keys.subject_keys(), &value).await == Some(plain));
    }
}
