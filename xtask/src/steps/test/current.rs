//! Runs the tests of NATS, RabbitMQ and Redis again, on their current versions. Debian has old ones.

use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::Result;
use outbox_servers::PROGRAMS;

use crate::cli::Policy;
use crate::report::{Outcome, Report};
use crate::steps::outcome_of;
use crate::workspace::{Workspace, command};
use crate::{install, process};

const NATS: &str = "github.com/nats-io/nats-server/v2@v2.15.3";
const PACKAGES: [&str; 2] = ["rabbitmq-server=4.2", "redis-server=8.8"];
/// Its package conflicts with that of Redis.
const VALKEY: &str = "valkey-server=9.1";

/// `nextest` runs the tests.
pub(super) fn steps(
    workspace: &Workspace,
    policy: Policy,
    nextest: &Command,
    report: &mut Report,
) -> Result<()> {
    let Some(programs) = programs(workspace, policy, report)? else {
        return Ok(());
    };
    report.step("tests on current brokers", || {
        // The shared servers must be the current ones too, so another process of this program starts them.
        let mut servers = command(env::current_exe()?);
        servers.args(["servers", "--require-all"]);
        for server in ["postgres", "nats", "rabbitmq", "redis"] {
            servers.args(["--only", server]);
        }
        servers
            .arg("--")
            .arg(nextest.get_program())
            .args(nextest.get_args());
        servers.envs(
            nextest
                .get_envs()
                .filter_map(|(name, value)| Some((name, value?))),
        );
        outcome_of(servers.env(PROGRAMS, programs).current_dir(&workspace.root))
    })?;
    Ok(())
}

/// Finds or installs the brokers, and returns the folder of their programs.
pub(crate) fn programs(
    workspace: &Workspace,
    policy: Policy,
    report: &mut Report,
) -> Result<Option<PathBuf>> {
    let folder = workspace.tools.join("current");
    let required = format!("{} {VALKEY} {NATS}\n", PACKAGES.join(" "));
    let is_found = report.step("find current brokers", || {
        find(&folder, &required, install_all, policy)
    })?;
    Ok(is_found.then(|| folder.join("bin")))
}

/// Installs into an empty folder, unless it has the `required` versions.
pub(super) fn find(
    folder: &Path,
    required: &str,
    install: fn(&Path) -> Result<()>,
    policy: Policy,
) -> Result<Outcome> {
    // Written last, it says which versions the folder contains.
    let marker = folder.join("installed.txt");
    if !fs::read_to_string(&marker).is_ok_and(|installed| installed == required) {
        if policy.no_install {
            return Ok(Outcome::NotExercised("not installed".to_owned()));
        }
        let _none = fs::remove_dir_all(folder);
        if let Err(error) = install(folder) {
            process::check_interrupted()?;
            return Ok(Outcome::NotExercised(format!("{error:#}")));
        }
        fs::write(&marker, required)?;
    }
    Ok(Outcome::Passed(folder.display().to_string()))
}

fn install_all(folder: &Path) -> Result<()> {
    install::with_conda(folder, &PACKAGES)?;
    install::with_conda(&folder.join("valkey"), &[VALKEY])?;
    symlink(
        "../valkey/bin/valkey-server",
        folder.join("bin/valkey-server"),
    )?;
    install::with_go(&folder.join("bin"), NATS)
}
