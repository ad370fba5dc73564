use std::time::Duration;

use anyhow::{Context, Result};
use outbox_runtime::dead_letters::MAX_COUNT;
use outbox_runtime::operations::Mode;
use outbox_runtime::retention::{Keep, Removed, Retention};
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::output::{Report, Severity, Text, count, duration, progress};
use crate::session::Session;

#[derive(clap::Args)]
#[command(
    after_help = "Unpublished events, dead letters, running sagas and the keys of `inbox_of` always stay."
)]
pub(crate) struct Args {
    /// Only rows of at least this age, such as 30d
    #[arg(long, value_name = "AGE", value_parser = crate::args::parse_min_age)]
    older_than: Duration,
    /// What to remove; separate several by commas
    #[arg(
        long,
        value_delimiter = ',',
        ignore_case = true,
        default_value = "outbox,journal"
    )]
    tables: Vec<Table>,
    /// With the table `inbox`, also remove keys without the message id, such as an order's number
    #[arg(long)]
    all_keys: bool,
    /// Move the rows to the archive tables; this frees no space
    #[arg(long)]
    archive: bool,
    /// Rows per transaction, up to 10,000; fewer need less free disk space
    #[arg(long, value_name = "ROWS", default_value_t = 1_000)]
    chunk: u32,
    /// Pause between two transactions
    #[arg(long, value_name = "TIME", default_value = "20ms", value_parser = crate::args::parse_duration)]
    pause: Duration,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Table {
    /// Published events
    Outbox,
    /// The record of when events were published
    Journal,
    /// The keys that recognise duplicates, with finished external calls and ended sagas
    Inbox,
    /// The keys and answers of requests that clients can repeat
    Requests,
    /// Discarded messages, and the notes that `outbox audit` shows
    Discarded,
}

#[derive(Serialize)]
struct Purged<'a> {
    #[serde(skip)]
    args: &'a Args,
    /// The retention of the service, if it keeps some of these rows.
    #[serde(skip)]
    longer: Option<&'a Retention>,
    dry_run: bool,
    rows: Removed,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let outbox = session.one().await?;
        // Only the warning needs it, and the role can be limited to the tables that it purges.
        let stored = outbox.stored_retention().await.ok().flatten();
        let longer = stored.filter(|one| one.keeps_longer_than(&self.retention()));
        let purged = |dry_run, rows| Purged {
            args: &self,
            longer: longer.as_ref(),
            dry_run,
            rows,
        };
        let rows = outbox
            .purge(self.retention(), Mode::DryRun, &mut |_| ())
            .await?;
        let Some(note) = session.confirm(&self.change, &purged(true, rows)).await? else {
            return Ok(Severity::Ok);
        };
        let bar = progress("purge", None);
        let rows = outbox
            .purge(self.retention(), Mode::Apply(note), &mut |rows| {
                bar.inc(rows)
            })
            .await
            .with_context(|| format!("{} row(s) were removed before the error", bar.position()))?;
        drop(bar);
        session.print(&purged(false, rows))
    }

    fn retention(&self) -> Retention {
        let keep = Keep::for_age(self.older_than);
        let mut retention = Retention::new().chunk(self.chunk).pause(self.pause);
        if self.archive {
            retention = retention.archive();
        }
        if !self.all_keys {
            retention = retention.keep_keys_without_message_id();
        }
        self.tables
            .iter()
            .fold(retention, |retention, table| match table {
                Table::Outbox => retention.outbox(keep),
                Table::Journal => retention.journal(keep),
                Table::Inbox => retention.inbox(keep),
                Table::Requests => retention.requests(keep),
                Table::Discarded => retention.dead_letters(keep),
            })
    }
}

impl Table {
    fn counts(self, rows: &Removed) -> Vec<(&'static str, u64)> {
        match self {
            Self::Outbox => vec![("published events", rows.outbox)],
            Self::Journal => vec![("journal entries", rows.journal)],
            Self::Inbox => vec![
                ("inbox keys", rows.inbox),
                ("external calls (no archive)", rows.calls),
                ("ended sagas (no archive)", rows.sagas),
            ],
            Self::Requests => vec![("keys of requests (no archive)", rows.requests)],
            Self::Discarded => vec![
                ("discarded messages", rows.discarded),
                ("notes of operators", rows.notes),
            ],
        }
    }

    fn warning(self) -> Option<&'static str> {
        Some(match self {
            Self::Outbox => {
                "These events can no longer be republished or traced, and their business keys can be used again."
            }
            Self::Journal => return None,
            Self::Inbox => {
                "Duplicates of messages older than that are no longer recognised, and are handled a second time. The keys \
                 of `inbox_of` stay, and so do keys without the message id unless you pass `--all-keys`. The estimate \
                 counts both."
            }
            Self::Requests => {
                "A request older than that is executed a second time if a client repeats it."
            }
            Self::Discarded => "`outbox audit` no longer shows changes older than that.",
        })
    }
}

impl Report for Purged<'_> {
    fn write(&self, text: &mut Text) {
        let Args {
            tables, archive, ..
        } = self.args;
        let age = duration(self.args.older_than);
        let removed = if *archive { "archived" } else { "deleted" };
        let (when, verb, ceiling) = match self.dry_run {
            true => ("Dry run (estimate)", "would be", MAX_COUNT.into()),
            false => ("Done", "were", u64::MAX),
        };
        text.line(format!(
            "{when}: finished rows older than {age} {verb} {removed}."
        ));
        let counts = tables.iter().flat_map(|table| table.counts(&self.rows));
        text.fields(counts.map(|(name, rows)| (name, count(rows, ceiling))));
        if self.dry_run {
            for warning in tables.iter().filter_map(|table| table.warning()) {
                text.verdict(Severity::Warning, warning);
            }
            if let Some(longer) = self.longer {
                text.verdict(
                    Severity::Warning,
                    format!("The service's retention is longer. It keeps {longer}."),
                );
            }
        } else if !archive {
            text.line("The files do not shrink. New rows reuse the space; on PostgreSQL after the next VACUUM.");
        }
    }
}
