//! The fields of a type and a sample of it, from its `Deserialize` alone.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

use outbox_runtime::__private::facts::{Expected, Stop, Trace};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::stable_hash;

const MAX_DEPTH: usize = 8;

pub(super) const OBJECT: &str = "object";
pub(super) const ENUM: &str = "enum";
/// An enum with `#[serde(other)]`.
pub(super) const OPEN_ENUM: &str = "open enum";
/// A type that does not reveal its content, such as a map, an untagged enum or a struct with `flatten`.
pub(super) const UNCHECKED: &str = "unchecked";

/// The fields and variants by their path, such as `lines.*.sku`. The empty path is the whole value, unless it is a struct.
pub(super) type Fields = BTreeMap<String, Field>;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Shape {
    pub(super) fields: Fields,
    /// JSON in one line. `None` if the type rejects all generated values.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) sample: Option<String>,
}

/// Written as `i64` or `optional string or null`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(into = "String", from = "String")]
pub(super) struct Field {
    pub(super) kind: String,
    pub(super) is_nullable: bool,
    pub(super) is_optional: bool,
}

impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let optional = if self.is_optional { "optional " } else { "" };
        let null = if self.is_nullable { " or null" } else { "" };
        write!(f, "{optional}{}{null}", self.kind)
    }
}

impl From<Field> for String {
    fn from(field: Field) -> Self {
        field.to_string()
    }
}

impl From<String> for Field {
    fn from(text: String) -> Self {
        Self {
            kind: text
                .trim_start_matches("optional ")
                .trim_end_matches(" or null")
                .to_owned(),
            is_nullable: text.ends_with(" or null"),
            is_optional: text.starts_with("optional "),
        }
    }
}

impl Shape {
    pub(super) fn of(trace: Trace) -> Self {
        let mut walk = Walk {
            trace,
            path: Vec::new(),
            outer: Vec::new(),
            fields: Fields::new(),
        };
        let sample = walk.value().map(|mut sample| {
            sample.sort_all_objects();
            sample.to_string()
        });
        let mut fields = walk.fields;
        fields.retain(|path, field| !path.is_empty() || field.kind != OBJECT || field.is_nullable);
        Self { fields, sample }
    }

    /// A version that only a hand-written `decode` knows.
    pub(super) fn unchecked() -> Self {
        Self {
            fields: [(String::new(), UNCHECKED.to_owned().into())].into(),
            sample: None,
        }
    }
}

struct Walk {
    trace: Trace,
    /// The fields and variants that lead to the current value. `None` is an item of a list.
    path: Vec<Option<&'static str>>,
    /// The types along `path`, to end recursion.
    outer: Vec<Expected>,
    fields: Fields,
}

impl Walk {
    /// Gives the type a value at the current path. Returns `None` if it accepts it there.
    fn offer(&self, value: Value) -> Option<Stop> {
        let input = self.path.iter().rfold(value, |inner, step| match *step {
            Some(name) => json!({ name: inner }),
            None => json!([inner]),
        });
        let depth = self.path.len();
        match catch_unwind(AssertUnwindSafe(|| (self.trace)(&input))) {
            Ok(result) => result.err().filter(|stop| stop.depth >= depth),
            Err(_) => Some(Stop {
                expected: Expected::Other,
                depth,
                is_nullable: false,
            }),
        }
    }

    fn first_accepted(&self, values: impl IntoIterator<Item = Value>) -> Option<Value> {
        values
            .into_iter()
            .find(|value| self.offer(value.clone()).is_none())
    }

    fn name(&self, child: Option<&str>) -> String {
        let steps = self
            .path
            .iter()
            .map(|step| step.unwrap_or("*"))
            .chain(child);
        Vec::from_iter(steps.map(|step| step.replace('.', "%2E"))).join(".")
    }

    fn child(&mut self, step: Option<&'static str>) -> Option<Value> {
        self.path.push(step);
        let sample = self.value();
        self.path.pop();
        sample
    }

