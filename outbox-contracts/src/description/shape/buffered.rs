//! Types with `tag` or `flatten`. serde reads them from its own buffer, so only their errors reach the tracer.
//!
//! Such an error has no position. So each field is offered twice: if the type reports the duplicate, it has accepted
//! the value.

use std::collections::BTreeSet;

use outbox_runtime::__private::facts::{Expected, Stop};
use serde_json::{Map, Value, json};

use super::{ENUM, PARTIAL, Step, UNCHECKED, UNKNOWN_VARIANT, Walk};

impl Walk {
    fn is_in_buffer(&self) -> bool {
        let field = self
            .path
            .iter()
            .rfind(|step| matches!(step, Step::Field(_) | Step::Buffered(..)));
        matches!(field, Some(Step::Buffered(..)))
    }

    pub(super) fn is_rejected_in_buffer(&self, stop: &Stop) -> bool {
        let mut reached = self.path.iter().take(stop.depth + 1);
        self.is_in_buffer()
            && !matches!(stop.expected, Expected::Duplicate(_))
            && reached.any(|step| matches!(step, Step::Buffered(..)))
    }

    /// Finds out what the type expects from the values that it rejects.
    pub(super) fn guess(&self) -> Expected {
        match self.offer(json!({})).map(|stop| stop.expected) {
            Some(field @ Expected::Field(_)) => return field,
            Some(_) if self.is_in_buffer() => {}
            _ => return Expected::Other,
        }
        if let Some(names) = self.variant_names() {
            return Expected::Enum("", names);
        }
        if self.text(0).is_some() {
            return Expected::Text;
        }
        let limits = [
            (Expected::List, json!([])),
            (Expected::Scalar("bool"), json!(true)),
            (Expected::Scalar("f64"), json!(0.5)),
            (Expected::Scalar("u64"), json!(u64::MAX)),
            (Expected::Scalar("i64"), json!(i64::MAX)),
            (Expected::Scalar("u32"), json!(u32::MAX)),
            (Expected::Scalar("i32"), json!(i32::MAX)),
            (Expected::Scalar("u16"), json!(u16::MAX)),
            (Expected::Scalar("i16"), json!(i16::MAX)),
            (Expected::Scalar("u8"), json!(u8::MAX)),
            (Expected::Scalar("i8"), json!(i8::MAX)),
        ];
        limits
            .into_iter()
            .find_map(|(expected, value)| self.offer(value).is_none().then_some(expected))
            .unwrap_or(Expected::Other)
    }

    fn variant_names(&self) -> Option<&'static [&'static str]> {
        match self.offer(json!(UNKNOWN_VARIANT))?.expected {
            Expected::Enum(_, names) => Some(names),
            _ => None,
        }
    }

    /// An enum with `tag` and `content` looks like a struct whose second field depends on the first.
    pub(super) fn is_adjacently_tagged(
        &mut self,
        tag: &'static str,
        content: &'static str,
    ) -> bool {
        let names = self.inside(Step::Field(tag), |walk| walk.variant_names());
        let mut accepts = |step| self.inside(step, |walk| walk.offer(json!(true)).is_none());
        accepts(Step::Field(content))
            && names.unwrap_or_default().iter().any(|name| {
                let before = Map::from_iter([(tag.to_owned(), json!(name))]);
                !accepts(Step::Buffered(content, before))
            })
    }

    /// Records the required fields that `object` lacks. A field without a sample hides the next ones, so none is kept.
    pub(super) fn partial(
        &mut self,
        object: Map<String, Value>,
        adjacent_tag: Option<&str>,
    ) -> (&'static str, Option<Value>) {
        let known = self.fields.clone();
        let sample = self.complete(object, adjacent_tag);
        if sample.is_none() {
            self.fields = known;
            return (UNCHECKED, None);
        }
        (PARTIAL, sample)
    }

    fn complete(
        &mut self,
        mut object: Map<String, Value>,
        adjacent_tag: Option<&str>,
    ) -> Option<Value> {
        while let Some(stop) = self.offer(object.clone().into()) {
            let name = match stop.expected {
                Expected::Field(name) if !object.contains_key(name) => name,
                _ => return None,
            };
            let step = || Step::Buffered(name, object.clone());
            // Unlike a field with an enum, an internal tag accepts the index of a variant.
            let variants = self.inside(step(), |walk| {
                walk.variant_names()
                    .filter(|_| adjacent_tag == Some(name) || walk.offer(json!(0)).is_none())
            });
            if let Some(variants) = variants {
                return self.tagged(&object, name, variants);
            }
            let sample = self.inside(step(), Self::value)?;
            object.insert(name.to_owned(), sample);
        }
        Some(object.into())
    }

    /// Records the fields of each variant below the tag, as in `method.kind.Card.last4`.
    fn tagged(
        &mut self,
        object: &Map<String, Value>,
        tag: &'static str,
        variants: &'static [&'static str],
    ) -> Option<Value> {
        let this = Expected::Enum(tag, variants);
        if self.outer.contains(&this) {
            return None;
        }
        self.record(Some(tag), ENUM);
        self.outer.push(this);
        self.names.push(tag);
        let mut samples = Vec::new();
        for &name in BTreeSet::from_iter(variants) {
            let mut object = object.clone();
            object.insert(tag.to_owned(), json!(name));
            self.names.push(name);
            let (kind, sample) = self.partial(object, None);
            self.names.pop();
            self.record(Some(name), kind);
            samples.extend(sample);
        }
        self.names.pop();
        self.outer.pop();
        self.choose(samples)
    }
}
