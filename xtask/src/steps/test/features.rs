//! Checks of `cargo xtask test --full` that build the published packages with other features.

use anyhow::Result;

use super::fault_points;
use crate::cli::Policy;
use crate::install::CARGO_HACK;
use crate::report::Report;
use crate::steps::{DENY_WARNINGS, outcome_of};
use crate::workspace::{Workspace, command};

/// Features of `outbox-runtime` without public items, so their documentation has no other links.
const WITHOUT_DOCS: &str = "default,sqlite,postgres,postgres-wal,mysql,sqlx-sqlite,sqlx-postgres,sqlx-mysql,\
                            kafka-tls,opentelemetry,reqwest,schemars";

pub(super) fn steps(workspace: &Workspace, policy: Policy, report: &mut Report) -> Result<()> {
    report.step("documentation", || {
        let all = ["doc", "--workspace", "--no-deps", "--all-features"];
        let mut cargo = workspace.cargo();
        outcome_of(cargo.env("RUSTDOCFLAGS", "-D warnings").args(all))
    })?;
    report.step(
        "clippy for published packages, with each feature alone",
        || {
            let mut hack = command(CARGO_HACK.locate(workspace, policy)?);
            hack.args(["hack", "clippy", "--workspace", "--ignore-private"]);
            hack.args(["--exclude", "outbox-cli"]);
            // These only add features of sqlx to those with `sqlx-`.
            hack.args(["--exclude-features", "sqlite,postgres,postgres-wal,mysql"]);
            hack.args(["--each-feature", "--exclude-all-features"])
                .args(DENY_WARNINGS);
            outcome_of(hack.current_dir(&workspace.root))
        },
    )?;
    // Its other features only enable those of the runtime.
    report.step("clippy for the command, with each database alone", || {
        let mut hack = command(CARGO_HACK.locate(workspace, policy)?);
        hack.args([
            "hack",
            "clippy",
            "--package",
            "outbox-cli",
            "--each-feature",
        ]);
        hack.args(["--include-features", "sqlite,postgres,postgres-wal,mysql"]);
        outcome_of(hack.args(DENY_WARNINGS).current_dir(&workspace.root))
    })?;
    // In a build of the workspace, other packages enable the databases.
    report.step("the book's domain crate, without a database", || {
        let clippy = ["clippy", "--package", "orders-domain"];
        outcome_of(workspace.cargo().args(clippy).args(DENY_WARNINGS))
    })?;
    report.step("documentation, with each feature alone", || {
        let mut hack = command(CARGO_HACK.locate(workspace, policy)?);
        hack.args(["hack", "doc", "--package", "outbox-runtime", "--no-deps"]);
        hack.args(["--package", "outbox-personal-data"]);
        hack.args(["--each-feature", "--exclude-all-features"]);
        hack.args(["--exclude-features", WITHOUT_DOCS]);
        hack.env("RUSTDOCFLAGS", "-D warnings");
        outcome_of(hack.current_dir(&workspace.root))
    })?;
    fault_points::step(workspace, report)
}
