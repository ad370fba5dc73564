//! The headers that the runtime sets, and those that a service propagates.

use super::chain::CHAIN_HEADER;
use super::context::{ContextError, MessageContext, check_header};
use super::envelope::Metadata;
use super::forward::SOURCE_TIME_HEADER;
use super::republished::REPUBLISH_HEADERS;
use super::tick::{SCHEDULE_HEADER, TICK_DAY_HEADER};

/// The header with the id of a replay and the publish time in Unix milliseconds. `replay_held.sql` counts it.
pub(crate) const REPLAY_HEADER: &str = "outboxreplay";

/// Whether the runtime sets this header. It describes one message, and would be wrong on another.
pub(crate) fn is_reserved_header(name: &str) -> bool {
    REPUBLISH_HEADERS.contains(&name)
        || [CHAIN_HEADER, REPLAY_HEADER, SOURCE_TIME_HEADER].contains(&name)
        || [SCHEDULE_HEADER, TICK_DAY_HEADER].contains(&name)
}

/// The names of the headers that the events of a handler inherit from its message.
#[derive(Debug, Default)]
pub(crate) struct PropagatedHeaders(pub(crate) Vec<String>);

impl PropagatedHeaders {
    pub(crate) fn check(&self) -> Result<(), ContextError> {
        for name in &self.0 {
            check_header(name, "")?;
            if is_reserved_header(name) {
                return Err(ContextError::ReservedHeader { name: name.clone() });
            }
        }
        Ok(())
    }

    /// The context of the handler of a message.
    ///
    /// The values are not checked. Another system may send longer ones, and its messages must still be handled.
    pub(crate) fn context_of(&self, metadata: &Metadata) -> MessageContext {
        let mut context = MessageContext::caused_by(metadata);
        for name in &self.0 {
            if let Some(value) = metadata.headers.get(name) {
                context.headers.insert(name.clone(), value.clone());
            }
        }
        context
    }
}
