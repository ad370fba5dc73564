//! Finds out whether a loaded and a new object are different variants of an enum.
//!
//! The texts don't show it: a tag looks like a field, and a struct can omit keys too. So the type decodes changed texts.
//! Without evidence from such a trial, both count as the same variant, which loses no key.

use std::cell::RefCell;
use std::collections::HashMap;

use serde_json::Value;
use serde_json::value::RawValue;

use super::retired::addresses;
use super::{Entries, JsonType, MAX_TRIALS, gives};

/// The keys of both objects, and whether the first value may be a changed tag.
type Shape = ([Vec<String>; 2], bool);

pub(super) struct Variants<'a> {
    /// The whole loaded and new text.
    texts: [&'a RawValue; 2],
    ty: JsonType,
    /// Objects of one shape share their trials, so a long list needs only a few.
    known: RefCell<HashMap<Shape, bool>>,
    /// Whether the first of these keys is a tag.
    tags: RefCell<HashMap<Vec<String>, bool>>,
}

impl<'a> Variants<'a> {
    pub(super) fn new(texts: [&'a RawValue; 2], ty: JsonType) -> Self {
        Self {
            texts,
            ty,
            known: RefCell::default(),
            tags: RefCell::default(),
        }
    }

    /// Whether the first value of an object in the new text is the tag of an enum.
    pub(super) fn begins_with_tag(&self, object: &Entries<'_>) -> bool {
        let keys = object.0.iter().map(|(key, _)| key.clone()).collect();
        let first = object.0.first().filter(|(_, value)| is_name(value));
        first.is_some_and(|(_, first)| {
            let mut tags = self.tags.borrow_mut();
            *tags.entry(keys).or_insert_with(|| self.is_tag(first))
        })
    }

    /// `objects` are parts of the loaded and of the new text.
    pub(super) fn differ(&self, objects: [&RawValue; 2]) -> bool {
        let [Some(loaded), Some(new)] = objects.map(Entries::of) else {
            return false;
        };
        // serde writes the tag first.
        let tag = loaded.0.first().zip(new.0.first()).and_then(|(old, new)| {
            (is_name(new.1) && old.0 == new.0 && old.1.get() != new.1.get()).then_some(new.1)
        });
        let entries = [&loaded, &new];
        let keys = entries.map(|all| Vec::from_iter(all.0.iter().map(|(key, _)| key.clone())));
        *self
            .known
            .borrow_mut()
            .entry((keys, tag.is_some()))
            .or_insert_with(|| {
                (0..2).any(|side| self.has_own_fields(side, objects, entries))
                    || tag.is_some_and(|tag| self.is_tag(tag))
            })
    }

    /// Whether the type reads some keys in the object on this side, and ignores them in the other one.
    fn has_own_fields(
        &self,
        side: usize,
        objects: [&RawValue; 2],
        entries: [&Entries<'_>; 2],
    ) -> bool {
        let other = 1 - side;
        let in_other = entries[other].by_key();
        let (common, own): (Vec<_>, Vec<_>) = entries[side]
            .0
            .iter()
            .partition(|(key, _)| in_other.contains_key(&**key));
        let has_no_effect = |side: usize, entries: Vec<&(String, &RawValue)>| {
            let entries = entries
                .iter()
                .map(|(key, value)| format!("{}:{value}", Value::from(&**key)));
            let object = format!("{{{}}}", Vec::from_iter(entries).join(","));
            let text = self.texts[side];
            gives(
                self.ty.reread,
                &replace(text, objects[side], &object),
                text.get(),
            )
        };
        !own.is_empty()
            && has_no_effect(other, entries[other].0.iter().chain(own).collect())
            && !has_no_effect(side, common)
    }

    /// From its buffer, serde accepts the index of a variant in place of a tag, but not in place of a field's value.
    fn is_tag(&self, value: &RawValue) -> bool {
        let new = self.texts[1];
        let other_text = replace(new, value, r#""?""#);
        // A panic at an invalid value must not end the process.
        cfg!(panic = "unwind") && !gives(self.ty.reread, &other_text, &other_text)
            && (0..MAX_TRIALS).any(|index| gives(self.ty.reread_buffered, &replace(new, value, &index.to_string()), new.get()))
            // A lenient field turns each invalid value into its default.
            && !gives(self.ty.reread_buffered, &replace(new, value, "-1"), new.get())
    }
}

fn replace(text: &RawValue, part: &RawValue, with: &str) -> String {
    let (start, part) = (addresses(text).start, addresses(part));
    let mut text = text.to_string();
    text.replace_range(part.start - start..part.end - start, with);
    text
}

/// A text such as "1" could be a number.
fn is_name(value: &RawValue) -> bool {
    let text = value.get().strip_prefix('"');
    text.is_some_and(|text| text.starts_with(char::is_alphabetic))
}
