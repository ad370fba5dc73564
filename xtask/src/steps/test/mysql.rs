//! Runs all tests with `mysql` in their name on MariaDB, and again on MySQL.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use outbox_servers::{Kind, PROGRAMS, Setup};

use super::{Part, current};
use crate::cli::{Policy, TestOptions};
use crate::install;
use crate::report::Report;
use crate::servers::Servers;
use crate::steps::outcome_of;
use crate::workspace::Workspace;

/// The tests that need the server, as a filter of nextest.
pub(super) const TESTS: &str = "test(mysql) or binary(=mysql)";

const PACKAGE: &str = "mysql-server=8.4";

/// `nextest` runs the tests.
pub(super) fn steps(
    workspace: &Workspace,
    options: &TestOptions,
    nextest: &mut Command,
    report: &mut Report,
) -> Result<()> {
    let policy = options.policy;
    nextest.args(["--run-ignored", "all", "--filterset", TESTS]);
    let run = |name: &str, setup, nextest: &mut Command, report: &mut Report| {
        let servers = Servers::start(&[Kind::MySql], setup, workspace, policy, report)?;
        if !servers.running.is_empty() {
            servers.set_environment(nextest);
            report.step(name, || outcome_of(nextest))?;
        }
        anyhow::Ok(())
    };
    if options.runs(Part::Mariadb) {
        run("tests on MariaDB", Setup::default(), nextest, report)?;
    }
    if options.runs(Part::Mysql)
        && let Some(programs) = programs(workspace, policy, report)?
    {
        // For the tests that start their own server.
        nextest.env(PROGRAMS, &programs);
        let setup = Setup::default().program(programs.join("mysqld"));
        run("tests on MySQL", setup, nextest, report)?;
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
