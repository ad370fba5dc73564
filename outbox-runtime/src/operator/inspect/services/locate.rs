//! Finds the business process that an id belongs to.

use std::cmp::Reverse;

use futures_util::future::try_join_all;
use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use super::database::{Database, read};
use crate::domain::MessageId;
use crate::operator::dead_letters::ParkedFilter;
use crate::operator::inspect::events::{EventSearch, end_of_window, time_in};
use crate::operator::inspect::{PublishState, SearchLimit};
use crate::operator::operations::{MessageRef, OperationError};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{
    EventConditions, FlowEvent, ParkedMessage, ParkedState, Probe, SagaRow, millis_of_time,
};

/// Maximum number of events or parked messages of an aggregate that are read from one table.
const MAX_ROWS: u32 = 1_000;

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
    /// The other processes of the aggregate or the saga, the newest first.
    pub(super) others: Vec<Self>,
    /// All messages of the aggregate that were found, in any process.
    pub(super) history: Vec<Origin>,
    /// Whether it stands for the aggregate with `matched_id`: it has only `messages`, and no correlation id.
    pub(super) is_history: bool,
    pub(super) limits: Vec<SearchLimit>,
}

#[derive(Debug, Clone)]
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
    pub(super) async fn find(&self, requested: &str) -> Result<Process, OperationError> {
        let spellings = spellings(requested);
        for id in &spellings {
            if let Some(process) = self.find_correlation_id(id).await? {
                return Ok(process);
            }
        }
        let mut owners = Vec::new();
        for id in &spellings {
            owners.push(self.owners(id).await?);
        }
        let id = trim(requested).replace('\0', "\u{fffd}");
        let mut limits = Vec::new();
        if let Some(MessageRef::Id(message_id)) = MessageRef::parse(&id)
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
            let matches = self.of_aggregate(id, owners).await?;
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
    pub(super) async fn find_message(&self, id: MessageId) -> Result<Process, OperationError> {
        let text = id.to_string();
        let ids = [id.as_uuid()];
        let mut matches = Matches::default();
        let mut received_at = None;
        for database in self.databases {
            let filter = ParkedFilter::new().message_id(id);
            let page = database.parked(filter, 1).await?;
            let parked = page.messages.into_iter();
            let parked = parked.map(|one| Match::of_parked(one, FoundBy::MessageId));
            matches.rows.extend(parked);
            let receipts = read!(database, receipts(&ids)).await?;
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
            others: Vec::new(),
            history: Vec::new(),
            ..matches.into_process(&text)
        })
    }

    async fn find_correlation_id(&self, id: &str) -> Result<Option<Process>, OperationError> {
        let mut is_found = false;
        let mut is_aggregate = false;
        for database in self.databases {
            let events = read!(database, correlated_events(id)).await?;
            let is_own = |one: &FlowEvent| one.aggregate_id.as_deref() == Some(id);
            is_aggregate |= events.iter().any(is_own);
            let filter = ParkedFilter::new().correlation_id(id);
            let parked = database.parked(filter, 1);
            is_found = is_found || !events.is_empty() || !parked.await?.messages.is_empty();
        }
        let mut process = Process::new(id, Some(FoundBy::CorrelationId));
        // Later requests to an order can have other correlation ids than its own id. And a number can also be the id
        // of an unrelated aggregate. Other ids rarely collide, and the search can read many rows.
        if is_aggregate || is_found && id.parse::<u64>().is_ok() {
            let matches = self.of_aggregate(id, self.owners(id).await?).await?;
            if !is_aggregate && matches.messages().is_empty() {
                return Ok(Some(process));
            }
            process.history = matches.messages();
            (process.others, process.limits) = (processes(matches.rows, id), matches.limits);
            process.others.retain(|other| other.correlation_id != id);
        }
        Ok(is_found.then_some(process))
    }

    async fn of_aggregate(&self, id: &str, owners: Vec<Match>) -> Result<Matches, OperationError> {
        let conditions = EventConditions {
            aggregate_id: Some(id.to_owned()),
            ..EventConditions::default()
        };
        let time = id.parse().ok().and_then(time_in);
        let mut matches = self.events(&conditions, time).await?;
        matches.rows.extend(owners);
        Ok(matches)
    }

    /// The sagas with this id, and the parked messages of aggregates with it.
    async fn owners(&self, id: &str) -> Result<Vec<Match>, OperationError> {
        let mut rows = Vec::new();
        for database in self.databases {
            let filter = ParkedFilter::new().aggregate_id(id);
            let page = database.parked(filter, MAX_ROWS);
            let parked = page.await?.messages.into_iter();
            rows.extend(parked.map(|one| Match::of_parked(one, FoundBy::AggregateId)));
            for subscription in read!(database, subscriptions()).await? {
                let is_saga = subscription.event_type == TIMEOUT_EVENT;
                let key = SagaRow::key_of(&subscription.consumer, id);
                let Some(key) = key.ok().filter(|_| is_saga) else {
                    continue;
                };
                let Some((saga, _)) = database.saga(&key).await? else {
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
    ) -> Result<Matches, OperationError> {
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
) -> Result<Matches, OperationError> {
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
        let mut found = database
            .named(search.run(&database.operations.service))
            .await?;
        let mut problem = (found.next)
            .map(|_| format!("Only the newest 1,000 events with this {column} were checked."));
        if found.is_partial {
            let kind = state.map_or("events", |_| "scheduled events");
            let mut searched = format!("the newest 100,000 {kind}");
            let has_original = found.events.iter().any(|(event, _)| {
                found_by == FoundBy::MessageId && event.republished_for.is_none()
            });
            if let (Some(time), None, false) = (time, state, has_original) {
                let near = read!(database, ids_at(Probe::EventUpTo, &[time]))
                    .await?
                    .pop()
                    .unwrap_or_default();
                let end = end_of_window(near);
                search.below = end.min(found.next.unwrap_or(end));
                let older = database
                    .named(search.run(&database.operations.service))
                    .await?;
                found.events.extend(older.events);
                searched += ", and 100,000 around the id's time,";
            }
            problem = Some(format!("Only {searched} were searched for this {column}."));
        }
        matches.limits.extend(problem.map(|problem| SearchLimit {
            service: database.name.clone(),
            problem,
            create_index: found.create_index.filter(|_| found.is_partial),
        }));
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
        let id = event.message_id;
        let is_scheduled = event.due_at.is_some();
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
    fn messages(&self) -> Vec<Origin> {
        Vec::from_iter(self.rows.iter().filter_map(|row| row.message.clone()))
    }

    /// Chooses the newest process in which a message is parked first in its lane, or else the newest one.
    fn into_process(self, id: &str) -> Process {
        let parked = self.rows.iter().filter(|row| row.is_parked);
        let stuck = parked.min_by_key(|row| Reverse(row.at));
        let stuck = stuck.map(|row| row.correlation_id.clone());
        let history = self.messages();
        let mut others = processes(self.rows, id);
        let is_chosen = |one: &Process| stuck.as_ref().is_none_or(|id| *id == one.correlation_id);
        let chosen = match others.iter().position(is_chosen) {
            Some(index) => others.remove(index),
            None => Process::new(id, None),
        };
        Process {
            others,
            history,
            limits: self.limits,
            ..chosen
        }
    }
}

/// The processes of these rows, the newest first.
fn processes(mut rows: Vec<Match>, id: &str) -> Vec<Process> {
    // The sort is stable, so events of the same millisecond keep their order.
    rows.sort_by_key(|row| (Reverse(row.at), row.is_copy));
    // An event is preferred to a parked message, and that to a saga.
    let rank = |row: &Match| row.message.as_ref().map(|one| one.row.is_some());
    let mut best: Vec<Match> = Vec::new();
    for row in rows {
        let is_same = |one: &&mut Match| one.correlation_id == row.correlation_id;
        match best.iter_mut().find(is_same) {
            Some(known) if rank(&row) > rank(known) => *known = row,
            Some(_) => {}
            None => best.push(row),
        }
    }
    let process = |row: Match| Process {
        correlation_id: row.correlation_id,
        messages: Vec::from_iter(row.message),
        ..Process::new(id, Some(row.found_by))
    };
    best.into_iter().map(process).collect()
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
