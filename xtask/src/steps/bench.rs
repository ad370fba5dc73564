//! `cargo xtask bench`: runs the benchmarks on servers with their default durability.

use std::process::Command;

use anyhow::{Result, bail};
use outbox_servers::{Kind, Setup};

use super::outcome_of;
use crate::cli::{BenchOptions, Policy};
use crate::process;
use crate::report::Report;
use crate::servers::Servers;
use crate::workspace::{Workspace, cargo};

/// The sections that need brokers.
const ON_BROKERS: [&str; 6] = [
    "publish",
    "consume",
    "end-to-end",
    "database",
    "scale-out",
    "failover",
];

/// Builds the benchmarks, starts servers and runs the benchmarks.
///
/// A missed goal is only reported. A wrong result is a failure, and with `--compare` a ratio that fell.
pub(crate) fn run(workspace: &Workspace, options: &BenchOptions) -> Result<bool> {
    let policy = Policy {
        require_all: true,
        no_install: options.no_install,
    };
    let mut report = Report::new(policy.require_all);
    super::test::needs::find_build_libraries(policy, &mut report)?;
    report.step("build the benchmarks", || {
        let mut cargo = cargo();
        outcome_of(cargo.current_dir(&workspace.root).args([
            "build",
            "--quiet",
            "--release",
            "--package",
            "outbox-benchmarks",
        ]))
    })?;
    let mut command = Command::new(workspace.target.join("release/outbox-bench"));
    if !options.no_peers {
        // Outside of this workspace's target folder, because the peers need other dependencies.
        let target = workspace.target.join("peers");
        let peers = workspace.root.join("benchmarks/peers");
        for folder in [peers.join("obix"), peers] {
            report.step(&format!("build {}", folder.display()), || {
                let mut cargo = cargo();
                cargo.args(["build", "--quiet", "--release", "--locked", "--target-dir"]);
                outcome_of(cargo.arg(&target).current_dir(folder))
            })?;
        }
        command
            .arg("--peers")
            .arg(target.join("release/outbox-bench-peers"));
    }
    let is_on_brokers = |section: &String| ON_BROKERS.contains(&section.as_str());
    let setup = Setup::default().durable(true);
    let mut kinds = vec![Kind::Postgres];
    let mut servers = Vec::new();
    if options.only.is_empty() || options.only.iter().any(is_on_brokers) {
        kinds.extend([Kind::RabbitMq, Kind::Redis, Kind::Kafka]);
        // Debian's version has no atomic batches.
        if let Some(programs) = super::test::current::programs(workspace, policy, &mut report)? {
            let setup = setup.clone().program(programs.join("nats-server"));
            servers.push(Servers::start(
                &[Kind::Nats],
                setup,
                workspace,
                policy,
                &mut report,
            )?);
        }
    }
    if (options.all || options.only.iter().any(|name| name.ends_with("mysql")))
        && let Some(programs) = super::test::mysql::programs(workspace, policy, &mut report)?
    {
        let setup = setup.clone().program(programs.join("mysqld"));
        servers.push(Servers::start(
            &[Kind::MySql],
            setup,
            workspace,
            policy,
            &mut report,
        )?);
    }
    servers.push(Servers::start(
        &kinds,
        setup,
        workspace,
        policy,
        &mut report,
    )?);
    if !report.has_passed() {
        bail!("the benchmarks need all of these steps");
    }
    for section in &options.only {
        command.args(["--only", section]);
    }
    if options.quick {
        command.arg("--quick");
    }
    if !options.all && options.only.is_empty() {
        let readme = workspace.root.join("README.md");
        command.arg("--overview").arg(readme);
    }
    let page = workspace.root.join("book/src/performance.md");
    if options.write {
        command.arg("--page").arg(&page);
    }
    if options.compare {
        command.arg("--compare").arg(&page);
    }
    command.envs(servers.iter().flat_map(Servers::environment));
    let status = process::run(&mut command)?;
    if !status.success() {
        eprintln!("xtask: the benchmarks {}", process::describe(status));
    }
    Ok(status.success())
}
