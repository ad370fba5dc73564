use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use std::{mem, thread};

use anyhow::{Error, Result, bail};

use crate::folder::RunFolder;
use crate::process::Process;
use crate::recipes::{self, Instance, Recipe};
use crate::tls::Certificates;
use crate::{Kind, Setup, ports};

/// How long a server may take to become ready. RabbitMQ needs 6 s of a processor, which is more than a
/// minute while many tests share two processors.
const START_TIMEOUT: Duration = Duration::from_secs(300);

/// How long a server may take to shut down gracefully.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

/// Maximum number of attempts to start, each with another port, because another process may have
/// taken the port.
const ATTEMPTS: usize = 3;

/// Why a server did not start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// Its program is missing, so a test may skip.
    #[error("{kind} is not installed: {reason}")]
    NotInstalled {
        /// The kind of the server.
        kind: Kind,
        /// What is missing.
        reason: String,
    },
    /// The program is installed, but the server does not become ready.
    #[error("{kind} does not start: {reason}")]
    Failed {
        /// The kind of the server.
        kind: Kind,
        /// The error, with the end of the server's log.
        reason: String,
    },
}

impl StartError {
    pub(crate) fn not_installed(kind: Kind, error: &Error) -> Self {
        let reason = format!("{error:#}");
        Self::NotInstalled { kind, reason }
    }

    pub(crate) fn failed(kind: Kind, error: &Error) -> Self {
        let reason = format!("{error:#}");
        Self::Failed { kind, reason }
    }
}

/// A running server on loopback with its own port and data.
///
/// When it is dropped, its processes are killed and its data is removed.
pub struct Server {
    // Fields drop in this order: the processes end before their folder is removed.
    /// Helper processes first, the server itself last.
    processes: Vec<Process>,
    kind: Kind,
    recipe: &'static dyn Recipe,
    instance: Instance,
    url: String,
    _folder: RunFolder,
}

impl Server {
    /// Starts a server with the default options and waits until it is ready.
    ///
    /// # Errors
    /// [`StartError::NotInstalled`] if the program is missing, [`StartError::Failed`] if the server
    /// does not become ready.
    pub fn start(kind: Kind) -> Result<Self, StartError> {
        Self::start_with(kind, Setup::default())
    }

    /// Starts a server with these options.
    ///
    /// # Errors
    /// As [`start`](Self::start).
    pub fn start_with(kind: Kind, setup: Setup) -> Result<Self, StartError> {
        let program = match &setup.program {
            Some(program) => program.clone(),
            None => kind.program()?,
        };
        let start = || -> Result<Self> {
            let recipe = recipes::of(kind);
            let folder = RunFolder::create(setup.durable)?;
            let data = folder.data();
            let certificates = setup.tls.then(|| Certificates::create(&data)).transpose()?;
            let instance = Instance {
                program,
                folder: data,
                port: match &setup.node {
                    Some(node) => node.port,
                    None => ports::free()?,
                },
                setup,
                certificates,
            };
            recipe.prepare(&instance)?;
            let mut server = Self {
                processes: Vec::new(),
                kind,
                recipe,
                url: recipe.url(&instance),
                instance,
                _folder: folder,
            };
            server.launch_on_any_port()?;
            Ok(server)
        };
        start().map_err(|error| StartError::failed(kind, &error))
    }

    /// Starts a standby of this PostgreSQL server from a base backup. It replicates asynchronously.
    ///
    /// # Errors
    /// [`StartError::Failed`] if this server is not PostgreSQL, or if the standby does not become
    /// ready.
    pub fn start_standby(&self) -> Result<Self, StartError> {
        if self.kind != Kind::Postgres {
            let error = Error::msg("only PostgreSQL supports a standby");
            return Err(StartError::failed(self.kind, &error));
        }
        let setup = Setup {
            primary: Some(self.port()),
            ..self.instance.setup.clone()
        };
        Self::start_with(self.kind, setup)
    }

    /// Kills both servers and swaps their addresses. [`run`](Self::run) starts each on its new port.
    pub fn swap_addresses(&mut self, other: &mut Self) {
        self.kill();
        other.kill();
        mem::swap(&mut self.instance.port, &mut other.instance.port);
        mem::swap(&mut self.url, &mut other.url);
    }

    /// The kind of the server.
    #[must_use]
    pub fn kind(&self) -> Kind {
        self.kind
    }

    /// The URL. It stays the same while the server is down.
    #[must_use]
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The port on 127.0.0.1.
    #[must_use]
    pub fn port(&self) -> u16 {
        self.instance.port
    }

