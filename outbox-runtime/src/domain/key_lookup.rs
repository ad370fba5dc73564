//! Finds the stored business keys that a text can mean.
//!
//! A user passes either the stored key or the template filled with plain values. They differ if a value is
//! percent-encoded, or if the key ends in a hash.

use percent_encoding::{percent_decode_str, utf8_percent_encode};

use super::key::{ESCAPED, KeyWriter, MAX_KEY_BYTES};

/// Maximum number of ways to split a text into values.
const MAX_SPLITS: usize = 64;
/// Length of the hash at the end of a shortened key.
const HASH_BYTES: usize = 64;

/// The stored keys that a text can mean.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct KeyLookup {
    /// The keys of the event that the text names.
    pub(crate) certain: Vec<String>,
    /// The keys of other readings. They can belong to another event.
    pub(crate) ambiguous: Vec<String>,
}

impl KeyLookup {
    /// Looks up a stored key.
    pub(crate) fn exact(key: String) -> Self {
        Self {
            certain: vec![key],
            ambiguous: Vec::new(),
        }
    }

    /// Looks up a text. `literals` are the parts of the template before, between and after its placeholders; empty for
    /// a key without a template. Returns `None` if the text has too many readings.
    pub(crate) fn of_text(literals: &[&str], text: &str) -> Option<Self> {
        let mut lookup = Self::exact(text.to_owned());
        if literals.is_empty() {
            let encoded = fill(&["", ""], &[text]);
            lookup.ambiguous.extend(encoded.filter(|key| key != text));
            return Some(lookup);
        }
        let mut splits = splits(literals, text);
        if splits.len() > MAX_SPLITS {
            return None;
        }
        let has_encoded_values = splits
            .iter()
            .any(|values| values.iter().all(|value| is_encoded(value)));
        let is_stored = text.len() <= MAX_KEY_BYTES && (has_encoded_values || is_shortened(text));
        if splits.is_empty() && literals.len() == 2 {
            // The text is the value of the only placeholder.
            splits.push(vec![text]);
        }
        let keys = splits.iter().filter_map(|values| fill(literals, values));
        let keys = keys.filter(|key| key != text);
        // The text itself stays a key, because an earlier template or another writer can have stored it.
        lookup.certain.retain(|key| !key.contains(char::is_control));
        match is_stored || splits.len() > 1 {
            true => lookup.ambiguous.extend(keys),
            false => lookup.certain.extend(keys),
        }
        Some(lookup)
    }
}

fn fill(literals: &[&str], values: &[&str]) -> Option<String> {
    let mut key = KeyWriter::new();
    for (index, literal) in literals.iter().enumerate() {
        key.literal(literal);
        if let Some(value) = values.get(index) {
            key.value(value);
        }
    }
    key.finish().ok()
}

/// The lists of plain values with which the template gives the text. It stops after more than [`MAX_SPLITS`].
fn splits<'t>(literals: &[&str], text: &'t str) -> Vec<Vec<&'t str>> {
    let mut found = Vec::new();
    if let [first, separators @ .., last] = literals
        && let Some(rest) = text
            .strip_prefix(first)
            .and_then(|rest| rest.strip_suffix(last))
    {
        split(separators, rest, &mut Vec::new(), &mut found);
    }
    found
}

fn split<'t>(
    separators: &[&str],
    text: &'t str,
    values: &mut Vec<&'t str>,
    found: &mut Vec<Vec<&'t str>>,
) {
    let Some((separator, later)) = separators.split_first() else {
        found.push([values.as_slice(), &[text]].concat());
        return;
    };
    for (end, _) in text.char_indices() {
        let (value, rest) = text.split_at(end);
        let Some(rest) = rest.strip_prefix(separator) else {
            continue;
        };
        let before = found.len();
        values.push(value);
        split(later, rest, values, found);
        values.pop();
        // If this rest lacks a separator, each shorter one does too.
        if found.len() == before || found.len() > MAX_SPLITS {
            return;
        }
    }
}

/// Whether [`KeyWriter`] writes this text for some value.
fn is_encoded(text: &str) -> bool {
    let value = percent_decode_str(text).decode_utf8();
    text == "%-"
        || value.is_ok_and(|value| utf8_percent_encode(&value, ESCAPED).to_string() == text)
}

/// Whether the text has the form of a long key. Its prefix ends between two characters, so it can be 3 bytes shorter.
fn is_shortened(text: &str) -> bool {
    let is_hash =
        |hash: &str| hash.len() == HASH_BYTES && hash.bytes().all(|byte| byte.is_ascii_hexdigit());
    text.len() >= MAX_KEY_BYTES - 3 && text.rsplit_once('#').is_some_and(|(_, hash)| is_hash(hash))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lookup(template: &str, text: &str) -> (Vec<String>, Vec<String>) {
        let literals: Vec<_> = template.split("{}").collect();
        let found = KeyLookup::of_text(&literals, text).unwrap();
        (found.certain, found.ambiguous)
    }

    #[test]
    fn a_text_is_a_stored_key_or_has_plain_values() {
        let cases: [(&str, &str, &[&str], &[&str]); 10] = [
            ("{}", "17", &["17"], &[]),
            ("{}", "a@b", &["a@b", "a%40b"], &[]),
            ("{}", "a%40b", &["a%40b"], &["a%2540b"]),
            ("{}", "%41", &["%41", "%2541"], &[]),
            ("{}", "50%AB", &["50%AB", "50%25AB"], &[]),
            ("{}", "1\tagain", &["1%09again"], &[]),
            ("{}:due", "+1", &["+1", "%2B1:due"], &[]),
            ("{}:{}", "%-:b", &["%-:b"], &["%25-:b"]),
            ("{}:{}", "a:b:c", &["a:b:c"], &["a:b%3Ac", "a%3Ab:c"]),
            ("{}:{}", "a", &["a"], &[]),
        ];
        for (template, text, certain, ambiguous) in cases {
            let found = lookup(template, text);
            assert!(
                found.0 == certain && found.1 == ambiguous,
                "{text}: {found:?}"
            );
        }
    }

    #[test]
    fn a_key_without_a_template_is_not_encoded() {
        let found = KeyLookup::of_text(&[], "a@b").unwrap();
        assert_eq!(found.certain, ["a@b"]);
        assert_eq!(found.ambiguous, ["a%40b"]);
    }

    #[test]
    fn the_number_of_readings_is_limited() {
        let text = ":".repeat(5_000);
        assert_eq!(KeyLookup::of_text(&["", ":", ":", ":", ""], &text), None);
        assert_eq!(lookup("{}:{}:{}:{}/{}", &text).1.len(), 0);
    }
}
