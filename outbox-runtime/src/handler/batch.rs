use futures_util::future::BoxFuture;

use super::failure::HandlerError;
use super::registration::{HandlerCall, HandlerRegistration};
use super::state::States;
use crate::domain::Message;
use crate::store::Backend;
use crate::unit_of_work::UnitOfWork;

/// Calls a handler that takes a slice of envelopes, on one database. It is one of the handler's `entries`.
pub struct BatchEntry<DB: Backend> {
    /// Decodes the events, gets the states and calls the function once.
    pub call: for<'a> fn(BatchCall<'a, DB>) -> BoxFuture<'a, Result<(), HandlerError>>,
}

/// The arguments of a call of a batch handler.
pub struct BatchCall<'a, DB: Backend> {
    /// At least one message.
    pub messages: Vec<&'a Message>,
    /// The unit of work whose transaction contains the inbox rows.
    pub unit_of_work: &'a mut UnitOfWork<'static, DB>,
    /// The application's states.
    pub states: &'a States,
}

impl<'a, DB: Backend> BatchCall<'a, DB> {
    /// The call with a message that is handled alone.
    pub fn alone(call: HandlerCall<'a, DB>) -> Self {
        Self {
            messages: vec![call.message],
            unit_of_work: call.unit_of_work,
            states: call.states,
        }
    }
}

impl HandlerRegistration {
    /// Returns `None` if the handler takes a single envelope.
    pub(crate) fn batch_entry<DB: Backend>(&self) -> Option<&'static BatchEntry<DB>> {
        self.entries.iter().find_map(|entry| entry.downcast_ref())
    }
}
