//! Keeps what the program has not changed in stored JSON, although its Rust type can't represent it. It has no I/O.
//!
//! | file | job |
//! |---|---|
//! | `tokens.rs` | finds the usual texts, which need no merge |
//! | `merge.rs` | merges the stored, the loaded and the new text |
//! | `identity.rs`, `variants.rs` | find replaced objects, and moved elements |
//! | `retired.rs` | finds the keys that a type reads but does not write |

mod identity;
mod merge;
mod retired;
mod tokens;
mod variants;

use std::collections::HashMap;
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

use serde::de::{DeserializeOwned, MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;
use serde_json::value::RawValue;

pub(super) use self::identity::Identity;
use self::merge::{Merge, Texts};
pub(super) use self::tokens::are_alike;
use self::tokens::{checksum, has_new_values};

/// Maximum number of texts that one search decodes.
const MAX_TRIALS: usize = 64;

/// Decodes and encodes a text with the type of the field.
type Reread = fn(&RawValue) -> Option<String>;

/// Whether a text decodes to the saved value; `None` for a type without `PartialEq`.
pub(super) type IsEqual<'a> = &'a dyn Fn(&RawValue) -> Option<bool>;

/// A JSON column as the database has it.
#[derive(Clone)]
pub struct StoredJson {
    /// Its index among the written columns.
    pub(super) column: usize,
    pub(super) text: Vec<u8>,
}

impl StoredJson {
    pub(crate) fn text(&self) -> Option<&RawValue> {
        serde_json::from_slice(&self.text).ok()
    }

    /// Whether what its type writes differs by more than spaces and order.
    pub(super) fn differs(&self, loaded: &[u8]) -> bool {
        checksum(&self.text) != checksum(loaded)
    }
}

/// The Rust type of stored JSON.
#[derive(Clone, Copy)]
pub struct JsonType {
    reread: Reread,
    /// Decodes through serde's buffer.
    reread_buffered: Reread,
}

impl JsonType {
    pub(crate) fn of<T: Serialize + DeserializeOwned>() -> Self {
        #[derive(Serialize, Deserialize)]
        #[serde(untagged)]
        enum Buffered<V> {
            Value(V),
        }
        fn reread<T: Serialize + DeserializeOwned>(json: &RawValue) -> Option<String> {
            serde_json::to_string(&serde_json::from_str::<T>(json.get()).ok()?).ok()
        }
        Self {
            reread: reread::<T>,
            reread_buffered: reread::<Buffered<T>>,
        }
    }

    /// The text to store for the state of a saga, from the stored, the loaded and the new one.
    pub(crate) fn merge_state(self, texts: [&str; 3]) -> Option<String> {
        if checksum(texts[0].as_bytes()) == checksum(texts[1].as_bytes()) {
            return None;
        }
        let [stored, loaded, new] = texts.map(|text| serde_json::from_str(text).ok());
        let merged = self.merge([stored?, loaded?, new?], Identity::Same);
        Some(merged.to_string())
    }

    /// The text to store for a changed value.
    pub(super) fn merge(self, texts: Texts<'_>, identity: Identity) -> Box<RawValue> {
        let [_, _, new] = texts;
        match Merge::new(texts, identity, self).best() {
            Some(merged) => retired::remove(&merged, new, self.reread).unwrap_or(merged),
            None => new.to_owned(),
        }
    }

    /// The text to store for a value whose JSON is unchanged, if it needs a write. Also returns whether the program has
    /// changed the value all the same, by taking a retired key.
    ///
    /// A default that seems constant can come from a clock, so it is stored too if the row `is_written` anyway. Then a type
    /// without `PartialEq` also loses its retired keys.
    pub(super) fn complete(
        self,
        [stored, loaded]: [&RawValue; 2],
        is_written: bool,
        is_equal: IsEqual<'_>,
    ) -> (Option<Box<RawValue>>, bool) {
        let merge = Merge::new([stored, loaded, loaded], Identity::Same, self);
        let completed = if !has_new_values(stored.get().as_bytes(), loaded.get().as_bytes()) {
            None
        } else if !gives(self.reread, stored.get(), loaded.get()) {
            merge.best()
        } else {
            is_written.then(|| merge.keeping(&|_| true)).flatten()
        };
        let completed = completed.filter(|text| text.get() != stored.get());
        let current = completed.as_deref().unwrap_or(stored);
        let is_equal = is_equal(current);
        if !is_equal.unwrap_or(!is_written)
            && let Some(cleaned) = retired::remove(current, loaded, self.reread)
        {
            return (Some(cleaned), is_equal.is_some());
        }
        (completed, false)
    }
}

/// Whether the type turns `json` into `expected`. A `Deserialize` by hand can panic at an invalid value.
fn gives(reread: Reread, json: &str, expected: &str) -> bool {
    let is_same = || {
        let text = reread(serde_json::from_str(json).ok()?)?;
        Some(text == expected || unordered(&text)? == unordered(expected)?)
    };
    matches!(catch_unwind(AssertUnwindSafe(is_same)), Ok(Some(true)))
}

fn elements(json: &RawValue) -> Option<Vec<&RawValue>> {
    let is_list = json.get().starts_with('[');
    is_list.then(|| serde_json::from_str(json.get()).ok())?
}

fn id_of(value: &RawValue) -> Option<&str> {
    Entries::of(value)?.id()
}

/// Parses a text for a comparison in which the order of hash maps and hash sets does not matter.
fn unordered(json: &str) -> Option<Value> {
    fn sort(value: &mut Value) {
        match value {
            Value::Object(object) => {
                object.sort_keys();
                object.values_mut().for_each(sort);
            }
            Value::Array(list) => {
                list.iter_mut().for_each(sort);
                list.sort_by_cached_key(Value::to_string);
            }
            _ => {}
        }
    }
    let mut value = serde_json::from_str(json).ok()?;
    sort(&mut value);
    Some(value)
}

/// The entries of an object, in their order and with the digits of their numbers.
struct Entries<'a>(Vec<(String, &'a RawValue)>);

impl<'a> Entries<'a> {
    fn of(value: &'a RawValue) -> Option<Self> {
        let is_object = value.get().starts_with('{');
        is_object.then(|| serde_json::from_str(value.get()).ok())?
    }

    fn id(&self) -> Option<&'a str> {
        let (_, id) = self.0.iter().find(|(key, _)| key == "id")?;
        Some(id.get()).filter(|id| *id != "null")
    }

    fn by_key(&self) -> HashMap<&str, &'a RawValue> {
        self.0.iter().map(|(key, value)| (&**key, *value)).collect()
    }
}

impl<'a> Deserialize<'a> for Entries<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_map(Self(Vec::new()))
    }
}

impl<'a> Visitor<'a> for Entries<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<M: MapAccess<'a>>(mut self, mut map: M) -> Result<Self, M::Error> {
        while let Some(entry) = map.next_entry()? {
            self.0.push(entry);
        }
        Ok(self)
    }
}

#[cfg(test)]
mod tests;
