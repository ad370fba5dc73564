//! The fingerprint of an event, which tells an event that was raised twice from another event under the same key.
//!
//! The inbox stores it with the key, so its text is a stored format:
//!
//! ```text
//! <schema version> <hash of the type> <hash of the tick's day, or -> <field> <field> ...
//! ```
//!
//! A field is the hash of its name, a letter for its JSON type, and the hash of its value. Each field has its own hash,
//! because a release can add or remove one between an event and its duplicate. A nested value is hashed whole: JSON does
//! not show whether a further key in it is a new field, an entry of a map, or another variant of an enum.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;
use sha2::{Digest, Sha256};

use super::envelope::Message;
use super::tick::TICK_DAY_HEADER;

/// An event with more fields is hashed whole.
const MAX_FIELDS: usize = 64;
const NAME_BYTES: usize = 3;
const VALUE_BYTES: usize = 5;
const NO_TICK: &str = "-";

/// The fingerprint of an event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Content(pub(crate) String);

impl Content {
    pub(crate) fn of(message: &Message) -> Self {
        let metadata = &message.metadata;
        let day = metadata.headers.get(TICK_DAY_HEADER);
        let mut words = vec![
            metadata.schema_version.to_string(),
            hash(&metadata.event_type, VALUE_BYTES),
            day.map_or_else(|| NO_TICK.to_owned(), |day| hash(day, VALUE_BYTES)),
        ];
        let payload = serde_json::from_str(&message.payload)
            .unwrap_or_else(|_| Value::String(message.payload.clone()));
        match payload {
            Value::Object(fields) if fields.len() <= MAX_FIELDS => {
                let plain = fields.iter().filter(|(_, value)| !is_encrypted(value));
                let sorted = BTreeMap::from_iter(plain);
                words.extend(sorted.into_iter().map(|(name, value)| field(name, value)));
            }
            whole => words.push(field("", &whole)),
        }
        Self(words.join(" "))
    }

    pub(crate) fn as_str(&self) -> &str {
        &self.0
    }

    /// Whether two events with one key are duplicates. An unknown content counts as equal.
    pub(crate) fn are_equal(one: Option<&Self>, other: Option<&Self>) -> bool {
        one.zip(other)
            .is_none_or(|(one, other)| !one.differs_from(other))
    }

    /// Whether the two are different events.
    fn differs_from(&self, other: &Self) -> bool {
        let (mut one, mut other) = (self.0.split(' '), other.0.split(' '));
        let is_same_version = one.next() == other.next();
        let is_same_type = one.next() == other.next();
        let days = [one.next(), other.next()];
        let is_other_tick = days[0] != days[1] && !days.contains(&Some(NO_TICK));
        let (one, other) = (Vec::from_iter(one), Vec::from_iter(other));
        let has_other_fields = match is_same_version {
            true => fields_differ(&one, &other),
            false => scalars_differ(&one, &other),
        };
        !is_same_type || is_other_tick || has_other_fields
    }

    /// The key of an event that runs although another one has `key`. Its own duplicates get the same one.
    pub(crate) fn own_key(&self, key: &str) -> String {
        format!("{key}:{}", hash(&self.0, 16))
    }
}

/// Events without any field in common are different variants of an enum.
fn fields_differ(one: &[&str], other: &[&str]) -> bool {
    let is_common = |field: &str| has_field(other, field, 2 * NAME_BYTES);
    let common = Vec::from_iter(one.iter().filter(|field| is_common(field)));
    match common.is_empty() {
        true => !one.is_empty() && !other.is_empty(),
        false => common.iter().any(|field| !other.contains(field)),
    }
}

/// Another version can give a field another type, or another structure.
fn scalars_differ(one: &[&str], other: &[&str]) -> bool {
    let scalars = one.iter().filter(|field| !field.contains(NESTED));
    let mut common = scalars.filter(|field| has_field(other, field, 2 * NAME_BYTES + 1));
    common.any(|field| !other.contains(field))
}

/// Whether one of the fields begins with the same `length` characters.
fn has_field(fields: &[&str], field: &str, length: usize) -> bool {
    let start = field.get(..length);
    fields.iter().any(|one| one.get(..length) == start)
}

/// The letter of an array or an object. No letter of a type is a hexadecimal digit.
const NESTED: char = 'o';

fn field(name: &str, value: &Value) -> String {
    let kind = match value {
        Value::Null => 'z',
        Value::Bool(_) => 'y',
        Value::Number(_) => 'n',
        Value::String(_) => 's',
        Value::Array(_) | Value::Object(_) => NESTED,
    };
    let (name, value) = (hash(name, NAME_BYTES), hash(&canonical(value), VALUE_BYTES));
    format!("{name}{kind}{value}")
}

/// A text that is the same for each way to write the value, because brokers and databases can write JSON again. The parser
/// limits the depth.
fn canonical(value: &Value) -> String {
    match value {
        _ if is_encrypted(value) => "?".to_owned(),
        Value::Number(number) if number.is_f64() => number.as_f64().unwrap_or_default().to_string(),
        Value::Array(items) => {
            let items = Vec::from_iter(items.iter().map(canonical));
            format!("[{}]", items.join(","))
        }
        Value::Object(entries) => {
            let entry = |(key, value): (&String, _)| {
                format!("{}:{}", Value::from(&**key), canonical(value))
            };
            let entries = Vec::from_iter(BTreeMap::from_iter(entries).into_iter().map(entry));
            format!("{{{}}}", entries.join(","))
        }
        _ => value.to_string(),
    }
}

/// Whether it has the stored format of `outbox-personal-data`, in which each encryption of a value gives another text.
fn is_encrypted(value: &Value) -> bool {
    let parts = value
        .as_str()
        .and_then(|text| text.strip_prefix("pd1.")?.split_once('.'));
    parts.is_some_and(|(key, _)| key.len() == 32 && key.bytes().all(|one| one.is_ascii_hexdigit()))
}

fn hash(text: &str, bytes: usize) -> String {
    hex::encode(Sha256::digest(text).get(..bytes).unwrap_or_default())
}

#[cfg(test)]
mod tests;
