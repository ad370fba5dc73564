use std::collections::BTreeMap;

use anyhow::{Result, ensure};
use outbox_runtime::inspect::text::option;
use outbox_runtime::inspect::{ConsumerTotals, EventTotals, MissingEvent, Reconciliation, Repair};
use time::OffsetDateTime;

use crate::args::{parse_end_time, parse_time};
use crate::output::{Report, Severity, Text, or_dash, progress, time};
use crate::services::{MAY_BE_DUPLICATE, ServicesArgs, severity, write_unreachable};
use crate::session::Session;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Only events since this time or age, such as 2026-01-31T08:00:00Z or 2h
    #[arg(long, value_name = "TIME", default_value = "24h", value_parser = parse_time)]
    since: OffsetDateTime,
    /// Only events before this time or age
    #[arg(long, value_name = "TIME", value_parser = parse_end_time)]
    before: Option<OffsetDateTime>,
    #[command(flatten)]
    services: ServicesArgs,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        ensure!(
            self.before.is_none_or(|before| self.since < before),
            "`--before` must be later than `--since`, which is {}",
            time(self.since)
        );
        let services = self.services.open(session).await?;
        let bar = progress("Reconciling", Some(0));
        let show = move |searched, total| {
            bar.set_length(total);
            bar.set_position(searched);
        };
        let report = services.reconcile(self.since, self.before, show).await?;
        let mut names = Names::default();
        for database in session.databases()? {
            names
                .0
                .insert(database.name.clone(), database.shown_name().await);
        }
        session.print(&Reconciled { report, names })
    }
}

#[derive(serde::Serialize)]
struct Reconciled {
    #[serde(flatten)]
    report: Reconciliation,
    #[serde(skip)]
    names: Names,
}

/// The names of the services for people.
#[derive(Default)]
struct Names(BTreeMap<String, String>);

impl Names {
    fn of<'a>(&'a self, service: &'a str) -> &'a str {
        self.0.get(service).map_or(service, String::as_str)
    }
}

impl Report for Reconciled {
    fn write(&self, text: &mut Text) {
        self.report
            .events
            .iter()
            .for_each(|events| write_totals(text, &self.names, events));
        for events in &self.report.events {
            for consumer in &events.consumers {
                write_missing(text, &self.names, events, consumer);
            }
        }
        for repair in self.report.repairs() {
            write_repair(text, &self.names, &self.report, &repair);
        }
        if self.report.events.is_empty() {
            text.line("The outboxes have no events in this time range; try an earlier --since.");
        } else if self.severity() == Severity::Ok {
            text.heading("No event is known to be missing in these databases.");
        }
        write_unreachable(text, &self.report.unreachable);
    }

    fn severity(&self) -> Severity {
        let has_gaps = |events: &EventTotals| {
            events.late > 0 || events.consumers.iter().any(|one| one.missing > 0)
        };
        severity(
            &self.report.unreachable,
            self.report.events.iter().any(has_gaps),
        )
    }
}

fn write_totals(text: &mut Text, names: &Names, events: &EventTotals) {
    let (service, late) = (&events.service, events.late);
    text.heading(format!(
        "{} from {}: {} committed, {} published",
        events.event_type,
        names.of(service),
        events.committed,
        events.published
    ));
    if late > 0 {
        let line = format!(
            "{late} not published in time: outbox status {}",
            option("--service", service)
        );
        text.verdict(Severity::Warning, line);
    }
    if events.consumers.is_empty() {
        return text.line("No consumer in these databases has received them.");
    }
    let row = |one: &ConsumerTotals| {
        [
            names.of(&one.service).to_owned(),
            one.consumer.clone(),
            one.handled.to_string(),
            one.parked.to_string(),
            one.discarded.to_string(),
            one.in_flight.to_string(),
            one.missing.to_string(),
        ]
    };
    text.table(
        [
            "service",
            "consumer",
            "handled",
            "parked",
            "discarded",
            "in flight",
            "missing",
        ],
        events.consumers.iter().map(row),
    );
    for one in &events.consumers {
        let parked = format!(
            "parked; see outbox messages causes {}",
            option("--service", &one.service)
        );
        let notes = [
            (one.parked, parked.as_str()),
            (
                one.registered_later,
                "not received, from before the consumer was added",
            ),
            (
                one.key_removed,
                "unknown, because retention has removed inbox keys",
            ),
        ];
        for (number, note) in notes.into_iter().filter(|&(number, _)| number > 0) {
            text.line(format!("{}: {number} {note}", one.consumer));
        }
    }
}

fn write_missing(text: &mut Text, names: &Names, events: &EventTotals, totals: &ConsumerTotals) {
    if totals.missing == 0 {
        return;
    }
    let (service, consumer) = (names.of(&totals.service), &totals.consumer);
    text.heading(format!(
        "Missing at {consumer} in {service}: {} {}, beginning with",
        totals.missing, events.event_type
    ));
    let row = |event: &MissingEvent| {
        [
            event.position.to_string(),
            time(event.occurred_at),
            event.message_id.to_string(),
            or_dash(event.correlation_id.as_ref()),
        ]
    };
    text.table(
        ["position", "occurred", "message id", "correlation id"],
        totals.first_missing.iter().map(row),
    );
    if totals.may_be_duplicate {
        text.line(MAY_BE_DUPLICATE);
    }
}

fn write_repair(text: &mut Text, names: &Names, report: &Reconciliation, repair: &Repair) {
    let Repair {
        producer,
        service,
        consumer,
        event_types,
        ..
    } = repair;
    text.heading(format!(
        "Repair of {consumer} in {}, with events from {}",
        names.of(service),
        names.of(producer)
    ));
    text.line(format!(
        "Is the consumer down or behind? outbox status {} --broker URL",
        option("--service", service)
    ));
    text.line(format!("If not: {}", repair.command()));
    // The range of one type begins after its handler was added, but that of another one can begin earlier.
    let selected = report
        .events
        .iter()
        .filter(|events| events.service == *producer && event_types.contains(&events.event_type));
    let mut totals = selected.flat_map(|events| &events.consumers);
    if event_types.len() > 1
        && totals.any(|one| {
            one.service == *service && one.consumer == *consumer && one.registered_later > 0
        })
    {
        text.line("The range can include events from before their handler was added. They are handled too.");
    }
}
