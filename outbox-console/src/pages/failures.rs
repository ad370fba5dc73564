use maud::{Html, html};
use outbox_runtime::dead_letters::{Cause, Causes, FinalCause, MAX_COUNT, NextStep};
use outbox_runtime::inspect::text::{self, option};

use super::ROWS;
use super::messages::{of_consumer, tenant};
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, action, table};
use crate::html::values::{consumer, count, message_link, or_dash, short, time};
use crate::link::{Link, Page};
use crate::request::Request;

/// Maximum number of tenants in the row of a cause.
const MAX_TENANTS: usize = 3;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let causes = request.each(|outbox| async move { Ok(outbox.message_causes(ROWS).await?) });
    let body = parts::cards(request, &causes.await?, |service, causes: &Causes| {
        let rows = causes.causes.iter().map(|it| row(request, service, it));
        html! {
            (table(["Error", "Consumer", "Dead", "Retrying", "First and last", ""], rows, "No message is dead or retrying."))
            p.more {
                @if causes.has_more { "There are more causes, which can be more frequent. " }
                a href=(Page::Messages.of(service).with("state", "parked")) { "All parked messages" }
            }
            (final_failures(service, &causes.final_failures))
            (other_repairs(service))
        }
    });
    Ok(View::new("Failed messages by cause", body))
}

/// They are discarded, so they have no repair.
fn final_failures(service: &str, causes: &[FinalCause]) -> Html {
    // If not all were read, each number can be higher.
    let is_cut = causes.iter().map(|it| it.messages).sum::<u64>() >= MAX_COUNT.into();
    let ceiling = if is_cut { 0 } else { u64::MAX };
    let row = |cause: &FinalCause| {
        [
            html! { a.error href=(message_link(service, cause.example_id)) { (short(&cause.example)) } },
            html! { (short(&cause.consumer)) },
            html! { (text::count(cause.messages, ceiling)) },
            time(cause.last_at),
        ]
    };
    html! {
        @if !causes.is_empty() {
            h3 { "Final failures in the last 24 hours" }
            p.muted { "Their failure events were raised, and they are not tried again." }
            (table(["Error", "Consumer", "Failed", "Last"], causes.iter().take(ROWS as usize).map(row), ""))
            p.more {
                @if causes.len() > ROWS as usize { "There are more causes, which are less frequent. " }
                a href=(Page::Messages.of(service).with("state", "discarded")) { "All discarded messages" }
            }
        }
    }
}

/// The commands for the repairs that the console lacks. None of them changes anything.
fn other_repairs(service: &str) -> Html {
    let with_service = |command| format!("outbox {command} {}", option("--service", service));
    html! {
        details {
            summary { "Repairs with the command" }
            (parts::command("Find lost events, and the command that republishes them", "outbox reconcile --since 1d"))
            (parts::command("Find streams that wait for a missing number", &with_service("sequences list --waiting")))
            (parts::command("Pass that number", &with_service("sequences set CONSUMER STREAM NUMBER --dry-run")))
            (parts::command("Free disk space", &with_service("purge --older-than 30d --dry-run")))
        }
    }
}

fn row(request: &Request, service: &str, cause: &Cause) -> [Html; 6] {
    let select = |link: Link, state: &str| {
        let link = link.with("state", state).with("cause", cause.id);
        of_consumer(link, cause.consumer.as_deref())
    };
    let list = |state, messages| {
        html! { @if messages > 0 { a href=(select(Page::Messages.of(service), state)) { (count(messages)) } } @else { "0" } }
    };
    let repair = |label, name| {
        action(
            request,
            label,
            &select(parts::change(service, name), "dead"),
        )
    };
    [
        html! { a.error href=(message_link(service, cause.example_id)) { (short(&cause.example)) } },
        html! {
            (short(consumer(cause.consumer.as_deref())))
            @for name in cause.tenants.iter().take(MAX_TENANTS) { small { "tenant " (tenant(service, name)) } }
            @if cause.tenants.len() > MAX_TENANTS { small { "and more tenants" } }
        },
        list("dead", cause.dead),
        list("retrying", cause.retrying),
        html! { small { (or_dash(cause.first_at.map(time))) } small { (or_dash(cause.last_at.map(time))) } },
        html! {
            @if cause.dead > 0 {
                @if cause.next_step() == NextStep::DiscardAfterFailureEvent { p.muted { "A failure event was raised. Discard them when the service has reacted." } }
                div.actions { (super::message::repairs(request, service, cause.next_step(), repair)) }
            }
        },
    ]
}
