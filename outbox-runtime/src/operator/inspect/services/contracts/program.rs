//! Decides whether this program can read a stored payload.

use std::collections::{BTreeMap, BTreeSet};
use std::panic::catch_unwind;

use crate::domain::DecodeError;
use crate::handler::{EventDecoder, HandlerRegistration};
use crate::operator::inspect::Finding;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::inspect::payloads::{MAX_PAYLOAD_BYTES, StoredPayload};
use crate::store::{ConsumerList, RegisteredHandler};

/// Longer event types are cut in findings. Another writer can store any text.
const MAX_NAME_CHARS: usize = 200;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Table {
    Stored,
    Scheduled,
    Recurring,
    Parked,
}

impl Table {
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            Self::Stored => "stored",
            Self::Scheduled => "scheduled",
            Self::Recurring => "recurring",
            Self::Parked => "parked",
        }
    }
}

/// What the payloads of one finding have in common.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Problem {
    event_type: String,
    version: u32,
    kind: Kind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    UnknownEvent,
    UnknownVersion,
    HandlerVersion,
    Undecodable,
    TooLarge,
}

/// The event types and handlers of this program, by the event's name.
pub(super) struct Program<'a> {
    decoders: BTreeMap<&'static str, Vec<&'static EventDecoder>>,
    handlers: BTreeMap<&'static str, Vec<&'static HandlerRegistration>>,
    ignored: &'a [String],
}

impl<'a> Program<'a> {
    /// Returns `None` if the program has no event types.
    pub(super) fn new(ignored: &'a [String]) -> Option<Self> {
        let mut program = Self {
            decoders: BTreeMap::new(),
            handlers: BTreeMap::new(),
            ignored,
        };
        for decoder in EventDecoder::all() {
            let own = program.decoders.entry(decoder.name);
            own.or_default().push(decoder);
        }
        for handler in HandlerRegistration::all() {
            let own = program.handlers.entry(handler.event_type);
            own.or_default().push(handler);
        }
        (!program.decoders.is_empty()).then_some(program)
    }

