//! Decides whether this program can read a stored payload, without I/O.

use std::collections::BTreeMap;
use std::panic::catch_unwind;

use crate::domain::DecodeError;
use crate::handler::{EventDecoder, EventRegistration, HandlerRegistration};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::ConsumerList;
use crate::store::inspect::payloads::{MAX_PAYLOAD_BYTES, StoredPayload};

/// Longer event types are cut in findings. Another writer can store any text.
const MAX_NAME_CHARS: usize = 200;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Table {
    Stored,
    Scheduled,
    Recurring,
    Parked,
}

impl Table {
    pub(crate) const fn as_str(self) -> &'static str {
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
pub(crate) struct Problem {
    pub(crate) event_type: String,
    pub(crate) version: u32,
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
pub(crate) struct Program<'a> {
    /// Each event type has an entry, which is empty if the type registers no decoder.
    pub(crate) decoders: BTreeMap<&'static str, Vec<&'static EventDecoder>>,
    pub(crate) handlers: BTreeMap<&'static str, Vec<&'static HandlerRegistration>>,
    ignored: &'a [String],
}

impl<'a> Program<'a> {
    pub(crate) fn new(ignored: &'a [String]) -> Self {
        let mut program = Self {
            decoders: BTreeMap::new(),
            handlers: BTreeMap::new(),
            ignored,
        };
        for event in EventRegistration::all() {
            program.decoders.entry(event.name).or_default();
        }
        for decoder in EventDecoder::all() {
            let own = program.decoders.entry(decoder.name);
            own.or_default().push(decoder);
        }
        for handler in HandlerRegistration::all() {
            let own = program.handlers.entry(handler.event_type);
            own.or_default().push(handler);
        }
        program
    }

    pub(crate) fn knows(&self, event_type: &str) -> bool {
        self.decoders.contains_key(event_type) || self.handlers.contains_key(event_type)
    }

    pub(crate) fn skips(&self, row: &StoredPayload) -> bool {
        let is_unhandled = row.consumer.as_deref() == Some("");
        row.event_type == TIMEOUT_EVENT
            || self.is_ignored(&row.event_type)
            || (is_unhandled && !self.knows(&row.event_type))
    }

    /// Returns the problem of a row with its reason, which never quotes the payload.
    ///
    /// The handlers that have yet to read the row decode it. Without any, each type of the event does.
    pub(crate) fn check(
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
        if !self.knows(&row.event_type) {
            let reason = "this program has no event of this name";
            return Err(fail(Kind::UnknownEvent, reason));
        }
        let types = self
            .decoders
            .get(&*row.event_type)
            .map_or(&[][..], Vec::as_slice);
        let of_version = || types.iter().filter(|one| one.versions.contains(&version));
        if !types.is_empty() && of_version().next().is_none() {
            let reason = "this program has no type for this version";
            return Err(fail(Kind::UnknownVersion, reason));
        }
        let waiting = Vec::from_iter(self.waiting_handlers(table, row, list));
        let readers = || waiting.iter().filter(|handler| handler.accepts(version));
        let mut consumers = waiting.iter().map(|handler| handler.consumer);
        if let Some(consumer) = consumers.find(|name| readers().all(|one| one.consumer != *name)) {
            let reason = format!("the consumer `{consumer}` does not accept this version");
            return Err(fail(Kind::HandlerVersion, &reason));
        }
        let decoders = match waiting.is_empty() {
            true => Vec::from_iter(of_version().map(|one| one.decode)),
            false => Vec::from_iter(readers().map(|one| one.decode)),
        };
        let Some(payload) = &row.payload else {
            let reason =
                format!("the payload exceeds {MAX_PAYLOAD_BYTES} bytes, so it was not read");
            return Err(fail(Kind::TooLarge, &reason));
        };
        let payload =
            str::from_utf8(payload).map_err(|_| fail(Kind::Undecodable, "invalid UTF-8"))?;
        for decode in decoders {
            let reason = match catch_unwind(|| decode(version, payload)) {
                Ok(Ok(())) => continue,
                Ok(Err(DecodeError::Payload { mut source, .. })) => {
                    source.hide_indexes();
                    source.to_string()
                }
                Ok(Err(error)) => error.to_string(),
                Err(_) => "decoding or upcasting panicked".to_owned(),
            };
            return Err(fail(Kind::Undecodable, &reason));
        }
        Ok(())
    }

    /// The handlers of this program that have yet to handle the row.
    fn waiting_handlers(
        &self,
        table: Table,
        row: &StoredPayload,
        list: &ConsumerList,
    ) -> impl Iterator<Item = &'static HandlerRegistration> {
        let handlers = self.handlers_of(&row.event_type);
        handlers.filter(move |handler| match row.consumer.as_deref() {
            None | Some("") => table != Table::Stored,
            Some(consumer) => is_of(handler, consumer, list),
        })
    }

    pub(crate) fn handlers_of(
        &self,
        event_type: &str,
    ) -> impl Iterator<Item = &'static HandlerRegistration> {
        self.handlers.get(event_type).into_iter().flatten().copied()
    }

    pub(crate) fn is_ignored(&self, event_type: &str) -> bool {
        self.ignored.iter().any(|name| name == event_type)
    }
}

/// Whether a handler belongs to the consumer with a stored name.
pub(crate) fn is_of(handler: &HandlerRegistration, stored: &str, list: &ConsumerList) -> bool {
    let mut names = handler.renamed_from.iter().chain([&handler.consumer]);
    names.any(|name| list.names.stored(name) == stored)
}

impl Problem {
    /// The code of its finding, and the remedy.
    pub(crate) const fn code_and_remedy(&self) -> (&'static str, &'static str) {
        match self.kind {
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
                "add the version to the handler's `versions`, or its type with `upcast_from`",
            ),
            Kind::Undecodable => (
                "undecodable",
                "restore the type of this version, and make the change in the next version with `upcast_from`",
            ),
            Kind::TooLarge => (
                "too_large",
                "check these rows yourself, and ignore the event type",
            ),
        }
    }
}
