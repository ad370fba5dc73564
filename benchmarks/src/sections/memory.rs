use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher};
use outbox_runtime::relay::Relay;
use tokio::process::Command;
use tokio::task::JoinSet;
use tokio::time::sleep;

#[cfg(feature = "all-sections")]
use super::database::readers::read;
use super::end_to_end::wait_for;
use super::relay::{AGGREGATES, NoopBroker, fill, publish, wait_for_owners};
use crate::measure::{Bench, Comparison, Goal, Side, side};

/// How much more memory than an idle relay a working one may need, in MiB.
const LIMIT: f64 = 64.0;

/// Measures relays and readers in their own processes, since only a process has a memory usage.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.rows(300_000, 100_000);
    let mut results = Vec::new();
    // They read faster than the slow receiver takes the events, so they hold as much as they ever do.
    for (part, receiver, millis) in [
        ("relay", "a no-op broker", 0),
        ("relay", "a slow broker", 10),
        ("reader", "a slow consumer", 1),
    ] {
        let measure = async || {
            let database = bench.server.database("memory").await?;
            database.outbox(1).await?;
            in_process(
                bench,
                &format!("{} {rows} {millis} {part}", database.name()),
            )
            .await
        };
        let name = format!("memory of a {part} above idle, {rows} rows to {receiver}");
        results.push(compare(bench, name, side("ours", &measure)).await?);
    }
    Ok(results)
}

/// Compares the result of [`in_process`] with its limit.
pub(super) async fn compare(bench: &Bench, name: String, side: Side<'_>) -> Result<Comparison> {
    let measured = bench.measure(vec![side]).await?;
    measured.figure(name, "MiB", Goal::OursAtMost(LIMIT), (0, 0))
}

/// Runs [`relay`] in another process. Returns its result.
pub(super) async fn in_process(bench: &Bench, arguments: &str) -> Result<[f64; 1]> {
    let output = Command::new(std::env::current_exe()?)
        .args(["--postgres", &bench.server.url, "--memory", arguments])
        .kill_on_drop(true)
        .output()
        .await?;
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{}", errors.trim());
    Ok([String::from_utf8(output.stdout)?.trim().parse()?])
}

/// Runs in that process: starts a relay or a reader, gives it a backlog and prints how much more memory it needed
/// than before, in MiB.
pub(crate) async fn relay(bench: &Bench, arguments: &str) -> Result<()> {
    let mut arguments = arguments.split(' ');
    let mut next = || arguments.next().context("an argument is missing");
    let (database, rows, millis) = (next()?, next()?.parse::<i64>()?, next()?.parse()?);
    let broker = NoopBroker::default();
    let slow = Slow(broker.clone(), Duration::from_millis(millis));
    let part = next()?;
    if part == "backlog" {
        println!(
            "{}",
            super::backlog::used_memory(bench, database, rows).await?
        );
        return Ok(());
    }
    if part == "check" {
        println!(
            "{}",
            super::check::used_memory(bench, database, rows).await?
        );
        return Ok(());
    }
    #[cfg(feature = "all-sections")]
    if part == "mysql" {
        let (outbox, idle) = (super::mysql::connect(database).await?, memory("VmRSS:")?);
        publish(&outbox, slow, rows).await?;
        println!("{}", (memory("VmHWM:")? - idle) / 1_024.0);
        return broker.check(rows);
    }
    let outbox = bench.server.existing_database(database).outbox(5).await?;
    let mut tasks = JoinSet::<Result<()>>::new();
    if part == "reader" {
        #[cfg(feature = "all-sections")]
        read(&outbox, "bench", Arc::new(slow), &mut tasks).await?;
    } else {
        let relay = Relay::new(outbox.clone(), slow);
        tasks.spawn(async move {
            relay.run_until(std::future::pending()).await;
            Ok(())
        });
        wait_for_owners(outbox.pool(), 1).await?;
    }
    let idle = memory("VmRSS:")?;
    fill(outbox.pool(), rows, AGGREGATES).await?;
    wait_for(|| broker.published().unsigned_abs(), rows.unsigned_abs()).await?;
    println!("{}", (memory("VmHWM:")? - idle) / 1_024.0);
    broker.check(rows)
}

/// A value of `/proc/self/status` in KiB: `VmRSS` is the current memory, `VmHWM` the peak.
pub(super) fn memory(name: &str) -> Result<f64> {
    let status = std::fs::read_to_string("/proc/self/status").context("this needs Linux")?;
    let value = status.lines().find_map(|line| line.strip_prefix(name));
    let value = value.and_then(|value| value.split_whitespace().next());
    Ok(value.context("no such value")?.parse()?)
}

/// A broker that needs some time for each call.
struct Slow(NoopBroker, Duration);

#[async_trait]
impl Publisher for Slow {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        sleep(self.1).await;
        self.0.publish(messages).await
    }
}
