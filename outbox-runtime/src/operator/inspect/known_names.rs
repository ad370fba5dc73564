use std::collections::{BTreeMap, BTreeSet};

use super::text::nearest;
use crate::operator::operations::Operations;
use crate::service::store_read;
use crate::store::{Error, RELAY};

/// With more known names, an explanation does not list them.
const MAX_LISTED: usize = 8;

/// What a name in a filter stands for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum NameKind {
    /// A consumer, or `@relay`.
    Consumer,
    /// A saga.
    Saga,
    /// An event type.
    EventType,
    /// An aggregate type.
    AggregateType,
    /// An operator in the audit.
    Operator,
}

/// The names that a service uses, to explain why a filter matches nothing. See
/// [`Operations::known_names`](crate::operations::Operations::known_names).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct KnownNames(BTreeMap<NameKind, BTreeSet<String>>);

impl KnownNames {
    /// Adds the names of another service.
    pub fn merge(&mut self, other: Self) {
        for (kind, names) in other.0 {
            self.0.entry(kind).or_default().extend(names);
        }
    }

    /// Returns a sentence with the nearest known names if `name` is unknown, and otherwise `None`.
    pub fn explain(&self, kind: NameKind, name: &str) -> Option<String> {
        let problem = match kind {
            NameKind::Consumer if name.is_empty() => return None,
            NameKind::Consumer => "unknown consumer",
            NameKind::Saga => "unknown saga",
            NameKind::EventType => "no handler and no recent message has the event type",
            NameKind::AggregateType => "no recent message has the aggregate type",
            NameKind::Operator => "no recent change has the operator",
        };
        let known = self.of(kind);
        // A saga without rows is known only as a consumer.
        let is_consumer = kind == NameKind::Saga && self.of(NameKind::Consumer).contains(&name);
        if known.contains(&name) || is_consumer {
            return None;
        }
        let list = |names: &[&str], separator| {
            Vec::from_iter(names.iter().map(|name| format!("`{name}`"))).join(separator)
        };
        let near = nearest(name, known.iter().copied());
        let help = match known.len() {
            _ if !near.is_empty() => format!("; did you mean {}?", list(&near, " or ")),
            1..=MAX_LISTED => format!("; known: {}", list(&known, ", ")),
            _ => String::new(),
        };
        Some(format!("{problem} `{name}`{help}"))
    }

    fn of(&self, kind: NameKind) -> Vec<&str> {
        let names = self.0.get(&kind).into_iter().flatten();
        names.map(String::as_str).collect()
    }

    fn add(&mut self, kind: NameKind, name: &str) {
        if !name.is_empty() {
            self.0.entry(kind).or_default().insert(name.to_owned());
        }
    }
}

impl Operations {
    /// Reads the names of all handlers, and those in the newest 1,000 events, parked messages and notes, and in 1,000
    /// sagas.
    pub async fn known_names(&self) -> Result<KnownNames, Error> {
        const READING: &str = "reading the known names";
        let list = store_read!(self.service, READING, consumer_list())?;
        let mut known = KnownNames::default();
        known.add(NameKind::Consumer, RELAY);
        for key in list.handlers.iter().map(|handler| &handler.key) {
            known.add(NameKind::Consumer, &key.consumer);
            known.add(NameKind::Consumer, list.names.shown(&key.consumer));
            known.add(NameKind::EventType, &key.event_type);
        }
        for (kind, name) in store_read!(self.service, READING, recent_names())? {
            match kind.as_str() {
                "consumer" => known.add(NameKind::Consumer, list.names.shown(&name)),
                "saga" => known.add(NameKind::Saga, list.names.shown(&name)),
                "event_type" => known.add(NameKind::EventType, &name),
                "aggregate_type" => known.add(NameKind::AggregateType, &name),
                _ => known.add(NameKind::Operator, &name),
            }
        }
        Ok(known)
    }
}
