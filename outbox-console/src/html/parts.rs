//! Badges, tables, cards and forms.

use maud::{Html, Output, ToHtml, html};
use outbox_runtime::MessageId;
use outbox_runtime::inspect::SearchLimit;

use crate::failure::{Failure, Result};
use crate::link::{Link, Page};
use crate::request::Request;

/// The characters of a payload that a page shows.
const MAX_PAYLOAD_CHARS: usize = 65_536;

/// A colour. A text always says the same.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tone {
    Plain,
    Good,
    Warn,
    Bad,
}

impl ToHtml for Tone {
    fn append_html_to(&self, output: &mut Output) {
        output.push(match self {
            Self::Plain => "plain",
            Self::Good => "good",
            Self::Warn => "warn",
            Self::Bad => "bad",
        });
    }
}

pub(crate) fn badge(tone: Tone, text: &str) -> Html {
    html! { span.badge.(tone) { (text) } }
}

pub(crate) fn notice(tone: Tone, content: impl ToHtml) -> Html {
    html! { div.notice.(tone) { (content) } }
}

pub(crate) fn failure(failure: &Failure) -> Html {
    html! { div.notice.bad role="alert" { (sentence(&failure.message)) } }
}

pub(crate) fn search_limit(request: &Request, limit: &SearchLimit) -> Html {
    let text = html! {
        strong { (request.shown_name(&limit.service)) } " · " (limit.problem)
        @if let Some(sql) = &limit.create_index { p.muted { "To search all, create an index: " code { (sql) } } }
    };
    notice(Tone::Plain, text)
}

/// Shows what is between backticks as code.
pub(crate) fn with_code(text: &str) -> Html {
    html! {
        @for (index, part) in text.split('`').enumerate() {
            @if index % 2 == 1 { code { (part) } } @else { (part) }
        }
    }
}

/// A repair that only the command makes.
pub(crate) fn command(when: &str, command: &str) -> Html {
    html! { p.muted { (when) ": " code { (command) } } }
}

/// Errors begin with a small letter.
fn sentence(text: &str) -> Html {
    let mut chars = text.chars();
    let first = chars.next().map(|first| first.to_ascii_uppercase());
    with_code(&String::from_iter(first.into_iter().chain(chars)))
}

/// A table, or the text `empty`. On a phone, each row is a block in which the cells have labels.
pub(crate) fn table<const N: usize>(
    columns: [&str; N],
    rows: impl IntoIterator<Item = [Html; N]>,
    empty: &str,
) -> Html {
    let rows = Vec::from_iter(rows);
    html! {
        @if rows.is_empty() {
            p.empty { (empty) }
        } @else {
            table.list {
                thead { tr { @for column in columns {
                    @if column.is_empty() { td {} } @else { th scope="col" { (column) } }
                } } }
                tbody { @for row in rows {
                    tr { @for (column, cell) in columns.iter().zip(row) { td data-label=(column) { div { (cell) } } } }
                } }
            }
        }
    }
}

pub(crate) fn fields<'a>(fields: impl IntoIterator<Item = (&'a str, Html)>) -> Html {
    html! { dl.fields { @for (name, value) in fields { div { dt { (name) } dd { (value) } } } } }
}

pub(crate) fn card(title: &str, content: impl ToHtml) -> Html {
    html! { section.card { h2 { (title) } (content) } }
}

/// A card for each service, with its result or its failure.
pub(crate) fn cards<T>(
    request: &Request,
    results: &[(&str, Result<T>)],
    render: impl Fn(&str, &T) -> Html,
) -> Html {
    html! {
        @for (service, result) in results {
            (card(request.shown_name(service), result.as_ref().map_or_else(failure, |result| render(service, result))))
        }
    }
}

/// The link to the dry run of a change, if the user may make it.
pub(crate) fn action(request: &Request, label: &str, link: &Link) -> Html {
    html! { @if request.may_operate() { a.button href=(link) { (label) "…" } } }
}

pub(crate) fn change(service: &str, action: &str) -> Link {
    Page::Change.of(service).with("action", action)
}

/// The button that stops a running job. The dry run finds its parked message.
pub(crate) fn stop(request: &Request, service: &str, consumer: &str, id: MessageId) -> Html {
    let link = change(service, "discard")
        .with("job", id)
        .with("consumer", consumer);
    action(request, "Stop", &link)
}

/// Links that set a parameter of the page, and return to its first rows.
pub(crate) fn tabs<'a>(
    request: &Request,
    name: &str,
    current: &str,
    values: impl IntoIterator<Item = &'a str>,
) -> Html {
    html! {
        nav.tabs aria-label=(name) {
            @for value in values {
                a href=(request.link().without("after").with(name, value))
                    aria-current=[(value == current).then_some("true")] {
                    @if name == "service" { (request.shown_name(value)) } @else { (value.replace('_', " ")) }
                }
            }
        }
    }
}

pub(crate) fn service_tabs(request: &Request, current: &str) -> Html {
    let names = request.services.iter().map(|service| service.name.as_str());
    html! { @if request.services.len() > 1 { (tabs(request, "service", current, names)) } }
}

/// A form with a field for each parameter of `inputs`. It keeps the parameters of `kept`.
pub(crate) fn filter(request: &Request, inputs: &[(&str, &str)], kept: &[&str]) -> Html {
    html! {
        form.filter action=(request.page.link()) {
            @for name in kept {
                @if let Some(value) = request.params.get(name) { input type="hidden" name=(name) value=(value); }
            }
            @for (name, label) in inputs {
                label { (label) input name=(name) value=[request.params.get(name)] autocapitalize="off" spellcheck="false"; }
            }
            button { "Filter" }
        }
    }
}

pub(crate) fn next_page(link: Option<Link>) -> Html {
    html! { @if let Some(link) = link { p.more { a.button href=(link) rel="next" { "Next page" } } } }
}

/// A payload or a state, if the user may see it. It is folded, so that a shared screen does not show it.
pub(crate) fn payload(request: &Request, label: &str, json: &str) -> Html {
    let end = json.char_indices().nth(MAX_PAYLOAD_CHARS);
    let (shown, rest) = json.split_at(end.map_or(json.len(), |(at, _)| at));
    html! {
        @if request.access.sees_payloads {
            details {
                summary { (label) }
                pre { @for line in shown.lines() { (line) br; } }
                @if !rest.is_empty() {
                    p.muted { "This is only the beginning. The command shows all of it with " code { "--show-payload" } "." }
                }
            }
        } @else {
            p.muted { (label) ": hidden for your role." }
        }
    }
}

/// The link that turns the refresh of a page on or off.
pub(crate) fn refresh_switch(request: &Request, is_on: bool) -> Html {
    let (value, label) = match is_on {
        true => ("off", "Stop refreshing"),
        false => ("on", "Keep refreshing"),
    };
    html! { a.button href=(request.link().with("refresh", value)) { (label) } }
}
