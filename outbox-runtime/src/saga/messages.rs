//! The messages of a saga: the payload of a timeout, and the inbox keys.

use serde::{Deserialize, Serialize};

use super::definition::{Saga, read_state};
use super::methods::EventMethods;
use crate::domain::{KeyScope, Message, MessageId};
use crate::handler::HandlerError;
use crate::store::SagaRow;

/// The event type of the messages for timeouts. No event can have it, and it never reaches a broker.
pub(crate) const TIMEOUT_EVENT: &str = "@timeout";

/// The payload of the message for a timeout.
#[derive(Serialize, Deserialize)]
pub(super) struct DueTimeout {
    /// The key of the saga.
    pub(super) saga: String,
    pub(super) timeout: String,
}

impl DueTimeout {
    /// The name is for the saga's history.
    pub(super) fn inbox_key(&self, message: MessageId) -> String {
        format!("{}:{}", inbox_key(&self.saga, message), self.timeout)
    }

    pub(super) fn decode(message: &Message) -> Result<Self, HandlerError> {
        read_state(&message.payload).map_err(HandlerError::undecodable)
    }
}

pub(super) fn inbox_key(saga_key: &str, message: MessageId) -> String {
    format!("{saga_key}:{message}")
}

/// The inbox key of a message in the lane of a saga.
pub(super) fn parked_key(saga_key: &str, message: &Message) -> String {
    let is_timeout = message.metadata.event_type == TIMEOUT_EVENT;
    let key = is_timeout.then(|| timeout_key(message).ok()).flatten();
    key.unwrap_or_else(|| inbox_key(saga_key, message.metadata.message_id))
}

pub(crate) fn event_key<S: Saga>(
    message: &Message,
    scope: &KeyScope,
) -> Result<String, HandlerError> {
    let id = (EventMethods::<S>::of(message)?.correlate)(message)?;
    let id = format_args!("{}{id}", scope.as_str());
    let key = SagaRow::key_of(S::REGISTRATION.name, &id).map_err(HandlerError::permanent)?;
    Ok(inbox_key(&key, message.metadata.message_id))
}

pub(crate) fn timeout_key(message: &Message) -> Result<String, HandlerError> {
    Ok(DueTimeout::decode(message)?.inbox_key(message.metadata.message_id))
}
