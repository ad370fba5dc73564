//! Collects the steps of a trace.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use super::Services;
use super::branch::Branch;
use super::database::{Database, read};
use super::delivery::{DeliveryState, EventDelivery, Inbox, PublishState, TracedCall};
use super::locate::Process;
use super::trace::{Trace, TraceStep, TracedSaga};
use crate::domain::{MessageId, SCHEDULE_TYPE};
use crate::operator::dead_letters::ParkedFilter;
use crate::operator::operations::OperationError;
use crate::operator::sagas::SagaInput;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{
    CallRow, ConsumerList, FlowEvent, JobCondition, JobRef, ParkedMessage, ParkedState,
    RunningMessage, SagaRow,
};

// The limits for each service. `flow_correlated.sql` returns one more event.
pub(super) const MAX_EVENTS: usize = 500;
const MAX_PARKED: u32 = 500;
const MAX_SAGAS: usize = 20;

/// Collects a trace: first the messages of all services, then what each inbox knows about them.
struct Tracer<'a> {
    process: &'a Process,
    correlation_id: &'a str,
    branch: Option<&'a Branch<'a>>,
    /// The events whose causes are not part of the trace.
    roots: BTreeSet<MessageId>,
    grace: Duration,
    steps: BTreeMap<MessageId, TraceStep>,
    /// The events that are published or pending.
    sent: Vec<(&'a Database, FlowEvent)>,
    /// The events that a reader of their outbox has passed, each with the group of that reader.
    passed: BTreeSet<(MessageId, String)>,
    sagas: Vec<TracedSaga>,
    is_truncated: bool,
}

impl Services {
    pub(super) async fn collect<'a>(
        &self,
        databases: &[&'a Database],
        process: &'a Process,
        branch: Option<&'a Branch<'a>>,
    ) -> Result<Trace, OperationError> {
        let tracer = Tracer {
            process,
            correlation_id: &process.correlation_id,
            branch,
            roots: BTreeSet::new(),
            grace: self.grace,
            steps: BTreeMap::new(),
            sent: Vec::new(),
            passed: BTreeSet::new(),
            sagas: Vec::new(),
            is_truncated: branch.is_some_and(|branch| branch.is_truncated),
        };
        tracer.run(databases).await
    }
}

