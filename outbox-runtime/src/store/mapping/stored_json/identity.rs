//! Decides whether the program has changed an object or replaced it, and which elements of two lists belong together.

use std::collections::HashSet;

use serde_json::value::RawValue;

use super::tokens::{checksum, values};
use super::variants::Variants;
use super::{Entries, elements, id_of};
use crate::store::mapping::matching::Matches;

/// What is known about whether a loaded and a new value are the same object.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::store::mapping) enum Identity {
    /// It is the same object.
    Same,
    /// It is in the same place, so it is the same one unless its content shows a replacement.
    InPlace,
    /// It is, or is inside, a changed element of a list. It keeps the text of its values, but no unknown keys.
    Unsure,
}

impl Identity {
    /// The identity of the values inside this one.
    pub(super) const fn below(self) -> Self {
        match self {
            Self::Same | Self::InPlace => Self::InPlace,
            Self::Unsure => Self::Unsure,
        }
    }

    /// Examines the stored, the loaded and the new entries. Returns `None` for a replaced object.
    pub(super) fn of_object(
        self,
        entries: [&Entries<'_>; 3],
        variants: &Variants<'_>,
    ) -> Option<Self> {
        let [_, loaded, new] = entries;
        match (self, loaded.id().zip(new.id())) {
            (Self::Same, _) => Some(Self::Same),
            (_, Some((former, id))) => (former == id).then_some(Self::Same),
            (Self::InPlace, None) => (!is_replaced(loaded, new, variants)).then_some(self),
            (Self::Unsure, None) if has_unknown_name(entries) => Some(Self::Same),
            (Self::Unsure, None) => Some(self),
        }
    }
}

/// Whether several values have changed, and none is left. One changed value is an ordinary change.
fn is_replaced(loaded: &Entries<'_>, new: &Entries<'_>, variants: &Variants<'_>) -> bool {
    // Any two objects can share `false` and zero.
    fn telling(json: &RawValue) -> impl Iterator<Item = &[u8]> {
        values(json.get().as_bytes()).filter(|value| !matches!(*value, b"false" | b"0" | b"0.0"))
    }
    let in_new = new.by_key();
    let is_left = |(key, former): &&(String, &RawValue)| {
        let now = in_new.get(&**key).into_iter().flat_map(|now| telling(now));
        let now: HashSet<_> = now.collect();
        telling(former).any(|value| now.contains(value))
    };
    // A value that was only cleared does not count.
    let has_other_value = |entry: &&(String, &RawValue)| {
        let (key, former) = entry;
        let now = in_new.get(&**key).map(|now| now.get().as_bytes());
        !former.get().starts_with(['{', '['])
            && telling(former).next().is_some()
            && now.is_some_and(|now| values(now).next().is_some())
            && !is_left(entry)
    };
    if loaded.0.iter().filter(has_other_value).count() < 2 {
        return false;
    }
    // serde writes the tag of an enum first. All objects of a variant share it.
    let (first, others) = loaded.0.split_at(1);
    !others.iter().any(|entry| is_left(&entry))
        && (!is_left(&&first[0]) || variants.begins_with_tag(new))
}

/// Whether an untouched string was loaded as another one, as with `#[serde(other)]`. A program does not create such a
/// value, and a newer variant can need its keys.
fn has_unknown_name(entries: [&Entries<'_>; 3]) -> bool {
    let [stored, loaded, new] = entries.map(Entries::by_key);
    let name = |json: &&RawValue| serde_json::from_str::<String>(json.get()).ok();
    loaded.iter().any(|(key, value)| {
        let [stored, loaded, new] =
            [stored.get(key), Some(value), new.get(key)].map(|it| name(it?));
        stored.is_some() && loaded.is_some() && stored != loaded && loaded == new
    })
}

/// Finds the stored text of each loaded element. A set can have another order.
pub(super) fn match_loaded(stored: &[&RawValue], loaded: &[&RawValue]) -> Matches {
    let mut matches = Matches::new(stored.len(), loaded.len());
    matches.link_similar(|old| parts(stored[old]), |new| parts(loaded[new]));
    matches.link_rest();
    matches
}

/// Finds the loaded element from which each new one comes.
pub(super) fn match_changed(loaded: &[&RawValue], new: &[&RawValue]) -> Matches {
    let mut matches = Matches::new(loaded.len(), new.len());
    // Both ends come first, so that a change in one place leaves equal elements elsewhere alone.
    let is_equal = |(from, to): &(usize, usize)| loaded[*from].get() == new[*to].get();
    let start = (0..loaded.len()).zip(0..new.len()).take_while(is_equal);
    let length = start.clone().count();
    let end = (length..loaded.len()).rev().zip((length..new.len()).rev());
    for (from, to) in start.chain(end.take_while(is_equal)) {
        matches.link(from, to);
    }
    matches.link_similar(|from| id_of(loaded[from]), |to| id_of(new[to]));
    matches.link_equal(|from| loaded[from].get(), |to| new[to].get());
    matches.link_similar(|from| parts(loaded[from]), |to| parts(new[to]));
    matches.link_rest();
    matches
}

/// The entries of an object, the elements of a list, or a scalar itself.
fn parts(json: &RawValue) -> Vec<(String, u64)> {
    let entries = Entries::of(json).map_or_else(
        || {
            let list = elements(json).unwrap_or_else(|| vec![json]);
            list.into_iter().map(|one| (String::new(), one)).collect()
        },
        |entries| entries.0,
    );
    let part = |(key, value): (String, &RawValue)| (key, checksum(value.get().as_bytes()));
    entries.into_iter().map(part).collect()
}
