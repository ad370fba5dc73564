//! The events of one aggregate, as a table.

use maud::{Html, html};
use outbox_runtime::inspect::{AggregateHistory, Trace, TraceStep};

use super::flow::{at_relay, event_name, origin, outcome, publish_state};
use super::parts::{card, table};
use super::values::{or_dash, process, short, time};
use crate::request::Request;

pub(crate) fn history(request: &Request, trace: &Trace, history: &AggregateHistory) -> Html {
    let rows = history
        .events
        .iter()
        .map(|event| row(request, trace, event));
    let content = html! {
        p.muted {
            (history.events.len()) " event(s), the oldest first."
            @if history.may_lack_events { " Retention may have removed earlier events." }
        }
        (table(["Event", "Occurred", "Consumers", "Process"], rows, ""))
    };
    card(&format!("History of {}", short(&history.title())), content)
}

fn row(request: &Request, trace: &Trace, event: &TraceStep) -> [Html; 4] {
    let id = event.correlation_id.as_deref();
    let consumers = html! {
        @for delivery in &event.deliveries { div { (short(&delivery.recipient())) (outcome(request, event, delivery)) } }
    };
    [
        html! {
            (event_name(event))
            small { (trace.shown_name(origin(event))) (publish_state(event)) }
            (at_relay(event))
        },
        time(event.at),
        or_dash((!event.deliveries.is_empty()).then_some(consumers)),
        html! {
            (or_dash(id.map(process)))
            @if id == Some(&trace.correlation_id) { small { "shown above" } }
        },
    ]
}
