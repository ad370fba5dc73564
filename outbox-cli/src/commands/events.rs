mod show;

use std::time::Duration;

use anyhow::Result;
use outbox_runtime::inspect::text::{command, option};
use outbox_runtime::inspect::{
    ActivityPoint, EventCursor, EventFilter, EventPage, EventSummary, NameKind, PublishState,
};
use serde::Serialize;

use super::trace::write_search_limit;
use crate::database::Database;
use crate::output::{Report, Severity, Text, count, duration, or_dash, time};
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List the events of the outbox, newest first
    List(ListArgs),
    /// Show an event with its ids, and its payload on request
    Show(show::Args),
    /// Show estimates of backlog, delay and throughput over time
    Activity {
        /// The time to cover
        #[arg(long, value_name = "AGE", default_value = "1h", value_parser = crate::args::parse_duration)]
        window: Duration,
        /// The number of lines, up to 1,000
        #[arg(long, default_value_t = 12)]
        points: u32,
    },
}

#[derive(clap::Args)]
pub(crate) struct ListArgs {
    /// pending, published, scheduled, parked or discarded. Default: all but scheduled
    #[arg(long, value_parser = parse_state)]
    state: Option<PublishState>,
    /// Only this event type
    #[arg(long, value_name = "TYPE")]
    event_type: Option<String>,
    /// Only aggregates with this id
    #[arg(long, value_name = "ID")]
    aggregate_id: Option<String>,
    /// Only this business process
    #[arg(long, value_name = "ID")]
    correlation_id: Option<String>,
    /// Continue where the previous page ended
    #[arg(long, value_name = "CURSOR")]
    after: Option<EventCursor>,
    /// Maximum number of events of each database, up to 1,000
    #[arg(long, default_value_t = 50)]
    limit: u32,
}

#[derive(Serialize)]
struct Listed<'a> {
    #[serde(skip)]
    service: &'a str,
    #[serde(flatten)]
    page: EventPage,
}

#[derive(Serialize)]
struct Activity {
    points: Vec<ActivityPoint>,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List(args) => {
                let lists = session.each(|one| args.list(one)).await?;
                if lists.reports().all(|(_, list)| list.page.events.is_empty()) {
                    let name = (NameKind::EventType, args.event_type.as_deref());
                    session.warn_if_unknown(&[name]).await;
                }
                session.print(&lists)
            }
            Self::Show(args) => args.run(session).await,
            Self::Activity { window, points } => {
                let activity = session.each(|database| activity(database, window, points));
                session.print(&activity.await?)
            }
        }
    }
}

impl ListArgs {
    async fn list<'a>(&self, database: &'a Database) -> Result<Listed<'a>> {
        let (outbox, filter) = (database.open().await?, self.filter());
        let page = outbox.list_events(&filter, self.after.as_ref(), self.limit);
        Ok(Listed {
            service: &database.name,
            page: page.await?,
        })
    }

    fn filter(&self) -> EventFilter {
        let mut filter = EventFilter::new();
        if let Some(state) = self.state {
            filter = filter.state(state);
        }
        if let Some(name) = &self.event_type {
            filter = filter.event_type(name);
        }
        if let Some(id) = &self.aggregate_id {
            filter = filter.aggregate_id(id);
        }
        if let Some(id) = &self.correlation_id {
            filter = filter.correlation_id(id);
        }
        filter
    }
}

async fn activity(database: &Database, window: Duration, points: u32) -> Result<Activity> {
    let points = database.open().await?.activity(window, points).await?;
    Ok(Activity { points })
}

impl Report for Listed<'_> {
    fn write(&self, text: &mut Text) {
        let EventPage { events, next, .. } = &self.page;
        let is_scheduled = events.iter().any(|event| event.due_at.is_some());
        let row = |event: &EventSummary| {
            let copy = event.republished_for.as_ref().map_or("", |_| " (copy)");
            [
                or_dash(event.position),
                time(event.due_at.unwrap_or(event.occurred_at)),
                event.state.as_str().to_owned(),
                format!("{}{copy}", event.event_type),
                or_dash(event.aggregate_id.as_ref()),
            ]
        };
        let when = if is_scheduled { "due" } else { "occurred" };
        let header = ["log id", when, "state", "event", "aggregate id"];
        text.table(header, events.iter().map(row));
        if let Some(limit) = &self.page.search_limit {
            write_search_limit(text, limit);
        }
        if let Some(next) = next {
            let service = option("--service", self.service);
            text.line(format!("For the next page, pass --after {next} {service}"));
        }
        if let Some(first) = events.first() {
            let id = first.correlation_id.clone();
            let id = id.unwrap_or_else(|| first.message_id.to_string());
            let event = first
                .position
                .map_or_else(|| first.message_id.to_string(), |id| id.to_string());
            text.line(format!(
                "One event: {}",
                command("events show", &[&event], &option("--service", self.service))
            ));
            text.line(format!("Details: {}", command("trace", &[&id], "")));
        }
    }
}

impl Report for Activity {
    fn write(&self, text: &mut Text) {
        let row = |point: &ActivityPoint| {
            [
                time(point.at),
                format!("{:.1}", point.published_per_second),
                count(point.backlog, u64::MAX),
                or_dash(point.delay.map(duration)),
            ]
        };
        let header = ["time", "per second", "backlog", "delay"];
        text.table(header, self.points.iter().map(row));
        text.line("These are estimates. For the present state: outbox status");
    }
}

fn parse_state(text: &str) -> Result<PublishState, &'static str> {
    use PublishState::{Discarded, Parked, Pending, Published, Scheduled};
    let mut states = [Pending, Published, Scheduled, Parked, Discarded].into_iter();
    let state = states.find(|state| state.as_str().eq_ignore_ascii_case(text.trim()));
    state.ok_or("use pending, published, scheduled, parked or discarded")
}
