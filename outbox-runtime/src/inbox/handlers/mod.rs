//! The handlers of this program, and the consumers of all programs of the service (`known_consumers.rs`).

mod known_consumers;
mod missing_handlers;
mod release;
mod renames;

use std::collections::{BTreeMap, BTreeSet};
use std::panic::{AssertUnwindSafe, catch_unwind};

pub(crate) use self::known_consumers::KnownConsumers;
pub(crate) use self::missing_handlers::MissingHandlers;
pub(crate) use self::release::hash_executable;
pub(crate) use self::renames::resolve_names;
use super::failure::Failure;
use super::typed::TypedOutbox;
use crate::domain::{Message, Metadata, Tenants};
use crate::error::problem::Problem;
use crate::handler::{
    CallRegistration, HandlerError, HandlerRegistration, Per, Start, StateRequirement, States,
};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{ConsumerList, ConsumerNames, DueLane, Error, HandlerKey, QueuePosition};

/// Whether to run this handler.
pub(crate) type Selection = Box<dyn Fn(&HandlerRegistration) -> bool + Send + Sync>;

/// The selected handlers of the program, by event type.
pub(crate) struct Handlers {
    /// The consumer group.
    pub(crate) group: String,
    by_event: BTreeMap<&'static str, Vec<Handler>>,
    /// The names of renamed consumers, with those of this program as the newest.
    pub(crate) names: ConsumerNames,
}

/// A handler that supports the database.
#[derive(Clone, Copy)]
pub(crate) struct Handler {
    /// The consumer's name for people. That in the registration is for the tables.
    pub(crate) name: &'static str,
    pub(crate) registration: &'static HandlerRegistration,
    pub(crate) takes_slices: bool,
    /// Those of the service.
    pub(crate) tenants: Option<&'static Tenants>,
}

#[cfg(feature = "testing")]
impl Handler {
    /// Names the handler or its external call in a plan of faults.
    pub(crate) const fn code(self, call: Option<&'static str>) -> crate::fault::Code {
        let shown = self.name;
        let stored = self.registration.consumer;
        crate::fault::Code {
            consumer: crate::fault::ConsumerName { shown, stored },
            event_type: self.registration.event_type,
            call,
        }
    }
}

impl Handlers {
    /// Finds the handlers that are linked into the program.
    ///
    /// # Errors
    /// All problems of the handlers.
    pub(crate) fn collect(
        typed: &dyn TypedOutbox,
        group: &str,
        selection: &Selection,
        states: &States,
    ) -> Result<Self, Vec<Problem>> {
        let mut wanted: Vec<_> = HandlerRegistration::all()
            .filter(|&registration| selection(registration))
            .collect();
        // The order of the linker is arbitrary.
        wanted.sort_by_key(|registration| (registration.file, registration.line));
        let mut problems = Vec::new();
        let mut by_event: BTreeMap<_, Vec<Handler>> = BTreeMap::new();
        for (n, &registration) in wanted.iter().enumerate() {
            let of_call = registration.after.iter().flat_map(|call| (call.states)());
            let required = (registration.states)().into_iter().chain(of_call);
            let missing = required.filter(|state| !states.contains(state.type_id));
            problems.extend(missing.map(|state| missing_state(registration, state)));
            for other in wanted.iter().take(n) {
                problems.extend(overlap(registration, other));
                problems.extend(same_call_name(registration, other));
            }
            if !typed.supports(registration) {
                problems.push(wrong_database(
                    registration,
                    typed.untyped().store.database_name(),
                ));
            }
            let handler = Handler {
                name: registration.consumer,
                registration,
                takes_slices: typed.takes_slices(registration),
                tenants: typed.untyped().tenants,
            };
            problems.extend(unfit_for_queue(handler));
            by_event
                .entry(registration.event_type)
                .or_default()
                .push(handler);
        }
        // A message that one consumer has handled alone joins no batch any more.
        for handlers in by_event.values_mut() {
            handlers.sort_by_key(|handler| !handler.combines_statements());
        }
        if problems.is_empty() {
            Ok(Self {
                group: group.to_owned(),
                by_event,
                names: ConsumerNames::default(),
            })
        } else {
            Err(problems)
        }
    }

