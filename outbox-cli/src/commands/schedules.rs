use anyhow::Result;
use outbox_runtime::inspect::text::{option, quote};
use outbox_runtime::operations::Mode;
use outbox_runtime::schedules::{Schedule, ScheduleState};
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::database::Database;
use crate::output::{Report, Severity, Text, or_dash, time};
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List schedules with their last and next tick
    List(ListArgs),
    /// Raise a tick now, in addition to the planned ones
    Raise(RaiseArgs),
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

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List(args) => session.print(&session.each(|database| args.list(database)).await?),
            Self::Raise(args) => args.raise(session).await,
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
