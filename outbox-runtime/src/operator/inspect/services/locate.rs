//! Finds the business process that an id belongs to.

use std::cmp::Reverse;

use futures_util::future::try_join_all;
use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use super::database::{Database, ServiceError};
use crate::domain::MessageId;
use crate::operator::dead_letters::ParkedFilter;
use crate::operator::inspect::events::{EventSearch, MAX_SCANNED};
use crate::operator::inspect::{PublishState, SearchLimit};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{
    EventConditions, FlowEvent, ParkedMessage, ParkedState, SagaRow, millis_of_time,
};

/// Maximum number of events or parked messages of an aggregate that are read from one table.
const MAX_ROWS: u32 = 200;
const MAX_OTHER_PROCESSES: usize = 20;

/// What kind of id a trace has found.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum FoundBy {
    /// The id that the messages of a business process share.
    CorrelationId,
    /// The id of one message.
    MessageId,
    /// The id of an aggregate.
    AggregateId,
    /// The id of a saga.
    SagaId,
}

/// The business process to trace.
#[derive(Debug, Default)]
pub(super) struct Process {
    pub(super) correlation_id: String,
    pub(super) found_by: Option<FoundBy>,
    /// The spelling of the requested id that matched.
    pub(super) matched_id: String,
    /// Messages to include. They can lack the correlation id, or be beyond the limits of a trace.
    pub(super) messages: Vec<Origin>,
    pub(super) other_processes: Vec<String>,
    pub(super) limits: Vec<SearchLimit>,
}

#[derive(Debug)]
pub(super) struct Origin {
    pub(super) id: MessageId,
    /// Its service, whether it is scheduled, and its id in that table; `None` if it was found in no outbox.
    pub(super) row: Option<(String, bool, i64)>,
}

/// A row that has the requested id.
struct Match {
    correlation_id: String,
    at: OffsetDateTime,
    is_parked: bool,
    is_copy: bool,
    found_by: FoundBy,
    message: Option<Origin>,
}

#[derive(Default)]
struct Matches {
    rows: Vec<Match>,
    limits: Vec<SearchLimit>,
}

/// Searches all services. Lookups with an index come first.
pub(super) struct Locator<'a> {
    pub(super) databases: &'a [&'a Database],
}

