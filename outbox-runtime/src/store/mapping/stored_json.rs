//! Keeps the keys of a JSON column that its Rust type lacks when the field changes. It has no I/O.

mod retired;
mod variants;

use std::cell::LazyCell;
use std::collections::{BTreeSet, HashMap, VecDeque};
use std::fmt;

use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::Value;
use serde_json::value::RawValue;

use self::variants::Variants;

/// Maximum number of keys that are tried one by one.
const MAX_TRIALS: usize = 64;

/// Decodes and encodes a text with the type of the field.
type Reread<'a> = &'a dyn Fn(&RawValue) -> Option<String>;

/// A JSON column at a load.
pub struct StoredJson {
    /// Its index among the written columns.
    pub(super) column: usize,
    /// What the database had.
    pub(super) stored: Vec<u8>,
    /// The same after the field's type has read and written it.
    pub(super) loaded: Vec<u8>,
}

/// What a merge can take from the stored value.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Kept {
    Key(String),
    /// The unchanged elements of lists.
    Elements,
}

impl StoredJson {
    pub(crate) fn stored(&self) -> Option<&RawValue> {
        serde_json::from_slice(&self.stored).ok()
    }

    /// The stored text without the keys that the type reads but does not write, or `None` without such keys.
    pub(crate) fn without_retired_keys(&self, reread: Reread<'_>) -> Option<Box<RawValue>> {
        let loaded = serde_json::from_slice(&self.loaded).ok()?;
        RawValue::from_string(retired::remove(self.stored()?, loaded, reread)?).ok()
    }

    /// Returns `new` with the stored keys that its type lacks, or `None` without such keys.
    ///
    /// A key that the type reads, such as an alias or a retired key, would change the value. It is left out, and so
    /// are the keys of an enum's former variant. `reread_buffered` decodes through serde's buffer.
    pub(crate) fn merge(
        &self,
        new: &RawValue,
        reread: Reread<'_>,
        reread_buffered: Reread<'_>,
    ) -> Option<Box<RawValue>> {
        let cleaned = self.without_retired_keys(reread);
        let stored = cleaned.as_deref().or_else(|| self.stored())?;
        let loaded = serde_json::from_slice(&self.loaded).ok()?;
        let variants = &Variants::new([loaded, new], reread, reread_buffered);
        let keeping = |keeps: &mut dyn FnMut(Kept) -> bool| {
            let merged = merge([stored, loaded, new], variants, keeps)?;
            let merged = RawValue::from_string(merged).ok()?;
            (unordered(&reread(&merged)?)? == unordered(new.get())?).then_some(merged)
        };
        let mut found = BTreeSet::new();
        let all = keeping(&mut |kept| {
            found.insert(kept);
            true
        });
        if all.is_some() || found.is_empty() {
            return all;
        }
        let found = found.into_iter().take(MAX_TRIALS);
        let harmless = found.filter(|one| keeping(&mut |kept| kept == *one).is_some());
        let harmless = BTreeSet::from_iter(harmless);
        keeping(&mut |kept| harmless.contains(&kept))
    }
}

/// Merges the stored, the loaded and the new value. Returns `None` if the result is the new one.
fn merge(
    values: [&RawValue; 3],
    variants: &Variants<'_>,
    keeps: &mut dyn FnMut(Kept) -> bool,
) -> Option<String> {
    match values.map(|value| value.get().as_bytes().first()) {
        [Some(b'{'), Some(b'{'), Some(b'{')] => merge_objects(values, variants, keeps),
        [Some(b'['), Some(b'['), Some(b'[')] => merge_lists(values, variants, keeps),
        _ => None,
    }
}

fn merge_objects(
    values: [&RawValue; 3],
    variants: &Variants<'_>,
    keeps: &mut dyn FnMut(Kept) -> bool,
) -> Option<String> {
    let [stored, loaded, new] = values.map(Entries::of);
    let (stored, loaded, new) = (stored?, loaded?, new?);
    let (in_stored, in_loaded, in_new) = (stored.by_key(), loaded.by_key(), new.by_key());
    let (mut entries, mut is_merged) = (Vec::new(), false);
    let mut add = |key: &str, value: &str| entries.push(format!("{}:{value}", Value::from(key)));
    for (key, value) in &new.0 {
        let before = in_stored.get(&**key).zip(in_loaded.get(&**key));
        let merged =
            before.and_then(|(stored, loaded)| merge([stored, loaded, value], variants, keeps));
        is_merged |= merged.is_some();
        add(key, merged.as_deref().unwrap_or(value.get()));
    }
    let is_other_variant = LazyCell::new(|| variants.differ([values[1], values[2]]));
    for (key, value) in &stored.0 {
        let is_known = in_loaded.contains_key(&**key) || in_new.contains_key(&**key);
        if !is_known && !*is_other_variant && keeps(Kept::Key(key.clone())) {
            is_merged = true;
            add(key, value.get());
        }
    }
    is_merged.then(|| format!("{{{}}}", entries.join(",")))
}

/// As with children, an object keeps its keys while it is unchanged or has the same `id`. So none pass to another one.
fn merge_lists(
    values: [&RawValue; 3],
    variants: &Variants<'_>,
    keeps: &mut dyn FnMut(Kept) -> bool,
) -> Option<String> {
    let [stored, loaded, new] = values.map(|list| serde_json::from_str(list.get()).ok());
    let [stored, loaded, new]: [Vec<&RawValue>; 3] = [stored?, loaded?, new?];
    let mut unchanged = HashMap::<_, VecDeque<_>>::new();
    for (&loaded, &stored) in loaded.iter().zip(&stored) {
        if stored.get().starts_with(['{', '[']) && stored.get() != loaded.get() {
            unchanged.entry(loaded.get()).or_default().push_back(stored);
        }
    }
    let (stored, loaded, mut is_merged) = (by_id(&stored), by_id(&loaded), false);
    let elements = Vec::from_iter(new.into_iter().map(|value| {
        let before = id_of(value).and_then(|id| stored.get(id)?.zip(*loaded.get(id)?));
        let merged = match before {
            Some((stored, loaded)) => merge([stored, loaded, value], variants, keeps),
            None => {
                let stored = unchanged.get_mut(value.get()).and_then(VecDeque::pop_front);
                stored
                    .filter(|_| keeps(Kept::Elements))
                    .map(RawValue::to_string)
            }
        };
        is_merged |= merged.is_some();
        merged.unwrap_or_else(|| value.to_string())
    }));
    is_merged.then(|| format!("[{}]", elements.join(",")))
}

fn id_of(value: &RawValue) -> Option<&str> {
    let id = Entries::of(value)?.by_key().get("id")?.get();
    (id != "null").then_some(id)
}

/// An id that occurs twice has `None`.
fn by_id<'a>(list: &[&'a RawValue]) -> HashMap<&'a str, Option<&'a RawValue>> {
    let mut all = HashMap::new();
    for (id, value) in list.iter().filter_map(|&one| Some((id_of(one)?, one))) {
        all.entry(id)
            .and_modify(|one| *one = None)
            .or_insert(Some(value));
    }
    all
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
        serde_json::from_str(value.get()).ok()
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
