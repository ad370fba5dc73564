//! A business process as a picture: a column for each service, and an arrow from each event to its consumers.
//!
//! The picture is a table, so it needs no positions in style attributes, which the content security policy forbids.
//! On a phone, it becomes a list.

use maud::{Html, html};
use outbox_runtime::inspect::{
    DeliveryState, EventDelivery, PublishState, Trace, TraceProblem, TraceStep, text,
};
use outbox_runtime::jobs::JobCondition;

use super::parts::{Tone, badge, stop, with_code};
use super::values::{consumer, event_link, message_link, short, time};
use crate::request::Request;

/// The column of events that are in none of the outboxes.
const ELSEWHERE: &str = "(not in an outbox)";

pub(crate) fn flow(request: &Request, trace: &Trace, problems: &[TraceProblem]) -> Html {
    let mut columns = Vec::new();
    for step in &trace.steps {
        let consumers = step.deliveries.iter().map(|it| it.service.as_str());
        for service in [origin(step)].into_iter().chain(consumers) {
            if !columns.contains(&service) {
                columns.push(service);
            }
        }
    }
    let picture = Picture {
        request,
        trace,
        problems,
        columns,
    };
    html! {
        div.scroll {
            table.flow {
                thead { tr { @for service in &picture.columns { th scope="col" { (trace.shown_name(service)) } } } }
                @for (index, step) in trace.steps.iter().enumerate() { tbody { (picture.step(index, step)) } }
            }
        }
    }
}

fn marker(problem: Option<&TraceProblem>) -> Html {
    html! { @if problem.is_some() { (badge(Tone::Bad, "Stuck here")) } }
}

pub(super) fn origin(step: &TraceStep) -> &str {
    step.service.as_deref().unwrap_or(ELSEWHERE)
}

struct Picture<'a> {
    request: &'a Request,
    trace: &'a Trace,
    problems: &'a [TraceProblem],
    columns: Vec<&'a str>,
}

impl Picture<'_> {
    fn column(&self, service: &str) -> usize {
        let found = self.columns.iter().position(|own| *own == service);
        found.unwrap_or_default()
    }

    /// The event and its first consumer in another service share a row. Each other consumer has its own.
    fn step(&self, index: usize, step: &TraceStep) -> Html {
        let from = self.column(origin(step));
        let mut deliveries = Vec::from_iter(step.deliveries.iter().enumerate());
        // A consumer in the event's own column would hide the line to later ones.
        deliveries.sort_by_key(|(_, delivery)| self.column(&delivery.service) == from);
        let node = |(place, delivery): &(usize, &EventDelivery)| {
            let problem = self.problem(index, Some(*place));
            let column = self.column(&delivery.service);
            (
                column,
                delivery_node(self.request, self.trace, step, delivery, problem),
            )
        };
        let mut nodes = deliveries.iter().map(node).peekable();
        let first = nodes.next_if(|(column, _)| *column != from);
        let event = self.event_node(index, step);
        html! {
            (self.row(from, Some(event), first, nodes.peek().is_some()))
            @while let Some(node) = nodes.next() { (self.row(from, None, Some(node), nodes.peek().is_some())) }
        }
    }

    /// `continues` says whether the line goes on to the next row.
    fn row(
        &self,
        from: usize,
        event: Option<Html>,
        delivery: Option<(usize, Html)>,
        continues: bool,
    ) -> Html {
        let to = delivery.as_ref().map_or(from, |(column, _)| *column);
        html! {
            tr.leftward[to < from] {
                @for column in 0..self.columns.len() {
                    @let is_origin = column == from;
                    td.up[is_origin && event.is_none()]
                        .down[is_origin && continues]
                        .left[from.min(to) < column && column <= from.max(to)]
                        .right[from.min(to) <= column && column < from.max(to)] {
                        @if let Some(event) = event.as_ref().filter(|_| is_origin) { (event) }
                        @if let Some((_, node)) = delivery.as_ref().filter(|_| column == to) { (node) }
                    }
                }
            }
        }
    }

    fn problem(&self, step: usize, delivery: Option<usize>) -> Option<&TraceProblem> {
        let mut problems = self.problems.iter();
        problems.find(|problem| problem.step == Some(step) && problem.delivery == delivery)
    }

    fn event_node(&self, index: usize, step: &TraceStep) -> Html {
        let problem = self.problem(index, None);
        let steps = &self.trace.steps;
        let start = steps.iter().map(|step| step.at).min().unwrap_or(step.at);
        let offset = (step.at - start).try_into().unwrap_or_default();
        // The steps are a tree, depth first. The cause is named only if it is not the step above.
        let before = steps.iter().take(index).rev().enumerate();
        let mut ancestors = before.filter(|(_, other)| other.depth < step.depth);
        let cause = ancestors.next().filter(|(distance, _)| *distance > 0);
        html! {
            div.node.event.stuck[problem.is_some()] {
                (marker(problem))
                span.service { (self.trace.shown_name(origin(step))) }
                strong { (event_name(step)) }
                small {
                    time datetime=(text::time(step.at)) title=(text::time(step.at)) { "+" (text::duration(offset)) }
                    @if let Some((_, cause)) = cause { " · caused by " (short(&cause.input.to_string())) }
                    (publish_state(step))
                }
                (at_relay(step))
            }
        }
    }
}

