//! Gives a new handler the events that a process without an `App` has raised before the workers knew it.
//!
//! Such a process can't [announce](super::announcement) its handlers. It does not know which of them belong to its service,
//! and it must not wait for the workers in the user's transaction. So it only records since when it raises an event type
//! for which the workers lack a handler. That has no effect until a worker of the service has the handler. This worker then
//! republishes the events since that time, and the inbox skips those that arrive twice.
//!
//! The process can lack the handler too. An event without an aggregate is usually a job, so the first handler of its type
//! gets it, if the type is new. Any other new handler starts at the present.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use time::OffsetDateTime;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};

use super::announcement::Announcement;
use crate::domain::{REPUBLISH_RUN, REPUBLISHED_FOR, REPUBLISHED_GROUP, REPUBLISHED_MISSED};
use crate::error::error_text;
use crate::handler::HandlerRegistration;
use crate::health::Milestone;
use crate::inbox::context::Context;
use crate::service::{Service, store_read, store_write};
use crate::store::{
    ConsumerList, Error, EventCriteria, EventRequest, EventsToCopy, NoteRow, Signal, UNTIL_KNOWN,
    UnannouncedRow,
};
use crate::task::Task;
use crate::unit_of_work::retry;

const RECORDING: &str = "recording events for handlers that the workers don't know";
const REPUBLISHING: &str = "republishing the events that old workers have skipped";
/// The consumer of a row that is for the first handler of its event type.
const FIRST: &str = "";
/// The limit for one attempt to record an event type.
const TIMEOUT: Duration = Duration::from_secs(20);
/// How long attempts are repeated. The user's transaction can hold the only connection, or the lock of SQLite.
const MAX_RECORDING: Duration = Duration::from_hours(1);
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// Covers the time that the statement with the record takes to reach the database.
const MARGIN: Duration = Duration::from_secs(1);
/// A row can arrive after the worker has started, so it reads them again at this interval.
const INTERVAL: Duration = Duration::from_mins(10);
/// The number of events in a statement.
const CHUNK: u16 = 500;
/// The number of ids that a statement searches.
const MAX_SEARCHED: i64 = 100_000;

impl Service {
    /// Records the first event of a type in the background, if the workers can skip it.
    pub(crate) fn record_unannounced(&self, event_type: &str, has_aggregate: bool) {
        if !self.unannounced.is_new(event_type) {
            return;
        }
        let own = HandlerRegistration::all().filter(|one| one.event_type == event_type);
        let raised = Raised {
            service: self.clone(),
            event_type: event_type.to_owned(),
            consumers: own.map(|one| one.consumer).collect(),
            has_aggregate,
            at: Instant::now(),
        };
        if !raised.consumers.is_empty() || !has_aggregate {
            self.unannounced.start(raised.record());
        }
    }
}

/// The first event of a type that this process has raised.
struct Raised {
    service: Service,
    event_type: String,
    /// The consumers that this program has for it.
    consumers: BTreeSet<&'static str>,
    has_aggregate: bool,
    at: Instant,
}

impl Raised {
    async fn record(self) {
        loop {
            let recorded = self.service.in_time(TIMEOUT, RECORDING, self.try_record());
            let Err(error) = recorded.await else { return };
            if !error.is_transient() || self.at.elapsed() > MAX_RECORDING {
                warn!(
                    event_type = self.event_type,
                    reason = error_text::of_error(&error),
                    "can't record the event type, so a handler that the workers don't know yet misses its events"
                );
                return;
            }
            sleep(RETRY_DELAY).await;
        }
    }

