use std::io::{self, IsTerminal};

use anyhow::Result;
use outbox_runtime::operations::Operations;
use serde::Serialize;
use tracing::instrument::{Instrument, WithSubscriber};

use crate::database::other_outboxes::OtherOutboxes;
use crate::database::{Database, FIRST_MIGRATION};
use crate::output::{Report, Severity, Text, warn};
use crate::session::{Session, ask};

#[derive(clap::Args)]
#[command(
    after_help = "On a terminal, it asks before it changes existing tables.
During a backup, it waits for up to 10 minutes for the lock of a table. Running instances continue in that time."
)]
pub(crate) struct Args {
    /// Only print the SQL of the missing migrations
    #[arg(long, alias = "dry-run")]
    plan: bool,
    /// Do not ask for confirmation
    #[arg(short, long)]
    yes: bool,
}

#[derive(Serialize)]
struct Migrated {
    /// Whether the tables did not exist.
    #[serde(skip)]
    is_new: bool,
    dry_run: bool,
    migrations: Vec<Migration>,
}

#[derive(Serialize)]
struct Migration {
    version: i64,
    name: &'static str,
    sql: String,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        if !self.plan && !self.yes && io::stdin().is_terminal() {
            confirm(session).await?;
        }
        session.print(&session.each(|database| run_on(database, self.plan)).await?)
    }
}

/// Lists the migrations of existing tables, and asks for confirmation if there are any.
async fn confirm(session: &Session) -> Result<()> {
    let plans = session.each(plan).await?;
    let mut text = Text::default();
    let mut is_change = false;
    for (database, plan) in plans.reports() {
        if !plan.is_new && !plan.migrations.is_empty() {
            is_change = true;
            for Migration { version, name, .. } in &plan.migrations {
                text.line(format!(
                    "{database}: would apply migration {version}: {name}"
                ));
            }
        }
    }
    if !is_change {
        return Ok(());
    }
    text.line("Make a backup first. `--plan` prints the SQL.");
    text.print_to_stderr();
    ask("Continue?").await
}

async fn plan(database: &Database) -> Result<Migrated> {
    let outbox = database.connect().await?;
    let missing = outbox.missing_migrations().await?.into_iter();
    let migrations: Vec<_> = missing
        .map(|one| Migration {
            version: one.version,
            name: one.name,
            sql: one.sql.into_owned(),
        })
        .collect();
    let is_new = migrations
        .first()
        .is_some_and(|first| first.name == FIRST_MIGRATION);
    if is_new {
        database.refuse_second_outbox().await?;
    }
    Ok(Migrated {
        is_new,
        dry_run: true,
        migrations,
    })
}

async fn run_on(database: &Database, dry_run: bool) -> Result<Migrated> {
    let mut plan = plan(database).await?;
    let outbox = database.connect().await?;
    if plan.is_new
        && let Some(others) = OtherOutboxes::find(&outbox).await.likely()
    {
        warn(format!("this can create a second outbox, because {others}"));
    }
    plan.dry_run = dry_run;
    if !dry_run && !plan.migrations.is_empty() {
        migrate(&outbox).await?;
    }
    Ok(plan)
}

/// Migrates, and prints what the runtime logs about a wait for a lock.
async fn migrate(outbox: &Operations) -> Result<()> {
    let service = outbox.shown_name().await;
    let log = tracing_subscriber::fmt()
        .with_env_filter("outbox_cli=warn,outbox_runtime::store=warn")
        .with_writer(io::stderr)
        .with_ansi(false)
        .with_target(false)
        .without_time();
    let migrate = async {
        let span = tracing::warn_span!("migrate", service);
        outbox.migrate().instrument(span).await
    };
    Ok(migrate.with_subscriber(log.finish()).await?)
}

/// A plan is valid SQL.
impl Report for Migrated {
    fn write(&self, text: &mut Text) {
        if self.migrations.is_empty() {
            let comment = if self.dry_run { "-- " } else { "" };
            text.line(format!("{comment}The tables are up to date."));
        }
        for Migration { version, name, sql } in &self.migrations {
            if self.dry_run {
                text.line(format!("-- Migration {version}: {name}"));
                sql.lines().for_each(|line| text.line(line));
            } else {
                text.line(format!("Applied migration {version}: {name}"));
            }
        }
    }
}
