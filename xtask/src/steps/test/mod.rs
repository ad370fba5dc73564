//! `cargo xtask test`: runs the tests against test servers.
//!
//! A test that needs a server or a tool has `#[ignore]`, and fails without it. This task runs these tests too, except
//! those whose server or tool is missing. `basic.rs` has the steps without an option, and this file those of `--ci` and
//! `--full`. `parts.rs` selects their tests.

pub(super) mod basic;
mod changes;
pub(super) mod current;
mod drivers;
mod fault_points;
mod features;
mod invariants;
pub(super) mod mysql;
pub(super) mod needs;
mod nextest;
mod parts;
mod quick;
mod releases;
mod users;

use std::{env, thread};

use anyhow::{Context, Result, ensure};
use outbox_servers::{Kind, Setup};
use outbox_test_support::SEED;

use self::needs::Needs;
use self::nextest::{ALL_PACKAGES, Nextest};
pub(crate) use self::parts::Part;
use self::parts::Selection;
use super::{book, demo, outcome_of};
use crate::cli::TestOptions;
use crate::report::Report;
use crate::servers::Servers;
use crate::tidy;
use crate::workspace::Workspace;

pub(crate) fn run(workspace: &Workspace, options: &TestOptions) -> Result<bool> {
    let mut report = Report::new(options.policy.require_all);
    let is_basic = !options.ci && !options.full;
    if options.quick {
        quick::steps(workspace, &options.filter, &mut report)?;
    } else if is_basic {
        basic::steps(workspace, options, &mut report)?;
    } else {
        steps(workspace, options, None, &mut report)?;
    }
    let has_passed = report.finish();
    if is_basic {
        println!("\n{}", basic::LEFT_OUT);
    }
    if options.quick {
        println!("  cargo xtask test         the tests on PostgreSQL");
    }
    if !options.full
        && options.filter.is_empty()
        && let Some(advice) = changes::advice(&workspace.root)
    {
        println!("\n{advice}");
    }
    Ok(has_passed)
}

/// The steps of `--ci` and `--full`. `passed` is a filter of nextest for tests that need not run again.
pub(super) fn steps(
    workspace: &Workspace,
    options: &TestOptions,
    passed: Option<&str>,
    report: &mut Report,
) -> Result<()> {
    let (policy, everything) = (options.policy, options.filter.is_empty());
    let seed = seed(options.full)?;
    let nextest = Nextest::all(workspace, policy);
    let has_checks = everything && options.runs(Part::Ci);
    let selection = Selection {
        parts: options.parts(),
        is_by_name: !everything,
    };
    ensure!(
        everything || selection.has_tests(),
        "this part can't select tests by name; run it without a name"
    );
    if has_checks {
        tidy::step(workspace, report)?;
    }
    needs::find_build_libraries(policy, report)?;
    let has_tests = selection.has_tests() || options.runs(Part::Current);
    if has_tests && !build(workspace, options, report)? {
        return Ok(());
    }
    if has_checks {
        report.step("each invariant has its tests", || {
            invariants::check(&invariants::read(workspace)?, &nextest.list(&parts::ci())?)
        })?;
    }
    if let Some(mut tests) = selection.on_shared_servers() {
        tests.extend(passed.map(|passed| format!(" and not ({passed})")));
        run_tests(workspace, options, &tests, seed, report)?;
    }
    if has_checks {
        check_docs(workspace, options, seed, report)?;
    }
    mysql::steps(workspace, options, selection, seed, report)?;
    if !everything {
        return Ok(());
    }
    for part in options.parts() {
        match part {
            Part::Ci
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
                let mut tests = nextest.command("run")?;
                tests.args(["--run-ignored", "all", "--filterset"]);
                tests.arg(parts::on_current_brokers());
                current::steps(workspace, policy, tests.env(SEED, seed.to_string()), report)?;
            }
            Part::Features => features::steps(workspace, policy, report)?,
            Part::Releases => releases::steps(workspace, policy, report)?,
            Part::Users => users::steps(workspace, report)?,
            Part::Drivers => drivers::steps(workspace, policy, report)?,
        }
    }
    Ok(())
}

fn check_docs(
    workspace: &Workspace,
    options: &TestOptions,
    seed: u64,
    report: &mut Report,
) -> Result<()> {
    if !options.runs(Part::Brokers) {
        demo::steps(workspace, options.policy, &[Kind::Nats], seed, report)?;
    }
    report.step("documentation tests", || {
        outcome_of(workspace.cargo().args(["test", "--doc"]).args(ALL_PACKAGES))
    })?;
    book::step(workspace, options.policy, report)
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
        "clippy, while all targets are built"
    } else {
        cargo.args(["test", "--no-run"]);
        "build the tests"
    };
    cargo.args(ALL_PACKAGES);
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
        let mut command = Nextest::all(workspace, options.policy).command("run")?;
        servers.set_environment(&mut command);
        needs.apply(&mut command, tests);
        command.env(SEED, seed.to_string()).args(&options.filter);
        let advice = match options.full && options.part.is_empty() {
            true => "",
            false => "; `--full` without a part searches more tests",
        };
        nextest::run(&mut command, advice)
    })?;
    Ok(())
}