    async fn try_record(&self) -> Result<(), Error> {
        let (service, event_type) = (&self.service, &self.event_type);
        let list = match store_read!(service, RECORDING, consumer_list()) {
            // The first worker gets all events.
            Ok(list) if list.group.is_none() => return Ok(()),
            Ok(list) => Some(list),
            Err(error) if error.is_transient() => return Err(error),
            // The role of a writer may lack the privilege.
            Err(_) => None,
        };
        for (consumer, is_unlisted) in self.unknown(list.as_ref()) {
            store_write!(
                service,
                RECORDING,
                add_unannounced(
                    event_type,
                    (&consumer, is_unlisted),
                    self.at.elapsed() + MARGIN
                )
            )?;
        }
        Ok(())
    }

    /// The consumers that a worker may not know, and whether the list lacks them.
    fn unknown(&self, list: Option<&ConsumerList>) -> BTreeMap<String, bool> {
        let mut unknown = BTreeMap::new();
        let first = (!self.has_aggregate).then_some(FIRST);
        if list.is_none_or(|list| list.oldest_used.is_some_and(|used| used < list.number)) {
            let all = self.consumers.iter().copied().chain(first);
            unknown.extend(all.map(|consumer| (consumer.to_owned(), false)));
        }
        let Some(list) = list else { return unknown };
        // Another handler of the consumer can have its `start` or its former name.
        let handlers = Announcement::new(|one| self.consumers.contains(one.consumer));
        let new = handlers.new_keys(list).unwrap_or_default().into_iter();
        let new = new.filter(|key| key.event_type == self.event_type);
        unknown.extend(new.map(|key| (key.consumer, true)));
        if !(list.current()).any(|one| one.key.event_type == self.event_type) {
            unknown.extend(first.map(|consumer| (consumer.to_owned(), true)));
        }
        unknown
    }
}

/// Republishes the recorded events for the handlers of this program, and deletes their rows.
pub(crate) struct UnannouncedTask(pub(crate) Arc<Context>);

/// The log ids of the events to republish, by consumer.
type Missed = BTreeMap<&'static str, BTreeSet<i64>>;

#[async_trait]
impl Task for UnannouncedTask {
    fn name(&self) -> &'static str {
        REPUBLISHING
    }

    /// The broker must keep the copies. All instances have known the handlers since before.
    async fn begin(&mut self) {
        self.0.health.reached(&[Milestone::Subscribed]).await;
    }

    async fn tick(&mut self) -> Result<Duration, Error> {
        let service = &self.0.service;
        let rows = store_read!(service, REPUBLISHING, unannounced())?;
        if rows.is_empty() {
            return Ok(INTERVAL);
        }
        let list = store_read!(service, REPUBLISHING, consumer_list())?;
        let expired = rows.iter().filter(|row| row.is_expired);
        let mut done: BTreeSet<_> = expired.map(|row| row.id).collect();
        let mut missed = Missed::new();
        for handler in self.0.handlers.registrations() {
            let is_own = |row: &&UnannouncedRow| {
                let is_for_it =
                    row.consumer == FIRST || list.names.stored(&row.consumer) == handler.consumer;
                !row.is_expired && row.event_type == handler.event_type && is_for_it
            };
            let own = Vec::from_iter(rows.iter().filter(is_own));
            done.extend(own.iter().map(|row| row.id));
            if let Some(since) = self.missed_since(handler, &own, &list).await? {
                let ids = self.find(handler, (Some(since), None), usize::MAX).await?;
                missed.entry(handler.consumer).or_default().extend(ids);
            }
        }
        if !done.is_empty() {
            let done = Vec::from_iter(done);
            retry(|| self.republish(&done, &missed)).await?;
        }
        Ok(INTERVAL)
    }
}

