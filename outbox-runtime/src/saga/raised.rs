//! Checks of the events that a step or an operator raises.

use std::collections::HashSet;
use std::slice;

use crate::store::{ConsumerList, Driver, EncodedEvent, Error, Session};

const CHECKING: &str = "checking the events of a saga";

/// Removes the events whose business key exists, also in an earlier one of them. Returns their types.
///
/// The key says that the event was raised. A failed commit would block the other events for ever.
pub(crate) async fn remove_duplicates(
    connection: &mut dyn Session,
    store: &dyn Driver,
    events: &mut Vec<EncodedEvent>,
) -> Result<Vec<String>, Error> {
    let (mut keys, mut removed) = (HashSet::new(), Vec::new());
    for event in std::mem::take(events) {
        let mut is_duplicate = false;
        // The compensation of a skipped request would undo the other request.
        if let Some(key) = event.business_key.as_ref().filter(|_| !event.has_undo) {
            is_duplicate = !keys.insert((event.event_type.clone(), key.clone()))
                || store
                    .is_key_taken(connection, &event.event_type, key)
                    .await
                    .map_err(Error::database(CHECKING))?;
        }
        match is_duplicate {
            true => removed.push(event.event_type.into_owned()),
            false => events.push(event),
        }
    }
    Ok(removed)
}

/// Cancels the scheduled events with the business keys of these events, which are raised now.
pub(crate) async fn cancel_scheduled(
    connection: &mut dyn Session,
    store: &dyn Driver,
    events: &[EncodedEvent],
) -> Result<(), Error> {
    for event in events.iter().filter(|event| !event.has_undo) {
        if let Some(key) = &event.business_key {
            store
                .cancel_scheduled(connection, &event.event_type, slice::from_ref(key))
                .await
                .map_err(Error::database(CHECKING))?;
        }
    }
    Ok(())
}

/// Returns the types of the events whose handlers in this service have all ended, as after a rename.
pub(crate) async fn find_unhandled(
    connection: &mut dyn Session,
    store: &dyn Driver,
    events: &[EncodedEvent],
) -> Result<Vec<String>, Error> {
    let list = store
        .consumer_list(connection)
        .await
        .map_err(Error::database(CHECKING))?;
    let types = events.iter().map(|event| event.event_type.to_string());
    Ok(types
        .filter(|name| has_lost_handlers(&list, name))
        .collect())
}

/// Whether this service had handlers for an event type, and all of them have ended.
pub(super) fn has_lost_handlers(list: &ConsumerList, event_type: &str) -> bool {
    let mut all = list.handlers.iter();
    all.any(|handler| handler.key.event_type == event_type)
        && list
            .current()
            .all(|handler| handler.key.event_type != event_type)
}
