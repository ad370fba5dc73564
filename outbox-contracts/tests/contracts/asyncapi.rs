use outbox_contracts::Mode;
use outbox_runtime::broker::Topics;
use serde_json::{Value, json};

use crate::book::{OrderPlaced, Paid};
use crate::support::{Folder, Thing, thing};
use crate::types::*;

/// A service with recursive types, a tuple, an older version, an event without a schema, and two topics.
fn written() -> Folder {
    let folder = Folder::new();
    let topics = Topics::new("shop")
        .unwrap()
        .topic("payment.paid", "money")
        .unwrap();
    let contracts = folder.of("shop").topics(topics);
    contracts
        .publishes(thing::<Two<Sum<u8>>>(
            json!({"a": 1, "b": {"Pair": [{"Leaf": 1}, {"Leaf": 2}]}}),
        ))
        .publishes(Thing::<_, 2>(
            thing::<Tree<u8>>(json!({"a": 1, "children": []})).0,
        ))
        .publishes_without_schema(Thing::<_, 3>(One { a: 1 }))
        .handles::<Paid>()
        .handles::<OrderPlaced>()
        .run(Mode::Write)
        .unwrap();
    folder
}

fn count_references(document: &Value, value: &Value) -> usize {
    if let Some(Value::String(target)) = value.get("$ref") {
        assert!(document.pointer(&target[1..]).is_some(), "{target}");
        return 1;
    }
    let fields = value
        .as_object()
        .into_iter()
        .flat_map(|fields| fields.values());
    let children = fields.chain(value.as_array().into_iter().flatten());
    children
        .map(|child| count_references(document, child))
        .sum()
}

#[test]
fn the_document_has_each_operation_and_its_references_resolve() {
    let document = written().json("asyncapi.json");
    let operations = document["operations"].as_object().unwrap().keys().cloned();
    assert_eq!(
        Vec::from_iter(operations).join(" "),
        "receive.order.placed.v1 receive.order.placed.v2 receive.payment.paid.v1 send.thing.v1 send.thing.v2 send.thing.v3"
    );
    assert_eq!(
        document["operations"]["receive.payment.paid.v1"]["channel"]["$ref"],
        "#/channels/money"
    );
    assert_eq!(document["channels"]["money"]["address"], "shop.money");
    let components = &document["components"];
    assert_eq!(
        components["messages"]["thing.v3"]["examples"],
        json!([{"payload": {"a": 1}}])
    );
    assert_eq!(
        components["schemas"]["payment.paid.v1"]["properties"]["paid_at"]["format"],
        "date-time"
    );
    assert!(count_references(&document, &components["schemas"]) >= 3);
    assert!(count_references(&document, &document) >= 25);
}

mod slow {
    use std::process::Command;

    use super::*;

    #[test]
    #[ignore = "needs Node.js and the packages of tests/asyncapi"]
    fn the_documents_pass_the_schema_of_the_specification() {
        let validate = |file: std::path::PathBuf| {
            let mut node = Command::new("node");
            node.env(
                "NODE_PATH",
                outbox_test_support::required(outbox_servers::ASYNCAPI),
            );
            let output = node
                .arg("../tests/asyncapi/validate.js")
                .arg(file)
                .output()
                .unwrap();
            (
                output.status.success(),
                String::from_utf8(output.stderr).unwrap(),
            )
        };
        let folder = written();
        let example =
            |name| format!("../examples/order-fulfilment/contracts/{name}/asyncapi.json").into();
        let committed = ["ordering", "inventory", "payment"].map(example);
        for file in committed.into_iter().chain([folder.path("asyncapi.json")]) {
            assert_eq!(validate(file), (true, String::new()));
        }
        for (valid, invalid) in [
            ("\"send\"", "\"publish\""),
            ("\"integer\"", "\"int\""),
            ("\"a\": 1", "\"a\": \"1\""),
        ] {
            folder.put(
                "invalid.json",
                folder.text("asyncapi.json").replace(valid, invalid),
            );
            let (is_valid, errors) = validate(folder.path("invalid.json"));
            assert!(
                !is_valid && errors.contains("must be"),
                "{invalid}: {errors}"
            );
        }
    }
}
