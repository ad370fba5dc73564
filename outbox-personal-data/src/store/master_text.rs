//! Reads master keys as people save them. No error contains a part of the text.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};
use zeroize::Zeroizing;

use crate::cipher::{KEY_BYTES, Secret};

pub(super) fn as_text(bytes: &[u8]) -> Result<&str, &'static str> {
    match (bytes, str::from_utf8(bytes)) {
        ([0xff, 0xfe, ..] | [0xfe, 0xff, ..], _) => Err("is UTF-16; save it as UTF-8"),
        (_, Ok(text)) => Ok(text),
        (_, Err(_)) => Err("is binary; encode it as base64 or hex"),
    }
}

/// Splits a text into its keys.
pub(super) fn entries(text: &str) -> impl Iterator<Item = &str> {
    let is_blank = |one: char| one.is_whitespace() || one == '\u{feff}';
    let is_separator = move |one: char| is_blank(one) || ",\"'“”‘’".contains(one);
    text.split(['\n', '\r'])
        .map(|line| line.split_once('#').map_or(line, |(keys, _comment)| keys))
        .flat_map(move |line| line.split(is_separator))
        .filter(|entry| !entry.is_empty())
}

pub(super) fn decode(entry: &str) -> Result<Secret, String> {
    let digits = entry.trim_end_matches('=');
    let mut bytes = Zeroizing::new(Vec::with_capacity(entry.len()));
    // Hex is also valid base64, so a truncated hex key must not be read as that.
    if entry.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        bytes.resize(KEY_BYTES, 0);
        hex::decode_to_slice(entry, &mut bytes)
            .map_err(|_| format!("must have 64 hex digits, got {}", entry.len()))?;
    } else if digits.contains('=') || digits.is_empty() {
        return Err("has text before a `=`; write only the key, without a name".to_owned());
    } else {
        let engine = match digits.contains(['-', '_']) {
            true => URL_SAFE_NO_PAD,
            false => STANDARD_NO_PAD,
        };
        engine.decode_vec(digits, &mut bytes).map_err(|_| {
            "is neither base64 nor hex; check for missing or added characters".to_owned()
        })?;
    }
    match <&[u8; KEY_BYTES]>::try_from(bytes.as_slice()) {
        Ok(key) if key.is_ascii() || key.iter().all(|byte| Some(byte) == key.first()) => {
            Err("is text or one repeated byte, and not random".to_owned())
        }
        Ok(key) => Ok(Secret::new(key)),
        Err(_) if bytes.len() > KEY_BYTES && bytes.is_ascii() => {
            Err("is encoded twice; decode it from base64 once".to_owned())
        }
        Err(_) => Err(format!("must have 32 bytes, got {}", bytes.len())),
    }
}

/// Quotes the name of a variable or a file for an error. A caller may have passed the key instead of its name.
pub(super) fn quote_unless_key(name: &str) -> String {
    let has_key = |entry: &str| entry.split_inclusive('=').any(|part| decode(part).is_ok());
    match entries(name).any(has_key) {
        true => "(hidden, because the name is a key; use `MasterKeys::parse`)".to_owned(),
        false => format!("{name:?}"),
    }
}
