use maud::{Html, html};
use outbox_runtime::saga::{SagaFilter, SagaStatus, SagaSummary};

use super::ROWS;
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, action, badge, card, table};
use crate::html::values::{or_dash, process, short, time};
use crate::link::{Link, Page};
use crate::request::Request;

/// `None` selects the overdue ones.
const STATUSES: [(&str, Option<SagaStatus>); 5] = [
    ("running", Some(SagaStatus::Running)),
    ("overdue", None),
    ("not_started", Some(SagaStatus::NotStarted)),
    ("completed", Some(SagaStatus::Completed)),
    ("compensated", Some(SagaStatus::Compensated)),
];

pub(crate) async fn list(request: &Request) -> Result<View> {
    let (name, status) = request.params.choice("status", STATUSES)?;
    let filter = &match status {
        Some(status) => SagaFilter::new().status(status),
        None => SagaFilter::new().overdue(),
    };
    // The name of a saga has no space.
    let after = request.params.get("after");
    let after = after.and_then(|after| after.split_once(' '));
    let services = request.each(|outbox| async move {
        let after = match after {
            Some((saga, id)) => Some(outbox.show_saga(saga, id).await?.summary),
            None => None,
        };
        Ok(outbox.list_sagas(filter, after.as_ref(), ROWS).await?)
    });
    let body = parts::cards(request, &services.await?, |service, sagas: &Vec<_>| {
        let last = sagas.last().filter(|_| sagas.len() == ROWS as usize);
        let next = last.map(|last| {
            let link = request.link().with("service", service);
            link.with("after", format!("{} {}", last.saga, last.id))
        });
        html! { (summaries(sagas.iter().map(|saga| (service, saga)))) (parts::next_page(next)) }
    });
    Ok(View {
        tools: parts::tabs(request, "status", name, STATUSES.map(|(name, _)| name)),
        ..View::new("Sagas", body)
    })
}

pub(crate) async fn show(request: &Request) -> Result<View> {
    let (service, params) = (request.service()?, &request.params);
    let (name, id) = (params.require("saga")?, params.require("id")?);
    let details = service.read(|outbox| async move { Ok(outbox.show_saga(name, id).await?) });
    let details = details.await?;
    let mut parked = Vec::new();
    for other in request.services.iter() {
        let events = other.read(|it| async move { Ok(it.parked_saga_events(name, id).await?) });
        parked.push(async { (other.name.as_str(), events.await) });
    }
    let parked = futures_util::future::join_all(parked).await;
    let saga = &details.summary;
    let change = |action| {
        parts::change(&service.name, action)
            .with("saga", name)
            .with("id", id)
    };
    let history = details.history.iter();
    let history =
        history.map(|entry| [time(entry.at), html! { (short(&entry.input.to_string())) }]);
    let body = html! {
        section.card {
            (fields(saga))
            h3 { "State" }
            (parts::payload(request, &format!("Version {}", saga.state_version), &details.state))
            @if saga.status == SagaStatus::Running {
                div.actions {
                    @for timeout in &saga.timeouts {
                        (action(request, &format!("Fire {}", timeout.name), &change("fire").with("timeout", &timeout.name)))
                    }
                    @if !saga.is_past_pivot { (action(request, "Compensate", &change("compensate"))) }
                    (action(request, "Complete", &change("complete")))
                }
            }
        }
        @for (service, events) in &parked {
            @let title = format!("Its parked events in {}", request.shown_name(service));
            @match events {
                Ok(events) if events.is_empty() => {},
                Ok(events) => (card(&title, super::messages::list(events.iter().map(|it| (*service, it)), false))),
                Err(failure) => (card(&title, parts::failure(failure))),
            }
        }
        (card("History", table(["Time", "Step"], history, "It has no steps, or retention has removed them.")))
    };
    Ok(View::new(format!("Saga {name} {}", short(id)), body))
}

pub(crate) fn link(service: &str, saga: &str, id: &str) -> Link {
    Page::Saga.of(service).with("saga", saga).with("id", id)
}

/// A table of sagas, each with the name of its service.
pub(super) fn summaries<'a>(sagas: impl Iterator<Item = (&'a str, &'a SagaSummary)>) -> Html {
    let row = |(service, saga): (&str, &SagaSummary)| {
        [
            html! { a href=(link(service, &saga.saga, &saga.id)) { (short(&saga.id)) } small { (saga.saga) } },
            status(saga),
            time(saga.started_at),
            timeouts(saga),
            process(&saga.correlation_id),
        ]
    };
    let columns = ["Saga", "Status", "Started", "Timeouts", "Process"];
    table(columns, sagas.map(row), "No saga has this status.")
}

pub(crate) fn fields(saga: &SagaSummary) -> Html {
    let compensations = Some(saga.compensations.join(", ")).filter(|it| !it.is_empty());
    parts::fields([
        (
            "Status",
            html! { (status(saga)) @if saga.is_past_pivot { " past its pivot" } },
        ),
        ("Started", time(saga.started_at)),
        ("Ended", or_dash(saga.ended_at.map(time))),
        ("Business process", process(&saga.correlation_id)),
        ("Timeouts", timeouts(saga)),
        ("Compensations", or_dash(compensations)),
    ])
}

fn status(saga: &SagaSummary) -> Html {
    match (saga.is_overdue, saga.status) {
        (true, _) => badge(Tone::Bad, "overdue"),
        (_, status @ SagaStatus::Completed) => badge(Tone::Good, status.as_str()),
        (_, status) => badge(Tone::Plain, status.as_str()),
    }
}

fn timeouts(saga: &SagaSummary) -> Html {
    let list = html! {
        @for timeout in &saga.timeouts {
            div { (timeout.name) @if timeout.has_fired { " fired at " } @else { " due at " } (time(timeout.due_at)) }
        }
    };
    or_dash((!saga.timeouts.is_empty()).then_some(list))
}
