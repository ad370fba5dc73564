//! While the broker is down, services can start and orders can be placed.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command, Output, Stdio};
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;

use outbox_servers::{Kind, Server};
use rustix::process::{Pid, Signal, kill_process};

/// The time limit for each log line.
const TIMEOUT: Duration = Duration::from_secs(60);
/// A port without a server, and a password that must not be logged.
const BROKER: &str = "nats://shop:topsecret@127.0.0.1:1";

fn postgres() -> Server {
    Server::start(Kind::Postgres).unwrap()
}

fn program(server: &Server, arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_order-fulfilment-distributed"));
    command
        .args(arguments)
        .env("FULFILMENT_DATABASE_URL", server.url())
        .env("FULFILMENT_BROKER_URL", BROKER)
        .env_remove("RUST_LOG")
        .stdin(Stdio::null());
    command
}

fn run(server: &Server, arguments: &[&str]) -> (Output, String) {
    let output = program(server, arguments).output().unwrap();
    let stdout = String::from_utf8(output.stdout.clone()).unwrap();
    (output, stdout)
}

/// A running process and its log.
struct Running {
    child: Child,
    lines: Receiver<String>,
    seen: Vec<String>,
}

impl Running {
    fn start(server: &Server, arguments: &[&str]) -> Self {
        let mut child = program(server, arguments)
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let log = BufReader::new(child.stderr.take().unwrap());
        let (sender, lines) = mpsc::channel();
        std::thread::spawn(move || {
            log.lines()
                .map_while(Result::ok)
                .try_for_each(|line| sender.send(line))
        });
        Self {
            child,
            lines,
            seen: Vec::new(),
        }
    }

    fn wait_for_log(&mut self, text: &str) {
        while !self.seen.iter().any(|line| line.contains(text)) {
            let line = self.lines.recv_timeout(TIMEOUT);
            self.seen
                .push(line.unwrap_or_else(|_| panic!("no {text:?} in {:#?}", self.seen)));
        }
    }

    fn shut_down(mut self) {
        kill_process(Pid::from_child(&self.child), Signal::TERM).unwrap();
        self.wait_for_log("has shut down");
        assert!(self.child.wait().unwrap().success());
        let degraded = self.seen.iter().filter(|line| line.contains("is degraded"));
        assert_eq!(degraded.count(), 1, "logged once: {:#?}", self.seen);
        assert!(
            !self.seen.iter().any(|line| line.contains("topsecret")),
            "{:#?}",
            self.seen
        );
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _result = self.child.kill();
        let _status = self.child.wait();
    }
}

mod slow {
    use super::*;

    #[test]
    #[ignore = "needs PostgreSQL"]
    fn services_start_and_orders_are_placed() {
        let server = postgres();
        let mut payment = Running::start(&server, &["service", "payment"]);
        payment.wait_for_log("payment has started; its broker is nats://127.0.0.1:1");
        payment.wait_for_log("payment is degraded");

        let (placed, stdout) = run(&server, &["place"]);
        assert!(placed.status.success());
        assert!(
            stdout.starts_with("500 orders placed, 0 already existed"),
            "{stdout}"
        );
        let (again, stdout) = run(&server, &["place", "--per-second", "1"]);
        assert!(again.status.success());
        assert!(
            stdout.starts_with("0 orders placed, 500 already existed"),
            "{stdout}"
        );

        // The database of inventory does not exist yet.
        let (status, _) = run(&server, &["status"]);
        assert_eq!(status.status.code(), Some(2));
        let mut inventory = Running::start(&server, &["service", "inventory"]);
        inventory.wait_for_log("inventory is degraded");
        let (status, stdout) = run(&server, &["status"]);
        assert!(status.status.success());
        assert!(
            stdout.contains("500 orders placed, 0 confirmed, 0 cancelled"),
            "{stdout}"
        );
        assert!(
            stdout.contains("Some events are not published or handled yet."),
            "{stdout}"
        );
        let book = concat!(env!("CARGO_TARGET_TMPDIR"), "/payments-empty.jsonl");
        let arguments = [
            "payment-server",
            "--payment-server=127.0.0.1:0",
            "--book",
            book,
        ];
        let mut payment_server = Running::start(&server, &arguments);
        payment_server.wait_for_log("listens at");
        let line = payment_server.seen.last().unwrap();
        let (_, address) = line.rsplit_once(' ').unwrap();
        let (reconciled, stdout) = run(&server, &["reconcile", "--payment-server", address]);
        assert_eq!(reconciled.status.code(), Some(1));
        assert!(stdout.contains("events are still in progress"), "{stdout}");

        // The relay waits for services that have never subscribed. It can be stopped while it waits.
        let mut relay = Running::start(&server, &["relay"]);
        relay.wait_for_log("waiting until ordering has subscribed");
        kill_process(Pid::from_child(&relay.child), Signal::INT).unwrap();
        assert!(relay.child.wait().unwrap().success());
        payment.shut_down();
        inventory.shut_down();
    }
}
