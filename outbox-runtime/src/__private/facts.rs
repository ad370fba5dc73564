//! What the attributes register only for the service description of `outbox-contracts`.
#![allow(
    missing_docs,
    reason = "the fields have the names of the attributes' arguments"
)]

use std::any::TypeId;
use std::collections::BTreeSet;
use std::fmt::Display;
use std::marker::PhantomData;
use std::ops::Deref;

use serde::de::DeserializeOwned;
use sqlx::TypeInfo;

pub use crate::app::facts::{AppFacts, ScheduleFacts, TenantFacts};
use crate::domain::{DomainEvent, Message};
use crate::handler::HandlerRegistration;
use crate::saga::definition::{Saga, SagaRegistration};
use crate::saga::methods::EventMethods;
pub use crate::store::EnumNumbers;
pub use crate::store::trace::{Expected, LAST, Stop, Trace, trace};
use crate::store::{AggregateRegistration, Backend, Collection, Table, Variants};

/// Computes a key or an id from a version and a payload.
pub type KeyOf = fn(u32, &str) -> Option<String>;

pub struct EventFacts {
    pub path: &'static str,
    pub name: &'static str,
    pub versions: (u32, u32),
    pub key: Option<(&'static str, KeyOf)>,
    pub is_unique_across_tenants: bool,
    pub trace: Trace,
    pub defaults: Defaults,
}

/// The paths of the fields with `#[serde(default)]`, and of all aliases, before `rename_all`.
pub type Defaults = &'static [&'static str];

impl EventFacts {
    pub const fn of<E: DomainEvent>(
        path: &'static str,
        key: Option<&'static str>,
        is_unique_across_tenants: bool,
        defaults: Defaults,
    ) -> Self {
        let key_of: KeyOf =
            |version, payload| E::decode(version, payload).ok()?.business_key().ok()?;
        Self {
            path,
            name: E::NAME,
            versions: (E::OLDEST_VERSION, E::VERSION),
            key: match key {
                Some(template) => Some((template, key_of)),
                None => None,
            },
            is_unique_across_tenants,
            trace: trace::<E>,
            defaults,
        }
    }
}

