mod advice;
mod change;
mod filter;
pub(super) mod final_failures;
mod show;

use anyhow::{Result, ensure};
use outbox_runtime::dead_letters::{
    Cause, Causes, MAX_COUNT, OperatorAction, Page, ParkReason, ParkedFilter, ParkedId,
    ParkedMessage, ParkedState, Refusal,
};
use outbox_runtime::inspect::text::option;
pub(super) use outbox_runtime::inspect::text::shorten;
use outbox_runtime::operations::{MessageRef, Operations};
use serde::Serialize;

pub(super) use self::advice::advice;
use self::filter::FilterArgs;
use crate::database::Database;
use crate::output::{self, Report, Severity, Text, or_dash, time};
use crate::session::Session;

/// The maximum length of an error in a table.
pub(super) const MAX_ERROR: usize = 160;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// Group the dead and retrying messages by their errors, and the final failures of the last 24 hours
    Causes {
        /// Maximum number of causes of each database, up to 10,000
        #[arg(long, default_value_t = 200)]
        limit: u32,
    },
    /// List the dead and retrying messages, oldest first
    List {
        /// Only messages with a higher id
        #[arg(long, value_name = "ID")]
        after: Option<ParkedId>,
        /// Maximum number of messages of each database, up to 1,000
        #[arg(long, default_value_t = 50)]
        limit: u32,
        #[command(flatten)]
        filter: FilterArgs,
    },
    /// Show a message with its errors, and what waits behind it
    Show(show::Args),
    /// Retry messages now; those behind them follow
    Requeue(change::Args),
    /// Give up on messages for good; those behind them continue
    Discard(change::Args),
}

/// A result with the name of its database, for the commands that it suggests.
#[derive(Serialize)]
struct OfService<'a, T> {
    #[serde(skip)]
    service: &'a str,
    #[serde(flatten)]
    result: T,
}

#[derive(Serialize)]
struct CauseList<'a> {
    #[serde(skip)]
    service: &'a str,
    #[serde(skip)]
    limit: u32,
    #[serde(flatten)]
    result: Causes,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::Causes { limit } => {
                session.print(&session.each(|database| causes(database, limit)).await?)
            }
            Self::List {
                after,
                limit,
                filter,
            } => {
                let names = filter.names();
                let filter = filter.build(&[ParkedState::Dead, ParkedState::Retrying]);
                let pages = session
                    .each(|database| list(database, &filter, after, limit))
                    .await?;
                if pages
                    .reports()
                    .all(|(_, page)| page.result.messages.is_empty())
                {
                    session.warn_if_unknown(&names).await;
                }
                session.print(&pages)
            }
            Self::Show(args) => args.run(session).await,
            Self::Requeue(args) => args.run(session, OperatorAction::Requeue).await,
            Self::Discard(args) => args.run(session, OperatorAction::Discard).await,
        }
    }
}

async fn parked_ids(id: MessageRef, outbox: &Operations) -> Result<Vec<ParkedId>> {
    let ids = id.parked_ids(outbox).await?;
    ensure!(
        !ids.is_empty(),
        "{}; see `outbox trace {id}`",
        Refusal::NotFound
    );
    Ok(ids)
}

async fn causes(database: &Database, limit: u32) -> Result<CauseList<'_>> {
    let result = database.open().await?.message_causes(limit).await?;
    Ok(CauseList {
        service: &database.name,
        limit,
        result,
    })
}

async fn list<'a>(
    database: &'a Database,
    filter: &ParkedFilter,
    after: Option<ParkedId>,
    limit: u32,
) -> Result<OfService<'a, Page>> {
    let outbox = database.open().await?;
    let result = outbox.list_messages(filter, after, limit).await?;
    Ok(OfService {
        service: &database.name,
        result,
    })
}

impl Report for CauseList<'_> {
    fn write(&self, text: &mut Text) {
        let failures = &self.result.final_failures;
        if self.result.causes.is_empty() && !failures.is_empty() {
            text.line("No message is dead or retrying.");
        } else {
            self.write_causes(text);
        }
        final_failures::write(failures, self.limit as usize, self.service, text);
    }
}

impl CauseList<'_> {
    fn write_causes(&self, text: &mut Text) {
        let Self {
            service, result, ..
        } = self;
        let row = |cause: &Cause| {
            [
                cause.id.to_string(),
                count(cause.dead),
                count(cause.retrying),
                consumer(cause.consumer.as_deref()),
                shorten(&Vec::from_iter(cause.tenants.clone()).join(", "), 120),
                or_dash(cause.first_at.map(time)),
                or_dash(cause.last_at.map(time)),
                shorten(&cause.example, MAX_ERROR),
            ]
        };
        text.table_with_optional(
            "tenants",
            [
                "cause", "dead", "retrying", "consumer", "tenants", "first", "last", "example",
            ],
            result.causes.iter().map(row),
        );
        if result.has_more {
            text.line("There are more, possibly more frequent ones; increase --limit.");
        }
        if let Some(first) = result.causes.first() {
            let mut filter = format!("--cause {}", first.id);
            let of_service = option("--service", service);
            // Other consumers can have the same cause, and need another repair.
            if let Some(consumer) = first.consumer.as_ref().filter(|name| !name.is_empty()) {
                filter = format!("{filter} {}", option("--consumer", consumer));
            }
            text.line(format!(
                "Example: outbox messages show {} {of_service}",
                first.example_id
            ));
            text.line(format!(
                "All of them: outbox messages list {filter} {of_service}"
            ));
            for line in advice(first.next_step(), &filter, service) {
                text.line(line);
            }
        }
    }
}

impl Report for OfService<'_, Page> {
    fn write(&self, text: &mut Text) {
        let Self { service, result } = self;
        let service = option("--service", service);
        let row = |message: &ParkedMessage| {
            [
                message.id.to_string(),
                message.condition.to_string(),
                consumer(message.consumer.as_deref()),
                shorten(message.tenant.as_deref().unwrap_or_default(), 100),
                shorten(&message.event_type, 60),
                shorten(&or_dash(message.aggregate_id.as_ref()), 100),
                shorten(&or_dash(message.correlation_id.as_ref()), 100),
                or_dash(message.reason.map(ParkReason::as_str)),
                shorten(&or_dash(message.last_cause.as_ref()), MAX_ERROR),
            ]
        };
        text.table_with_optional(
            "tenant",
            [
                "id",
                "state",
                "consumer",
                "tenant",
                "event",
                "aggregate",
                "correlation id",
                "reason",
                "error",
            ],
            result.messages.iter().map(row),
        );
        let queued = result.messages.iter().filter(|one| one.waits_for_rate);
        if let Some(last) = queued.clone().filter_map(|one| one.next_attempt_at).max() {
            text.line(format!(
                "{} of them wait for a rate limit, the last until {}.",
                queued.count(),
                time(last)
            ));
        }
        if let Some(next) = result.next {
            text.line(format!("There are more; pass --after {next} {service}"));
        }
        if let Some(first) = result.messages.first() {
            text.line(format!(
                "Details: outbox messages show {} {service}",
                first.id
            ));
        }
    }
}

pub(super) fn consumer(name: Option<&str>) -> String {
    match name {
        None => "@relay",
        Some("") => "(no handler)",
        Some(name) => name,
    }
    .to_owned()
}

fn count(number: u64) -> String {
    output::count(number, MAX_COUNT.into())
}
