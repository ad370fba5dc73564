//! `cargo xtask test` without an option: the unit tests and a test of each invariant, on PostgreSQL and SQLite.
//!
//! It builds `outbox-tests` without its feature `all-tests`, and runs each test that remains.

use std::collections::BTreeMap;
use std::process::Command;
use std::{env, thread};

use anyhow::{Result, ensure};
use outbox_servers::{Kind, Setup};
use outbox_test_support::SEED;

use super::nextest::{self, Nextest, Test};
use super::{invariants, parts};
use crate::cli::{Policy, TestOptions};
use crate::install::CARGO_NEXTEST;
use crate::report::{Outcome, Report};
use crate::servers::{self, Servers};
use crate::steps::outcome_of;
use crate::workspace::Workspace;
use crate::{process, tidy};

/// Cargo's arguments for the packages and their features.
pub(super) const PACKAGES: &[&str] = &[
    "--package=outbox-macros",
    "--package=outbox-runtime",
    "--package=outbox-tests",
    "--no-default-features",
    "--features=outbox-tests/postgres,outbox-tests/sqlite",
];

pub(super) const LEFT_OUT: &str = "\
Left out, with the command that runs it:
  cargo xtask test --ci    the other tests of the runtime, MariaDB, the brokers, the other crates, the examples and the book
  cargo xtask test --full  also the slow tests, MySQL, clusters, each feature alone and the installation";

/// With more parallel tests, our own server would run out of connections.
const MAX_THREADS: usize = 8;
/// The same for a server with the default `max_connections` of 100.
const MAX_THREADS_WITH_URL: usize = 4;

pub(super) fn steps(
    workspace: &Workspace,
    options: &TestOptions,
    report: &mut Report,
) -> Result<()> {
    let (policy, everything) = (options.policy, options.filter.is_empty());
    let (seed, mut nextest) = (super::seed(false)?, nextest(workspace, policy));
    let variable = Kind::Postgres.variable();
    let has_url = env::var_os(variable).is_some_and(|url| !url.is_empty());
    if has_url {
        nextest.threads = nextest.threads.min(MAX_THREADS_WITH_URL);
    }
    if everything {
        tidy::step(workspace, report)?;
    }
    if !report.step("build the tests", || build(workspace, policy, has_url))? {
        return Ok(());
    }
    if everything {
        report.step("each invariant has a test", || {
            invariants::check_basic(&invariants::read(workspace)?, &nextest.list(&parts::ci())?)
        })?;
    }
    let name = format!("check the server of {variable}");
    if has_url && !report.step(&name, || check_server(nextest))? {
        return Ok(());
    }
    let kinds = if has_url { &[][..] } else { &[Kind::Postgres] };
    let servers = Servers::start(kinds, Setup::default(), workspace, policy, report)?;
    report.step(&format!("tests, with {SEED}={seed}"), || {
        let mut tests = nextest.command("run")?;
        servers.set_environment(&mut tests);
        tests.env(SEED, seed.to_string()).args(&options.filter);
        tests.args(["--filterset", &parts::ci()]);
        if has_url || !servers.running.is_empty() {
            return nextest::run(with_servers(&mut tests), "; `--ci` searches more tests");
        }
        println!("PostgreSQL does not run, so its tests are skipped; to use your own server, set {variable}");
        nextest::run(&mut tests, ", or it needs PostgreSQL")
    })?;
    Ok(())
}

/// Its integration tests as a filter of nextest, which also fits the build with all tests.
///
/// The unit tests are not part of it, because some of them check more with all features.
pub(in crate::steps) fn filter(workspace: &Workspace) -> Result<String> {
    let filter = format!("kind(test) and {}", parts::ci());
    Ok(exactly(
        &nextest(workspace, Policy::default()).list(&filter)?,
    ))
}

/// The filter for the selected ones of these tests.
fn exactly(tests: &[Test]) -> String {
    let mut programs = BTreeMap::<_, Vec<_>>::new();
    for test in tests.iter().filter(|test| test.is_selected) {
        programs.entry(&test.program).or_default().push(&*test.name);
    }
    let filters = programs.into_iter().map(|(program, names)| {
        format!("binary_id(={program}) and test(/^({})$/)", names.join("|"))
    });
    Vec::from_iter(filters).join(" or ")
}

fn nextest(workspace: &Workspace, policy: Policy) -> Nextest<'_> {
    Nextest {
        workspace,
        policy,
        packages: PACKAGES,
        threads: nextest::threads().min(MAX_THREADS),
    }
}

fn with_servers(nextest: &mut Command) -> &mut Command {
    nextest.args(["--run-ignored", "all"])
}

/// Installs nextest and PostgreSQL at the same time. The steps that need them try again, and report errors.
fn build(workspace: &Workspace, policy: Policy, has_url: bool) -> Result<Outcome> {
    thread::scope(|scope| {
        scope.spawn(|| {
            let _reported_later = CARGO_NEXTEST.locate(workspace, policy);
            if !has_url {
                let _reported_later = servers::find_or_install(Kind::Postgres, workspace, policy);
            }
        });
        outcome_of(workspace.cargo().args(["test", "--no-run"]).args(PACKAGES))
    })
}

/// Without this check, a wrong URL would fail hundreds of tests.
fn check_server(nextest: Nextest<'_>) -> Result<Outcome> {
    let mut check = nextest.command("run")?;
    let status = process::run(with_servers(&mut check).arg("the_server_suits_the_tests"))?;
    ensure!(
        status.success(),
        "the tests can't use this server, for the reason above; correct the variable, or unset it to get a new server"
    );
    Ok(Outcome::Passed(String::new()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_filter_has_only_selected_tests_each_in_its_own_program() {
        let tests = [("a", "x", true), ("a", "y", false), ("b", "y", true)];
        let tests = tests.map(|(program, name, is_selected)| Test {
            program: program.to_owned(),
            name: name.to_owned(),
            is_selected,
        });
        assert_eq!(
            exactly(&tests),
            "binary_id(=a) and test(/^(x)$/) or binary_id(=b) and test(/^(y)$/)"
        );
    }
}
