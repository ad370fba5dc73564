//! Compares JSON texts by their tokens, which is much faster than parsing them.

use std::borrow::Cow;
use std::collections::HashMap;

use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;

/// The keys, scalars and brackets of a text. `true` marks a key, if no space follows it.
fn tokens(mut text: &[u8]) -> impl Iterator<Item = (&[u8], bool)> {
    let is_separator = |byte: &u8| matches!(byte, 0..=b' ' | b',' | b':');
    std::iter::from_fn(move || {
        text = &text[text.iter().position(|byte| !is_separator(byte))?..];
        let length = match text[0] {
            b'"' => string_length(text),
            b'[' | b']' | b'{' | b'}' => Some(1),
            _ => (text.iter()).position(|byte| is_separator(byte) || matches!(byte, b']' | b'}')),
        };
        let token = text.split_off(..length.unwrap_or(text.len()))?;
        Some((token, text.starts_with(b":")))
    })
}

/// The length of the string with which a text begins, including its quotes.
fn string_length(text: &[u8]) -> Option<usize> {
    let mut length = 1;
    loop {
        match text.get(length)? {
            b'"' => return Some(length + 1),
            b'\\' => length += 2,
            _ => length += 1,
        }
    }
}

/// A hash of the tokens in any order. If a type changes no token of a stored text, it has lost nothing.
pub(super) fn checksum(text: &[u8]) -> u64 {
    let mix = |hash: u64, word: u64| {
        let product = u128::from(hash ^ word) * 0x9e37_79b9_7f4a_7c15;
        (product >> 64) as u64 ^ product as u64
    };
    let hash = |(token, _): (&[u8], bool)| {
        let (words, rest) = token.as_chunks();
        let last = (rest.iter()).fold(1, |word, &byte| word << 8 | u64::from(byte));
        let words = words.iter().map(|word| u64::from_le_bytes(*word));
        words.chain([last, 1]).fold(0x243f_6a88_85a3_08d3, mix)
    };
    tokens(text).map(hash).fold(0, u64::wrapping_add)
}

/// The scalars at any depth of a text that serde has written, except `null` and `""`.
pub(super) fn values(text: &[u8]) -> impl Iterator<Item = &[u8]> {
    let is_empty = |token: &[u8]| matches!(token, b"null" | b"\"\"" | [b'[' | b']' | b'{' | b'}']);
    tokens(text).filter_map(move |(token, is_key)| (!is_key && !is_empty(token)).then_some(token))
}

/// Whether `loaded` has a value that `stored` lacks.
pub(super) fn has_new_values(stored: &[u8], loaded: &[u8]) -> bool {
    let mut missing = HashMap::<_, i64>::new();
    values(loaded).for_each(|value| *missing.entry(value).or_default() += 1);
    values(stored).for_each(|value| *missing.entry(value).or_default() -= 1);
    missing.values().any(|count| *count > 0)
}

/// Whether two texts differ only in the order of their tokens, and in how they spell numbers and times.
pub(in crate::store::mapping) fn are_alike(texts: [&[u8]; 2]) -> bool {
    let [first, second] = texts.map(|text| {
        let mut all = Vec::from_iter(tokens(text).map(|(token, _)| normalize(token)));
        all.sort_unstable();
        all
    });
    first == second
}

/// One spelling for equal decimals, and for the same time with different offsets.
fn normalize(token: &[u8]) -> Cow<'_, [u8]> {
    let text = str::from_utf8(token).unwrap_or_default().trim_matches('"');
    if let Ok(time) = OffsetDateTime::parse(text, &Rfc3339) {
        return time.unix_timestamp_nanos().to_string().into_bytes().into();
    }
    if text.is_empty() || !text.chars().all(|c| matches!(c, '0'..='9' | '-' | '.')) {
        return token.into();
    }
    let number = match text.contains('.') {
        true => text.trim_end_matches('0').trim_end_matches('.'),
        false => text,
    };
    if number == "-0" { "0" } else { number }.as_bytes().into()
}