pub struct AggregateFacts {
    pub path: &'static str,
    pub type_name: &'static str,
    pub events: &'static [&'static [&'static str]],
    pub id: fn() -> Option<(Trace, KeyOf)>,
}

pub struct HandlerFacts {
    pub path: &'static str,
    pub line: u32,
    pub consumer: &'static str,
    pub key: &'static str,
    /// `of` and `number`, as one template.
    pub sequence: Option<&'static str>,
    /// Whether `sequence` has `gap = wait`.
    pub waits_for_gaps: bool,
}

pub struct CallFacts {
    pub path: &'static str,
    pub answer: Trace,
}

/// The path of an aggregate or an entity, and its fields with `skip`.
pub struct SkippedFacts(pub &'static str, pub &'static [&'static str]);

/// One version of a saga's state.
pub struct StateFacts {
    pub state: fn() -> TypeId,
    pub upcast_from: Option<fn() -> TypeId>,
    pub trace: Trace,
    pub defaults: Defaults,
}

pub struct SagaFacts {
    pub path: &'static str,
    pub registration: SagaRegistration,
    pub state: fn() -> TypeId,
    pub steps: fn() -> Vec<StepFacts>,
}

impl SagaFacts {
    pub const fn of<S: Saga>(path: &'static str) -> Self {
        Self {
            path,
            registration: S::REGISTRATION,
            state: TypeId::of::<S>,
            steps: StepFacts::all::<S>,
        }
    }
}

/// The methods of a saga for one event.
pub struct StepFacts {
    pub event: &'static str,
    pub versions: (u32, u32),
    pub correlation: &'static str,
    pub correlate: fn(&Message) -> Option<String>,
    pub starts: bool,
    pub continues: bool,
    pub after_end: bool,
}

impl StepFacts {
    fn all<S: Saga>() -> Vec<Self> {
        let events = S::METHODS.iter().flat_map(EventMethods::events);
        let events = BTreeSet::from_iter(events.map(|event| (event.name, event.version_range())));
        events.into_iter().filter_map(Self::of::<S>).collect()
    }

    fn of<S: Saga>((event, versions): (&'static str, (u32, u32))) -> Option<Self> {
        let methods = EventMethods::<S>::find(event, versions.1)?;
        Some(Self {
            event,
            versions,
            correlation: methods.correlation,
            correlate: |message| {
                let methods = EventMethods::<S>::of(message).ok()?;
                Some((methods.correlate)(message).ok()?.to_string())
            },
            starts: methods.start.is_some(),
            continues: methods.step.is_some(),
            after_end: methods.after_end.is_some(),
        })
    }
}

inventory::collect!(EventFacts);
inventory::collect!(AggregateFacts);
inventory::collect!(HandlerFacts);
inventory::collect!(CallFacts);
inventory::collect!(SkippedFacts);
inventory::collect!(StateFacts);
inventory::collect!(SagaFacts);

/// Describes an id that may lack `Deserialize`. Without it, the call of `__id` goes through `Deref`.
pub struct IdOf<T>(pub PhantomData<T>);

pub struct OpaqueId;

impl<T: DeserializeOwned + Display> IdOf<T> {
    pub fn __id(&self) -> Option<(Trace, KeyOf)> {
        Some((trace::<T>, |_, json| {
            Some(serde_json::from_str::<T>(json).ok()?.to_string())
        }))
    }
}

impl OpaqueId {
    pub fn __id(&self) -> Option<(Trace, KeyOf)> {
        None
    }
}

impl<T> Deref for IdOf<T> {
    type Target = OpaqueId;

    fn deref(&self) -> &OpaqueId {
        &OpaqueId
    }
}

pub struct ColumnFacts {
    pub table: String,
    pub name: &'static str,
    /// `None` for a reference to the parent, and if the database can't store the aggregate.
    pub sql_type: Option<String>,
    pub is_nullable: bool,
    /// Whether its own field is an `Option`. In an enum, that is the field of the first variant.
    pub is_option: bool,
    pub variants: Option<&'static Variants>,
    pub json: Option<Trace>,
}

/// Each column of an aggregate and its children.
pub(crate) fn columns<DB: Backend>(aggregate: &AggregateRegistration) -> Vec<ColumnFacts> {
    let mut all = Vec::new();
    aggregate.for_each_column::<DB>(|table, name, found| {
        all.push(ColumnFacts {
            table: table.to_string(),
            name,
            sql_type: found.map(|found| found.written.name().to_owned()),
            is_nullable: found.is_some_and(|found| found.is_option())
                || table.columns.optional.iter().any(|one| one == name),
            is_option: found.is_some_and(|found| found.is_option()),
            variants: table.columns.variants.get(name),
            json: found.and_then(|found| Some(found.json?.0)),
        })
    });
    all
}

/// The table of an aggregate and of each field with `children`, with the values of its arguments. A missing one is empty.
pub fn mappings(aggregate: &AggregateRegistration) -> Vec<(String, Vec<(&'static str, String)>)> {
    let text = |value: Option<&str>| value.unwrap_or_default().to_owned();
    let entry = |table: &Table, archive, mut arguments: Vec<_>| {
        arguments.extend([
            ("id", table.columns.ids.join(", ")),
            (
                "sequence",
                text(table.id_source.map(|source| match source {
                    super::IdSource::Sequence(name) => name,
                    super::IdSource::Generated => "generated",
                })),
            ),
            ("read_only", table.columns.read_only.join(", ")),
            ("archive", text(archive)),
        ]);
        (table.to_string(), arguments)
    };
    let mapping = (aggregate.table)();
    let children = mapping.children.iter().map(|child| {
        let values = child
            .discriminators
            .iter()
            .map(|one| format!("{} = {}", one.column, one.value));
        // A field can change between a list and a map, because both have the same rows.
        let collection = match child.collection {
            Collection::SortedMap | Collection::HashMap => Collection::List,
            other => other,
        };
        let arguments = vec![
            // Only its name shows that two fields have exchanged their values.
            (
                "field",
                text((!child.discriminators.is_empty()).then_some(child.field)),
            ),
            ("children", format!("{collection:?}").to_lowercase()),
            ("parent", child.foreign_key().join(", ")),
            ("references", child.references.join(", ")),
            (
                "discriminator",
                Vec::from_iter(BTreeSet::from_iter(values)).join(", "),
            ),
            ("position", text(child.position_column())),
            (
                "first_position",
                child
                    .position
                    .map(|(_, first)| first.to_string())
                    .unwrap_or_default(),
            ),
            ("order_by", text(child.order_by)),
        ];
        entry(&child.table, child.archive, arguments)
    });
    let root = entry(&mapping.root, mapping.archive.as_deref(), Vec::new());
    [root].into_iter().chain(children).collect()
}

/// Fills the template of [`HandlerFacts::sequence`].
#[cfg(feature = "sequences")]
pub fn stream_position(handler: &HandlerRegistration, message: &Message) -> Option<String> {
    let position = (handler.sequence()?.position)(message).ok()?;
    let number = match position.number {
        super::StreamNumber::OfAggregate => message.metadata.aggregate.as_ref()?.sequence,
        super::StreamNumber::OfEvent(number) => number?,
    };
    Some(format!("{} #{number}", position.stream))
}

#[cfg(not(feature = "sequences"))]
pub fn stream_position(_: &HandlerRegistration, _: &Message) -> Option<String> {
    None
}
