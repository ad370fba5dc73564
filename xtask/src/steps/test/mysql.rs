//! Runs all tests with `mysql` in their name on MariaDB, and again on MySQL.

use std::path::PathBuf;
use std::process::Command;

use anyhow::Result;
use outbox_servers::{Kind, PROGRAMS, Setup};

use super::parts::FAULTS;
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

/// The parts of a server: the one without the tests of faults, and the one with them.
type Halves = [Part; 2];
const MARIADB: Halves = [Part::Mariadb, Part::MariadbFaults];
const MYSQL: Halves = [Part::Mysql, Part::MysqlFaults];

/// Whether one of these parts needs MariaDB or MySQL.
pub(super) fn is_needed(parts: &[Part]) -> bool {
    tests_of(MARIADB, parts).is_some() || tests_of(MYSQL, parts).is_some()
}

/// The filter for the tests of these parts on one server; `None` if they don't need it.
fn tests_of(server: Halves, parts: &[Part]) -> Option<String> {
    match server.map(|half| parts.contains(&half)) {
        [true, true] => Some(TESTS.to_owned()),
        [true, false] => Some(format!("({TESTS}) and not ({FAULTS})")),
        [false, true] => Some(format!("({TESTS}) and ({FAULTS})")),
        [false, false] => None,
    }
}

/// `nextest` returns the command that runs the tests.
pub(super) fn steps(
    workspace: &Workspace,
    options: &TestOptions,
    nextest: impl Fn() -> Result<Command>,
    report: &mut Report,
) -> Result<()> {
    let policy = options.policy;
    let run = |name: &str, setup, tests: &str, mut nextest: Command, report: &mut Report| {
        let servers = Servers::start(&[Kind::MySql], setup, workspace, policy, report)?;
        if !servers.running.is_empty() {
            servers.set_environment(nextest.args(["--run-ignored", "all", "--filterset", tests]));
            report.step(name, || outcome_of(&mut nextest))?;
        }
        anyhow::Ok(())
    };
    if let Some(tests) = tests_of(MARIADB, options.parts()) {
        let setup = Setup::default();
        run("tests on MariaDB", setup, &tests, nextest()?, report)?;
    }
    if let Some(tests) = tests_of(MYSQL, options.parts())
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
