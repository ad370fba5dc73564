//! Unknown keys of a JSON field do not pass to another variant of an enum.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::steps::{get, is_sqlite, save};

on_each_database!(unknown_keys_stay_only_with_their_variant);

#[derive(Serialize, Deserialize)]
#[serde(tag = "type")]
enum Tagged {
    Card { digits: u8 },
    Debit { digits: u8 },
    Transfer { days: u8 },
    Cash,
    Free,
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "t", content = "c")]
enum Adjacent {
    Card { digits: u8 },
    Transfer { days: u8 },
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Untagged {
    Card { digits: u8 },
    Transfer { days: u8 },
}

#[derive(Serialize, Deserialize)]
enum Stage {
    Open,
    Paid,
}

#[derive(Serialize, Deserialize)]
enum Terms {
    Tagged(Tagged),
    Adjacent(Adjacent),
    Untagged(Untagged),
    Struct {
        stage: Stage,
        #[serde(skip_serializing_if = "Option::is_none")]
        days: Option<u8>,
    },
}

#[aggregate]
struct Quote {
    id: i64,
    #[aggregate(json)]
    terms: Terms,
    root: AggregateRoot,
}

/// The variant of `Terms`, its stored and its new value, and whether the token stays.
#[rustfmt::skip]
const CHANGES: [(&str, &str, &str, bool); 13] = [
    ("Tagged", r#"{"type":"Card","digits":1,"token":1}"#, r#"{"type":"Card","digits":2}"#, true),
    ("Tagged", r#"{"type":"Card","digits":1,"token":1}"#, r#"{"type":"Transfer","days":2}"#, false),
    ("Tagged", r#"{"type":"Card","digits":1,"token":1}"#, r#"{"type":"Debit","digits":1}"#, false),
    ("Tagged", r#"{"type":"Cash","token":1}"#, r#"{"type":"Card","digits":1}"#, false),
    ("Tagged", r#"{"type":"Cash","token":1}"#, r#"{"type":"Free"}"#, false),
    ("Adjacent", r#"{"t":"Card","c":{"digits":1,"token":1}}"#, r#"{"t":"Card","c":{"digits":2}}"#, true),
    ("Adjacent", r#"{"t":"Card","c":{"digits":1,"token":1}}"#, r#"{"t":"Transfer","c":{"days":2}}"#, false),
    ("Untagged", r#"{"digits":1,"token":1}"#, r#"{"digits":2}"#, true),
    ("Untagged", r#"{"digits":1,"token":1}"#, r#"{"days":2}"#, false),
    ("Untagged", r#"{"days":1,"token":1}"#, r#"{"digits":2}"#, false),
    ("Struct", r#"{"stage":"Open","token":1}"#, r#"{"stage":"Paid"}"#, true),
    ("Struct", r#"{"stage":"Open","days":1,"token":1}"#, r#"{"stage":"Paid"}"#, true),
    ("Struct", r#"{"stage":"Paid","token":1}"#, r#"{"stage":"Open","days":1}"#, true),
];

async fn unknown_keys_stay_only_with_their_variant<DB: TestDatabase + Stores<Quote>>(
    fixture: Fixture<DB>,
) {
    let json = if is_sqlite::<DB>() { "text" } else { "jsonb" };
    let table = format!("CREATE TABLE quote (id bigint PRIMARY KEY, terms {json}, version bigint)");
    fixture.run_sql(&table).await;
    for (id, (variant, old, new, stays)) in (1..).zip(CHANGES) {
        let [old, new] = [old, new].map(|text| json!({variant: text.parse::<Value>().unwrap()}));
        fixture
            .run_sql(&format!("INSERT INTO quote VALUES ({id}, '{old}', 1)"))
            .await;
        let mut quote: Quote = get(&fixture, &id).await.unwrap();
        quote.terms = serde_json::from_value(new).unwrap();
        save(&fixture, &mut quote).await.unwrap();
        let stored = format!("SELECT CAST(terms AS text) FROM quote WHERE id = {id}");
        let stored = fixture.texts(&stored).await.concat();
        assert_eq!(stored.contains("token"), stays, "{old} became {stored}");
    }
}
