//! Finds the *retired* keys of a JSON column: those that its type reads but does not write, as with `skip_serializing`.
//!
//! The written text can't distinguish them from unknown keys. Neither can a deserializer that records ignored keys,
//! because serde buffers all keys for `flatten` and for most enums. So the type gets a key twice, the second time with
//! an invalid value. That has no effect only if it ignores the key.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use serde_json::Value;
use serde_json::value::RawValue;

use super::identity::match_loaded;
use super::{Entries, MAX_TRIALS, Reread, elements, gives};

/// Almost no type accepts this value. A derived `Deserialize` refuses the duplicate key before it.
const INVALID: &str = r#"[{},true,""]"#;

/// Returns `stored` without its retired keys, or `None` if it has none.
pub(super) fn remove(
    stored: &RawValue,
    loaded: &RawValue,
    reread: Reread,
) -> Option<Box<RawValue>> {
    let mut groups = BTreeMap::new();
    find_unwritten(stored, loaded, 0, &mut groups);
    if groups.is_empty() {
        return None;
    }
    let trials = Trials {
        stored,
        loaded,
        reread,
    };
    let retired = trials.retired(&Vec::from_iter(groups.into_values()));
    let cleaned = (!retired.is_empty()).then(|| trials.stored_without(&retired))?;
    let cleaned = RawValue::from_string(cleaned).ok()?;
    // Each of two keys can seem needless beside the other.
    trials.is_same(cleaned.get()).then_some(cleaned)
}

/// A stored key that the loaded text lacks.
#[derive(Clone)]
struct Unwritten<'a> {
    key: String,
    /// A part of the stored text.
    value: &'a RawValue,
    /// Its object, a part of the loaded text.
    object: &'a RawValue,
}

/// Keys with the same depth, name and written neighbours. They share their trials, so a long list needs only a few.
type Groups<'a> = BTreeMap<(usize, String, Vec<String>), Vec<Unwritten<'a>>>;

fn find_unwritten<'a>(
    stored: &'a RawValue,
    loaded: &'a RawValue,
    depth: usize,
    groups: &mut Groups<'a>,
) {
    if stored.get() == loaded.get() || !stored.get().contains('{') {
        return;
    }
    if let Some((stored, loaded)) = elements(stored).zip(elements(loaded)) {
        let mut matches = match_loaded(&stored, &loaded);
        matches.link_equal(|_| (), |_| ());
        for (from, to) in matches.pairs() {
            find_unwritten(stored[from], loaded[to], depth + 1, groups);
        }
    } else if let Some((entries, written)) = Entries::of(stored).zip(Entries::of(loaded)) {
        let by_key = written.by_key();
        for (key, value) in entries.0 {
            match by_key.get(&*key) {
                Some(loaded) => find_unwritten(value, loaded, depth + 1, groups),
                // `skip_serializing_if` usually omits these, and they have nothing that could be applied twice.
                None if matches!(value.get(), "null" | "[]" | "{}") => {}
                None => {
                    let neighbours = written.0.iter().map(|(key, _)| key.clone()).collect();
                    let group = groups.entry((depth, key.clone(), neighbours));
                    group.or_default().push(Unwritten {
                        key,
                        value,
                        object: loaded,
                    });
                }
            }
        }
    }
}

struct Trials<'a> {
    stored: &'a RawValue,
    loaded: &'a RawValue,
    reread: Reread,
}

impl<'a> Trials<'a> {
    /// Bisects the groups, so any number of unknown keys needs one trial.
    fn retired(&self, groups: &[Vec<Unwritten<'a>>]) -> Vec<Unwritten<'a>> {
        match groups {
            _ if !self.reads_any(&groups.concat()) => Vec::new(),
            [group] if self.is_written_elsewhere(group) => Vec::new(),
            [group] => {
                // Variants of an enum can differ in nothing else. Only a long list in which a sample finds no such
                // difference is decided as a whole, because each trial decodes all of it.
                let mut sample = group.chunks(1).step_by(group.len().div_ceil(MAX_TRIALS));
                if sample.all(|one| self.reads_any(one)) {
                    return group.clone();
                }
                let read = group.chunks(1).filter(|one| self.reads_any(one));
                read.flatten().cloned().collect()
            }
            _ => {
                let (first, second) = groups.split_at(groups.len() / 2);
                [self.retired(first), self.retired(second)].concat()
            }
        }
    }

    fn reads_any(&self, keys: &[Unwritten<'_>]) -> bool {
        !self.is_same(&self.loaded_with(keys, true))
    }

    /// Whether the type writes the value under another key, as with an alias. An untouched value keeps its stored
    /// text, so it needs such a key even if the written one has precedence.
    fn is_written_elsewhere(&self, keys: &[Unwritten<'_>]) -> bool {
        !self.is_same(&self.loaded_with(keys, false)) || !self.is_same(&self.stored_without(keys))
    }

    /// Whether the type turns a text into the loaded one.
    fn is_same(&self, json: &str) -> bool {
        gives(self.reread, json, self.loaded.get())
    }

    /// Adds each key to the end of its object, and with `twice` again with an invalid value.
    fn loaded_with(&self, keys: &[Unwritten<'_>], twice: bool) -> String {
        let mut keys = Vec::from_iter(keys);
        keys.sort_by_key(|one| addresses(one.object).end);
        let (mut json, mut rest) = (String::new(), self.loaded.get());
        for one in keys {
            let (before, after) =
                rest.split_at(addresses(one.object).end - 1 - rest.as_ptr().addr());
            json.push_str(before);
            rest = after;
            // A panic at the invalid value must not end the process.
            let second = if cfg!(panic = "abort") {
                one.value.get()
            } else {
                INVALID
            };
            for value in [one.value.get()].into_iter().chain(twice.then_some(second)) {
                let comma = if json.ends_with('{') { "" } else { "," };
                json.push_str(&format!("{comma}{}:{value}", Value::from(&*one.key)));
            }
        }
        json + rest
    }

    fn stored_without(&self, keys: &[Unwritten<'_>]) -> String {
        let removed = keys.iter().map(|one| addresses(one.value).start);
        without(self.stored, &removed.collect())
    }
}

/// Removes the keys whose values begin at these addresses.
fn without(json: &RawValue, removed: &BTreeSet<usize>) -> String {
    if removed.range(addresses(json)).next().is_none() {
        return json.to_string();
    }
    if let Some(list) = elements(json) {
        let list = Vec::from_iter(list.iter().map(|one| without(one, removed)));
        return format!("[{}]", list.join(","));
    }
    let entries = (Entries::of(json).into_iter().flat_map(|entries| entries.0))
        .filter(|(_, value)| !removed.contains(&addresses(value).start))
        .map(|(key, value)| format!("{}:{}", Value::from(key), without(value, removed)));
    format!("{{{}}}", Vec::from_iter(entries).join(","))
}

/// Each value borrows from the whole text, so its addresses identify it.
pub(super) fn addresses(value: &RawValue) -> Range<usize> {
    let start = value.get().as_ptr().addr();
    start..start + value.get().len()
}