    /// Records the current value and its content. Returns a sample, which depends on the path so that fields differ.
    fn value(&mut self) -> Option<Value> {
        let (expected, is_nullable) = self
            .offer(Value::Null)
            .map_or((Expected::Other, false), |stop| {
                (stop.expected, stop.is_nullable)
            });
        let is_recursive = expected != Expected::List && self.outer.contains(&expected);
        let seed = stable_hash(&self.name(None));
        let scalars = [
            json!(100 + seed % 900),
            json!(1 + seed % 99),
            json!(1),
            json!(true),
        ];
        self.outer.push(expected);
        let (kind, sample) = match expected {
            _ if is_recursive || self.path.len() > MAX_DEPTH => (UNCHECKED, None),
            Expected::Scalar(kind) => (kind, self.first_accepted(scalars)),
            Expected::Unit => ("unit", None),
            Expected::Text => self.text(seed).unwrap_or(("restricted string", None)),
            Expected::List => {
                let items = Value::from_iter(self.child(None));
                ("list", self.first_accepted([items]))
            }
            Expected::Tuple(length) => {
                let tuples = [json!(1 + seed % 23), json!(1), json!("a")]
                    .map(|item| vec![item; length].into());
                ("tuple", self.first_accepted(tuples))
            }
            Expected::Struct(_, names) => (OBJECT, self.object(&names.iter().copied().collect())),
            Expected::Enum(_, names) => self.variants(&names.iter().copied().collect(), seed),
            Expected::Field(_) | Expected::Other => match self.first_accepted([json!({})]) {
                Some(map) => (UNCHECKED, Some(map)),
                None => self
                    .text(seed)
                    .unwrap_or_else(|| (UNCHECKED, self.first_accepted(scalars))),
            },
        };
        self.outer.pop();
        let field = Field {
            kind: kind.to_owned(),
            is_nullable,
            is_optional: false,
        };
        self.fields.insert(self.name(None), field);
        sample
    }

    /// Names a string after the first format that it accepts.
    fn text(&self, seed: u32) -> Option<(&'static str, Option<Value>)> {
        let number = 100 + seed % 900;
        let formats = [
            ("string", format!("Text-{number}")),
            ("uuid", format!("{seed:08x}-0000-7000-8000-00000000000a")),
            ("date", format!("2{number}-01-02")),
            ("timestamp", format!("2{number}-01-02T03:04:05Z")),
            ("local timestamp", format!("2{number}-01-02T03:04:05")),
            ("time", format!("03:04:05.{number}")),
            ("decimal", format!("{number}.50")),
        ];
        let others = [
            number.to_string(),
            format!("user{number}@example.com"),
            format!("https://example.com/{number}"),
            "EUR".to_owned(),
            "DE".to_owned(),
            "a".to_owned(),
        ];
        let mut all = formats
            .into_iter()
            .chain(others.map(|text| ("restricted string", text)));
        all.find_map(|(kind, text)| Some((kind, Some(self.first_accepted([text.into()])?))))
    }

    fn object(&mut self, names: &BTreeSet<&'static str>) -> Option<Value> {
        let samples = names
            .iter()
            .filter_map(|&name| Some((name, self.child(Some(name))?)));
        let mut samples: BTreeMap<_, _> = samples.collect();
        let required = self.required(&mut samples);
        for name in names {
            let path = self.name(Some(name));
            if let Some(field) = self.fields.get_mut(&path) {
                field.is_optional = required
                    .as_ref()
                    .map_or(field.is_nullable, |all| !all.contains_key(*name));
            }
        }
        let mut object = required?;
        for (name, sample) in samples {
            object.insert(name.to_owned(), sample);
            // An alias is rejected beside its field.
            if self.offer(object.clone().into()).is_some() {
                object.remove(name);
            }
        }
        self.first_accepted([object.into()])
    }

    /// Takes the fields that the type reports as missing, one by one. Returns `None` if one has no sample.
    fn required(&self, samples: &mut BTreeMap<&str, Value>) -> Option<Map<String, Value>> {
        let mut object = Map::new();
        while let Some(Expected::Field(name)) =
            self.offer(object.clone().into()).map(|stop| stop.expected)
        {
            object.insert(name.to_owned(), samples.remove(name)?);
        }
        Some(object)
    }

    fn variants(
        &mut self,
        names: &BTreeSet<&'static str>,
        seed: u32,
    ) -> (&'static str, Option<Value>) {
        let mut samples = Vec::new();
        for &name in names {
            samples.push(
                self.child(Some(name))
                    .map_or(json!(name), |data| json!({ name: data })),
            );
        }
        let first = (seed as usize).checked_rem(samples.len());
        samples.rotate_left(first.unwrap_or_default());
        let is_open = self.offer(json!("an unknown variant")).is_none();
        (
            if is_open { OPEN_ENUM } else { ENUM },
            self.first_accepted(samples),
        )
    }
}
