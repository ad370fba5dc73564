//! `cargo xtask ci`: everything that a change must pass.

use std::fs;

use anyhow::{Context, Result, ensure};

use super::{outcome_of, test};
use crate::cli::{Policy, TestOptions};
use crate::install::{CARGO_DENY, LYCHEE, TYPOS};
use crate::report::{Outcome, Report};
use crate::workspace::{CLIPPY, Workspace, command};

/// Runs all steps, even after one has failed. `is_rest` leaves out the integration tests of `cargo xtask test`.
pub(crate) fn run(workspace: &Workspace, is_rest: bool) -> Result<bool> {
    let policy = Policy {
        require_all: true,
        no_install: false,
    };
    let mut report = Report::new(policy.require_all);
    report.step("formatting", || {
        outcome_of(workspace.cargo().args(["fmt", "--all", "--check"]))
    })?;
    report.step("formatting of the layered example", || {
        let folder = workspace.root.join("examples/layered");
        outcome_of(
            workspace
                .cargo()
                .current_dir(folder)
                .args(["fmt", "--check"]),
        )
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
    let passed = is_rest.then(|| test::basic::filter(workspace));
    let passed = passed.transpose()?;
    // `cargo clippy` would check all packages and their dependencies a second time.
    let workspace = &Workspace {
        is_linted: true,
        ..workspace.clone()
    };
    report.step("clippy refuses a warning", || refuses_a_warning(workspace))?;
    let options = TestOptions {
        ci: true,
        policy,
        ..TestOptions::default()
    };
    test::steps(workspace, &options, passed.as_deref(), &mut report)?;
    Ok(report.finish())
}

/// Checks that this version of clippy reads the variables of a linted build.
fn refuses_a_warning(workspace: &Workspace) -> Result<Outcome> {
    let folder = workspace.target.join("tmp");
    fs::create_dir_all(&folder)?;
    let file = folder.join("warning.rs");
    fs::write(&file, "pub fn one() -> u8 { return 1; }")?;
    let mut clippy = workspace.prepare(command(CLIPPY));
    clippy.args(["--crate-type=lib", "--emit=metadata", "--out-dir"]);
    let output = clippy.arg(&folder).arg(&file).output();
    let output =
        output.context("cannot run clippy; install it with `rustup component add clippy`")?;
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(
        !output.status.success() && errors.contains("needless_return"),
        "clippy does not report a needless `return` as an error:\n{errors}"
    );
    Ok(Outcome::Passed(String::new()))
}
