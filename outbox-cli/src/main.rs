//! The `outbox` command.

use std::process::ExitCode;

use clap::Parser;
use outbox_cli::Cli;

#[tokio::main]
async fn main() -> ExitCode {
    Cli::parse().run().await
}
