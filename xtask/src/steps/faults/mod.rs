//! `cargo xtask faults` and `cargo xtask soak`.
//!
//! The program `faults` of the package `outbox-tests` does the work and prints JSON lines. This module
//! builds it, starts what it needs and shows the results.

mod table;

use std::process::Command;

use anyhow::{Result, bail, ensure};
use outbox_servers::{KAFKA_JARS, Kind, Setup};
use serde::Serialize;

use super::outcome_of;
use super::test::needs;
use crate::cli::{FaultsOptions, RunOptions, SoakOptions};
use crate::process;
use crate::report::{Outcome, Report};
use crate::servers::{self, Servers};
use crate::workspace::Workspace;
use table::Results;

/// Runs the fault matrix; returns whether all guarantees were kept.
pub(crate) fn matrix(workspace: &Workspace, options: &FaultsOptions) -> Result<bool> {
    if options.list {
        let built = build(workspace)?;
        ensure!(
            matches!(built, Outcome::Passed(_)),
            "cannot build the workers: {built:?}"
        );
        let status = process::run(&mut program(workspace, "matrix", options)?)?;
        return Ok(status.success());
    }
    // Cells on real brokers start their own servers.
    let brokers = match options.run.database.as_deref() {
        Some("sqlite" | "mysql") => &[][..],
        _ => &[Kind::Nats, Kind::Kafka, Kind::RabbitMq, Kind::Redis],
    };
    let command = program(workspace, "matrix", options)?;
    run(workspace, command, brokers, &options.run)
}

/// Runs random faults; returns whether all guarantees were kept.
pub(crate) fn soak(workspace: &Workspace, options: &SoakOptions) -> Result<bool> {
    let command = program(workspace, "soak", options)?;
    run(workspace, command, &[], &options.run)
}

fn run(
    workspace: &Workspace,
    mut command: Command,
    brokers: &[Kind],
    options: &RunOptions,
) -> Result<bool> {
    let policy = options.policy;
    let mut report = Report::new(policy.require_all).quiet(options.json);
    needs::LIBFAKETIME.find(policy, &mut report)?;
    needs::find_build_libraries(policy, &mut report)?;
    let databases = match options.database.as_deref() {
        Some("sqlite") => &[][..],
        Some("mysql") => &[Kind::MySql],
        Some(_) => &[Kind::Postgres],
        None => &[Kind::Postgres, Kind::MySql],
    };
    let servers = Servers::start(databases, Setup::default(), workspace, policy, &mut report)?;
    for kind in brokers.iter().copied() {
        report.step(&format!("find {kind}"), || {
            let program = match servers::find_or_install(kind, workspace, policy)? {
                Ok(program) => program,
                Err(missing) => return Ok(Outcome::NotExercised(format!("{missing:#}"))),
            };
            if kind == Kind::Kafka {
                command.env(KAFKA_JARS, &program);
            }
            Ok(Outcome::Passed(program.display().to_string()))
        })?;
    }
    report.step("build the workers", || build(workspace))?;
    if !report.has_passed() {
        bail!("the runs need all of these steps");
    }
    command.envs(servers.environment());
    let seed = options.seed.unwrap_or_else(|| fastrand::u64(..));
    command.env(outbox_test_support::SEED, seed.to_string());
    let mut results = Results::new(options.json);
    let status = process::run_lines(command, |line| results.add(line))?;
    let passed = results.finish(policy.require_all)?;
    ensure!(
        status.success() || !passed,
        "`faults` {}",
        process::describe(status)
    );
    Ok(passed)
}

/// The program `faults` with its options as JSON.
fn program(workspace: &Workspace, task: &str, options: &impl Serialize) -> Result<Command> {
    let mut command = Command::new(workspace.target.join("debug/faults"));
    command.arg(task).arg(serde_json::to_string(options)?);
    Ok(command)
}

fn build(workspace: &Workspace) -> Result<Outcome> {
    let mut cargo = workspace.cargo();
    cargo.args(["build", "--quiet", "--package", "outbox-tests"]);
    // Without the features of the brokers, the program has no cells for them.
    outcome_of(cargo.args(["--all-features", "--bin", "faults"]))
}
