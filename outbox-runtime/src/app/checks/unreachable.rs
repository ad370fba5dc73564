//! Finds handlers that never get the event that their program raises.

use std::collections::BTreeSet;

use crate::error::problem::Problem;
use crate::handler::{EventRegistration, HandlerRegistration, RaisedEvents};
use crate::inbox::Handlers;
use crate::saga::definition::SagaRegistration;

/// The name of an enum that is stored as one event, and the events in the fields of its variants.
/// `#[domain_event]` registers it.
#[derive(Debug)]
pub struct EventsInVariants(pub &'static str, pub &'static [&'static str]);

inventory::collect!(EventsInVariants);

/// An enum with `transparent`. `#[domain_event]` registers it.
#[derive(Debug)]
pub struct TransparentEnum {
    /// Each variant, as `Enum::Variant`.
    pub variants: &'static [&'static str],
    /// The name of the event in each variant.
    pub events: &'static [&'static str],
}

impl TransparentEnum {
    /// The events in the variants with this path. Enums in different modules can have the same name.
    pub(super) fn events_in(path: &str) -> impl Iterator<Item = &'static str> {
        let all = inventory::iter::<Self>.into_iter();
        let pairs = all.flat_map(|one| one.variants.iter().zip(one.events));
        pairs.filter_map(move |(&variant, &event)| (variant == path).then_some(event))
    }
}

inventory::collect!(TransparentEnum);

/// The name of an event with `standalone`. `#[domain_event]` registers it.
#[derive(Debug)]
pub struct StandaloneEvent(pub &'static str);

inventory::collect!(StandaloneEvent);

/// Reports handlers of an event that the program raises only inside of a stored enum. A consumer that also handles the
/// enum misses nothing.
pub(in crate::app) fn check_enums(handlers: &Handlers) -> impl Iterator<Item = Problem> {
    handlers.registrations().filter_map(|handler| {
        let (function, name) = (handler.function, handler.event_type);
        let enums = inventory::iter::<EventsInVariants>.into_iter();
        let around = enums.filter(|one| one.1.contains(&name)).map(|one| one.0);
        let missed = around.filter(|outer| !handlers.has(handler.consumer, outer));
        let outer = missed.filter(|outer| !is_raised_alone(name, outer)).min()?;
        let message = format!(
            "the handler `{function}` does not run for {name} inside of {outer}, because that enum is stored as one \
             event; handle the enum, or make it `transparent` (see `reference/events.md#enums` in the book). If {name} \
             is also raised on its own, add `standalone` to its `#[domain_event]`"
        );
        Some(Problem::at(handler.file, handler.line, message))
    })
}

/// What a unit of work raises is declared nowhere. So a transparent enum counts as a sign, unless the program is known
/// to raise the stored enum `outer`.
fn is_raised_alone(name: &str, outer: &str) -> bool {
    let mut standalone = inventory::iter::<StandaloneEvent>.into_iter();
    let mut transparent = inventory::iter::<TransparentEnum>.into_iter();
    standalone.any(|one| one.0 == name)
        || is_declared(name)
        || (transparent.any(|one| one.events.contains(&name)) && !is_declared(outer))
}

/// Whether an aggregate or a saga has the event in its `events(..)`.
fn is_declared(name: &str) -> bool {
    RaisedEvents::aggregates_of(name).next().is_some()
        || SagaRegistration::all().any(|saga| saga.declares(name))
}

/// It is a warning and not an error, because the events wait for a release that handles them.
pub(in crate::app) fn warn_about_versions(handlers: &Handlers) {
    let problems = handlers.registrations().filter_map(|handler| {
        Some(Problem::at(handler.file, handler.line, on_old_version(handler)?).to_string())
    });
    for problem in BTreeSet::from_iter(problems) {
        tracing::warn!("{problem}");
    }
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
