//! The processes of the fault matrix: the one that runs the cells, and its workers.
//!
//! Started by `cargo xtask faults`, `cargo xtask soak` and the tests in `tests/faults/matrix/`. Prints
//! one JSON value per line.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing
)]

mod cells;
mod commands;
mod handlers;
mod publisher;
mod report;
mod subscriber;
mod ways;
mod worker;
mod writers;

use std::process::ExitCode;

fn main() -> ExitCode {
    let mut arguments = std::env::args().skip(1);
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .expect("a runtime");
    match (arguments.next().as_deref(), arguments.next()) {
        (Some("worker"), None) => runtime.block_on(worker::run()),
        (Some("matrix"), Some(options)) => runtime.block_on(commands::matrix(&options)),
        (Some("soak"), Some(options)) => runtime.block_on(commands::soak(&options)),
        _ => {
            eprintln!("started by `cargo xtask faults` and `cargo xtask soak`");
            ExitCode::FAILURE
        }
    }
}
