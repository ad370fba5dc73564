use maud::{Html, html};
use outbox_runtime::inspect::{
    ActivityPoint, ConsumerStatus, HandlerState, HandlerStatus, QueueKey, ReaderStatus,
    RunningMessage, Status, text,
};

use super::messages::of_consumer;
use super::overview::{MAX_AGE, read};
use crate::failure::Result;
use crate::html::chart::{WINDOWS, chart, delay_chart};
use crate::html::layout::View;
use crate::html::parts::{self, Tone, action, badge, table};
use crate::html::values::{
    consumer, count, number, or_dash, process, rate, short, status_count, time,
};
use crate::link::Page;
use crate::request::Request;

pub(crate) async fn show(request: &Request) -> Result<View> {
    let (period, window) = request.params.choice("window", WINDOWS)?;
    let services = request.each(|outbox| read(outbox, window));
    let body = parts::cards(request, &services.await?, |service, (status, activity)| {
        let rows = status.consumers.iter().map(|it| row(request, service, it));
        let columns = [
            "Consumer", "State", "Delay", "Handled", "Parked", "Dead", "",
        ];
        html! {
            (table(columns, rows, "No consumer has started."))
            (job_queues(status))
            @for queue in &status.rate_queues {
                p { strong { (short(&queue.call)) } " waits for the rate limit until " (time(status.read_at + queue.wait)) "." }
            }
            @if !status.running.is_empty() {
                h3 { "Running for more than 5 seconds" }
                (table(["Consumer", "Message", "Instance", "Since", ""], status.running.iter().map(|it| running(request, service, status, it)), ""))
            }
            @if !status.readers.is_empty() {
                h3 { "Readers of the outbox" }
                (table(["Reader", "State", "Events behind", "Oldest"], status.readers.iter().map(reader), ""))
            }
            (forget_commands(service, status))
            (activity.as_deref().map_or_else(parts::failure, |activity| charts(status, activity)))
        }
    });
    Ok(View {
        tools: parts::tabs(request, "window", period, WINDOWS.map(|(name, _)| name)),
        ..View::new("Consumers", body)
    })
}

/// A sentence for each consumer whose jobs wait for a slot, and the busiest keys of each queue.
pub(super) fn job_queues(status: &Status) -> Html {
    html! {
        @for consumer in &status.consumers {
            @if let Some(queue) = &consumer.job_queue {
                p {
                    strong { (short(&consumer.name)) } ": " (queue) "."
                    @if queue.busiest_keys.is_none() {
                        " The limit of each instance is the " code { "concurrency" } " of "
                        @if let Some(call) = &queue.call { "the call " (short(call)) } @else { code { "ConsumerOptions" } }
                        ". If far fewer jobs run, the instances are busy with other work, and a higher value won't help."
                    }
                }
                @if let Some(keys) = queue.busiest_keys.as_ref().filter(|keys| !keys.is_empty()) {
                    (table(["Busiest keys", "Running", "Waiting"], keys.iter().map(queue_key), ""))
                }
            }
        }
    }
}

fn queue_key(key: &QueueKey) -> [Html; 3] {
    [
        html! {
            (short(&key.key))
            @if key.is_at_limit { small { "at its limit " code { "each" } } }
        },
        html! { (key.running) },
        html! { (status_count(key.waiting)) },
    ]
}

fn forget_commands(service: &str, status: &Status) -> Html {
    let missing = status
        .consumers
        .iter()
        .filter(|it| it.state() == Some(HandlerState::Missing));
    let stopped = status
        .readers
        .iter()
        .filter(|it| !it.is_running && Some(it.name()) != status.group.as_deref());
    let options = format!("{} --dry-run", text::option("--service", service));
    html! {
        @for name in missing.map(|it| it.name.as_str()).chain(stopped.map(ReaderStatus::name)) {
            (parts::command(&format!("If {} was removed on purpose", short(name)), &text::command("consumers forget", &[name], &options)))
        }
    }
}