impl<'a> Tracer<'a> {
    async fn run(mut self, databases: &[&'a Database]) -> Result<Trace, OperationError> {
        for &database in databases {
            self.add_events(database).await?;
        }
        let mut parked = Vec::new();
        for &database in databases {
            parked.push((database, self.add_parked(database).await?));
        }
        let ids = self.message_ids();
        for (database, parked) in parked {
            // In this order, a job that ends in between is running or handled, and never missing.
            let running = read!(database, running_messages()).await?;
            let inbox = Inbox::read(database, &ids).await?;
            if !self.process.is_history {
                self.add_sagas(&inbox).await?;
            }
            let list = read!(database, consumer_list()).await?;
            self.add_received(&inbox, &list, &ids, &parked).await?;
            self.add_missing(&inbox, &running).await?;
            self.add_conditions(database, &list).await?;
        }
        Ok(Trace {
            correlation_id: self.correlation_id.to_owned(),
            found_by: self.process.found_by,
            matched_id: self.process.matched_id.clone(),
            branch_of: self.branch.map(|branch| branch.aggregate_id.to_owned()),
            search_limits: self.process.limits.clone(),
            steps: into_tree(self.steps),
            sagas: self.sagas,
            is_truncated: self.is_truncated,
            ..Trace::default()
        })
    }

    async fn add_events(&mut self, database: &'a Database) -> Result<(), OperationError> {
        let positions = read!(database, all_positions()).await?;
        let id = self.correlation_id;
        let service = database.name.as_str();
        let mut events = Vec::new();
        let mut tenants = None;
        if let Some(branch) = self.branch {
            events.extend(branch.events.get(service).into_iter().flatten().cloned());
        } else if self.process.is_history {
            tenants = database.tenancy().await?;
        } else {
            events = read!(database, correlated_events(id)).await?;
        }
        events.sort_by_key(|event| (event.occurred_at, event.position));
        self.is_truncated |= events.len() > MAX_EVENTS;
        events.truncate(MAX_EVENTS);
        for is_scheduled in [false, true] {
            let origins = self.process.messages.iter();
            let rows = origins.filter_map(|origin| origin.row.as_ref());
            let own = rows.filter(|row| row.0 == service && row.1 == is_scheduled);
            let ids = Vec::from_iter(own.map(|row| row.2));
            if !ids.is_empty() {
                let found = read!(database, event_rows(is_scheduled, &ids));
                events.extend(found.await?);
            }
        }
        for event in events {
            let is_late = event.age >= self.grace;
            let is_foreign = event.correlation_id.as_ref().is_some_and(|own| own != id);
            if is_foreign || self.branch.is_some() || self.process.is_history {
                self.roots.insert(event.message_id);
            }
            let step = self.event(event.message_id, &event.event_type, event.occurred_at);
            // The relay publishes an event without a correlation id with its own id as that.
            step.correlation_id = (event.correlation_id.clone()).or(Some(step.id.to_string()));
            step.causation_id.clone_from(&event.causation_id);
            step.aggregate_type.clone_from(&event.aggregate_type);
            step.aggregate_id.clone_from(&event.aggregate_id);
            step.tenant = tenants.as_ref().and_then(|tenants| {
                let is_tick = event.aggregate_type.as_deref() == Some(SCHEDULE_TYPE);
                let default = tenants.default.as_deref().filter(|_| !is_tick);
                Some(tenants.named_in(&event.headers).or(default)?.to_owned())
            });
            step.may_follow_removed = event.may_follow_removed;
            step.republished_for.extend(event.republished_for.clone());
            if event.republished_for.is_some() || step.state.is_some() {
                continue;
            }
            let (passed, behind) = positions.readers_of(&event);
            let state = PublishState::of(&event, &positions);
            step.service = Some(database.name.clone());
            step.position = event.due_at.is_none().then_some(event.position);
            (step.state, step.due_at) = (Some(state), event.due_at);
            step.is_late =
                is_late && matches!(state, PublishState::Scheduled | PublishState::Pending);
            if state == PublishState::Pending {
                step.unread_by = behind;
            }
            self.passed
                .extend(passed.into_iter().map(|group| (event.message_id, group)));
            if matches!(state, PublishState::Pending | PublishState::Published) {
                self.sent.push((database, event));
            }
        }
        Ok(())
    }

    async fn add_parked(
        &mut self,
        database: &Database,
    ) -> Result<Vec<ParkedMessage>, OperationError> {
        let mut filter = ParkedFilter::new();
        let mut ids = Vec::new();
        if self.process.is_history {
            filter = filter.aggregate_id(&self.process.matched_id);
        } else {
            filter = filter.correlation_id(self.correlation_id);
            ids.extend(self.process.messages.iter().map(|message| message.id));
        }
        if let Some(branch) = self.branch {
            // The parked messages of other branches could fill the page.
            filter = filter.aggregate_id(branch.aggregate_id);
            ids.extend(self.steps.keys());
        }
        let of_ids = ids.iter().map(|&id| ParkedFilter::new().message_id(id));
        let filters = Vec::from_iter(of_ids.chain([filter]));
        let mut messages = Vec::new();
        for filter in filters {
            let page = database.parked(filter, MAX_PARKED);
            let page = page.await?;
            self.is_truncated |= page.next.is_some();
            messages.extend(page.messages);
        }
        for message in &messages {
            let at = message.occurred_at.unwrap_or(message.parked_at);
            let step = self.event(message.message_id, &message.event_type, at);
            if step.correlation_id.is_none() {
                step.correlation_id.clone_from(&message.correlation_id);
                step.aggregate_type.clone_from(&message.aggregate_type);
                step.aggregate_id.clone_from(&message.aggregate_id);
                step.tenant.clone_from(&message.tenant);
            }
            if message.consumer.is_none() {
                step.service = Some(database.name.clone());
                step.parked = Some(message.clone());
            }
        }
        Ok(messages)
    }

    /// Includes causes that are in no outbox. By default, the correlation id is the id of the first message.
    fn message_ids(&self) -> Vec<Uuid> {
        let steps = self.steps.values();
        let effects = steps.filter(|step| !self.roots.contains(&step.id));
        let first = self.correlation_id.parse().ok();
        let first = first.filter(|_| self.branch.is_none());
        let causes = effects.filter_map(TraceStep::cause).chain(first);
        let ids = causes.chain(self.steps.keys().copied());
        ids.map(|id| id.as_uuid()).collect()
    }

    async fn add_sagas(&mut self, inbox: &Inbox<'_>) -> Result<(), OperationError> {
        let keys = self.saga_keys(inbox);
        let service = inbox.database.name.as_str();
        self.is_truncated |= keys.len() > MAX_SAGAS;
        for key in keys.iter().take(MAX_SAGAS) {
            let Some((saga, start)) = inbox.database.saga(key).await? else {
                continue;
            };
            let is_own = saga.summary.correlation_id == self.correlation_id;
            for entry in saga.history {
                // Earlier entries belong to a former run of a restartable saga.
                let is_event = matches!(entry.input, SagaInput::Event(_));
                if is_own && entry.at >= saga.summary.started_at && !is_event {
                    let mut step = TraceStep::new(entry.id, entry.input, entry.at);
                    step.service = Some(service.to_owned());
                    step.causation_id = Some(start.to_string());
                    self.steps.insert(entry.id, step);
                }
            }
            let service = service.to_owned();
            let summary = saga.summary;
            self.sagas.push(TracedSaga { service, summary });
        }
        Ok(())
    }

    /// The inbox keys of a saga begin with its own key and a colon.
    fn saga_keys(&self, inbox: &Inbox<'_>) -> BTreeSet<String> {
        let mut keys = BTreeSet::new();
        let subscriptions = inbox.subscriptions.iter();
        for saga in subscriptions.filter(|one| one.event_type == TIMEOUT_EVENT) {
            for id in [self.correlation_id, &self.process.matched_id] {
                keys.extend(SagaRow::key_of(&saga.consumer, id).ok());
            }
            let receipts = inbox.receipts.values().flatten();
            let own = receipts.filter(|receipt| receipt.consumer == saga.consumer);
            let parts = own.filter_map(|receipt| receipt.key.as_ref()?.split_once(':'));
            keys.extend(parts.map(|(key, _)| key.to_owned()));
        }
        keys
    }

    async fn add_received(
        &mut self,
        inbox: &Inbox<'_>,
        list: &ConsumerList,
        ids: &[Uuid],
        parked: &[ParkedMessage],
    ) -> Result<(), OperationError> {
        let calls = read!(inbox.database, calls_of_messages(ids));
        let calls = calls.await?;
        for receipt in inbox.receipts.values().flatten() {
            let step = self.event(receipt.message_id, &receipt.event_type, receipt.at);
            if receipt.event_type == TIMEOUT_EVENT {
                let name = receipt.key.as_ref().and_then(|key| key.rsplit(':').next());
                step.input = SagaInput::Timeout(name.unwrap_or_default().to_owned());
                step.service = Some(inbox.database.name.clone());
            }
        }
        let notes = read!(inbox.database, notes_of_messages(ids)).await?;
        for (&id, step) in &mut self.steps {
            for mut delivery in inbox.received(id) {
                let consumer = &delivery.consumer;
                let is_discarded = delivery.state == DeliveryState::Discarded;
                let message = parked.iter().rfind(|one| {
                    one.message_id == id
                        && one.consumer.as_ref() == Some(consumer)
                        && (one.state == ParkedState::Discarded) == is_discarded
                });
                delivery.is_paused = delivery.state == DeliveryState::Parked
                    && list.pause_of(list.names.stored(consumer)).is_some();
                delivery.parked = message.cloned();
                let own_notes = notes
                    .iter()
                    .filter(|one| one.message_id == id.as_uuid() && one.consumer == *consumer);
                delivery.notes = own_notes.map(|one| one.note.clone()).collect();
                let is_own =
                    |call: &&CallRow| call.message_id == id.as_uuid() && call.consumer == *consumer;
                let traced = |call: &CallRow| TracedCall {
                    id: call.id,
                    name: call.name.clone(),
                    state: call.state.as_str(),
                };
                // A cancellation settles its call, but no operator has done that.
                if delivery.state != DeliveryState::Cancelled {
                    delivery.calls = calls.iter().filter(is_own).map(traced).collect();
                }
                step.deliveries.push(delivery);
            }
        }
        Ok(())
    }

    async fn add_missing(
        &mut self,
        inbox: &Inbox<'_>,
        running: &[RunningMessage],
    ) -> Result<(), OperationError> {
        for (producer, event) in &self.sent {
            let Some(step) = self.steps.get_mut(&event.message_id) else {
                continue;
            };
            let is_unread = step.unread_by.iter().any(|group| group == inbox.group());
            if step.state == Some(PublishState::Pending) && !is_unread {
                continue;
            }
            // A reader of the outbox can't pass the event of a running handler, so later ones stay pending too.
            let earlier = running.iter().filter(|run| run.precedes(event.age));
            let is_held = is_unread && earlier.clone().next().is_some();
            let deliveries = inbox.not_received(producer, event, self.grace).await?;
            if is_unread {
                let is_received =
                    deliveries.is_empty() && inbox.receipts.contains_key(&event.message_id);
                if !is_held && !is_received {
                    continue;
                }
                step.unread_by.retain(|group| group != inbox.group());
                if step.unread_by.is_empty() {
                    step.state = Some(PublishState::Published);
                    step.is_late = false;
                }
            }
            // No broker is between an outbox and its own reader, and one backup has the position and the inbox.
            let is_passed = producer.name == inbox.database.name
                && self
                    .passed
                    .contains(&(event.message_id, inbox.group().to_owned()));
            for mut delivery in deliveries {
                // The aggregates of running messages are not stored, so each older one can be the reason.
                let is_busy = earlier.clone().any(|run| run.consumer == delivery.consumer);
                if delivery.condition == JobCondition::Sent {
                    delivery.set_condition(match event.aggregate_id {
                        None if is_busy => JobCondition::WaitsForSlot,
                        _ if is_busy || is_held => JobCondition::WaitsBehind,
                        _ if is_passed && delivery.may_be_duplicate => JobCondition::Duplicate,
                        _ => JobCondition::Sent,
                    });
                }
                step.deliveries.push(delivery);
            }
        }
        Ok(())
    }

    /// Reads the conditions of the jobs in one service that are not handled.
    async fn add_conditions(
        &mut self,
        database: &Database,
        list: &ConsumerList,
    ) -> Result<(), OperationError> {
        let mut open = Vec::new();
        for (id, step) in &mut self.steps {
            let own = step
                .deliveries
                .iter_mut()
                .filter(|one| one.service == database.name);
            open.extend(
                own.filter(|one| one.state != DeliveryState::Handled)
                    .map(|one| (id, one)),
            );
        }
        let jobs = Vec::from_iter(open.iter().map(|(id, delivery)| JobRef {
            parked: delivery.parked.as_ref().map(|message| message.id),
            ..JobRef::new(&delivery.consumer, id.as_uuid())
        }));
        let jobs = read!(database, job_facts(list, &jobs)).await?;
        for ((_, delivery), mut job) in open.into_iter().zip(jobs) {
            if job.is_absent
                && delivery.condition == JobCondition::Duplicate
                && delivery.may_be_duplicate
            {
                // The reader skips the events of a consumer that has moved.
                delivery.state = DeliveryState::Missing;
                delivery.condition = JobCondition::Sent;
            }
            job.is_absent = false;
            match JobCondition::of(&job) {
                JobCondition::Unknown | JobCondition::Sent => {}
                condition => delivery.set_condition(condition),
            }
        }
        Ok(())
    }

    /// Finds or adds the step of an event.
    fn event(&mut self, id: MessageId, event_type: &str, at: OffsetDateTime) -> &mut TraceStep {
        let new = || TraceStep::new(id, SagaInput::Event(event_type.to_owned()), at);
        self.steps.entry(id).or_insert_with(new)
    }
}

impl EventDelivery {
    fn set_condition(&mut self, condition: JobCondition) {
        self.condition = condition;
        self.progress = condition.is_in_progress().then_some(condition);
        if let DeliveryState::InFlight | DeliveryState::Missing = self.state {
            self.state = match condition {
                JobCondition::Duplicate => DeliveryState::Duplicate,
                _ if condition.is_in_progress() => DeliveryState::InFlight,
                _ => self.state,
            };
        }
    }
}

/// Orders the steps depth first. Each is returned once, even if the causes form a cycle.
fn into_tree(mut steps: BTreeMap<MessageId, TraceStep>) -> Vec<TraceStep> {
    let mut order: Vec<_> = steps.values().collect();
    // Roots come first. What they don't reach depends on a cycle.
    let has_cause = |step: &TraceStep| step.cause().is_some_and(|id| steps.contains_key(&id));
    order.sort_by_cached_key(|step| (has_cause(step), step.at, step.position));
    let (mut stack, mut effects) = (Vec::new(), BTreeMap::<_, Vec<_>>::new());
    for step in order.into_iter().rev() {
        stack.push((step.id, 0));
        effects.entry(step.cause()).or_default().push(step.id);
    }
    let mut tree = Vec::new();
    while let Some((id, depth)) = stack.pop() {
        if let Some(step) = steps.remove(&id) {
            tree.push(TraceStep { depth, ..step });
            let caused = effects.remove(&Some(id)).unwrap_or_default();
            stack.extend(caused.into_iter().map(|id| (id, depth + 1)));
        }
    }
    tree
}
