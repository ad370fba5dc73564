//! Other crates. They need other versions of our dependencies, so another program runs them.

use std::path::Path;

use anyhow::{Context as _, Result, ensure};
use tokio::process::Command;

use crate::measure::Bench;

/// The names and versions of the crates, such as `pgmq 0.33.7`.
pub(crate) async fn list(program: &Path) -> Result<Vec<String>> {
    let list = output(Command::new(program).arg("list")).await?;
    Ok(list.lines().map(str::to_owned).collect())
}

/// The job crate with the highest rate in the section `relay`, and the program that runs it.
pub(crate) async fn job_queue(bench: &Bench) -> Result<Option<(String, &Path)>> {
    let Some(program) = bench.peers.as_deref() else {
        return Ok(None);
    };
    let mut all = list(program).await?.into_iter();
    let peer = all.find(|peer| peer.starts_with("graphile_worker "));
    Ok(peer.zip(Some(program)))
}

/// Whether a crate of the list gives a whole batch to its handler.
pub(crate) fn has_batches(peer: &str) -> bool {
    peer.starts_with("pgmq ") || peer.starts_with("obix ")
}

/// Lets a crate process a backlog, and returns the rows per second. `peers/README.md` lists the tasks.
pub(crate) async fn run(
    program: &Path,
    task: &str,
    peer: String,
    postgres: &str,
    rows: i64,
) -> Result<[f64; 1]> {
    run_with(Command::new(program), task, peer, postgres, rows).await
}

/// Like [`run`], with the environment of `command`.
pub(crate) async fn run_with(
    mut command: Command,
    task: &str,
    peer: String,
    postgres: &str,
    rows: i64,
) -> Result<[f64; 1]> {
    let name = peer.split(' ').next().unwrap_or_default();
    command.args([task, name, postgres, &rows.to_string()]);
    let rate = output(&mut command).await?;
    Ok([rate
        .trim()
        .parse()
        .with_context(|| format!("invalid rate {rate:?}"))?])
}

async fn output(command: &mut Command) -> Result<String> {
    let output = command
        .kill_on_drop(true)
        .output()
        .await
        .context("cannot start the program")?;
    let errors = String::from_utf8_lossy(&output.stderr);
    ensure!(output.status.success(), "{}", errors.trim());
    Ok(String::from_utf8(output.stdout)?)
}
