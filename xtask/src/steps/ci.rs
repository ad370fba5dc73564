//! `cargo xtask ci`: everything that a change must pass.

use anyhow::Result;

use super::{DENY_WARNINGS, outcome_of, test};
use crate::cli::{Policy, TestOptions};
use crate::install::{CARGO_DENY, LYCHEE, TYPOS};
use crate::report::Report;
use crate::workspace::{Workspace, command};

/// Runs all steps, even after one has failed.
pub(crate) fn run(workspace: &Workspace) -> Result<bool> {
    let policy = Policy {
        require_all: true,
        no_install: false,
    };
    let mut report = Report::new(policy.require_all);
    report.step("formatting", || {
        outcome_of(workspace.cargo().args(["fmt", "--all", "--check"]))
    })?;
    report.step("spelling", || {
        let mut typos = command(TYPOS.locate(workspace, policy)?);
        outcome_of(typos.current_dir(&workspace.root))
    })?;
    report.step("links between Markdown files", || {
        let mut lychee = command(LYCHEE.locate(workspace, policy)?);
        lychee.args(["--offline", "--include-fragments", "--no-progress"]);
        lychee.args(["--extensions", "md", "."]);
        outcome_of(lychee.current_dir(&workspace.root))
    })?;
    report.step("licences, bans and sources", || {
        let mut deny = command(CARGO_DENY.locate(workspace, policy)?);
        deny.args(["--all-features", "check", "--hide-inclusion-graph"]);
        deny.args(["bans", "licenses", "sources"]);
        outcome_of(deny.current_dir(&workspace.root))
    })?;
    test::needs::find_build_libraries(policy, &mut report)?;
    report.step("clippy", || {
        let all = ["clippy", "--workspace", "--all-targets", "--all-features"];
        outcome_of(workspace.cargo().args(all).args(DENY_WARNINGS))
    })?;
    let options = TestOptions {
        policy,
        ..TestOptions::default()
    };
    test::steps(workspace, &options, &mut report)?;
    Ok(report.finish())
}
