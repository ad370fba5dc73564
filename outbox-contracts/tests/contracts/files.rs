//! Committed files, as people and their tools save them.

use outbox_contracts::{ContractError, Mode, Rule};
use serde_json::{Value, json};

use crate::support::{Folder, THING, assert_error, assert_violation, thing};
use crate::types::*;

#[test]
fn reformatted_files_are_current_and_stay_as_they_are() {
    let folder = Folder::new();
    let run = |mode| {
        folder
            .of("shop")
            .publishes(thing::<One<f64>>(json!({"a": 2.0})))
            .run(mode)
    };
    run(Mode::Write).unwrap();
    folder.put("publishes/.gitkeep", "");
    folder.put("consumers/README.md", "");
    for file in [THING, "needs.json", "asyncapi.json"] {
        let compact = folder.json(file).to_string().replace(":2.0", ":2");
        let saved = format!("\u{feff}{}\r\n\r\n", compact.replace(",\"", ",\r\n\t\""));
        folder.put(file, &saved);
        run(Mode::Check).unwrap();
        run(Mode::Write).unwrap();
        assert_eq!(folder.text(file), saved);
    }
}

#[test]
fn a_compatible_change_must_be_written() {
    let folder = Folder::new();
    folder.write::<One<i32>>(json!({"a": 1})).unwrap();
    let changed = folder
        .of("shop")
        .publishes(thing::<AddedDefault>(json!({"a": 1})));
    let Err(ContractError::Outdated(files)) = changed.run(Mode::Check) else {
        panic!("the files are not outdated");
    };
    assert_eq!(files, [folder.path(THING), folder.path("asyncapi.json")]);
}

#[test]
fn an_invalid_file_is_named_and_not_replaced() {
    let folder = Folder::new();
    let write = || folder.write::<One<i32>>(json!({"a": 1}));
    write().unwrap();
    let valid = folder.text(THING);
    let cases = [
        (
            format!("<<<<<<< HEAD\n{valid}").into_bytes(),
            "thing.v1.json` is invalid: expected value at line 1",
        ),
        (Vec::new(), "restore it from version control"),
        (
            valid.replace("contracts/1", "contracts/2").into_bytes(),
            "upgrade outbox-contracts",
        ),
        (
            valid.replace("\"thing\"", "\"../\\u001b\"").into_bytes(),
            "has ../\\u{1b} v1; rename it to `_2e._2f_1b.v1.json`",
        ),
        (b"\xff\xfe{\0".to_vec(), "save it as UTF-8"),
        (vec![b' '; (16 << 20) + 1], "exceeds 16777216 bytes"),
    ];
    for (content, part) in cases {
        folder.put(THING, &content);
        assert_error(write(), part);
        assert!(std::fs::read(folder.path(THING)).unwrap() == content);
    }
    folder.put(THING, valid);
    folder.put("consumers/billing.json.txt", "{}");
    assert_error(write(), "does not end in `.json`");
}

fn against_schema(schema: Value) -> Result<(), ContractError> {
    let folder = Folder::new();
    let need = json!({"event": "thing", "version": 1, "schema": schema});
    let needs = json!({"format": "outbox-contracts/1", "service": "billing", "handles": [need]});
    folder.put("consumers/billing.json", needs.to_string());
    folder.write::<Tree<u8>>(json!({"a": 1, "children": []}))
}

#[test]
fn a_schema_that_cannot_be_compared_fails_with_the_reason() {
    let cases = [
        (json!({"$ref": "#"}), "a `$ref` refers to itself"),
        (
            json!({"$ref": "other.json"}),
            "the `$ref` \"other.json\" is not in the schema",
        ),
        (
            json!({"required": "a"}),
            "the keyword `required` has an invalid value",
        ),
        (
            json!({"if": {"required": ["a"]}, "then": false}),
            "can't compare the schema keyword `if`",
        ),
        (
            json!({"allOf": vec![json!({"anyOf": [{}, {}]}); 20]}),
            "more than 10000 variants",
        ),
    ];
    for (schema, part) in cases {
        assert_error(against_schema(schema), part);
    }
    let encoded =
        json!({"$ref": "#/definitions/%C3%A4", "definitions": {"ä": {"required": ["b"]}}});
    assert_violation(against_schema(encoded), Rule::Consumers, "b", "requires it");
}

mod slow {
    use super::*;

    #[test]
    fn random_schemas_get_a_verdict() {
        fn schema(rng: &mut fastrand::Rng, depth: u8) -> Value {
            let keywords = (0..rng.usize(..3))
                .filter(|_| depth < 4)
                .collect::<Vec<_>>();
            let keywords = keywords.into_iter().map(|_| {
                let (name, value) = match rng.u8(..9) {
                    0 => ("$ref", json!("#")),
                    1 => (
                        "type",
                        json!(["object", "array", "integer"][rng.usize(..3)]),
                    ),
                    2 => (
                        "anyOf",
                        json!([schema(rng, depth + 1), schema(rng, depth + 1)]),
                    ),
                    3 => ("allOf", json!([schema(rng, depth + 1)])),
                    4 => (
                        "properties",
                        json!({"a": schema(rng, depth + 1), "children": schema(rng, depth + 1)}),
                    ),
                    5 => ("items", schema(rng, depth + 1)),
                    6 => ("additionalProperties", json!(rng.bool())),
                    7 => ("maximum", json!(rng.i16(..))),
                    _ => ("required", json!(["a"])),
                };
                (name.to_owned(), value)
            });
            Value::Object(keywords.collect())
        }
        let mut rng = outbox_test_support::rng();
        let mut verdicts = [0, 0];
        for _ in 0..200 {
            match against_schema(schema(&mut rng, 0)) {
                Ok(()) => verdicts[0] += 1,
                Err(ContractError::Broken(_)) => verdicts[1] += 1,
                Err(error) => panic!("{error}"),
            }
        }
        assert!(verdicts.iter().all(|&count| count > 10), "{verdicts:?}");
    }
}
