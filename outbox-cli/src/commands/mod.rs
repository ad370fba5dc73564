mod audit;
mod calls;
mod check;
#[cfg(feature = "console")]
mod console;
mod consumers;
mod contracts;
mod events;
mod incidents;
mod manuals;
mod messages;
mod migrate;
mod purge;
mod reconcile;
mod relay;
mod republish;
mod sagas;
mod schedules;
mod sequences;
mod status;
mod trace;

use std::path::PathBuf;

use anyhow::Result;

use crate::output::Severity;
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// Show whether anything is stuck, and what to do next
    Status(status::Args),
    /// Show what happened to one order or other business process, and where it is stuck
    Trace(trace::Args),
    /// List pending, published and scheduled events, and show the relay's activity
    #[command(subcommand)]
    Events(events::Command),
    /// Serve the web console for these databases
    #[cfg(feature = "console")]
    Console(console::Args),
    /// See why messages failed, and requeue or discard them
    #[command(subcommand)]
    Messages(messages::Command),
    /// List sagas, show their history, and end them or fire a timeout
    #[command(subcommand)]
    Sagas(sagas::Command),
    /// List the schedules of recurring events, raise a tick now, or end them
    #[command(subcommand)]
    Schedules(schedules::Command),
    /// List external calls with an unknown result, and settle them
    #[command(subcommand)]
    Calls(calls::Command),
    /// List the streams of handlers with `sequence`, and move one
    #[command(subcommand)]
    Sequences(sequences::Command),
    /// List, pause and resume consumers, and end one that was removed
    #[command(subcommand)]
    Consumers(consumers::Command),
    /// Find events that were committed, but have not reached their consumers
    Reconcile(reconcile::Args),
    /// Publish events again for one consumer, after the broker has lost them
    Republish(republish::Args),
    /// Resolve an incident that `outbox status` reports after a restore, a failover or a replay
    #[command(subcommand)]
    Incidents(incidents::Command),
    /// Show who changed what, and why
    Audit(audit::Args),
    /// Check the schema, privileges, server settings, clock and broker
    Check(check::Args),
    /// Check a release against stored payloads and other services, before its deployment
    #[command(subcommand)]
    Contracts(contracts::Command),
    /// Publish the outbox to a broker, for services in any language
    Relay(relay::Args),
    /// Create or upgrade the outbox tables
    Migrate(migrate::Args),
    /// Delete or archive old finished rows
    Purge(purge::Args),
    /// Print the completions for a shell
    Completions { shell: clap_complete::Shell },
    /// Write the man pages into a folder
    Man { folder: PathBuf },
}

impl Command {
    /// `program` describes all arguments, for the completions and the man pages.
    pub(crate) async fn run(
        self,
        session: &Session,
        program: fn() -> clap::Command,
    ) -> Result<Severity> {
        match self {
            Self::Status(args) => args.run(session).await,
            Self::Trace(args) => args.run(session).await,
            Self::Events(command) => command.run(session).await,
            #[cfg(feature = "console")]
            Self::Console(args) => args.run(session).await,
            Self::Messages(command) => command.run(session).await,
            Self::Sagas(command) => command.run(session).await,
            Self::Schedules(command) => command.run(session).await,
            Self::Calls(command) => command.run(session).await,
            Self::Sequences(command) => command.run(session).await,
            Self::Consumers(command) => command.run(session).await,
            Self::Reconcile(args) => args.run(session).await,
            Self::Republish(args) => args.run(session).await,
            Self::Incidents(command) => command.run(session).await,
            Self::Audit(args) => args.run(session).await,
            Self::Check(args) => args.run(session).await,
            Self::Contracts(command) => command.run(session).await,
            Self::Relay(args) => args.run(session).await,
            Self::Migrate(args) => args.run(session).await,
            Self::Purge(args) => args.run(session).await,
            Self::Completions { shell } => manuals::print_completions(program(), shell),
            Self::Man { folder } => manuals::write_man_pages(program(), &folder),
        }
    }
}
