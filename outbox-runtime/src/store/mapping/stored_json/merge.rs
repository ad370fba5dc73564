//! The three-way merge of a stored text, what its type has made of it at the load, and the new value.
//!
//! Where the loaded and the new text are equal, the stored one stays. The result must decode to the new value.

use std::cell::{LazyCell, RefCell};
use std::collections::{BTreeSet, HashSet};

use serde_json::Value;
use serde_json::value::RawValue;

use super::identity::{Identity, match_changed, match_loaded};
use super::tokens::{checksum, values};
use super::variants::Variants;
use super::{Entries, JsonType, elements, gives};

/// Maximum number of merges that are decoded to find what is harmless.
const MAX_BISECTIONS: usize = 256;

/// The stored, the loaded and the new text.
pub(super) type Texts<'a> = [&'a RawValue; 3];

/// What a merge can take from the stored text, by the name of its key. The type decides whether that is harmless.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kept {
    /// A key that the type does not write.
    Key(String),
    /// The text of an untouched value.
    Text(String),
    /// The elements of a list that the type has dropped or joined.
    Elements(String),
    /// Another key in the place of this one, such as an alias.
    Alias(String),
}

pub(super) struct Merge<'a> {
    texts: Texts<'a>,
    identity: Identity,
    ty: JsonType,
    variants: Variants<'a>,
}

impl<'a> Merge<'a> {
    pub(super) fn new(texts: Texts<'a>, identity: Identity, ty: JsonType) -> Self {
        Self {
            texts,
            identity,
            ty,
            variants: Variants::new([texts[1], texts[2]], ty),
        }
    }

    /// The merged text, unless it decodes to another value than the new one.
    pub(super) fn keeping(&self, keeps: &dyn Fn(Kept) -> bool) -> Option<Box<RawValue>> {
        let [stored, _, new] = self.texts.map(RawValue::get);
        let variants = &self.variants;
        let merged = Trial { variants, keeps }.value(self.texts, "", self.identity);
        let merged = merged.unwrap_or_else(|| stored.to_owned());
        let is_right = merged == new || gives(self.ty.reread, &merged, new);
        is_right.then(|| RawValue::from_string(merged).ok())?
    }

    /// Keeps as much as it can. Usually that is all; otherwise it bisects.
    pub(super) fn best(&self) -> Option<Box<RawValue>> {
        let found = RefCell::new(BTreeSet::new());
        let all = self.keeping(&|kept| {
            found.borrow_mut().insert(kept);
            true
        });
        if all.is_some() {
            return all;
        }
        let mut best = self.keeping(&|_| false)?;
        let found = Vec::from_iter(found.into_inner());
        let (mut harmless, mut pending) = (BTreeSet::new(), vec![&found[..]]);
        for _ in 0..MAX_BISECTIONS {
            let Some(some) = pending.pop() else { break };
            let keeps = |kept| harmless.contains(&kept) || some.binary_search(&kept).is_ok();
            if let Some(merged) = self.keeping(&keeps) {
                best = merged;
                harmless.extend(some.iter().cloned());
            } else if some.len() > 1 {
                let (first, second) = some.split_at(some.len() / 2);
                pending.extend([second, first]);
            }
        }
        Some(best)
    }
}

/// One merge. Its methods return `None` if the stored text stays.
struct Trial<'a, 'v> {
    variants: &'a Variants<'v>,
    keeps: &'a dyn Fn(Kept) -> bool,
}

impl Trial<'_, '_> {
    /// `name` is the nearest key above the value.
    fn value(&self, texts: Texts<'_>, name: &str, identity: Identity) -> Option<String> {
        let [stored, loaded, new] = texts.map(RawValue::get);
        if checksum(stored.as_bytes()) == checksum(loaded.as_bytes()) {
            return (loaded != new).then(|| new.to_owned());
        }
        if let [Some(stored), Some(loaded), Some(new)] = texts.map(Entries::of) {
            return self.object(texts, [&stored, &loaded, &new], identity);
        }
        if let [Some(stored), Some(loaded), Some(new)] = texts.map(elements) {
            return self.list([&stored, &loaded, &new], name, identity);
        }
        (loaded != new || !(self.keeps)(Kept::Text(name.to_owned()))).then(|| new.to_owned())
    }