    /// Gives the handlers of renamed consumers their stored names.
    ///
    /// # Errors
    /// The error of [`resolve_names`].
    pub(crate) fn with_stored_names(&self, list: &ConsumerList) -> Result<Self, Error> {
        let names = resolve_names(self.registrations(), list)?;
        let mut by_event = self.by_event.clone();
        for handler in by_event.values_mut().flatten() {
            let stored = names.stored(handler.name);
            if stored != handler.name {
                // Once for each start of a consumer.
                handler.registration = Box::leak(Box::new(HandlerRegistration {
                    consumer: stored.to_owned().leak(),
                    ..handler.registration.clone()
                }));
            }
        }
        Ok(Self {
            group: self.group.clone(),
            by_event,
            names,
        })
    }

    /// The stored name and the new name of each consumer with `renamed_from`.
    pub(crate) fn renamed(&self) -> BTreeSet<(&'static str, &'static str)> {
        let renamed = self
            .all()
            .filter(|one| !one.registration.renamed_from.is_empty());
        renamed
            .map(|one| (one.registration.consumer, one.name))
            .collect()
    }

    /// The consumers with `start` on any of their handlers.
    pub(crate) fn starts(&self) -> BTreeMap<&'static str, Start> {
        let all = self.registrations();
        let mut starts = Vec::from_iter(all.filter_map(|one| Some((one.consumer, one.start?))));
        // The stricter one wins.
        starts.sort_by_key(|(_, start)| *start == Start::Beginning);
        starts.into_iter().collect()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.by_event.is_empty()
    }

    pub(super) fn all(&self) -> impl Iterator<Item = Handler> {
        self.by_event.values().flatten().copied()
    }

    pub(crate) fn registrations(&self) -> impl Iterator<Item = &'static HandlerRegistration> {
        self.all().map(|handler| handler.registration)
    }

    /// The external calls of the handlers, each once.
    pub(crate) fn calls(&self) -> impl Iterator<Item = &'static CallRegistration> {
        let mut seen = BTreeSet::new();
        let all = self.registrations().filter_map(|handler| handler.after);
        all.filter(move |call| seen.insert((call.name, call.function)))
    }

    /// The names of the sagas.
    pub(crate) fn sagas(&self) -> impl Iterator<Item = &'static str> {
        self.of_event(TIMEOUT_EVENT)
            .map(|handler| handler.registration.consumer)
    }

    /// The handlers for the list of consumers.
    pub(crate) fn keys(&self) -> Vec<HandlerKey> {
        let key = |handler: &HandlerRegistration| HandlerKey {
            consumer: handler.consumer.to_owned(),
            event_type: handler.event_type.to_owned(),
            versions: handler.versions,
        };
        self.registrations().map(key).collect()
    }

    /// The messages that this program can read: consumer, event type and schema version.
    pub(crate) fn readable(&self) -> Vec<(&'static str, &'static str, u32)> {
        let versions = |handler: &'static HandlerRegistration| {
            let (oldest, newest) = handler.versions;
            (oldest..=newest).map(move |version| (handler.consumer, handler.event_type, version))
        };
        self.registrations().flat_map(versions).collect()
    }

    /// The names of the consumers, and the empty name, which is that of events without a handler.
    pub(crate) fn consumer_names(&self) -> Vec<&'static str> {
        names(self.registrations())
    }

    /// The stored name and the metric label of each consumer, and the empty name.
    #[cfg(feature = "metrics")]
    pub(crate) fn labels(&self) -> BTreeMap<&'static str, &'static str> {
        let labels = self.all().map(|one| (one.registration.consumer, one.name));
        labels.chain([("", "")]).collect()
    }

    /// The handlers for a message, each of another consumer.
    pub(crate) fn accepting(&self, metadata: &Metadata) -> impl Iterator<Item = Handler> {
        let handlers = self.of_event(&metadata.event_type);
        handlers.filter(move |handler| {
            let registration = handler.registration;
            registration.accepts(metadata.schema_version)
                && (self.names).is_recipient(metadata, &self.group, registration.consumer)
        })
    }

    /// Finds the consumer's handler for a message.
    pub(crate) fn find(&self, consumer: &str, metadata: &Metadata) -> Option<Handler> {
        let mut handlers = self.accepting(metadata);
        handlers.find(|handler| handler.registration.consumer == consumer)
    }

    /// Finds the handler for the first message of a parked lane.
    pub(crate) fn of_lane(&self, lane: &DueLane) -> Option<Handler> {
        let (event_type, version) = lane.first.as_ref()?;
        let mut handlers = self.of_event(event_type);
        handlers.find(|one| {
            one.registration.consumer == lane.consumer && one.registration.accepts(*version)
        })
    }

    /// Whether this program handles the event type for the consumer, in any version.
    pub(crate) fn has(&self, consumer: &str, event_type: &str) -> bool {
        let mut handlers = self.of_event(event_type);
        handlers.any(|handler| handler.registration.consumer == consumer)
    }

    fn of_event(&self, event_type: &str) -> impl Iterator<Item = Handler> {
        let handlers = self.by_event.get(event_type);
        handlers.into_iter().flatten().copied()
    }
}

