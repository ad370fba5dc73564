use maud::{Markup, html};
use outbox_runtime::dead_letters::{Cause, Causes};

use super::ROWS;
use super::messages::of_consumer;
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, action, table};
use crate::html::values::{consumer, count, message_link, short};
use crate::link::{Link, Page};
use crate::request::Request;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let causes = request.each(|outbox| async move { Ok(outbox.message_causes(ROWS).await?) });
    let body = parts::cards(&causes.await?, |service, causes: &Causes| {
        let rows = causes.causes.iter().map(|it| row(request, service, it));
        html! {
            (table(["Error", "Consumer", "Dead", "Retrying", ""], rows, "No message has failed."))
            p.more {
                @if causes.has_more { "There are more causes, which can be more frequent. " }
                a href=(Page::Messages.of(service).with("state", "parked")) { "All parked messages" }
            }
        }
    });
    Ok(View::new("Failed messages by cause", body))
}

fn row(request: &Request, service: &str, cause: &Cause) -> [Markup; 5] {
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
        html! { (short(consumer(cause.consumer.as_deref()))) },
        list("dead", cause.dead),
        list("retrying", cause.retrying),
        html! {
            @if cause.dead > 0 {
                div.actions { (super::message::repairs(request, service, cause.next_step(), repair)) }
            }
        },
    ]
}
