//! Extends a trace to all processes of its aggregate, with their verdicts and their events. Each request to an order
//! begins one.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use serde::Serialize;

use super::database::{Database, read};
use super::locate::{FoundBy, Locator, Process};
use super::{ProblemKind, Services, Trace, TraceProblem, TraceStep};
use crate::operator::inspect::SearchLimit;
use crate::operator::operations::OperationError;

/// Maximum number of other processes that are traced and listed.
const MAX_OTHERS: usize = 20;

/// The stored events of one aggregate, in [`Trace::histories`]. Each aggregate type and each tenant has its own.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct AggregateHistory {
    /// The aggregate's [tenant](crate::Tenants). `None` if it has none.
    pub tenant: Option<String>,
    /// Whether retention may have removed earlier events: the first one is not of the aggregate's version 1, and the
    /// outbox lacks its oldest rows.
    pub may_lack_events: bool,
    /// The events in the order of the outbox, at least one. Those that are only parked come first, and scheduled ones last.
    pub events: Vec<TraceStep>,
}

impl AggregateHistory {
    /// The aggregate for people, such as `Order 17` or `Order 17 of the tenant blue`. The text can change.
    pub fn title(&self) -> String {
        let first = self.events.first();
        let kind = first.and_then(|step| step.aggregate_type.as_deref());
        let id = first.and_then(|step| step.aggregate_id.as_deref());
        let kind = kind.unwrap_or("Aggregate");
        let id = id.unwrap_or_default();
        let tenant = self
            .tenant
            .as_ref()
            .map(|it| format!(" of the tenant {it}"));
        format!("{kind} {id}{}", tenant.unwrap_or_default())
    }

    fn of_each_aggregate(mut steps: Vec<TraceStep>) -> Vec<Self> {
        let aggregate = |step: &TraceStep| (step.aggregate_type.clone(), step.tenant.clone());
        // The clocks of two writers can differ, so the time does not give the order.
        let place = |step: &TraceStep| (step.service.clone(), step.due_at, step.position, step.at);
        steps.sort_by_cached_key(|step| (aggregate(step), place(step)));
        steps.iter_mut().for_each(|step| step.depth = 0);
        let history = |events: &[TraceStep]| Self {
            tenant: events.first().and_then(|step| step.tenant.clone()),
            may_lack_events: (events.iter().find(|step| step.state.is_some()))
                .is_none_or(|first| first.may_follow_removed),
            events: events.to_vec(),
        };
        let each = steps.chunk_by(|a, b| aggregate(a) == aggregate(b));
        each.map(history).collect()
    }
}

impl Services {
    pub(super) async fn trace_all(
        &self,
        databases: &[&Database],
        id: &str,
    ) -> Result<Trace, OperationError> {
        let mut names = BTreeMap::new();
        for Database { name, operations } in databases {
            names.insert(name.clone(), operations.shown_name_for(name).await);
        }
        let mut process = Locator { databases }.find(id).await?;
        let others = mem::take(&mut process.others);
        let mut ids = Vec::from_iter(others.iter().map(|one| one.correlation_id.clone()));
        let history = Process {
            matched_id: process.matched_id.clone(),
            messages: mem::take(&mut process.history),
            is_history: true,
            ..Process::default()
        };
        let trace = self.trace_one(databases, process, true).await?;
        let mut trace = trace.with_names(&names);
        let mut limits = mem::take(&mut trace.search_limits);
        if let Some(database) = databases.first().filter(|_| others.len() > MAX_OTHERS) {
            limits.push(SearchLimit {
                service: database.name.clone(),
                problem: format!(
                    "Only {MAX_OTHERS} of {} other processes were checked: those with parked messages, and the newest.",
                    others.len()
                ),
                create_index: None,
            });
        }
        let mut traces = Vec::new();
        for other in select(databases, others, &ids).await? {
            let other = self.trace_one(databases, other, false).await?;
            traces.push(other.with_names(&names));
        }
        if trace.found_by != Some(FoundBy::CorrelationId)
            && trace.problems().is_empty()
            && let Some(stuck) = traces.iter_mut().find(|one| !one.problems().is_empty())
        {
            ids.retain(|id| *id != stuck.correlation_id);
            ids.insert(0, trace.correlation_id.clone());
            mem::swap(&mut trace, stuck);
        }
        ids.truncate(MAX_OTHERS);
        (trace.other_processes, trace.search_limits) = (ids, limits);
        trace.add_others(&traces);
        if !history.messages.is_empty() {
            let all = self.collect(databases, &history, None).await?;
            trace.histories = AggregateHistory::of_each_aggregate(all.with_names(&names).steps);
        }
        Ok(trace)
    }
}

/// The processes to trace. If there are too many, those with parked messages come first.
async fn select(
    databases: &[&Database],
    mut others: Vec<Process>,
    ids: &[String],
) -> Result<Vec<Process>, OperationError> {
    if others.len() > MAX_OTHERS {
        let mut with_parked = BTreeSet::new();
        for database in databases {
            let found = read!(database, processes_with_parked(ids));
            with_parked.extend(found.await?);
        }
        others.sort_by_key(|one| !with_parked.contains(&one.correlation_id));
        others.truncate(MAX_OTHERS);
    }
    Ok(others)
}

impl Trace {
    /// The [`other_processes`](Self::other_processes) to which no event of the [`histories`](Self::histories) leads,
    /// such as the one that has started a saga.
    pub fn processes_without_history(&self) -> impl Iterator<Item = &String> {
        let events = self.histories.iter().flat_map(|history| &history.events);
        let known = BTreeSet::from_iter(events.filter_map(|event| event.correlation_id.as_ref()));
        (self.other_processes.iter()).filter(move |id| !known.contains(id))
    }

    /// The aggregates that have the requested correlation id as their own id, but no event in that process.
    pub fn namesakes(&self) -> impl Iterator<Item = &AggregateHistory> {
        let is_traced = |event: &TraceStep| self.steps.iter().any(|step| step.id == event.id);
        let all = self
            .histories
            .iter()
            .filter(|_| self.found_by == Some(FoundBy::CorrelationId));
        all.filter(move |history| !history.events.iter().any(is_traced))
    }

    fn add_others(&mut self, others: &[Self]) {
        let mut known = self.problems();
        for other in others {
            self.is_truncated |= other.is_truncated;
            self.is_other_in_progress |= other.is_in_progress();
            for problem in other.problems() {
                // A saga takes part in several processes.
                if problem.step.is_none() && known.contains(&problem) {
                    continue;
                }
                self.other_problems.push(TraceProblem {
                    step: None,
                    delivery: None,
                    service: problem.service.clone(),
                    summary: format!("In another process: {}", problem.summary),
                    kind: ProblemKind::InOtherProcess {
                        correlation_id: other.correlation_id.clone(),
                    },
                });
                known.push(problem);
            }
        }
    }
}
