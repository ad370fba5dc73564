//! Installs and starts the test servers of a task.

use std::path::PathBuf;
use std::process::Command;
use std::thread;

use anyhow::{Context, Result, anyhow, ensure};
use outbox_servers::{KAFKA_JARS, Kind, Server, Setup, kafka_folder};

use crate::cli::Policy;
use crate::install;
use crate::process;
use crate::report::{Outcome, Report};
use crate::workspace::Workspace;

/// Running servers. When dropped, they are stopped and their data is removed.
pub(crate) struct Servers {
    pub(crate) running: Vec<Server>,
}

impl Servers {
    /// Starts servers of these kinds in parallel, each as a step of the report.
    pub(crate) fn start(
        kinds: &[Kind],
        setup: Setup,
        workspace: &Workspace,
        policy: Policy,
        report: &mut Report,
    ) -> Result<Self> {
        let setup = setup.cancel_if(|| process::check_interrupted().is_err());
        let mut running = Vec::new();
        thread::scope(|scope| {
            let mut starting = Vec::new();
            for kind in kinds.iter().copied() {
                let setup = setup.clone();
                let program = find_or_install(kind, workspace, policy)?;
                let start = program.map(|_| scope.spawn(move || Server::start_with(kind, setup)));
                starting.push((kind, start));
            }
            for (kind, start) in starting {
                report.step(&format!("start {kind}"), || {
                    let start = match start {
                        Ok(start) => start,
                        Err(missing) => return Ok(Outcome::NotExercised(format!("{missing:#}"))),
                    };
                    let server = start.join().map_err(|_| anyhow!("the start panicked"))?;
                    process::check_interrupted()?;
                    let server = server?;
                    let detail = format!("{} ({})", server.url(), server.program().display());
                    running.push(server);
                    Ok(Outcome::Passed(detail))
                })?;
            }
            anyhow::Ok(())
        })?;
        Ok(Self { running })
    }

    /// The environment variables with the addresses of the servers.
    pub(crate) fn environment(&self) -> Vec<(&'static str, String)> {
        let address = |server: &Server| (server.kind().variable(), server.url().to_owned());
        let mut variables: Vec<_> = self.running.iter().map(address).collect();
        let kafka = self
            .running
            .iter()
            .find(|server| server.kind() == Kind::Kafka);
        variables.extend(kafka.map(|kafka| (KAFKA_JARS, kafka.program().display().to_string())));
        variables
    }

    /// Sets these variables for a command.
    pub(crate) fn set_environment(&self, command: &mut Command) {
        command.envs(self.environment());
    }
}

/// Finds the program of a server and installs it if it is missing. The inner error says why it is still
/// missing.
pub(crate) fn find_or_install(
    kind: Kind,
    workspace: &Workspace,
    policy: Policy,
) -> Result<Result<PathBuf>> {
    let install = || -> Result<PathBuf> {
        if let Ok(program) = kind.program() {
            return Ok(program);
        }
        ensure!(!policy.no_install, "{kind} is not installed");
        eprintln!("installing {kind}");
        match kind.debian_packages() {
            [] => {
                let project = workspace.root.join("servers/kafka/pom.xml");
                install::with_maven(&workspace.tools.join(kafka_folder()), &project)?;
                // The first graceful shutdown writes an archive that makes later starts faster.
                Server::start(kind)?.stop();
            }
            packages => packages.iter().copied().try_for_each(install::with_apt)?,
        }
        Ok(kind.program()?)
    };
    let program = install().with_context(|| format!("{kind} can't be installed"));
    process::check_interrupted()?;
    Ok(program)
}
