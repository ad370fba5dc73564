//! The `outbox` command: see why a message is stuck, and repair it.
//!
//! The program `outbox` needs only the URLs of the databases. A service can also mount the command in its own program.
//! It then needs no URL, and `calls settle` checks the type of an answer.
//!
//! ```no_run
//! use std::process::ExitCode;
//! use clap::Parser;
//! use outbox_runtime::Outbox;
//!
//! #[derive(Parser)]
//! enum Command {
//!     /// Runs the service.
//!     Serve,
//!     Outbox(outbox_cli::Cli),
//! }
//!
//! # async fn serve<T>(_: T) -> ExitCode { ExitCode::SUCCESS }
//! # #[cfg(feature = "postgres")]
//! async fn run(outbox: Outbox<sqlx::Postgres>) -> ExitCode {
//!     match Command::parse() {
//!         Command::Serve => serve(outbox).await,
//!         Command::Outbox(cli) => cli.run_with(outbox).await,
//!     }
//! }
//! ```
//
// Each file of `commands/` has the arguments and the tables of one command. They call `Operations` of
// `outbox-runtime`, so only `database.rs` names a database.

#[cfg(not(any(feature = "sqlite", feature = "postgres", feature = "mysql")))]
compile_error!("outbox-cli needs a database; enable the feature `sqlite`, `postgres` or `mysql`");

mod any_outbox;
mod args;
mod commands;
mod database;
mod errors;
#[cfg(any(feature = "console", feature = "monitoring"))]
mod http;
mod names;
mod output;
mod parser;
mod quotes;
mod services;
mod session;

use std::process::ExitCode;

use clap::CommandFactory;

pub use self::any_outbox::AnyOutbox;
use self::commands::Command;
use self::output::Severity;
use self::session::{GlobalArgs, Session};

const EXAMPLES: &str = "\
Examples:
  export OUTBOX_DATABASE=\"shop=postgres://db/shop payment=postgres://db/payment\"
  outbox status                       Is anything stuck?
  outbox trace ORDER_ID               What happened to this order?
  outbox messages causes              Why do messages fail?
  outbox messages requeue 17 --service payment --reason \"fixed in 1.4\"
  outbox console                      All of this in a browser
  outbox audit                        Who did what?

Exit codes: 0 success, 1 something needs attention, 2 failure.";

/// The arguments of the command, as a parser or a subcommand for clap.
pub struct Cli(Arguments);

/// See why a message is stuck, and repair it
#[derive(clap::Parser)]
#[command(name = "outbox", version, after_help = EXAMPLES)]
struct Arguments {
    #[command(flatten)]
    global: GlobalArgs,
    #[command(subcommand)]
    command: Box<Command>,
}

impl Cli {
    /// Runs the command on the databases of `--database`. It prints the result or the error.
    ///
    /// # Cancel safety
    /// Changes are made in transactions. Those that were committed stay.
    pub async fn run(self) -> ExitCode {
        self.execute(None).await
    }

    /// Like [`run`](Self::run), with the service's own outbox as the first database.
    pub async fn run_with(self, outbox: impl Into<AnyOutbox>) -> ExitCode {
        self.execute(Some(outbox.into())).await
    }

    async fn execute(self, own: Option<AnyOutbox>) -> ExitCode {
        let result = match Session::new(self.0.global, own.map(AnyOutbox::into_operations)).await {
            Ok(session) => Box::pin(self.0.command.run(&session, Arguments::command)).await,
            Err(error) => Err(error),
        };
        let severity = result.unwrap_or_else(|error| {
            output::print_error(&errors::explain(&error));
            Severity::Critical
        });
        ExitCode::from(severity as u8)
    }
}

/// Leaves out the URLs, which can contain passwords.
impl std::fmt::Debug for Cli {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Cli").finish_non_exhaustive()
    }
}
