//! Numbers, times and names.

use maud::{Html, html};
use outbox_runtime::MessageId;
use outbox_runtime::dead_letters::{MAX_COUNT, ParkedId, ParkedMessage};
use outbox_runtime::inspect::{Status, text};
use outbox_runtime::jobs::{JobCondition, JobState};
use time::OffsetDateTime;

use super::parts::{Tone, badge, with_code};
use crate::link::{Link, Page};

/// The characters of an error or a name in a list.
const MAX_CHARS: usize = 200;

/// A count of messages, which has a ceiling.
pub(crate) fn count(number: u64) -> String {
    text::count(number, MAX_COUNT.into())
}

/// A count of the status, which has a lower ceiling.
pub(crate) fn status_count(number: u64) -> String {
    text::count(number, Status::MAX_COUNTED)
}

pub(crate) fn number(number: u64) -> String {
    text::count(number, u64::MAX)
}

pub(crate) fn rate(per_second: f64) -> String {
    match per_second {
        ..10.0 => format!("{per_second:.1}/s"),
        _ => format!("{}/s", number(per_second.round() as u64)),
    }
}

pub(crate) fn time(at: OffsetDateTime) -> Html {
    let text = text::time(at);
    html! { time datetime=(text) { (text.replace('T', " ").replace('Z', " UTC")) } }
}

pub(crate) fn short(text: &str) -> String {
    text::shorten(text, MAX_CHARS)
}

/// A stored error in full. Older releases have stored some with secrets.
pub(crate) fn error(text: &str) -> Html {
    html! { span.error { (text::hide_passwords(text)) } }
}

/// An aggregate, whose id leads to its business processes.
pub(crate) fn aggregate(kind: Option<&str>, id: Option<&str>) -> Option<Html> {
    Some(html! { (short(kind?)) " " (process(id?)) })
}

pub(crate) fn or_dash(value: Option<impl maud::ToHtml>) -> Html {
    html! { @if let Some(value) = value { (value) } @else { span.muted { "–" } } }
}

pub(crate) fn consumer(name: Option<&str>) -> &str {
    match name {
        None => "(relay)",
        Some("") => "(no handler)",
        Some(name) => name,
    }
}

pub(crate) const fn tone(condition: JobCondition) -> Tone {
    match condition {
        JobCondition::Running => Tone::Good,
        JobCondition::Dead => Tone::Bad,
        _ if condition.is_stuck() => Tone::Warn,
        _ => Tone::Plain,
    }
}

/// The condition of a message, and since when it runs.
pub(crate) fn condition(message: &ParkedMessage) -> Html {
    let is_retry = message.condition == JobCondition::Running && message.attempts > 0;
    html! {
        @if message.condition.state() == JobState::Waiting && message.condition != JobCondition::Interrupted {
            (badge(tone(message.condition), "waiting")) small { (with_code(&message.condition.to_string())) }
        } @else {
            (badge(tone(message.condition), &message.condition.to_string()))
        }
        @if let Some(at) = message.running_since { small { "since " (time(at)) } }
        @if is_retry { small { "attempt " (message.attempts + 1) } }
    }
}

pub(crate) fn message_link(service: &str, id: ParkedId) -> Link {
    Page::Message.of(service).with("id", id)
}

/// A scheduled event has no position.
pub(crate) fn event_link(service: &str, position: Option<i64>, id: MessageId) -> Link {
    Page::Event
        .of(service)
        .with("id", id)
        .with_some("id", position)
}

/// An id that leads to its business process.
pub(crate) fn process(id: &str) -> Html {
    html! { @if !id.is_empty() { a href=(Page::Process.link().with("id", id)) { (short(id)) } } }
}
