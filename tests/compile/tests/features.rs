//! What the features of the published crates enable, and the compile error of a program that lacks one.

#![allow(clippy::expect_used, clippy::indexing_slicing)]

use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::Value;

/// sqlx passes these features on to its macros, where they select the types that `query!` returns.
const TYPES: [&str; 10] = [
    "bigdecimal",
    "bit-vec",
    "chrono",
    "ipnet",
    "ipnetwork",
    "json",
    "mac_address",
    "rust_decimal",
    "time",
    "uuid",
];
const DRIVERS: [&str; 3] = ["sqlx-mysql", "sqlx-postgres", "sqlx-sqlite"];

fn root() -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    root.canonicalize().expect("the repository")
}

fn cargo(folder: &Path, arguments: &str) -> String {
    let mut cargo = Command::new(env!("CARGO"));
    let output = cargo.args(arguments.split_whitespace()).current_dir(folder);
    let output = output.output().expect("cargo runs");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "cargo {arguments}: {errors}");
    String::from_utf8(output.stdout).expect("text")
}

/// The folders of the crates that users depend on.
fn published() -> Vec<PathBuf> {
    let mut folders = Vec::new();
    for workspace in [root(), root().join("drivers")] {
        let metadata = cargo(&workspace, "metadata --no-deps --format-version=1");
        let metadata: Value = serde_json::from_str(&metadata).expect("JSON");
        for package in metadata["packages"].as_array().expect("packages") {
            if package["publish"].is_null() {
                let manifest = Path::new(package["manifest_path"].as_str().expect("a path"));
                folders.push(manifest.with_file_name(""));
            }
        }
    }
    assert!(folders.contains(&root().join("outbox-runtime")));
    folders
}

/// Each dependency that a user of the crate compiles, with its features.
fn dependencies(folder: &Path, features: &str) -> Vec<(String, Vec<String>)> {
    let tree = "tree --locked --edges=no-dev --prefix=none --format={p}|{f}|";
    let tree = cargo(folder, &format!("{tree} {features}"));
    let dependency = |line: &str| {
        let (name, rest) = line.split_once(' ')?;
        let features = rest.split('|').nth(1)?.split(',').map(str::to_owned);
        Some((name.to_owned(), features.collect()))
    };
    let dependencies: Option<_> = tree.lines().map(dependency).collect();
    dependencies.expect("a name and features in each line")
}

fn drivers(folder: &Path, features: &str) -> Vec<&'static str> {
    let dependencies = dependencies(folder, features);
    let is_compiled = |driver: &&str| dependencies.iter().any(|(name, _)| name == driver);
    DRIVERS.into_iter().filter(is_compiled).collect()
}

#[test]
fn no_feature_changes_the_types_of_query_macros() {
    for folder in published() {
        for (name, mut features) in dependencies(&folder, "--all-features") {
            if name == "sqlx" || name.starts_with("sqlx-macros") {
                features.retain(|feature| TYPES.contains(&feature.as_str()));
                assert_eq!(features, [""; 0], "{name} in {}", folder.display());
            }
        }
    }
}

#[test]
fn no_database_is_enabled_by_default() {
    for folder in published() {
        assert_eq!(drivers(&folder, ""), [""; 0], "{}", folder.display());
    }
}

#[test]
fn the_feature_of_a_database_adds_no_other_one() {
    for driver in DRIVERS {
        for (folder, feature) in [
            ("outbox-runtime", driver),
            ("outbox-personal-data", driver),
            ("drivers/outbox-sea-orm", driver),
            ("outbox-cli", driver.trim_start_matches("sqlx-")),
        ] {
            let drivers = drivers(&root().join(folder), &format!("--features={feature}"));
            assert_eq!(drivers, [driver], "{folder}");
        }
    }
}

mod slow {
    use std::fs;

    use super::*;

