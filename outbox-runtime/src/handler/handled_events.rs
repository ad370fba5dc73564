//! Lets a unit of work find out whether this program must be able to read an event.

use super::registration::HandlerRegistration;
use crate::store::commit::storable::IsHandled;

fn is_handled(event_type: &str, schema_version: u32) -> bool {
    HandlerRegistration::all()
        .any(|handler| handler.event_type == event_type && handler.accepts(schema_version))
}

inventory::submit!(IsHandled(is_handled));
