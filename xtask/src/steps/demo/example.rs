use std::fs;
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail, ensure};
use outbox_servers::Process;
use outbox_servers::command::{describe, tied_to_parent};
use rustix::process::Signal;
use serde_json::Value;
use tempfile::TempDir;

use super::{KILL_INTERVAL, PROGRAM, Plan, sleep};
use crate::workspace::Workspace;

const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// How long there may be no progress.
const PROGRESS_TIMEOUT: Duration = Duration::from_secs(120);
/// How long a process may take to shut down gracefully; its own limit is shorter.
const STOP_TIMEOUT: Duration = Duration::from_secs(15);
/// Within this time, each process stores how many duplicates it has received.
const COUNTS_STORED_AFTER: Duration = Duration::from_secs(1);
/// The lease of relays and consumers in seconds: short, so that restarted processes continue soon.
const LEASE: &str = "2";

/// The processes of the example.
pub(super) struct Example {
    program: PathBuf,
    environment: Vec<(&'static str, String)>,
    logs: PathBuf,
    payment_server: SocketAddr,
    services: Vec<Service>,
    _folder: TempDir,
}

struct Service {
    name: &'static str,
    arguments: Vec<String>,
    /// `None` before the start and after the process has placed all orders.
    process: Option<Process>,
}

impl Example {
    pub(super) fn new(
        workspace: &Workspace,
        plan: &Plan,
        [postgres, broker]: [&str; 2],
        orders: &str,
    ) -> Result<Self> {
        let folder = tempfile::tempdir()?;
        let logs = plan
            .logs
            .clone()
            .unwrap_or_else(|| folder.path().to_owned());
        fs::create_dir_all(&logs).with_context(|| format!("cannot create {}", logs.display()))?;
        let csv = folder.path().join("orders.csv");
        fs::write(&csv, orders)?;
        // Orders arrive while processes are killed, or at once if none is killed.
        let seconds = (KILL_INTERVAL * plan.kills).as_secs_f64().max(0.001);
        let rate = (f64::from(plan.orders) / seconds).clamp(0.01, 1_000_000.0);
        let (csv, rate) = (csv.display().to_string(), format!("{rate:.3}"));
        let service = |name, arguments: &[&str]| Service {
            name,
            arguments: arguments.iter().map(|&word| word.to_owned()).collect(),
            process: None,
        };
        let book = folder.path().join("payments.jsonl").display().to_string();
        let payment_server = free_address()?;
        let log_level = std::env::var("RUST_LOG");
        Ok(Self {
            program: workspace.target.join("debug").join(PROGRAM),
            // Other users can read arguments, so the URLs are not among them.
            environment: vec![
                ("FULFILMENT_DATABASE_URL", postgres.to_owned()),
                ("FULFILMENT_BROKER_URL", broker.to_owned()),
                ("FULFILMENT_PAYMENT_SERVER", payment_server.to_string()),
                ("RUST_LOG", log_level.unwrap_or_else(|_| "warn".to_owned())),
            ],
            logs,
            payment_server,
            services: vec![
                service("payment-server", &["payment-server", "--book", &book]),
                service("ordering", &["service", "ordering", "--lease", LEASE]),
                service("inventory", &["service", "inventory", "--lease", LEASE]),
                service("payment", &["service", "payment", "--lease", LEASE]),
                service("relay", &["relay", "--lease", LEASE]),
                service("place", &["place", "--orders", &csv, "--per-second", &rate]),
            ],
            _folder: folder,
        })
    }

    /// Starts the services, and places orders when all have subscribed. RabbitMQ can destroy a queue if it is killed
    /// while it creates it.
    pub(super) fn start_all(&mut self) -> Result<()> {
        let (place, since) = (self.services.len() - 1, Instant::now());
        (0..place).try_for_each(|index| self.start(index))?;
        while !self.have_subscribed()? {
            ensure!(
                since.elapsed() < PROGRESS_TIMEOUT,
                "the services did not subscribe within {PROGRESS_TIMEOUT:?}"
            );
            self.run_for(POLL_INTERVAL)?;
        }
        self.start(place)
    }

    fn have_subscribed(&self) -> Result<bool> {
        let output = self.run_command(&["status", "--json"])?;
        let status: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
        let has_subscribed = |service: &Value| {
            let mut processes = service["processes"].as_array().into_iter().flatten();
            processes.any(|one| one["name"] == service["name"] && one["subscribed"] == true)
        };
        let services = status.get("services").and_then(Value::as_array);
        Ok(services.is_some_and(|all| all.iter().all(has_subscribed)))
    }

    fn start(&mut self, index: usize) -> Result<()> {
        if let Some(service) = self.services.get_mut(index) {
            let mut command = tied_to_parent(&self.program, "KILL");
            command
                .args(&service.arguments)
                .envs(self.environment.iter().cloned());
            let log = self.logs.join(format!("{}.log", service.name));
            service.process = Some(Process::spawn(command, log)?);
        }
        Ok(())
    }