fn charts(status: &Status, activity: &[ActivityPoint]) -> Html {
    let current = status
        .consumers
        .iter()
        .filter(|it| it.state() > Some(HandlerState::Ended));
    html! {
        @for consumer in current {
            @let own = |point: &ActivityPoint| point.consumers.get(&consumer.name).copied().unwrap_or_default();
            h3 { (short(&consumer.name)) }
            div.charts {
                (delay_chart("Delay", activity, |point| Some(own(point).delay)))
                (chart("Handled", activity, |point| own(point).handled_per_second, rate))
            }
        }
    }
}

fn row(request: &Request, service: &str, status: &ConsumerStatus) -> [Html; 7] {
    let list = |state: &str, messages| {
        let link = Page::Messages.of(service).with("state", state);
        html! { @if messages > 0 { a href=(of_consumer(link, Some(&status.name))) { (status_count(messages)) } } @else { "0" } }
    };
    let change = |label, name| {
        let link = parts::change(service, name).with("consumer", &status.name);
        action(request, label, &link)
    };
    [
        html! {
            strong { (short(consumer(Some(&status.name)))) }
            small { (Vec::from_iter(status.handlers.iter().map(handler)).join(", ")) }
        },
        html! {
            @if let Some(pause) = &status.paused {
                (badge(Tone::Warn, "paused"))
                small { "by " (pause.operator) " at " (time(pause.since)) ": " (pause.reason) }
                @if !pause.unconfirmed.is_empty() { small { strong { "Not yet stopped in " (pause.unconfirmed.join(", ")) } } }
            } @else if let Some(state) = status.state() {
                (badge(tone(state), state.as_str()))
            }
        },
        html! {
            @let delay = text::duration(status.delay);
            @if status.delay > MAX_AGE { (badge(Tone::Bad, &delay)) } @else { (delay) }
            @if let Some(queue) = &status.job_queue {
                small { (count(queue.waiting)) " job(s) wait" @if queue.busiest_keys.is_none() { " for a slot" } }
            }
            @if let Some(backlog) = status.backlog_beside_jobs() {
                small { (backlog) }
            }
        },
        html! { (rate(status.per_second)) },
        html! {
            (list("parked", status.parked.total))
            @for (condition, jobs) in &status.conditions { small { (parts::with_code(&condition.to_string())) ": " (number(*jobs)) } }
        },
        list("dead", status.parked.dead),
        html! {
            div.actions {
                @if status.paused.is_some() {
                    (change("Resume", "resume"))
                } @else if status.state().is_some_and(|state| state != HandlerState::Ended) {
                    (change("Pause", "pause"))
                }
            }
        },
    ]
}

fn running(request: &Request, service: &str, status: &Status, one: &RunningMessage) -> [Html; 5] {
    [
        html! { strong { (short(&one.consumer)) } small { (short(&one.event_type)) } },
        process(&one.message_id.to_string()),
        html! { (short(&one.process)) },
        html! { (time(status.read_at - one.running_for)) small { (text::duration(one.running_for)) } },
        html! { @if one.call.is_some() { (parts::stop(request, service, &one.consumer, one.message_id)) } },
    ]
}

fn reader(reader: &ReaderStatus) -> [Html; 4] {
    [
        html! {
            strong { (short(reader.name())) }
            @if reader.history_of.is_some() { small { "reads the history, in " (short(&reader.group)) } }
        },
        match (reader.is_running, reader.behind) {
            (true, _) => badge(Tone::Good, "running"),
            (false, 0) => badge(Tone::Plain, "stopped"),
            (false, _) => badge(Tone::Warn, "stopped"),
        },
        html! { @if reader.behind > 0 { "up to " } (number(reader.behind)) },
        or_dash(reader.oldest_age.map(text::duration)),
    ]
}

const fn tone(state: HandlerState) -> Tone {
    match state {
        HandlerState::Running => Tone::Good,
        HandlerState::Missing => Tone::Bad,
        _ => Tone::Plain,
    }
}

fn handler(handler: &HandlerStatus) -> String {
    let name = short(&handler.event_type);
    let event = match handler.versions {
        (oldest, newest) if oldest == newest => format!("{name} v{newest}"),
        (oldest, newest) => format!("{name} v{oldest}-{newest}"),
    };
    match handler.state {
        HandlerState::Running => event,
        state => format!("{event} ({})", state.as_str()),
    }
}