    /// The PEM file with the certificate authority of a server that speaks TLS.
    #[must_use]
    pub fn ca(&self) -> Option<&Path> {
        let certificates = self.instance.certificates.as_ref()?;
        Some(&certificates.ca)
    }

    /// The PEM files of a client's certificate and key, which [`ca`](Self::ca) has signed.
    #[must_use]
    pub fn client_certificate(&self) -> Option<(&Path, &Path)> {
        let files = self.instance.certificates.as_ref()?;
        Some((&files.client_certificate, &files.client_key))
    }

    /// The folder with its data and logs.
    #[must_use]
    pub fn folder(&self) -> &Path {
        &self.instance.folder
    }

    /// The program that runs.
    #[must_use]
    pub fn program(&self) -> &Path {
        &self.instance.program
    }

    /// Another program of the server's installation, such as `pg_dump`.
    #[must_use]
    pub fn tool(&self, name: &str) -> PathBuf {
        self.instance.tool(name)
    }

    /// Kills all its processes (SIGKILL), and returns when they are gone.
    pub fn kill(&mut self) {
        // The server first: it must not notice that its helpers end.
        while let Some(mut process) = self.processes.pop() {
            process.kill();
        }
    }

    /// Shuts the server down gracefully. Processes that still run after 10 seconds are killed.
    pub fn stop(&mut self) {
        if let Some(server) = self.processes.last_mut() {
            server.stop(self.recipe.stop_signal(), STOP_TIMEOUT);
        }
        self.kill();
    }

    /// Pauses all its processes (SIGSTOP): connections stay open, and nothing answers.
    pub fn pause(&self) {
        self.processes.iter().rev().for_each(Process::pause);
    }

    /// Resumes the processes after [`pause`](Self::pause) (SIGCONT).
    pub fn resume(&self) {
        self.processes.iter().for_each(Process::resume);
    }

    /// Restarts the server after [`kill`](Self::kill) or [`stop`](Self::stop) with the same port and
    /// data, and waits until it is ready. Does nothing if the server runs.
    ///
    /// # Errors
    /// [`StartError::Failed`] if it does not become ready.
    pub fn run(&mut self) -> Result<(), StartError> {
        if self.is_running() {
            return Ok(());
        }
        self.launch()
            .map_err(|error| StartError::failed(self.kind, &error))
    }

    /// Whether the server runs. A paused server runs.
    pub fn is_running(&mut self) -> bool {
        let server = self.processes.last_mut();
        server.is_some_and(|server| server.status().is_none())
    }

    fn launch_on_any_port(&mut self) -> Result<()> {
        for _ in 1..ATTEMPTS {
            match self.launch() {
                // Another port only helps if the port was taken.
                Err(error) if error.is::<Ended>() && self.instance.setup.node.is_none() => {
                    self.instance.port = ports::free()?;
                    self.url = self.recipe.url(&self.instance);
                }
                result => return result,
            }
        }
        self.launch()
    }

    fn launch(&mut self) -> Result<()> {
        self.kill();
        let launched = self.recipe.launch(&self.instance, &mut self.processes);
        let result = launched.and_then(|()| self.wait_until_ready());
        if result.is_err() {
            self.kill();
        }
        result
    }

    fn wait_until_ready(&mut self) -> Result<()> {
        let started = Instant::now();
        while !self.recipe.is_ready(&self.instance) {
            self.check_running()?;
            if (self.instance.setup.is_cancelled)() {
                bail!("the start was cancelled");
            }
            if started.elapsed() > START_TIMEOUT {
                bail!("not ready after {START_TIMEOUT:?}:\n{}", self.log_end());
            }
            thread::sleep(Duration::from_millis(20));
        }
        // Another process may have answered on the port.
        self.check_running()
    }

    fn check_running(&mut self) -> Result<()> {
        match self.is_running() {
            true => Ok(()),
            false => bail!(Ended(self.log_end())),
        }
    }

    fn log_end(&self) -> String {
        let server = self.processes.last();
        server.map(|server| server.log_end(20)).unwrap_or_default()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        if self.recipe.uses_shared_memory() && self.is_running() {
            self.stop();
        } else {
            self.kill();
            self.recipe.remove_shared_memory(&self.instance);
        }
    }
}

impl std::fmt::Debug for Server {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        // Without the URL, which may contain a password.
        f.debug_struct("Server")
            .field("kind", &self.kind)
            .field("port", &self.instance.port)
            .finish_non_exhaustive()
    }
}

/// The server's process ended during the start; contains the end of its log.
#[derive(Debug, thiserror::Error)]
#[error("its process ended:\n{0}")]
struct Ended(String);
