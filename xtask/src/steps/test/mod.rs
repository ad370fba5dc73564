//! `cargo xtask test`: runs the tests against test servers.
//!
//! A test that needs a server or a tool has `#[ignore]`, and fails without it. This task runs these tests too, except
//! those whose server or tool is missing. Only `--full` runs the modules `slow`, and those in `.config/nextest.toml`.

mod api;
mod changes;
pub(super) mod current;
mod drivers;
mod fault_points;
mod features;
mod invariants;
pub(super) mod mysql;
pub(super) mod needs;
mod parts;
mod quick;
mod users;

use std::num::NonZero;
use std::process::Command;
use std::{env, thread};

use anyhow::{Context, Result, ensure};
use outbox_servers::{Kind, Setup};
use outbox_test_support::{SEED, released};

use self::needs::Needs;
pub(crate) use self::parts::Part;
use super::{book, demo, outcome_of};
use crate::cli::TestOptions;
use crate::install::CARGO_NEXTEST;
use crate::process;
use crate::report::{Outcome, Report};
use crate::servers::Servers;
use crate::tidy;
use crate::workspace::{Workspace, command};

/// The variable with the number of tests that run in parallel.
const THREADS: &str = "NEXTEST_TEST_THREADS";
/// The exit code of nextest if it has selected no test.
const NO_TESTS: i32 = 4;
/// The tests that compare the code with a list in `tests/released/lists/`.
const LIST_TESTS: &str =
    "(binary(=released) or binary(=cli)) and test(/^(checksums|flags|lists)::/)";

pub(crate) fn run(workspace: &Workspace, options: &TestOptions) -> Result<bool> {
    let mut report = Report::new(options.policy.require_all);
    match options.quick {
        true => quick::steps(workspace, &options.filter, &mut report)?,
        false => steps(workspace, options, &mut report)?,
    }
    let has_passed = report.finish();
    if !options.full
        && options.filter.is_empty()
        && let Some(advice) = changes::advice(&workspace.root)
    {
        println!("\n{advice}");
    }
    Ok(has_passed)
}

/// `cargo xtask lists`. `extends` adds new items to the lists.
pub(crate) fn lists(workspace: &Workspace, extends: bool) -> Result<bool> {
    let (mut report, options) = (Report::new(true), &TestOptions::default());
    needs::find_build_libraries(options.policy, &mut report)?;
    if build(workspace, options, &mut report)? {
        report.step("the released API", || {
            api::compare(workspace, packages(options), extends)
        })?;
        report.step("the other lists", || {
            let mut tests = nextest(workspace, options, "run")?;
            tests.envs(extends.then_some((released::EXTEND, "1")));
            outcome_of(tests.args(["--filterset", LIST_TESTS]))
        })?;
    }
    Ok(report.finish())
}

/// The steps without `--quick`. `cargo xtask ci` has them too.
pub(super) fn steps(
    workspace: &Workspace,
    options: &TestOptions,
    report: &mut Report,
) -> Result<()> {
    let (policy, everything) = (options.policy, options.filter.is_empty());
    let seed = seed(options.full)?;
    let has_checks = everything && (!options.full || options.runs(Part::Default));
    let has_mysql = mysql::is_needed(options.parts());
    let tests = match options.full {
        true => parts::shared_tests(options.parts(), !everything)?,
        false => Some("all()".to_owned()),
    };
    ensure!(
        everything || tests.is_some() || has_mysql,
        "this part can't select tests by name; run it without a name"
    );
    if has_checks {
        tidy::step(workspace, report)?;
    }
    needs::find_build_libraries(policy, report)?;
    let has_tests = tests.is_some() || options.runs(Part::Current) || has_mysql;
    if has_tests && !build(workspace, options, report)? {
        return Ok(());
    }
    if has_checks {
        report.step("each invariant has its tests", || {
            let list = nextest(workspace, options, "list")?;
            let tests = invariants::list(list, &parts::default_tests()?)?;
            invariants::check(&invariants::read(workspace)?, &tests)
        })?;
    }
    if let Some(tests) = tests {
        run_tests(workspace, options, &tests, seed, report)?;
    }
    if has_checks {
        check_docs_and_api(workspace, options, seed, report)?;
    }
    if has_mysql {
        mysql::steps(workspace, options, seed, report)?;
    }
    if !everything {
        return Ok(());
    }
    for part in options.parts() {
        match part {
            Part::Default
            | Part::Core
            | Part::Faults
            | Part::Macros
            | Part::Benchmarks
            | Part::Mariadb
            | Part::MariadbFaults
            | Part::Mysql
            | Part::MysqlFaults => {}
            Part::Brokers => {
                let brokers = [&[Kind::Postgres][..], &Kind::BROKERS].concat();
                demo::steps(workspace, policy, &brokers, seed, report)?;
            }
            Part::Current => {
                let mut tests = nextest_with(workspace, options, "run", "current")?;
                tests.args(["--run-ignored", "all"]);
                current::steps(workspace, policy, tests.env(SEED, seed.to_string()), report)?;
            }
            Part::Features => features::steps(workspace, policy, report)?,
            Part::Releases => users::releases(workspace, report)?,
            Part::Users => users::steps(workspace, report)?,
            Part::Drivers => drivers::steps(workspace, policy, report)?,
        }
    }
    Ok(())
}

