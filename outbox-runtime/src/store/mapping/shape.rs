//! The keys and variants of stored JSON, and which of them another release can't read.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::trace::{Expected, INDEX, LAST, NULL, Trace};

const MAX_DEPTH: usize = 10;
/// Maximum number of values of a type whose content is traced. Types that contain each other have very many paths.
const MAX_VALUES: usize = 2_000;
/// Maximum number of fields that are found in a variant of an enum with `tag`.
const MAX_FIELDS: usize = 64;
const STRUCT: &str = "struct";
const ENUM: &str = "enum";
/// An enum with `tag`. Its only part is the tag, which has the variants.
const TAGGED: &str = "tagged";
/// The name of the elements of a list, and of the values of a map.
const EACH: &str = "*";
/// It is a valid `String` and a valid `Uuid`.
const TEXT: &str = "00000000-0000-0000-0000-000000000000";

/// The kind of a value, with `?` for an `Option`, and its keys or variants. Releases store it as JSON.
///
/// The kind is empty if a type does not reveal its content, as with `flatten` and `untagged`.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Shape(String, BTreeMap<String, Shape>);

/// A stored key or variant that a type does not read.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Lost<'a> {
    pub(crate) name: &'a str,
    /// Such as `lines.*.discount`.
    pub(crate) path: String,
    is_variant: bool,
    /// The most similar new name beside it, or its own name if it is new in another object. A key always has one, because
    /// it is otherwise only removed.
    pub(crate) successor: Option<&'a str>,
}

impl Lost<'_> {
    pub(crate) const fn kind(&self) -> &'static str {
        if self.is_variant { "variant" } else { "field" }
    }

    /// The argument of `accept_change`. `owner` is an event, a saga or a column.
    pub(crate) fn id(&self, owner: &str) -> String {
        format!("{} {} of {owner}", self.kind(), self.path)
    }
}

impl Shape {
    /// The shape that a type's `Deserialize` expects. It has the aliases too.
    pub(crate) fn of_type(trace: Trace) -> Self {
        let mut walk = Walk {
            trace,
            path: Vec::new(),
            outer: Vec::new(),
            count: 0,
        };
        walk.value()
    }

    /// The shape of a column with the labels of an enum.
    pub(crate) fn of_labels(labels: &[&str]) -> Self {
        let variants = labels.iter().map(|&one| (one.to_owned(), Self::default()));
        Self(ENUM.to_owned(), variants.collect())
    }

    /// The keys that stored JSON has. The first element stands for a list.
    pub(crate) fn of_value(value: &Value) -> Self {
        let (kind, parts): (_, Vec<(&str, _)>) = match value {
            Value::Object(keys) => (STRUCT, keys.iter().map(|(k, v)| (&**k, v)).collect()),
            Value::Array(all) => ("list", all.iter().take(1).map(|v| (EACH, v)).collect()),
            _ => return Self::default(),
        };
        let part = |(name, value): (&str, _)| (name.to_owned(), Self::of_value(value));
        Self(kind.to_owned(), parts.into_iter().map(part).collect())
    }

    fn is(&self, kind: &str) -> bool {
        self.0.trim_end_matches('?') == kind
    }

    /// Whether both have the same keys or variants at the top.
    pub(crate) fn has_names_of(&self, other: &Self) -> bool {
        self.1.keys().eq(other.1.keys())
    }

    /// Whether it has the path of a [`Lost`].
    pub(crate) fn has(&self, path: &str) -> bool {
        let mut names = path.split('.');
        names.try_fold(self, |one, name| one.1.get(name)).is_some()
    }

    /// What `new` lacks: each variant, and each key that may be renamed or moved.
    pub(crate) fn lost_in<'a>(&'a self, new: &'a Self) -> Vec<Lost<'a>> {
        let mut added = BTreeSet::new();
        new.add_new_names(Some(self), &mut added);
        self.lost_beside(new, &added)
    }

    fn add_new_names<'a>(&'a self, old: Option<&Self>, added: &mut BTreeSet<&'a str>) {
        for (name, part) in &self.1 {
            let old = old.and_then(|old| old.1.get(name));
            added.extend(old.is_none().then_some(name.as_str()));
            part.add_new_names(old, added);
        }
    }

    fn lost_beside<'a>(&'a self, new: &'a Self, added: &BTreeSet<&'a str>) -> Vec<Lost<'a>> {
        let are = |kind| self.is(kind) && new.is(kind);
        let (is_variant, is_key) = (are(ENUM), are(STRUCT) || are(TAGGED));
        let mut all = Vec::new();
        for (name, old) in &self.1 {
            if let Some(new) = new.1.get(name) {
                all.extend(old.lost_beside(new, added).into_iter().map(|lost| Lost {
                    path: format!("{name}.{}", lost.path),
                    ..lost
                }));
                continue;
            }
            let distance = |other: &&str| strsim::levenshtein(name, other);
            let beside = new.1.keys().filter(|other| !self.1.contains_key(*other));
            let moved = added.get(name.as_str()).copied().filter(|_| is_key);
            let successor = moved.or_else(|| beside.map(String::as_str).min_by_key(distance));
            if is_variant || is_key && successor.is_some() {
                all.push(Lost {
                    name,
                    path: name.clone(),
                    is_variant,
                    successor,
                });
            }
        }
        all
    }
}

