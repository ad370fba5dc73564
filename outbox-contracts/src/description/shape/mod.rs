//! The fields of a type and a sample of it, from its `Deserialize` alone.

mod buffered;

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

use outbox_runtime::__private::facts::{Defaults, Expected, LAST, Stop, Trace};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::file::Format;
use super::stable_hash;

const MAX_DEPTH: usize = 8;
const UNKNOWN_VARIANT: &str = "an unknown variant";

pub(super) const OBJECT: &str = "object";
/// An object that reveals only its required fields: it has `flatten` or `tag`, or is inside of such a type.
pub(super) const PARTIAL: &str = "partial object";
pub(super) const ENUM: &str = "enum";
/// An enum with `#[serde(other)]`.
pub(super) const OPEN_ENUM: &str = "open enum";
/// A type that does not reveal its content, such as a map or an untagged enum.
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
    /// A sample of each variant, by the JSON pointer of its enum.
    #[serde(skip)]
    pub(super) variants: BTreeMap<String, Vec<String>>,
    /// `None` if the shape was read from a file.
    #[serde(skip)]
    trace: Option<Trace>,
}

/// Written as `i64` or `optional string or null`.
#[derive(Clone, Serialize, Deserialize)]
#[serde(into = "String", from = "String")]
pub(super) struct Field {
    pub(super) kind: String,
    pub(super) is_nullable: bool,
    pub(super) is_optional: bool,
    /// Whether it may have a default, which a field without a sample hides. The file lacks this.
    pub(super) is_hidden: bool,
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
            is_hidden: false,
        }
    }
}

impl Shape {
    pub(super) fn of(trace: Trace) -> Self {
        let mut walk = Walk {
            trace,
            path: Vec::new(),
            names: Vec::new(),
            variants: BTreeMap::new(),
            outer: Vec::new(),
            fields: Fields::new(),
        };
        let sample = walk.value().map(one_line);
        let mut fields = walk.fields;
        fields.retain(|path, field| !path.is_empty() || field.kind != OBJECT || field.is_nullable);
        Self {
            fields,
            sample,
            variants: walk.variants,
            trace: Some(trace),
        }
    }

    /// The shape of a type whose attribute has listed the defaults of its own fields.
    pub(super) fn declared(trace: Trace, defaults: Defaults, format: Format) -> Self {
        let mut shape = Self::of(trace);
        let is_enum = shape.fields.get("").is_some_and(|one| one.kind != OBJECT);
        for (path, field) in &mut shape.fields {
            let is_own = path.matches('.').count() == usize::from(is_enum);
            if field.is_hidden && is_own && format != Format::First {
                field.is_optional |= defaults.iter().any(|one| plain(one) == plain(path));
                field.is_hidden = false;
            }
        }
        shape
    }

    /// A version that only a hand-written `decode` knows.
    pub(super) fn unchecked() -> Self {
        Self {
            fields: [(String::new(), UNCHECKED.to_owned().into())].into(),
            sample: None,
            variants: BTreeMap::new(),
            trace: None,
        }
    }

    /// Whether the type refuses the sample of another release.
    pub(super) fn rejects(&self, sample: &str) -> bool {
        let (Some(trace), Ok(sample)) = (self.trace, serde_json::from_str(sample)) else {
            return false;
        };
        !catch_unwind(AssertUnwindSafe(|| trace(&sample))).is_ok_and(|result| result.is_ok())
    }
}

fn one_line(mut sample: Value) -> String {
    sample.sort_all_objects();
    sample.to_string()
}

/// A name without what `rename_all` changes: the case and the separators.
pub(super) fn plain(name: &str) -> String {
    name.to_lowercase().replace(['_', '-'], "")
}

/// A name as one part of a path in [`Fields`].
pub(super) fn escaped(name: &str) -> String {
    name.replace('.', "%2E")
}

