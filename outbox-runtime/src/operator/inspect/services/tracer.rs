//! Collects the steps of a trace.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use time::OffsetDateTime;
use uuid::Uuid;

use super::branch::Branch;
use super::database::{Database, ServiceError};
use super::delivery::{DeliveryState, Inbox, PublishState, TracedCall};
use super::locate::Process;
use super::trace::{Trace, TraceStep, TracedSaga};
use crate::domain::MessageId;
use crate::operator::dead_letters::ParkedFilter;
use crate::operator::sagas::SagaInput;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{FlowEvent, ParkedMessage, ParkedState, SagaRow, partition_of};

// The limits for each service. `flow_correlated.sql` returns one more event.
pub(super) const MAX_EVENTS: usize = 500;
const MAX_PARKED: u32 = 500;
const MAX_SAGAS: usize = 20;

/// Collects a trace: first the messages of all services, then what each inbox knows about them.
pub(super) struct Tracer<'a> {
    process: &'a Process,
    correlation_id: &'a str,
    branch: Option<&'a Branch<'a>>,
    /// The events whose causes are not part of the trace.
    roots: BTreeSet<MessageId>,
    grace: Duration,
    steps: BTreeMap<MessageId, TraceStep>,
    published: Vec<(&'a Database, FlowEvent)>,
    sagas: Vec<TracedSaga>,
    is_truncated: bool,
}

impl<'a> Tracer<'a> {
    pub(super) fn new(
        process: &'a Process,
        branch: Option<&'a Branch<'a>>,
        grace: Duration,
    ) -> Self {
        Self {
            process,
            correlation_id: &process.correlation_id,
            branch,
            roots: BTreeSet::new(),
            grace,
            steps: BTreeMap::new(),
            published: Vec::new(),
            sagas: Vec::new(),
            is_truncated: branch.is_some_and(|branch| branch.is_truncated),
        }
    }

