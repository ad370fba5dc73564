//! Checks the workspace `drivers/`: outbox-sea-orm, and the examples for other database libraries.

use anyhow::Result;
use outbox_servers::{Kind, Setup};

use crate::cli::Policy;
use crate::report::Report;
use crate::servers::Servers;
use crate::steps::outcome_of;
use crate::workspace::Workspace;

pub(super) fn steps(workspace: &Workspace, policy: Policy, report: &mut Report) -> Result<()> {
    // Clippy runs during the build. `cargo clippy` would check all dependencies a second time.
    let drivers = Workspace {
        root: workspace.root.join("drivers"),
        is_linted: true,
        ..workspace.clone()
    };
    report.step("drivers: formatting", || {
        outcome_of(drivers.cargo().args(["fmt", "--check"]))
    })?;
    let kinds = [Kind::Postgres, Kind::MySql];
    let servers = Servers::start(&kinds, Setup::default(), workspace, policy, report)?;
    if servers.running.len() < kinds.len() {
        return Ok(());
    }
    report.step("drivers: clippy and tests", || {
        let mut cargo = drivers.cargo();
        servers.set_environment(&mut cargo);
        // The same folder and flags as in `users.rs`, so that they share the builds of dependencies.
        cargo.env("CARGO_TARGET_DIR", workspace.target.join("users"));
        cargo.env("CFLAGS", "-O0");
        outcome_of(cargo.args(["test", "--workspace", "--locked"]))
    })?;
    Ok(())
}