impl Locator<'_> {
    pub(super) async fn find(&self, requested: &str) -> Result<Process, ServiceError> {
        let spellings = spellings(requested);
        for id in &spellings {
            if self.is_correlation_id(id).await? {
                return Ok(Process::new(id, Some(FoundBy::CorrelationId)));
            }
        }
        let mut owners = Vec::new();
        for id in &spellings {
            owners.push(self.owners(id).await?);
        }
        let (id, mut limits) = (trim(requested).replace('\0', "\u{fffd}"), Vec::new());
        if let Ok(message_id) = id.parse()
            && owners.iter().all(Vec::is_empty)
        {
            let process = self.find_message(message_id).await?;
            if process.found_by.is_some() {
                return Ok(process);
            }
            limits = process.limits;
        }
        let mut aggregate_limits = Vec::new();
        for (id, owners) in spellings.iter().zip(owners) {
            let conditions = EventConditions {
                aggregate_id: Some(id.clone()),
                ..EventConditions::default()
            };
            let time = id.parse().ok().and_then(time_in);
            let mut matches = self.events(&conditions, time).await?;
            matches.rows.extend(owners);
            if !matches.rows.is_empty() {
                return Ok(matches.into_process(id));
            }
            aggregate_limits = matches.limits;
        }
        limits.extend(aggregate_limits);
        Ok(Process {
            limits,
            ..Process::new(&id, None)
        })
    }

    /// Searches the parked messages, the outboxes and the inboxes.
    pub(super) async fn find_message(&self, id: MessageId) -> Result<Process, ServiceError> {
        let (text, ids) = (id.to_string(), [id.as_uuid()]);
        let (mut matches, mut received_at) = (Matches::default(), None);
        for database in self.databases {
            let filter = ParkedFilter::new().message_id(id);
            let page = database.read(|reader| reader.parked(filter, 1)).await?;
            let parked = page.messages.into_iter();
            let parked = parked.map(|one| Match::of_parked(one, FoundBy::MessageId));
            matches.rows.extend(parked);
            let receipts = database.read(|reader| reader.receipts(&ids)).await?;
            received_at = receipts.iter().map(|one| one.at).chain(received_at).min();
        }
        // The correlation id leads to its row, unless it is the default for an event without one.
        if matches.rows.iter().all(|one| one.correlation_id == text) {
            let conditions = EventConditions {
                message_id: Some(id.as_uuid()),
                ..EventConditions::default()
            };
            let parked_at = matches.rows.first().map(|one| one.at);
            let time = parked_at.or(received_at).map(millis_of_time);
            let events = self.events(&conditions, time_in(id.as_uuid()).or(time));
            let events = events.await?;
            match events.rows.is_empty() {
                true => matches.limits = events.limits,
                false => matches.rows = events.rows,
            }
        }
        let is_found = !matches.rows.is_empty() || received_at.is_some();
        Ok(Process {
            found_by: is_found.then_some(FoundBy::MessageId),
            other_processes: Vec::new(),
            ..matches.into_process(&text)
        })
    }

    async fn is_correlation_id(&self, id: &str) -> Result<bool, ServiceError> {
        for database in self.databases {
            let events = database.read(|reader| reader.correlated_events(id)).await?;
            if !events.is_empty() {
                return Ok(true);
            }
            let filter = ParkedFilter::new().correlation_id(id);
            let page = database.read(|reader| reader.parked(filter, 1)).await?;
            if !page.messages.is_empty() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The sagas with this id, and the parked messages of aggregates with it.
    async fn owners(&self, id: &str) -> Result<Vec<Match>, ServiceError> {
        let mut rows = Vec::new();
        for database in self.databases {
            let filter = ParkedFilter::new().aggregate_id(id);
            let page = database.read(|reader| reader.parked(filter, MAX_ROWS));
            let parked = page.await?.messages.into_iter();
            rows.extend(parked.map(|one| Match::of_parked(one, FoundBy::AggregateId)));
            for subscription in database.read(|reader| reader.subscriptions()).await? {
                let is_saga = subscription.event_type == TIMEOUT_EVENT;
                let key = SagaRow::key_of(&subscription.consumer, id);
                let Some(key) = key.ok().filter(|_| is_saga) else {
                    continue;
                };
                let Some((saga, _)) = database.read(|reader| reader.saga(&key)).await? else {
                    continue;
                };
                let started = Some(saga.summary.correlation_id).filter(|id| !id.is_empty());
                rows.push(Match {
                    correlation_id: started.unwrap_or_else(|| id.to_owned()),
                    at: saga.summary.started_at,
                    is_parked: false,
                    is_copy: false,
                    found_by: FoundBy::SagaId,
                    message: None,
                });
            }
        }
        Ok(rows)
    }

    /// Searches the outboxes of all services at the same time. `time` is in Unix milliseconds.
    async fn events(
        &self,
        conditions: &EventConditions,
        time: Option<i64>,
    ) -> Result<Matches, ServiceError> {
        let mut searches = Vec::new();
        for database in self.databases {
            searches.push(search_outbox(database, conditions, time));
        }
        let mut all = Matches::default();
        for matches in try_join_all(searches).await? {
            all.rows.extend(matches.rows);
            all.limits.extend(matches.limits);
        }
        Ok(all)
    }
}

/// Searches the stored and the scheduled events. Without an index, it reads the newest ones, and those around `time`.
async fn search_outbox(
    database: &Database,
    conditions: &EventConditions,
    time: Option<i64>,
) -> Result<Matches, ServiceError> {
    let (found_by, column) = match conditions.message_id {
        Some(_) => (FoundBy::MessageId, "message id"),
        None => (FoundBy::AggregateId, "aggregate id"),
    };
    let mut matches = Matches::default();
    for state in [None, Some(PublishState::Scheduled)] {
        let mut search = EventSearch {
            conditions,
            state,
            below: i64::MAX,
            limit: MAX_ROWS,
        };
        let mut found = database.read(|reader| reader.search_events(search)).await?;
        if found.is_partial {
            let kind = state.map_or("events", |_| "scheduled events");
            let mut searched = format!("the newest 100,000 {kind}");
            let has_original = found.events.iter().any(|(event, _)| {
                found_by == FoundBy::MessageId && event.republished_for.is_none()
            });
            if let (Some(time), None, false) = (time, state, has_original) {
                let near = database.read(|reader| reader.position_at(time)).await?;
                // An id is created before its event is written, so most of the rows are later ones.
                let end = near.saturating_add((MAX_SCANNED / 4 * 3).into());
                search.below = end.min(found.next.unwrap_or(end));
                let older = database.read(|reader| reader.search_events(search)).await?;
                found.events.extend(older.events);
                searched += ", and 100,000 around the id's time,";
            }
            matches.limits.push(SearchLimit {
                service: database.name.clone(),
                problem: format!("Only {searched} were searched for this {column}."),
                create_index: found.create_index,
            });
        }
        for (event, _) in found.events {
            let row = Match::of_event(database, event, found_by);
            matches.rows.push(row);
        }
    }
    Ok(matches)
}

impl Process {
    fn new(id: &str, found_by: Option<FoundBy>) -> Self {
        Self {
            correlation_id: id.to_owned(),
            matched_id: id.to_owned(),
            found_by,
            ..Self::default()
        }
    }
}

impl Match {
    fn of_event(database: &Database, event: FlowEvent, found_by: FoundBy) -> Self {
        let (id, is_scheduled) = (event.message_id, event.due_at.is_some());
        Self {
            // The relay publishes such an event with its own id as the correlation id.
            correlation_id: event.correlation_id.unwrap_or_else(|| id.to_string()),
            at: event.occurred_at,
            is_parked: false,
            is_copy: event.republished_for.is_some(),
            found_by,
            message: Some(Origin {
                id,
                row: Some((database.name.clone(), is_scheduled, event.position)),
            }),
        }
    }

    fn of_parked(message: ParkedMessage, found_by: FoundBy) -> Self {
        let id = message.message_id;
        Self {
            correlation_id: message.correlation_id.unwrap_or_else(|| id.to_string()),
            at: message.occurred_at.unwrap_or(message.parked_at),
            is_parked: message.state != ParkedState::Discarded && message.waits_behind.is_none(),
            is_copy: false,
            found_by,
            message: Some(Origin { id, row: None }),
        }
    }
}

impl Matches {
    /// Chooses the newest process in which a message is parked first in its lane, or else the newest one.
    fn into_process(mut self, id: &str) -> Process {
        let mut process = Process::new(id, None);
        process.limits = self.limits;
        // The sort is stable, so events of the same millisecond keep their order.
        self.rows.sort_by_key(|row| (Reverse(row.at), row.is_copy));
        let stuck = self.rows.iter().find(|row| row.is_parked);
        let Some(chosen) = stuck.or(self.rows.first()) else {
            return process;
        };
        process.correlation_id = chosen.correlation_id.clone();
        let mut own = Vec::new();
        for row in self.rows {
            let others = &mut process.other_processes;
            if row.correlation_id == process.correlation_id {
                own.push(row);
            } else if others.len() < MAX_OTHER_PROCESSES && !others.contains(&row.correlation_id) {
                others.push(row.correlation_id);
            }
        }
        // An event is preferred to a parked message, and that to a saga.
        let rank = |row: &Match| Reverse(row.message.as_ref().map(|one| one.row.is_some()));
        if let Some(best) = own.into_iter().min_by_key(rank) {
            process.found_by = Some(best.found_by);
            process.messages.extend(best.message);
        }
        process
    }
}

/// The id as it was typed, without surrounding whitespace, and as the standard text of a UUID.
fn spellings(requested: &str) -> Vec<String> {
    // No stored id contains NUL, and a database can refuse it.
    let typed = requested.replace('\0', "\u{fffd}");
    let trimmed = trim(&typed).to_owned();
    let uuid = trimmed.parse::<Uuid>().ok().map(|id| id.to_string());
    let mut spellings = vec![typed, trimmed];
    spellings.extend(uuid);
    spellings.dedup();
    spellings
}

/// Also removes the byte order mark, and the invisible characters that chat programs add.
fn trim(id: &str) -> &str {
    id.trim_matches(|c: char| {
        c.is_whitespace() || matches!(c, '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}')
    })
}

/// The time in a UUID of version 7, in Unix milliseconds.
fn time_in(id: Uuid) -> Option<i64> {
    let millis = i64::try_from(id.as_u128() >> 80).ok()?;
    (id.get_version_num() == 7).then_some(millis)
}
