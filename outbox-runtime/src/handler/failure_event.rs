//! The argument `failure_event` of a handler.

use super::registration::HandlerRegistration;
use crate::domain::{AnyEvent, DecodeError, DomainEvent, Envelope, Message};

/// The entry of a handler that has a failure event.
pub struct FailureEntry {
    /// A [`FailureFunction`].
    pub event: &'static dyn FailureEvent,
}

/// A [`FailureFunction`] without its types.
pub trait FailureEvent: Sync {
    /// The name of the failure event.
    fn name(&self) -> &'static str;
    /// Decodes the failed message, and calls the function.
    fn build(&self, message: &Message) -> Result<Box<dyn AnyEvent>, DecodeError>;
}

/// Builds the failure event `F` for the event `E`.
pub struct FailureFunction<E, F> {
    /// The user's function.
    pub function: fn(Envelope<E>) -> F,
}

impl<E: DomainEvent, F: DomainEvent> FailureEvent for FailureFunction<E, F> {
    fn name(&self) -> &'static str {
        F::NAME
    }

    fn build(&self, message: &Message) -> Result<Box<dyn AnyEvent>, DecodeError> {
        Ok(Box::new((self.function)(Envelope::open(message)?)))
    }
}

impl HandlerRegistration {
    /// The event for a message that has failed for good.
    pub fn failure_event(&self) -> Option<&'static dyn FailureEvent> {
        let mut entries = self.entries.iter();
        entries.find_map(|entry| Some(entry.downcast_ref::<FailureEntry>()?.event))
    }
}
