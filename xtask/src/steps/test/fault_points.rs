//! Checks that a default build contains no fault points.

use std::fs;

use anyhow::{Result, bail};

use crate::report::{Outcome, Report};
use crate::steps::outcome_of;
use crate::workspace::Workspace;

/// An example that enables no feature except a database.
const PROGRAM: &str = "hello";
const FEATURE: &str = "outbox-runtime/fault-points";
/// A text that every program with fault points contains.
const TEXT: &[u8] = b"injected failure at `";

/// Builds a program with and without fault points, and searches both for the text. The first search
/// proves that the text is still part of the fault points.
pub(super) fn step(workspace: &Workspace, report: &mut Report) -> Result<()> {
    report.step("no fault points in a default build", || {
        if !has_fault_points(workspace, &["--features", FEATURE])? {
            bail!(
                "the fault points no longer contain {:?}",
                TEXT.escape_ascii().to_string()
            );
        }
        Ok(match has_fault_points(workspace, &[])? {
            false => Outcome::Passed(String::new()),
            true => Outcome::Failed(format!("{PROGRAM} has fault points by default")),
        })
    })?;
    Ok(())
}

fn has_fault_points(workspace: &Workspace, features: &[&str]) -> Result<bool> {
    let mut cargo = workspace.cargo();
    cargo.args(["build", "--package", PROGRAM]).args(features);
    if let Outcome::Failed(how) = outcome_of(&mut cargo)? {
        bail!("cargo build {how}");
    }
    let program = fs::read(workspace.target.join("debug").join(PROGRAM))?;
    Ok(program.windows(TEXT.len()).any(|window| window == TEXT))
}
