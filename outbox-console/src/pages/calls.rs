use maud::{Html, html};
use outbox_runtime::external_calls::UnsettledCall;
use outbox_runtime::inspect::text;

use super::ROWS;
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, action, badge, table};
use crate::html::values::{or_dash, process, short};
use crate::link::Page;
use crate::request::Request;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let after = request.params.parse("after")?;
    let services = request.each(|outbox| async move { Ok(outbox.list_calls(after, ROWS).await?) });
    let cards = parts::cards(
        request,
        &services.await?,
        |service, calls: &Vec<UnsettledCall>| {
            let last = calls.last().filter(|_| calls.len() == ROWS as usize);
            let next = last.map(|last| Page::Calls.of(service).with("after", last.id));
            let rows = calls.iter().map(|call| row(request, service, call));
            let columns = ["Call", "State", "Error", ""];
            html! { (table(columns, rows, "All calls have a known result.")) (parts::next_page(next)) }
        },
    );
    let body = html! {
        (parts::notice(Tone::Plain, "A call with an unknown result may have had its effect. Search for its key at the \
            provider, and then record what you found."))
        (cards)
    };
    Ok(View::new("External calls", body))
}

fn row(request: &Request, service: &str, call: &UnsettledCall) -> [Html; 4] {
    let settle = |name| parts::change(service, name).with("id", call.id);
    // If there is another request after this page, the runtime refuses the settlement.
    let did_not_happen = settle("did_not_happen").with("attempts", call.attempts);
    [
        html! {
            strong { (call.name) }
            @if let Some(id) = &call.aggregate_id { small { (process(id)) } }
            small { "for " a href=(Page::Process.link().with("id", call.message_id)) { (short(&call.idempotency_key)) } }
            small { "key at the provider" } code { (call.key) }
        },
        html! {
            @if call.is_running { (badge(Tone::Plain, "running")) }
            @else if call.is_retried { (badge(Tone::Warn, "retrying")) small { "needs no operator" } }
            @else { (badge(Tone::Bad, "unknown")) }
            small { (call.attempts) " request(s) in " (text::duration(call.age)) }
        },
        html! { span.error { (or_dash(call.last_cause.as_deref().map(short))) } },
        html! {
            @if call.is_running {
                (parts::stop(request, service, &call.consumer, call.message_id))
            } @else {
                div.actions {
                    (action(request, "It happened", &settle("happened")))
                    (action(request, "It did not", &did_not_happen))
                }
            }
        },
    ]
}
