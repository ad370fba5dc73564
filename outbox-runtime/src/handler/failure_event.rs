//! The arguments `failure_event` and `final_failure` of a handler.

use std::convert::Infallible;

use super::registration::HandlerRegistration;
use crate::domain::{AnyEvent, DecodeError, DomainEvent, Envelope, EventSet, Message};

/// The entry of a handler that has a failure event.
pub struct FailureEntry {
    /// A [`FailureFunction`].
    pub event: &'static dyn FailureEvent,
    /// Whether the event finishes the message.
    pub is_final: bool,
}

/// A [`FailureFunction`] without its types.
pub trait FailureEvent: Sync {
    /// The name of the failure event.
    fn name(&self) -> &'static str;
    /// Decodes the failed message, and calls the function.
    fn build(&self, message: &Message) -> Result<Box<dyn AnyEvent>, DecodeError>;
}

/// The user's function for the event `E`, the name of its result, and how to call it.
pub struct FailureFunction<E, T>(T, &'static str, fn(&T, Envelope<E>) -> Box<dyn AnyEvent>);

/// A function that builds a failure event for the event `E`.
#[diagnostic::on_unimplemented(
    message = "this function can't build a failure event; write `fn failed(event: Envelope<{E}>) -> YourEvent`",
    label = "needs another signature",
    note = "it is not `async`, its only argument is the envelope by value, and it returns a type with `#[domain_event]`"
)]
pub trait BuildsFailure<E, Marker> {
    const NAME: &'static str = "";
    fn build(&self, failed: Envelope<E>) -> Box<dyn AnyEvent>;
}

#[diagnostic::do_not_recommend]
impl<E, F: DomainEvent, T: Fn(Envelope<E>) -> F> BuildsFailure<E, (F,)> for T {
    const NAME: &'static str = F::NAME;
    fn build(&self, failed: Envelope<E>) -> Box<dyn AnyEvent> {
        Box::new(self(failed))
    }
}

// With only one implementation, rustc would report its bounds instead of the message above.
#[diagnostic::do_not_recommend]
impl<E, T: Copy + Into<Infallible>> BuildsFailure<E, ()> for T {
    #[allow(unreachable_code)]
    fn build(&self, _: Envelope<E>) -> Box<dyn AnyEvent> {
        match (*self).into() {}
    }
}

impl<E, T> FailureFunction<E, T> {
    /// Takes the function of the attribute.
    pub const fn new<Marker>(function: T) -> Self
    where
        T: BuildsFailure<E, Marker>,
    {
        Self(function, T::NAME, T::build)
    }
}

impl<E: EventSet, T: Sync> FailureEvent for FailureFunction<E, T> {
    fn name(&self) -> &'static str {
        self.1
    }

    fn build(&self, message: &Message) -> Result<Box<dyn AnyEvent>, DecodeError> {
        Ok(self.2(&self.0, Envelope::open(message)?))
    }
}

impl HandlerRegistration {
    /// The event for a message that has failed for good.
    pub fn failure_event(&self) -> Option<&'static dyn FailureEvent> {
        Some(self.failure_entry()?.event)
    }

    /// Whether the attribute has `final_failure`.
    pub fn has_final_failure(&self) -> bool {
        self.failure_entry().is_some_and(|entry| entry.is_final)
    }

    fn failure_entry(&self) -> Option<&'static FailureEntry> {
        self.entries.iter().find_map(|entry| entry.downcast_ref())
    }
}
