//! What `#[saga]` implements and registers.

use std::fmt;
use std::marker::PhantomData;
use std::time::Duration;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::context::SagaContext;
use super::methods::EventMethods;
use crate::domain::{CopyComparison, InvalidValue};
use crate::handler::{EventRegistration, HandlerError, StateRequirement, States};
use crate::store::trace::Trace;

/// The stored state of a saga. `#[saga]` on a struct implements it.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not the state of a saga",
    note = "add `#[saga(id = ..)]` to the struct"
)]
pub trait SagaState: Serialize + DeserializeOwned + 'static {
    /// The type of the id. Its `Display` must be stable and unique.
    type Id: fmt::Display + Clone + Serialize + DeserializeOwned + Send + Sync + 'static;

    /// The version of the state, from 1.
    const VERSION: u32;

    /// The oldest version that this type can decode.
    const OLDEST_VERSION: u32 = Self::VERSION;

    /// The names for each entry of `events(..)`.
    #[doc(hidden)]
    const EVENTS: &'static [&'static [&'static str]] = &[];

    /// Deserializes a supported version, and upcasts an older one.
    #[doc(hidden)]
    fn decode(_version: u32, state: &str) -> Result<Self, InvalidValue> {
        read_state(state)
    }

    /// Compares each field with that of the deserialized copy.
    #[doc(hidden)]
    fn __compare(&self, _copy: &Self) -> CopyComparison {
        CopyComparison::Unknown
    }
}

/// Deserializes the current version of a state.
///
/// # Errors
/// The invalid field, without its value.
pub fn read_state<S: DeserializeOwned>(state: &str) -> Result<S, InvalidValue> {
    InvalidValue::read_json(state)
}

/// Deserializes the id of a saga, and returns the text by which events find it.
///
/// # Errors
/// The invalid field, without its value.
pub fn id_text<S: SagaState>(id: &str) -> Result<String, InvalidValue> {
    Ok(read_state::<S::Id>(id)?.to_string())
}

/// A long-running process over several messages. [`#[saga]`](macro@crate::saga) on an `impl` implements it.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a saga",
    note = "add `#[saga(consumer = \"..\", correlate = ..)]` to the `impl` with its methods"
)]
pub trait Saga: SagaState {
    #[doc(hidden)]
    const REGISTRATION: SagaRegistration;

    /// The methods of `REGISTRATION.timeouts`, in the same order.
    #[doc(hidden)]
    const TIMEOUTS: &'static [TimeoutMethod<Self>];

    /// The methods for each type of event.
    #[doc(hidden)]
    const METHODS: &'static [EventMethods<Self>];
}

/// The result of a method, or the error that one of its `State`s is missing.
pub(super) type Called<T> = Result<T, HandlerError>;

/// A method with `#[timeout]`.
pub type TimeoutMethod<S> = fn(&mut S, &mut SagaContext<S>, &States) -> Called<Next>;

/// A saga that can raise the event `E`.
#[diagnostic::on_unimplemented(
    message = "the saga `{Self}` does not declare the event `{E}`",
    label = "this event is not declared",
    note = "add `{E}` to `events(..)` in the `#[saga]` of the struct `{Self}`"
)]
pub trait SagaRaises<E> {}

/// An event that the saga `S` declares. With the bound on the saga, rustc would report a type mismatch if there is only
/// one event.
pub trait RaisedBySaga<S> {}

impl<S: SagaRaises<E>, E> RaisedBySaga<S> for E {}

/// Whether a saga continues after a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[must_use = "return it from the saga's method"]
pub enum Next {
    /// The saga waits for the next event or timeout.
    Wait,
    /// The saga ends, and its timeouts are cancelled.
    Complete,
}

/// A timeout of the saga `S`. `#[timeout] fn not_paid` declares the constant `Self::NOT_PAID`.
pub struct Timeout<S> {
    pub(super) name: &'static str,
    saga: PhantomData<fn(S)>,
}

impl<S> Timeout<S> {
    #[doc(hidden)]
    pub const fn new(name: &'static str) -> Self {
        Self {
            name,
            saga: PhantomData,
        }
    }
}

impl<S> fmt::Debug for Timeout<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

/// A saga in the program.
#[derive(Debug)]
pub struct SagaRegistration {
    /// The name of the saga and of its consumer.
    pub name: &'static str,
    /// The oldest and the newest version of the state that it decodes.
    pub versions: (u32, u32),
    /// Whether an id can start again after its end.
    pub is_restartable: bool,
    /// Whether events after the end are acknowledged if they have no method with `#[after_end]`.
    pub ignores_after_end: bool,
    /// How long an event waits for the start before it is ignored; `None` if it becomes a dead letter.
    pub ignores_without_start: Option<Duration>,
    /// The age at which a running saga degrades the health; `None` for no limit.
    pub overdue_after: Option<Duration>,
    /// Whether the attribute has `unique_across_tenants`.
    pub is_unique_across_tenants: bool,
    /// Whether a message without a tenant is refused, if the service has tenants.
    pub needs_tenant: bool,
    /// Decodes a state of a version, and drops it.
    pub decode: fn(u32, &str) -> Result<(), InvalidValue>,
    /// Finds the keys of the newest state.
    pub trace: Trace,
    /// [`id_text`] for this saga.
    pub id_text: fn(&str) -> Result<String, InvalidValue>,
    /// The names for each entry of `events(..)`. An enum that wraps events stands for all of them.
    pub events: &'static [&'static [&'static str]],
    /// The application states that its methods take.
    pub states: fn() -> Vec<StateRequirement>,
    /// The name of each timeout, and its former names.
    pub timeouts: &'static [(&'static str, &'static [&'static str])],
    /// The names of the Rust types of requests and their compensations, as far as the macro recognises them. A
    /// variant has the form `Enum::Variant`. Empty with `unordered`.
    pub undos: &'static [(&'static str, &'static str)],
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

impl SagaRegistration {
    /// All sagas in the program.
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        inventory::iter::<Self>.into_iter()
    }

    pub(crate) fn decodes(&self, version: u32) -> bool {
        (self.versions.0..=self.versions.1).contains(&version)
    }

    /// Whether it has an event in its `events(..)`.
    pub(crate) fn declares(&self, name: &str) -> bool {
        self.events.iter().any(|names| names.contains(&name))
    }

    /// Whether the program has an event with this name. Events without `#[domain_event]` are not registered.
    pub(crate) fn knows_event(&self, name: &str) -> bool {
        self.declares(name) || EventRegistration::all().any(|event| event.name == name)
    }

    /// The index and the current name of a stored timeout.
    pub(crate) fn timeout(&self, stored: &str) -> Option<(usize, &'static str)> {
        let mut all = self.timeouts.iter().enumerate();
        let found = all.find(|(_, (name, former))| *name == stored || former.contains(&stored));
        found.map(|(index, (name, _))| (index, *name))
    }
}

inventory::collect!(SagaRegistration);
