//! The schemas of value objects with a rule.

use outbox_runtime::value_object;
use schemars::{JsonSchema, schema_for};
use serde::{Deserialize, Serialize};
use serde_json::json;

use crate::support::Folder;
use crate::types::Two;

/// Its JSON is an integer, unlike that of its field.
#[value_object(stored_as = i64)]
#[derive(Clone, JsonSchema)]
struct Flag(bool);

impl From<i64> for Flag {
    fn from(number: i64) -> Self {
        Self(number != 0)
    }
}

impl From<Flag> for i64 {
    fn from(flag: Flag) -> Self {
        flag.0.into()
    }
}

#[value_object(check = Self::check)]
#[derive(Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
struct Period {
    first_day: i64,
    last_day: i64,
}

impl Period {
    fn check(&self) -> Result<(), ()> {
        (self.first_day < self.last_day).ok_or(())
    }
}

#[test]
fn a_derived_schema_describes_the_json_of_a_value_with_a_rule() {
    assert_eq!(schema_for!(Flag).as_value()["type"], "integer");
    let sample = json!({ "a": 1, "b": 1 });
    Folder::new().write::<Two<Flag>>(sample).unwrap();

    let schema = schema_for!(Period).to_value();
    assert_eq!(schema["title"], "Period");
    assert_eq!(schema["required"], json!(["firstDay", "lastDay"]));
    let sample = json!({ "a": 1, "b": { "firstDay": 1, "lastDay": 2 } });
    Folder::new().write::<Two<Period>>(sample).unwrap();
}
