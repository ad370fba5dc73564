//! A shell in an empty folder, with its own servers and ports.

use std::net::TcpListener;
use std::path::Path;
use std::process::{Child, Command};

use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

use crate::pages::{Page, matches};

/// Commands with these parts only read, so they are repeated until the handlers have run.
const QUERIES: [&str; 4] = ["SELECT", "grep", " list", "localhost:3001"];

pub struct Terminal {
    folder: TempDir,
    running: Vec<Child>,
    postgres: Server,
    nats: Server,
    ports: [u16; 2],
}

impl Terminal {
    /// `cargo run` starts the programs in this folder.
    pub fn new(programs: &Path) -> Self {
        // No test server and no outgoing connection takes these ports while the program is down.
        let ports = (25_000..30_000).skip(std::process::id() as usize % 2_000 * 2);
        let mut free = ports.filter(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok());
        let terminal = Self {
            folder: tempfile::tempdir().unwrap(),
            running: Vec::new(),
            postgres: Server::start(Kind::Postgres).unwrap(),
            nats: Server::start(Kind::Nats).unwrap(),
            ports: [(); 2].map(|()| free.next().unwrap()),
        };
        let own = crate::programs();
        terminal.run(&format!(
            "export PATH={programs:?}:{own:?}:$PATH WEB=127.0.0.1:3000"
        ));
        terminal
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    pub async fn follow(&mut self, page: &Page) {
        for (command, expected) in page.commands() {
            println!("$ {command}");
            let command = command
                .replace("cargo run --bin ", "")
                .replace("cargo run --", "shop")
                .replace("cargo run", "shop");
            if let Some(command) = command.strip_suffix("  # keeps running") {
                self.start(command);
                // As a reader does, it waits for the log of the app's start.
                let started = format!("grep -q 'retention: keeping' log{}", self.running.len());
                eventually!(self.run(&started).0, "{}", self.run("cat log*").1);
            } else if QUERIES.iter().any(|part| command.contains(part)) {
                eventually!(
                    matches(expected, &self.run(&command).1),
                    "{}",
                    self.run(&format!("{command}; cat log*")).1
                );
            } else {
                let (is_ok, output) = self.run(&command);
                assert!(is_ok && matches(expected, &output), "{output}");
            }
        }
        self.stop().await;
    }

    /// Returns whether the command has succeeded, and its output. Its variables and functions stay.
    pub fn run(&self, command: &str) -> (bool, String) {
        let script = format!("trap '{{ export -p; declare -f; }} > state' EXIT; {command}");
        let output = self.shell(&script).output().unwrap();
        let text = String::from_utf8_lossy(&output.stdout);
        (output.status.success(), text.trim().to_owned())
    }

    pub fn start(&mut self, command: &str) {
        let script = format!("exec env {command} > log{} 2>&1", self.running.len() + 1);
        self.running.push(self.shell(&script).spawn().unwrap());
    }

    /// Both signals must shut a program down gracefully.
    pub async fn stop(&mut self) {
        for (child, signal) in self.running.iter_mut().zip([Signal::INT, Signal::TERM]) {
            kill_process(Pid::from_child(child), signal).unwrap();
            eventually!(child.try_wait().unwrap().is_some());
            assert!(child.wait().unwrap().success());
        }
        self.running.clear();
        println!("{}", self.run("cat log* && rm log*").1);
    }

    fn shell(&self, script: &str) -> Command {
        let state = std::fs::read_to_string(self.folder().join("state")).unwrap_or_default();
        let [web, probes] = self.ports.map(|port| format!(":{port}"));
        let (postgres, nats) = (self.postgres.url(), self.nats.url());
        let script = script
            .replace(":3000", &web)
            .replace(":3001", &probes)
            .replace(
                "postgres://postgres:postgres@localhost:5432",
                postgres.trim_end_matches("/postgres"),
            )
            .replace("nats://localhost:4222", nats);
        let mut shell = Command::new("bash");
        shell
            .arg("-c")
            .arg(format!("{state}\nexec 2>&1; set -a; {script}"))
            .current_dir(self.folder());
        shell
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        for child in &mut self.running {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}
