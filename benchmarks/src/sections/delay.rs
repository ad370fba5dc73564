//! The time from a plain `tx.commit()` in one process to the handler in another one, which is idle.
//!
//! Each side has two processes, which print times as microseconds since 1970, and end with their input:
//!
//! - The *worker* prints `ready`, and then the number of each event with the time at which its handler starts.
//! - The *writer* commits an event for each number in its input, and prints the number with the time at which the
//!   commit starts.

use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use anyhow::{Context as _, Result, ensure};
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgPool, Postgres};
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines};
use tokio::process::{Child, ChildStdout, Command};
use tokio::time::{sleep, timeout};
use uuid::Uuid;

use super::end_to_end::start;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::peers;
use crate::postgres::{create_accounts, script};

/// Time limit for each line of a process.
const TIMEOUT: Duration = Duration::from_secs(30);

#[domain_event(version = 1, name = "bench.signed-up")]
struct SignedUp {
    member: i64,
}

#[idempotent_handler(consumer = "bench.delay", key = "{message_id}")]
async fn arrive(event: &SignedUp, _: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    println!("{} {}", event.member, now()?);
    Ok(())
}

/// A process of our side.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Role {
    Worker,
    /// Calls `tx.commit()`.
    Writer,
    /// Calls `outbox.commit(tx)`.
    WakingWriter,
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let program = &std::env::current_exe()?;
    let ours = |writer| {
        move || {
            mean(bench, writer, move |role, url| {
                command(program, &["--role", role, "--postgres", url])
            })
        }
    };
    let reference = match peers::job_queue(bench).await? {
        Some((peer, program)) => side(peer, move || {
            mean(bench, "writer", move |role, url| {
                command(program, &[role, url])
            })
        }),
        None => side("`outbox.commit(tx)`", ours("waking-writer")),
    };
    let sides = vec![side("ours", ours("writer")), reference];
    let what = "mean delay from a plain `tx.commit()` to the handler in another process";
    let measured = bench.measure_slow(sides).await?;
    measured.compare(what, "ms", &[Goal::OursAtMost(40.0)])
}

fn command(program: &Path, arguments: &[&str]) -> Command {
    let mut command = Command::new(program);
    command.args(arguments);
    command
}

/// The mean delay in milliseconds. `command` gets a role and the URL of the database.
async fn mean(
    bench: &Bench,
    writer: &str,
    command: impl Fn(&str, &str) -> Command,
) -> Result<[f64; 1]> {
    let database = bench.server.database("delay").await?;
    let pool = database.outbox(1).await?.pool().clone();
    // An app does not start without the tables of all aggregates.
    create_accounts(&pool, 0..0, 0).await?;
    script(&pool, "CREATE TABLE members (id bigint PRIMARY KEY)").await?;
    pool.close().await;
    let mut worker = Process::start(command("worker", &database.url()))?;
    let first = worker.line().await?;
    ensure!(
        first.as_deref() == Some("ready"),
        "the worker did not start"
    );
    let mut writer = Process::start(command(writer, &database.url()))?;
    let count = if bench.is_tiny() {
        2
    } else {
        bench.rows(15, 8)
    };
    // The first event opens connections and prepares statements, and does not count.
    delay(&mut writer, &mut worker, 0).await?;
    let mut sum = 0.0;
    for number in 1..=count {
        // After 2 s, a reader polls once a second. Each event has a random moment in its own part of that second.
        let random = f64::from(Uuid::now_v7().as_u128() as u16) / 65_536.0;
        let moment = (number as f64 - random) / count as f64;
        sleep(bench.time(2_000, 2_000) + bench.time(1_000, 1_000).mul_f64(moment)).await;
        sum += delay(&mut writer, &mut worker, number).await?;
    }
    writer.stop().await?;
    worker.stop().await?;
    Ok([sum / count as f64])
}

/// Commits one event, and returns its delay in milliseconds.
async fn delay(writer: &mut Process, worker: &mut Process, number: i64) -> Result<f64> {
    let input = writer.child.stdin.as_mut().context("no input")?;
    input.write_all(format!("{number}\n").as_bytes()).await?;
    let committed = writer.time_of(number).await.context("the writer")?;
    let handled = worker.time_of(number).await.context("the worker")?;
    let micros = handled.checked_sub(committed);
    Ok(micros.context("the clock was set back")? as f64 / 1_000.0)
}

struct Process {
    child: Child,
    output: Lines<BufReader<ChildStdout>>,
}

impl Process {
    fn start(mut command: Command) -> Result<Self> {
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut child = command.kill_on_drop(true).spawn()?;
        let output = BufReader::new(child.stdout.take().context("no output")?).lines();
        Ok(Self { child, output })
    }

    async fn line(&mut self) -> Result<Option<String>> {
        let line = timeout(TIMEOUT, self.output.next_line()).await;
        Ok(line.with_context(|| format!("no output within {TIMEOUT:?}"))??)
    }

    async fn time_of(&mut self, number: i64) -> Result<u128> {
        let line = self.line().await?.context("the process has ended")?;
        let time = line.strip_prefix(&format!("{number} "));
        let time = time.with_context(|| format!("expected event {number}, got {line:?}"))?;
        Ok(time.parse()?)
    }

    /// Fails if the process has seen a further event.
    async fn stop(mut self) -> Result<()> {
        drop(self.child.stdin.take());
        let further = self.line().await?;
        ensure!(further.is_none(), "an event was repeated: {further:?}");
        ensure!(self.child.wait().await?.success(), "a process failed");
        Ok(())
    }
}

/// Runs in its own process, with the default pool of sqlx.
pub(crate) async fn play(role: Role, url: &str) -> Result<()> {
    let outbox = Outbox::new("bench", PgPool::connect(url).await?);
    let mut input = BufReader::new(tokio::io::stdin()).lines();
    if role == Role::Worker {
        let broker = Arc::new(DatabaseBroker::new(&outbox));
        let is_selected = |name: &str| name == "bench.delay";
        let app = start(outbox, broker, &ConsumerOptions::new(), is_selected).await?;
        app.started().await;
        println!("ready");
        input.next_line().await?;
        app.shutdown().await?;
        return Ok(());
    }
    while let Some(line) = input.next_line().await? {
        let (member, mut tx) = (line.parse::<i64>()?, outbox.pool().begin().await?);
        let insert = sqlx::query("INSERT INTO members VALUES ($1)").bind(member);
        insert.execute(&mut *tx).await?;
        let (context, event) = (MessageContext::new(), SignedUp { member });
        outbox.raise_in(&mut tx, context, event).await?;
        let started = now()?;
        match role {
            Role::WakingWriter => outbox.commit(tx).await?,
            _ => tx.commit().await?,
        }
        println!("{member} {started}");
    }
    Ok(())
}

fn now() -> Result<u128> {
    Ok(SystemTime::UNIX_EPOCH.elapsed()?.as_micros())
}
