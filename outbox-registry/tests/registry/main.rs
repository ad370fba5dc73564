//! The command, with a real registry and with one that answers as a test says.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod apicurio;
mod mistakes;
mod mock;
mod refusals;
mod schemas;

use std::fs;
use std::path::Path;
use std::process::Command;

use schemars::JsonSchema;
use schemars::generate::SchemaSettings;
use serde_json::{Value, json};
use tempfile::TempDir;

/// The exit code, and all output.
fn run(folder: impl AsRef<Path>, arguments: &[&str], variables: &[(&str, &str)]) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_outbox-registry"));
    command.env_clear().envs(variables.iter().copied());
    let output = command
        .arg(folder.as_ref())
        .args(arguments)
        .output()
        .unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), text)
}

/// A folder with version 1 of each event, which has these properties.
fn contracts(events: &[(&str, Value)]) -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("publishes")).unwrap();
    for (number, (event, properties)) in events.iter().enumerate() {
        let schemas =
            json!([{ "encode": {} }, { "encode": { "type": "object", "properties": properties } }]);
        let file = json!({ "format": "outbox-contracts/1", "event": event, "version": 1, "samples": [], "schemas": schemas });
        let text = format!("\u{feff}{file:#}").replace('\n', "\r\n");
        fs::write(folder.path().join(format!("publishes/{number}.json")), text).unwrap();
    }
    folder
}

/// The schemas of a type, as `outbox-contracts` stores them.
fn revision<T: JsonSchema>() -> Value {
    let [encode, decode] = [
        SchemaSettings::for_serialize,
        SchemaSettings::for_deserialize,
    ]
    .map(|direction| {
        let settings =
            direction(SchemaSettings::draft07()).with(|all| all.inline_subschemas = true);
        let mut schema = settings.into_generator().into_root_schema_for::<T>();
        schema.remove("title");
        schema
    });
    json!({ "encode": encode, "decode": decode })
}

/// A folder with the subject `paid.v1`, whose type has had these revisions.
fn contract(revisions: &[Value]) -> TempDir {
    let folder = contracts(&[]);
    let file = json!({ "format": "outbox-contracts/1", "event": "paid", "version": 1, "schemas": revisions });
    fs::write(
        folder.path().join("publishes/paid.v1.json"),
        file.to_string(),
    )
    .unwrap();
    folder
}
