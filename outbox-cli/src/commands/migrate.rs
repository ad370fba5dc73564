use std::io::{self, IsTerminal};
use std::time::Duration;

use anyhow::{Result, ensure};
use outbox_runtime::operations::Operations;
use serde::Serialize;
use tokio::time::{Instant, sleep};

use crate::database::other_outboxes::OtherOutboxes;
use crate::database::{Database, FIRST_MIGRATION};
use crate::output::{Report, Severity, Text, warn};
use crate::session::{Session, ask};

/// The optional migration that needs an exclusive lock on a table.
const BACKLOGS: i64 = 23;
const MAX_LOCK_WAIT: Duration = Duration::from_mins(10);
/// The running instances use the table too, so a shorter wait is not worth a message.
const SILENT_WAIT: Duration = Duration::from_secs(1);
const MIN_PAUSE: Duration = Duration::from_millis(200);
const MAX_PAUSE: Duration = Duration::from_secs(10);

#[derive(clap::Args)]
#[command(
    after_help = "On a terminal, it asks before it changes existing tables.
During a backup, it waits for up to 10 minutes for the lock of migration 23. Instances can start and run in that time."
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
    /// The first migration for which the user lacks a privilege.
    #[serde(skip)]
    left_out: Option<i64>,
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
    let (mut text, mut is_change) = (Text::default(), false);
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
        left_out: None,
        is_new,
        dry_run: true,
        migrations,
    })
}

async fn run_on(database: &Database, dry_run: bool) -> Result<Migrated> {
    let (mut plan, outbox) = (plan(database).await?, database.connect().await?);
    if plan.is_new
        && let Some(others) = OtherOutboxes::find(&*outbox).await.likely()
    {
        warn(format!("this can create a second outbox, because {others}"));
    }
    plan.dry_run = dry_run;
    if !dry_run && !plan.migrations.is_empty() {
        migrate_after_backup(&*outbox).await?;
        let missing = outbox.missing_migrations().await?;
        plan.left_out = missing.first().map(|one| one.version);
        plan.migrations
            .retain(|one| missing.iter().all(|other| other.version != one.version));
    }
    Ok(plan)
}

/// Migrates, and repeats it while migration 23 can't get its lock. It holds no lock in the pauses, so instances can start.
async fn migrate_after_backup(outbox: &dyn Operations) -> Result<()> {
    let (start, mut is_reported) = (Instant::now(), false);
    loop {
        let attempt = Instant::now();
        if outbox.try_migrate().await? {
            return Ok(());
        }
        // On MySQL, an attempt delays the readers of the table for a second. So most of the time is a pause.
        let pause = (attempt.elapsed() * 10).clamp(MIN_PAUSE, MAX_PAUSE);
        ensure!(
            start.elapsed() < MAX_LOCK_WAIT,
            "migration {BACKLOGS} was not applied, because a transaction such as a backup has been using \
             `outbox_subscription` for 10 minutes; the service works without it, so migrate again later"
        );
        if !is_reported && start.elapsed() >= SILENT_WAIT {
            is_reported = true;
            warn(format!(
                "{}: migration {BACKLOGS} waits for up to 10 minutes for a lock on `outbox_subscription`, which a \
                 transaction such as a backup uses; all other migrations are applied, so you can press Ctrl-C and \
                 migrate again later",
                outbox.shown_name().await
            ));
        }
        sleep(pause).await;
    }
}

/// A plan is valid SQL.
impl Report for Migrated {
    fn write(&self, text: &mut Text) {
        if let Some(version) = self.left_out {
            text.line(format!(
                "The optional migration {version} was not applied; grant ALTER, and migrate again."
            ));
        } else if self.migrations.is_empty() {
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
        let has_backlogs = self.migrations.iter().any(|one| one.version == BACKLOGS);
        if has_backlogs && !self.dry_run && !self.is_new {
            text.line(format!(
                "Running instances use migration {BACKLOGS} after their next start."
            ));
        }
    }
}
