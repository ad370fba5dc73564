use std::collections::BTreeSet;

use anyhow::Result;
use outbox_runtime::dead_letters::{ParkedMessage, ParkedState};
use outbox_runtime::inspect::{
    DeliveryState, EventDelivery, PublishState, Trace, TraceStep, TracedSaga,
};

use super::messages::shorten;
use super::sagas::{status, timeouts};
use crate::output::{Report, Severity, Text, duration, or_dash, time};
use crate::services::{
    MAY_BE_DUPLICATE, ServicesArgs, quote, republish_command, severity, write_unreachable,
};
use crate::session::Session;

const MAX_INDENT: usize = 12;
const MAX_PROBLEMS: usize = 10;
const MAX_CAUSE: usize = 200;
const FINDING_THE_ID: &str = "\
If you only know the id of an order or another aggregate, try that: many services use it as the correlation id.
Otherwise, these commands show the correlation id:
  outbox messages list --aggregate-id ID    if one of its messages failed
  outbox sagas list                         if it has a running saga
Pass the databases of all services. Events that retention has removed are not shown.";

#[derive(clap::Args)]
#[command(after_help = FINDING_THE_ID)]
pub(crate) struct Args {
    /// The id that all messages of the business process share, often the order's id
    #[arg(value_parser = clap::builder::NonEmptyStringValueParser::new())]
    correlation_id: String,
    #[command(flatten)]
    services: ServicesArgs,
}

/// What is stuck, and the lines that explain what to do.
type Problem = (String, Vec<String>);

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let services = self.services.open(session).await?;
        session.print(&services.trace(&self.correlation_id).await)
    }
}

impl Report for Trace {
    fn write(&self, text: &mut Text) {
        if self.steps.is_empty() {
            text.line(format!(
                "No events found with the correlation id {}.",
                self.correlation_id
            ));
            if self.sagas.is_empty() {
                FINDING_THE_ID.lines().for_each(|line| text.line(line));
            }
        }
        self.steps.iter().for_each(|step| write_step(text, step));
        write_sagas(text, self);
        let problems = problems(self);
        if !problems.is_empty() {
            text.heading(format!("Stuck: {}", problems.len()));
        } else if self.steps.iter().any(is_in_progress) {
            text.heading("Still in progress. If it does not continue: outbox status");
        } else if self.severity() == Severity::Ok {
            text.heading("Nothing is stuck in these databases.");
        }
        for (problem, advice) in problems.iter().take(MAX_PROBLEMS) {
            text.verdict(Severity::Warning, problem);
            for line in advice {
                text.line(format!("  {line}"));
            }
        }
        if self.is_truncated {
            let line = "Incomplete: too many messages have this correlation id.";
            text.verdict(Severity::Warning, line);
        }
        write_unreachable(text, &self.unreachable);
    }

    fn severity(&self) -> Severity {
        let is_incomplete = self.steps.is_empty() || self.is_truncated;
        severity(
            &self.unreachable,
            is_incomplete || !problems(self).is_empty(),
        )
    }
}

fn is_in_progress(step: &TraceStep) -> bool {
    let is_in_flight = |delivery: &EventDelivery| delivery.state == DeliveryState::InFlight;
    step.state == Some(PublishState::Pending) || step.deliveries.iter().any(is_in_flight)
}

fn write_step(text: &mut Text, step: &TraceStep) {
    let indent = "  ".repeat(step.depth.min(MAX_INDENT));
    let mut facts = vec![
        step.service
            .clone()
            .unwrap_or_else(|| "not found in an outbox".to_owned()),
    ];
    facts.extend(step.state.map(|state| match state {
        PublishState::Published => "published".to_owned(),
        PublishState::Scheduled => format!("scheduled for {}", or_dash(step.due_at.map(time))),
        _ => "not published".to_owned(),
    }));
    facts.extend(step.parked.as_ref().map(parked_state));
    facts.extend(
        step.republished_for
            .iter()
            .map(|consumer| format!("republished for {consumer}")),
    );
    let at = time(step.at);
    text.line(format!(
        "{at}  {indent}{} ({})",
        step.input,
        facts.join(", ")
    ));
    let margin = " ".repeat(at.len() + 4) + &indent;
    for delivery in &step.deliveries {
        let state = delivery_state(step, delivery);
        text.line(format!("{margin}-> {}: {state}", recipient(delivery)));
        for call in &delivery.calls {
            text.line(format!(
                "{margin}   external call {} {}: {}",
                call.id, call.name, call.state
            ));
        }
    }
}

fn write_sagas(text: &mut Text, trace: &Trace) {
    if trace.sagas.is_empty() {
        return;
    }
    let row = |TracedSaga {
                   service, summary, ..
               }: &TracedSaga| {
        [
            service.clone(),
            summary.saga.clone(),
            summary.id.clone(),
            status(summary),
            timeouts(summary),
        ]
    };
    text.heading("Sagas");
    text.table(
        ["service", "saga", "id", "status", "timeouts"],
        trace.sagas.iter().map(row),
    );
    for TracedSaga { summary, .. } in &trace.sagas {
        let id = &summary.correlation_id;
        if !id.is_empty() && *id != trace.correlation_id {
            text.line(format!(
                "{} has another correlation id: outbox trace {}",
                summary.saga,
                quote(id)
            ));
        }
    }
}

fn recipient(delivery: &EventDelivery) -> String {
    match delivery.consumer.as_str() {
        "" => format!("{} (no handler)", delivery.service),
        consumer => format!("{consumer} in {}", delivery.service),
    }
}

fn parked_state(message: &ParkedMessage) -> String {
    format!("{}, message {}", message.state.as_str(), message.id)
}

