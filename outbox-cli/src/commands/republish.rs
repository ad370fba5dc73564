use anyhow::{Context, Result, anyhow};
use futures_util::future::join_all;
use outbox_runtime::inspect::NameKind;
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::republish::{RepublishRequest, Republished};
use serde::Serialize;
use time::OffsetDateTime;

use crate::args::{ChangeArgs, parse_end_time, parse_time};
use crate::database::Database;
use crate::names::{did_you_mean, warn_if_unknown};
use crate::output::{Report, Severity, Text, or_dash, progress};
use crate::session::Session;

/// The number of log ids that the dry run searches.
const MAX_SEARCHED: u64 = 10_000;
const REBUILD: &str = "To handle them again, such as for a read model, deploy a consumer with a new name and republish for it.";

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The consumer that gets the events; --service is the service that raised them
    consumer: String,
    /// The consumer's group, if it belongs to another service; usually that service's name
    #[arg(long)]
    group: Option<String>,
    /// Only events of this type; can be repeated
    #[arg(long, value_name = "TYPE")]
    event_type: Vec<String>,
    /// Only events of one aggregate: its type
    #[arg(long, value_name = "TYPE", requires = "aggregate_id")]
    aggregate_type: Option<String>,
    /// Only events of one aggregate: its id
    #[arg(long, value_name = "ID", requires = "aggregate_type")]
    aggregate_id: Option<String>,
    /// Only events since this time or age, such as 2026-01-31T08:00:00Z or 2h
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    since: Option<OffsetDateTime>,
    /// Only events before this time or age
    #[arg(long, value_name = "TIME", value_parser = parse_end_time)]
    before: Option<OffsetDateTime>,
    /// The first log id; `outbox reconcile` prints it in the column `position`
    #[arg(long, value_name = "LOG_ID")]
    from: Option<i64>,
    /// The last log id
    #[arg(long, value_name = "LOG_ID")]
    to: Option<i64>,
    /// Include events that were discarded or whose inbox keys were removed; they may be handled twice. Events
    /// whose keys exist are still skipped
    #[arg(long)]
    allow_repeated_effects: bool,
    /// Leave out events that their aggregate has passed: the consumer has already received a later one
    #[arg(long)]
    skip_passed: bool,
    /// Search the whole outbox in the dry run, instead of the newest 10,000 log ids
    #[arg(long)]
    count_all: bool,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct Change<'a> {
    dry_run: bool,
    consumer: &'a str,
    group: Option<&'a str>,
    allow_repeated_effects: bool,
    #[serde(flatten)]
    totals: Republished,
    /// What to do instead, if the consumer may skip events.
    remedy: Option<&'static str>,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let outbox = session.one().await?;
        let mut request = self.request();
        let mut others = Vec::new();
        if self.group.is_some() {
            // The report says if the consumer's database is not among the reachable ones.
            let opened = join_all(session.others.iter().map(Database::open)).await;
            others.extend(opened.into_iter().flatten());
        }
        let bar = progress("Counting", None);
        let planned = outbox
            .republish(&mut request, &others, Mode::DryRun, &mut |_| ())
            .await
            .map_err(with_remedy)?;
        drop(bar);
        let outboxes = [std::slice::from_ref(&outbox), others.as_slice()].concat();
        let names = self.names(planned);
        warn_if_unknown(&outboxes, &names).await;
        let dry_run = self.report(true, planned);
        let Some(note) = session.confirm(&self.change, &dry_run).await? else {
            return Ok(dry_run.severity());
        };
        let bar = progress(
            "Republishing",
            (planned.unsearched == 0).then_some(planned.events),
        );
        let mut so_far = Republished::default();
        let mut show = |totals: Republished| {
            so_far = totals;
            bar.set_position(totals.events);
        };
        let totals = outbox
            .republish(&mut request, &others, Mode::Apply(note), &mut show)
            .await;
        let totals = totals.with_context(|| stopped(so_far))?;
        drop(bar);
        session.print(&self.report(false, totals))
    }

    /// The names that can be checked. One misspelt event type among several does not empty the result.
    fn names(&self, planned: Republished) -> Vec<(NameKind, Option<&str>)> {
        let is_checkable = self.group.is_some() && !planned.inbox_unknown;
        let aggregate = self.aggregate_type.as_deref();
        let mut names = vec![
            (
                NameKind::Consumer,
                is_checkable.then_some(self.consumer.as_str()),
            ),
            (
                NameKind::AggregateType,
                aggregate.filter(|_| planned.events == 0),
            ),
        ];
        if planned.events == 0 || self.event_type.len() > 1 {
            names.extend(
                self.event_type
                    .iter()
                    .map(|name| (NameKind::EventType, Some(name.as_str()))),
            );
        }
        names
    }

    fn request(&self) -> RepublishRequest {
        let mut request = RepublishRequest::new(&self.consumer);
        request.group = self.group.clone();
        request.event_types = (!self.event_type.is_empty()).then(|| self.event_type.clone());
        request.aggregate = self.aggregate_type.clone().zip(self.aggregate_id.clone());
        (request.since, request.before) = (self.since, self.before);
        request.positions = self.from.unwrap_or(i64::MIN)..=self.to.unwrap_or(i64::MAX);
        request.allow_repeated_effects = self.allow_repeated_effects;
        request.skip_passed = self.skip_passed;
        if !self.count_all {
            request.dry_run_limit = MAX_SEARCHED;
        }
        request
    }

    fn report(&self, dry_run: bool, totals: Republished) -> Change<'_> {
        let may_skip = totals.duplicates > 0 || (totals.inbox_unknown && totals.events > 0);
        Change {
            dry_run,
            consumer: &self.consumer,
            group: self.group.as_deref(),
            allow_repeated_effects: self.allow_repeated_effects,
            totals,
            remedy: may_skip.then_some(REBUILD),
        }
    }
}

