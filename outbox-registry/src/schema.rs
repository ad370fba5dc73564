//! Turns the schemas of a contract into the one that a registry gets.
//!
//! Messages carry no id of a schema, so a reader validates them with the subject's newest one. That schema must therefore
//! accept the messages of older releases too. The contracts test ensures that the event's type decodes them. So the schema
//! has the fields that the type writes, but requires only those that it needs to decode a message.

use serde::Deserialize;
use serde_json::{Map, Value, json};

/// The files leave it out, and a registry would assume another draft.
const DRAFT: &str = "http://json-schema.org/draft-07/schema#";

/// What one release of an event's type writes and reads.
#[derive(Deserialize)]
pub(crate) struct Revision {
    pub(crate) encode: Value,
    /// `None` if it equals `encode`.
    decode: Option<Value>,
}

impl Revision {
    /// The schema to publish.
    pub(crate) fn schema(&self) -> Value {
        let mut schema = self.encode.clone();
        relax(&mut schema, self.decode.as_ref());
        document(&schema)
    }

    /// The schema that version 0.1.23 has published instead, if it differs. It requires each field that the type writes.
    pub(crate) fn strict_schema(&self) -> Option<Value> {
        Some(document(&self.encode)).filter(|strict| *strict != self.schema())
    }
}

fn document(schema: &Value) -> Value {
    // The schema of any value is `true`.
    let mut schema = schema.as_object().cloned().unwrap_or_else(Map::new);
    schema.insert("$schema".to_owned(), DRAFT.into());
    let mut schema = Value::from(schema);
    schema.sort_all_objects();
    schema
}

/// Removes each name from `required` that `decode` does not require at the same place, in all nested schemas.
///
/// It also writes `true` as `{}`, which means the same, because Karapace can't compare `true` with another schema.
fn relax(schema: &mut Value, decode: Option<&Value>) {
    if *schema == true {
        *schema = json!({});
    }
    let Value::Object(keywords) = schema else {
        return;
    };
    if let (Some(Value::Array(names)), Some(decode)) = (keywords.get_mut("required"), decode) {
        names.retain(|name| required(decode).contains(name));
        if names.is_empty() {
            keywords.remove("required");
        }
    }
    for (keyword, value) in keywords {
        let decode = decode.and_then(|decode| decode.get(keyword));
        match (keyword.as_str(), value) {
            ("properties" | "patternProperties" | "definitions", Value::Object(schemas)) => {
                for (name, schema) in schemas {
                    relax(schema, decode.and_then(|all| all.get(name)));
                }
            }
            ("items" | "allOf", Value::Array(schemas)) => {
                for (index, schema) in schemas.iter_mut().enumerate() {
                    relax(schema, decode.and_then(|all| all.get(index)));
                }
            }
            ("oneOf" | "anyOf", Value::Array(variants)) => {
                for (index, variant) in variants.iter_mut().enumerate() {
                    let decode = decode.and_then(|all| find_variant(variant, index, all));
                    relax(variant, decode);
                }
            }
            // For `additionalProperties`, `true` is the usual spelling.
            ("items", schema) | ("additionalProperties", schema @ Value::Object(_)) => {
                relax(schema, decode);
            }
            _ => {}
        }
    }
}

/// Finds the variant that reads what `written` writes. It has another index if serde skips a variant in one direction.
fn find_variant<'a>(written: &Value, index: usize, variants: &'a Value) -> Option<&'a Value> {
    let field = |name: &str| written.get("properties")?.get(name);
    let reads_it = |read: &&Value| {
        let mut needed = required(read).iter().filter_map(Value::as_str);
        let tag = |name: &str| read.get("properties")?.get(name)?.get("const");
        read.get("type") == written.get("type")
            && needed.all(|name| field(name).is_some_and(|field| field.get("const") == tag(name)))
    };
    let variants = variants.as_array()?;
    variants
        .get(index)
        .into_iter()
        .chain(variants)
        .find(reads_it)
}

fn required(schema: &Value) -> &[Value] {
    let names = schema.get("required").and_then(Value::as_array);
    names.map_or(&[], Vec::as_slice)
}
