//! The names of this program on which stored data depends.
//!
//! Other releases read their JSON, so a field can be added, but never change its meaning.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::domain::KeyedEvent;
use crate::handler::{EventRegistration, HandlerRegistration, RaisedEvents};
use crate::saga::definition::SagaRegistration;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::service::Service;
use crate::store::{EnumNumbers, NamedColumn, ReleaseRow, Shape};

/// The names that one crate declares.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Declared {
    /// By name and version.
    pub(super) events: BTreeMap<String, BTreeMap<u32, Event>>,
    /// The events of each aggregate type.
    pub(super) aggregates: BTreeMap<String, BTreeSet<String>>,
    pub(super) handlers: BTreeSet<Handler>,
    /// The columns with JSON or labels, as `table.column`.
    pub(super) columns: BTreeMap<String, Shape>,
    /// The number of each variant, by the path of its enum.
    pub(super) numbers: BTreeMap<String, BTreeMap<String, i128>>,
    pub(super) sagas: BTreeMap<String, Saga>,
}

#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Event {
    /// The name of the type, without its module.
    pub(super) rust_name: String,
    /// The template of the business key, or empty.
    pub(super) key: String,
    pub(super) is_unique_across_tenants: bool,
    pub(super) payload: Shape,
}

#[derive(Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Handler {
    pub(super) consumer: String,
    pub(super) event: String,
    pub(super) versions: (u32, u32),
    /// The template, or empty.
    pub(super) key: String,
    /// The template in the `of` of its sequence, or empty.
    pub(super) stream: String,
    pub(super) is_unique_across_tenants: bool,
    /// The name of the external call, or empty.
    pub(super) call: String,
    pub(super) answer: Shape,
}

#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Saga {
    pub(super) versions: (u32, u32),
    /// With their former names.
    pub(super) timeouts: BTreeSet<String>,
    pub(super) state: Shape,
}

/// The names of this program, by the crate that declares them.
pub(super) struct Program {
    crates: BTreeMap<&'static str, Declared>,
    pub(super) columns: Vec<NamedColumn>,
}

impl Program {
    pub(super) fn of(service: &Service) -> Self {
        let mut program = Self {
            crates: BTreeMap::new(),
            columns: Vec::new(),
        };
        for one in EventRegistration::all() {
            let event = Event {
                rust_name: one.rust_type.rsplit("::").take(1).collect(),
                key: one.key.to_owned(),
                is_unique_across_tenants: KeyedEvent::is_unique(one.name),
                payload: Shape::of_type(one.trace),
            };
            let events = &mut program.crate_of(one.rust_type).events;
            let versions = events.entry(one.name.to_owned()).or_default();
            versions.insert(one.version, event);
        }
        for one in RaisedEvents::all() {
            let aggregates = &mut program.crate_of(one.module).aggregates;
            let events = aggregates.entry(one.aggregate.to_owned()).or_default();
            events.extend(one.names().map(str::to_owned));
        }
        for one in HandlerRegistration::all() {
            program.crate_of(one.function).add_handler(one);
        }
        for one in inventory::iter::<EnumNumbers> {
            let numbers = one
                .numbers
                .iter()
                .map(|&(name, number)| (name.to_owned(), number));
            let all = &mut program.crate_of(one.path).numbers;
            all.insert(one.path.to_owned(), numbers.collect());
        }
        for one in service.store.named_columns() {
            let columns = &mut program.crate_of(one.rust_type).columns;
            columns.insert(one.name.clone(), one.shape.clone());
            program.columns.push(one);
        }
        program
    }

    fn crate_of(&mut self, path: &'static str) -> &mut Declared {
        let name = path.split_once("::").map_or(path, |(name, _)| name);
        self.crates.entry(name).or_default()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.crates.is_empty()
    }

    pub(super) fn crates(&self) -> impl Iterator<Item = &'static str> {
        self.crates.keys().copied()
    }

    pub(super) fn declared(&self) -> impl Iterator<Item = &Declared> {
        self.crates.values()
    }

    /// The names of each crate, as they are stored.
    pub(super) fn rows(&self) -> impl Iterator<Item = ReleaseRow> {
        self.crates.iter().map(|(name, declared)| {
            // Its maps have texts and numbers as keys, so it can't fail.
            row(name, serde_json::to_string(declared).unwrap_or_default())
        })
    }

    /// The row that shows that an app with these crates has started.
    pub(super) fn mark_of_app(&self) -> ReleaseRow {
        let crates = Vec::from_iter(self.crates());
        row("", serde_json::json!({ "app": crates }).to_string())
    }

    pub(super) fn event(&self, name: &str, version: u32) -> Option<&Event> {
        self.declared().find_map(|one| one.event(name, version))
    }

    /// Whether it has a type or a handler for an event.
    pub(super) fn has_event(&self, name: &str) -> bool {
        self.declared().any(|one| one.has_event(name))
    }

    /// Each version of each event, with its name.
    pub(super) fn events(&self) -> impl Iterator<Item = (&str, &Event)> {
        let all = self.declared().flat_map(|one| &one.events);
        all.flat_map(|(name, versions)| versions.values().map(|one| (name.as_str(), one)))
    }

    /// The aggregate that raises an event in the place of `old`, if the program lacks that.
    pub(super) fn aggregate_instead_of(&self, old: &str, event: &str) -> Option<&str> {
        let all = || self.declared().flat_map(|one| &one.aggregates);
        let (new, _) = all().find(|(_, events)| events.contains(event))?;
        all().all(|(name, _)| name != old).then_some(new)
    }
}

impl Declared {
    pub(super) fn event(&self, name: &str, version: u32) -> Option<&Event> {
        self.events.get(name)?.get(&version)
    }

    pub(super) fn has_event(&self, name: &str) -> bool {
        self.events.contains_key(name) || self.handlers.iter().any(|one| one.event == name)
    }

    fn add_handler(&mut self, one: &HandlerRegistration) {
        if one.event_type != TIMEOUT_EVENT {
            self.handlers.insert(Handler {
                consumer: one.consumer.to_owned(),
                event: one.event_type.to_owned(),
                versions: one.versions,
                key: one.key_text.to_owned(),
                stream: one.stream_text().unwrap_or_default().to_owned(),
                is_unique_across_tenants: one.is_unique_across_tenants,
                call: one.after.map_or("", |call| call.name).to_owned(),
                answer: one
                    .after
                    .map(|call| Shape::of_type(call.trace))
                    .unwrap_or_default(),
            });
        } else if let Some(saga) = SagaRegistration::all().find(|saga| saga.name == one.consumer) {
            let timeouts = saga.timeouts.iter();
            let timeouts = timeouts.flat_map(|(name, former)| former.iter().chain([name]));
            let stored = Saga {
                versions: saga.versions,
                timeouts: timeouts.map(|&name| name.to_owned()).collect(),
                state: Shape::of_type(saga.trace),
            };
            self.sagas.insert(saga.name.to_owned(), stored);
        }
    }
}

pub(super) fn row(crate_name: &str, names: String) -> ReleaseRow {
    let hash = Sha256::new().chain_update(crate_name).chain_update(&names);
    ReleaseRow {
        crate_name: crate_name.to_owned(),
        hash: hex::encode(hash.finalize()),
        names: Some(names),
    }
}
