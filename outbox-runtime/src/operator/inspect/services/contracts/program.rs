//! What this program publishes, and which stored handlers it replaces.

use std::collections::BTreeSet;

use crate::operator::check::payloads::{Program, is_of};
use crate::store::{ConsumerList, RegisteredHandler};

impl Program<'_> {
    /// The name of an event, if the program has a type for it.
    pub(super) fn name(&self, event_type: &str) -> Option<&'static str> {
        Some(*self.decoders.get_key_value(event_type)?.0)
    }

    /// The newest version of each event that the service has `raised`, or that the program does not handle.
    pub(super) fn published(
        &self,
        raised: &BTreeSet<&'static str>,
    ) -> BTreeSet<(&'static str, u32)> {
        let mut published = BTreeSet::new();
        for (&name, decoders) in &self.decoders {
            let is_own = raised.contains(name) || !self.handlers.contains_key(name);
            if is_own && !self.is_ignored(name) {
                let newest = decoders.iter().map(|one| *one.versions.end()).max();
                published.extend(newest.map(|version| (name, version)));
            }
        }
        published
    }

    /// Whether this program has a handler for the same consumer and event.
    pub(super) fn replaces(&self, stored: &RegisteredHandler, list: &ConsumerList) -> bool {
        let mut handlers = self.handlers_of(&stored.key.event_type);
        handlers.any(|handler| is_of(handler, &stored.key.consumer, list))
    }
}
