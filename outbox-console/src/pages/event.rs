use maud::html;

use crate::failure::{Failure, Result};
use crate::html::layout::View;
use crate::html::parts::{self, card};
use crate::html::values::{aggregate, number, or_dash, process, short, time};
use crate::request::Request;

const NOT_FOUND: &str = "the event was not found in this outbox; retention may have removed it, or another service has raised it";

pub(crate) async fn show(request: &Request) -> Result<View> {
    let (service, id) = (request.service()?, request.params.message("id")?);
    let details = service.read(|outbox| async move { Ok(outbox.show_event(id).await?) });
    let details = details
        .await?
        .ok_or_else(|| Failure::not_found(NOT_FOUND))?;
    let (event, bytes) = (&details.summary, number(details.payload.len() as u64));
    let fields = parts::fields([
        (
            "State",
            html! { (event.state.as_str()) @if let Some(at) = event.due_at { " for " (time(at)) } },
        ),
        (
            "Aggregate",
            or_dash(aggregate(
                event.aggregate_type.as_deref(),
                event.aggregate_id.as_deref(),
            )),
        ),
        (
            "Business process",
            or_dash(event.correlation_id.as_deref().map(process)),
        ),
        ("Message id", process(&event.message_id.to_string())),
        (
            "Caused by",
            or_dash(event.causation_id.as_deref().map(process)),
        ),
        ("Occurred", time(event.occurred_at)),
        ("Log id", or_dash(event.position)),
    ]);
    let body = html! {
        section.card { (fields) }
        (card("Content", html! {
            (parts::payload(request, &format!("Payload, {bytes} bytes"), &details.payload))
            @if let Some(headers) = &details.headers { (parts::payload(request, "Headers", headers)) }
        }))
    };
    let (name, version) = (short(&event.event_type), details.schema_version);
    Ok(View::new(
        format!("{name} v{version} of {}", service.shown_name()),
        body,
    ))
}
