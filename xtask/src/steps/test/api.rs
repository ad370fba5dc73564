//! Compares the public API of the runtime with the list of the last release.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::process;
use crate::report::Outcome;
use crate::workspace::{Workspace, command};

/// What the crate `public-api` lists, and the dependencies whose types are part of the API.
const RELEASED: &str = "tests/released/280930b/public-api.txt";
/// Lines of that list that have changed on purpose, each with its reason.
const CHANGED: &str = "tests/released/280930b/public-api-changes.txt";
/// Stands in for rustdoc, and writes the arguments for the runtime into a file.
const RECORDER: &str = r#"#!/bin/sh
case " $* " in *" --crate-name outbox_runtime "*) printf '%s\n' "$@" > "$0.arguments" ;; esac
"#;

/// `packages` are Cargo's arguments with which the tests were built.
pub(super) fn compare(workspace: &Workspace, packages: &[&str]) -> Result<Outcome> {
    let current = list(workspace, packages)? + &dependencies(workspace)?;
    let read = |file| fs::read_to_string(workspace.root.join(file)).context(file);
    let (released, changed) = (read(RELEASED)?, read(CHANGED)?);
    let known: BTreeSet<_> = current.lines().chain(changed.lines()).collect();
    let missing: Vec<_> = released
        .lines()
        .filter(|line| !known.contains(line))
        .collect();
    let written = workspace.target.join("api/public-api.txt");
    fs::write(&written, &current)?;
    ensure!(
        missing.is_empty(),
        "released items are missing or have changed; compare them with {}:\n{}",
        written.display(),
        missing.join("\n")
    );
    Ok(Outcome::Passed(format!(
        "{} items",
        released.lines().count()
    )))
}

/// Lists the API. `cargo doc` would check all dependencies again, so this runs rustdoc with the arguments of the
/// documentation tests, whose dependencies are built.
fn list(workspace: &Workspace, packages: &[&str]) -> Result<String> {
    let folder = workspace.target.join("api");
    fs::create_dir_all(&folder)?;
    let recorder = folder.join("rustdoc");
    fs::write(&recorder, RECORDER)?;
    fs::set_permissions(&recorder, fs::Permissions::from_mode(0o755))?;
    let mut cargo = workspace.cargo();
    process::capture(
        cargo
            .args(["test", "--doc"])
            .args(packages)
            .env("RUSTDOC", &recorder),
    )?;
    let recorded = fs::read_to_string(recorder.with_extension("arguments"))?;
    let recorded: Vec<_> = recorded.lines().collect();
    let is_needed = |pair: &&[&str]| matches!(pair, ["--cfg" | "--extern" | "-L", value] if !value.starts_with("outbox_runtime="));
    let mut rustdoc = command("rustdoc");
    rustdoc.args(recorded.windows(2).filter(is_needed).flatten());
    rustdoc.args([
        "outbox-runtime/src/lib.rs",
        "--crate-name=outbox_runtime",
        "--edition=2024",
    ]);
    // The JSON format is not stable.
    rustdoc
        .args(["-Zunstable-options", "--output-format=json", "--out-dir"])
        .arg(&folder);
    process::capture(
        rustdoc
            .env("RUSTC_BOOTSTRAP", "1")
            .current_dir(&workspace.root),
    )?;
    let mut lister = Command::new(workspace.target.join("debug/list_api"));
    process::capture(lister.arg(folder.join("outbox_runtime.json")))
}

/// A line such as "dependency sqlx 0.9" for each dependency of the runtime.
fn dependencies(workspace: &Workspace) -> Result<String> {
    let arguments = ["metadata", "--no-deps", "--format-version", "1"];
    let metadata: Value =
        serde_json::from_str(&process::capture(workspace.cargo().args(arguments))?)?;
    let list = |value: &Value, key| value[key].as_array().cloned().unwrap_or_default();
    let packages = list(&metadata, "packages");
    let runtime = packages
        .iter()
        .find(|package| package["name"] == "outbox-runtime");
    let lines = list(runtime.context("the runtime is missing")?, "dependencies")
        .into_iter()
        .map(|one| {
            let text = |key| one.get(key).and_then(Value::as_str).unwrap_or_default();
            format!("dependency {} {}\n", text("name"), compatible(text("req")))
        });
    Ok(lines.collect())
}

/// The part of a version requirement that all compatible versions share.
fn compatible(requirement: &str) -> String {
    let numbers: Vec<_> = requirement
        .trim_start_matches(['^', '='])
        .split('.')
        .collect();
    match numbers.as_slice() {
        ["0", minor, ..] => format!("0.{minor}"),
        [major, ..] => (*major).to_owned(),
        [] => String::new(),
    }
}