    pub(super) async fn run(mut self, databases: &[&'a Database]) -> Result<Trace, ServiceError> {
        for &database in databases {
            self.add_events(database).await?;
        }
        let mut parked = Vec::new();
        for &database in databases {
            parked.push((database, self.add_parked(database).await?));
        }
        let ids = self.message_ids();
        for (database, parked) in parked {
            let inbox = Inbox::read(database, &ids).await?;
            self.add_sagas(&inbox).await?;
            self.add_deliveries(&inbox, &ids, &parked).await?;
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

    async fn add_events(&mut self, database: &'a Database) -> Result<(), ServiceError> {
        let positions = database.read(|reader| reader.published_positions()).await?;
        let readers = database.read(|reader| reader.reader_positions()).await?;
        let mut events = match self.branch {
            Some(branch) => branch
                .events
                .get(database.name.as_str())
                .cloned()
                .unwrap_or_default(),
            None => {
                database
                    .read(|reader| reader.correlated_events(self.correlation_id))
                    .await?
            }
        };
        events.sort_by_key(|event| (event.occurred_at, event.position));
        self.is_truncated |= events.len() > MAX_EVENTS;
        events.truncate(MAX_EVENTS);
        for message in &self.process.messages {
            if let Some((service, is_scheduled, id)) = &message.row
                && *service == database.name
            {
                let event = database.read(|reader| reader.event_row(*is_scheduled, *id));
                events.extend(event.await?);
            }
        }
        for event in events {
            let is_late = event.age >= self.grace;
            if self.branch.is_some()
                || event
                    .correlation_id
                    .as_ref()
                    .is_some_and(|id| id != self.correlation_id)
            {
                self.roots.insert(event.message_id);
            }
            let step = self.event(event.message_id, &event.event_type, event.occurred_at);
            step.causation_id.clone_from(&event.causation_id);
            step.aggregate_type.clone_from(&event.aggregate_type);
            step.aggregate_id.clone_from(&event.aggregate_id);
            step.republished_for.extend(event.republished_for.clone());
            if event.republished_for.is_some() || step.state.is_some() {
                continue;
            }
            let state = PublishState::of(&event, &positions);
            step.service = Some(database.name.clone());
            step.position = event.due_at.is_none().then_some(event.position);
            (step.state, step.due_at) = (Some(state), event.due_at);
            step.is_late =
                is_late && matches!(state, PublishState::Scheduled | PublishState::Pending);
            if state == PublishState::Pending {
                let own = readers
                    .iter()
                    .filter(|one| one.1 == partition_of(event.shard));
                let behind = own.filter(|one| one.2 < event.position);
                step.unread_by = behind.map(|one| one.0.clone()).collect();
            } else if state == PublishState::Published {
                self.published.push((database, event));
            }
        }
        Ok(())
    }

    async fn add_parked(
        &mut self,
        database: &Database,
    ) -> Result<Vec<ParkedMessage>, ServiceError> {
        let mut filters = vec![ParkedFilter::new().correlation_id(self.correlation_id)];
        if let Some(branch) = self.branch {
            // The parked messages of other branches could fill the page.
            filters = Vec::from_iter(
                filters
                    .into_iter()
                    .map(|filter| filter.aggregate_id(branch.aggregate_id)),
            );
            filters.extend(
                self.steps
                    .keys()
                    .map(|&id| ParkedFilter::new().message_id(id)),
            );
        }
        for message in &self.process.messages {
            filters.push(ParkedFilter::new().message_id(message.id));
        }
        let mut messages = Vec::new();
        for filter in filters {
            let page = database.read(|reader| reader.parked(filter, MAX_PARKED));
            let page = page.await?;
            self.is_truncated |= page.next.is_some();
            messages.extend(page.messages);
        }
        for message in &messages {
            let at = message.occurred_at.unwrap_or(message.parked_at);
            let step = self.event(message.message_id, &message.event_type, at);
            if message.consumer.is_none() {
                step.service = Some(database.name.clone());
                step.parked = Some(message.clone());
            }
        }
        Ok(messages)
    }

    /// Includes causes that are in no outbox. By default, the correlation id is the id of the first message.
    fn message_ids(&self) -> Vec<Uuid> {
        let steps = self
            .steps
            .values()
            .filter(|step| !self.roots.contains(&step.id));
        let first = self
            .correlation_id
            .parse()
            .ok()
            .filter(|_| self.branch.is_none());
        let ids = steps
            .filter_map(TraceStep::cause)
            .chain(self.steps.keys().copied())
            .chain(first);
        ids.map(|id| id.as_uuid()).collect()
    }

    async fn add_sagas(&mut self, inbox: &Inbox<'_>) -> Result<(), ServiceError> {
        let (keys, service) = (self.saga_keys(inbox), inbox.database.name.as_str());
        self.is_truncated |= keys.len() > MAX_SAGAS;
        for key in keys.iter().take(MAX_SAGAS) {
            let Some((saga, start)) = inbox.database.read(|reader| reader.saga(key)).await? else {
                continue;
            };
            let is_own = saga.summary.correlation_id == self.correlation_id;
            for entry in saga.history {
                // Earlier entries belong to a former run of a restartable saga.
                if is_own
                    && entry.at >= saga.summary.started_at
                    && !matches!(entry.input, SagaInput::Event(_))
                {
                    let mut step = TraceStep::new(entry.id, entry.input, entry.at);
                    step.service = Some(service.to_owned());
                    step.causation_id = Some(start.to_string());
                    self.steps.insert(entry.id, step);
                }
            }
            self.sagas.push(TracedSaga {
                service: service.to_owned(),
                summary: saga.summary,
            });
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

    async fn add_deliveries(
        &mut self,
        inbox: &Inbox<'_>,
        ids: &[Uuid],
        parked: &[ParkedMessage],
    ) -> Result<(), ServiceError> {
        let calls = inbox
            .database
            .read(|reader| reader.calls_of_messages(ids))
            .await?;
        for receipt in inbox.receipts.values().flatten() {
            let step = self.event(receipt.message_id, &receipt.event_type, receipt.at);
            if receipt.event_type == TIMEOUT_EVENT {
                let name = receipt.key.as_ref().and_then(|key| key.rsplit(':').next());
                step.input = SagaInput::Timeout(name.unwrap_or_default().to_owned());
                step.service = Some(inbox.database.name.clone());
            }
        }
        let list = inbox.database.read(|reader| reader.consumer_list()).await?;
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
                delivery.calls = calls
                    .iter()
                    .filter(|call| call.message_id == id.as_uuid() && call.consumer == *consumer)
                    .map(|call| TracedCall {
                        id: call.id,
                        name: call.name.clone(),
                        state: call.state.as_str(),
                    })
                    .collect();
                step.deliveries.push(delivery);
            }
        }
        for (producer, event) in &self.published {
            let deliveries = inbox.not_received(producer, event, self.grace).await?;
            if let Some(step) = self.steps.get_mut(&event.message_id) {
                step.deliveries.extend(deliveries);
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
