//! Copies of the events of a unit of work, for a request that waits for a consumer, and for the handle of a job.

use std::sync::{Arc, Mutex};

use uuid::Uuid;

use crate::domain::{AggregateRef, Message, Metadata};
use crate::lock::lock;
use crate::store::{Backend, EventRow, JOB_KEY, REPEATED_KEY, SharedColumns};
use crate::unit_of_work::stage::Stage;
use crate::unit_of_work::work::UnitOfWork;

/// The messages lack their time and their trace, which no idempotency key can contain.
pub(crate) type CopiedEvents = Arc<Mutex<Vec<Message>>>;

/// Copies nothing before [`UnitOfWork::copy_events`].
#[derive(Default)]
pub(in crate::unit_of_work) struct Copies(Option<CopiedEvents>);

impl Copies {
    pub(in crate::unit_of_work) fn add(&self, event: &EventRow, shared: &SharedColumns) {
        if let Some(copies) = &self.0 {
            lock(copies).push(into_message(event.clone(), shared.clone()));
        }
    }

    pub(in crate::unit_of_work) fn count(&self) -> usize {
        self.0.as_ref().map_or(0, |copies| lock(copies).len())
    }

    pub(in crate::unit_of_work) fn truncate(&self, count: usize) {
        if let Some(copies) = &self.0 {
            lock(copies).truncate(count);
        }
    }
}

impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Starts to copy events. Returns `None` after the first one, because that may have left the stage.
    pub(crate) fn copy_events(&mut self) -> Option<CopiedEvents> {
        (!self.stage.had_events()).then(|| Arc::clone(self.stage.copies.0.get_or_insert_default()))
    }
}

impl<DB: Backend> Stage<DB> {
    /// Copies of the events that are not written yet, the last one first. After a scheduled event, it is only that one,
    /// because scheduled events are written earlier than the others.
    pub(crate) fn last_events(&self) -> impl Iterator<Item = Message> {
        let batch = &self.batch;
        let is_scheduled = self.is_last_scheduled;
        let scheduled = batch.scheduled.last().filter(|_| is_scheduled);
        let others = batch.events.iter().rev().filter(move |_| !is_scheduled);
        let all = scheduled.map(|row| &row.event).into_iter().chain(others);
        all.map(|event| into_message(event.clone(), batch.shared.clone()))
    }

    /// Returns the business key of one of the [`last_events`](Self::last_events), and gives it one if it has none. The key
    /// of a rescheduled event is returned with `REPEATED_KEY`, because it can be stored with or without that end.
    pub(crate) fn key_for_job(&mut self, id: Uuid) -> Option<String> {
        let is_wanted = |event: &EventRow| event.message_id.as_uuid() == id;
        let event = match self.batch.scheduled.last_mut() {
            Some(row) if is_wanted(&row.event) && row.is_rescheduled => {
                return Some(row.event.business_key.clone()? + REPEATED_KEY);
            }
            Some(row) if is_wanted(&row.event) => &mut row.event,
            _ => self
                .batch
                .events
                .iter_mut()
                .rfind(|event| is_wanted(event))?,
        };
        // The start of an app checks that the keys of scheduled events have their tenant.
        let new_key = || self.scope.apply_to_event(&event.event_type, id.to_string()) + JOB_KEY;
        Some(event.business_key.get_or_insert_with(new_key).clone())
    }
}

fn into_message(event: EventRow, mut shared: SharedColumns) -> Message {
    if let Some((name, value)) = event.own_header {
        shared.headers.insert(name.to_owned(), value);
    }
    Message {
        metadata: Metadata {
            event_type: event.event_type.into_owned(),
            schema_version: event.schema_version,
            aggregate: event
                .aggregate
                .map(|(kind, aggregate_id, sequence)| AggregateRef {
                    aggregate_type: kind.into_owned(),
                    aggregate_id,
                    sequence,
                }),
            correlation_id: event.correlation_id.unwrap_or(shared.correlation_id),
            causation_id: shared.causation_id,
            producer: shared.producer,
            headers: shared.headers,
            ..Metadata::bare(event.message_id)
        },
        payload: event.payload,
    }
}