pub(super) fn event_name(step: &TraceStep) -> Html {
    let name = short(&step.input.to_string());
    html! { @if step.state.is_some() { a href=(event_link(origin(step), step.position, step.id)) { (name) } } @else { (name) } }
}

/// What is unusual about the publication, to follow other facts.
pub(super) fn publish_state(step: &TraceStep) -> Html {
    html! {
        @match (step.state, step.due_at) {
            (Some(PublishState::Published) | None, _) => {},
            (Some(PublishState::Scheduled), Some(at)) => { " · scheduled for " (text::time(at)) },
            _ => { " · not published" },
        }
        @for name in &step.republished_for { " · republished for " (name) }
    }
}

pub(super) fn at_relay(step: &TraceStep) -> Html {
    html! {
        @if let Some(message) = &step.parked {
            small { a href=(message_link(origin(step), message.id)) { (with_code(&message.condition.to_string())) ", message " (message.id) } }
        }
    }
}

/// What became of an event at a consumer, and its external calls.
pub(super) fn outcome(request: &Request, step: &TraceStep, delivery: &EventDelivery) -> Html {
    let state = with_code(&delivery.describe(step));
    let failed = delivery
        .parked
        .as_ref()
        .filter(|_| delivery.condition == JobCondition::FailedForGood);
    let final_error = failed.and_then(|message| message.last_cause.as_deref());
    html! {
        small {
            @if let Some(message) = &delivery.parked {
                a href=(message_link(&delivery.service, message.id)) { (state) }
            } @else {
                (state)
            }
        }
        @for call in &delivery.calls { small { "call " (call.name) ": " (call.shown_state()) } }
        @if let Some(cause) = final_error { small.error { (short(cause)) } }
        @for note in &delivery.notes {
            small { (note.action.as_str()) " by " (note.operator) " at " (time(note.noted_at)) ": " (short(&note.reason)) }
        }
        @if delivery.condition == JobCondition::Running && !delivery.calls.is_empty() {
            (stop(request, &delivery.service, &delivery.consumer, step.id))
        }
    }
}

fn delivery_node(
    request: &Request,
    trace: &Trace,
    step: &TraceStep,
    delivery: &EventDelivery,
    problem: Option<&TraceProblem>,
) -> Html {
    let is_done = matches!(
        delivery.state,
        DeliveryState::Handled | DeliveryState::Duplicate
    );
    html! {
        div.node.delivery.done[is_done].stuck[problem.is_some()] {
            (marker(problem))
            span.service { (trace.shown_name(&delivery.service)) }
            strong { (short(consumer(Some(&delivery.consumer)))) }
            (outcome(request, step, delivery))
        }
    }
}
