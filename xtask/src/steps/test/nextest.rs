//! Runs and lists tests with nextest, which gives each test its own process.

use std::num::NonZero;
use std::process::Command;
use std::{env, thread};

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::cli::Policy;
use crate::install::CARGO_NEXTEST;
use crate::process;
use crate::report::Outcome;
use crate::workspace::{Workspace, command};

/// Cargo's arguments for the build of `--ci` and `--full`.
pub(super) const ALL_PACKAGES: &[&str] = &[
    "--workspace",
    "--all-features",
    "--config=.config/optimized.toml",
];
/// The variable with the number of tests that run in parallel.
const THREADS: &str = "NEXTEST_TEST_THREADS";
/// The exit code of nextest if it has selected no test.
const NO_TESTS: i32 = 4;

/// Nextest for one build of the tests.
#[derive(Debug, Clone, Copy)]
pub(super) struct Nextest<'a> {
    pub(super) workspace: &'a Workspace,
    pub(super) policy: Policy,
    /// Cargo's arguments for the packages and their features. All steps use the same, so that nothing is built twice.
    pub(super) packages: &'static [&'static str],
    pub(super) threads: usize,
}

/// A test that nextest lists.
pub(super) struct Test {
    /// Nextest's id of its program.
    pub(super) program: String,
    /// Its path in its program.
    pub(super) name: String,
    pub(super) is_selected: bool,
}

impl<'a> Nextest<'a> {
    /// For the build of `--ci` and `--full`.
    pub(super) fn all(workspace: &'a Workspace, policy: Policy) -> Self {
        Self {
            workspace,
            policy,
            packages: ALL_PACKAGES,
            threads: threads(),
        }
    }

    pub(super) fn command(self, task: &str) -> Result<Command> {
        let nextest = CARGO_NEXTEST.locate(self.workspace, self.policy)?;
        let mut command = self.workspace.prepare(command(nextest));
        if env::var_os(THREADS).is_none() {
            command.env(THREADS, self.threads.to_string());
        }
        command.args(["nextest", task]).args(self.packages);
        Ok(command)
    }

    /// All tests, and whether `filter` selects them.
    pub(super) fn list(self, filter: &str) -> Result<Vec<Test>> {
        let mut nextest = self.command("list")?;
        nextest.args(["--run-ignored", "all", "--message-format", "json"]);
        let list = process::capture(nextest.args(["--filterset", filter]))?;
        let list: Value = serde_json::from_str(&list)?;
        let programs = list.get("rust-suites").and_then(Value::as_object);
        let mut tests = Vec::new();
        for (program, suite) in programs.context("nextest lists no programs")? {
            for (name, test) in suite["testcases"].as_object().into_iter().flatten() {
                let status = test.pointer("/filter-match/status");
                tests.push(Test {
                    program: program.clone(),
                    name: name.clone(),
                    is_selected: status.is_some_and(|status| status == "matches"),
                });
            }
        }
        Ok(tests)
    }
}

/// Runs the command `nextest run`. `advice` ends the error if no test is selected.
pub(super) fn run(nextest: &mut Command, advice: &str) -> Result<Outcome> {
    let status = process::run(nextest)?;
    ensure!(
        status.code() != Some(NO_TESTS),
        "no test has such a name{advice}"
    );
    ensure!(status.success(), "{}", process::describe(status));
    Ok(Outcome::Passed(String::new()))
}

/// The number of tests that run in parallel. Most of them wait for a server or a timer most of the time.
pub(super) fn threads() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get) * 4
}
