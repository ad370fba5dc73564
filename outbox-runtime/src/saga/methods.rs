//! The methods of a saga for its events, and which of them get a message.

use super::context::SagaContext;
use super::definition::{Called, Next, Saga, SagaState};
use crate::domain::{EventDecoder, Message};
use crate::error::error_text::Reason;
use crate::handler::{HandlerError, States};

/// Decodes the event, and calls a method that starts the saga.
type StartMethod<S> = fn(&Message, &mut SagaContext<S>, &States) -> Called<S>;

/// Decodes the event, and calls a method that takes the state and returns `T`.
type StateMethod<S, T> = fn(&mut S, &Message, &mut SagaContext<S>, &States) -> Called<T>;

/// The methods of a saga that take one type: an event, or an enum that wraps events.
pub struct EventMethods<S: SagaState> {
    /// The event, or that of the enum's first variant.
    pub first: &'static EventDecoder,
    /// The events of the enum. Empty for an event.
    pub wrapped: &'static [EventDecoder],
    /// The expression of `correlate`, as a template.
    pub correlation: &'static str,
    /// Returns the id of the saga that a message belongs to.
    pub correlate: fn(&Message) -> Called<S::Id>,
    /// The method that starts the saga.
    pub start: Option<StartMethod<S>>,
    /// The method that continues a running saga.
    pub step: Option<StateMethod<S, Next>>,
    /// The method with `#[after_end]`.
    pub after_end: Option<StateMethod<S, ()>>,
}

impl<S: Saga> EventMethods<S> {
    /// The methods for a version of an event. Those that take the event itself replace those of an enum, separately before
    /// and after the end.
    pub(crate) fn find(name: &str, version: u32) -> Option<Self> {
        let accepts =
            |event: &EventDecoder| event.name == name && event.versions.contains(&version);
        let all = || S::METHODS.iter();
        let of_event = all().find(|one| one.wrapped.is_empty() && accepts(one.first));
        let of_enum = all().find(|one| one.wrapped.iter().any(accepts));
        let both = || of_event.into_iter().chain(of_enum);
        let before_end = both().find(|one| one.start.is_some() || one.step.is_some());
        Some(Self {
            start: before_end.and_then(|one| one.start),
            step: before_end.and_then(|one| one.step),
            after_end: both().find_map(|one| one.after_end),
            ..*both().next()?
        })
    }

    pub(crate) fn of(message: &Message) -> Result<Self, HandlerError> {
        let (name, version) = (
            &message.metadata.event_type,
            message.metadata.schema_version,
        );
        Self::find(name, version).ok_or_else(|| {
            HandlerError::permanent(Reason(format!(
                "the saga {} has no method for {name} v{version}; add one that takes this event",
                S::REGISTRATION.name
            )))
        })
    }

    /// The events of its type.
    #[cfg(any(feature = "event-versions", feature = "testing"))]
    pub(crate) const fn events(&self) -> &'static [EventDecoder] {
        match self.wrapped {
            [] => std::slice::from_ref(self.first),
            wrapped => wrapped,
        }
    }
}
