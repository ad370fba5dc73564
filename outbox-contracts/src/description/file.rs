//! The content of `service.json`. It has stored names only, so moving or renaming a Rust item does not change it.

use std::collections::{BTreeMap, BTreeSet};
use std::num::ParseIntError;
use std::ops::Not;

use serde::{Deserialize, Serialize};

use super::key::Key;
use super::shape::{Fields, Shape};

pub(super) const FILE_NAME: &str = "service.json";

pub(super) type Names = BTreeSet<String>;

/// The number of each variant of an enum.
pub(super) type Numbers = BTreeMap<String, i128>;

/// The arguments that select and order the rows of an aggregate, or of one field with `children`.
pub(super) type Mapping = BTreeMap<String, String>;

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(super) enum Format {
    /// It lacks mappings, numbers, older states, and the defaults of a type without a sample.
    #[serde(rename = "outbox-contracts/1")]
    First,
    /// It lacks the required columns of value objects.
    #[serde(rename = "outbox-contracts/2")]
    Second,
    #[default]
    #[serde(rename = "outbox-contracts/3")]
    Third,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Service {
    pub(super) format: Format,
    pub(super) service: String,
    pub(super) group: String,
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(super) table_prefix: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) tenants: Option<Tenants>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) aggregates: BTreeMap<String, Aggregate>,
    /// The labels of each enum with `#[value_object]`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) labels: BTreeSet<Names>,
    /// The Rust names of those enums, for findings.
    #[serde(skip)]
    pub(super) enums: BTreeMap<Names, Names>,
    /// Each enum with an integer in `stored_as`.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) numbers: BTreeSet<Numbers>,
    /// The Rust names of those enums, for findings.
    #[serde(skip)]
    pub(super) numbered: BTreeMap<Numbers, String>,
    /// The fields of aggregates and entities that have `skip`.
    #[serde(skip)]
    pub(super) skipped: Names,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) consumers: BTreeMap<String, Consumer>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) calls: BTreeMap<String, Call>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) sagas: BTreeMap<String, Saga>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) schedules: BTreeMap<String, Schedule>,
    #[serde(default, skip_serializing_if = "Names::is_empty")]
    pub(super) raises: Names,
    pub(super) events: BTreeMap<String, Event>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) accepted: Vec<Accepted>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Tenants {
    pub(super) header: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) default_tenant: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) isolation: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) separate_keys_except: Option<Names>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Aggregate {
    /// The `Display` output for a sample.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) id: Option<Key>,
    /// The columns of each table, with their SQL types or the fields of their JSON.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) tables: BTreeMap<String, Fields>,
    /// The mappings of each table.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) mappings: BTreeMap<String, BTreeSet<Mapping>>,
    /// For each table, the columns that only some of its rows need.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) required: BTreeMap<String, Required>,
    #[serde(default, skip_serializing_if = "Names::is_empty")]
    pub(super) raises: Names,
}

/// The columns of a table in which `NULL` can fail a load, depending on the rest of the row.
#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Required {
    /// For the column of each enum with data, what each of its labels needs.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) by_label: BTreeMap<String, BTreeMap<String, Names>>,
    /// What an optional value object needs, unless all of its columns are `NULL`.
    #[serde(default, skip_serializing_if = "Names::is_empty")]
    pub(super) unless_none: Names,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Consumer {
    #[serde(default, skip_serializing_if = "Names::is_empty")]
    pub(super) renamed_from: Names,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) gets_history: bool,
    pub(super) handles: Vec<Handler>,
    #[serde(default, skip_serializing_if = "Names::is_empty")]
    pub(super) raises: Names,
}

/// A handler, or the methods of a saga for one event.
#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Handler {
    pub(super) event: String,
    pub(super) versions: Versions,
    /// The idempotency key, or the id of the saga.
    pub(super) key: Key,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) sequence: Option<Key>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) waits_for_gaps: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) call: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) failure_event: Option<String>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) unique_across_tenants: bool,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) without_tenant: bool,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) starts: bool,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) continues: bool,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) after_end: bool,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Call {
    pub(super) on_unknown: String,
    #[serde(default, skip_serializing_if = "Fields::is_empty")]
    pub(super) answer: Fields,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Saga {
    pub(super) versions: Versions,
    #[serde(default, skip_serializing_if = "Fields::is_empty")]
    pub(super) state: Fields,
    /// The versions in `upcast_from`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) older_states: BTreeMap<u32, Fields>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) ignores_after_end: bool,
    pub(super) handles: Vec<Handler>,
    /// The former names of each timeout.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) timeouts: BTreeMap<String, Names>,
    #[serde(default, skip_serializing_if = "Names::is_empty")]
    pub(super) raises: Names,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Schedule {
    pub(super) cron: String,
    pub(super) raises: String,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Event {
    /// Whether its type is outside of the selected modules.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) imported: bool,
    /// The business key of the newest version.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) key: Option<Key>,
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(super) unique_across_tenants: bool,
    pub(super) versions: BTreeMap<u32, Shape>,
}

#[derive(Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Accepted {
    pub(super) change: String,
    pub(super) reason: String,
}

impl Service {
    /// The events that an attribute, the app or the test declares as raised.
    pub(super) fn raised(&self) -> impl Iterator<Item = &String> {
        let aggregates = self.aggregates.values().flat_map(|one| &one.raises);
        let handlers = self.consumers.values().flat_map(|one| &one.handles);
        aggregates
            .chain(handlers.flat_map(|one| &one.failure_event))
            .chain(self.consumers.values().flat_map(|one| &one.raises))
            .chain(self.sagas.values().flat_map(|one| &one.raises))
            .chain(self.schedules.values().map(|one| &one.raises))
            .chain(&self.raises)
    }

    pub(super) fn handled(&self) -> impl Iterator<Item = &String> {
        let of_sagas = self.sagas.values().flat_map(|one| &one.handles);
        let of_consumers = self.consumers.values().flat_map(|one| &one.handles);
        of_consumers.chain(of_sagas).map(|handler| &handler.event)
    }
}

/// Written as `2` or `1-2`.
#[derive(Default, Clone, Copy, Serialize, Deserialize)]
#[serde(into = "String", try_from = "String")]
pub(super) struct Versions {
    pub(super) oldest: u32,
    pub(super) newest: u32,
}

impl Versions {
    pub(super) const fn new((oldest, newest): (u32, u32)) -> Self {
        Self { oldest, newest }
    }

    /// The first of these versions that none of `others` has.
    pub(super) fn first_missing(self, others: &[Self]) -> Option<u32> {
        let mut version = self.oldest;
        while let Some(other) = others
            .iter()
            .find(|other| (other.oldest..=other.newest).contains(&version))
        {
            version = other.newest.checked_add(1)?;
        }
        (version <= self.newest).then_some(version)
    }
}

impl From<Versions> for String {
    fn from(Versions { oldest, newest }: Versions) -> Self {
        match oldest == newest {
            true => newest.to_string(),
            false => format!("{oldest}-{newest}"),
        }
    }
}

impl TryFrom<String> for Versions {
    type Error = ParseIntError;

    fn try_from(text: String) -> Result<Self, ParseIntError> {
        let (oldest, newest) = text.split_once('-').unwrap_or((&text, &text));
        Ok(Self::new((oldest.parse()?, newest.parse()?)))
    }
}
