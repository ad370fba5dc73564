use super::envelope::Metadata;

/// The only consumer that handles a republished event. Brokers also send this header and the next one as
/// attributes of CloudEvents, whose names have only lower-case letters and digits.
pub(crate) const REPUBLISHED_FOR: &str = "republishedfor";
/// The consumer group of that consumer. Consumers of other services can have the same name.
pub(crate) const REPUBLISHED_GROUP: &str = "republishedgroup";
/// The id of the run that republished the event.
pub(crate) const REPUBLISH_RUN: &str = "republishrun";
/// Allows the consumer to handle the event if it no longer knows whether it has done so before.
pub(crate) const REPEATED_EFFECTS: &str = "repeatedeffects";
/// The runtime has republished the event, because an old worker can have skipped it.
pub(crate) const REPUBLISHED_MISSED: &str = "republishedmissed";

/// The headers of republished events.
pub(crate) const REPUBLISH_HEADERS: [&str; 5] = [
    REPUBLISHED_FOR,
    REPUBLISHED_GROUP,
    REPUBLISH_RUN,
    REPEATED_EFFECTS,
    REPUBLISHED_MISSED,
];

impl Metadata {
    /// The consumer for which an operator has [republished](crate::Outbox::republish) the event. `None` for
    /// an event that arrives as usual.
    ///
    /// A republished event arrives after newer events of its aggregate. A handler that depends on their
    /// order can let the runtime check it, with `sequence` in [its attribute](crate::idempotent_handler).
    pub fn republished_for(&self) -> Option<&str> {
        self.header(REPUBLISHED_FOR)
    }

    /// Whether the event is for this consumer of this group. A republished one is only for the consumer that it
    /// names.
    pub(crate) fn is_for(&self, group: &str, consumer: &str) -> bool {
        self.republished_for()
            .is_none_or(|only| only == consumer && self.header(REPUBLISHED_GROUP) == Some(group))
    }

    /// The run that republished the event.
    pub(crate) fn republish_run(&self) -> Option<&str> {
        self.header(REPUBLISH_RUN)
    }

    /// Whether the operator allowed a repeated effect.
    pub(crate) fn allows_repeated_effects(&self) -> bool {
        self.header(REPEATED_EFFECTS).is_some()
    }

    fn header(&self, name: &str) -> Option<&str> {
        self.headers.get(name).map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::domain::MessageContext;

    #[test]
    fn a_handler_can_copy_the_headers_of_a_republished_event() {
        let mut context = MessageContext::new();
        for name in REPUBLISH_HEADERS {
            context = context.header(name, "copied");
        }
        let context = context.header("tenant", "copied");
        let names: Vec<_> = context.headers.keys().collect();
        assert_eq!(names, ["tenant"]);
    }
}
