//! Checks of `cargo xtask test --full` that build the published packages with other features.

use std::process::Command;
use std::thread;

use anyhow::{Context, Result, anyhow, ensure};

use super::fault_points;
use crate::cli::Policy;
use crate::install::CARGO_HACK;
use crate::process;
use crate::report::{Outcome, Report};
use crate::steps::{DENY_WARNINGS, outcome_of};
use crate::workspace::{Workspace, command};

const RUNTIME: &str = "outbox-runtime";
const EACH_FEATURE: [&str; 2] = ["--each-feature", "--exclude-all-features"];
/// Features without public items, so their documentation has no other links.
const WITHOUT_DOCS: &str = "--exclude-features=sqlx-sqlite,sqlx-postgres,sqlx-mysql,\
                            kafka-tls,opentelemetry,reqwest,schemars";

/// Most of the time, a check compiles the runtime on one core. So the runtime's own checks run beside the others.
pub(super) fn steps(workspace: &Workspace, policy: Policy, report: &mut Report) -> Result<()> {
    let program = CARGO_HACK.locate(workspace, policy);
    let hack = |task: &str| {
        let program = program.as_ref().map_err(|error| anyhow!("{error:#}"))?;
        let mut hack = workspace.prepare(command(program));
        hack.args(["hack", task]).env("RUSTDOCFLAGS", "-D warnings");
        anyhow::Ok(hack)
    };
    thread::scope(|scope| {
        let runtime = scope.spawn(|| check_runtime(workspace, hack));
        check_others(workspace, hack, report)?;
        report.step(
            "clippy and documentation for the runtime, with each feature alone",
            || runtime.join().ok().context("the check panicked")?,
        )?;
        Ok(())
    })
}

/// Prints nothing unless it fails. `hack` returns the command for a task of cargo-hack.
fn check_runtime(workspace: &Workspace, hack: impl Fn(&str) -> Result<Command>) -> Result<Outcome> {
    let (mut clippy, mut doc) = (hack("clippy")?, hack("doc")?);
    clippy
        .args(["--package", RUNTIME])
        .args(EACH_FEATURE)
        .args(DENY_WARNINGS);
    doc.args(["--package", RUNTIME, "--no-deps"])
        .args(EACH_FEATURE)
        .arg(WITHOUT_DOCS);
    for mut check in [clippy, doc] {
        // Cargo locks its target folder.
        check.env("CARGO_TARGET_DIR", workspace.target.join("features"));
        let mut last_run = String::new();
        let status = process::run_merged(check, |line| {
            if line.contains("running `cargo") {
                last_run.clear();
            }
            last_run.extend([line, "\n"]);
        })?;
        if !status.success() {
            eprint!("{last_run}");
        }
        ensure!(status.success(), "cargo hack {}", process::describe(status));
    }
    Ok(Outcome::Passed(String::new()))
}

fn check_others(
    workspace: &Workspace,
    hack: impl Fn(&str) -> Result<Command>,
    report: &mut Report,
) -> Result<()> {
    report.step("documentation", || {
        let all = ["doc", "--workspace", "--no-deps", "--all-features"];
        let mut cargo = workspace.cargo();
        outcome_of(cargo.env("RUSTDOCFLAGS", "-D warnings").args(all))
    })?;
    report.step(
        "clippy for the other libraries, with each feature alone",
        || {
            let mut hack = hack("clippy")?;
            hack.args(["--workspace", "--ignore-private"]);
            hack.args(["--exclude", RUNTIME, "--exclude", "outbox-cli"]);
            outcome_of(hack.args(EACH_FEATURE).args(DENY_WARNINGS))
        },
    )?;
    // Its other features only enable those of the runtime.
    report.step("clippy for the command, with each database alone", || {
        let mut hack = hack("clippy")?;
        hack.args(["--package", "outbox-cli", "--each-feature"]);
        hack.args(["--include-features", "sqlite,postgres,postgres-wal,mysql"]);
        outcome_of(hack.args(DENY_WARNINGS))
    })?;
    // In a build of the workspace, other packages enable the databases.
    report.step("the book's domain crate, without a database", || {
        let clippy = ["clippy", "--package", "orders-domain"];
        outcome_of(workspace.cargo().args(clippy).args(DENY_WARNINGS))
    })?;
    report.step(
        "documentation for personal data, with each feature alone",
        || {
            let mut hack = hack("doc")?;
            hack.args(["--package", "outbox-personal-data", "--no-deps"]);
            outcome_of(hack.args(EACH_FEATURE).arg(WITHOUT_DOCS))
        },
    )?;
    // All other runs of the examples in the documentation have each feature.
    report.step("plain `cargo test`", || {
        outcome_of(workspace.cargo().args(["test", "--quiet"]))
    })?;
    fault_points::step(workspace, report)
}
