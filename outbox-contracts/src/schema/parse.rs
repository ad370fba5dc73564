//! Reads a JSON Schema of draft 7 into a [`Model`].
//!
//! Subschemas are combined as serde's `flatten` combines types: `additionalProperties` applies to the fields that none
//! of them has.

use std::collections::{BTreeMap, HashMap};
use std::ops::RangeInclusive;

use percent_encoding::percent_decode_str;
use serde_json::{Map, Value};

use super::model::{Field, Kind, List, Model, Node, Object, Variant};
use super::{ANNOTATIONS, ENCRYPTED};

const MAX_DEPTH: usize = 128;
const MAX_VARIANTS: usize = 10_000;
const MAX_NODES: usize = 100_000;
const TYPES: [&str; 7] = [
    "null", "boolean", "integer", "number", "string", "array", "object",
];

/// The patterns of schemars for what a decimal type writes and reads. They count as the format `decimal`.
const DECIMALS: [&str; 2] = [r"^-?\d+(\.\d+)?$", r"^-?\d+(\.\d+)?([eE]\d+)?$"];

/// Keywords that only combine or hold subschemas.
const COMBINING: &[&str] = &["$ref", "allOf", "anyOf", "oneOf", "definitions", "$defs"];
/// The other keywords that the model represents.
const RESTRICTING: &[&str] = &[
    "type",
    "const",
    "enum",
    "format",
    "minimum",
    "maximum",
    "minLength",
    "maxLength",
    "pattern",
    "items",
    "additionalItems",
    "minItems",
    "maxItems",
    "uniqueItems",
    "properties",
    "required",
    "patternProperties",
    "additionalProperties",
];

/// The error says why the schema can't be compared.
type Result<T> = std::result::Result<T, String>;

/// Schemas that all apply to a value.
#[derive(Clone, Default)]
struct All<'a>(Vec<&'a Map<String, Value>>);

struct Parser<'a> {
    root: &'a Value,
    /// The schemas of each node. Nodes are parsed in this order, so recursive types need no recursion.
    sources: Vec<Vec<&'a Value>>,
    ids: HashMap<Vec<*const Value>, usize>,
}

pub(super) fn parse(root: &Value) -> Result<Model> {
    let mut parser = Parser {
        root,
        sources: Vec::new(),
        ids: HashMap::new(),
    };
    parser.node([root]);
    let mut nodes = Vec::new();
    while let Some(schemas) = parser.sources.get(nodes.len()).cloned() {
        if nodes.len() == MAX_NODES {
            return Err(format!("it has more than {MAX_NODES} parts"));
        }
        let mut choices = vec![All::default()];
        for schema in schemas {
            choices = product(&choices, &parser.choices(schema, 0)?)?;
        }
        let mut variants = Vec::new();
        for all in &choices {
            all.check_keywords()?;
            variants.extend(parser.variants(all));
        }
        nodes.push(variants);
    }
    Ok(Model(nodes))
}

impl<'a> Parser<'a> {
    fn node(&mut self, schemas: impl IntoIterator<Item = &'a Value>) -> Node {
        let schemas: Vec<_> = schemas.into_iter().collect();
        let mut key: Vec<_> = schemas
            .iter()
            .map(|schema| std::ptr::from_ref(*schema))
            .collect();
        key.sort();
        key.dedup();
        let id = *self.ids.entry(key).or_insert_with(|| {
            self.sources.push(schemas);
            self.sources.len() - 1
        });
        Node { id, only: None }
    }

    /// Resolves `$ref`, `allOf`, `anyOf` and `oneOf`. A value must fit one of the results.
    fn choices(&self, schema: &'a Value, depth: usize) -> Result<Vec<All<'a>>> {
        let keywords = match schema {
            _ if depth > MAX_DEPTH => return Err("a `$ref` refers to itself".to_owned()),
            Value::Bool(true) => return Ok(vec![All::default()]),
            Value::Bool(false) => return Ok(Vec::new()),
            Value::Object(keywords) => keywords,
            _ => return Err("a subschema is not an object".to_owned()),
        };
        let list = |keyword| keywords.get(keyword).and_then(Value::as_array);
        let target = keywords
            .get("$ref")
            .map(|target| self.resolve(target))
            .transpose()?;
        let mut choices = vec![All(vec![keywords])];
        for part in target
            .into_iter()
            .chain(list("allOf").into_iter().flatten())
        {
            choices = product(&choices, &self.choices(part, depth + 1)?)?;
        }
        for options in [list("anyOf"), list("oneOf")].into_iter().flatten() {
            let mut any = Vec::new();
            for option in options {
                any.extend(self.choices(option, depth + 1)?);
            }
            choices = product(&choices, &any)?;
        }
        Ok(choices)
    }

    fn resolve(&self, target: &Value) -> Result<&'a Value> {
        let pointer = target.as_str().and_then(|target| target.strip_prefix('#'));
        let found = pointer
            .and_then(|pointer| percent_decode_str(pointer).decode_utf8().ok())
            .and_then(|pointer| self.root.pointer(&pointer));
        found.ok_or_else(|| format!("the `$ref` {target} is not in the schema"))
    }

