//! Records the shop's two streams, and reports their differences.

use std::io::{ErrorKind, Write};
use std::process::ExitCode;

use anyhow::{Context, Result};
use clap::{Parser, Subcommand};
use shadow_mode::compare::{Report, ReportOptions, SECOND, Verdict, micros, record};
use shadow_mode::database::{Database, ShopDb};
use shadow_mode::demo;
use sqlx::Pool;
use time::OffsetDateTime;
use time::format_description::well_known::Rfc3339;
use tracing::Level;
use tracing_subscriber::filter::Targets;
use tracing_subscriber::prelude::*;

/// Compares the events that a service publishes directly with those of its outbox.
#[derive(Parser)]
struct Args {
    /// The path of an SQLite file, or a postgres:// URL.
    #[arg(long, global = true, default_value = "shadow-mode.db")]
    #[arg(env = "SHADOW_DATABASE", hide_env_values = true)]
    database: String,
    /// The URL of the broker.
    #[arg(long, global = true, default_value = "nats://127.0.0.1:4222")]
    #[arg(env = "SHADOW_BROKER", hide_env_values = true)]
    broker: String,
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Publishes 100 events with one difference of each kind, records them, and prints the report.
    Demo,
    /// Records both streams until it is stopped. Run one instance.
    Record,
    /// Compares what is recorded. Exit code: 0 if the streams are equal, 1 if not, 2 after a failure.
    Report {
        /// The time from which all instances ran in shadow mode, such as 2026-03-01T09:00:00Z.
        #[arg(long, value_name = "TIME", value_parser = parse_time)]
        since: i64,
        /// How long the second copy of an event may take.
        #[arg(long, value_name = "SECONDS", default_value_t = 60)]
        grace: u32,
        /// Fields that may differ, such as at,item.note,lines[].id
        #[arg(long, value_name = "FIELDS", value_delimiter = ',')]
        ignore: Vec<String>,
    },
}

fn parse_time(text: &str) -> Result<i64, &'static str> {
    let time = OffsetDateTime::parse(text.trim(), &Rfc3339).map(micros);
    time.map_err(|_| "write a time with its zone, such as 2026-03-01T09:00:00Z")
}

#[tokio::main]
async fn main() -> ExitCode {
    // The recorder logs its own failures. The adapter would add each reconnect, and the end of the demo.
    let filter = Targets::new()
        .with_default(Level::WARN)
        .with_target("outbox_runtime::broker::nats::connection", Level::ERROR);
    let log = tracing_subscriber::fmt().with_writer(std::io::stderr);
    log.with_ansi(false).finish().with(filter).init();
    let args = Args::parse();
    let create_file = !matches!(args.command, Command::Report { .. });
    let result = match Database::connect(&args.database, create_file).await {
        Ok(Database::Sqlite(pool)) => run(&pool, args).await,
        Ok(Database::Postgres(pool)) => run(&pool, args).await,
        Err(error) => Err(error),
    };
    result.unwrap_or_else(|error| {
        eprintln!("shadow-mode: {error:#}");
        ExitCode::from(2)
    })
}

async fn run<DB: ShopDb>(pool: &Pool<DB>, args: Args) -> Result<ExitCode> {
    match args.command {
        Command::Demo => {
            let (report, since) = demo::run(pool, &args.broker).await?;
            let since = OffsetDateTime::UNIX_EPOCH + time::Duration::microseconds(since);
            let since = since.format(&Rfc3339)?;
            print(&format!("shadow mode began at {since}\n{report}"))?;
            Ok(ExitCode::SUCCESS)
        }
        Command::Record => match record(pool, &args.broker).await? {},
        Command::Report {
            since,
            grace,
            ignore,
        } => {
            let options = ReportOptions {
                since,
                grace: i64::from(grace) * SECOND,
                ignore: ignore.iter().map(|path| path.trim().to_owned()).collect(),
            };
            let report = Report::read(pool, &options).await;
            let report = report.context("can't read the tables that `record` creates")?;
            print(&report.to_string())?;
            Ok(u8::from(report.verdict() != Verdict::Equal).into())
        }
    }
}

fn print(text: &str) -> Result<()> {
    match writeln!(std::io::stdout(), "{text}") {
        // A reader such as `head` closes the pipe early.
        Err(error) if error.kind() == ErrorKind::BrokenPipe => Ok(()),
        result => result.context("can't write the report"),
    }
}
