//! Programs in Python, by the Python that `cargo xtask` has installed their packages for.

use std::env;
use std::path::Path;
use std::process::Stdio;
use std::time::Duration;

use outbox_servers::{Kind, PYTHON};
use outbox_tests::brokers::TestBroker;
use outbox_tests::brokers::suite::BrokerEnv;
use serde_json::Value;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines};
use tokio::process::{Child, ChildStdout, Command};
use tokio::time::timeout;

const PATIENCE: Duration = Duration::from_secs(60);
const PACKAGE: &str = env!("CARGO_MANIFEST_DIR");

/// Publishes these lines.
pub(crate) async fn write<B: TestBroker>(env: &BrokerEnv<B>, lines: &[Value]) {
    let mut program = command("write.py", env)
        .stdin(Stdio::piped())
        .spawn()
        .unwrap();
    let mut input = program.stdin.take().unwrap();
    for line in lines {
        input
            .write_all(format!("{line}\n").as_bytes())
            .await
            .unwrap();
    }
    drop(input);
    end(program).await;
}

/// A program that reads what is published from now on.
pub(crate) struct Reading {
    program: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl Reading {
    /// Reads the given number of messages.
    pub(crate) async fn of<B: TestBroker>(env: &BrokerEnv<B>, count: usize) -> Self {
        let mut program = command("read.py", env)
            .args(["--count", &count.to_string()])
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let output = BufReader::new(program.stdout.take().unwrap()).lines();
        let mut reading = Self { program, output };
        assert_eq!(reading.line().await.as_deref(), Some("ready"));
        reading
    }

    /// What it reports about the messages.
    pub(crate) async fn all(mut self) -> Vec<Value> {
        let mut reported = Vec::new();
        while let Some(line) = self.line().await {
            reported.push(serde_json::from_str(&line).unwrap());
        }
        end(self.program).await;
        reported
    }

    async fn line(&mut self) -> Option<String> {
        let line = timeout(PATIENCE, self.output.next_line()).await;
        line.expect("a line within a minute").unwrap()
    }
}

/// One of the programs, with arguments for where to read or write.
fn command<B: TestBroker>(program: &str, env: &BrokerEnv<B>) -> Command {
    let mut command = Command::new(outbox_test_support::required(PYTHON));
    let broker = match B::KIND {
        Kind::Nats => "nats",
        Kind::Kafka => "kafka",
        Kind::RabbitMq => "rabbitmq",
        Kind::Redis => "redis",
        Kind::Postgres | Kind::MySql => unreachable!("it is no broker"),
    };
    command
        // No compiled files among the sources.
        .arg("-B")
        .arg(Path::new(PACKAGE).join("interop").join(program))
        .args(["--broker", broker, "--url", &env.url])
        // The suite's partitions.
        .args(["--namespace", env.topics.namespace()])
        .args(["--partitions", "4"])
        .kill_on_drop(true);
    command
}

async fn end(mut program: Child) {
    let status = timeout(PATIENCE, program.wait()).await;
    let status = status.expect("an end within a minute").unwrap();
    assert!(status.success(), "{status}; what it said is above");
}