/// The names of the consumers of all handlers in the program, selected or not, and the empty name.
pub(crate) fn linked_consumer_names() -> Vec<&'static str> {
    names(HandlerRegistration::all())
}

fn names(handlers: impl Iterator<Item = &'static HandlerRegistration>) -> Vec<&'static str> {
    let names: BTreeSet<_> = handlers
        .map(|handler| handler.consumer)
        .chain([""])
        .collect();
    names.into_iter().collect()
}

impl Handler {
    /// Whether a larger batch needs no more statements.
    pub(crate) const fn combines_statements(self) -> bool {
        self.takes_slices || self.registration.is_grouped
    }

    /// The idempotency key of a message. Its template can call code of the program, which can panic.
    pub(super) fn key(&self, message: &Message) -> Result<String, Failure> {
        unless_panic(|| self.registration.key_of(message, self.tenants))
    }

    /// Whether a queue chooses its jobs, or they are unique. Such jobs are always parked.
    pub(super) fn has_positions(&self) -> bool {
        let has = |call: &CallRegistration| {
            call.unique.is_some() || call.is_queued(self.tenants.is_some())
        };
        self.registration.after.is_some_and(has)
    }

    /// Where a queued or a unique job waits. It calls code of the program, as [`key`](Self::key) does.
    pub(super) fn position(&self, message: &Message) -> Result<Option<QueuePosition>, Failure> {
        let call = self.registration.after.filter(|_| self.has_positions());
        let position = |call: &CallRegistration| call.position(message, self.tenant(message));
        call.map(|call| unless_panic(|| position(call))).transpose()
    }

    /// The key of a message for a batch, in which no two may be equal. `None` if it fails, or has no values.
    pub(super) fn key_in_batch(self, message: &Message) -> Option<String> {
        let key = self.key(message).ok();
        key.filter(|key| self.registration.key_without_id(key).is_none())
    }

    /// The tenant of a message whose key is valid.
    pub(super) fn tenant<'a>(&self, message: &'a Message) -> Option<&'a str> {
        let needs_tenant = self.registration.needs_tenant;
        self.tenants?
            .resolve(&message.metadata.headers, needs_tenant)
            .ok()?
    }
}

fn unless_panic<T>(code: impl FnOnce() -> Result<T, HandlerError>) -> Result<T, Failure> {
    match catch_unwind(AssertUnwindSafe(code)) {
        Ok(result) => result.map_err(|error| Failure::of_handler(&error)),
        Err(panic) => Err(Failure::of_panic(&*panic)),
    }
}

