//! Selects the checks of work that can't run, or that loses events or their order. Each applies to what this app runs.

use std::collections::BTreeSet;

use super::Setup;
use crate::app::checks::{keys, order, unreachable, unused};
use crate::broker::{Publisher, Routing};
use crate::error::problem::Problem;
use crate::inbox::Handlers;

impl Setup {
    /// The topics of the service's events. An app without a relay has them too, because `outbox relay` uses its routing.
    pub(super) fn routing(&self) -> Option<Routing> {
        let publisher = self.publisher.as_ref();
        publisher
            .filter(|_| self.debezium_slot.is_none())?
            .routing()
    }

    pub(super) fn check_work(&self, handlers: Option<&Handlers>) -> Vec<Problem> {
        let is_selected = |name: &str| self.wanted.as_ref().is_none_or(|wanted| wanted(name));
        let mut problems = Vec::new();
        if let Some(routing) = self.replaced_routing.clone().or_else(|| self.routing()) {
            problems.extend(order::check_aggregate_topics(
                &routing,
                &self.unchecked_tables,
            ));
            problems.extend(order::check_saga_topics(&routing, is_selected));
        }
        let is_consuming = self.with_consumers && self.subscriber.is_some();
        if let Some(handlers) = handlers.filter(|_| is_consuming) {
            problems.extend(unused::check_sagas());
            problems.extend(unused::check_calls(handlers, is_selected));
            problems.extend(unreachable::check_enums(handlers));
            problems.extend(keys::check_keys(handlers, &self.tick_types()));
            problems.extend(order::check_compensations(handlers));
        }
        problems
    }

    /// The event types of the app's schedules.
    #[cfg(feature = "recurring")]
    fn tick_types(&self) -> BTreeSet<&str> {
        let declared = self.declared.iter().flatten();
        declared.map(|one| one.event.event_type.as_str()).collect()
    }

    #[cfg(not(feature = "recurring"))]
    #[allow(clippy::unused_self, reason = "the feature `recurring` needs it")]
    const fn tick_types(&self) -> BTreeSet<&str> {
        BTreeSet::new()
    }
}
