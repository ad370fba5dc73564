//! The addresses of the pages. All pages are in one folder, so a link is relative and needs no prefix.

use std::fmt::Display;
use std::str::FromStr;

use maud::{Output, ToHtml};
use outbox_runtime::operations::MessageRef;

use crate::failure::{Failure, Result};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Page {
    Overview,
    Failures,
    Messages,
    Message,
    Process,
    Events,
    Event,
    Consumers,
    Relays,
    Sagas,
    Saga,
    Schedules,
    Calls,
    Audit,
    Change,
}

const PATHS: [(Page, &str); 15] = [
    (Page::Overview, "overview"),
    (Page::Failures, "failures"),
    (Page::Messages, "messages"),
    (Page::Message, "message"),
    (Page::Process, "process"),
    (Page::Events, "events"),
    (Page::Event, "event"),
    (Page::Consumers, "consumers"),
    (Page::Relays, "relays"),
    (Page::Sagas, "sagas"),
    (Page::Saga, "saga"),
    (Page::Schedules, "schedules"),
    (Page::Calls, "calls"),
    (Page::Audit, "audit"),
    (Page::Change, "change"),
];

impl Page {
    pub(crate) fn at(path: &str) -> Option<Self> {
        let found = PATHS.iter().find(|(_, own)| *own == path);
        found.map(|(page, _)| *page)
    }

    pub(crate) fn path(self) -> &'static str {
        let found = PATHS.iter().find(|(page, _)| *page == self);
        found.map_or("", |(_, path)| path)
    }

    pub(crate) fn link(self) -> Link {
        Link {
            page: self,
            params: Params::default(),
        }
    }

    pub(crate) fn of(self, service: &str) -> Link {
        self.link().with("service", service)
    }
}

/// The parameters of a query or a form.
#[derive(Clone, Default)]
pub(crate) struct Params(Vec<(String, String)>);

impl Params {
    pub(crate) fn decode(text: &[u8]) -> Result<Self> {
        let pairs = Vec::from_iter(form_urlencoded::parse(text).into_owned());
        match pairs.iter().find(|(_, value)| value.contains('\0')) {
            Some((name, _)) => Err(Failure::invalid(format!(
                "`{name}` contains a NUL character; remove it"
            ))),
            None => Ok(Self(pairs)),
        }
    }

    /// The exact value, which can be empty.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        let found = self.0.iter().find(|(own, _)| own == name);
        found.map(|(_, value)| value.as_str())
    }

    pub(crate) fn require(&self, name: &str) -> Result<&str> {
        let missing = || format!("the parameter `{name}` is missing; follow a link of the console");
        self.get(name).ok_or_else(|| Failure::invalid(missing()))
    }

    /// The value of a field that a user fills in, without the spaces around it. `None` if it is empty.
    pub(crate) fn typed(&self, name: &str) -> Option<&str> {
        self.get(name).map(str::trim).filter(|it| !it.is_empty())
    }

    pub(crate) fn parse<T: FromStr>(&self, name: &str) -> Result<Option<T>> {
        self.typed(name).map(|it| parse(name, it)).transpose()
    }

    pub(crate) fn parse_required<T: FromStr>(&self, name: &str) -> Result<T> {
        parse(name, self.require(name)?.trim())
    }

    /// The messages that the parameter names. It can be repeated.
    pub(crate) fn messages(&self, name: &str) -> Result<Vec<MessageRef>> {
        let ids = self.0.iter().filter(|(own, _)| own == name);
        ids.map(|(_, id)| message(id)).collect()
    }

    pub(crate) fn message(&self, name: &str) -> Result<MessageRef> {
        message(self.require(name)?)
    }

    /// The value that the parameter names. Default: the first.
    pub(crate) fn choice<T: Copy, const N: usize>(
        &self,
        name: &str,
        choices: [(&'static str, T); N],
    ) -> Result<(&'static str, T)> {
        let wanted = self.typed(name);
        let mut all = choices.into_iter();
        let found = all.find(|(own, _)| wanted.is_none_or(|wanted| wanted == *own));
        found.ok_or_else(|| {
            let names = choices.map(|(own, _)| own).join(", ");
            Failure::invalid(format!("`{name}` must be one of {names}"))
        })
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(name, _)| name.as_str())
    }
}

fn parse<T: FromStr>(name: &str, text: &str) -> Result<T> {
    let invalid = || format!("`{name}` is invalid; copy it from a page of the console");
    text.parse().map_err(|_| Failure::invalid(invalid()))
}

fn message(id: &str) -> Result<MessageRef> {
    MessageRef::parse(id).ok_or_else(|| {
        Failure::invalid("`id` is invalid; copy it from a page of the console, or from the log")
    })
}

/// A page with its parameters.
#[derive(Clone)]
pub(crate) struct Link {
    pub(crate) page: Page,
    pub(crate) params: Params,
}

impl Link {
    pub(crate) fn with(self, name: &str, value: impl Display) -> Self {
        let mut link = self.without(name);
        link.params.0.push((name.to_owned(), value.to_string()));
        link
    }

    /// Repeats the parameter for each value.
    pub(crate) fn with_all(self, name: &str, values: &[impl Display]) -> Self {
        let mut link = self.without(name);
        link.params.0.extend(
            values
                .iter()
                .map(|value| (name.to_owned(), value.to_string())),
        );
        link
    }

    pub(crate) fn with_some(self, name: &str, value: Option<impl Display>) -> Self {
        match value {
            Some(value) => self.with(name, value),
            None => self,
        }
    }

    pub(crate) fn without(mut self, name: &str) -> Self {
        self.params.0.retain(|(own, _)| own != name);
        self
    }
}

impl ToHtml for Link {
    fn append_html_to(&self, output: &mut Output) {
        output.push(self.page.path());
        if !self.params.0.is_empty() {
            let mut query = form_urlencoded::Serializer::new(String::new());
            output.push("?");
            output.push(query.extend_pairs(&self.params.0).finish());
        }
    }
}
