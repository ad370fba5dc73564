//! Draws descriptions as a Mermaid flowchart.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use super::file::{FILE_NAME, Handler, Service};
use crate::contracts::Mode;
use crate::error::ContractError;
use crate::files::{self, Update};

const START: &str = "<!-- service map -->";
const END: &str = "<!-- end of service map -->";
const LEGEND: &str = "Rounded boxes are events. Solid arrows come from the attributes and the app. Dotted arrows are \
                      declared in the test; a handler can raise more events.";

/// A test that keeps a map of services in a Markdown file: what raises each event, and what handles it.
///
/// It reads the files of [`Description`](crate::Description), so run it after them in the same test.
#[derive(Debug)]
#[must_use = "call `check`"]
pub struct ServiceMap {
    file: PathBuf,
    folders: Vec<PathBuf>,
}

impl ServiceMap {
    /// Starts a map of the services whose `service.json` is in these folders.
    ///
    /// The map stands between the lines `<!-- service map -->` and `<!-- end of service map -->` of `file`. Without
    /// them, it is appended.
    pub fn in_file(
        file: impl Into<PathBuf>,
        folders: impl IntoIterator<Item = impl Into<PathBuf>>,
    ) -> Self {
        Self {
            file: file.into(),
            folders: folders.into_iter().map(Into::into).collect(),
        }
    }

    /// Checks that the map is current. With the environment variable `OUTBOX_CONTRACTS=write`, it updates it.
    ///
    /// # Errors
    /// Those of [`run`](Self::run). [`ContractError::Setup`] if the variable has another value, or asks to write while
    /// the variable `CI` is set.
    pub fn check(self) -> Result<(), ContractError> {
        self.run(Mode::from_env()?)
    }

    /// Like [`check`](Self::check), without environment variables.
    ///
    /// # Errors
    /// [`ContractError::Outdated`] in [`Mode::Check`]. [`ContractError::File`] for a missing or invalid description, or
    /// unpaired markers. [`ContractError::Setup`] without a folder.
    pub fn run(self, mode: Mode) -> Result<(), ContractError> {
        let chart = draw(&self.services()?);
        let old = files::read_text(&self.file)?.unwrap_or_default();
        let newline = if old.contains("\r\n") { "\r\n" } else { "\n" };
        let map =
            format!("{START}\n```mermaid\n{chart}\n```\n\n{LEGEND}\n{END}").replace('\n', newline);
        let around = old
            .split_once(START)
            .and_then(|(before, rest)| Some((before, rest.split_once(END)?.1)));
        let text = match (
            around,
            old.matches(START).count() + old.matches(END).count(),
        ) {
            (Some((before, after)), 2) => format!("{before}{map}{after}"),
            _ if old.is_empty() => map + newline,
            (_, 0) => format!("{old}{newline}{map}{newline}"),
            _ => {
                return Err(files::invalid(
                    &self.file,
                    format!("has unpaired markers; keep one `{START}`, followed by one `{END}`"),
                ));
            }
        };
        mode.apply(Vec::from_iter((text != old).then_some(Update {
            path: self.file,
            text,
        })))
    }

    fn services(&self) -> Result<Vec<Service>, ContractError> {
        if self.folders.is_empty() {
            return Err(ContractError::Setup(
                "the map has no service; pass the folder of a `Description`".to_owned(),
            ));
        }
        let mut services = Vec::<Service>::new();
        for path in BTreeSet::from_iter(self.folders.iter().map(|folder| folder.join(FILE_NAME))) {
            let missing = || {
                files::invalid(
                    &path,
                    "is missing; write it with `Description` before the map",
                )
            };
            services.push(files::read(&path)?.ok_or_else(missing)?);
        }
        Ok(services)
    }
}

fn draw(services: &[Service]) -> String {
    let raised = BTreeSet::from_iter(services.iter().flat_map(Service::raised));
    let handled = BTreeSet::from_iter(services.iter().flat_map(Service::handled));
    let mut events = &raised | &handled;
    events.extend(services.iter().flat_map(|one| one.events.keys()));
    let mut chart = Chart::default();
    for event in events {
        let mut notes = String::new();
        if !raised.contains(event) {
            notes += "<br>no known source";
        }
        if !handled.contains(event) {
            notes += "<br>no handler";
        }
        let class = if notes.is_empty() {
            "event"
        } else {
            "unmatched"
        };
        let id = chart.id("event", event);
        chart.add(format!("{id}([\"{}{notes}\"]):::{class}", escape(event)));
    }
    for service in services {
        if services.len() > 1 {
            chart.owner = format!(" in {}", service.service);
        }
        chart.service(service);
    }
    chart.add("classDef event fill:#dff3e3,stroke:#2e7d45,color:#000".to_owned());
    chart.add("classDef unmatched fill:#ffe9c7,stroke:#b35c00,color:#000".to_owned());
    format!("flowchart LR\n  {}", chart.lines.join("\n  "))
}

