use anyhow::Result;
use outbox_runtime::dead_letters::ParkedMessage;
use outbox_runtime::inspect::text::{command, option, quote};
use outbox_runtime::inspect::{
    AggregateHistory, FoundBy, ProblemKind, PublishState, SearchLimit, Trace, TraceProblem,
    TraceStep, TracedSaga,
};
use outbox_runtime::jobs::JobCondition;
use serde::Serialize;
use time::{Date, UtcOffset};

use super::messages::{self, shorten};
use super::sagas::{status, timeouts};
use crate::output::{Report, Severity, Text, or_dash, time};
use crate::services::{MAY_BE_DUPLICATE, ServicesArgs, severity, write_unreachable};
use crate::session::Session;

/// Deeper steps have the same indent, so that the tree fits 80 columns.
const MAX_INDENT: usize = 6;
const MAX_PROBLEMS: usize = 10;
const MAX_CAUSE: usize = 200;
const WHERE_IT_SEARCHES: &str = "\
Pass the databases of all services. Events that retention has removed are not
found. To see the newest events and their ids: outbox events list";

#[derive(clap::Args)]
#[command(after_help = WHERE_IT_SEARCHES)]
pub(crate) struct Args {
    /// A correlation id, a message id, or the id of an order, another aggregate or a saga
    #[arg(value_parser = clap::builder::NonEmptyStringValueParser::new())]
    id: String,
    #[command(flatten)]
    services: ServicesArgs,
}

#[derive(Serialize)]
struct Traced {
    #[serde(flatten)]
    trace: Trace,
    problems: Vec<TraceProblem>,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let trace = self.services.open(session).await?.trace(&self.id).await;
        let problems = trace.problems();
        session.print(&Traced { trace, problems })
    }
}

impl Report for Traced {
    fn write(&self, text: &mut Text) {
        let Self { trace, problems } = self;
        for history in trace.namesakes() {
            text.line(format!(
                "This id is a correlation id, and also names {}.",
                history.title()
            ));
        }
        let histories = shown_histories(trace);
        for history in histories {
            write_history(text, trace, history);
        }
        if !histories.is_empty() {
            text.heading("One process in detail");
        }
        write_origin(text, trace);
        let mut date = None;
        for step in &trace.steps {
            write_step(text, trace, step, &mut date);
        }
        write_sagas(text, trace);
        if !problems.is_empty() {
            text.heading(format!("Stuck: {}", problems.len()));
        } else if trace.is_in_progress() {
            text.heading("Still in progress. If it does not continue: outbox status");
        } else if let Some(verdict) = trace.all_clear() {
            text.heading(verdict);
        }
        for problem in problems.iter().take(MAX_PROBLEMS) {
            text.verdict(Severity::Warning, &problem.summary);
            for line in advice(trace, problem) {
                text.line(format!("  {line}"));
            }
        }
        let others = Vec::from_iter(trace.processes_without_history());
        if !others.is_empty() {
            text.heading("Other processes with this id, the newest first");
        }
        for id in others {
            text.line(format!("  {}", command("trace", &[id], "")));
        }
        if trace.is_truncated {
            let line = "Incomplete: too many messages have this correlation id.";
            text.verdict(Severity::Warning, line);
        }
        for limit in &trace.search_limits {
            text.heading(format!(
                "Not searched in {}",
                trace.shown_name(&limit.service)
            ));
            write_search_limit(text, limit);
        }
        write_unreachable(text, &trace.unreachable);
    }

    fn severity(&self) -> Severity {
        let Self { trace, problems } = self;
        let is_incomplete = trace.steps.is_empty() || trace.is_truncated;
        severity(&trace.unreachable, is_incomplete || !problems.is_empty())
    }
}

pub(super) fn write_search_limit(text: &mut Text, limit: &SearchLimit) {
    text.line(&limit.problem);
    if let Some(sql) = &limit.create_index {
        text.line("An index covers all events, but each commit pays for it:");
        text.line(format!("  {sql}"));
    }
}

