//! Builds and tests the examples and listings of the previous release with the crates of the checkout.

use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use outbox_servers::{Kind, Setup};

use super::nextest::{self, ALL_PACKAGES, Nextest};
use super::{drivers, needs};
use crate::cli::Policy;
use crate::process;
use crate::report::{Outcome, Report};
use crate::servers::Servers;
use crate::steps::outcome_of;
use crate::workspace::Workspace;

const COMMIT: &str = "8b12360b";

/// The upgrade steps of `CHANGELOG.md` that the release's code needs: a file, its old text and the new text.
const UPGRADE_STEPS: &[[&str; 3]] = &[
    [
        "Cargo.toml",
        ", version = \"0.1.28",
        concat!(", version = \"", env!("CARGO_PKG_VERSION")),
    ],
    [
        "Cargo.toml",
        "=0.1.28",
        concat!("=", env!("CARGO_PKG_VERSION")),
    ],
    [
        "examples/shadow-mode/src/billing.rs",
        r#"key = "{event.event_id}")"#,
        r#"key = "{event.event_id}", shared_key)"#,
    ],
    [
        "book/listings/Cargo.toml",
        r#"["sqlite", "postgres", "testing"]"#,
        r#"["sqlx-sqlite", "sqlx-postgres", "testing"]"#,
    ],
    [
        "book/listings/Cargo.toml",
        r#""axum", "sqlite", "postgres""#,
        r#""axum", "sqlx-sqlite", "sqlx-postgres""#,
    ],
    [
        "examples/order-fulfilment/Cargo.toml",
        "outbox-runtime/mysql",
        "outbox-runtime/sqlx-mysql",
    ],
    [
        "tests/generics/Cargo.toml",
        r#""sqlite""#,
        r#""sqlx-sqlite""#,
    ],
    [
        "book/listings/tests/dead_letters.rs",
        "final_failure = payment_failed",
        "final_failure = payment_failed, shared_key",
    ],
    [
        "book/listings/tests/choosing_keys.rs",
        r#"consumer = "shared","#,
        r#"consumer = "shared", shared_key,"#,
    ],
    [
        "book/listings/tests/without_app/aggregate.rs",
        r#"children = "order_items""#,
        r#"children = "order_items", unordered"#,
    ],
    [
        "book/listings/tests/without_app/aggregate.rs",
        r#"children = "invoice_lines""#,
        r#"children = "invoice_lines", unordered"#,
    ],
    [
        "book/listings/tests/without_app/models.rs",
        r#"children = "comment""#,
        r#"children = "comment", unordered"#,
    ],
    [
        "book/listings/tests/without_app/models.rs",
        r#"children = "vehicle""#,
        r#"children = "vehicle", unordered"#,
    ],
    [
        "book/listings/tests/guides/throughput.rs",
        ".batch(50)",
        ".batch_size(50)",
    ],
    [
        "examples/ordering/src/buyer.rs",
        r#"children = "payment_methods""#,
        r#"children = "payment_methods", unordered"#,
    ],
    [
        "book/listings/tests/dead_letters.rs",
        "DeadLetters<Postgres>",
        "DeadLetters",
    ],
    // `final_failure` also covers the handler after a call with `repeat`.
    [
        "book/listings/tests/jobs.rs",
        r#"is_err());
        assert_eq!(outbox.dead_letters().count(&ParkedFilter::new()).await?, 1);
        assert_eq!(statuses(&outbox).await?, ["failed"]);
        assert_eq!(app.published::<ImportFailed>()?.len(), 0);"#,
        r#"is_ok());
        assert_eq!(outbox.dead_letters().count(&ParkedFilter::new()).await?, 0);
        assert_eq!(statuses(&outbox).await?, ["failed"]);
        assert_eq!(app.published::<ImportFailed>()?.len(), 1);"#,
    ],
    // No step for a service: this test never creates its tables, and `begin` reads the stored declaration of tenants.
    [
        "book/listings/tests/guides/personal_data.rs",
        "// ANCHOR: existing",
        "outbox.migrate().await?;",
    ],
];

/// Files that are no programs of users. The first only speeds up builds, and the second compares a page with private fields.
const EMPTIED: [&str; 2] = [
    "tests/generics/src/lib.rs",
    "book/listings/tests/without_app/options.rs",
];

/// The console's own tests cover the browser. The slow tests repeat the same programs under load, which takes 15 minutes,
/// except that of the tutorial: only it compiles the listings of the earlier steps.
const TESTS: &str = "not (test(chromium_) or test(/(^|::)slow::/) and not test(each_step_))";

/// Ends a test that hangs. The tutorial's tests compile the runtime first.
const NEXTEST: &str = r#"[profile.default]
fail-fast = false
slow-timeout = { period = "60s", terminate-after = 30 }
"#;

