use std::fs;
use std::path::Path;
use std::process::{Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

use outbox_runtime::fault::VARIABLE;
use outbox_servers::Process;
use outbox_test_support::SEED;
use rustix::process::Signal;

use super::plan::{PLAN, Plan};

/// Maximum duration of a graceful shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(60);

/// A worker process, which is killed when dropped.
pub struct Worker {
    process: Process,
    pub options: LaunchOptions,
    /// Peak memory in KiB.
    pub peak_memory: u64,
    /// Number of earlier processes of this worker.
    pub(super) restarts: u64,
}

#[derive(Debug, Clone)]
pub struct LaunchOptions {
    pub plan: Plan,
    /// Value of the environment variable [`VARIABLE`].
    pub faults: String,
    /// Additional environment variables.
    pub environment: Vec<(String, String)>,
}

impl From<Plan> for LaunchOptions {
    fn from(plan: Plan) -> Self {
        Self {
            plan,
            faults: String::new(),
            environment: Vec::new(),
        }
    }
}

impl Worker {
    /// Starts a worker that appends to this log file.
    pub fn spawn(program: &Path, options: LaunchOptions, seed: u64, log: &Path) -> Self {
        let mut command = Command::new(program);
        command
            .arg("worker")
            .env(
                PLAN,
                serde_json::to_string(&options.plan).expect("the plan is serializable"),
            )
            .env(VARIABLE, &options.faults)
            .env(SEED, seed.to_string())
            .envs(
                options
                    .environment
                    .iter()
                    .map(|(name, value)| (name, value)),
            )
            // The worker exits when this pipe closes, so also when this process is killed.
            .stdin(Stdio::piped());
        Self {
            process: Process::spawn(command, log.to_owned()).expect("the worker starts"),
            options,
            peak_memory: 0,
            restarts: 0,
        }
    }

    /// The exit status; `None` while the worker runs.
    pub fn exit_status(&mut self) -> Option<ExitStatus> {
        self.update_peak_memory();
        self.process.status()
    }

    /// Kills the worker with SIGKILL.
    pub fn kill(&mut self) {
        self.update_peak_memory();
        self.process.kill();
    }

    /// Pauses the worker with SIGSTOP.
    pub fn pause(&self) {
        self.process.pause();
    }

    /// Resumes the worker after [`pause`](Self::pause).
    pub fn resume(&self) {
        self.process.resume();
    }

    /// Shuts the worker down gracefully; returns whether it succeeded.
    pub async fn shut_down(&mut self) -> bool {
        let since = Instant::now();
        // Until the worker handles SIGTERM, the signal would end it without a graceful shutdown.
        while !self.handles_sigterm() && since.elapsed() < SHUTDOWN_TIMEOUT {
            if self.exit_status().is_some() {
                return false;
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        self.update_peak_memory();
        self.process.signal(Signal::TERM);
        while since.elapsed() < SHUTDOWN_TIMEOUT {
            if let Some(status) = self.exit_status() {
                return status.success();
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        self.kill();
        false
    }

    fn handles_sigterm(&self) -> bool {
        let handled = self.status_field("SigCgt:");
        let handled = handled.and_then(|mask| u64::from_str_radix(&mask, 16).ok());
        handled.is_some_and(|mask| mask & (1 << (Signal::TERM.as_raw() - 1)) != 0)
    }

    fn update_peak_memory(&mut self) {
        let peak = self.status_field("VmHWM:");
        let peak = peak.and_then(|peak| peak.trim_end_matches(" kB").parse().ok());
        self.peak_memory = self.peak_memory.max(peak.unwrap_or(0));
    }

    /// A field of the process's status in `/proc`.
    fn status_field(&self, name: &str) -> Option<String> {
        let text = fs::read_to_string(format!("/proc/{}/status", self.process.id())).ok()?;
        let value = text.lines().find_map(|line| line.strip_prefix(name))?;
        Some(value.trim().to_owned())
    }
}
