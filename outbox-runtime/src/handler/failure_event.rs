//! The arguments `failure_event` and `final_failure` of a handler.

use super::registration::HandlerRegistration;
use crate::domain::{AnyEvent, DecodeError, DomainEvent, Envelope, Message};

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