/// None if the process has all events of the only aggregate, so that they are not printed twice.
fn shown_histories(trace: &Trace) -> &[AggregateHistory] {
    let is_traced = |event: &TraceStep| trace.steps.iter().any(|step| step.id == event.id);
    match &*trace.histories {
        [only] if !only.may_lack_events && only.events.iter().all(is_traced) => &[],
        all => all,
    }
}

fn write_history(text: &mut Text, trace: &Trace, history: &AggregateHistory) {
    let title = history.title();
    let count = history.events.len();
    text.heading(format!("{title}: {count} event(s), the oldest first"));
    if history.may_lack_events {
        text.line("Retention may have removed earlier events.");
    }
    let mut date = None;
    for event in &history.events {
        write_step(text, trace, event, &mut date);
        if let Some(id) = &event.correlation_id {
            text.line(format!("{:12}{}", "", command("trace", &[id], "")));
        }
    }
}

fn write_origin(text: &mut Text, trace: &Trace) {
    let id = quote(&trace.correlation_id);
    let kind = match trace.found_by {
        Some(FoundBy::MessageId) => "message",
        Some(FoundBy::AggregateId) => "aggregate",
        Some(FoundBy::SagaId) => "saga",
        Some(_) => return,
        None => {
            text.line(format!("No events found with the id {id}."));
            WHERE_IT_SEARCHES.lines().for_each(|line| text.line(line));
            return;
        }
    };
    if trace.found_by != Some(FoundBy::MessageId) {
        text.line(trace.title());
    }
    text.line(format!("Found by {kind} id. Correlation id: {id}"));
    if trace.branch_of.is_some() {
        let whole = command("trace", &[&trace.correlation_id], "");
        text.line(format!(
            "Only its branch is shown. The whole process: {whole}"
        ));
    }
}

/// `date` is that of the previous step.
fn write_step(text: &mut Text, trace: &Trace, step: &TraceStep, date: &mut Option<Date>) {
    let at = step.at.checked_to_offset(UtcOffset::UTC).unwrap_or(step.at);
    if date.replace(at.date()) != Some(at.date()) {
        text.line(format!("{} (UTC)", at.date()));
    }
    let service = step.service.as_deref().map(|name| trace.shown_name(name));
    let mut facts = vec![service.unwrap_or("not found in an outbox").to_owned()];
    facts.extend(step.state.map(|state| match state {
        PublishState::Published => "published".to_owned(),
        PublishState::Scheduled => format!("due {}", or_dash(step.due_at.map(time))),
        _ => "not published".to_owned(),
    }));
    let indent = "  ".repeat(step.depth.min(MAX_INDENT));
    let (hour, minute, second) = at.to_hms();
    text.line(format!(
        "{hour:02}:{minute:02}:{second:02}  {indent}{} ({})",
        step.input,
        facts.join(", ")
    ));
    let mut detail = |line: String| text.line(format!("{:12}{indent}{line}", ""));
    if let Some(ParkedMessage { condition, id, .. }) = &step.parked {
        detail(format!("-> the relay: {condition}, message {id}"));
    }
    for consumer in &step.republished_for {
        detail(format!("republished for {consumer}"));
    }
    for delivery in &step.deliveries {
        let recipient = delivery.recipient();
        let state = delivery.describe(step);
        detail(format!("-> {recipient}: {state}"));
        if delivery.condition == JobCondition::FailedForGood
            && let Some(cause) = delivery
                .parked
                .as_ref()
                .and_then(|it| it.last_cause.as_ref())
        {
            detail(format!("   {}", shorten(cause, MAX_CAUSE)));
        }
        for note in &delivery.notes {
            let action = note.action.as_str();
            detail(format!(
                "   {action} by {}: {}",
                note.operator,
                shorten(&note.reason, MAX_CAUSE)
            ));
        }
        for call in &delivery.calls {
            let id = call.id;
            let name = &call.name;
            let state = call.shown_state();
            detail(format!("   external call {id} {name}: {state}"));
        }
    }
}

