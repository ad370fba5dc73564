//! Warnings about handlers that compile and start, but never get the event that their program raises.
//!
//! They are not errors, because another service may publish the event in the form that the handler takes.

use std::collections::BTreeSet;

use super::conflicts::RaisedEvents;
use crate::error::problem::Problem;
use crate::handler::{EventRegistration, HandlerRegistration};
use crate::inbox::Handlers;

/// The name of an enum that is stored as one event, and the events in the fields of its variants.
/// `#[domain_event]` registers it.
#[derive(Debug)]
pub struct EventsInVariants(pub &'static str, pub &'static [&'static str]);

inventory::collect!(EventsInVariants);

pub(in crate::app) fn warn_about_unreachable(handlers: &Handlers) {
    let problems = handlers.registrations().flat_map(|handler| {
        let messages = [inside_another_event(handler), on_old_version(handler)];
        let at = move |message| Problem::at(handler.file, handler.line, message).to_string();
        messages.into_iter().flatten().map(at)
    });
    for problem in BTreeSet::from_iter(problems) {
        tracing::warn!("{problem}");
    }
}

fn inside_another_event(handler: &HandlerRegistration) -> Option<String> {
    let (function, name) = (handler.function, handler.event_type);
    let mut enums = inventory::iter::<EventsInVariants>.into_iter();
    let outer = enums.find(|one| one.0 != name && one.1.contains(&name))?.0;
    let mut aggregates = inventory::iter::<RaisedEvents>.into_iter();
    let is_declared = aggregates.any(|one| one.names().any(|declared| declared == name));
    (!is_declared).then(|| {
        format!(
            "the handler `{function}` does not run for {name} inside of {outer}, because that enum is stored as one \
             event; handle the enum, or see `reference/events.md#enums` in the book for `#[domain_event(transparent)]`"
        )
    })
}

/// Handlers that are not selected count too, because another process runs them.
fn on_old_version(handler: &HandlerRegistration) -> Option<String> {
    let (function, name) = (handler.function, handler.event_type);
    let versions = EventRegistration::all().filter(|event| event.name == name);
    let newest = versions.max_by_key(|event| event.version)?;
    let is_handled = HandlerRegistration::all().any(|other| {
        (other.consumer, other.event_type) == (handler.consumer, name)
            && other.accepts(newest.version)
    });
    (!is_handled).then(|| {
        format!(
            "the handler `{function}` accepts {name} only up to v{}, but this program has v{}, whose events would \
             wait; take `{}`, and accept its version",
            handler.versions.1, newest.version, newest.rust_type
        )
    })
}
