//! The shape of a call's earlier answers: their types and the names of their fields, without values.

use std::collections::BTreeMap;
use std::fmt;

use serde_json::{Map, Value};

/// An object with more fields counts as a map.
const MAX_FIELDS: usize = 100;

/// All kinds of values that were seen in one place. The default has seen none.
#[derive(Debug, Default)]
pub(super) struct Shape {
    null: bool,
    boolean: bool,
    integer: bool,
    float: bool,
    string: bool,
    items: Option<Box<Shape>>,
    objects: usize,
    /// Each field, with the number of objects that have it.
    fields: BTreeMap<String, (usize, Shape)>,
    /// Whether the keys of the objects are values, such as ids.
    is_map: bool,
}

impl Shape {
    /// Returns `None` without a valid answer.
    pub(super) fn of(answers: &[String]) -> Option<Self> {
        let mut shape = None;
        for answer in answers.iter().flat_map(|json| serde_json::from_str(json)) {
            shape.get_or_insert_with(Self::default).add(&answer);
        }
        shape
    }

    fn add(&mut self, value: &Value) {
        match value {
            Value::Null => self.null = true,
            Value::Bool(_) => self.boolean = true,
            Value::Number(number) if number.is_f64() => self.float = true,
            Value::Number(_) => self.integer = true,
            Value::String(_) => self.string = true,
            Value::Array(values) => {
                let items = self.items.get_or_insert_default();
                values.iter().for_each(|value| items.add(value));
            }
            Value::Object(fields) => {
                self.objects += 1;
                for (name, value) in fields {
                    let (count, shape) = self.fields.entry(name.clone()).or_default();
                    *count += 1;
                    shape.add(value);
                }
                self.is_map |=
                    self.fields.len() > MAX_FIELDS || !fields.keys().all(|key| is_field_name(key));
            }
        }
    }

    pub(super) fn fits(&self, value: &Value) -> bool {
        match value {
            // An option that was always empty, or the items of an empty list.
            _ if self.has_no_type() => true,
            Value::Null => self.null,
            Value::Bool(_) => self.boolean,
            Value::Number(number) => self.float || (self.integer && !number.is_f64()),
            Value::String(_) => self.string,
            Value::Array(values) => (self.items.as_ref())
                .is_some_and(|items| values.iter().all(|value| items.fits(value))),
            Value::Object(fields) => self.objects > 0 && (self.is_map || self.has_fields(fields)),
        }
    }

    /// An unknown field is often a misspelt optional one, whose value the handler would lose.
    fn has_fields(&self, given: &Map<String, Value>) -> bool {
        let are_known = given.keys().all(|name| self.fields.contains_key(name));
        let fits = |(name, (count, shape)): (&String, &(usize, Self))| match given.get(name) {
            Some(value) => shape.fits(value),
            None => *count < self.objects || shape.null,
        };
        (are_known || self.fields.is_empty()) && self.fields.iter().all(fits)
    }

    fn has_no_type(&self) -> bool {
        let is_scalar = self.boolean || self.integer || self.float || self.string;
        !is_scalar && self.items.is_none() && self.objects == 0
    }

    fn object(&self) -> String {
        if self.is_map {
            return "{..}".to_owned();
        }
        let fields = self.fields.iter().map(|(name, (count, shape))| {
            let optional = if *count < self.objects { "?" } else { "" };
            format!("\"{name}\"{optional}: {shape}")
        });
        format!("{{{}}}", Vec::from_iter(fields).join(", "))
    }
}

/// Whether a key looks like the name of a field, such as `line2`, and not like an id or an address.
fn is_field_name(key: &str) -> bool {
    let name = key.trim_end_matches(|c: char| c.is_ascii_digit());
    let is_letter = |c: char| c.is_ascii_alphabetic() || c == '_' || c == '-';
    (1..=40).contains(&name.len())
        && key.len() - name.len() <= 2
        && !name.ends_with('-')
        && name.chars().all(is_letter)
}

/// Prints, for example, `{"amount": integer, "note"?: string or null}`.
impl fmt::Display for Shape {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = |is_seen: bool, name: &str| is_seen.then(|| name.to_owned());
        let kinds = [
            (self.objects > 0).then(|| self.object()),
            self.items.as_ref().map(|items| format!("[{items}]")),
            name(self.string, "string"),
            name(self.float, "number"),
            name(self.integer && !self.float, "integer"),
            name(self.boolean, "boolean"),
            name(self.has_no_type() && !self.null, "any"),
            name(self.null, "null"),
        ];
        f.write_str(&Vec::from_iter(kinds.into_iter().flatten()).join(" or "))
    }
}
