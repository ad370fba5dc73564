use std::borrow::Cow;
use std::collections::{HashMap, HashSet};
use std::fmt::Display;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use tracing::Span;

use super::events::copies::Copies;
use super::group::Member;
use crate::clock::Clock;
use crate::domain::{
    AggregateRef, AnyEvent, KeyScope, MessageContext, MessageId, SOURCE_TIME_HEADER, Tenants,
    shard_of,
};
use crate::service::Service;
use crate::store::{
    AnswerRow, AnyAggregate, Backend, Change, Due, EncodedEvent, EntityWrites, Error, EventRow,
    Facts, MissedKey, RowWrite, SagaRow, Save, ScheduledRow, SharedColumns, TableMapping,
    WriteBatch, WriteStep,
};
use crate::telemetry::spans::{self, Subject};
use crate::telemetry::trace_context;

/// A loaded or saved aggregate.
struct Watched {
    aggregate_type: &'static str,
    aggregate_id: String,
    /// The number of its unsaved events. Each copy of an aggregate has its own.
    unsaved: Arc<AtomicUsize>,
    is_saved: bool,
}

/// The changes and events of a unit of work that are not written yet.
pub(crate) struct Stage<DB: Backend> {
    pub(super) batch: WriteBatch<DB>,
    /// The clock for message ids.
    clock: Clock,
    /// The scope of business keys.
    pub(super) scope: KeyScope,
    /// The correlation id of the next events, if it is not the shared one.
    pub(super) correlation_id: Option<String>,
    /// The types and ids of the aggregates in the batch.
    rows: HashSet<(&'static str, String)>,
    /// The latest sequence that the user has passed for each type and id.
    sequences: HashMap<(&'static str, String), i64>,
    /// All loaded and saved aggregates.
    watched: Vec<Watched>,
    entities: EntityWrites,
    /// The event types and business keys that were cancelled (`true`) or scheduled again (`false`), in order.
    cancellations: Vec<(&'static str, String, bool)>,
    /// The number of events that [`take_early`](Self::take_early) has taken. They keep their indexes.
    early_events: usize,
    /// The index of the forwarded event.
    forwarded: Option<usize>,
    /// Whether an event was staged or scheduled. It may be written or rolled back.
    had_events: bool,
    /// Whether the last event was a scheduled one.
    pub(super) is_last_scheduled: bool,
    pub(super) copies: Copies,
    /// The service, if this process has not announced its handlers.
    unannounced: Option<Service>,
}

impl<DB: Backend> Stage<DB> {
    pub(crate) fn new(service: &Service, context: &MessageContext) -> Self {
        let mut batch = WriteBatch::default();
        let trace = context.trace();
        batch.shared = SharedColumns {
            producer: service.name().to_owned(),
            correlation_id: context.correlation_id.clone().unwrap_or_default(),
            causation_id: context.causation_id.clone(),
            traceparent: trace.map(|trace| trace.traceparent.to_owned()),
            tracestate: trace.and_then(|trace| trace.tracestate).map(str::to_owned),
            headers: context.headers.clone(),
        };
        let scope = |tenants: &Tenants| tenants.scope(tenants.named_in(&context.headers));
        Self {
            batch,
            clock: service.clock.clone(),
            scope: service.tenants.map(scope).unwrap_or_default(),
            correlation_id: None,
            rows: HashSet::new(),
            sequences: HashMap::new(),
            watched: Vec::new(),
            entities: EntityWrites::default(),
            cancellations: Vec::new(),
            early_events: 0,
            forwarded: None,
            had_events: false,
            is_last_scheduled: false,
            copies: Copies::default(),
            unannounced: service.unannounced.is_on().then(|| service.clone()),
        }
    }

    /// Whether a change of this aggregate is staged.
    pub(crate) fn contains(&self, aggregate_type: &'static str, id: &dyn Display) -> bool {
        !self.rows.is_empty() && self.rows.contains(&(aggregate_type, id.to_string()))
    }

    /// Whether a change of any aggregate of this type is staged.
    pub(crate) fn contains_any(&self, aggregate_type: &str) -> bool {
        self.rows
            .iter()
            .any(|(staged, _)| *staged == aggregate_type)
    }

    /// Whether a change of any aggregate is staged.
    pub(crate) fn has_rows(&self) -> bool {
        !self.rows.is_empty()
    }

    /// Whether the batch has the maximum size.
    pub(crate) fn is_full(&self) -> bool {
        self.batch.is_full()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.batch.is_empty()
    }

    pub(crate) fn events(&self) -> usize {
        self.early_events + self.batch.events.len()
    }

    /// The number of aggregates that the commit checks for unsaved events.
    pub(crate) fn watched(&self) -> usize {
        self.watched.len()
    }

    /// The number of entries about cancelled keys.
    pub(crate) fn cancellations(&self) -> usize {
        self.cancellations.len()
    }

    /// Keeps only the first `events` events, `watched` aggregates and `cancellations`.
    pub(crate) fn truncate(&mut self, events: usize, watched: usize, cancellations: usize) {
        self.early_events = self.early_events.min(events);
        self.batch.events.truncate(events - self.early_events);
        self.forwarded = self.forwarded.filter(|&index| index < events);
        // The sequences of removed events can be used again.
        self.sequences.clear();
        self.watched.truncate(watched);
        self.entities.truncate(watched);
        self.cancellations.truncate(cancellations);
    }

    /// Records a loaded or saved aggregate, so that unsaved events and a changed id are detected.
    pub(crate) fn watch(&mut self, aggregate: &mut dyn AnyAggregate<DB>, is_saved: bool) {
        let aggregate_id = aggregate.id().to_string();
        aggregate.root_mut().set_stored_id(&aggregate_id);
        self.watched.push(Watched {
            aggregate_type: aggregate.kind().name,
            aggregate_id,
            unsaved: aggregate.root().unsaved(),
            is_saved,
        });
    }

    fn saved(&self, aggregate_type: &str, aggregate_id: &str) -> impl Iterator<Item = &Watched> {
        self.watched.iter().filter(move |one| {
            one.is_saved && one.aggregate_type == aggregate_type && one.aggregate_id == aggregate_id
        })
    }

    pub(crate) fn has_saved(&self, aggregate_type: &str, aggregate_id: &str) -> bool {
        self.saved(aggregate_type, aggregate_id).next().is_some()
    }

    /// Whether two copies of this aggregate were saved.
    pub(crate) fn has_saved_copies(&self, aggregate_type: &str, aggregate_id: &str) -> bool {
        let mut saved = self.saved(aggregate_type, aggregate_id);
        let first = saved.next();
        first.is_some_and(|first| saved.any(|other| !Arc::ptr_eq(&first.unsaved, &other.unsaved)))
    }

    /// Records a key for which no aggregate was found.
    pub(crate) fn missed_key(&mut self, key: MissedKey) {
        let keys = &mut self.batch.missed_keys;
        if !keys
            .iter()
            .any(|known| std::ptr::eq(known.columns, key.columns))
        {
            keys.push(key);
        }
    }

    /// Fails if an aggregate has events that were not saved.
    pub(crate) fn check_saved(&self) -> Result<(), Error> {
        for watched in &self.watched {
            let count = watched.unsaved.load(Ordering::Relaxed);
            if count > 0 {
                return Err(Error::UnsavedEvents {
                    aggregate_type: watched.aggregate_type,
                    aggregate_id: watched.aggregate_id.clone(),
                    count,
                });
            }
        }
        Ok(())
    }

    /// Stages a change of an aggregate. `expected_version` is the version before the change.
    pub(crate) fn row(
        &mut self,
        member: Option<&Member<DB>>,
        facts: &Arc<Facts>,
        aggregate: &mut dyn AnyAggregate<DB>,
        change: Change,
        expected_version: i64,
        must_not_change: bool,
    ) -> Result<(), Error> {
        let id = aggregate.id().to_string();
        self.entities.save = self.watched.len();
        let mut combined = member.map(|member| (member.writes(), member.number));
        let save = Save {
            combined: combined
                .as_mut()
                .map(|(writes, unit)| (&mut **writes, *unit)),
            batch: &mut self.batch,
            entities: &mut self.entities,
            facts,
            aggregate_type: aggregate.kind().name,
            aggregate_id: &id,
            change,
            expected_version,
            must_not_change,
        };
        save.stage(aggregate)?;
        self.rows.insert((aggregate.kind().name, id));
        Ok(())
    }

    /// Stages an event. `aggregate` is the type and id of its aggregate, and the event's sequence.
    pub(crate) fn event(
        &mut self,
        event: &dyn AnyEvent,
        aggregate: Option<(&'static str, String, i64)>,
    ) -> Result<(), Error> {
        let aggregate = aggregate.map(|(kind, id, sequence)| (kind.into(), id, sequence));
        let row = self.event_row(encode(event, &self.scope)?, aggregate);
        self.push(row);
        Ok(())
    }

    /// Stages the forwarded event of a handler.
    pub(crate) fn forward(
        &mut self,
        event: &dyn AnyEvent,
        aggregate: Option<AggregateRef>,
        source_time: Option<String>,
    ) -> Result<(), Error> {
        let aggregate =
            aggregate.map(|of| (of.aggregate_type.into(), of.aggregate_id, of.sequence));
        let row = self.event_row(encode(event, &self.scope)?, aggregate);
        self.forwarded = Some(self.events());
        let own_header = source_time.map(|time| (SOURCE_TIME_HEADER, time));
        self.push(EventRow { own_header, ..row });
        Ok(())
    }

    /// Stages an event of another tenant.
    pub(crate) fn event_of_tenant(
        &mut self,
        event: &dyn AnyEvent,
        tenants: &'static Tenants,
        tenant: &str,
    ) -> Result<(), Error> {
        let row = self.event_row(encode(event, &tenants.scope(Some(tenant)))?, None);
        let own_header = Some((tenants.header.as_str(), tenant.to_owned()));
        self.push(EventRow { own_header, ..row });
        Ok(())
    }

    /// Returns an event with the headers of the stage, without staging it.
    #[cfg(feature = "recurring")]
    pub(crate) fn unstaged(&mut self, event: &dyn AnyEvent) -> Result<WriteBatch<DB>, Error> {
        let mut batch = WriteBatch::default();
        batch.shared = self.batch.shared.clone();
        batch
            .events
            .push(self.event_row(EncodedEvent::new(event)?, None));
        // Its id must not become the default for the other events.
        self.batch
            .shared
            .correlation_id
            .clone_from(&batch.shared.correlation_id);
        Ok(batch)
    }

    pub(crate) const fn has_forwarded(&self) -> bool {
        self.forwarded.is_some()
    }

    pub(crate) const fn had_events(&self) -> bool {
        self.had_events
    }

    /// Sets a header of all events that are not written yet.
    pub(crate) fn set_header(&mut self, name: String, value: String) {
        self.batch.shared.headers.insert(name, value);
    }

    /// Stages an event with a sequence from the user.
    pub(crate) fn numbered_event(
        &mut self,
        event: &dyn AnyEvent,
        aggregate_type: &'static str,
        aggregate_id: String,
        sequence: i64,
    ) -> Result<(), Error> {
        let key = (aggregate_type, aggregate_id.clone());
        let previous = self.sequences.insert(key, sequence).unwrap_or(0);
        if sequence <= previous {
            return Err(Error::InvalidSequence {
                aggregate_type,
                aggregate_id,
                sequence,
                previous,
            });
        }
        self.event(event, Some((aggregate_type, aggregate_id, sequence)))
    }

    /// Stages the answer to a request.
    pub(crate) fn answer(&mut self, answer: AnswerRow) {
        self.batch.answer = Some(answer);
    }

    /// Records a cancellation. The next scheduled event with this key is a rescheduled one.
    pub(crate) fn cancelled(&mut self, event_type: &'static str, key: String) {
        self.cancellations.push((event_type, key, true));
    }

    /// Stages a scheduled event.
    pub(crate) fn schedule(&mut self, event: &dyn AnyEvent, due: Due) -> Result<(), Error> {
        let event_type = event.event_type();
        let event = self.event_row(encode(event, &self.scope)?, None);
        let mut entries = self.cancellations.iter();
        let latest = entries.rfind(|(name, key, _)| event.key() == Some((name, key)));
        let is_rescheduled = matches!(latest, Some((.., true)));
        if let Some((_, key, true)) = latest {
            self.cancellations.push((event_type, key.clone(), false));
        }
        self.is_last_scheduled = true;
        self.batch.scheduled.push(ScheduledRow {
            event,
            due,
            is_rescheduled,
        });
        Ok(())
    }

    /// Stages a change of a saga with its events, which get the saga's headers. It must be the only row.
    pub(crate) fn saga(
        &mut self,
        table: &'static TableMapping,
        mut row: SagaRow,
        events: Vec<EncodedEvent>,
    ) -> Result<(), Error> {
        let headers = row.progress.headers.iter().cloned();
        self.batch.shared.headers.extend(headers);
        for event in events {
            row.progress.sequence += 1;
            let source = (
                row.saga.clone().into(),
                row.id.clone(),
                row.progress.sequence,
            );
            let event = self.event_row(event, Some(source));
            self.push(event);
        }
        let aggregate_type = "saga";
        let bound = self.batch.bind(&|arguments| row.bind::<DB>(arguments));
        let (statement, first_argument) = bound.map_err(|source| Error::Column {
            aggregate_type,
            source,
        })?;
        self.batch.rows.push(RowWrite {
            change: Change::Update,
            step: WriteStep::Update,
            columns: table.others.iter().map(|_| true).collect(),
            facts: None,
            count: 1,
            loaded_children: None,
            table,
            aggregate_type,
            aggregate_id: row.key,
            expected_version: row.version,
            statement,
            first_argument,
        });
        Ok(())
    }

    fn push(&mut self, event: EventRow) {
        self.copies.add(&event, &self.batch.shared);
        self.batch.events.push(event);
        self.is_last_scheduled = false;
    }

    fn event_row(
        &mut self,
        event: EncodedEvent,
        aggregate: Option<(Cow<'static, str>, String, i64)>,
    ) -> EventRow {
        self.had_events = true;
        let message_id = MessageId::from_uuid(self.clock.new_id());
        let owner = aggregate
            .as_ref()
            .map(|(kind, id, _)| (&**kind, id.as_str()));
        let row = EventRow {
            shard: shard_of(owner, message_id),
            message_id,
            event_type: event.event_type,
            schema_version: event.schema_version,
            business_key: event.business_key,
            payload: event.payload,
            own_header: None,
            origin: None,
            correlation_id: self.correlation_id.clone(),
            aggregate,
        };
        if let Some(service) = &self.unannounced {
            service.record_unannounced(&row.event_type, row.aggregate.is_some());
        }
        if self.batch.shared.correlation_id.is_empty() {
            // Default: the id of the first message.
            self.batch.shared.correlation_id = message_id.to_string();
        }
        row
    }

    /// The span of the commit.
    pub(crate) fn commit_span(&self) -> Span {
        let event = match &*self.batch.events {
            [event] => Some(event),
            _ => None,
        };
        let of_row = match &*self.batch.rows {
            [row] => Some((row.aggregate_type, &*row.aggregate_id)),
            _ => None,
        };
        let of_event = event.and_then(|event| event.aggregate.as_ref());
        let subject = Subject {
            message_id: event.map(|event| event.message_id),
            event_type: event.map(|event| &*event.event_type),
            aggregate: of_row.or(of_event.map(|(kind, id, _)| (&**kind, &**id))),
        };
        spans::commit(self.events(), &self.batch.shared.correlation_id, subject)
    }

    /// Sets the trace context of the events.
    pub(crate) fn set_trace_context(&mut self, trace: trace_context::OwnedTraceContext) {
        self.batch.shared.traceparent = Some(trace.traceparent);
        self.batch.shared.tracestate = trace.tracestate;
    }

    /// Removes the staged changes and scheduled events. The other events stay until the commit.
    pub(crate) fn take_rows(&mut self) -> WriteBatch<DB> {
        self.rows.clear();
        let mut rows = WriteBatch::default();
        rows.shared = self.batch.shared.clone();
        rows.missed_keys = self.batch.missed_keys.clone();
        rows.rows = std::mem::take(&mut self.batch.rows);
        rows.version_checks = std::mem::take(&mut self.batch.version_checks);
        rows.scheduled = std::mem::take(&mut self.batch.scheduled);
        rows.arguments = std::mem::take(&mut self.batch.arguments);
        rows
    }

    /// Removes everything.
    pub(crate) fn take(&mut self) -> WriteBatch<DB> {
        let mut all = self.take_rows();
        all.events = std::mem::take(&mut self.batch.events);
        all.answer = self.batch.answer.take();
        all
    }

    /// Like [`take`](Self::take), but the events still count for savepoints and the commit.
    pub(crate) fn take_early(&mut self) -> WriteBatch<DB> {
        self.early_events = self.events();
        self.take()
    }
}

fn encode(event: &dyn AnyEvent, scope: &KeyScope) -> Result<EncodedEvent, Error> {
    let mut encoded = EncodedEvent::new(event)?;
    encoded.add_scope(scope);
    Ok(encoded)
}