    fn variants(&mut self, all: &All<'a>) -> Vec<Variant> {
        let is_known = |name: &str| {
            [ANNOTATIONS, COMBINING, RESTRICTING]
                .iter()
                .any(|list| list.contains(&name))
        };
        let keywords = || all.0.iter().flat_map(|keywords| keywords.iter());
        let unknown = keywords().filter(|(name, _)| !is_known(name) && !name.starts_with("x-"));
        let unknown: Vec<_> = unknown
            .map(|(name, value)| (name.clone(), value.clone()))
            .collect();
        let kinds = match all.constants() {
            Some(values) => values.into_iter().cloned().map(Kind::Constant).collect(),
            None if !keywords().any(|(name, _)| RESTRICTING.contains(&name.as_str())) => {
                vec![Kind::Any]
            }
            None => all
                .types()
                .into_iter()
                .flat_map(|name| self.kinds(name, all))
                .collect(),
        };
        let plaintext = (all.get("definitions"))
            .find_map(|definitions| definitions.get("plaintext"))
            .filter(|_| all.format() == Some(ENCRYPTED))
            .map(|schema| self.node([schema]));
        let variant = |kind: Kind| {
            let mut opaque = unknown.clone();
            let mut add = |name: &'static str| {
                opaque.extend(all.get(name).map(|value| (name.to_owned(), value.clone())))
            };
            match &kind {
                Kind::Text(..) if !all.is_decimal() => add("pattern"),
                Kind::Integer(_)
                    if all
                        .format()
                        .is_some_and(|name| integer_range(name).is_none()) =>
                {
                    add("format")
                }
                Kind::Float(None, _) => add("format"),
                // An `Option` adds null to the schema of its value.
                Kind::Constant(Value::Null) => opaque.clear(),
                _ => {}
            }
            Variant {
                plaintext: plaintext.filter(|_| matches!(kind, Kind::Text(..))),
                kind,
                opaque,
            }
        };
        kinds.into_iter().map(variant).collect()
    }

    fn kinds(&mut self, json_type: &str, all: &All<'a>) -> Vec<Kind> {
        let bounds = |keyword| all.get(keyword).filter_map(Value::as_number);
        vec![match json_type {
            "null" => Kind::Constant(Value::Null),
            "boolean" => return vec![Kind::Constant(false.into()), Kind::Constant(true.into())],
            "integer" => {
                let (min, max) = all
                    .format()
                    .and_then(integer_range)
                    .unwrap_or((i128::MIN, i128::MAX));
                let whole = |keyword, round: fn(f64) -> f64| {
                    bounds(keyword).filter_map(move |n| {
                        n.as_i128().or_else(|| Some(round(n.as_f64()?) as i128))
                    })
                };
                let min = whole("minimum", f64::ceil).fold(min, i128::max);
                Kind::Integer(min..=whole("maximum", f64::floor).fold(max, i128::min))
            }
            "number" => {
                let bits = match all.format() {
                    Some("float") => Some(f32::MANTISSA_DIGITS),
                    Some("double") => Some(f64::MANTISSA_DIGITS),
                    _ => None,
                };
                let floats = |keyword| bounds(keyword).filter_map(serde_json::Number::as_f64);
                let min = floats("minimum").fold(f64::NEG_INFINITY, f64::max);
                Kind::Float(bits, min..=floats("maximum").fold(f64::INFINITY, f64::min))
            }
            "string" => Kind::Text(
                (all.format().or(all.is_decimal().then_some("decimal"))).map(str::to_owned),
                all.length("minLength", "maxLength"),
            ),
            "array" => Kind::List(self.list(all)),
            _ => Kind::Object(self.object(all)),
        }]
    }

    fn list(&mut self, all: &All<'a>) -> List {
        let tuples = all.get("items").filter_map(Value::as_array);
        let count = tuples.map(Vec::len).max().unwrap_or_default();
        let mut element = |index: usize| {
            self.node(
                all.0
                    .iter()
                    .filter_map(|&keywords| match keywords.get("items")? {
                        Value::Array(tuple) => {
                            tuple.get(index).or_else(|| keywords.get("additionalItems"))
                        }
                        each => Some(each),
                    }),
            )
        };
        List {
            first: (0..count).map(&mut element).collect(),
            rest: element(count),
            length: all.length("minItems", "maxItems"),
            is_unique: all.get("uniqueItems").any(|value| *value == true),
        }
    }

    fn object(&mut self, all: &All<'a>) -> Object {
        let by_name = |keyword| {
            let mut schemas = BTreeMap::<&'a str, Vec<&'a Value>>::new();
            for (name, schema) in all.get(keyword).filter_map(Value::as_object).flatten() {
                schemas.entry(name).or_default().push(schema);
            }
            schemas
        };
        let required = all.get("required").filter_map(Value::as_array).flatten();
        let required: Vec<_> = required.filter_map(Value::as_str).collect();
        let mut properties = by_name("properties");
        for &name in &required {
            properties.entry(name).or_default();
        }
        let mut fields = BTreeMap::new();
        for (name, schemas) in properties {
            let (node, is_required) = (self.node(schemas), required.contains(&name));
            fields.insert(name.to_owned(), Field { node, is_required });
        }
        let patterns = by_name("patternProperties").into_iter();
        let patterns = patterns
            .map(|(pattern, schemas)| (pattern.to_owned(), self.node(schemas)))
            .collect();
        let rest: Vec<_> = all.get("additionalProperties").collect();
        let is_closed = rest.iter().any(|schema| **schema == false);
        Object {
            fields,
            patterns,
            rest: (!is_closed && !rest.is_empty()).then(|| self.node(rest)),
            is_closed,
        }
    }
}