pub(super) fn steps(workspace: &Workspace, policy: Policy, report: &mut Report) -> Result<()> {
    let release = workspace.target.join("previous-release");
    let name = format!("{COMMIT} with the upgrade steps");
    if !report.step(&name, || prepare(&workspace.root, &release))? {
        return Ok(());
    }
    needs::CURL.find(policy, report)?;
    let kinds = [Kind::Postgres, Kind::MySql, Kind::Nats];
    let servers = Servers::start(&kinds, Setup::default(), workspace, policy, report)?;
    if servers.running.len() < kinds.len() {
        return Ok(());
    }
    report.step("the command, for the tutorial", || {
        let mut cargo = workspace.cargo();
        // With a test, Cargo selects the features of the other parts, and reuses their build.
        cargo.args(["build", "--profile", "test", "--bin", "outbox"]);
        cargo.args(["--test", "cli"]);
        outcome_of(cargo.args(ALL_PACKAGES))
    })?;
    for folder in [".", "examples/layered", "drivers"] {
        report.step(&format!("the tests of {COMMIT} in {folder}"), || {
            let own = Workspace {
                root: release.join(folder),
                is_linted: false,
                ..workspace.clone()
            };
            // With the checkout's lock file and target folder, most dependencies are already built.
            let lock = workspace.root.join(folder).join("Cargo.lock");
            fs::copy(lock, own.root.join("Cargo.lock"))?;
            let nextest = Nextest {
                workspace: &own,
                policy,
                packages: match folder {
                    "." => ALL_PACKAGES,
                    _ => &["--workspace", "--all-features"],
                },
                threads: nextest::threads() / 2,
            };
            let mut tests = nextest.command("run")?;
            if folder == "." {
                tests.env("CARGO_TARGET_DIR", &workspace.target);
            } else {
                drivers::set_build_environment(workspace, &mut tests);
            }
            drivers::set_servers(&servers, &mut tests);
            tests.arg("--config-file").arg(release.join("nextest.toml"));
            outcome_of(tests.args(["--run-ignored", "all", "--filterset", TESTS]))
        })?;
    }
    Ok(())
}

/// Unpacks the release, makes its examples and listings depend on the checkout, and applies the upgrade steps.
fn prepare(root: &Path, release: &Path) -> Result<Outcome> {
    if release.exists() {
        fs::remove_dir_all(release)?;
    }
    fs::create_dir_all(release)?;
    let mut git = Command::new("git");
    git.args(["-c", "safe.directory=*", "archive", COMMIT, "--output"]);
    if process::capture(git.arg(release.join("release.tar")).current_dir(root)).is_err() {
        let reason = format!("the clone lacks the commit {COMMIT}");
        return Ok(Outcome::NotExercised(reason));
    }
    let mut tar = Command::new("tar");
    process::capture(tar.args(["-xf", "release.tar"]).current_dir(release))?;
    fs::write(release.join("nextest.toml"), NEXTEST)?;
    for file in EMPTIED {
        fs::write(release.join(file), "//! Empty.\n")?;
    }
    use_checkout(root, release)?;
    for step in UPGRADE_STEPS {
        replace(release, *step)?;
    }
    let count = UPGRADE_STEPS.len();
    Ok(Outcome::Passed(format!("{count} replacements")))
}

/// Replaces the release's own crates by those of the checkout.
fn use_checkout(root: &Path, release: &Path) -> Result<()> {
    let manifest = fs::read_to_string(release.join("Cargo.toml"))?;
    let (members, _) = manifest
        .split_once("[workspace.package]")
        .context("no package settings")?;
    let examples = r#"[workspace]
        resolver = "3"
        members = ["book/listings", "book/listings/crates/*", "examples/*"]
        exclude = ["drivers", "examples/layered"]
    "#;
    let root = root.display();
    let crates = &format!("path = \"{root}/outbox-");
    for change in [
        ["Cargo.toml", members, examples],
        ["Cargo.toml", "path = \"outbox-", crates],
        [
            "examples/layered/Cargo.toml",
            "path = \"../../outbox-",
            crates,
        ],
        // Without a version, Cargo would confuse its build with that of the checkout's example.
        [
            "examples/layered/Cargo.toml",
            "[package]",
            "[package]\nversion = \"0.1.28\"",
        ],
        ["drivers/Cargo.toml", ", \"outbox-sea-orm\"]", "]"],
        [
            "drivers/examples/Cargo.toml",
            "path = \"../../outbox-",
            crates,
        ],
        [
            "drivers/examples/Cargo.toml",
            "path = \"../outbox-",
            &format!("path = \"{root}/drivers/outbox-"),
        ],
        [
            "examples/shop/tests/tutorial/pages.rs",
            "{ROOT}/{name}",
            &format!("{root}/{{name}}"),
        ],
    ] {
        replace(release, change)?;
    }
    Ok(())
}

fn replace(release: &Path, [file, old, new]: [&str; 3]) -> Result<()> {
    let path = release.join(file);
    let text = fs::read_to_string(&path).with_context(|| format!("cannot read {file}"))?;
    ensure!(
        text.contains(old),
        "{file} of {COMMIT} does not contain `{old}`; correct or remove the replacement"
    );
    Ok(fs::write(path, text.replace(old, new))?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replacement_that_matches_nothing_is_an_error() {
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("main.rs"), "old, old").unwrap();
        let apply = || replace(folder.path(), ["main.rs", "old", "new"]);
        apply().unwrap();
        assert_eq!(
            fs::read_to_string(folder.path().join("main.rs")).unwrap(),
            "new, new"
        );
        assert!(apply().unwrap_err().to_string().contains("`old`"));
    }
}
