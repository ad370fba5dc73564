//! Compares the API of each public crate with its list in `tests/released/lists/`.

use std::collections::BTreeSet;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use outbox_test_support::released;
use serde::Deserialize;
use serde_json::{Map, Value};

use crate::process;
use crate::report::Outcome;
use crate::workspace::{Workspace, command};

/// Stands in for rustdoc, and writes the folder of each package's build script and its arguments into a file.
const RECORDER: &str = "#!/bin/sh\nprintf '%s\\n' \"$OUT_DIR\" \"$@\" > \"$0.$CARGO_PKG_NAME\"\n";
/// Dependencies whose types or global state programs share with our crates. `book/src/versions.md` names them.
const SHARED: &str = "async-trait axum clap metrics opentelemetry reqwest schemars serde serde_json sqlx time tokio \
                      tracing tracing-opentelemetry uuid";
/// Dependencies of which our crates use items that can change in any version.
const WITHOUT_SEMVER: [&str; 3] = ["outbox-macros", "outbox-runtime", "sqlx-core"];

#[derive(Deserialize)]
struct Metadata {
    packages: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    edition: String,
    manifest_path: PathBuf,
    /// `None` for a public crate.
    publish: Option<Value>,
    features: Map<String, Value>,
    dependencies: Vec<Dependency>,
}

#[derive(Deserialize)]
struct Dependency {
    name: String,
    req: String,
    /// `None` unless it is only for tests or build scripts.
    kind: Option<String>,
}

/// `packages` are Cargo's arguments with which the tests were built. `extends` adds new items to the lists.
pub(super) fn compare(workspace: &Workspace, packages: &[&str], extends: bool) -> Result<Outcome> {
    let recorder = record_arguments(workspace, packages)?;
    let arguments = ["metadata", "--no-deps", "--format-version", "1"];
    let metadata: Metadata =
        serde_json::from_str(&process::capture(workspace.cargo().args(arguments))?)?;
    let (mut count, mut errors) = (0, Vec::new());
    let is_library = |one: &Package| one.manifest_path.with_file_name("src/lib.rs").is_file();
    let public = metadata.packages.iter().filter(|one| one.publish.is_none());
    for package in public.filter(|one| is_library(one)) {
        let mut items = manifest_items(package)?;
        items.extend(
            list(workspace, package, &recorder)?
                .lines()
                .map(str::to_owned),
        );
        count += items.len();
        errors.extend(released::check(&package.name, &items, extends).err());
    }
    ensure!(errors.is_empty(), "{}", errors.join("\n"));
    Ok(Outcome::Passed(format!("{count} items")))
}

/// `cargo doc` would check all dependencies again. Those of the documentation tests are built, so this records their
/// arguments.
fn record_arguments(workspace: &Workspace, packages: &[&str]) -> Result<PathBuf> {
    let folder = workspace.target.join("api");
    fs::create_dir_all(&folder)?;
    let recorder = folder.join("rustdoc");
    fs::write(&recorder, RECORDER)?;
    fs::set_permissions(&recorder, fs::Permissions::from_mode(0o755))?;
    let mut cargo = workspace.cargo();
    cargo.args(["test", "--doc"]).args(packages);
    process::capture(cargo.env("RUSTDOC", &recorder))?;
    Ok(recorder)
}

fn list(workspace: &Workspace, package: &Package, recorder: &Path) -> Result<String> {
    let name = package.name.replace('-', "_");
    let recorded = fs::read_to_string(recorder.with_extension(&package.name))
        .with_context(|| format!("{name} has no documentation tests; remove `doctest = false`"))?;
    let recorded: Vec<_> = recorded.lines().collect();
    let itself = format!("{name}=");
    let is_needed = |pair: &&[&str]| matches!(pair, ["--cfg" | "--crate-type" | "--extern" | "-L", value] if !value.starts_with(&itself));
    let folder = workspace.target.join("api");
    let mut rustdoc = command("rustdoc");
    rustdoc.args(recorded.windows(2).filter(is_needed).flatten());
    rustdoc.arg(package.manifest_path.with_file_name("src/lib.rs"));
    rustdoc.args(["--crate-name", &name, "--edition", &package.edition]);
    rustdoc.envs(recorded.first().map(|folder| ("OUT_DIR", folder)));
    // clap's derive reads it.
    rustdoc.env("CARGO_PKG_VERSION", env!("CARGO_PKG_VERSION"));
    // The JSON format is not stable.
    rustdoc
        .env("RUSTC_BOOTSTRAP", "1")
        .arg("-Zunstable-options");
    rustdoc.args([
        "--output-format=json",
        "--document-hidden-items",
        "--out-dir",
    ]);
    process::capture(rustdoc.arg(&folder).current_dir(&workspace.root))?;
    let mut lister = Command::new(workspace.target.join("debug/list_api"));
    process::capture(lister.arg(folder.join(format!("{name}.json"))))
}

/// Lines such as "feature nats", "feature nats enables cloud-events" and "dependency sqlx 0.9".
fn manifest_items(package: &Package) -> Result<BTreeSet<String>> {
    let mut items = BTreeSet::new();
    for (name, enabled) in &package.features {
        items.insert(format!("feature {name}"));
        let enabled = enabled
            .as_array()
            .into_iter()
            .flatten()
            .filter_map(Value::as_str);
        let own = enabled.filter(|other| package.features.contains_key(*other));
        items.extend(own.map(|other| format!("feature {name} enables {other}")));
    }
    for Dependency { name, req, .. } in package.dependencies.iter().filter(|one| one.kind.is_none())
    {
        ensure!(
            req.starts_with('=') || !WITHOUT_SEMVER.contains(&name.as_str()),
            "`cargo update` could break {}: it requires {name} {req}; pin that version with `=`",
            package.name
        );
        if SHARED.split(' ').any(|shared| shared == name) {
            items.insert(format!("dependency {name} {}", compatible(req)));
        }
    }
    Ok(items)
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
