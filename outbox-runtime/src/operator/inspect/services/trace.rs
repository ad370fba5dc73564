use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use super::database::{Database, ServiceError};
use super::delivery::{DeliveryState, EventDelivery, Inbox, PublishState, TracedCall};
use super::locate::{FoundBy, Locator, Process};
use super::{Services, UnreachableService};
use crate::domain::MessageId;
use crate::error::error_text;
use crate::operator::dead_letters::ParkedFilter;
use crate::operator::inspect::SearchLimit;
use crate::operator::sagas::{SagaInput, SagaSummary};
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{FlowEvent, ParkedMessage, ParkedState, SagaRow};

// The limits for each service. `flow_correlated.sql` returns one more event.
const MAX_EVENTS: usize = 500;
const MAX_PARKED: u32 = 500;
const MAX_SAGAS: usize = 20;

/// The history of one business process, from [`Services::trace`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Trace {
    /// The correlation id of the process. If nothing was found, it is the requested id.
    pub correlation_id: String,
    /// What kind of id was requested; `None` if nothing has it.
    pub found_by: Option<FoundBy>,
    /// Up to 20 other correlation ids of the aggregate or saga with the requested id, the newest first.
    pub other_processes: Vec<String>,
    /// The searches that did not cover all events.
    pub search_limits: Vec<SearchLimit>,
    /// The tree, depth first: each step is followed by those that it caused, the oldest first.
    pub steps: Vec<TraceStep>,
    /// The sagas that received one of the events, or whose own id is the requested one.
    pub sagas: Vec<TracedSaga>,
    /// Whether a service has more than 500 events, 500 parked messages or 20 sagas, so that some are left out.
    pub is_truncated: bool,
    /// The services that were left out.
    pub unreachable: Vec<UnreachableService>,
}

/// An event, a saga's timeout, or an operator's action on a saga.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct TraceStep {
    /// The id of the message, or of the operator's run.
    pub id: MessageId,
    /// The id of its cause.
    pub causation_id: Option<String>,
    /// The number of its ancestors in the tree.
    pub depth: usize,
    /// What happened.
    #[serde(flatten)]
    pub input: SagaInput,
    /// When it occurred. If only an inbox knows it: when it was handled.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Where it occurred; `None` for an event that was found in no outbox.
    pub service: Option<String>,
    /// Its id in `outbox_message`.
    pub position: Option<i64>,
    /// Whether it has left the outbox; `None` if it was found in none.
    pub state: Option<PublishState>,
    /// When a scheduled event is due.
    #[serde(with = "time::serde::rfc3339::option")]
    pub due_at: Option<OffsetDateTime>,
    /// Whether it still waits for a relay after the [grace period](Services::grace).
    pub is_late: bool,
    /// The relay's parked message.
    pub parked: Option<ParkedMessage>,
    /// The consumers for which an operator has republished it.
    pub republished_for: BTreeSet<String>,
    /// What became of it at each consumer.
    pub deliveries: Vec<EventDelivery>,
}

/// A saga of a business process.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct TracedSaga {
    /// The service that runs it.
    pub service: String,
    /// Status, times and timeouts.
    #[serde(flatten)]
    pub summary: SagaSummary,
}

impl Services {
    /// Finds the events, parked messages, sagas and external calls of a business process.
    ///
    /// `id` is a correlation id, a message id, or the id of an aggregate or a saga. Surrounding whitespace and the case
    /// of a UUID don't matter. Of an aggregate's processes, it selects the newest one that is blocked by a parked
    /// message, or else the newest one. [`Trace::problems`] shows what is stuck.
    ///
    /// Message ids and aggregate ids have no index by default; [`Trace::search_limits`] names what was left out. A
    /// database that fails is left out, and named in [`Trace::unreachable`].
    pub async fn trace(&self, id: &str) -> Trace {
        let mut databases: Vec<_> = self.databases.iter().collect();
        let mut unreachable = self.unreachable.clone();
        loop {
            let result = self.trace_in(&databases, id).await;
            match result {
                Ok(trace) => {
                    return Trace {
                        unreachable,
                        ..trace
                    };
                }
                Err(ServiceError { service, source }) => {
                    databases.retain(|database| database.name != service);
                    let error = error_text::of_error(&*source);
                    unreachable.push(UnreachableService { service, error });
                }
            }
        }
    }

    async fn trace_in(&self, databases: &[&Database], id: &str) -> Result<Trace, ServiceError> {
        let locator = Locator { databases };
        let mut process = locator.find(id).await?;
        let trace = Tracer::new(&process, self.grace).run(databases).await?;
        // An event without a correlation id is published with its own id as that. So its row was not found by it.
        let first = process.correlation_id.parse().ok();
        let is_searched = process.found_by == Some(FoundBy::MessageId)
            && process.matched_id == process.correlation_id;
        let Some(first) = first.filter(|&id| !is_searched && trace.lacks_row_of(id)) else {
            return Ok(trace);
        };
        let found = locator.find_message(first).await?;
        process.messages.extend(found.messages);
        process.limits.extend(found.limits);
        Tracer::new(&process, self.grace).run(databases).await
    }
}

impl Trace {
    /// Whether a message is known only as a cause, or to consumers.
    fn lacks_row_of(&self, id: MessageId) -> bool {
        match self.steps.iter().find(|step| step.id == id) {
            Some(step) => step.state.is_none(),
            None => self.steps.iter().any(|step| step.cause() == Some(id)),
        }
    }
}

/// Collects a trace: first the messages of all services, then what each inbox knows about them.
struct Tracer<'a> {
    process: &'a Process,
    correlation_id: &'a str,
    grace: Duration,
    steps: BTreeMap<MessageId, TraceStep>,
    published: Vec<(&'a Database, FlowEvent)>,
    sagas: Vec<TracedSaga>,
    is_truncated: bool,
}

impl<'a> Tracer<'a> {
    fn new(process: &'a Process, grace: Duration) -> Self {
        Self {
            process,
            correlation_id: &process.correlation_id,
            grace,
            steps: BTreeMap::new(),
            published: Vec::new(),
            sagas: Vec::new(),
            is_truncated: false,
        }
    }

    async fn run(mut self, databases: &[&'a Database]) -> Result<Trace, ServiceError> {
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
            other_processes: self.process.other_processes.clone(),
            search_limits: self.process.limits.clone(),
            steps: into_tree(self.steps),
            sagas: self.sagas,
            is_truncated: self.is_truncated,
            unreachable: Vec::new(),
        })
    }

    async fn add_events(&mut self, database: &'a Database) -> Result<(), ServiceError> {
        let positions = database.read(|reader| reader.published_positions()).await?;
        let mut events = database
            .read(|reader| reader.correlated_events(self.correlation_id))
            .await?;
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
            let step = self.event(event.message_id, &event.event_type, event.occurred_at);
            step.causation_id.clone_from(&event.causation_id);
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
            if state == PublishState::Published {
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
        let causes = self.steps.values().filter_map(TraceStep::cause);
        let ids = causes
            .chain(self.steps.keys().copied())
            .chain(self.correlation_id.parse().ok());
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

impl TraceStep {
    const fn new(id: MessageId, input: SagaInput, at: OffsetDateTime) -> Self {
        Self {
            id,
            causation_id: None,
            depth: 0,
            input,
            at,
            service: None,
            position: None,
            state: None,
            due_at: None,
            is_late: false,
            parked: None,
            republished_for: BTreeSet::new(),
            deliveries: Vec::new(),
        }
    }

    fn cause(&self) -> Option<MessageId> {
        self.causation_id.as_ref()?.parse().ok()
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
