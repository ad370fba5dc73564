//! Finds topics and consumers with which an event can overtake one that it must follow.

use std::collections::BTreeSet;

use super::unreachable::TransparentEnum;
use crate::broker::Routing;
use crate::error::problem::Problem;
use crate::handler::{EventRegistration, HandlerRegistration, RaisedEvents};
use crate::inbox::Handlers;
use crate::saga::definition::SagaRegistration;

/// Reports aggregates whose events are in several topics. `foreign` are those of other services.
pub(in crate::app) fn check_aggregate_topics(
    routing: &Routing,
    foreign: &BTreeSet<&str>,
) -> impl Iterator<Item = Problem> {
    let all = RaisedEvents::all();
    let ordered = all.filter(|one| !one.is_unordered && !foreign.contains(one.aggregate));
    ordered.filter_map(|raised| {
        let first = raised.names().next()?;
        let mut names = raised.names();
        let other = names.find(|name| have_different_topics(routing, first, name))?;
        let message = format!(
            "the events {first} and {other} of the aggregate `{}` are in different topics, so they can overtake each \
             other; give all its events one topic in `Topics`, or add `unordered` to `#[aggregate]` if you mean it",
            raised.aggregate
        );
        Some(Problem::at(raised.file, raised.line, message))
    })
}

/// Reports compensations of the selected sagas that are in another topic than their request.
pub(in crate::app) fn check_saga_topics(
    routing: &Routing,
    is_selected: impl Fn(&str) -> bool,
) -> impl Iterator<Item = Problem> {
    let own = Compensation::all().filter(move |one| is_selected(one.saga.name));
    own.filter(|one| have_different_topics(routing, one.request.name, one.undo.name))
        .map(|one| one.problem("they are in different topics; give them one topic in `Topics`"))
}

fn have_different_topics(routing: &Routing, one: &str, other: &str) -> bool {
    routing.topics.get(one) != routing.topics.get(other)
}

/// Reports compensations that the app handles, if no consumer handles both them and their request. The saga and the
/// request's handler need not be selected, because another process runs them.
pub(in crate::app) fn check_compensations(handlers: &Handlers) -> impl Iterator<Item = Problem> {
    Compensation::all().filter_map(|one| {
        let (of_request, of_undo) = (one.consumers(one.request), one.consumers(one.undo));
        let own = of_undo
            .iter()
            .find(|consumer| handlers.has(consumer, one.undo.name))?;
        let other = of_request.first()?;
        of_request.is_disjoint(&of_undo).then(|| {
            one.problem(&format!(
                "they have the different consumers `{own}` and `{other}`; give their handlers the same `consumer` \
                 (for a running service, see `reference/sagas.md#order-of-a-compensation` in the book)"
            ))
        })
    })
}

/// The two events of a `raise_with_undo`.
struct Compensation {
    saga: &'static SagaRegistration,
    request: &'static EventRegistration,
    undo: &'static EventRegistration,
}

impl Compensation {
    fn all() -> impl Iterator<Item = Self> {
        SagaRegistration::all().flat_map(|saga| {
            saga.undos.iter().filter_map(move |(request, undo)| {
                Some(Self {
                    saga,
                    request: declared_event(saga, request)?,
                    undo: declared_event(saga, undo)?,
                })
            })
        })
    }

    /// The consumers of an event in this program, without the saga itself.
    fn consumers(&self, event: &EventRegistration) -> BTreeSet<&'static str> {
        let handlers = HandlerRegistration::all().filter(|handler| {
            handler.event_type == event.name && handler.consumer != self.saga.name
        });
        handlers.map(|handler| handler.consumer).collect()
    }

    fn problem(&self, cause_and_remedy: &str) -> Problem {
        let message = format!(
            "the compensation `{}` of the saga `{}` can overtake its request `{}`, because {cause_and_remedy}, or add \
             `unordered` to `#[saga]` on the `impl` if you mean it",
            self.undo.rust_type, self.saga.name, self.request.rust_type
        );
        Problem::at(self.saga.file, self.saga.line, message)
    }
}

/// The event in the saga's `events(..)` that a path names, as `Type` or `Enum::Variant`; `None` if it names several.
fn declared_event(saga: &SagaRegistration, path: &str) -> Option<&'static EventRegistration> {
    let is_named = |event: &EventRegistration| {
        event.rust_type.rsplit("::").next() == path.split("::").next()
            || TransparentEnum::events_in(path).any(|name| name == event.name)
    };
    let mut found =
        EventRegistration::all().filter(|event| saga.declares(event.name) && is_named(event));
    let first = found.next()?;
    found.all(|other| other.name == first.name).then_some(first)
}
