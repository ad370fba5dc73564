use std::time::Duration;

use maud::{Markup, html};
use outbox_runtime::inspect::{ActivityPoint, Finding, ParkedCounts, Status, text};

use crate::failure::Result;
use crate::html::chart::chart;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, badge, notice, with_code};
use crate::html::values::{number, rate, status_count, time};
use crate::link::{Link, Page};
use crate::request::Request;

const WINDOWS: [(&str, Duration); 4] = [
    ("15m", Duration::from_mins(15)),
    ("1h", Duration::from_hours(1)),
    ("6h", Duration::from_hours(6)),
    ("24h", Duration::from_hours(24)),
];
const POINTS: u32 = 60;
/// The default of `outbox status --max-age`.
const MAX_AGE: Duration = Duration::from_mins(5);
const REFRESH_SECONDS: u32 = 10;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let (name, window) = request.params.choice("window", WINDOWS)?;
    let (_, refreshes) = (request.params).choice("refresh", [("off", false), ("on", true)])?;
    let services = request.each(|outbox| async move {
        let status = outbox.status().await?;
        let activity = outbox.activity(window, POINTS).await;
        Ok((status, activity.map_err(Into::into)))
    });
    let services = services.await?;
    let mut findings = Vec::new();
    for (service, result) in &services {
        let own = match result {
            Ok((status, _)) => status.findings(MAX_AGE),
            Err(failure) => vec![Finding::critical(
                "unreachable",
                "the database can't be read, so its problems are unknown",
                &failure.message,
            )],
        };
        findings.extend(own.into_iter().map(|finding| (*service, finding)));
    }
    findings.sort_by_key(|(_, finding)| !finding.is_critical);
    let body = html! {
        @if findings.is_empty() {
            (notice(Tone::Good, html! { strong { "No problems in the databases." } " The console does not query the broker." }))
        }
        @for (service, finding) in &findings { (problem(service, finding)) }
        (parts::cards(&services, |_, (status, activity): &(_, Result<Vec<_>>)| html! {
            (numbers(status))
            (activity.as_deref().map_or_else(parts::failure, charts))
        }))
        @if let Some((status, _)) = services.iter().find_map(|(_, result)| result.as_ref().ok()) {
            p.muted { "Read at " (time(status.read_at)) ". The charts are estimates from the relay's journal." }
        }
    };
    Ok(View {
        refresh: refreshes.then_some(REFRESH_SECONDS),
        tools: html! {
            (parts::tabs(request, "window", name, WINDOWS.map(|(name, _)| name)))
            (parts::refresh_switch(request, refreshes))
        },
        ..View::new("Overview", body)
    })
}

fn problem(service: &str, finding: &Finding) -> Markup {
    let (tone, severity) = match finding.is_critical {
        true => (Tone::Bad, "Critical"),
        false => (Tone::Warn, "Warning"),
    };
    html! {
        div.notice.problem.(tone) {
            div {
                (badge(tone, severity)) strong { (service) } " · " (finding.problem)
                p.muted {
                    "Next: "
                    @if finding.remedy.starts_with("outbox ") { code { (finding.remedy) } } @else { (with_code(&finding.remedy)) }
                }
            }
            @if let Some((label, link)) = page_of(service, &finding.code) { a.button href=(link) { (label) } }
        }
    }
}

/// The page that shows what the remedy of a finding lists.
fn page_of(service: &str, code: &str) -> Option<(&'static str, Link)> {
    let at = |page: Page| page.of(service);
    Some(match code {
        "dead_letters" | "failing" => ("See the causes", at(Page::Failures)),
        "stalled" => (
            "See the messages",
            at(Page::Messages).with("state", "parked"),
        ),
        "unknown_calls" => ("See the calls", at(Page::Calls)),
        "overdue_sagas" => ("See the sagas", at(Page::Sagas).with("status", "overdue")),
        "missing_consumer" | "consumer_paused" => ("See the consumers", at(Page::Consumers)),
        "no_relay" | "old_backlog" | "relay_stopped" | "expired_lease" | "degraded" => {
            ("See the instances", at(Page::Relays))
        }
        _ => return None,
    })
}

fn numbers(status: &Status) -> Markup {
    let handled = status.consumers.iter().map(|one| one.per_second);
    let parked = |of: fn(&ParkedCounts) -> u64| {
        let consumers = status.consumers.iter().map(|one| &one.parked);
        total(consumers.chain([&status.relay.parked]).map(of))
    };
    let (dead, retrying) = (parked(|it| it.dead), parked(|it| it.retrying));
    html! {
        dl.numbers {
            div { dt { "Pending" } dd { (pending(status)) } }
            div { dt { "Published" } dd { (rate(status.relay.per_second)) } }
            div { dt { "Handled" } dd { (rate(handled.fold(0.0, |sum, one| sum + one))) } }
            div { dt { "Retrying" } dd { (retrying) } }
            div { dt { "Dead letters" } dd.bad[dead != "0"] { (dead) } }
            @if !status.sagas.is_empty() {
                div { dt { "Running sagas" } dd { (total(status.sagas.iter().map(|it| it.running))) } }
            }
        }
    }
}

/// The sum of counts that each have the ceiling of the status.
fn total(counts: impl Iterator<Item = u64> + Clone) -> String {
    let is_more = counts.clone().any(|count| count >= Status::MAX_COUNTED);
    match is_more {
        true => status_count(counts.sum()),
        false => number(counts.sum()),
    }
}

pub(super) fn pending(status: &Status) -> String {
    match (status.relay.pending, status.relay.max_pending) {
        (least, most) if most > least => format!("{} to {}", number(least), number(most)),
        (exact, _) => number(exact),
    }
}

fn charts(activity: &[ActivityPoint]) -> Markup {
    let series = |value: fn(&ActivityPoint) -> f64| {
        Vec::from_iter(activity.iter().map(|point| (point.at, value(point))))
    };
    let delays = series(|point| point.delay.unwrap_or_default().as_secs_f64());
    let delay = |seconds| text::duration(Duration::try_from_secs_f64(seconds).unwrap_or_default());
    html! {
        div.charts {
            (chart("Backlog", &series(|point| point.backlog as f64), |events| number(events as u64)))
            (chart("Delay", &delays, delay))
            (chart("Throughput", &series(|point| point.published_per_second), rate))
        }
    }
}
