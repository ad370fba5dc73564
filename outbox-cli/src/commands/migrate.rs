use std::io::{self, IsTerminal};

use anyhow::Result;
use serde::Serialize;

use crate::database::{Database, FIRST_MIGRATION};
use crate::output::{Report, Severity, Text};
use crate::session::{Session, ask};

#[derive(clap::Args)]
#[command(after_help = "On a terminal, it asks before it changes existing tables.")]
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
    let plans = session.each(|database| run_on(database, true)).await?;
    let (mut text, mut is_change) = (Text::default(), false);
    for (database, Migrated { migrations, .. }) in plans.reports() {
        if migrations
            .first()
            .is_some_and(|first| first.name != FIRST_MIGRATION)
        {
            is_change = true;
            for Migration { version, name, .. } in migrations {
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

async fn run_on(database: &Database, dry_run: bool) -> Result<Migrated> {
    let outbox = database.connect().await?;
    let missing = outbox.missing_migrations().await?.into_iter();
    let mut migrations: Vec<_> = missing
        .map(|one| Migration {
            version: one.version,
            name: one.name,
            sql: one.sql.into_owned(),
        })
        .collect();
    if migrations
        .first()
        .is_some_and(|first| first.name == FIRST_MIGRATION)
    {
        database.refuse_second_outbox().await?;
    }
    let mut left_out = None;
    if !dry_run && !migrations.is_empty() {
        outbox.migrate().await?;
        let missing = outbox.missing_migrations().await?;
        left_out = missing.first().map(|one| one.version);
        migrations.retain(|one| left_out.is_none_or(|first| one.version < first));
    }
    Ok(Migrated {
        dry_run,
        left_out,
        migrations,
    })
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
                text.unwrapped(&format!("-- Migration {version}: {name}"));
                sql.lines().for_each(|line| text.unwrapped(line));
            } else {
                text.line(format!("Applied migration {version}: {name}"));
            }
        }
    }
}