/// Returns a problem if the arguments `queue` or `unique` of a handler's call can't keep their promise.
fn unfit_for_queue(handler: Handler) -> Option<Problem> {
    let own = handler.registration;
    let is_affected =
        |call: &&CallRegistration| handler.has_positions() || call.queue.each.is_some();
    let call = own.after.filter(is_affected)?;
    let is_other_work = |other: &&HandlerRegistration| {
        other.consumer == own.consumer && other.after.map(|call| call.name) != Some(call.name)
    };
    let lacks_tenants = matches!(call.queue.per, Per::Tenant) && handler.tenants.is_none();
    let problem = match HandlerRegistration::all().find(is_other_work) {
        Some(other) => format!(
            "is queued or unique, but its consumer `{}` also has the handler `{}`; give that handler another `consumer`",
            own.consumer, other.function
        ),
        None if call.unique.is_some() && !own.can_cancel() => {
            "is `unique`, which needs the key \"{message_id}\" and no `sequence` in its handler".to_owned()
        }
        None if call.queue.each.is_some() && lacks_tenants => {
            "has `per = tenant`, but the service has no tenants; call `OutboxBuilder::tenants`, or write a template".to_owned()
        }
        None => return None,
    };
    Some(at(own, format!("the job `{}` {problem}", call.function)))
}

/// Returns a problem if two handlers of a consumer accept the same version of an event.
fn overlap(registration: &HandlerRegistration, other: &HandlerRegistration) -> Option<Problem> {
    let overlaps = registration.consumer == other.consumer
        && registration.event_type == other.event_type
        && registration.versions.0 <= other.versions.1
        && other.versions.0 <= registration.versions.1;
    if !overlaps {
        return None;
    }
    if registration.event_type == TIMEOUT_EVENT {
        let problem = format!(
            "the sagas `{}` and `{}` have the same name `{}`; change the `consumer` of the newer one",
            registration.function, other.function, registration.consumer
        );
        return Some(at(registration, problem));
    }
    let problem = format!(
        "the consumer `{}` has two handlers for {}: `{}` for v{}..={} and `{}` ({}:{}) for v{}..={}; \
         change the `consumer` of one of them, or use `versions` that do not overlap",
        registration.consumer,
        registration.event_type,
        registration.function,
        registration.versions.0,
        registration.versions.1,
        other.function,
        other.file,
        other.line,
        other.versions.0,
        other.versions.1,
    );
    Some(at(registration, problem))
}

/// Returns a problem if the calls of two handlers have one name, because one could get the answer to the other. Only
/// handlers for different versions of an event can share it, and those for the variants of one function's enum.
fn same_call_name(one: &HandlerRegistration, other: &HandlerRegistration) -> Option<Problem> {
    let (call, other_call) = one.after.zip(other.after)?;
    let is_other_version = one.consumer == other.consumer && one.event_type == other.event_type;
    let is_other_variant = (one.consumer, one.function) == (other.consumer, other.function);
    if call.name != other_call.name || is_other_version || is_other_variant {
        return None;
    }
    let problem = format!(
        "the external calls of the handlers `{}` and `{}` have the same name `{}`; give the newer handler its own \
         call with another `name`, or remove `handler` from a call whose handler you have written",
        one.function, other.function, call.name
    );
    Some(at(one, problem))
}

fn missing_state(registration: &HandlerRegistration, state: StateRequirement) -> Problem {
    at(
        registration,
        format!(
            "the handler `{}` needs a state of type `{}`; set it with `.state(..)`",
            registration.function, state.type_name
        ),
    )
}

fn wrong_database(registration: &HandlerRegistration, database: &str) -> Problem {
    at(
        registration,
        format!(
            "the handler `{}` of the consumer `{}` does not support {}; make it generic over the database, \
             with bounds that hold for this one, or exclude the consumer with `.select_consumers(..)`",
            registration.function, registration.consumer, database,
        ),
    )
}

fn at(registration: &HandlerRegistration, message: String) -> Problem {
    Problem::at(registration.file, registration.line, message)
}
