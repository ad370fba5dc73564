//! One event with its payload.

use std::fmt;

use serde::Serialize;

use super::{EventSearch, EventSummary, end_of_window, time_in};
use crate::operator::inspect::PublishState;
use crate::operator::operations::{MessageRef, Operations};
use crate::service::store_read;
use crate::store::{Error, EventConditions, FlowEvent, Probe};

const READING: &str = "reading an event";
/// Maximum number of republished copies that are skipped to find their original.
const MAX_COPIES: u32 = 100;

/// An event of the outbox, from [`Operations::show_event`](crate::operations::Operations::show_event).
#[derive(Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct EventDetails {
    /// Its ids, its times and its state.
    #[serde(flatten)]
    pub summary: EventSummary,
    /// The schema version.
    pub schema_version: i64,
    /// The headers as JSON.
    pub headers: Option<String>,
    /// The payload, as it is stored.
    pub payload: String,
}

/// Leaves out the payload and the headers.
impl fmt::Debug for EventDetails {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("EventDetails")
            .field("summary", &self.summary)
            .finish_non_exhaustive()
    }
}

impl Operations {
    /// Reads an event of the outbox with its payload. Returns `None` if it is not found.
    ///
    /// Without an index on message ids, it searches the newest 100,000 events, and 100,000 around the id's time. It only
    /// reads, and fails if the database does.
    pub async fn show_event(&self, id: MessageRef) -> Result<Option<EventDetails>, Error> {
        let Some(found) = self.find_event(id).await? else {
            return Ok(None);
        };
        let content = store_read!(self.service, READING, event_content(&found.0))?;
        let details = |(schema_version, headers, payload)| EventDetails {
            summary: EventSummary::new(found),
            schema_version,
            headers,
            payload,
        };
        Ok(content.map(details))
    }

    async fn find_event(&self, id: MessageRef) -> Result<Option<(FlowEvent, PublishState)>, Error> {
        let mut conditions = EventConditions::default();
        let (below, limit) = match id {
            MessageRef::Number(position) => (position.saturating_add(1), 1),
            MessageRef::Id(id) => {
                conditions.message_id = Some(id.as_uuid());
                (i64::MAX, MAX_COPIES)
            }
        };
        let search = EventSearch {
            conditions: &conditions,
            state: None,
            below,
            limit,
        };
        let mut found = search.run(&self.service).await?;
        if let MessageRef::Number(position) = id {
            let newest = found.events.pop();
            return Ok(newest.filter(|(event, _)| event.position == position));
        }
        if found.events.is_empty()
            && found.is_partial
            && let Some(time) = conditions.message_id.and_then(time_in)
        {
            let mut near = store_read!(self.service, READING, ids_at(Probe::EventUpTo, &[time]))?;
            let below = end_of_window(near.pop().unwrap_or_default());
            found = EventSearch { below, ..search }.run(&self.service).await?;
        }
        if found.events.is_empty() {
            let state = Some(PublishState::Scheduled);
            found = EventSearch { state, ..search }.run(&self.service).await?;
        }
        Ok(found.events.pop())
    }
}
