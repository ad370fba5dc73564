use anyhow::Result;
use outbox_runtime::inspect::text::{option, quote};
use outbox_runtime::operations::Mode;
use outbox_runtime::schedules::{Schedule, ScheduleState};
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::database::Database;
use crate::output::{Report, Severity, Text, or_dash, time};
use crate::session::Session;

/// Maximum number of ended schedules in a text.
const MAX_SHOWN: usize = 20;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List schedules with their last and next tick
    List(ListArgs),
    /// Raise a tick now, in addition to the planned ones
    Raise(RaiseArgs),
    /// Delete a schedule, or all schedules of a tenant
    End(EndArgs),
}

#[derive(clap::Args)]
pub(crate) struct ListArgs {
    /// Begin with this name, or with the first one after it
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    from: Option<String>,
    /// Maximum number of schedules of each database, up to 999
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..1_000))]
    limit: u32,
}

#[derive(clap::Args)]
pub(crate) struct RaiseArgs {
    /// The name from `outbox schedules list`
    name: String,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(clap::Args)]
pub(crate) struct EndArgs {
    /// The name from `outbox schedules list`
    #[arg(required_unless_present = "tenant", conflicts_with = "tenant")]
    name: Option<String>,
    /// All schedules of this tenant; case-sensitive
    #[arg(long, value_name = "NAME")]
    tenant: Option<String>,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct List {
    #[serde(skip)]
    service: String,
    schedules: Vec<Schedule>,
    /// The name for `--from`.
    next: Option<String>,
}

#[derive(Serialize)]
struct Raised {
    dry_run: bool,
    #[serde(flatten)]
    schedule: Schedule,
}

#[derive(Serialize)]
struct Ended {
    dry_run: bool,
    names: Vec<String>,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List(args) => session.print(&session.each(|database| args.list(database)).await?),
            Self::Raise(args) => args.raise(session).await,
            Self::End(args) => args.end(session).await,
        }
    }
}

impl ListArgs {
    async fn list(&self, database: &Database) -> Result<List> {
        let (outbox, from) = (
            database.open().await?,
            self.from.as_deref().unwrap_or_default(),
        );
        let mut schedules = outbox.list_schedules(from, self.limit + 1).await?;
        let next = (schedules.len() > self.limit as usize)
            .then(|| schedules.pop())
            .flatten();
        Ok(List {
            service: database.name.clone(),
            schedules,
            next: next.map(|next| next.name),
        })
    }
}

impl RaiseArgs {
    async fn raise(&self, session: &Session) -> Result<Severity> {
        let outbox = &session.one().await?;
        let raise = |mode: Mode| async move {
            let dry_run = mode == Mode::DryRun;
            let schedule = outbox.raise_schedule(&self.name, mode).await?;
            Ok(Raised { dry_run, schedule })
        };
        session.change(&self.change, raise).await
    }
}

impl EndArgs {
    async fn end(&self, session: &Session) -> Result<Severity> {
        let outbox = &session.one().await?;
        let name = self.name.as_deref().unwrap_or_default();
        let end = |mode: Mode| async move {
            let dry_run = mode == Mode::DryRun;
            let names = match &self.tenant {
                Some(tenant) => outbox.end_tenant_schedules(tenant, mode).await?,
                None => vec![outbox.end_schedule(name, mode).await?.name],
            };
            Ok(Ended { dry_run, names })
        };
        session.change(&self.change, end).await
    }
}

impl Report for List {
    fn write(&self, text: &mut Text) {
        let row = |schedule: &Schedule| {
            [
                schedule.name.clone(),
                format!("{} {}", schedule.expression, schedule.time_zone),
                schedule.state.as_str().to_owned(),
                or_dash(schedule.last_at.map(time)),
                time(schedule.next_at),
            ]
        };
        text.table(
            ["name", "cron", "state", "last tick", "next tick"],
            self.schedules.iter().map(row),
        );
        for Schedule { name, problem, .. } in &self.schedules {
            if let Some(problem) = problem {
                text.verdict(Severity::Warning, format!("{name}: {problem}"));
            }
        }
        if self
            .schedules
            .iter()
            .any(|one| one.state == ScheduleState::Overdue)
        {
            let remedy =
                "A tick is overdue. Start an app with the feature `recurring`, or read its health.";
            text.verdict(Severity::Warning, remedy);
        }
        if let Some(next) = &self.next {
            let service = option("--service", &self.service);
            text.line(format!(
                "There are more; pass --from {} {service}",
                quote(next)
            ));
        }
    }
}

impl Report for Raised {
    fn write(&self, text: &mut Text) {
        let (when, schedule) = (
            if self.dry_run { "Dry run" } else { "Done" },
            &self.schedule,
        );
        text.line(format!(
            "{when}: {} raises {} with the time {}. Its next planned tick stays at {}.",
            schedule.name,
            schedule.event_type,
            or_dash(schedule.last_at.map(time)),
            time(schedule.next_at)
        ));
    }
}

impl Report for Ended {
    fn write(&self, text: &mut Text) {
        let count = self.names.len();
        text.line(match self.dry_run {
            true => {
                format!("Dry run: {count} schedule(s) would end. Due ticks would not be raised.")
            }
            false => format!("Done: {count} schedule(s) ended."),
        });
        for name in self.names.iter().take(MAX_SHOWN) {
            text.line(format!("  {name}"));
        }
        if count > MAX_SHOWN {
            text.line(format!("  and {} more", count - MAX_SHOWN));
        }
    }
}
