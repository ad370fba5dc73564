//! Lists the events of an outbox. `events/search.rs` chooses the index, and limits the work.

mod details;
mod search;

use std::fmt;
use std::num::ParseIntError;
use std::str::FromStr;

use serde::Serialize;
use time::OffsetDateTime;

pub use self::details::EventDetails;
pub(crate) use self::search::{EventSearch, end_of_window, time_in};
use super::PublishState;
use crate::domain::MessageId;
use crate::operator::operations::Operations;
use crate::store::{Error, EventConditions, FlowEvent};

/// Maximum number of events in a page.
const MAX_PAGE: u32 = 1_000;

/// Selects events. Default: all events that are not scheduled.
///
/// An event must match all conditions. Text is compared exactly.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
#[must_use]
pub struct EventFilter {
    state: Option<PublishState>,
    event_type: Option<String>,
    aggregate_id: Option<String>,
    correlation_id: Option<String>,
}

impl EventFilter {
    /// Selects all events that are not scheduled.
    pub fn new() -> Self {
        Self::default()
    }

    /// Events in this state.
    pub const fn state(mut self, state: PublishState) -> Self {
        self.state = Some(state);
        self
    }

    /// Events of this type.
    pub fn event_type(mut self, name: impl Into<String>) -> Self {
        self.event_type = Some(name.into());
        self
    }

    /// Events of aggregates with this id.
    pub fn aggregate_id(mut self, id: impl Into<String>) -> Self {
        self.aggregate_id = Some(id.into());
        self
    }

    /// Events with this correlation id.
    pub fn correlation_id(mut self, id: impl Into<String>) -> Self {
        self.correlation_id = Some(id.into());
        self
    }
}

/// The place where a page of events ends. `Display` and `FromStr` convert it to and from text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(transparent)]
#[non_exhaustive]
pub struct EventCursor(i64);

impl fmt::Display for EventCursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl FromStr for EventCursor {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        text.trim().parse().map(Self)
    }
}

/// A page of events, from [`Operations::list_events`](crate::operations::Operations::list_events).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EventPage {
    /// The events, the last written first.
    pub events: Vec<EventSummary>,
    /// Pass it to get the next page. `None` on the last page.
    pub next: Option<EventCursor>,
    /// Why the page ended before it was full, although older events can match.
    pub search_limit: Option<SearchLimit>,
}

/// An event without its payload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EventSummary {
    /// Its id in `outbox_message`; `None` for a scheduled event.
    pub position: Option<i64>,
    /// The message id. Nil if the stored id is invalid.
    pub message_id: MessageId,
    /// The event type.
    pub event_type: String,
    /// The aggregate's type.
    pub aggregate_type: Option<String>,
    /// The aggregate's id.
    pub aggregate_id: Option<String>,
    /// The correlation id. Events of other writers can lack it.
    pub correlation_id: Option<String>,
    /// The id of its cause.
    pub causation_id: Option<String>,
    /// When it occurred.
    #[serde(with = "time::serde::rfc3339")]
    pub occurred_at: OffsetDateTime,
    /// Whether it has left the outbox.
    pub state: PublishState,
    /// When a scheduled event is due.
    #[serde(with = "time::serde::rfc3339::option")]
    pub due_at: Option<OffsetDateTime>,
    /// The consumer for which an operator has written this copy.
    pub republished_for: Option<String>,
}

/// A search that did not cover all events. `Display` prints the problem and the remedy.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SearchLimit {
    /// The service whose events were searched.
    pub service: String,
    /// What was not searched, as a sentence.
    pub problem: String,
    /// The SQL that creates an index with which the search covers all events, if there is such an index.
    pub create_index: Option<String>,
}

impl fmt::Display for SearchLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.service, self.problem)?;
        match &self.create_index {
            Some(sql) => write!(f, " To search all, create an index: {sql}"),
            None => Ok(()),
        }
    }
}

impl Operations {
    /// Lists events without their payloads, the last written first. `limit` is their maximum number, 1 to 1,000.
    ///
    /// A page reads at most 100,000 events for a condition without an index. It can then be short or empty although it
    /// has a [`next`](EventPage::next) one.
    pub async fn list_events(
        &self,
        filter: &EventFilter,
        after: Option<&EventCursor>,
        limit: u32,
    ) -> Result<EventPage, Error> {
        Error::check_range("limit", limit, MAX_PAGE)?;
        let conditions = EventConditions {
            event_type: filter.event_type.clone(),
            aggregate_id: filter.aggregate_id.clone(),
            correlation_id: filter.correlation_id.clone(),
            message_id: None,
        };
        let search = EventSearch {
            conditions: &conditions,
            state: filter.state,
            below: after.map_or(i64::MAX, |cursor| cursor.0),
            limit,
        };
        let found = search.run(&self.service).await?;
        Ok(EventPage {
            events: found.events.into_iter().map(EventSummary::new).collect(),
            next: found.next.map(EventCursor),
            search_limit: found.is_partial.then(|| SearchLimit {
                service: self.service.name().to_owned(),
                problem: "Older events were not searched; the next page continues with them."
                    .to_owned(),
                create_index: found.create_index,
            }),
        })
    }
}

impl EventSummary {
    fn new((event, state): (FlowEvent, PublishState)) -> Self {
        Self {
            position: event.due_at.is_none().then_some(event.position),
            message_id: event.message_id,
            event_type: event.event_type,
            aggregate_type: event.aggregate_type,
            aggregate_id: event.aggregate_id,
            correlation_id: event.correlation_id,
            causation_id: event.causation_id,
            occurred_at: event.occurred_at,
            state,
            due_at: event.due_at,
            republished_for: event.republished_for,
        }
    }
}