#[derive(Default)]
struct Chart {
    lines: Vec<String>,
    /// The kind and the name behind each id.
    ids: BTreeMap<String, (String, String)>,
    /// Names the current service in labels, if there are several.
    owner: String,
}

impl Chart {
    fn service(&mut self, service: &Service) {
        for (name, aggregate) in &service.aggregates {
            let id = self.node("aggregate", name, ["[(", ")]"]);
            self.raises(&id, "-->", &aggregate.raises);
        }
        for (name, schedule) in &service.schedules {
            let id = self.node("schedule", name, ["[/", "/]"]);
            self.raises(&id, "-->", [&schedule.raises]);
        }
        if !service.raises.is_empty() {
            let id = self.node("other code", &service.service, ["[/", "/]"]);
            self.raises(&id, "-.->", &service.raises);
        }
        for (name, saga) in &service.sagas {
            let id = self.node("saga", name, ["{{", "}}"]);
            self.handles(&id, &saga.handles);
            self.raises(&id, "-->", &saga.raises);
        }
        for (name, consumer) in &service.consumers {
            let id = self.node("consumer", name, ["[", "]"]);
            self.handles(&id, &consumer.handles);
            // One arrow to an aggregate replaces those to all of its events, which would cross the aggregate's own.
            let mut rest = consumer.raises.clone();
            for (name, aggregate) in &service.aggregates {
                let mut others = service
                    .aggregates
                    .iter()
                    .filter(|(other, _)| *other != name);
                let is_only_source =
                    others.all(|(_, other)| other.raises.is_disjoint(&aggregate.raises));
                if is_only_source
                    && !aggregate.raises.is_empty()
                    && aggregate.raises.is_subset(&rest)
                {
                    let target = self.node("aggregate", name, ["[(", ")]"]);
                    self.add(format!("{id} -.-> {target}"));
                    rest = &rest - &aggregate.raises;
                }
            }
            self.raises(&id, "-.->", &rest);
        }
    }

    fn add(&mut self, line: String) {
        if !self.lines.contains(&line) {
            self.lines.push(line);
        }
    }

    /// Ids come from names, so that an added node changes no other line.
    fn id(&mut self, kind: &str, name: &str) -> String {
        let node = (kind.to_owned(), name.to_owned());
        let mut id = format!("{kind}_{name}").replace(|c: char| !c.is_ascii_alphanumeric(), "_");
        while *self.ids.entry(id.clone()).or_insert_with(|| node.clone()) != node {
            id.push('_');
        }
        id
    }

    fn node(&mut self, kind: &str, name: &str, [open, close]: [&str; 2]) -> String {
        let kind = format!("{kind}{}", self.owner);
        let id = self.id(&kind, name);
        self.add(format!(
            "{id}{open}\"<b>{}</b><br>{}\"{close}",
            escape(name),
            escape(&kind)
        ));
        id
    }

    fn raises<'a>(&mut self, id: &str, arrow: &str, events: impl IntoIterator<Item = &'a String>) {
        for event in events {
            let event = self.id("event", event);
            self.add(format!("{id} {arrow} {event}"));
        }
    }

    fn handles(&mut self, id: &str, handlers: &[Handler]) {
        for handler in handlers {
            let label = match &handler.call {
                Some(call) => format!("|\"calls {}\"|", escape(call)),
                None if handler.starts => "|starts|".to_owned(),
                None => String::new(),
            };
            let event = self.id("event", &handler.event);
            self.add(format!("{event} -->{label} {id}"));
            self.raises(id, "-->|fails|", &handler.failure_event);
        }
    }
}

/// Names can come from the files of other services, and must not end a label.
fn escape(name: &str) -> String {
    let escape = |c: char| match c.is_alphanumeric() || " .-_/".contains(c) {
        true => c.to_string(),
        false => format!("#{};", u32::from(c)),
    };
    name.chars().map(escape).collect()
}
