use std::time::Duration;

use maud::{Html, html};
use outbox_runtime::inspect::{ActivityPoint, Finding, ParkedCounts, Status, text};

use crate::failure::Result;
use crate::html::chart::{POINTS, WINDOWS, chart, delay_chart};
use crate::html::layout::View;
use crate::html::parts::{self, Tone, badge, notice, with_code};
use crate::html::values::{count, number, rate, short, status_count, time};
use crate::link::{Link, Page};
use crate::request::Request;
use crate::service::Outbox;

/// The default of `outbox status --max-age`.
pub(super) const MAX_AGE: Duration = Duration::from_mins(5);
const REFRESH_SECONDS: u32 = 10;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let (name, window) = request.params.choice("window", WINDOWS)?;
    let (_, refreshes) = (request.params).choice("refresh", [("off", false), ("on", true)])?;
    let read_all = |outbox: Outbox| async move {
        let (status, activity) = read(outbox.clone(), window).await?;
        Ok((status, activity, Setup::read(&outbox).await))
    };
    let services = request.each(read_all).await?;
    let mut findings = Vec::new();
    for (service, result) in &services {
        let own = match result {
            Ok((status, _, setup)) => [status.findings(MAX_AGE), setup.findings.clone()].concat(),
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
        @for (service, finding) in &findings { (problem(request, service, finding)) }
        @for (service, result) in &services {
            @if let Ok((status, ..)) = result { (final_failures(request, service, status)) }
        }
        (parts::cards(request, &services, |_, (status, activity, setup): &(_, Result<Vec<_>>, Setup)| html! {
            (numbers(status))
            (super::consumers::job_queues(status))
            @for note in &setup.notes { p.muted { (with_code(note)) } }
            (activity.as_deref().map_or_else(parts::failure, charts))
        }))
        @if let Some((status, ..)) = services.iter().find_map(|(_, result)| result.as_ref().ok()) {
            p.muted { "Read at " (time(status.read_at)) ". The charts are estimates." }
        }
    };
    Ok(View {
        refresh: refreshes.then(|| (REFRESH_SECONDS, request.link())),
        tools: html! {
            (parts::tabs(request, "window", name, WINDOWS.map(|(name, _)| name)))
            (parts::refresh_switch(request, refreshes))
        },
        ..View::new("Overview", body)
    })
}

/// What `outbox status` says about the tables themselves.
#[derive(Default)]
struct Setup {
    /// The service's tables with another schema or prefix, if it has never used these.
    findings: Vec<Finding>,
    /// Other tables whose service is unknown. They need no attention.
    notes: Vec<String>,
}

impl Setup {
    /// A failure leaves it empty, because the status is still useful.
    async fn read(outbox: &Outbox) -> Self {
        let mut setup = Self::default();
        for other in outbox.other_outboxes().await.unwrap_or_default() {
            match other.code.as_str() {
                "other_schema" => setup.findings.push(other),
                "unknown_outbox" => setup
                    .notes
                    .push(format!("Note: {}; {}.", other.problem, other.remedy)),
                _ => {}
            }
        }
        setup
    }
}

/// Reads the status, and the points of the charts. The last one has the delays of the status, because no instance records
/// those of a stopped consumer.
pub(super) async fn read(
    outbox: Outbox,
    window: Duration,
) -> Result<(Status, Result<Vec<ActivityPoint>>)> {
    outbox.check_migrations().await?;
    let status = outbox.status().await?;
    let mut activity = outbox.activity(window, POINTS).await;
    if let Some(present) = activity.iter_mut().flatten().next_back() {
        for consumer in &status.consumers {
            let own = present.consumers.entry(consumer.name.clone()).or_default();
            own.delay = own.delay.max(consumer.delay);
        }
    }
    Ok((status, activity.map_err(Into::into)))
}

fn problem(request: &Request, service: &str, finding: &Finding) -> Html {
    let (tone, severity) = match finding.is_critical {
        true => (Tone::Bad, "Critical"),
        false => (Tone::Warn, "Warning"),
    };
    html! {
        div.notice.problem.(tone) {
            div {
                (badge(tone, severity)) strong { (request.shown_name(service)) } " · " (text::hide_passwords(&finding.problem))
                p.muted {
                    "Next: "
                    @if finding.remedy.starts_with("outbox ") { code { (finding.remedy) } } @else { (with_code(&finding.remedy)) }
                }
            }
            @if let Some((label, link)) = page_of(service, &finding.code) { a.button href=(link) { (label) } }
        }
    }
}

/// They need no operator, so they are not a problem.
fn final_failures(request: &Request, service: &str, status: &Status) -> Html {
    let causes = &status.final_failures;
    html! {
        @if let Some(first) = causes.first() {
            div.notice.problem.(Tone::Plain) {
                div {
                    strong { (request.shown_name(service)) } " · "
                    (count(causes.iter().map(|it| it.messages).sum())) " final failure(s) in the last 24 hours"
                    p.muted { "Most frequent, in " (short(&first.consumer)) ": " span.error { (short(&first.example)) } }
                }
                a.button href=(Page::Failures.of(service)) { "See the causes" }
            }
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
        "overdue_schedules" => ("See the schedules", at(Page::Schedules)),
        "overdue_sagas" => ("See the sagas", at(Page::Sagas).with("status", "overdue")),
        "late_consumer" | "late_reader" | "missing_consumer" | "consumer_paused" => {
            ("See the consumers", at(Page::Consumers))
        }
        "no_relay" | "old_backlog" | "relay_stopped" | "expired_lease" | "degraded" => {
            ("See the instances", at(Page::Relays))
        }
        _ => return None,
    })
}

fn numbers(status: &Status) -> Html {
    let handled = status.consumers.iter().map(|one| one.per_second);
    let parked = |of: fn(&ParkedCounts) -> u64| {
        let consumers = status.consumers.iter().map(|one| &one.parked);
        total(consumers.chain([&status.relay.parked]).map(of))
    };
    let delays = status.consumers.iter().map(|one| one.delay);
    let delay = delays
        .chain(status.relay.oldest_age)
        .max()
        .unwrap_or_default();
    let dead = parked(|it| it.dead);
    let retrying = parked(|it| it.retrying);
    html! {
        dl.numbers {
            div { dt { "Longest delay" } dd.bad[delay > MAX_AGE] { (text::duration(delay)) } }
            div { dt { "Pending" } dd { (pending(status)) } }
            div { dt { "Published" } dd { (rate(status.relay.per_second)) } }
            div { dt { "Handled" } dd { (rate(handled.fold(0.0, |sum, one| sum + one))) } }
            div { dt { "Retrying" } dd { (retrying) } }
            div { dt { "Dead letters" } dd.bad[dead != "0"] { (dead) } }
            @if !status.running.is_empty() { div { dt { "Running jobs" } dd { (number(status.running.len() as u64)) } } }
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

fn charts(activity: &[ActivityPoint]) -> Html {
    html! {
        div.charts {
            (delay_chart("Delay of consumers", activity, |point| point.consumers.values().map(|it| it.delay).max()))
            (delay_chart("Delay of the relay", activity, |point| point.delay))
            (chart("Backlog", activity, |point| point.backlog as f64, |events| number(events as u64)))
            (chart("Throughput", activity, |point| point.published_per_second, rate))
        }
    }
}