    /// Kills a random process and restarts it after the downtime.
    pub(super) fn kill_one(&mut self, rng: &mut fastrand::Rng, downtime: Duration) -> Result<()> {
        let running = self.services.iter().enumerate();
        let running = running.filter(|(_, service)| service.process.is_some());
        let Some(index) = rng.choice(running.map(|(index, _)| index).collect::<Vec<_>>()) else {
            return Ok(());
        };
        if let Some(service) = self.services.get_mut(index) {
            println!("killed {} for {downtime:?}", service.name);
            service.process = None;
        }
        self.run_for(downtime)?;
        self.start(index)
    }

    /// Waits, and returns an error if a process ends too early.
    pub(super) fn run_for(&mut self, time: Duration) -> Result<()> {
        let started = Instant::now();
        while started.elapsed() < time {
            self.check()?;
            sleep(Duration::from_millis(20))?;
        }
        Ok(())
    }

    fn check(&mut self) -> Result<()> {
        for service in &mut self.services {
            match service.process.as_mut().and_then(Process::status) {
                None => {}
                Some(status) if service.name == "place" && status.success() => {
                    service.process = None;
                }
                Some(status) => bail!("{} {}, and was not killed", service.name, describe(status)),
            }
        }
        Ok(())
    }

    /// Waits until all orders are placed and all their events are handled.
    pub(super) fn wait_until_done(&mut self) -> Result<()> {
        let (mut last, mut since) = (Value::Null, Instant::now());
        loop {
            // Checked before the status is read: orders may be placed in between.
            self.check()?;
            let is_placed = self
                .services
                .iter()
                .any(|service| service.process.is_none());
            let output = self.run_command(&["status", "--json"])?;
            // The command fails until every service has created its database.
            if output.status.success() {
                let mut status: Value = serde_json::from_slice(&output.stdout)?;
                let is_done = status.get("drained").and_then(Value::as_bool);
                let is_done = is_done.context("`status --json` has no field `drained`")?;
                // The reconciliation needs the payment server, which may have just been restarted.
                if is_placed && is_done && TcpStream::connect(self.payment_server).is_ok() {
                    return Ok(());
                }
                let services = status.get_mut("services").and_then(Value::as_array_mut);
                for service in services.into_iter().flatten() {
                    // They contain the current time.
                    service["processes"].take();
                }
                if status != last {
                    let orders = status.get("orders").and_then(Value::as_object);
                    let orders = orders.into_iter().flatten();
                    let orders: Vec<_> = orders.map(|(state, n)| format!("{n} {state}")).collect();
                    println!("orders: {}", orders.join(", "));
                    (last, since) = (status, Instant::now());
                }
            }
            ensure!(
                since.elapsed() < PROGRESS_TIMEOUT,
                "no progress for {PROGRESS_TIMEOUT:?}: {last}"
            );
            self.run_for(POLL_INTERVAL)?;
        }
    }

    /// Compares the databases and the payment server's book; returns the result as text and whether they agree.
    pub(super) fn reconcile(&mut self) -> Result<(String, bool)> {
        self.run_for(COUNTS_STORED_AFTER)?;
        let output = self.run_command(&["reconcile"])?;
        let errors = String::from_utf8_lossy(&output.stderr);
        ensure!(
            matches!(output.status.code(), Some(0 | 1)),
            "{}",
            errors.trim()
        );
        let summary = String::from_utf8_lossy(&output.stdout)
            .trim_end()
            .to_owned();
        Ok((summary, output.status.success()))
    }

    /// Shuts all processes down gracefully.
    pub(super) fn stop(&mut self) -> Result<()> {
        for service in &mut self.services {
            if let Some(mut process) = service.process.take() {
                let status = process.stop(Signal::TERM, STOP_TIMEOUT);
                let status = status.with_context(|| {
                    format!("{} did not shut down within {STOP_TIMEOUT:?}", service.name)
                })?;
                ensure!(
                    status.success(),
                    "{} {} at shutdown",
                    service.name,
                    describe(status)
                );
            }
        }
        Ok(())
    }

    /// The last lines of each log.
    pub(super) fn logs(&self) -> String {
        let log = |service: &Service| {
            let process = service.process.as_ref()?;
            Some(format!(
                "\n--- log of {}:\n{}",
                service.name,
                process.log_end(25)
            ))
        };
        self.services.iter().filter_map(log).collect()
    }

    fn run_command(&self, arguments: &[&str]) -> Result<Output> {
        let mut command = Command::new(&self.program);
        command
            .args(arguments)
            .envs(self.environment.iter().cloned());
        Ok(command.stdin(Stdio::null()).output()?)
    }
}

/// A free address for the payment server. Test servers use lower ports and outgoing connections use
/// higher ones, so it stays free while the server is down.
fn free_address() -> Result<SocketAddr> {
    (0..100)
        .map(|_| SocketAddr::from(([127, 0, 0, 1], fastrand::u16(25_000..32_000))))
        .find(|address| TcpListener::bind(address).is_ok())
        .context("cannot find a free port for the payment server")
}
