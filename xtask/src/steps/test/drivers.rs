//! Checks the workspaces for other libraries: outbox-sea-orm with its examples, and the layered example.

use std::process::Command;

use anyhow::Result;
use outbox_servers::{Kind, Setup};

use crate::cli::Policy;
use crate::report::Report;
use crate::servers::Servers;
use crate::steps::outcome_of;
use crate::workspace::Workspace;

pub(super) fn steps(workspace: &Workspace, policy: Policy, report: &mut Report) -> Result<()> {
    let kinds = [Kind::Postgres, Kind::MySql];
    let servers = Servers::start(&kinds, Setup::default(), workspace, policy, report)?;
    for folder in ["examples/layered", "drivers"] {
        // Clippy runs during the build. `cargo clippy` would check all dependencies a second time.
        let own = Workspace {
            root: workspace.root.join(folder),
            is_linted: true,
            ..workspace.clone()
        };
        report.step(&format!("{folder}: formatting"), || {
            outcome_of(own.cargo().args(["fmt", "--check"]))
        })?;
        if servers.running.len() < kinds.len() {
            continue;
        }
        report.step(&format!("{folder}: clippy and tests"), || {
            let mut cargo = own.cargo();
            set_servers(&servers, &mut cargo);
            set_build_environment(workspace, &mut cargo);
            outcome_of(cargo.args(["test", "--workspace", "--locked"]))
        })?;
    }
    Ok(())
}

/// Also sets `DATABASE_URL`, for `#[sqlx::test]`.
pub(super) fn set_servers(servers: &Servers, tests: &mut Command) {
    servers.set_environment(tests);
    let postgres = servers
        .running
        .iter()
        .find(|one| one.kind() == Kind::Postgres);
    tests.envs(postgres.map(|server| ("DATABASE_URL", server.url())));
}

/// The same folder and flags as in `users.rs`, so that they share the builds of dependencies.
pub(super) fn set_build_environment(workspace: &Workspace, cargo: &mut Command) {
    cargo.env("CARGO_TARGET_DIR", workspace.target.join("users"));
    cargo.env("CFLAGS", "-O0").env("CARGO_INCREMENTAL", "0");
    cargo.env("SQLX_OFFLINE", "true");
}