fn delivery_state(step: &TraceStep, delivery: &EventDelivery) -> String {
    let state = match (delivery.state, &delivery.parked) {
        (DeliveryState::Handled, _) => {
            // The clocks of two databases can differ.
            let delay = delivery.at.and_then(|at| (at - step.at).try_into().ok());
            return format!("handled after {}", duration(delay.unwrap_or_default()));
        }
        (_, Some(message)) => return parked_state(message),
        (DeliveryState::Parked, _) => "parked",
        (DeliveryState::Discarded, _) => "discarded",
        (DeliveryState::Duplicate, _) => "duplicate of a handled message",
        (DeliveryState::InFlight, _) => "not yet received",
        (DeliveryState::RegisteredLater, _) => "not received; the consumer was added later",
        (DeliveryState::KeyRemoved, _) => "unknown; retention has removed inbox keys",
        _ => "missing",
    };
    state.to_owned()
}

fn problems(trace: &Trace) -> Vec<Problem> {
    let mut problems = Vec::new();
    for step in &trace.steps {
        let service = step.service.as_deref().unwrap_or_default();
        if let Some(message) = &step.parked {
            let subject = format!("{} at the relay of {service}", step.input);
            problems.extend(parked_problem(&subject, service, message));
        } else if step.is_late {
            problems.push((
                format!(
                    "{} is not published. Check the relay and the broker:",
                    step.input
                ),
                vec![format!("outbox status --service {service}")],
            ));
        }
        let deliveries = step.deliveries.iter();
        problems.extend(deliveries.filter_map(|delivery| delivery_problem(trace, step, delivery)));
    }
    for saga in trace.sagas.iter().filter(|saga| saga.summary.is_overdue) {
        let name = format!("{} {}", quote(&saga.summary.saga), quote(&saga.summary.id));
        let command = format!("outbox sagas show {name} --service {}", saga.service);
        problems.push((format!("The saga {name} is overdue."), vec![command]));
    }
    problems
}

fn delivery_problem(trace: &Trace, step: &TraceStep, delivery: &EventDelivery) -> Option<Problem> {
    let subject = format!("{} at {}", step.input, recipient(delivery));
    let service = &delivery.service;
    if let Some(call) = delivery.calls.iter().find(|call| call.state == "unknown") {
        let advice = vec![
            format!("Find its key, and ask the provider: outbox calls list --service {service}"),
            format!(
                "Then: outbox calls settle {} --service {service} --help",
                call.id
            ),
        ];
        return Some((
            format!("{subject}: the result of {} is unknown", call.name),
            advice,
        ));
    }
    match (&delivery.parked, delivery.state) {
        (Some(message), _) => parked_problem(&subject, service, message),
        (None, DeliveryState::Parked) => Some((
            format!("{subject}: parked"),
            vec![format!(
                "outbox messages list --message-id {} --state dead,retrying,waiting --service {service}",
                step.id
            )],
        )),
        (None, DeliveryState::Missing) => {
            let producer = step.service.as_ref()?;
            let selection = missing_events(trace, producer, delivery)?;
            let command = republish_command(producer, service, &delivery.group, &delivery.consumer);
            let mut advice = vec![
                format!(
                    "Is the consumer down or behind? outbox status --service {service} --broker URL"
                ),
                format!("If not: {command} {selection} --dry-run"),
            ];
            advice.extend(
                delivery
                    .may_be_duplicate
                    .then(|| MAY_BE_DUPLICATE.to_owned()),
            );
            Some((format!("{subject}: published, but not received"), advice))
        }
        _ => None,
    }
}

/// The arguments that select the events of a producer that a consumer lacks. One run for all keeps their order.
fn missing_events(trace: &Trace, producer: &str, at: &EventDelivery) -> Option<String> {
    let is_missing = |one: &EventDelivery| {
        one.state == DeliveryState::Missing
            && one.service == at.service
            && one.consumer == at.consumer
    };
    let steps = trace.steps.iter().filter(|step| {
        step.service.as_deref() == Some(producer) && step.deliveries.iter().any(is_missing)
    });
    let positions = steps.clone().filter_map(|step| step.position);
    let (first, last) = (positions.clone().min()?, positions.max()?);
    let types = steps
        .filter(|_| first < last)
        .map(|step| format!("--event-type {} ", quote(&step.input.to_string())));
    let types: String = BTreeSet::from_iter(types).into_iter().collect();
    Some(format!("{types}--from {first} --to {last}"))
}

fn parked_problem(subject: &str, service: &str, message: &ParkedMessage) -> Option<Problem> {
    let (id, mut advice) = (message.id, Vec::new());
    if let Some(cause) = &message.last_cause {
        advice.push(format!("Cause: {}", shorten(cause, MAX_CAUSE)));
    }
    let first = message.waits_behind.unwrap_or(id);
    advice.push(format!(
        "Details: outbox messages show {first} --service {service}"
    ));
    advice.push(match message.state {
        ParkedState::Discarded => return None,
        ParkedState::Dead => {
            format!("After the fix: outbox messages requeue {id} --service {service} --reason TEXT")
        }
        _ if first != id => format!("It waits behind message {first}."),
        _ if message.waits_for_program => format!(
            "It waits for a program that handles {} v{}.",
            message.event_type, message.schema_version
        ),
        ParkedState::Waiting if message.last_cause.is_some() => {
            "It was requeued after this error, and is tried next. Run this command again."
                .to_owned()
        }
        _ => format!(
            "Next attempt: {}",
            or_dash(message.next_attempt_at.map(time))
        ),
    });
    Some((format!("{subject}: {}", parked_state(message)), advice))
}
