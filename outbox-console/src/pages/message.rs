use maud::{Html, html};
use outbox_runtime::dead_letters::{NextStep, ParkReason, ParkedDetails, ParkedMessage, Refusal};

use super::messages::{of_consumer, tenant};
use crate::failure::{Failure, Result};
use crate::html::layout::View;
use crate::html::parts::{self, Tone, action, card, table};
use crate::html::values::{
    aggregate, condition, consumer, count, error, message_link, number, or_dash, process, short,
    time, tone,
};
use crate::link::Page;
use crate::request::Request;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let service = request.service()?;
    let id = request.params.message("id")?;
    let found = service.read(|outbox| async move {
        let not_found = || Failure::not_found(Refusal::NotFound.to_string());
        let mut ids = id.parked_ids(&outbox).await?.into_iter();
        let details = outbox
            .show_message(ids.next().ok_or_else(not_found)?)
            .await?;
        Ok((details.ok_or_else(not_found)?, ids))
    });
    let (details, others) = found.await?;
    let service = service.name.as_str();
    let message = &details.message;
    let content = &details.content;
    let attempts = details.failed_attempts.iter().rev().map(|one| {
        let cause = error(&one.cause);
        [html! { (one.attempt) }, time(one.failed_at), cause]
    });
    let notes = details.notes.iter().map(|note| {
        let [operator, action, reason] =
            [&note.operator, note.action.as_str(), &note.reason].map(|text| html! { (text) });
        [time(note.noted_at), operator, action, reason]
    });
    let body = html! {
        (next_step(request, tone(message.condition), &heading(message), service, message))
        @for id in others { p { "It is also parked for another consumer: " a href=(message_link(service, id)) { "message " (id) } } }
        section.card { (fields(service, &details)) }
        (card("Failed attempts", table(["Attempt", "Time", "Error"], attempts, "No attempt has failed.")))
        (card("Content", html! {
            @if message.is_emptied() {
                p.muted { "Retention has removed the payload and the errors." }
            } @else {
                (parts::payload(request, &format!("Payload, {} bytes", number(message.payload_bytes)), &content.payload))
            }
            @if let Some(headers) = &content.headers { (parts::payload(request, "Headers", headers)) }
        }))
        @if !details.notes.is_empty() { (card("Notes of operators", table(["Time", "By", "Action", "Reason"], notes, ""))) }
    };
    let title = format!(
        "{}, message {} of {}",
        short(&message.event_type),
        message.id,
        request.shown_name(service)
    );
    Ok(View::new(title, body))
}

fn heading(message: &ParkedMessage) -> Html {
    html! {
        strong {
            "This job: " (parts::with_code(&message.condition.to_string()))
            @if let Some(at) = message.running_since { " since " (time(at)) }
            "."
        }
    }
}

fn fields(service: &str, details: &ParkedDetails) -> Html {
    let message = &details.message;
    let aggregate = aggregate(
        message.aggregate_type.as_deref(),
        message.aggregate_id.as_deref(),
    );
    let cause = message.cause_id.map(|id| {
        let link = Page::Messages.of(service).with("state", "parked");
        let link = of_consumer(link.with("cause", id), message.consumer.as_deref());
        html! { a href=(link) { "All messages with the cause " (id) } }
    });
    let behind = html! {
        (count(message.behind))
        @if let Some(&next) = details.first_behind.first() { ", first " a href=(message_link(service, next)) { "message " (next) } }
    };
    parts::fields([
        ("State", condition(message)),
        (
            "Consumer",
            html! {
                (short(consumer(message.consumer.as_deref())))
                @if let Some(name) = &message.tenant { ", for the tenant " (tenant(service, name)) }
            },
        ),
        (
            "Business process",
            or_dash(message.correlation_id.as_deref().map(process)),
        ),
        (
            "Event",
            html! { (short(&message.event_type)) " v" (message.schema_version) },
        ),
        ("Aggregate", or_dash(aggregate)),
        ("Producer", or_dash(message.producer.as_deref().map(short))),
        ("Message id", process(&message.message_id.to_string())),
        ("Parked", time(message.parked_at)),
        ("Reason", or_dash(message.reason.map(ParkReason::as_str))),
        ("Next attempt", or_dash(message.next_attempt_at.map(time))),
        ("Cause", or_dash(cause)),
        ("Waiting behind it", behind),
    ])
}

