//! Master keys as people save them.

use std::fs;

use base64::Engine;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use outbox_personal_data::MasterKeys;
use outbox_test_support::rng;

use crate::{NEW, OLD, masters, printed};

fn ids(keys: &MasterKeys) -> Vec<String> {
    keys.ids().map(str::to_owned).collect()
}

#[test]
fn each_spelling_gives_the_same_key() {
    let mut rng = rng();
    for _ in 0..50 {
        let mut key = [0; 32];
        rng.fill(&mut key);
        let expected = ids(&masters(&[&hex::encode(key)]));
        for text in [
            hex::encode_upper(key),
            STANDARD.encode(key),
            URL_SAFE_NO_PAD.encode(key),
        ] {
            for (before, after) in [
                ("", "\n"),
                ("", "\r\n"),
                ("\"", "\"\r\n"),
                (" '", "' "),
                ("“", "”"),
                ("\u{feff}", ",\n\n"),
                ("\u{feff}# since March\r\n", ""),
                ("", " # since March"),
            ] {
                let saved = format!("{before}{text}{after}");
                let keys = MasterKeys::parse(&saved).expect(&saved);
                assert_eq!(ids(&keys), expected, "{saved:?}");
            }
        }
    }
}

#[test]
fn several_keys_keep_their_order() {
    let expected = [ids(&masters(&[NEW])), ids(&masters(&[OLD]))].concat();
    for text in [
        format!("\"{NEW}, {OLD}\""),
        format!("{NEW}\r\n{OLD}\r\n"),
        format!("'{NEW}','{OLD}'"),
    ] {
        let keys = MasterKeys::parse(&text).unwrap();
        assert_eq!(ids(&keys), expected);
        assert_eq!(
            format!("{keys:?}"),
            format!("MasterKeys {{ ids: {expected:?} }}")
        );
    }
}

#[test]
fn an_error_names_the_cause_and_no_part_of_the_key() {
    let bytes = hex::decode(OLD).unwrap();
    let base64 = STANDARD.encode(&bytes);
    for (text, cause) in [
        (" \r\n".to_owned(), "contains no key"),
        ("\"\"".to_owned(), "contains no key"),
        (OLD[..32].to_owned(), "must have 64 hex digits, got 32"),
        (OLD[..43].to_owned(), "must have 64 hex digits, got 43"),
        (STANDARD.encode(&bytes[..16]), "must have 32 bytes, got 16"),
        (format!("{NEW},{base64}!"), "number 2 has text before a `=`"),
        (format!("KEY={base64}"), "without a name"),
        (format!("{OLD}\\n"), "neither base64 nor hex"),
        (STANDARD.encode(format!("{base64}\n")), "encoded twice"),
        (format!("{OLD},{base64}"), "number 2 repeats an earlier one"),
        ("0".repeat(64), "not random"),
        (STANDARD.encode("change-me-".repeat(3) + "12"), "not random"),
        (OLD.repeat(300), "more than 16 KiB"),
    ] {
        let error = printed(&MasterKeys::parse(&text).unwrap_err());
        assert!(error.contains(cause), "{cause}: {error}");
        for secret in [&OLD[..8], &NEW[..8], &base64[..8]] {
            assert!(!error.contains(secret), "{error}");
        }
    }
}

#[test]
fn a_file_is_read_or_its_encoding_is_named() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("master.key");
    let error = || printed(&MasterKeys::from_file(&path).unwrap_err());
    assert!(error().contains("master.key"), "{}", error());

    fs::write(&path, format!("\u{feff}{OLD}\r\n")).unwrap();
    let keys = MasterKeys::from_file(&path).unwrap();
    assert_eq!(ids(&keys), ids(&masters(&[OLD])));

    let text = format!("\u{feff}{OLD}");
    let utf_16 = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (bytes, cause) in [
        (utf_16, "is UTF-16"),
        (hex::decode(OLD).unwrap(), "is binary"),
        (vec![b' '; 100_000], "more than 16 KiB"),
    ] {
        fs::write(&path, bytes).unwrap();
        assert!(error().contains(cause), "{}", error());
    }
}

#[test]
fn a_key_in_place_of_a_name_is_not_shown() {
    let error = MasterKeys::from_env("NO_SUCH_MASTER_KEYS").unwrap_err();
    assert!(printed(&error).contains("\"NO_SUCH_MASTER_KEYS\" is not set"));
    // Cargo sets it for tests.
    let error = MasterKeys::from_env("CARGO_PKG_NAME").unwrap_err();
    assert!(printed(&error).contains("master key number 1"), "{error}");

    let base64 = STANDARD.encode(hex::decode(OLD).unwrap());
    for key in [OLD, &base64] {
        for name in [format!("{key}\n"), format!("KEYS={key}")] {
            let errors = [MasterKeys::from_env(&name), MasterKeys::from_file(&name)];
            for error in errors.map(|result| printed(&result.unwrap_err())) {
                assert!(error.contains("the name is a key"), "{error}");
                assert!(!error.contains(&key[..8]), "{error}");
            }
        }
    }
}
