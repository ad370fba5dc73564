use std::time::Duration;

use time::OffsetDateTime;

use crate::domain::MessageId;
use crate::store::{CauseId, ParkedState};

/// The criteria of a filter. `None` matches all messages.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Criteria {
    /// The states.
    pub states: Vec<ParkedState>,
    /// The event type.
    pub event_type: Option<String>,
    /// The aggregate's type.
    pub aggregate_type: Option<String>,
    /// The aggregate's id.
    pub aggregate_id: Option<String>,
    /// The consumer's name, or `@relay`.
    pub consumer: Option<String>,
    /// The correlation id.
    pub correlation_id: Option<String>,
    /// The message's id.
    pub message_id: Option<MessageId>,
    /// The minimum age.
    pub older_than: Option<Duration>,
    /// The maximum age.
    pub newer_than: Option<Duration>,
    /// A part of the last error.
    pub cause: Option<String>,
    /// The fingerprint of the last error.
    pub cause_id: Option<CauseId>,
    /// Leaves out messages that were parked, or became dead, after this time of the database.
    pub as_of: Option<OffsetDateTime>,
}

/// One branch of `parked_candidates.sql`. It finds all messages that match the criteria, and possibly others.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ParkedLookup<'a> {
    /// The name of the branch.
    pub name: &'static str,
    /// The text that it compares.
    pub text: Option<&'a str>,
    /// The other values.
    pub criteria: &'a Criteria,
}

impl ParkedLookup<'_> {
    /// Whether it reads all messages, because no index has its condition.
    pub(crate) fn is_scan(&self) -> bool {
        matches!(self.name, "not_dead" | "cause" | "scan")
    }

    /// Whether it finds lanes. Their position is the message that failed, which can be above their first message.
    pub(crate) fn is_of_lanes(&self) -> bool {
        matches!(self.name, "cause_id" | "failed" | "dead" | "retrying")
    }
}

impl Criteria {
    /// At least one lookup. Those without an index are last.
    pub(crate) fn lookups(&self) -> Vec<ParkedLookup<'_>> {
        let lookup = |name, text| ParkedLookup {
            name,
            text,
            criteria: self,
        };
        let by_text = |name, text: Option<_>| text.map(|_| lookup(name, text));
        let by_state = match ParkedState::ALL.map(|state| self.states.contains(&state)) {
            [true, true, false, false] => Some("failed"),
            [true, false, false, false] => Some("dead"),
            [false, true, false, false] => Some("retrying"),
            [false, _, true, _] => Some("not_dead"),
            _ => None,
        };
        let lookups = [
            self.message_id.map(|_| lookup("message_id", None)),
            by_text("correlation_id", self.correlation_id.as_deref()),
            by_text("aggregate_id", self.aggregate_id.as_deref()),
            by_text("consumer", self.consumer.as_deref()),
            by_text("event_type", self.event_type.as_deref()),
            self.cause_id.map(|_| lookup("cause_id", None)),
            by_state.map(|name| lookup(name, None)),
            by_text("cause", self.cause.as_deref()),
        ];
        let mut lookups: Vec<_> = lookups.into_iter().flatten().collect();
        let has_age = self.older_than.or(self.newer_than).is_some();
        if lookups.is_empty()
            || has_age
            || self.aggregate_type.is_some()
            || self.is_discarded() == Some(true)
        {
            lookups.push(lookup("scan", self.aggregate_type.as_deref()));
        }
        lookups
    }

    /// Whether the messages must be discarded ones. `None` if both match.
    pub(in crate::store) fn is_discarded(&self) -> Option<bool> {
        let has_discarded = self.states.contains(&ParkedState::Discarded);
        (!has_discarded || self.states.len() == 1).then_some(has_discarded)
    }
}