/// A notice with the last error of a message, its next step, and the changes that fit.
pub(super) fn next_step(
    request: &Request,
    tone: Tone,
    heading: &Html,
    service: &str,
    message: &ParkedMessage,
) -> Html {
    let process = (request.params.get("id")).filter(|_| request.page == Page::Process);
    let change = |label, name| {
        let link = parts::change(service, name).with("id", message.id);
        action(request, label, &link.with_some("process", process))
    };
    let step = message.next_step();
    html! {
        div.notice.problem.(tone) {
            div {
                (heading)
                @if let Some(cause) = &message.last_cause { p { (error(cause)) } }
                @if let Some(event) = &message.failure_event { p { "Its failure event " (short(event)) " was raised." } }
                @if let NextStep::WaitsForRate(turn) = step { p { "It waits for the rate limit until " (time(turn)) "." } }
                p.muted { (advice(step, message)) }
            }
            div.actions {
                @if request.page != Page::Message { a.button href=(message_link(service, message.id)) { "Details" } }
                @match step {
                    NextStep::WaitsBehind(first) => { a.button href=(message_link(service, first)) { "See message " (first) } },
                    NextStep::Nothing | NextStep::DeployHandler => {},
                    NextStep::WaitsForRate(_) => (change("Requeue", "requeue")),
                    NextStep::WaitOrStop => (change("Stop", "discard")),
                    NextStep::Resume | NextStep::CheckInstances => { a.button href=(Page::Consumers.of(service)) { "See the consumers" } },
                    step => (repairs(request, service, step, change)),
                }
            }
        }
    }
}

/// The links for a failed message, or for all of a cause. `change` makes the link of an action.
pub(super) fn repairs(
    request: &Request,
    service: &str,
    step: NextStep,
    change: impl Fn(&'static str, &'static str) -> Html,
) -> Html {
    html! {
        @match step {
            NextStep::SettleCall(_) => { a.button href=(Page::Calls.of(service)) { "See the calls" } },
            NextStep::ReplaceAnswer(id) => (action(request, "Replace the answer", &parts::change(service, "happened").with("id", id))),
            NextStep::ResendAndDiscard | NextStep::DiscardAfterFailureEvent => (change("Discard", "discard")),
            _ => { (change("Requeue", "requeue")) (change("Discard", "discard")) },
        }
    }
}

fn advice(step: NextStep, message: &ParkedMessage) -> &'static str {
    match step {
        NextStep::Requeue => "Fix the cause, and then requeue it.",
        NextStep::SettleCall(_) => "The result of its external call is unknown. Settle the call.",
        NextStep::ReplaceAnswer(_) => "Its handler can't decode the answer of an operator.",
        NextStep::FixRowOrDiscard => {
            "Its row is invalid. Correct it in outbox_parked_message and requeue it, or discard it."
        }
        NextStep::ResendAndDiscard => "Ask the sender to publish it again, and then discard it.",
        NextStep::DecideKeyConflict => {
            "Another event has its key. Requeue it if it needs an effect of its own, or else discard it."
        }
        NextStep::WaitsBehind(_) => "It waits behind an earlier message of its aggregate.",
        NextStep::DeployHandler => {
            "It waits for a program with a handler for its type and version."
        }
        NextStep::Retrying => "It is retried without an operator.",
        NextStep::DiscardAfterFailureEvent => {
            "Discard it when the service has reacted to that event."
        }
        NextStep::WaitsForRate(_) => "Requeue it only if the limit was removed.",
        NextStep::WaitOrStop => {
            "It needs no operator. You can stop an external call that may be repeated."
        }
        NextStep::Resume => "An operator has paused its consumer.",
        NextStep::CheckInstances => {
            "Check that an instance with its consumer runs, and is healthy."
        }
        _ if message.condition.is_in_progress() => "It needs no operator.",
        _ => "It is not tried again.",
    }
}
