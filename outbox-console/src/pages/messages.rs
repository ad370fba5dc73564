use maud::{Html, html};
use outbox_runtime::dead_letters::{ParkedFilter, ParkedMessage, ParkedState};

use super::ROWS;
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, action, table};
use crate::html::values::{
    aggregate, condition, consumer, count, message_link, or_dash, process, short, time,
};
use crate::link::{Link, Page, Params};
use crate::request::Request;

const STATES: [(&str, &[ParkedState]); 5] = [
    ("dead", &[ParkedState::Dead]),
    ("retrying", &[ParkedState::Retrying]),
    ("waiting", &[ParkedState::Waiting]),
    (
        "parked",
        &[
            ParkedState::Dead,
            ParkedState::Retrying,
            ParkedState::Waiting,
        ],
    ),
    ("discarded", &[ParkedState::Discarded]),
];
const INPUTS: [(&str, &str); 6] = [
    ("consumer", "Consumer"),
    ("tenant", "Tenant"),
    ("event_type", "Event type"),
    ("aggregate_id", "Aggregate id"),
    ("error", "Error contains"),
    ("cause", "Cause id"),
];
/// The values of `consumer` that are no name.
const RELAY: &str = "(relay)";
const NO_HANDLER: &str = "(no handler)";

/// Selects the messages of a consumer, or of the relay.
pub(super) fn of_consumer(link: Link, name: Option<&str>) -> Link {
    link.with("consumer", consumer(name))
}

/// A tenant, as a link to its parked messages.
pub(super) fn tenant(service: &str, name: &str) -> Html {
    let link = Page::Messages.of(service).with("state", "parked");
    html! { a href=(link.with("tenant", name)) { (short(name)) } }
}

/// Whether a parameter belongs to the [`filter`].
pub(crate) fn is_of_filter(name: &str) -> bool {
    name == "state" || INPUTS.iter().any(|(own, _)| *own == name)
}

/// The list and its changes use this filter, so "all" means what the list shows.
pub(crate) fn filter(params: &Params) -> Result<ParkedFilter> {
    let (_, states) = params.choice("state", STATES)?;
    let mut filter = ParkedFilter::new().states(states.iter().copied()).bounded();
    filter = match params.typed("consumer") {
        None => filter,
        Some(RELAY) => filter.relay(),
        Some(NO_HANDLER) => filter.consumer(""),
        Some(name) => filter.consumer(name),
    };
    if let Some(name) = params.typed("tenant") {
        filter = filter.tenant(name);
    }
    if let Some(name) = params.typed("event_type") {
        filter = filter.event_type(name);
    }
    if let Some(id) = params.typed("aggregate_id") {
        filter = filter.aggregate_id(id);
    }
    if let Some(text) = params.typed("error") {
        filter = filter.cause(text);
    }
    if let Some(id) = params.parse("cause")? {
        filter = filter.cause_id(id);
    }
    Ok(filter)
}

pub(crate) async fn show(request: &Request) -> Result<View> {
    let service = request.service()?;
    let params = &request.params;
    let filter = filter(params)?;
    let after = params.parse("after")?;
    let (state, _) = params.choice("state", STATES)?;
    let page = service
        .read(|outbox| async move { Ok(outbox.list_messages(&filter, after, ROWS).await?) })
        .await?;
    let all = |name: &str| {
        let link = request.link().without("after").with("state", state);
        let link = link.with("service", &service.name).with("action", name);
        Link {
            page: Page::Change,
            ..link
        }
    };
    let messages = page.messages.iter();
    let may_tick = request.may_operate() && state != "discarded" && !page.messages.is_empty();
    let body = html! {
        section.card {
            (parts::filter(request, &INPUTS, &["service", "state"]))
            form action=(Page::Change.link()) {
                (list(messages.map(|message| (service.name.as_str(), message)), may_tick))
                @if may_tick {
                    input type="hidden" name="service" value=(service.name);
                    input type="hidden" name="ticked" value="yes";
                    div.actions.more {
                        button name="action" value="requeue" { "Requeue ticked…" }
                        button name="action" value="discard" { "Discard ticked…" }
                    }
                }
            }
            @if page.is_partial { (parts::notice(Tone::Plain, "Later messages were not searched; the next page continues with them.")) }
            (parts::next_page(page.next.map(|id| request.link().with("after", id))))
            @if (page.is_partial || !page.messages.is_empty()) && state != "discarded" {
                div.actions {
                    (action(request, "Requeue all that match", &all("requeue")))
                    (action(request, "Discard all that match", &all("discard")))
                }
            }
        }
    };
    Ok(View {
        tools: html! {
            (parts::service_tabs(request, &service.name))
            (parts::tabs(request, "state", state, STATES.map(|(name, _)| name)))
        },
        ..View::new(format!("Parked messages of {}", service.shown_name()), body)
    })
}

/// A table of messages, each with the name of its service.
pub(super) fn list<'a>(
    messages: impl Iterator<Item = (&'a str, &'a ParkedMessage)>,
    may_tick: bool,
) -> Html {
    let row = |(service, message): (&str, &ParkedMessage)| {
        [
            html! {
                @if may_tick { input type="checkbox" name="id" value=(message.id) aria-label={ "Tick message " (message.id) }; }
                a href=(message_link(service, message.id)) { (short(&message.event_type)) }
                small { "message " (message.id) }
                @if let Some(name) = &message.tenant { small { "tenant " (tenant(service, name)) } }
            },
            html! {
                (condition(message))
                @if let Some(reason) = message.reason { small { "reason: " (reason.as_str()) } }
                @if message.failure_event.is_some() { small { "failure event raised" } }
                @if message.behind > 0 { small { (count(message.behind)) " behind it" } }
            },
            html! { (short(consumer(message.consumer.as_deref()))) small { (time(message.parked_at)) } },
            or_dash(
                aggregate(
                    message.aggregate_type.as_deref(),
                    message.aggregate_id.as_deref(),
                )
                .or_else(|| message.correlation_id.as_deref().map(process)),
            ),
            html! { span.error { (or_dash(message.last_cause.as_deref().map(short))) } },
        ]
    };
    let columns = [
        "Event",
        "State",
        "Consumer",
        "Aggregate or process",
        "Error",
    ];
    table(
        columns,
        messages.map(row),
        "No message was found. Names and ids must match exactly.",
    )
}
