use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use time::OffsetDateTime;

use super::branch::Branch;
use super::database::Database;
use super::delivery::{EventDelivery, PublishState};
use super::locate::{FoundBy, Locator, Process};
use super::other_processes::AggregateHistory;
use super::problems::TraceProblem;
use super::{Services, UnreachableService};
use crate::domain::MessageId;
use crate::error::error_text;
use crate::operator::inspect::SearchLimit;
use crate::operator::operations::OperationError;
use crate::operator::sagas::{SagaInput, SagaSummary};
use crate::store::ParkedMessage;

/// Maximum number of causes that are searched in other processes. Each search can read many rows.
const MAX_CAUSES: usize = 3;

/// The history of one business process, from [`Services::trace`].
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Trace {
    /// The correlation id of the process. If nothing was found, it is the requested id.
    pub correlation_id: String,
    /// What kind of id was requested; `None` if nothing has it.
    pub found_by: Option<FoundBy>,
    /// The requested id of an aggregate, if the process has changed many of its type, as a job does. The trace then has
    /// only that aggregate's events, with their causes and their effects.
    pub branch_of: Option<String>,
    /// Up to 20 other correlation ids of the aggregate or saga with the requested id, the newest first.
    pub other_processes: Vec<String>,
    /// The stored events of each aggregate with the requested id. Of each service, the newest 1,000 events and 1,000
    /// scheduled ones are read; [`search_limits`](Self::search_limits) says if there are more.
    pub histories: Vec<AggregateHistory>,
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
    /// The spelling of the requested id that matched.
    #[serde(skip)]
    pub(super) matched_id: String,
    /// What is stuck in the other processes.
    #[serde(skip)]
    pub(super) other_problems: Vec<TraceProblem>,
    #[serde(skip)]
    pub(super) is_other_in_progress: bool,
    /// The names of the services for people.
    #[serde(skip)]
    pub(super) shown_names: BTreeMap<String, String>,
}

/// An event, a saga's timeout, or an operator's action on a saga.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct TraceStep {
    /// The id of the message, or of the operator's run.
    pub id: MessageId,
    /// The correlation id of its process; `None` if it is neither in an outbox nor parked.
    pub correlation_id: Option<String>,
    /// The id of its cause.
    pub causation_id: Option<String>,
    /// The number of its ancestors in the tree.
    pub depth: usize,
    /// What happened.
    #[serde(flatten)]
    pub input: SagaInput,
    /// The type of the event's aggregate; `None` without one, or if it is neither in an outbox nor parked.
    pub aggregate_type: Option<String>,
    /// The id of that aggregate.
    pub aggregate_id: Option<String>,
    #[serde(skip)]
    pub(super) tenant: Option<String>,
    #[serde(skip)]
    pub(super) may_follow_removed: bool,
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
    /// The readers of the outbox that have not passed a pending event.
    #[serde(skip)]
    pub(super) unread_by: Vec<String>,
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
    /// of a UUID don't matter. Of an aggregate's processes, it selects one that is stuck, or else the newest one.
    /// [`Trace::problems`] shows what is stuck in any of them, and [`Trace::histories`] has all events of the aggregate.
    ///
    /// Message ids and aggregate ids have no index by default; [`Trace::search_limits`] names what was left out. A
    /// database that fails is left out, and named in [`Trace::unreachable`].
    pub async fn trace(&self, id: &str) -> Trace {
        let mut databases: Vec<_> = self.databases.iter().collect();
        let mut unreachable = self.unreachable.clone();
        loop {
            match self.trace_all(&databases, id).await {
                Ok(mut trace) => {
                    trace.unreachable = unreachable;
                    return trace;
                }
                Err(OperationError::Unreachable { service, source }) => {
                    databases.retain(|database| database.name != service);
                    let error = error_text::of_error(&*source);
                    unreachable.push(UnreachableService { service, error });
                }
                // Only reads fail, and each names its service.
                Err(_) => return Trace::default(),
            }
        }
    }

    /// Without `finds_causes`, it leaves out the causes in other processes, whose search can read many rows.
    pub(super) async fn trace_one(
        &self,
        databases: &[&Database],
        mut process: Process,
        finds_causes: bool,
    ) -> Result<Trace, OperationError> {
        let locator = Locator { databases };
        if let Some(trace) = self.trace_branch(databases, &process).await? {
            return Ok(trace);
        }
        let trace = self.collect(databases, &process, None).await?;
        // An event without a correlation id is published with its own id as that. So its row was not found by it.
        let first = process.correlation_id.parse().ok();
        let is_searched = process.found_by == Some(FoundBy::MessageId)
            && process.matched_id == process.correlation_id;
        let first = first.filter(|&id| !is_searched && trace.lacks_row_of(id));
        let missing = BTreeSet::from_iter(trace.causes_in_other_processes().chain(first));
        if missing.is_empty() || !finds_causes {
            return Ok(trace);
        }
        for id in missing {
            let found = locator.find_message(id).await?;
            process.messages.extend(found.messages);
            if first == Some(id) {
                process.limits.extend(found.limits);
            }
        }
        self.collect(databases, &process, None).await
    }

    /// Returns `None` if the whole process belongs to the requested id.
    async fn trace_branch(
        &self,
        databases: &[&Database],
        process: &Process,
    ) -> Result<Option<Trace>, OperationError> {
        let Some(FoundBy::AggregateId | FoundBy::SagaId) = process.found_by else {
            return Ok(None);
        };
        let found = Branch::find(databases, &process.correlation_id, &process.matched_id);
        let Some(mut branch) = found.await? else {
            return Ok(None);
        };
        loop {
            let trace = self.collect(databases, process, Some(&branch)).await?;
            // Only the history of a saga leads to its timeouts.
            let is_new = |step: &&TraceStep| {
                !branch.leads_to(step.id) && step.cause().is_some_and(|id| branch.leads_to(id))
            };
            let timeouts = Vec::from_iter(trace.steps.iter().filter(is_new).map(|step| step.id));
            if timeouts.is_empty() || branch.is_truncated {
                return Ok(Some(trace));
            }
            branch.add_effects(databases, timeouts).await?;
        }
    }
}

