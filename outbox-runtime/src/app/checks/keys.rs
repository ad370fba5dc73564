//! Finds handlers of a consumer whose events would have the same idempotency key.

use std::collections::BTreeSet;

use crate::error::problem::Problem;
use crate::handler::{HandlerRegistration, RaisedEvents};
use crate::inbox::Handlers;

/// `ticks` are the event types of the app's schedules. Their keys end in the message's id.
pub(in crate::app) fn check_keys(handlers: &Handlers, ticks: &BTreeSet<&str>) -> Vec<Problem> {
    let all = handlers.registrations();
    let mut all = Vec::from_iter(all.filter(|one| !ticks.contains(one.event_type)));
    all.sort_by_key(|one| (one.file, one.line, one.event_type));
    let problems = all.iter().enumerate().filter_map(|(n, one)| {
        let mut earlier = all.iter().take(n);
        earlier.find_map(|other| same_key(one, other))
    });
    problems.collect()
}

fn same_key(one: &HandlerRegistration, other: &HandlerRegistration) -> Option<Problem> {
    let (key, other_key) = one.template.zip(other.template)?;
    let collides = one.consumer == other.consumer
        && one.event_type != other.event_type
        && key.text == other_key.text
        && (key.can_collide || other_key.can_collide)
        && !(key.text.contains("{aggregate_type}") && have_different_aggregates(one, other));
    collides.then(|| {
        let message = format!(
            "the handlers `{}` and `{}` of the consumer `{}` have the same key `{}`, so only the first of {} and {} \
             would have an effect; change the key of the event that comes later, or add `shared_key` to both if you \
             mean it. For a running service, see `reference/handlers.md#one-key-for-two-event-types` in the book",
            other.function, one.function, one.consumer, key.text, other.event_type, one.event_type
        );
        Problem::at(one.file, one.line, message)
    })
}

/// Whether the program knows the aggregates of both events, and none raises both.
fn have_different_aggregates(one: &HandlerRegistration, other: &HandlerRegistration) -> bool {
    let [first, second] = [one, other]
        .map(|handler| BTreeSet::from_iter(RaisedEvents::aggregates_of(handler.event_type)));
    !first.is_empty() && !second.is_empty() && first.is_disjoint(&second)
}
