//! The command, with a real registry and with one that answers as a test says.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod apicurio;
mod mistakes;

use std::fs;
use std::path::Path;
use std::process::Command;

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