fn write_sagas(text: &mut Text, trace: &Trace) {
    if !trace.sagas.is_empty() {
        text.heading("Sagas");
    }
    for TracedSaga {
        service, summary, ..
    } in &trace.sagas
    {
        let saga = &summary.saga;
        let status = status(summary);
        let service = trace.shown_name(service);
        text.line(format!("{saga} {} in {service}: {status}", summary.id));
        if !summary.timeouts.is_empty() {
            text.line(format!("  Timeouts: {}", timeouts(summary)));
        }
        let id = &summary.correlation_id;
        if !id.is_empty() && *id != trace.correlation_id {
            let trace = command("trace", &[id], "");
            text.line(format!("  It began in another process: {trace}"));
        }
    }
}

/// The lines that explain what to do, with their commands.
fn advice(trace: &Trace, problem: &TraceProblem) -> Vec<String> {
    let service = option("--service", &problem.service);
    let step = problem.step.and_then(|index| trace.steps.get(index));
    match &problem.kind {
        ProblemKind::Parked(message) => parked_advice(message, &problem.service),
        ProblemKind::ParkedUnlisted => Vec::from_iter(step.map(|step| {
            let filter = format!("--message-id {} --state dead,retrying,waiting", step.id);
            format!("outbox messages list {filter} {service}")
        })),
        ProblemKind::UnknownCall { id } => vec![
            format!("Find its key, and ask the provider: outbox calls list {service}"),
            format!("Then: outbox calls settle {id} {service} --help"),
        ],
        ProblemKind::NotReceived => {
            let mut advice = vec![
                "Check whether the consumer is down or behind:".to_owned(),
                format!("  outbox status {service} --broker URL"),
                "If it is not:".to_owned(),
            ];
            let repair = trace.repair(problem);
            advice.extend(repair.map(|repair| format!("  {}", repair.command())));
            let delivery = step.zip(problem.delivery);
            let delivery = delivery.and_then(|(step, index)| step.deliveries.get(index));
            if delivery.is_some_and(|delivery| delivery.may_be_duplicate) {
                advice.push(MAY_BE_DUPLICATE.to_owned());
            }
            advice
        }
        ProblemKind::OverdueSaga { saga, id } => vec![command("sagas show", &[saga, id], &service)],
        ProblemKind::SagaAfterDiscard { saga, id, .. } => vec![
            format!("Details: {}", command("sagas show", &[saga, id], &service)),
            format!(
                "If it waits for that event: {}",
                command(
                    "sagas compensate",
                    &[saga, id],
                    &format!("{service} --dry-run")
                )
            ),
        ],
        ProblemKind::InOtherProcess { correlation_id, .. } => {
            vec![command("trace", &[correlation_id], "")]
        }
        ProblemKind::Paused { consumer } => {
            let resume = command(
                "consumers resume",
                &[consumer],
                &format!("{service} --dry-run"),
            );
            vec![format!("See who paused it, and why: {resume}")]
        }
        ProblemKind::LateReaders { .. } => vec![format!(
            "See whether they run: outbox consumers list {service}"
        )],
        ProblemKind::NotPublished => vec![format!(
            "Check the relay and the broker: outbox status {service}"
        )],
        _ => vec![format!("outbox status {service}")],
    }
}

fn parked_advice(message: &ParkedMessage, service: &str) -> Vec<String> {
    let step = message.next_step();
    let mut lines = Vec::new();
    if let Some(cause) = &message.last_cause {
        lines.push(format!("Cause: {}", shorten(cause, MAX_CAUSE)));
    }
    if message.waits_behind.is_none() {
        let service = option("--service", service);
        lines.push(format!(
            "Details: outbox messages show {} {service}",
            message.id
        ));
    }
    lines.extend(messages::advice(step, &message.id.to_string(), service));
    lines.extend((message.next_attempt_at).map(|at| format!("Next attempt: {}", time(at))));
    lines
}