impl UnannouncedTask {
    /// The time from which a handler can lack events, according to its rows.
    async fn missed_since(
        &self,
        handler: &HandlerRegistration,
        rows: &[&UnannouncedRow],
        list: &ConsumerList,
    ) -> Result<Option<OffsetDateTime>, Error> {
        // It gets them with the history.
        if list.histories.iter().any(|one| one == handler.consumer) {
            return Ok(None);
        }
        let key = (handler.consumer, handler.event_type);
        let added_at = list.added_later().get(&key).copied();
        let missed = rows.iter().filter(|row| {
            row.is_unlisted || added_at.is_some_and(|at| row.since - at < UNTIL_KNOWN)
        });
        let (first, named): (Vec<&&UnannouncedRow>, Vec<_>) =
            missed.partition(|row| row.consumer == FIRST);
        let mut first = first.iter().map(|row| row.since).min();
        if first.is_some() && !self.find(handler, (None, first), 1).await?.is_empty() {
            // The type is not new, so the handler starts at the present.
            first = None;
        }
        Ok(named.iter().map(|row| row.since).chain(first).min())
    }

    /// Returns the log ids of the handler's events in a range of time, without discarded ones. It stops when it has
    /// `enough`.
    async fn find(
        &self,
        handler: &HandlerRegistration,
        (since, before): (Option<OffsetDateTime>, Option<OffsetDateTime>),
        enough: usize,
    ) -> Result<Vec<i64>, Error> {
        let service = &self.0.service;
        let criteria = EventCriteria {
            event_types: Some(vec![handler.event_type.to_owned()]),
            since,
            before,
            ..EventCriteria::default()
        };
        let (first, last) = store_read!(service, REPUBLISHING, event_range())?;
        let (mut after, mut ids) = (first.saturating_sub(1), Vec::new());
        while after < last && ids.len() < enough {
            let request = EventRequest {
                criteria: &criteria,
                after,
                up_to: after.saturating_add(MAX_SEARCHED).min(last),
                limit: CHUNK.into(),
                // The consumer itself refuses an event that it may have handled.
                consumer: None,
            };
            let page = store_read!(service, REPUBLISHING, find_events(&request))?;
            let last_of_full = page.last().filter(|_| page.len() == usize::from(CHUNK));
            after = last_of_full.map_or(request.up_to, |event| event.id);
            ids.extend(page.iter().filter(|one| !one.may_repeat).map(|one| one.id));
        }
        Ok(ids)
    }

    /// Deletes the rows and copies the events in one transaction, so that only one instance does it.
    async fn republish(&self, rows: &[i64], missed: &Missed) -> Result<(), Error> {
        let (service, failed) = (&self.0.service, |error| {
            Error::database(REPUBLISHING)(error)
        });
        let mut transaction = service.begin_own().await?;
        let (store, connection) = (&*service.store, transaction.connection());
        let mut removed = 0;
        for ids in rows.chunks(CHUNK.into()) {
            let count = store.remove_unannounced(connection, ids).await;
            removed += count.map_err(failed)?;
        }
        if removed == 0 {
            return transaction.rollback().await;
        }
        for (&consumer, ids) in missed {
            let note = NoteRow {
                run: service.clock.new_id(),
                operator: service.name(),
                reason: "the events were raised before the workers knew the handler",
            };
            let headers = BTreeMap::from([
                (REPUBLISHED_FOR.to_owned(), consumer.to_owned()),
                (REPUBLISHED_GROUP.to_owned(), self.0.handlers.group.clone()),
                (REPUBLISH_RUN.to_owned(), note.run.to_string()),
                (REPUBLISHED_MISSED.to_owned(), "true".to_owned()),
            ]);
            for ids in Vec::from_iter(ids.iter().copied()).chunks(CHUNK.into()) {
                let events = EventsToCopy {
                    ids,
                    consumer,
                    headers: &headers,
                    note,
                };
                let copied = store.copy_events(connection, &events).await;
                copied.map_err(failed)?;
            }
        }
        transaction.commit().await?;
        for (consumer, ids) in missed.iter().filter(|(_, ids)| !ids.is_empty()) {
            info!(
                consumer,
                events = ids.len(),
                "republished the events that were raised before the workers knew the handler"
            );
            service.signal(Signal::Events);
        }
        Ok(())
    }
}
