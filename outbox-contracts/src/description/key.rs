//! Keys are compared by their result: the committed sample must get the committed key.
//!
//! So a renamed field changes no key, and another `Display` does. Without a sample, the templates are compared.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use outbox_runtime::__private::Message;
use outbox_runtime::__private::facts::KeyOf;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::file::Event;
use super::shape::Shape;

type Compute = Box<dyn Fn(u32, &str) -> Option<String>>;

/// A version of an event.
pub(super) type Input<'a> = Option<(&'a u32, &'a Shape)>;

pub(super) fn input<'a>(
    events: &'a BTreeMap<String, Event>,
    event: &str,
    version: u32,
) -> Input<'a> {
    events.get(event)?.versions.get_key_value(&version)
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Key {
    pub(super) from: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) example: Option<String>,
    /// For each enum that affects the key: its JSON pointer in the sample, and the key for each variant.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    variants: BTreeMap<String, BTreeMap<String, String>>,
    /// `None` if the key was read from a file.
    #[serde(skip)]
    compute: Option<Compute>,
}

impl Key {
    pub(super) fn of_payload((template, compute): (&str, KeyOf)) -> Self {
        Self {
            from: template.to_owned(),
            compute: Some(Box::new(compute)),
            ..Self::default()
        }
    }

    pub(super) fn of_message(
        template: &str,
        event: &'static str,
        compute: impl Fn(&Message) -> Option<String> + 'static,
    ) -> Self {
        let compute = move |version, payload: &str| compute(&message(event, version, payload)?);
        Self {
            from: template.to_owned(),
            compute: Some(Box::new(compute)),
            ..Self::default()
        }
    }

    /// The user's code can panic, because a sample has arbitrary values.
    pub(super) fn compute(&self, version: u32, payload: &str) -> Option<String> {
        let compute = self.compute.as_ref()?;
        catch_unwind(AssertUnwindSafe(|| compute(version, payload))).ok()?
    }

    fn example_for(&self, input: Input<'_>) -> Option<String> {
        let (version, shape) = input?;
        self.compute(*version, shape.sample.as_ref()?)
    }

    pub(super) fn add_example(&mut self, input: Input<'_>) {
        self.example = self.example_for(input);
        let Some((&version, shape)) = input else {
            return;
        };
        for (pointer, variants) in &shape.variants {
            let keys = BTreeMap::from_iter(variants.iter().filter_map(|variant| {
                let payload = replaced(shape.sample.as_ref()?, pointer, variant)?;
                Some((variant.clone(), self.compute(version, &payload)?))
            }));
            if keys.values().any(|key| Some(key) != self.example.as_ref()) {
                self.variants.insert(pointer.clone(), keys);
            }
        }
    }

    /// The committed key and the new one, for the first variant where they differ.
    pub(super) fn changed_variant(
        &self,
        new: &Self,
        version: u32,
        sample: &str,
    ) -> Option<(&String, String)> {
        self.variants.iter().find_map(|(pointer, keys)| {
            keys.iter().find_map(|(variant, before)| {
                let after = new.compute(version, &replaced(sample, pointer, variant)?)?;
                (*before != after).then_some((before, after))
            })
        })
    }

    /// Says how `new` differs from this committed key, whose example comes from `input`.
    pub(super) fn difference(&self, new: Option<&Self>, input: Input<'_>) -> Option<String> {
        let Some(new) = new else {
            return Some(format!("`{}` is removed", self.from));
        };
        let changed = input.and_then(|(version, shape)| {
            self.changed_variant(new, *version, shape.sample.as_ref()?)
        });
        match changed.or_else(|| self.example.as_ref().zip(new.example_for(input))) {
            Some((before, after)) if self.from == new.from => (*before != after)
                .then(|| format!("`{}` gives `{after}` instead of `{before}`", self.from)),
            Some((before, after)) if *before == after && !self.swaps_fields(new, input) => None,
            _ => (self.from != new.from)
                .then(|| format!("changes from `{}` to `{}`", self.from, new.from)),
        }
    }

    /// Two fields can have the same value in a sample, as booleans do.
    fn swaps_fields(&self, new: &Self, input: Input<'_>) -> bool {
        let is_field = |placeholder: &str| {
            let path = placeholder.strip_prefix("event.").unwrap_or(placeholder);
            input.is_some_and(|(_, shape)| shape.fields.contains_key(path))
        };
        let mut parts = self.from.split(['{', '}']).zip(new.from.split(['{', '}']));
        parts.any(|(old, new)| old != new && is_field(old) && is_field(new))
    }
}

fn replaced(sample: &str, pointer: &str, part: &str) -> Option<String> {
    let mut sample: Value = serde_json::from_str(sample).ok()?;
    *sample.pointer_mut(pointer)? = serde_json::from_str(part).ok()?;
    Some(sample.to_string())
}

/// Committed examples contain these values, so they must never change.
fn message(event: &str, version: u32, payload: &str) -> Option<Message> {
    let metadata = json!({
        "message_id": "00000000-0000-7000-8000-000000000001",
        "event_type": event,
        "schema_version": version,
        "aggregate": { "aggregate_type": "Aggregate", "aggregate_id": "aggregate-1", "sequence": 1001 },
        "correlation_id": "correlation-1",
        "causation_id": "cause-1",
        "producer": "producer",
        "occurred_at": "2000-01-01T00:00:00Z",
        "headers": {},
    });
    Some(Message {
        metadata: serde_json::from_value(metadata).ok()?,
        payload: payload.to_owned(),
    })
}