/// None of these steps needs more than one core, so the API is listed beside the others.
fn check_docs_and_api(
    workspace: &Workspace,
    options: &TestOptions,
    seed: u64,
    report: &mut Report,
) -> Result<()> {
    thread::scope(|scope| {
        let api = scope.spawn(|| api::compare(workspace, packages(options), false));
        if !options.runs(Part::Brokers) {
            demo::steps(workspace, options.policy, &[Kind::Nats], seed, report)?;
        }
        report.step("documentation tests", || {
            let mut cargo = workspace.cargo();
            outcome_of(cargo.args(["test", "--doc"]).args(packages(options)))
        })?;
        report.step("the released API", || {
            api.join().ok().context("the check panicked")?
        })
    })?;
    book::step(workspace, options.policy, report)
}

/// The number of tests that run in parallel. Most of them wait for a server or a timer most of the time.
fn threads() -> String {
    (thread::available_parallelism().map_or(1, NonZero::get) * 4).to_string()
}

/// The seed of the environment. Without one, it is fixed unless `is_random`.
fn seed(is_random: bool) -> Result<u64> {
    match env::var(SEED) {
        Ok(text) => {
            (text.parse()).with_context(|| format!("{SEED} must be a number, got {text:?}"))
        }
        Err(_) if is_random => Ok(fastrand::u64(..)),
        Err(_) => Ok(outbox_test_support::DEFAULT_SEED),
    }
}

/// Builds the tests, and installs the servers at the same time. Returns whether the tests can run.
fn build(workspace: &Workspace, options: &TestOptions, report: &mut Report) -> Result<bool> {
    let mut cargo = workspace.cargo();
    let name = if workspace.is_linted {
        // `--all-targets` would also compile each library and program without tests a second time, as a benchmark.
        cargo.args(["build", "--profile", "test"]);
        cargo.args(["--lib", "--bins", "--tests", "--examples"]);
        cargo.args(["--workspace", "--all-features"]);
        "clippy, while all targets are built"
    } else {
        cargo.args(["test", "--no-run"]).args(packages(options));
        "build the tests"
    };
    report.step(name, || {
        thread::scope(|scope| {
            scope.spawn(|| needs::install_ahead(workspace, options.policy));
            outcome_of(&mut cargo)
        })
    })
}

/// `tests` is a filter of nextest.
fn run_tests(
    workspace: &Workspace,
    options: &TestOptions,
    tests: &str,
    seed: u64,
    report: &mut Report,
) -> Result<()> {
    let mut needs = Needs::find(workspace, options, report)?;
    let servers = Servers::start(
        &Kind::ALL,
        Setup::default(),
        workspace,
        options.policy,
        report,
    )?;
    needs.add_servers(&servers.running);
    report.step(&format!("tests, with {SEED}={seed}"), || {
        let mut command = nextest(workspace, options, "run")?;
        servers.set_environment(&mut command);
        needs.apply(&mut command, tests);
        let status = process::run(command.env(SEED, seed.to_string()).args(&options.filter))?;
        ensure!(
            status.code() != Some(NO_TESTS),
            "no test has such a name; `--full` has more tests"
        );
        ensure!(status.success(), "{}", process::describe(status));
        Ok(Outcome::Passed(String::new()))
    })?;
    Ok(())
}

/// Cargo's arguments for the packages and their features. All steps use the same, so that nothing is built twice.
fn packages(options: &TestOptions) -> &'static [&'static str] {
    match options.runs(Part::Benchmarks) {
        true => &["--workspace", "--all-features"],
        false => &[
            "--workspace",
            "--all-features",
            "--exclude",
            "outbox-benchmarks",
        ],
    }
}

fn nextest(workspace: &Workspace, options: &TestOptions, task: &str) -> Result<Command> {
    let profile = if options.full { "full" } else { "default" };
    nextest_with(workspace, options, task, profile)
}

fn nextest_with(
    workspace: &Workspace,
    options: &TestOptions,
    task: &str,
    profile: &str,
) -> Result<Command> {
    let nextest = CARGO_NEXTEST.locate(workspace, options.policy)?;
    let mut command = workspace.prepare(command(nextest));
    if env::var_os(THREADS).is_none() {
        command.env(THREADS, threads());
    }
    command.args(["nextest", task, "--profile", profile]);
    command.args(packages(options));
    Ok(command)
}