fn with_remedy(error: OperationError) -> anyhow::Error {
    match error {
        OperationError::UnknownConsumer {
            consumer, known, ..
        } => anyhow!(
            "the service has no consumer `{consumer}` (known: {}); if it belongs to another service, pass `--group`{}",
            or_dash((!known.is_empty()).then(|| known.join(", "))),
            did_you_mean(&consumer, known.iter().map(String::as_str))
        ),
        error => error.into(),
    }
}

fn stopped(totals: Republished) -> String {
    match totals.position {
        Some(last) => format!(
            "stopped after {} event(s) (continue with `--from {}`)",
            totals.events,
            last.saturating_add(1)
        ),
        None => "can't republish".to_owned(),
    }
}

fn write_duplicates(text: &mut Text, totals: Republished) {
    let Republished {
        events, duplicates, ..
    } = totals;
    let skips = "the consumer has handled them, and skips them unless its key has changed";
    if duplicates > 0 && duplicates == events {
        text.verdict(
            Severity::Warning,
            format!("All of them are duplicates: {skips}."),
        );
    } else if duplicates > 0 {
        text.line(format!("{duplicates} of them are duplicates: {skips}."));
    } else if totals.inbox_unknown && events > 0 {
        text.line("The consumer skips those that it has handled. To count them, add its database with --database.");
    }
}

fn write_passed(text: &mut Text, totals: Republished) {
    let Republished {
        passed,
        skipped,
        inbox_unknown,
        waits_for_gap,
        ..
    } = totals;
    let verb = if inbox_unknown { "may have" } else { "has" };
    let reason = format!("the consumer {verb} received later events of their aggregates");
    if waits_for_gap {
        text.line(match skipped {
            0 => format!("{passed} event(s) are older than messages that the consumer has. It waits for gaps in its streams, so it needs them."),
            _ => "The consumer waits for gaps in its streams, which stay blocked without the skipped events.".to_owned(),
        });
    } else if passed > 0 {
        let unless = if inbox_unknown {
            ", but blocks a consumer with `gap = wait`"
        } else {
            ""
        };
        text.verdict(
            Severity::Warning,
            format!(
                "{passed} event(s) arrive out of order: {reason}. --skip-passed leaves them out{unless}."
            ),
        );
    }
    if skipped > 0 {
        let rest = "`outbox reconcile` still lists them as missing";
        text.verdict(
            Severity::Warning,
            format!("{skipped} skipped: {reason}. {rest}."),
        );
    }
    if inbox_unknown && passed + skipped > 0 {
        text.line("Without the consumer's database, each event counts that has a later one. Add it with --database.");
    }
}

impl Report for Change<'_> {
    fn write(&self, text: &mut Text) {
        let Republished {
            events,
            refused,
            unsearched,
            ..
        } = self.totals;
        let verb = match (self.dry_run, unsearched) {
            (false, _) => "Done: republished",
            (true, 0) => "Dry run: would republish",
            (true, _) => "Dry run: would republish at least",
        };
        text.line(format!("{verb} {events} event(s) for {}.", self.consumer));
        if unsearched > 0 {
            text.verdict(Severity::Warning, format!("{unsearched} older positions were not counted, but the real run includes them; pass --count-all."));
        }
        if refused > 0 {
            text.verdict(Severity::Warning, format!("{refused} refused: they were discarded or may have been handled; see --allow-repeated-effects."));
        }
        write_duplicates(text, self.totals);
        if let Some(remedy) = self.remedy {
            text.line(remedy);
        }
        write_passed(text, self.totals);
        if !self.dry_run {
            return text.line("Check that they arrive, with a time before the first one: outbox reconcile --since TIME");
        }
        if self.allow_repeated_effects {
            text.line("--allow-repeated-effects: only events whose inbox keys were removed are handled a second time.");
        }
        if let Some(group) = self.group.filter(|_| self.totals.inbox_unknown) {
            text.line(format!("The names are not checked: if the group {group} has no such consumer, nobody handles the events."));
        }
    }

    fn severity(&self) -> Severity {
        match self.totals.refused {
            0 => Severity::Ok,
            _ => Severity::Warning,
        }
    }
}
