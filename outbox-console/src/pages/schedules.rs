use maud::{Html, html};
use outbox_runtime::schedules::{Schedule, ScheduleState};

use super::ROWS;
use crate::failure::Result;
use crate::html::layout::View;
use crate::html::parts::{self, Tone, action, badge, table};
use crate::html::values::{or_dash, short, time};
use crate::link::Page;
use crate::request::Request;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let from = request.params.get("from").unwrap_or_default();
    let services =
        request.each(|outbox| async move { Ok(outbox.list_schedules(from, ROWS + 1).await?) });
    let cards = parts::cards(
        request,
        &services.await?,
        |service, schedules: &Vec<Schedule>| {
            let next = schedules.get(ROWS as usize);
            let next = next.map(|next| Page::Schedules.of(service).with("from", &next.name));
            let rows = schedules.iter().take(ROWS as usize);
            let rows = rows.map(|schedule| row(request, service, schedule));
            let columns = ["Schedule", "Cron", "State", "Last tick", "Next tick", ""];
            html! { (table(columns, rows, "No recurring events.")) (parts::next_page(next)) }
        },
    );
    let filter = parts::filter(request, &[("from", "From name")], &["service"]);
    Ok(View::new("Schedules", html! { (filter) (cards) }))
}

fn row(request: &Request, service: &str, schedule: &Schedule) -> [Html; 6] {
    let tone = match schedule.state {
        ScheduleState::Active => Tone::Good,
        ScheduleState::Stopped => Tone::Plain,
        _ => Tone::Bad,
    };
    let change = |name| parts::change(service, name).with("schedule", &schedule.name);
    [
        html! { strong { (short(&schedule.name)) } small { (schedule.event_type) } },
        html! { code { (schedule.expression) } small { (schedule.time_zone) } },
        html! {
            (badge(tone, schedule.state.as_str()))
            @if let Some(problem) = &schedule.problem { small { (problem) } }
        },
        or_dash(schedule.last_at.map(time)),
        time(schedule.next_at),
        html! {
            div.actions {
                @if schedule.state == ScheduleState::Active { (action(request, "Raise now", &change("raise"))) }
                @if !schedule.is_declared { (action(request, "End", &change("end"))) }
            }
        },
    ]
}
