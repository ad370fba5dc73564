use maud::{Markup, html};
use outbox_runtime::dead_letters::{Cause, Causes, NextStep};
use outbox_runtime::inspect::text::option;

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
            (table(["Error", "Consumer", "Dead", "Retrying", "First and last", ""], rows, "No message has failed."))
            p.more {
                @if causes.has_more { "There are more causes, which can be more frequent. " }
                a href=(Page::Messages.of(service).with("state", "parked")) { "All parked messages" }
            }
            (other_repairs(service))
        }
    });
    Ok(View::new("Failed messages by cause", body))
}

/// The commands for the repairs that the console lacks. None of them changes anything.
fn other_repairs(service: &str) -> Markup {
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

fn row(request: &Request, service: &str, cause: &Cause) -> [Markup; 6] {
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
