//! Runs all tests with `mysql` in their name on MariaDB, and those that can differ again on MySQL.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Result, ensure};
use outbox_servers::{Kind, PROGRAMS, Setup};
use outbox_test_support::SEED;

use super::invariants::{self, Invariant, Test};
use super::parts::{FAULTS, default_tests};
use super::{Part, current};
use crate::cli::{Policy, TestOptions};
use crate::install;
use crate::report::{Outcome, Report};
use crate::servers::Servers;
use crate::steps::outcome_of;
use crate::workspace::Workspace;

/// The tests that need the server, as a filter of nextest.
pub(super) const TESTS: &str = "test(mysql) or binary(=mysql)";

/// The tests that a macro repeats for each database, unless they have the mark `#[ci(all)]`, and the longest runs.
const REPEATED: &str = "(^|::)on_mysql::slow::|^life::slow::|^proof::exact::slow::fifty_";

/// The starts of the names of repeated tests that MySQL runs too.
const KEPT: [&str; 6] = [
    // The faults of the server itself.
    "matrix::on_mysql::slow::database_restarted",
    "matrix::on_mysql::slow::restore",
    "matrix::on_mysql::slow::connections_cut",
    "matrix::on_mysql::slow::old_snapshot",
    // The locks of many processes.
    "matrix::on_mysql::slow::killed_at_random",
    "matrix::on_database::on_mysql::slow::killed_at_random",
];

/// Programs that MySQL runs whole, because they have their own statements and no mark `#[ci(all)]`.
const WHOLE: &str = "binary(=rolling_deployment) or binary(=tenants)";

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

/// The filter for the tests whose result can differ between MariaDB and MySQL.
///
/// Both servers get the same Rust code and nearly the same SQL. They differ in their parsers, plans, locks and
/// replication. So MySQL leaves out only [`REPEATED`], and of those it keeps the invariants, [`KEPT`] and
/// [`WHOLE`].
fn can_differ(invariants: &[Invariant]) -> String {
    let names = invariants.iter().flat_map(Invariant::stems);
    let names = Vec::from_iter(names).join("|");
    let kept = KEPT.map(|start| format!("test(/^{start}/)")).join(" or ");
    format!("not test(/{REPEATED}/) or test(/::({names})$/) or {kept} or {WHOLE}")
}

/// Fails if the selection for MySQL has lost an invariant or an entry of [`KEPT`].
fn check_selection(invariants: &[Invariant], mut tests: Vec<Test>) -> Result<Outcome> {
    tests.retain(|test| test.is_selected);
    invariants::check_database(invariants, &tests, "mysql")?;
    for start in KEPT {
        ensure!(
            tests.iter().any(|test| test.name.starts_with(start)),
            "no test on MySQL starts with `{start}`; update `KEPT` in {}",
            file!()
        );
    }
    Ok(Outcome::Passed(format!("{} tests", tests.len())))
}

pub(super) fn steps(
    workspace: &Workspace,
    options: &TestOptions,
    seed: u64,
    report: &mut Report,
) -> Result<()> {
    // A search by name finds each test on both servers.
    let (policy, is_by_name) = (options.policy, !options.filter.is_empty());
    let nextest = || {
        let mut tests = super::nextest(workspace, options, "run")?;
        tests.env(SEED, seed.to_string()).args(&options.filter);
        // The name can belong to a test of another part.
        tests.args((is_by_name && options.parts().len() > 1).then_some("--no-tests=pass"));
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
    if let Some(mut tests) = tests_of(MARIADB, options.parts()) {
        if !is_by_name {
            tests = format!("({tests}) and not ({})", default_tests()?);
        }
        let setup = Setup::default();
        run("tests on MariaDB", setup, &tests, nextest()?, report)?;
    }
    if let Some(mut tests) = tests_of(MYSQL, options.parts())
        && let Some(programs) = programs(workspace, policy, report)?
    {
        if !is_by_name {
            let invariants = invariants::read(workspace)?;
            let selection = can_differ(&invariants);
            report.step("each invariant has its tests on MySQL", || {
                let list = super::nextest(workspace, options, "list")?;
                let filter = format!("({TESTS}) and ({selection})");
                check_selection(&invariants, invariants::list(list, &filter)?)
            })?;
            tests = format!("({tests}) and ({selection})");
        }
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