    fn object(
        &self,
        texts: Texts<'_>,
        entries: [&Entries<'_>; 3],
        identity: Identity,
    ) -> Option<String> {
        let Some(identity) = identity.of_object(entries, self.variants) else {
            return Some(texts[2].to_string());
        };
        let [stored, _, new] = entries;
        let [in_stored, in_loaded, in_new] = entries.map(Entries::by_key);
        let is_other_variant = LazyCell::new(|| self.variants.differ([texts[1], texts[2]]));
        let is_known = |key: &str| in_loaded.contains_key(key) || in_new.contains_key(key);
        let unknown = Vec::from_iter(stored.0.iter().filter(|(key, _)| !is_known(key)));
        let inherits = !unknown.is_empty() && identity != Identity::Unsure && !*is_other_variant;
        let is_harmless = |key: &String| inherits && (self.keeps)(Kept::Key(key.clone()));
        let mut kept = Vec::from_iter(unknown.iter().filter(|(key, _)| is_harmless(key)));
        // An untouched value that is not stored under its key is a default, or is stored under another key.
        let reads_unknown = kept.len() < unknown.len();
        let unknown_values = unknown.iter().map(|(_, value)| value.get().as_bytes());
        let unknown_values: HashSet<_> = unknown_values.map(checksum).collect();
        let has_alias = |key: &String, value: &[u8]| {
            inherits
                && (self.keeps)(Kept::Alias(key.clone()))
                && (reads_unknown || unknown_values.contains(&checksum(value)))
        };
        let (mut merged, mut is_rewritten) = (Vec::new(), texts[1].get() != texts[2].get());
        let entry = |key: &str, value: &str| format!("{}:{value}", Value::from(key));
        for (key, value) in &new.0 {
            let bytes = value.get().as_bytes();
            match (in_stored.get(&**key), in_loaded.get(&**key)) {
                (Some(stored), Some(loaded)) => {
                    let text = self.value([stored, loaded, value], key, identity.below());
                    is_rewritten |= text.is_some();
                    merged.push(entry(key, text.as_deref().unwrap_or(stored.get())));
                }
                (None, Some(loaded)) if loaded.get() == value.get() && has_alias(key, bytes) => {
                    kept = unknown.iter().collect();
                }
                _ => {
                    is_rewritten |= values(bytes).next().is_some();
                    merged.push(entry(key, value.get()));
                }
            }
        }
        is_rewritten |= kept.len() < unknown.len();
        merged.extend(kept.iter().map(|(key, value)| entry(key, value.get())));
        is_rewritten.then(|| format!("{{{}}}", merged.join(",")))
    }

    fn list(&self, lists: [&[&RawValue]; 3], name: &str, identity: Identity) -> Option<String> {
        let [stored, loaded, new] = lists;
        let (load, change) = (match_loaded(stored, loaded), match_changed(loaded, new));
        // A set joins elements that are equal for its type, and a lenient list drops those that it can't read.
        let (lost, joined) = (Vec::from_iter(load.removed()), Vec::from_iter(load.added()));
        let is_incomplete = !lost.is_empty() || !joined.is_empty();
        let keeps_lost = is_incomplete && (self.keeps)(Kept::Elements(name.to_owned()));
        let lost = lost.iter().map(|index| stored[*index].to_string());
        let lost = Vec::from_iter(lost.filter(|_| keeps_lost));
        let is_untouched = (loaded.iter().map(|one| one.get())).eq(new.iter().map(|one| one.get()));
        let mut is_rewritten = !is_untouched || is_incomplete && !keeps_lost;
        let mut merged = Vec::new();
        for (&value, &before) in new.iter().zip(&change.old_of) {
            let is_equal = before.is_some_and(|before| loaded[before].get() == value.get());
            let Some((origin, before)) = before.and_then(|index| load.old_of[index]).zip(before)
            else {
                match is_equal && joined.len() == 1 && !lost.is_empty() {
                    true => merged.extend_from_slice(&lost),
                    false => merged.push(value.to_string()),
                }
                continue;
            };
            let identity = match is_equal {
                true => identity.below(),
                false => Identity::Unsure,
            };
            let text = self.value([stored[origin], loaded[before], value], name, identity);
            is_rewritten |= text.is_some();
            merged.push(text.unwrap_or_else(|| stored[origin].to_string()));
        }
        if joined.len() != 1 && !new.is_empty() {
            merged.extend(lost);
        }
        is_rewritten.then(|| format!("[{}]", merged.join(",")))
    }
}
