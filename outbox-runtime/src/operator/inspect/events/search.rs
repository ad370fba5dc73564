//! Finds events in steps. One condition selects candidates, and all conditions are checked for them. See
//! `docs/decisions/trace-indexes.md`.

use uuid::Uuid;

use crate::operator::inspect::PublishState;
use crate::service::Service;
use crate::store::{
    Driver, Error, EventConditions, EventLookup, EventSource, FlowEvent, Positions, Session,
    SqlResult,
};

/// Maximum number of events that a search reads for a condition without an index.
const MAX_SCANNED: u32 = 100_000;
/// A correlation id with more events is scanned, because its index is not ordered by id. `event_ids.sql` has it too.
const MAX_CORRELATED: u32 = 10_000;
const MAX_STEPS: u32 = 10;
/// The number of candidates in each step after the first.
const STEP: u32 = 500;

/// A search for the newest events below an id.
#[derive(Debug, Clone, Copy)]
pub(crate) struct EventSearch<'a> {
    pub(crate) conditions: &'a EventConditions,
    /// `None` selects all events that are not scheduled.
    pub(crate) state: Option<PublishState>,
    pub(crate) below: i64,
    pub(crate) limit: u32,
}

#[derive(Debug, Default)]
pub(crate) struct FoundEvents {
    /// The highest id first.
    pub(crate) events: Vec<(FlowEvent, PublishState)>,
    /// More events can match below this id.
    pub(crate) next: Option<i64>,
    /// Whether it ended at a limit of its work.
    pub(crate) is_partial: bool,
    /// The statement for the index that it lacked.
    pub(crate) create_index: Option<String>,
}

impl<'a> EventSearch<'a> {
    pub(crate) async fn run(self, service: &Service) -> Result<FoundEvents, Error> {
        if self.conditions.has_nul() {
            return Ok(FoundEvents::default());
        }
        let mut connection = service.connection().await?;
        let found = self.read(&*service.store, &mut *connection).await;
        found.map_err(Error::database("searching events"))
    }

    async fn read(
        self,
        store: &dyn Driver,
        connection: &mut dyn Session,
    ) -> SqlResult<FoundEvents> {
        let positions = store.all_positions(connection).await?;
        let (mut lookup, mut found) = (self.scan(&positions), FoundEvents::default());
        (lookup.source, found.create_index) = self.source(store, connection, lookup).await?;
        let mut unread = None;
        if lookup.source == EventSource::Scan && *self.conditions != EventConditions::default() {
            let window = EventLookup {
                source: EventSource::Window,
                limit: MAX_SCANNED,
                ..lookup
            };
            unread = store.event_ids(connection, window).await?.pop();
            lookup.above = unread.unwrap_or(lookup.above);
        }
        for _ in 0..MAX_STEPS {
            let ids = store.event_ids(connection, lookup).await?;
            let events = store.event_rows(connection, lookup.is_scheduled, &ids);
            for event in events.await? {
                let state = PublishState::of(&event, &positions);
                if !self.conditions.matches(&event) || self.state.is_some_and(|own| own != state) {
                    continue;
                }
                if found.events.len() == self.limit as usize {
                    found.next = found.events.last().map(|(last, _)| last.position);
                    return Ok(found);
                }
                found.events.push((event, state));
            }
            match ids.last() {
                Some(&last) if ids.len() == lookup.limit as usize => lookup.below = last,
                _ => return Ok(found.end_at(unread.map(|id| id.saturating_add(1)))),
            }
            lookup.limit = STEP;
        }
        Ok(found.end_at(Some(lookup.below)))
    }

    /// A scan of the ids that can have the state.
    fn scan(self, positions: &Positions) -> EventLookup<'a> {
        let (above, highest) = match self.state {
            Some(PublishState::Pending) => (positions.all().min(), None),
            Some(PublishState::Published) => (None, positions.all().max()),
            _ => (None, None),
        };
        let below = highest.map_or(i64::MAX, |id| id.saturating_add(1));
        EventLookup {
            source: EventSource::Scan,
            is_scheduled: self.state == Some(PublishState::Scheduled),
            above: above.unwrap_or(i64::MIN),
            below: below.min(self.below),
            // One more event shows whether there is a next page.
            limit: self.limit.saturating_add(1),
            conditions: self.conditions,
        }
    }

    /// Chooses the index. Without one, it also returns the statement for an optional index that would help.
    async fn source(
        self,
        store: &dyn Driver,
        connection: &mut dyn Session,
        scan: EventLookup<'_>,
    ) -> SqlResult<(EventSource, Option<String>)> {
        if self.conditions.correlation_id.is_some() {
            let all = EventLookup {
                source: EventSource::CorrelationId,
                above: i64::MIN,
                below: i64::MAX,
                limit: MAX_CORRELATED + 1,
                ..scan
            };
            if store.event_ids(connection, all).await?.len() <= MAX_CORRELATED as usize {
                return Ok((all.source, None));
            }
        }
        let optional = match (self.conditions.message_id, &self.conditions.aggregate_id) {
            (Some(_), _) => Some(EventSource::MessageId),
            (_, Some(_)) => Some(EventSource::AggregateId),
            _ => None,
        };
        let mut create_index = None;
        if let Some(source) = optional {
            let missing = store.missing_event_index(connection, scan.is_scheduled, source);
            create_index = missing.await?;
            if create_index.is_none() {
                return Ok((source, None));
            }
        }
        let source = match self.state {
            Some(PublishState::Parked | PublishState::Discarded) => EventSource::Parked,
            _ => EventSource::Scan,
        };
        Ok((source, create_index))
    }
}

impl FoundEvents {
    /// Ends a search that has not filled its page.
    fn end_at(mut self, next: Option<i64>) -> Self {
        (self.next, self.is_partial) = (next, next.is_some());
        self
    }
}

/// The time in a UUID of version 7, in Unix milliseconds.
pub(crate) fn time_in(id: Uuid) -> Option<i64> {
    let millis = i64::try_from(id.as_u128() >> 80).ok()?;
    (id.get_version_num() == 7).then_some(millis)
}

/// The end of a search without an index for an event whose id was created near a position. An id is created before its
/// event is written, so most of the rows are later ones.
pub(crate) fn end_of_window(near: i64) -> i64 {
    near.saturating_add((MAX_SCANNED / 4 * 3).into())
}