enum Step {
    Item,
    Variant(&'static str),
    Field(&'static str),
    /// A field of a [`PARTIAL`] object, and the fields that the type demands before it.
    Buffered(&'static str, Map<String, Value>),
}

impl Step {
    fn name(&self) -> Option<&'static str> {
        match *self {
            Self::Item => None,
            Self::Variant(name) | Self::Field(name) | Self::Buffered(name, _) => Some(name),
        }
    }

    fn around(&self, inner: Value) -> Value {
        match self {
            Self::Item => json!([inner]),
            Self::Variant(name) | Self::Field(name) => json!({ *name: inner }),
            Self::Buffered(name, before) => {
                let mut object = before.clone();
                object.insert(format!("{LAST}{name}"), inner.clone());
                object.insert(format!("{LAST}{LAST}{name}"), inner);
                object.into()
            }
        }
    }
}

struct Walk {
    trace: Trace,
    /// The objects and lists around the current value.
    path: Vec<Step>,
    /// The current path in `fields`. Unlike `path`, it has tags and their values.
    names: Vec<&'static str>,
    variants: BTreeMap<String, Vec<String>>,
    /// The types along `path`, to end recursion.
    outer: Vec<Expected>,
    fields: Fields,
}

impl Walk {
    /// Gives the type a value at the current path. Returns `None` if it accepts it there.
    fn offer(&self, value: Value) -> Option<Stop> {
        let input = self
            .path
            .iter()
            .rfold(value, |inner, step| step.around(inner));
        let depth = self.path.len();
        match catch_unwind(AssertUnwindSafe(|| (self.trace)(&input))) {
            Ok(result) => result
                .err()
                .filter(|stop| stop.depth >= depth || self.is_rejected_in_buffer(stop)),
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
        let names = self.names.iter().copied().chain(child);
        Vec::from_iter(names.map(escaped)).join(".")
    }

    fn inside<T>(&mut self, step: Step, visit: impl FnOnce(&mut Self) -> T) -> T {
        self.names.push(step.name().unwrap_or("*"));
        self.path.push(step);
        let result = visit(self);
        self.path.pop();
        self.names.pop();
        result
    }

    fn record(&mut self, child: Option<&str>, kind: &str) {
        self.fields.insert(self.name(child), kind.to_owned().into());
    }

    /// Records the current value and its content. Returns a sample, which depends on the path so that fields differ.
    fn value(&mut self) -> Option<Value> {
        let (expected, is_nullable) = self
            .offer(Value::Null)
            .map_or((Expected::Other, false), |stop| {
                (stop.expected, stop.is_nullable)
            });
        let expected = match expected {
            Expected::Other => self.guess(),
            known => known,
        };
        let is_recursive = matches!(expected, Expected::Struct(..) | Expected::Enum(..))
            && self.outer.contains(&expected);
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
                let items = Value::from_iter(self.inside(Step::Item, Self::value));
                ("list", self.first_accepted([items]))
            }
            Expected::Tuple(length) => {
                let tuples = [json!(1 + seed % 23), json!(1), json!("a")]
                    .map(|item| vec![item; length].into());
                ("tuple", self.first_accepted(tuples))
            }
            Expected::Struct(_, &[tag, content]) if self.is_adjacently_tagged(tag, content) => {
                self.partial(Map::new(), Some(tag))
            }
            Expected::Field(_) => self.partial(Map::new(), None),
            Expected::Struct(_, names) => (OBJECT, self.object(&names.iter().copied().collect())),
            Expected::Enum(_, names) => self.variants(&names.iter().copied().collect()),
            Expected::Duplicate(_) | Expected::Other => match self.first_accepted([json!({})]) {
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
            is_hidden: false,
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
            .filter_map(|&name| Some((name, self.inside(Step::Field(name), Self::value)?)));
        let mut samples: BTreeMap<_, _> = samples.collect();
        let required = self.required(&mut samples);
        for name in names {
            let path = self.name(Some(name));
            if let Some(field) = self.fields.get_mut(&path) {
                field.is_optional = required
                    .as_ref()
                    .map_or(field.is_nullable, |all| !all.contains_key(*name));
                field.is_hidden = required.is_none();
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

    fn variants(&mut self, names: &BTreeSet<&'static str>) -> (&'static str, Option<Value>) {
        let mut samples = Vec::new();
        for &name in names {
            if self.offer(json!(name)).is_none() {
                self.record(Some(name), "unit");
                samples.push(json!(name));
            } else if let Some(data) = self.inside(Step::Variant(name), Self::value) {
                samples.push(json!({ name: data }));
            }
        }
        let is_open = self.offer(json!(UNKNOWN_VARIANT)).is_none();
        (if is_open { OPEN_ENUM } else { ENUM }, self.choose(samples))
    }

    /// Records the samples of an enum's variants, and returns one.
    fn choose(&mut self, mut samples: Vec<Value>) -> Option<Value> {
        let steps = self.path.iter().map(|step| step.name().unwrap_or("0"));
        let pointer = steps.map(|step| format!("/{}", step.replace('~', "~0").replace('/', "~1")));
        let recorded = self.variants.entry(pointer.collect()).or_default();
        recorded.extend(samples.iter().cloned().map(one_line));
        let first = (stable_hash(&self.name(None)) as usize).checked_rem(samples.len())?;
        samples.rotate_left(first);
        self.first_accepted(samples)
    }
}
