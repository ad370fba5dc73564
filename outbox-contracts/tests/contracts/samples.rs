//! Which samples are stored, and what they find without a schema.

use std::collections::{HashMap, HashSet};

use outbox_contracts::{ContractError, Mode, Rule};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::support::{Folder, Payload, THING, Thing, assert_error, assert_violation, thing};
use crate::types::*;

fn write<T: Payload>(folder: &Folder, samples: &[Value]) -> Result<(), ContractError> {
    let add = |contracts: outbox_contracts::Contracts, sample: &Value| {
        contracts.publishes_without_schema(thing::<T>(sample.clone()))
    };
    samples.iter().fold(folder.of("shop"), add).run(Mode::Write)
}

fn payloads(folder: &Folder) -> Vec<Value> {
    let file = folder.json(THING);
    let samples = file["samples"].as_array().unwrap().iter();
    samples.map(|sample| sample["payload"].clone()).collect()
}

#[test]
fn each_variant_and_each_added_field_gets_one_sample() {
    let folder = Folder::new();
    let [red, blue, green] = ["Red", "Blue", "Green"].map(|colour| json!({"a": colour}));
    write::<One<MoreColours>>(&folder, &[red.clone(), blue.clone()]).unwrap();
    write::<One<MoreColours>>(&folder, &[red.clone(), green.clone(), blue.clone()]).unwrap();
    let added = json!({"a": "Red", "added": 1});
    for _ in 0..2 {
        write::<Extended<MoreColours>>(&folder, std::slice::from_ref(&added)).unwrap();
    }
    assert_eq!(payloads(&folder), [red, blue, green, added.clone()]);
    let removed = write::<Extended<Colour>>(&folder, &[added]);
    assert_violation(removed, Rule::OldData, "", "unknown variant at `a`");
}

#[test]
fn a_renamed_optional_field_is_found_without_a_schema() {
    for value in [json!("TEN"), Value::Null] {
        let (folder, sample) = (Folder::new(), [json!({"a": 1, "b": value})]);
        write::<Two<Option<String>>>(&folder, &sample).unwrap();
        write::<SkipsNone>(&folder, &sample).unwrap();
        let text = "thing v1, field `b`: a stored sample has it, but this release drops it\n  -> undo the change; or";
        assert_violation(write::<Renamed>(&folder, &sample), Rule::NoLoss, "b", text);
    }
    let (folder, sample) = (Folder::new(), [json!({"a": 1, "b": "TEN"})]);
    write::<Two<Option<String>>>(&folder, &sample).unwrap();
    assert_violation(
        write::<Aliased>(&folder, &sample),
        Rule::NoLoss,
        "b",
        "drops it",
    );
    assert_violation(
        write::<NotWritten>(&folder, &sample),
        Rule::NoLoss,
        "b",
        "drops it",
    );
    assert_violation(
        write::<NotRead>(&folder, &sample),
        Rule::NoLoss,
        "b",
        "changes its value",
    );
}

#[test]
fn a_schema_must_stay_and_must_describe_the_samples() {
    #[derive(Serialize, Deserialize, JsonSchema)]
    struct Wrong(#[schemars(with = "String")] u8);

    let (folder, sample) = (Folder::new(), json!({"a": 1}));
    assert_violation(
        folder.write::<One<Wrong>>(sample.clone()),
        Rule::Complete,
        "a",
        "its own schema rejects",
    );
    write::<One<i32>>(&folder, std::slice::from_ref(&sample)).unwrap();
    folder.write::<One<i32>>(sample.clone()).unwrap();
    assert_violation(
        write::<One<i32>>(&folder, &[sample]),
        Rule::Complete,
        "",
        "its file has a schema",
    );
}

#[test]
fn a_sample_that_is_not_json_is_an_error() {
    let sample = Thing::<_>(HashMap::from([((1, 2), 3)]));
    let contracts = Folder::new().of("shop").publishes_without_schema(sample);
    assert_error(
        contracts.run(Mode::Check),
        "thing v1 can't be serialized as JSON",
    );
}

mod slow {
    use super::*;

    #[test]
    fn random_values_add_no_sample() {
        #[derive(Serialize, Deserialize, JsonSchema)]
        struct Random {
            #[schemars(with = "String")]
            id: UuidId,
            #[serde(with = "time::serde::rfc3339")]
            #[schemars(with = "String", extend("format" = "date-time"))]
            at: OffsetDateTime,
            #[serde(default = "text")]
            encrypted: String,
            set: HashSet<String>,
            by_name: HashMap<String, u64>,
            #[schemars(with = "HashMap<String, bool>")]
            by_id: HashMap<Uuid, bool>,
        }
        fn text() -> String {
            Uuid::now_v7().to_string()
        }

        let (folder, mut rng) = (Folder::new(), outbox_test_support::rng());
        for round in 0..20 {
            let sample = Random {
                id: Uuid::now_v7().into(),
                at: OffsetDateTime::now_utc(),
                encrypted: text(),
                set: (0..rng.usize(1..9)).map(|_| text()).collect(),
                by_name: [(rng.alphabetic().to_string(), rng.u64(..))].into(),
                by_id: [(Uuid::now_v7(), rng.bool())].into(),
            };
            let mode = if round == 0 { Mode::Write } else { Mode::Check };
            folder
                .of("shop")
                .publishes(Thing::<_>(sample))
                .run(mode)
                .unwrap();
        }
        assert_eq!(payloads(&folder).len(), 1);
    }
}
