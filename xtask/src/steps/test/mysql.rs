//! Runs the slow tests of the feature `mysql` on MariaDB, and all that can differ again on MySQL.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use outbox_servers::{Kind, PROGRAMS, Setup};
use outbox_test_support::SEED;

use super::parts::Selection;
use super::{Nextest, current};
use crate::cli::{Policy, TestOptions};
use crate::install;
use crate::report::Report;
use crate::servers::Servers;
use crate::steps::outcome_of;
use crate::workspace::Workspace;

const PACKAGE: &str = "mysql-server=8.4";

pub(super) fn steps(
    workspace: &Workspace,
    options: &TestOptions,
    selection: Selection<'_>,
    seed: u64,
    report: &mut Report,
) -> Result<()> {
    let policy = options.policy;
    let nextest = || {
        let mut tests = Nextest::all(workspace, options.policy).command("run")?;
        tests.env(SEED, seed.to_string()).args(&options.filter);
        // The name can belong to a test of another part.
        let may_be_empty = selection.is_by_name && selection.parts.len() > 1;
        tests.args(may_be_empty.then_some("--no-tests=pass"));
        anyhow::Ok(tests)
    };
    let run = |name: &str, setup, tests: &str, mut nextest: Command, report: &mut Report| {
        let servers = Servers::start(&[Kind::MySql], setup, workspace, policy, report)?;
        if !servers.running.is_empty() {
            servers.set_environment(nextest.args(["--run-ignored", "all", "--filterset", tests]));
            report.step(name, || outcome_of(&mut nextest))?;
        }
        anyhow::Ok(())
    };
    if let Some(tests) = selection.on_mariadb() {
        let setup = Setup::default();
        run("tests on MariaDB", setup, &tests, nextest()?, report)?;
    }
    if let Some(tests) = selection.on_mysql()
        && let Some(programs) = programs(workspace, policy, report)?
    {
        let mut nextest = nextest()?;
        // For the tests that start their own server.
        nextest.env(PROGRAMS, &programs);
        let setup = Setup::default().program(programs.join("mysqld"));
        run("tests on MySQL", setup, &tests, nextest, report)?;
    }
    Ok(())
}

/// Finds or installs MySQL, and returns the folder of its programs.
pub(in crate::steps) fn programs(
    workspace: &Workspace,
    policy: Policy,
    report: &mut Report,
) -> Result<Option<PathBuf>> {
    let folder = workspace.tools.join("mysql");
    let find = || {
        current::find(
            &folder,
            PACKAGE,
            |folder| install::with_conda(folder, &[PACKAGE]),
            policy,
        )
    };
    Ok(report.step("find MySQL", find)?.then(|| folder.join("bin")))
}
