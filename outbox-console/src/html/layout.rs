//! The frame around each page.

use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use maud::{DOCTYPE, Html, html};
use outbox_runtime::inspect::text::visible;

use super::parts;
use crate::access::Access;
use crate::failure::Failure;
use crate::link::{Link, Page};

pub(crate) const STYLE: &str = include_str!("style.css");
pub(crate) const ICON: &str = include_str!("icon.svg");
/// The end of each page.
pub(crate) const END: &str = "</main></body></html>";

/// The entries of the menu, each with the pages that belong to it.
const MENU: [(&str, Page, &[Page]); 9] = [
    ("Overview", Page::Overview, &[]),
    ("Failures", Page::Failures, &[Page::Messages, Page::Message]),
    ("Events", Page::Events, &[Page::Event]),
    ("Consumers", Page::Consumers, &[]),
    ("Relays", Page::Relays, &[]),
    ("Sagas", Page::Sagas, &[Page::Saga]),
    ("Schedules", Page::Schedules, &[]),
    ("Calls", Page::Calls, &[]),
    ("Audit", Page::Audit, &[]),
];

/// The content of a page.
pub(crate) struct View {
    pub(crate) title: String,
    pub(crate) body: Html,
    pub(crate) status: StatusCode,
    /// The seconds after which the browser loads the page again, and the link to the page.
    pub(crate) refresh: Option<(u32, Link)>,
    /// Links beside the title.
    pub(crate) tools: Html,
}

impl View {
    pub(crate) fn new(title: impl Into<String>, body: Html) -> Self {
        Self {
            title: title.into(),
            body,
            status: StatusCode::OK,
            refresh: None,
            tools: html! {},
        }
    }

    pub(crate) fn of_failure(failure: &Failure) -> Self {
        let title = failure.status.canonical_reason().unwrap_or("Error");
        Self {
            status: failure.status,
            ..Self::new(title, parts::failure(failure))
        }
    }

    pub(crate) fn respond(self, access: &Access, page: Option<Page>) -> Response {
        (
            self.status,
            axum::response::Html(self.begin(access, page) + END),
        )
            .into_response()
    }

    /// The page without its [`END`], so that more can follow.
    pub(crate) fn begin(&self, access: &Access, page: Option<Page>) -> String {
        let mut text = finish(html! {
            (DOCTYPE)
            html lang="en" {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    @if let Some((seconds, _)) = &self.refresh {
                        meta http-equiv="refresh" content=(seconds);
                    }
                    title { (self.title) " · outbox" }
                    link rel="stylesheet" href="style.css";
                    link rel="icon" href="icon.svg";
                }
                body {
                    a.skip href="#main" { "Skip to the content" }
                    (header(access, page, self.refresh.as_ref().map(|(_, link)| link)))
                    main #main {
                        div.title { h1 { (self.title) } div.tools { (self.tools) } }
                        (self.body)
                    }
                }
            }
        });
        text.truncate(text.len() - END.len());
        text
    }
}

/// Turns markup into the text of a response.
pub(crate) fn finish(markup: Html) -> String {
    visible(&markup.into_string()).into_owned()
}

/// A reload would erase what is being typed. So on a page that reloads, the search field is a link that stops the reloads
/// and focuses the real field.
fn header(access: &Access, page: Option<Page>, reloading: Option<&Link>) -> Html {
    html! {
        header {
            div.bar {
                a.brand href=(Page::Overview.link()) { img src="icon.svg" alt="" width="24" height="24"; "outbox" }
                @if let Some(link) = reloading {
                    a.search href={ (link.clone().with("refresh", "off")) "#search" } { "Find an order, message or saga" }
                } @else {
                    form role="search" action=(Page::Process.link()) {
                        input #search type="search" name="id" required aria-label="Id of an order, a message or a saga"
                            placeholder="Id of an order, message or saga" autocapitalize="off" spellcheck="false";
                        button { "Find" }
                    }
                }
                span.user { (access.operator.as_deref().unwrap_or("view only")) }
            }
            nav aria-label="Pages" {
                @for (name, own, others) in MENU {
                    @let is_current = page.is_some_and(|page| page == own || others.contains(&page));
                    a href=(own.link()) aria-current=[is_current.then_some("page")] { (name) }
                }
            }
        }
    }
}