/// An object or a list around a value.
enum Step {
    Element,
    Key(String),
    /// The content of an enum with `tag` and `content`: these two keys, and the variant.
    Content([&'static str; 2], String),
}

struct Walk {
    trace: Trace,
    path: Vec<Step>,
    /// The types along `path`, to end recursion.
    outer: Vec<Expected>,
    count: usize,
}

impl Walk {
    /// Gives the type a value at the current path. Returns what it expects instead, and whether that is in an `Option`.
    fn offer(&self, value: Value) -> Option<(Expected, bool)> {
        let input = self.path.iter().rfold(value, |inner, step| match step {
            Step::Element => json!([inner]),
            Step::Key(key) => json!({ key: inner }),
            Step::Content([tag, key], variant) => {
                json!({ *tag: variant, format!("{LAST}{key}"): inner })
            }
        });
        let stop = catch_unwind(AssertUnwindSafe(|| (self.trace)(&input)));
        let stop = stop.ok()?.err()?;
        (stop.depth >= self.path.len()).then_some((stop.expected, stop.is_nullable))
    }

    fn inside(&mut self, step: Step) -> Shape {
        self.path.push(step);
        let shape = self.value();
        self.path.pop();
        shape
    }

    fn each(&mut self, names: &[&str]) -> BTreeMap<String, Shape> {
        let part = |&name: &&str| (name.to_owned(), self.inside(Step::Key(name.to_owned())));
        names.iter().map(part).collect()
    }

    fn value(&mut self) -> Shape {
        let Some((expected, is_optional)) = self.offer(Value::Null) else {
            return Shape::default();
        };
        let is_named = matches!(expected, Expected::Struct(..) | Expected::Enum(..));
        self.count += 1;
        let is_too_large = self.path.len() > MAX_DEPTH || self.count > MAX_VALUES;
        if is_too_large || is_named && self.outer.contains(&expected) {
            return Shape::default();
        }
        self.outer.push(expected);
        let (kind, parts) = match expected {
            Expected::Scalar(kind) => (kind, BTreeMap::new()),
            Expected::Text => ("text", BTreeMap::new()),
            Expected::List => (
                "list",
                [(EACH.to_owned(), self.inside(Step::Element))].into(),
            ),
            Expected::Struct(_, &[tag, content]) => (STRUCT, self.pair([tag, content])),
            Expected::Struct(_, names) => (STRUCT, self.each(names)),
            Expected::Enum(_, names) => (ENUM, self.each(names)),
            // The user's code gets the values that these offer, and can panic.
            Expected::Other if cfg!(panic = "unwind") => match self.tagged() {
                Some(tag) => (TAGGED, tag),
                None => ("", self.map_values()),
            },
            _ => ("", BTreeMap::new()),
        };
        self.outer.pop();
        let mark = if is_optional { "?" } else { "" };
        Shape(format!("{kind}{mark}"), parts)
    }

    /// An enum with `tag` and `content` looks like a struct whose second field depends on the first.
    fn pair(&mut self, keys: [&'static str; 2]) -> BTreeMap<String, Shape> {
        let mut parts = self.each(&keys);
        let tag = parts.get(keys[0]).filter(|one| one.is(ENUM)).cloned();
        if let Some(content) = parts.get_mut(keys[1]).filter(|one| one.0.is_empty()) {
            let plain = content.clone();
            for variant in tag.unwrap_or_default().1.into_keys() {
                let shape = self.inside(Step::Content(keys, variant.clone()));
                if shape != plain {
                    content.1.insert(variant, shape);
                }
            }
        }
        parts
    }

    fn map_values(&mut self) -> BTreeMap<String, Shape> {
        // `serde_json::Value` looks like maps without an end.
        let maps = self.outer.iter().filter(|&&one| one == Expected::Other);
        if maps.count() > 2 {
            return BTreeMap::new();
        }
        let keys = [TEXT.to_owned(), format!("{INDEX}1")].into_iter();
        let mut shapes = keys.map(|key| self.inside(Step::Key(key)));
        let found = shapes.find(|shape| *shape != Shape::default());
        found
            .map(|one| (EACH.to_owned(), one))
            .into_iter()
            .collect()
    }

    /// The tag of an enum, with its variants.
    fn tagged(&self) -> Option<BTreeMap<String, Shape>> {
        let Expected::Field(tag) = self.offer(json!({}))?.0 else {
            return None;
        };
        // Unlike a field beside `flatten`, a tag accepts the index of a variant.
        let (Expected::Enum(_, variants), _) = self.offer(json!({ tag: TEXT }))? else {
            return None;
        };
        if self
            .offer(json!({ tag: 0 }))
            .is_some_and(|(one, _)| !matches!(one, Expected::Field(_)))
        {
            return None;
        }
        let variant = |&name: &&str| (name.to_owned(), self.fields_of_variant(tag, name));
        let variants = Shape(ENUM.to_owned(), variants.iter().map(variant).collect());
        Some([(tag.to_owned(), variants)].into())
    }

    /// serde reads such a variant from a buffer, so only its errors reach the tracer. It accepts the index of a field as a
    /// key, and names the field if it gets that twice.
    fn fields_of_variant(&self, tag: &str, variant: &str) -> Shape {
        let values = [json!(NULL), json!(0), json!(TEXT), json!(false), json!([])];
        let mut fields = BTreeMap::new();
        for index in 0..MAX_FIELDS {
            let (first, second) = (format!("{INDEX}{index}"), format!("{LAST}{INDEX}{index}"));
            let twice = |value| json!({ tag: variant, &first: value, &second: value });
            let mut answers = values.iter().map(|value| self.offer(twice(value)));
            match answers
                .find(|one| !matches!(one, Some((Expected::Other | Expected::Enum(..), _))))
            {
                Some(Some((Expected::Duplicate(name), _))) => {
                    fields.insert(name.to_owned(), Shape::default());
                }
                // The variant has ignored the index.
                Some(_) => break,
                None => {}
            }
        }
        Shape(STRUCT.to_owned(), fields)
    }
}

#[cfg(test)]
mod tests;
