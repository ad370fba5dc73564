//! The published test vectors, on both databases.

use outbox_personal_data::Personal;
use outbox_tests::TestDatabase;
use serde_json::{Value, json};

use crate::{KeyDatabase, dialect, on_both_key_stores, uncached};

on_both_key_stores!(the_test_vectors_are_decrypted);

pub fn vectors() -> Value {
    serde_json::from_str(include_str!("../../test-vectors.json")).unwrap()
}

/// The results of all `values`, and then of all `invalid` texts.
pub fn expected(document: &Value) -> Vec<Value> {
    let list = |name: &str| document[name].as_array().unwrap().iter();
    let results = list("values").map(|case| case["result"].clone());
    results
        .chain(list("invalid").map(|_| json!("error")))
        .collect()
}

async fn the_test_vectors_are_decrypted<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let vectors = vectors();
    let list = |name: &str| vectors[name].as_array().unwrap().iter();
    let master_key = vectors["master_key"].as_str().unwrap();
    let keys = uncached(database.store(&[master_key]).await);
    for row in list("rows") {
        let text = |name: &str| row[name].as_str().unwrap_or_default();
        let (hex, master) = (text("wrapped_key"), text("master_id"));
        let rest = match row["erased_at"].is_null() {
            true if DB::NAME == "MySQL" => format!("'{master}', unhex('{hex}'), NULL"),
            true => dialect::<DB, _>(
                format!("'{master}', x'{hex}', NULL"),
                format!("'{master}', '\\x{hex}', NULL"),
            ),
            false => dialect::<DB, _>("NULL, NULL, 0", "NULL, NULL, now()").to_owned(),
        };
        let (id, subject) = (text("key_id"), text("subject"));
        let columns = "key_id, subject, master_id, wrapped_key, erased_at";
        let insert =
            format!("INSERT INTO personal_key ({columns}) VALUES ('{id}', '{subject}', {rest})");
        database.run_sql(&insert).await;
    }
    let mut results = Vec::new();
    for case in list("values").chain(list("invalid")) {
        let decrypted = match case["text"].as_str().unwrap().parse::<Personal<Value>>() {
            Ok(value) => keys.decrypt(&value).await.ok(),
            Err(_) => None,
        };
        results.push(match decrypted {
            Some(Some(value)) => json!({ "value": value.expose() }),
            Some(None) => json!("erased"),
            None => json!("error"),
        });
    }
    assert_eq!(results.len(), 18);
    assert_eq!(results, expected(&vectors));
}
