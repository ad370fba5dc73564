//! Compares the program with the waiting events of a release that has stored no names, such as version 0.1.28.
//!
//! Such an event can belong to another program. So a missing name counts only if this program has a successor for it.

use super::Change;
use super::consumers::is_consumer;
use super::history::History;
use super::names::Program;
use super::rows::Rows;
use crate::handler::HandlerRegistration;
use crate::saga::definition::SagaRegistration;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::Shape;

pub(super) fn changes(history: &History, program: &Program, rows: &Rows<'_>) -> Vec<Change> {
    let (others, mut changes) = (history.others(program), Vec::new());
    for event in &rows.waiting {
        let name = &*event.event_type;
        if name == TIMEOUT_EVENT || others.iter().any(|one| one.has_event(name)) {
            continue;
        }
        let is_own = event.producer.as_deref() == Some(rows.service.name());
        let payload = event.payload.as_deref();
        let payload = payload.and_then(|json| serde_json::from_str(json).ok());
        let payload = payload.as_ref().map(Shape::of_value).unwrap_or_default();
        if let Some(new) = program.event(name, event.version) {
            let lost = payload.lost_in(&new.payload);
            // The type of another service's event can have only some of its fields.
            let lost = lost.iter().filter(|_| is_own);
            changes.extend(lost.map(|one| Change::of_name("the event", name, one)));
        } else if is_own && !program.has_event(name) && !is_of_other_program(rows, name) {
            let mut events = program.events();
            let successor = events
                .find(|(new, one)| one.payload.has_names_of(&payload) && is_unused(rows, new));
            changes.extend(successor.map(|(new, _)| Change::event(name, Some(new))));
        }
        if let Some(old) = event.aggregate_type.as_deref().filter(|_| is_own)
            && let Some(new) = program.aggregate_instead_of(old, name)
            && SagaRegistration::all().all(|saga| saga.name != old)
            && (rows.waiting.iter()).all(|one| one.aggregate_type.as_deref() != Some(new))
        {
            changes.push(Change::aggregate(old, new));
        }
    }
    changes
}

/// Whether a consumer that this program lacks handles the event.
fn is_of_other_program(rows: &Rows<'_>, event: &str) -> bool {
    let mut handlers = rows
        .list
        .current()
        .filter(|one| one.key.event_type == event);
    handlers.any(|one| {
        !HandlerRegistration::all().any(|own| is_consumer(&rows.list, own, &one.key.consumer))
    })
}

fn is_unused(rows: &Rows<'_>, event: &str) -> bool {
    !rows.waits(event) && (rows.list.handlers.iter()).all(|one| one.key.event_type != event)
}