impl Trace {
    /// What was requested, for people: an aggregate such as `Order 17`, a saga, or else the correlation id.
    pub fn title(&self) -> String {
        let id = &self.matched_id;
        let is_own = |step: &&TraceStep| step.aggregate_id.as_ref() == Some(id);
        let mut own = self.steps.iter().filter(is_own);
        let kind = own.find_map(|step| step.aggregate_type.as_deref());
        match self.found_by {
            Some(FoundBy::AggregateId) => format!("{} {id}", kind.unwrap_or("Aggregate")),
            Some(FoundBy::SagaId) => format!("Saga {id}"),
            _ => self.correlation_id.trim().to_owned(),
        }
    }

    /// The [name for people](crate::operations::Operations::shown_name) of one of its services.
    pub fn shown_name<'a>(&'a self, service: &'a str) -> &'a str {
        self.shown_names.get(service).map_or(service, |name| name)
    }

    pub(super) fn with_names(mut self, names: &BTreeMap<String, String>) -> Self {
        for delivery in self.steps.iter_mut().flat_map(|step| &mut step.deliveries) {
            delivery.shown_service = names.get(&delivery.service).cloned();
        }
        self.shown_names.clone_from(names);
        self
    }

    /// Causes that only their handlers know. A job can give its events another correlation id.
    fn causes_in_other_processes(&self) -> impl Iterator<Item = MessageId> {
        let pairs = self.steps.iter().zip(self.steps.iter().skip(1));
        let causes = pairs.filter(|(root, next)| {
            let is_event = matches!(root.input, SagaInput::Event(_));
            is_event && root.depth == 0 && root.state.is_none() && next.depth == 1
        });
        causes.map(|(root, _)| root.id).take(MAX_CAUSES)
    }

    /// Whether a message is known only as a cause, or to consumers.
    fn lacks_row_of(&self, id: MessageId) -> bool {
        match self.steps.iter().find(|step| step.id == id) {
            Some(step) => step.state.is_none(),
            None => self.steps.iter().any(|step| step.cause() == Some(id)),
        }
    }
}

impl TraceStep {
    pub(super) const fn new(id: MessageId, input: SagaInput, at: OffsetDateTime) -> Self {
        Self {
            id,
            correlation_id: None,
            causation_id: None,
            depth: 0,
            input,
            aggregate_type: None,
            aggregate_id: None,
            tenant: None,
            may_follow_removed: false,
            at,
            service: None,
            position: None,
            state: None,
            due_at: None,
            is_late: false,
            unread_by: Vec::new(),
            parked: None,
            republished_for: BTreeSet::new(),
            deliveries: Vec::new(),
        }
    }

    pub(super) fn cause(&self) -> Option<MessageId> {
        self.causation_id.as_ref()?.parse().ok()
    }
}
