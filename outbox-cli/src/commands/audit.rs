use anyhow::Result;
use outbox_runtime::dead_letters::{AuditEntry, MAX_COUNT};
use outbox_runtime::inspect::NameKind;
use serde::Serialize;
use time::OffsetDateTime;

use crate::args::parse_time;
use crate::database::Database;
use crate::output::{Report, Severity, Text, count, time};
use crate::session::Session;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// An age such as 7d, a date or a time
    #[arg(long, value_name = "TIME", default_value = "14d", value_parser = parse_time)]
    since: OffsetDateTime,
    /// Only this operator
    #[arg(long, value_name = "NAME")]
    by: Option<String>,
    /// Maximum number of changes of each database
    #[arg(long, default_value_t = 50, value_parser = clap::value_parser!(u32).range(1..i64::from(MAX_COUNT)))]
    limit: u32,
}

#[derive(Serialize)]
struct Audit {
    #[serde(with = "time::serde::rfc3339")]
    since: OffsetDateTime,
    runs: Vec<AuditEntry>,
    has_more: bool,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let audits = session.each(|database| self.read(database)).await?;
        if audits.reports().all(|(_, audit)| audit.runs.is_empty()) {
            session
                .warn_if_unknown(&[(NameKind::Operator, self.by.as_deref())])
                .await;
        }
        session.print(&audits)
    }

    async fn read(&self, database: &Database) -> Result<Audit> {
        let since = self.since;
        let by = self.by.as_deref();
        let limit = self.limit;
        let mut runs = database.open().await?.audit(since, by, limit + 1).await?;
        let has_more = runs.len() > limit as usize;
        runs.truncate(limit as usize);
        Ok(Audit {
            since,
            runs,
            has_more,
        })
    }
}

impl Report for Audit {
    fn write(&self, text: &mut Text) {
        let row = |run: &AuditEntry| {
            [
                time(run.at),
                run.operator.clone(),
                run.action.clone(),
                subject(run),
                run.reason.clone(),
            ]
        };
        text.table(
            ["time", "by", "action", "about", "reason"],
            self.runs.iter().map(row),
        );
        match self.has_more {
            true => text.line("There are more; increase --limit."),
            false => text.line(format!(
                "For changes before {}, pass an earlier --since.",
                time(self.since)
            )),
        }
    }
}

fn subject(run: &AuditEntry) -> String {
    if !run.calls.is_empty() {
        let calls = run.calls.iter();
        let calls = calls.map(|call| {
            format!(
                "call {} {} for {}",
                call.id, call.name, call.idempotency_key
            )
        });
        return Vec::from_iter(calls).join(", ");
    }
    let consumers = match (run.consumers.first(), run.consumers.len()) {
        (None, _) => "-".to_owned(),
        (Some(name), 1) => name.clone(),
        (_, number) => format!("{number} consumers"),
    };
    let events = run
        .event_types
        .first()
        .filter(|_| run.event_types.len() == 1)
        .map_or("messages", String::as_str);
    let aggregates = run
        .aggregates
        .iter()
        .map(|it| format!("; {} {}", it.aggregate_type, it.aggregate_id));
    match (&run.saga_id, run.messages) {
        (Some(id), _) => format!("saga {consumers} {id}"),
        (None, 0) => consumers,
        (None, number) => format!(
            "{} {events} for {consumers}{}",
            count(number, MAX_COUNT.into()),
            super::messages::shorten(&String::from_iter(aggregates), 120)
        ),
    }
}