    /// The name of an event, if the program has a type for it.
    pub(super) fn name(&self, event_type: &str) -> Option<&'static str> {
        Some(*self.decoders.get_key_value(event_type)?.0)
    }

    pub(super) fn skips(&self, row: &StoredPayload) -> bool {
        let is_unhandled = row.consumer.as_deref() == Some("");
        row.event_type == TIMEOUT_EVENT
            || self.is_ignored(&row.event_type)
            || (is_unhandled && self.name(&row.event_type).is_none())
    }

    /// The newest version of each event that the service has `raised`, or that the program does not handle.
    pub(super) fn published(
        &self,
        raised: &BTreeSet<&'static str>,
    ) -> BTreeSet<(&'static str, u32)> {
        let mut published = BTreeSet::new();
        for (&name, decoders) in &self.decoders {
            let is_own = raised.contains(name) || !self.handlers.contains_key(name);
            if is_own && !self.is_ignored(name) {
                let newest = decoders.iter().map(|one| *one.versions.end()).max();
                published.extend(newest.map(|version| (name, version)));
            }
        }
        published
    }

    /// Whether this program has a handler for the same consumer and event.
    pub(super) fn replaces(&self, stored: &RegisteredHandler, list: &ConsumerList) -> bool {
        let mut handlers = self.handlers_of(&stored.key.event_type);
        handlers.any(|handler| is_of(handler, &stored.key.consumer, list))
    }

    /// Returns the problem of a row with its reason, which never quotes the payload.
    pub(super) fn check(
        &self,
        table: Table,
        row: &StoredPayload,
        list: &ConsumerList,
    ) -> Result<(), (Problem, String)> {
        let version = row.version;
        let fail = |kind, reason: &str| {
            let problem = Problem {
                event_type: row.event_type.chars().take(MAX_NAME_CHARS).collect(),
                version,
                kind,
            };
            (problem, reason.to_owned())
        };
        let Some(decoders) = self.decoders.get(row.event_type.as_str()) else {
            let reason = "this program has no event of this name";
            return Err(fail(Kind::UnknownEvent, reason));
        };
        let decoders = decoders.iter().filter(|it| it.versions.contains(&version));
        if decoders.clone().next().is_none() {
            let reason = "this program has no type for this version";
            return Err(fail(Kind::UnknownVersion, reason));
        }
        if let Some(consumer) = self.refusing_consumer(table, row, list) {
            let reason = format!("the consumer `{consumer}` does not accept this version");
            return Err(fail(Kind::HandlerVersion, &reason));
        }
        let Some(payload) = &row.payload else {
            let reason =
                format!("the payload exceeds {MAX_PAYLOAD_BYTES} bytes, so it was not read");
            return Err(fail(Kind::TooLarge, &reason));
        };
        let payload =
            str::from_utf8(payload).map_err(|_| fail(Kind::Undecodable, "invalid UTF-8"))?;
        for decode in decoders.map(|one| one.decode) {
            let reason = match catch_unwind(|| decode(version, payload)) {
                Ok(Ok(())) => continue,
                Ok(Err(DecodeError::Payload { source, .. })) => source.to_string(),
                Ok(Err(error)) => error.to_string(),
                Err(_) => "decoding or upcasting panicked".to_owned(),
            };
            return Err(fail(Kind::Undecodable, &reason));
        }
        Ok(())
    }

    /// A consumer of this program that has yet to handle the row, and has no handler for its version.
    fn refusing_consumer(
        &self,
        table: Table,
        row: &StoredPayload,
        list: &ConsumerList,
    ) -> Option<&'static str> {
        let handlers = || self.handlers_of(&row.event_type);
        let waiting = handlers().filter(|handler| match &row.consumer {
            Some(consumer) => is_of(handler, consumer, list),
            None => table != Table::Stored,
        });
        let mut consumers = waiting.map(|handler| handler.consumer);
        consumers
            .find(|name| !handlers().any(|one| one.consumer == *name && one.accepts(row.version)))
    }

    fn handlers_of(&self, event_type: &str) -> impl Iterator<Item = &'static HandlerRegistration> {
        self.handlers.get(event_type).into_iter().flatten().copied()
    }

    fn is_ignored(&self, event_type: &str) -> bool {
        self.ignored.iter().any(|name| name == event_type)
    }
}

/// Whether a handler belongs to the consumer with a stored name.
fn is_of(handler: &HandlerRegistration, stored: &str, list: &ConsumerList) -> bool {
    let mut names = handler.renamed_from.iter().chain([&handler.consumer]);
    names.any(|name| list.names.stored(name) == stored)
}

impl Problem {
    /// The finding for `count` payloads. `id` and `reason` are those of the newest one.
    pub(super) fn finding(&self, table: Table, count: u64, id: i64, reason: &str) -> Finding {
        let (code, remedy) = match self.kind {
            Kind::UnknownEvent => (
                "unknown_event",
                "restore the event's `name`; if another program writes or handles it, ignore the event type",
            ),
            Kind::UnknownVersion => (
                "unknown_version",
                "keep the type of this version, and name it in `upcast_from`",
            ),
            Kind::HandlerVersion => (
                "handler_version",
                "add the version to the handler's `versions`",
            ),
            Kind::Undecodable => (
                "undecodable",
                "restore the type of this version, and make the change in the next version with `upcast_from`",
            ),
            Kind::TooLarge => (
                "too_large",
                "check these rows yourself, and ignore the event type",
            ),
        };
        let (event_type, version, table) = (&self.event_type, self.version, table.as_str());
        let problem = format!("{count} {table} {event_type} v{version}, such as id {id}: {reason}");
        Finding::warning(code, problem, remedy)
    }
}
