//! The tasks of this workspace, run as `cargo xtask <task>`.

mod cli;
mod install;
mod process;
mod report;
mod servers;
mod steps;
mod tidy;
mod workspace;

use std::process::ExitCode;

use clap::Parser;

use crate::cli::{Cli, Task};
use crate::process::Interrupted;
use crate::workspace::Workspace;

fn main() -> ExitCode {
    match run(Cli::parse().task) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) if error.is::<Interrupted>() => {
            eprintln!("xtask: {error}");
            ExitCode::from(130)
        }
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Runs a task; `Ok(false)` if it was completed and found an error.
fn run(task: Task) -> anyhow::Result<bool> {
    process::watch_signals()?;
    let workspace = Workspace::locate()?;
    match task {
        Task::Test(options) => steps::test::run(&workspace, &options),
        Task::Ci { rest } => steps::ci::run(&workspace, rest),
        Task::Tidy => tidy::run(&workspace),
        Task::Book(options) => steps::book::run(&workspace, &options),
        Task::Faults(options) => steps::faults::matrix(&workspace, &options),
        Task::Soak(options) => steps::faults::soak(&workspace, &options),
        Task::Bench(options) => steps::bench::run(&workspace, &options),
        Task::Demo(options) => steps::demo::run(&workspace, &options),
        Task::New { folder } => steps::new::run(&workspace, &folder),
        Task::Sqlx => steps::sqlx::run(&workspace),
        Task::Servers(options) => steps::servers::run(&workspace, &options),
    }
}
