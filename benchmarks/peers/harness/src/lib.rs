//! Fills a system with messages, lets it process them and checks the result.

mod bench;
mod database;
mod effect;
mod message;
mod seen;
mod system;

use std::env;
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};

pub use database::{Database, pool08};
pub use message::{Message, insert};
pub use seen::Seen;
pub use system::{About, Done, Drain, System};

/// Runs `list`, which prints the name and the version of each system, or `run SYSTEM POSTGRES_URL ROWS`,
/// which prints the rows per second. With another task than `run`, the handler commits an effect.
///
/// The versions are those of the lock file. Another program beside this one, `other`, may have more systems.
pub async fn main(systems: Vec<Box<dyn System>>, lock: &str, other: Option<&str>) -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let words: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match words.as_slice() {
        ["list"] => {
            for system in &systems {
                let name = system.about().name;
                println!("{name} {}", version(lock, name)?);
            }
        }
        [
            task @ ("run" | "effects" | "keys" | "aggregates"),
            name,
            url,
            rows,
        ] => {
            let system = systems.iter().find(|system| system.about().name == *name);
            if let Some(system) = system {
                let invalid = || format!("ROWS must be a whole number, not {rows:?}");
                let rows = rows.parse().with_context(invalid)?;
                let rate = bench::run(system.as_ref(), url, rows, effect::Work::named(task));
                println!("{}", rate.await?);
                return Ok(());
            }
            ensure!(other.is_some(), "unknown system `{name}`");
        }
        _ => bail!("usage: list | (run | effects | keys | aggregates) SYSTEM POSTGRES_URL ROWS"),
    }
    if let Some(other) = other {
        let program = env::current_exe()?.with_file_name(other);
        let status = Command::new(program).args(words).status();
        let status = status.with_context(|| format!("cannot start {other}"))?;
        ensure!(status.success(), "{other} failed");
    }
    Ok(())
}

fn version<'a>(lock: &'a str, package: &str) -> Result<&'a str> {
    let entry = format!("name = \"{package}\"\nversion = \"");
    let (_, rest) = lock
        .split_once(&entry)
        .with_context(|| format!("{package} is not locked"))?;
    rest.split('"').next().context("a version ends")
}
