//! Extends the verdict of a trace to all processes of its aggregate. Each request to an order begins one.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use super::database::{Database, ServiceError};
use super::locate::{FoundBy, Locator, Process};
use super::{ProblemKind, Services, Trace, TraceProblem};
use crate::operator::inspect::SearchLimit;

/// Maximum number of other processes that are traced and listed.
const MAX_OTHERS: usize = 20;

impl Services {
    pub(super) async fn trace_all(
        &self,
        databases: &[&Database],
        id: &str,
    ) -> Result<Trace, ServiceError> {
        let mut names = BTreeMap::new();
        for Database { name, reader } in databases {
            names.insert(name.clone(), reader.shown_name(name).await);
        }
        let mut process = Locator { databases }.find(id).await?;
        let others = mem::take(&mut process.others);
        let mut ids = Vec::from_iter(others.iter().map(|one| one.correlation_id.clone()));
        let mut trace = self
            .trace_one(databases, process, true)
            .await?
            .with_names(&names);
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
            traces.push(
                self.trace_one(databases, other, false)
                    .await?
                    .with_names(&names),
            );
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
        Ok(trace)
    }
}

/// The processes to trace. If there are too many, those with parked messages come first.
async fn select(
    databases: &[&Database],
    mut others: Vec<Process>,
    ids: &[String],
) -> Result<Vec<Process>, ServiceError> {
    if others.len() > MAX_OTHERS {
        let mut with_parked = BTreeSet::new();
        for database in databases {
            with_parked.extend(
                database
                    .read(|reader| reader.processes_with_parked(ids))
                    .await?,
            );
        }
        others.sort_by_key(|one| !with_parked.contains(&one.correlation_id));
        others.truncate(MAX_OTHERS);
    }
    Ok(others)
}

impl Trace {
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