    const DOMAIN: &str = "use outbox_runtime::prelude::*;
#[domain_event(version = 1)] pub struct OrderPaid { pub id: i64 }
#[aggregate] pub struct Order { id: i64, root: AggregateRoot }";
    const HANDLER: &str = r#"#[idempotent_handler(key = "{message_id}")]
async fn load(event: Envelope<OrderPaid>, uow: &mut UnitOfWork<'_, sqlx::Postgres>) -> Result<()> {
    uow.get::<Order>(&event.id).await.map(drop)
}"#;
    const OUTBOX: &str = "pub struct State(pub Outbox<sqlx::Postgres>);";
    const APP: &str = r#"pub fn app(pool: sqlx::PgPool) { App::new(Outbox::new("shop", pool)); }"#;
    const COMMAND: &str = "pub async fn run(cli: outbox_cli::Cli, outbox: Outbox<sqlx::Postgres>) {
    cli.run_with(outbox).await;
}";
    const ON_MYSQL: &str = "pub struct Other(pub Outbox<sqlx::MySql>);";
    const TEST_POOL: &str = "pub use outbox_runtime::testing::sqlite_pool;";
    const KEY_STORE: &str = "pub use outbox_personal_data::KeyStore;";

    /// Checks a user's crate with `DOMAIN` and `code`, and returns its errors. `features` are those of its dependencies.
    fn errors(code: &str, features: &str) -> Vec<String> {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("features");
        let [runtime, personal_data, cli] =
            ["outbox-runtime", "outbox-personal-data", "outbox-cli"].map(|name| root().join(name));
        let manifest = format!(
            "package = {{ name = 'program', edition = '2024' }}
profile.dev.debug = false
[dependencies]
outbox-runtime = {{ path = {runtime:?}, features = ['testing'] }}
outbox-personal-data.path = {personal_data:?}
outbox-cli = {{ path = {cli:?}, optional = true }}
sqlx = {{ version = '0.9', default-features = false, features = ['mysql', 'postgres'] }}
[workspace]"
        );
        fs::create_dir_all(folder.join("src")).expect("a folder");
        fs::write(folder.join("Cargo.toml"), manifest).expect("the manifest");
        fs::write(folder.join("src/lib.rs"), [DOMAIN, code].concat()).expect("the program");
        fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).expect("the versions");
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(["check", "--message-format=json", "--features", features]);
        let output = cargo.current_dir(folder).output().expect("cargo runs");
        let errors: Vec<_> = serde_json::Deserializer::from_slice(&output.stdout)
            .into_iter::<Value>()
            .filter_map(|line| line.expect("JSON").get("message").cloned())
            .filter(|message| message["level"] == "error")
            .map(|message| message["rendered"].as_str().expect("text").to_owned())
            .collect();
        let log = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.success(), errors.is_empty(), "{log}");
        errors
    }

    #[track_caller]
    fn assert_first_names(errors: &[String], feature: &str) {
        let is_named = errors.first().is_some_and(|error| error.contains(feature));
        assert!(is_named, "{feature}: {errors:#?}");
    }

    /// It is one test, because all checks share a folder.
    #[test]
    fn only_code_that_needs_a_database_fails_without_it_and_the_error_names_the_feature() {
        assert_eq!(errors("", ""), [""; 0]);
        for code in [HANDLER, OUTBOX, APP, KEY_STORE] {
            assert_first_names(&errors(code, ""), "sqlx-postgres");
        }
        let of_command = errors("", "outbox-cli");
        assert_first_names(&of_command, "`sqlite`, `postgres` or `mysql`");
        assert_eq!(of_command.len(), 1, "{of_command:#?}");

        let postgres = "outbox-cli/postgres,outbox-personal-data/sqlx-postgres";
        let program = [HANDLER, OUTBOX, APP, KEY_STORE, COMMAND].concat();
        assert_eq!(errors(&program, postgres), [""; 0]);
        assert_first_names(&errors(ON_MYSQL, postgres), "sqlx-mysql");
        assert_first_names(&errors(TEST_POOL, postgres), "sqlx-sqlite");
    }
}
