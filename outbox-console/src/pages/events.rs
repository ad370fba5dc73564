use maud::{Html, html};
use outbox_runtime::inspect::{EventFilter, EventSummary, PublishState};

use super::ROWS;
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, badge, table};
use crate::html::values::{aggregate, event_link, or_dash, process, short, time};
use crate::request::Request;

const STATES: [(&str, Option<PublishState>); 4] = [
    ("written", None),
    ("pending", Some(PublishState::Pending)),
    ("published", Some(PublishState::Published)),
    ("scheduled", Some(PublishState::Scheduled)),
];
const INPUTS: [(&str, &str); 3] = [
    ("event_type", "Event type"),
    ("aggregate_id", "Aggregate id"),
    ("correlation_id", "Correlation id"),
];

pub(crate) async fn show(request: &Request) -> Result<View> {
    let (service, params) = (request.service()?, &request.params);
    let (name, state) = params.choice("state", STATES)?;
    let mut filter = state.map_or_else(EventFilter::new, |it| EventFilter::new().state(it));
    if let Some(name) = params.typed("event_type") {
        filter = filter.event_type(name);
    }
    if let Some(id) = params.typed("aggregate_id") {
        filter = filter.aggregate_id(id);
    }
    if let Some(id) = params.typed("correlation_id") {
        filter = filter.correlation_id(id);
    }
    let after = params.parse("after")?;
    let page = service
        .read(|outbox| async move { Ok(outbox.list_events(&filter, after.as_ref(), ROWS).await?) })
        .await?;
    let columns = ["Event", "State", "Aggregate", "Process", "Occurred"];
    let body = html! {
        section.card {
            (parts::filter(request, &INPUTS, &["service", "state"]))
            (table(columns, page.events.iter().map(|it| row(&service.name, it)), "No event was found. Names and ids must match exactly."))
            @if let Some(limit) = &page.search_limit { (parts::search_limit(request, limit)) }
            (parts::next_page(page.next.map(|next| request.link().with("after", next))))
        }
    };
    Ok(View {
        tools: html! {
            (parts::service_tabs(request, &service.name))
            (parts::tabs(request, "state", name, STATES.map(|(name, _)| name)))
        },
        ..View::new(format!("Events of {}", service.shown_name()), body)
    })
}

fn row(service: &str, event: &EventSummary) -> [Html; 5] {
    let state = match event.state {
        PublishState::Published => badge(Tone::Good, "published"),
        PublishState::Scheduled => badge(Tone::Plain, "scheduled"),
        PublishState::Parked => badge(Tone::Bad, "parked"),
        PublishState::Discarded => badge(Tone::Plain, "discarded"),
        _ => badge(Tone::Warn, "pending"),
    };
    [
        html! {
            a href=(event_link(service, event.position, event.message_id)) { (short(&event.event_type)) }
            @if let Some(consumer) = &event.republished_for { small { "republished for " (consumer) } }
        },
        html! { (state) @if let Some(at) = event.due_at { small { "for " (time(at)) } } },
        or_dash(aggregate(
            event.aggregate_type.as_deref(),
            event.aggregate_id.as_deref(),
        )),
        or_dash(event.correlation_id.as_deref().map(process)),
        time(event.occurred_at),
    ]
}
