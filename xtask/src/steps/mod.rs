//! The tasks, step by step.

pub(crate) mod bench;
pub(crate) mod book;
pub(crate) mod ci;
pub(crate) mod demo;
pub(crate) mod faults;
pub(crate) mod new;
pub(crate) mod servers;
pub(crate) mod sqlx;
pub(crate) mod test;

use std::process::Command;

use anyhow::Result;

use crate::process;
use crate::report::Outcome;

const DENY_WARNINGS: [&str; 3] = ["--", "-D", "warnings"];

/// Runs a command; the outcome is its exit status.
fn outcome_of(command: &mut Command) -> Result<Outcome> {
    let status = process::run(command)?;
    Ok(match status.success() {
        true => Outcome::Passed(String::new()),
        false => Outcome::Failed(process::describe(status)),
    })
}