impl<'a> All<'a> {
    fn get(&self, keyword: &'static str) -> impl Iterator<Item = &'a Value> {
        self.0
            .iter()
            .filter_map(move |&keywords| keywords.get(keyword))
    }

    /// A keyword with a value of the wrong type would otherwise restrict nothing.
    fn check_keywords(&self) -> Result<()> {
        let is_type = |name: &Value| TYPES.iter().any(|known| name == known);
        for (name, value) in self.0.iter().flat_map(|keywords| keywords.iter()) {
            let is_valid = match name.as_str() {
                "type" => value
                    .as_array()
                    .map_or_else(|| is_type(value), |names| names.iter().all(is_type)),
                "allOf" | "anyOf" | "oneOf" | "enum" | "required" => value.is_array(),
                "properties" | "patternProperties" => value.is_object(),
                "minLength" | "maxLength" | "minItems" | "maxItems" => value.is_u64(),
                "minimum" | "maximum" => value.is_number(),
                "format" | "pattern" => value.is_string(),
                "uniqueItems" => value.is_boolean(),
                _ => true,
            };
            if !is_valid {
                return Err(format!("the keyword `{name}` has an invalid value"));
            }
        }
        Ok(())
    }

    fn format(&self) -> Option<&'a str> {
        self.get("format").find_map(Value::as_str)
    }

    fn is_decimal(&self) -> bool {
        matches!(self.get("pattern").collect::<Vec<_>>()[..], [pattern] if DECIMALS.iter().any(|known| pattern == known))
    }

    fn length(&self, min: &'static str, max: &'static str) -> RangeInclusive<u64> {
        let bounds = |keyword| self.get(keyword).filter_map(Value::as_u64);
        bounds(min).max().unwrap_or(0)..=bounds(max).min().unwrap_or(u64::MAX)
    }

    fn types(&self) -> Vec<&'static str> {
        let allows = |name: &str| {
            let is_it = |value: &Value| *value == name || (name == "integer" && *value == "number");
            self.get("type").all(|value| {
                is_it(value) || value.as_array().is_some_and(|list| list.iter().any(is_it))
            })
        };
        let is_redundant = |name: &str| name == "integer" && allows("number");
        TYPES
            .into_iter()
            .filter(|name| allows(name) && !is_redundant(name))
            .collect()
    }

    /// The values that each `const` and `enum` allows. `None` without these keywords.
    fn constants(&self) -> Option<Vec<&'a Value>> {
        let lists = self
            .get("enum")
            .filter_map(Value::as_array)
            .map(Vec::from_iter);
        let lists = lists.chain(self.get("const").map(|value| vec![value]));
        lists.reduce(|one, other| {
            one.into_iter()
                .filter(|value| other.contains(value))
                .collect()
        })
    }
}

fn product<'a>(left: &[All<'a>], right: &[All<'a>]) -> Result<Vec<All<'a>>> {
    if left.len().saturating_mul(right.len()) > MAX_VARIANTS {
        return Err(format!("a value has more than {MAX_VARIANTS} variants"));
    }
    let pairs = left
        .iter()
        .flat_map(|one| right.iter().map(move |other| (one, other)));
    Ok(pairs
        .map(|(one, other)| All([&one.0[..], &other.0[..]].concat()))
        .collect())
}

/// The values of a format such as `uint32`. For most types, schemars writes no `maximum`.
fn integer_range(format: &str) -> Option<(i128, i128)> {
    Some(match format {
        "int8" => (i8::MIN.into(), i8::MAX.into()),
        "int16" => (i16::MIN.into(), i16::MAX.into()),
        "int32" => (i32::MIN.into(), i32::MAX.into()),
        "int64" | "int" => (i64::MIN.into(), i64::MAX.into()),
        // One less, so that `uint128` does not fit into it.
        "int128" => (i128::MIN, i128::MAX - 1),
        "uint8" => (0, u8::MAX.into()),
        "uint16" => (0, u16::MAX.into()),
        "uint32" => (0, u32::MAX.into()),
        "uint64" | "uint" => (0, u64::MAX.into()),
        "uint128" => (0, i128::MAX),
        _ => return None,
    })
}
