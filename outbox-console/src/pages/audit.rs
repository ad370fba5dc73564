use maud::{Html, html};
use outbox_runtime::dead_letters::AuditEntry;
use time::{Duration, OffsetDateTime};

use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, table};
use crate::html::values::{count, process, short, time};
use crate::request::Request;

const PERIODS: [(&str, Duration); 3] = [
    ("14_days", Duration::days(14)),
    ("90_days", Duration::days(90)),
    ("10_years", Duration::days(3_653)),
];
const MAX_RUNS: u32 = 50;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let (name, period) = request.params.choice("period", PERIODS)?;
    let since = OffsetDateTime::now_utc() - period;
    let by = request.params.typed("by");
    let runs = request.each(|outbox| async move { Ok(outbox.audit(since, by, MAX_RUNS).await?) });
    let cards = parts::cards(request, &runs.await?, |_, runs: &Vec<_>| {
        let columns = ["Time", "By", "Action", "About", "Reason"];
        html! {
            (table(columns, runs.iter().map(row), "There was no change in this period."))
            @if runs.len() == MAX_RUNS as usize {
                p.muted { "These are the newest " (MAX_RUNS) ". " code { "outbox audit --limit" } " lists more." }
            }
        }
    });
    let body =
        html! { (parts::filter(request, &[("by", "Operator")], &["service", "period"])) (cards) };
    Ok(View {
        tools: parts::tabs(request, "period", name, PERIODS.map(|(name, _)| name)),
        ..View::new("Audit", body)
    })
}

fn row(run: &AuditEntry) -> [Html; 5] {
    let join = |names: &mut dyn Iterator<Item = &String>| {
        short(&Vec::from_iter(names.map(String::as_str)).join(", "))
    };
    let about = html! {
        @if run.messages > 0 { (count(run.messages)) " × " (join(&mut run.event_types.iter())) " for " }
        (join(&mut run.consumers.iter()))
        @for one in &run.aggregates { small { (short(&one.aggregate_type)) " " (process(&one.aggregate_id)) } }
        @if let Some(id) = &run.saga_id { " " (short(id)) }
        @for call in &run.calls { small { "call " (call.id) " " (call.name) " for " (short(&call.idempotency_key)) } }
    };
    [
        time(run.at),
        html! { (run.operator) },
        html! { (run.action.replace('_', " ")) },
        about,
        html! { (run.reason) },
    ]
}
