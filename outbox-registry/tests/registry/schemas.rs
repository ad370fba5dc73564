//! The schema that the registry gets.
#![allow(dead_code, reason = "only the schemas of the types are used")]

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde_json::{Value, json};

use crate::mock::Mock;
use crate::{contract, revision};

#[derive(JsonSchema)]
struct Line {
    sku: String,
    note: Option<String>,
    #[serde(default)]
    count: u32,
}

#[derive(JsonSchema)]
#[serde(tag = "kind")]
enum Method {
    #[serde(skip_serializing)]
    Cheque {
        bank: Option<String>,
    },
    Transfer {
        bank: String,
        note: Option<String>,
    },
    Card {
        bank: Option<String>,
    },
}

#[derive(JsonSchema)]
enum Delivery {
    #[serde(skip_deserializing)]
    Courier {
        phone: Option<String>,
    },
    Parcel {
        floor: Option<u8>,
    },
}

#[derive(JsonSchema)]
struct Part {
    name: Option<String>,
    parts: Vec<Self>,
}

#[derive(JsonSchema)]
struct Paid {
    line: Line,
    gift: Option<Line>,
    list: Vec<Line>,
    pair: (u8, Line),
    by_name: BTreeMap<String, Line>,
    by_number: BTreeMap<u8, Line>,
    method: Option<Method>,
    delivery: Delivery,
    part: Part,
    #[serde(skip_deserializing)]
    total: u32,
    /// A field can have the name of a keyword.
    required: Line,
}

fn published<T: JsonSchema>() -> Value {
    let registry = Mock::start();
    let folder = contract(&[revision::<T>()]);
    for done in ["published", "unchanged"] {
        assert_eq!(
            registry.publish(&folder, ""),
            (0, format!("paid.v1: {done}\n"))
        );
    }
    registry.state().versions.remove(0)
}

#[test]
fn only_the_fields_that_decoding_needs_are_required() {
    let schema = published::<Paid>();
    let required = |path: &str| {
        let names = schema.pointer(path).expect(path)["required"].as_array();
        let mut names = Vec::from_iter(names.into_iter().flatten().filter_map(Value::as_str));
        names.sort_unstable();
        names.join(" ")
    };
    for (path, names) in [
        (
            "",
            "by_name by_number delivery line list pair part required",
        ),
        ("/properties/line", "sku"),
        ("/properties/gift", "sku"),
        ("/properties/required", "sku"),
        ("/properties/list/items", "sku"),
        ("/properties/pair/items/1", "sku"),
        ("/properties/by_name/additionalProperties", "sku"),
        (r"/properties/by_number/patternProperties/^\d+$", "sku"),
        ("/properties/method/anyOf/0/oneOf/0", "bank kind"),
        ("/properties/method/anyOf/0/oneOf/1", "kind"),
        ("/properties/delivery/oneOf/0", "Courier"),
        ("/properties/delivery/oneOf/1", "Parcel"),
        ("/properties/delivery/oneOf/1/properties/Parcel", ""),
        ("/properties/part", "parts"),
        ("/definitions/Part", "parts"),
    ] {
        assert_eq!(required(path), names, "{path} in {schema:#}");
    }
    assert_eq!(schema["properties"]["total"]["type"], "integer");
}

#[test]
fn any_value_is_an_empty_schema() {
    #[derive(JsonSchema)]
    struct Noted {
        details: Value,
        list: Vec<Value>,
        unique: std::collections::BTreeSet<u8>,
    }
    let fields = &published::<Noted>()["properties"];
    assert_eq!(fields["details"], json!({}));
    assert_eq!(fields["list"]["items"], json!({}));
    assert_eq!(fields["unique"]["uniqueItems"], true);
}
