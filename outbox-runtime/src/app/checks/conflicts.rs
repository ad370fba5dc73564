//! Warnings about options that undo a guarantee of an attribute.

use std::collections::BTreeSet;
use std::time::Duration;

use tracing::warn;

use crate::broker::Routing;
use crate::handler::OnUnknown;
use crate::inbox::Handlers;

/// The type name of an aggregate, and the events in its `events(..)`. `#[aggregate]` registers it.
#[derive(Debug)]
pub struct RaisedEvents(pub &'static str, pub &'static [&'static [&'static str]]);

impl RaisedEvents {
    /// The names of the events. An enum that wraps events stands for all of them.
    pub(super) fn names(&self) -> impl Iterator<Item = &'static str> {
        self.1.iter().copied().flatten().copied()
    }
}

inventory::collect!(RaisedEvents);

pub(in crate::app) fn warn_about_topics(routing: &Routing) {
    for raised in inventory::iter::<RaisedEvents> {
        let (aggregate, events) = (raised.0, Vec::from_iter(raised.names()));
        let topics = BTreeSet::from_iter(events.iter().map(|&one| routing.topics.get(one)));
        if topics.len() > 1 {
            warn!(
                aggregate,
                event_types = events.join(", "),
                "the events of this aggregate are in several topics, so they can overtake each other; give them one \
                 topic in `Topics`"
            );
        }
    }
}

/// `grace` is the time that requests have after the signal. Calls with `repeat` or `retry` continue after a shutdown.
pub(in crate::app) fn warn_about_timeouts(handlers: &Handlers, grace: Duration) {
    let calls = handlers.calls().filter(|call| {
        call.timeout > grace && matches!(call.on_unknown, OnUnknown::Ask(_) | OnUnknown::Operator)
    });
    for (call, timeout) in BTreeSet::from_iter(calls.map(|call| (call.name, call.timeout))) {
        warn!(
            call,
            "a shutdown cancels requests after {grace:?}, and leaves their results unknown, but this call may take \
             {timeout:?}; lower its `timeout`, or raise `App::shutdown_deadline` to four thirds of it"
        );
    }
}
