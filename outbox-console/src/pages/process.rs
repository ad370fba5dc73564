use maud::{Html, html};
use outbox_runtime::dead_letters::ParkedId;
use outbox_runtime::inspect::{FoundBy, ProblemKind, Services, Trace, TraceProblem};
use outbox_runtime::jobs::JobCondition;

use super::{message, sagas};
use crate::failure::{Failure, Result};
use crate::html::flow::flow;
use crate::html::history::history;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, card, notice, with_code};
use crate::html::values::{message_link, process, short, time};
use crate::link::Page;
use crate::request::Request;
use crate::service::in_time;

const MAX_PROBLEMS: usize = 10;
const REFRESH_SECONDS: u32 = 2;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let id = request.params.get("id").filter(|id| !id.trim().is_empty());
    let id = id.ok_or_else(|| Failure::invalid("type an id into the search field"))?;
    let mut services = Services::new();
    for (name, outbox) in request.each(|outbox| async { Ok(outbox) }).await? {
        match outbox {
            Ok(outbox) => services.add(name, outbox),
            Err(failure) => services.add_unreachable(name, failure.message),
        }
    }
    let trace = in_time(async { Ok(services.trace(id).await) }).await?;
    let problems = trace.problems();
    let is_moving = problems.is_empty() && trace.is_in_progress();
    let namesakes = namesakes(request, &trace, id).await?;
    let choices = [("", is_moving), ("on", true), ("off", false)];
    let (_, refreshes) = request.params.choice("refresh", choices)?;
    let sagas = (trace.sagas.iter()).map(|saga| (saga.service.as_str(), &saga.summary));
    let others = Vec::from_iter(trace.processes_without_history());
    let body = html! {
        @for service in &trace.unreachable {
            (notice(Tone::Bad, html! { strong { "Incomplete without " (service.service) ": " } (with_code(&service.error)) }))
        }
        @if !namesakes.is_empty() {
            (notice(Tone::Warn, html! {
                strong { @if trace.steps.is_empty() { "This id names:" } @else { "This id also names:" } }
                ul { @for link in &namesakes { li { (link) } } }
            }))
        }
        @if trace.branch_of.is_some() {
            (notice(Tone::Plain, html! { "Only the branch of this aggregate is shown. The whole process: " (process(&trace.correlation_id)) }))
        }
        @if trace.is_truncated { (notice(Tone::Warn, "Incomplete: too many messages belong to this id.")) }
        @for problem in problems.iter().take(MAX_PROBLEMS) { (show_problem(request, &trace, problem)) }
        @if problems.len() > MAX_PROBLEMS { p { "There are " (problems.len()) " problems. The picture marks all of this process." } }
        @if problems.is_empty() && (namesakes.is_empty() || !trace.steps.is_empty()) { (verdict(&trace)) }
        @for limit in &trace.search_limits { (parts::search_limit(request, limit)) }
        @if let Some(first) = trace.steps.iter().map(|step| step.at).min() {
            section.card { p.muted { (found_by(&trace)) "It began at " (time(first)) ". Correlation id: " (process(&trace.correlation_id)) } (flow(request, &trace, &problems)) }
        }
        @if !trace.sagas.is_empty() { (card("Sagas", sagas::summaries(sagas))) }
        @for one in &trace.histories { (history(request, &trace, one)) }
        @if !others.is_empty() {
            (card("Other processes of this aggregate", html! { ul { @for id in &others { li { (process(id)) } } } }))
        }
    };
    Ok(View {
        refresh: refreshes.then(|| (REFRESH_SECONDS, request.link())),
        tools: parts::refresh_switch(request, refreshes),
        ..View::new(short(&trace.title()), body)
    })
}

/// Links to the other things with this id: aggregates beside a business process, and parked messages.
async fn namesakes(request: &Request, trace: &Trace, id: &str) -> Result<Vec<Html>> {
    let mut links = Vec::new();
    for history in trace.namesakes() {
        let newest = history
            .events
            .last()
            .and_then(|it| it.correlation_id.as_ref());
        let link = Page::Process.link().with_some("id", newest);
        links.push(html! { a href=(link) { (short(&history.title())) } });
    }
    if let Ok(id) = id.trim().parse::<ParkedId>() {
        let found = request.each(|outbox| async move { Ok(outbox.show_message(id).await?) });
        // The trace reports a database that fails.
        for (service, details) in found.await? {
            if let Ok(Some(details)) = details {
                links.push(html! {
                    a href=(message_link(service, id)) { "message " (id) " of " (request.shown_name(service)) }
                    ", " (short(&details.message.event_type))
                });
            }
        }
    }
    Ok(links)
}

const fn found_by(trace: &Trace) -> &'static str {
    match trace.found_by {
        Some(FoundBy::MessageId) => "This is the process of the message. ",
        Some(FoundBy::AggregateId) => "This is a process of the aggregate. ",
        Some(FoundBy::SagaId) => "This is the process of the saga. ",
        _ => "",
    }
}

fn verdict(trace: &Trace) -> Html {
    if trace.steps.is_empty() {
        let text = "No event was found. Search for a whole correlation id, message id, or id of an aggregate or a \
                    saga. Events that retention has removed are not shown.";
        notice(Tone::Warn, text)
    } else if trace.is_in_progress() {
        notice(Tone::Plain, html! { strong { "In progress." } })
    } else if let Some(verdict) = trace.all_clear() {
        let mut deliveries = trace.steps.iter().flat_map(|step| &step.deliveries);
        let has_failed = deliveries.any(|it| it.condition == JobCondition::FailedForGood);
        let tone = if has_failed { Tone::Warn } else { Tone::Good };
        notice(tone, html! { strong { (verdict) } })
    } else {
        html! {}
    }
}

fn show_problem(request: &Request, trace: &Trace, problem: &TraceProblem) -> Html {
    let service = &problem.service;
    let heading = html! { strong { (problem.summary) } };
    let (label, link) = match &problem.kind {
        ProblemKind::Parked(parked) => {
            return message::next_step(request, Tone::Bad, &heading, service, parked);
        }
        ProblemKind::ParkedUnlisted => {
            let link = Page::Messages.of(service).with("state", "parked");
            ("See the messages", link)
        }
        ProblemKind::NotPublished => ("See the relays", Page::Relays.of(service)),
        ProblemKind::UnknownCall { id } => {
            let link = Page::Calls.of(service).with("after", id.saturating_sub(1));
            ("See the call", link)
        }
        ProblemKind::InOtherProcess { correlation_id, .. } => (
            "See that process",
            Page::Process.link().with("id", correlation_id),
        ),
        ProblemKind::OverdueSaga { saga, id } | ProblemKind::SagaAfterDiscard { saga, id, .. } => {
            ("See the saga", sagas::link(service, saga, id))
        }
        _ => ("See the consumers", Page::Consumers.of(service)),
    };
    let step = problem.step.and_then(|index| trace.steps.get(index));
    let delivery = step
        .zip(problem.delivery)
        .and_then(|(step, index)| step.deliveries.get(index));
    let may_be_duplicate = delivery.is_some_and(|it| it.may_be_duplicate);
    html! {
        div.notice.problem.bad {
            div {
                (heading)
                @if let Some(repair) = trace.repair(problem) {
                    p.muted { "The consumer is down or behind, or the broker has lost the event." }
                    @if may_be_duplicate { p.muted { "It can also be a skipped duplicate. Only a console in the service's own program can check the handler's key." } }
                    (parts::command("If the consumer runs and is not late", &repair.command()))
                }
            }
            a.button href=(link) { (label) }
        }
    }
}
