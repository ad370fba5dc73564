use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use time::OffsetDateTime;

use super::READING;
use super::distinct_errors::{ErrorCount, distinct_errors};
use super::filter::ParkedFilter;
use super::messages::MAX_COUNT;
use super::report::{Outcome, Totals};
use super::run::{Run, Selection};
use super::search::{LastError, Search};
use crate::operator::mode::Mode;
use crate::operator::operations::{OperationError, Operations};
use crate::service::store_read;
use crate::store::{Error, FailureRow, OperatorAction, ParkedId, ParkedRequest};

/// The number of messages that `change_messages` changes in one transaction.
const CHUNK: u32 = 500;
const SAMPLE: u32 = 20;
const MAX_ERRORS: usize = 20;

/// The result of [`Operations::preview_messages`](crate::operations::Operations::preview_messages).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Preview {
    /// Requeue or discard.
    pub action: OperatorAction,
    /// The number of selected messages. Those of a filter are counted up to [`MAX_COUNT`].
    pub selected: u64,
    /// Whether a [bounded](super::ParkedFilter::bounded) search ended early, so that the real run can select more.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_partial: bool,
    /// What would happen to the first 20.
    pub sample: Vec<Outcome>,
    /// The different last errors of the selected messages: the 20 most frequent, in that order.
    pub errors: Vec<ErrorCount>,
    /// What an operator must know before the change, such as external calls that have happened. The texts can change.
    pub warnings: Vec<String>,
    /// The selection for the real run. It is [limited](Selection::as_of) to the time of the preview.
    #[serde(skip)]
    pub selection: Selection,
    /// The database's time of the preview. With [`as_of`](Selection::as_of), another process can make the same selection.
    #[serde(skip)]
    pub as_of: Option<OffsetDateTime>,
}

impl Preview {
    /// What the action does to a message. The text can change.
    pub const fn effect(&self) -> &'static str {
        match self.action {
            OperatorAction::Requeue => {
                "A requeued message is tried again now. If it succeeds, those behind it follow."
            }
            OperatorAction::Discard => {
                "A discarded message can't be requeued. Those behind it continue without it."
            }
        }
    }
}

impl Operations {
    /// Requeues or discards messages, see [`Run`]. `progress` receives the totals after each chunk of up to 500 messages.
    pub async fn change_messages(
        &self,
        action: OperatorAction,
        selection: Selection,
        mode: Mode,
        progress: &mut (dyn FnMut(Totals) + Send),
    ) -> Result<Totals, OperationError> {
        let mut run = Run::new(&self.service, action, selection, mode).chunk_size(CHUNK);
        while let Some(chunk) = run.next_chunk().await? {
            progress(chunk.so_far);
        }
        Ok(run.totals)
    }

    /// Counts the selected messages, lists their errors and external calls, and makes a
    /// [dry run](crate::dead_letters::DeadLetters::dry_run) of the first ones.
    pub async fn preview_messages(
        &self,
        action: OperatorAction,
        selection: Selection,
    ) -> Result<Preview, OperationError> {
        let now = store_read!(self.service, READING, current_time())?;
        let selection = selection.as_of(now);
        let (selected, is_partial, messages) = if let Some(ids) = &selection.ids {
            (ids.len() as u64, false, self.messages_with_ids(ids).await?)
        } else {
            let filter = &selection.filter;
            let mut search = Search::new(&self.service, filter, i64::MIN)
                .await?
                .bounded(filter.is_bounded);
            let messages = search.errors(MAX_COUNT).await?;
            let count = messages.len() as u64;
            let has_stopped = search.stopped_at().is_some();
            (count, has_stopped && count < u64::from(MAX_COUNT), messages)
        };
        let mut run =
            Run::new(&self.service, action, selection.clone(), Mode::DryRun).chunk_size(SAMPLE);
        let chunk = match selected {
            0 => None,
            _ => run.next_chunk().await?,
        };
        let sample = chunk.map(|chunk| chunk.outcomes).unwrap_or_default();
        let mut errors = distinct_errors(messages.iter().filter_map(|(_, error)| error.as_deref()));
        let ids = Vec::from_iter(messages.iter().map(|(id, _)| *id));
        let failures = store_read!(self.service, READING, failures(&ids))?;
        let mut warnings = self
            .call_warnings(action, &ids, &failures, selection.ids.is_some())
            .await?;
        if action == OperatorAction::Requeue {
            warnings.extend(failure_warnings(&failures));
        }
        if errors.len() > MAX_ERRORS {
            warnings.push(format!(
                "Only {MAX_ERRORS} of {} different errors are shown.",
                errors.len()
            ));
            errors.truncate(MAX_ERRORS);
        } else if errors.len() > 1 && action == OperatorAction::Discard {
            warnings.push(format!(
                "The messages have {} different errors. Check that you mean all of them.",
                errors.len()
            ));
        }
        if is_partial || selected >= MAX_COUNT.into() {
            warnings.push("The dry run has searched only a part of the messages. The change applies to all that match.".to_owned());
        }
        Ok(Preview {
            errors,
            warnings,
            action,
            selected,
            is_partial,
            sample,
            as_of: selection.filter.criteria.as_of,
            selection,
        })
    }

    async fn messages_with_ids(
        &self,
        ids: &BTreeSet<ParkedId>,
    ) -> Result<Vec<LastError>, OperationError> {
        let ids = Vec::from_iter(ids.iter().map(|id| id.number()));
        let request = ParkedRequest {
            limit: MAX_COUNT.into(),
            ids: &ids,
            criteria: &ParkedFilter::new().parked().criteria,
        };
        let messages = store_read!(self.service, READING, parked_errors(&request))?;
        Ok(messages)
    }

    /// Says what has already happened outside, with one sentence for each call and state.
    async fn call_warnings(
        &self,
        action: OperatorAction,
        ids: &[i64],
        failures: &BTreeMap<i64, FailureRow>,
        by_id: bool,
    ) -> Result<Vec<String>, Error> {
        let mut connection = self.service.connection().await?;
        let calls = self
            .service
            .store
            .calls_of_parked(&mut *connection, ids)
            .await;
        let calls = calls.map_err(Error::database(READING))?;
        let open = Vec::from_iter(calls.iter().filter(|one| !one.3).map(|one| one.0));
        let running = self
            .service
            .store
            .lock_running_jobs(&mut *connection, &open)
            .await;
        let running = running.map_err(Error::database(READING))?;
        let mut groups = BTreeMap::new();
        for (message, call, name, has_happened) in calls {
            let may_repeat = running.contains(&message)
                || !has_happened && failures.get(&message).is_some_and(|one| one.may_repeat);
            groups
                .entry((name, has_happened, may_repeat))
                .or_insert((0, message, call))
                .0 += 1;
        }
        let describe = |((name, has_happened, may_repeat), (count, message, call)): (
            _,
            (u64, _, _),
        )| {
            let effect = match (has_happened, action) {
                (_, OperatorAction::Discard) if may_repeat && !by_id => {
                    "A discard ends it, unless it is running: a filter leaves running jobs alone"
                }
                (_, OperatorAction::Discard) if may_repeat => {
                    "A discard ends it, and stops it if it is running"
                }
                (_, OperatorAction::Requeue) if may_repeat => "A requeue can repeat its effect",
                (true, OperatorAction::Discard) => {
                    "A discard does not undo it, and no handler records its answer"
                }
                (true, OperatorAction::Requeue) => {
                    "It is not sent again; the handler gets the stored answer"
                }
                (false, OperatorAction::Discard) => {
                    "If it happened, no handler receives its answer; see `outbox calls settle --help`"
                }
                (false, OperatorAction::Requeue) => {
                    "A requeue does not settle it; see `outbox calls settle --help`"
                }
            };
            let state = if has_happened {
                "has already happened"
            } else {
                "has an unknown result"
            };
            format!(
                "The external call {name} {state} for {count} message(s), such as call {call} of message {message}. {effect}."
            )
        };
        Ok(groups.into_iter().map(describe).collect())
    }
}

/// One sentence for each type of failure event.
fn failure_warnings(failures: &BTreeMap<i64, FailureRow>) -> impl Iterator<Item = String> {
    let mut groups = BTreeMap::new();
    for (message, event) in failures
        .iter()
        .filter_map(|(id, one)| Some((id, one.event_type.as_ref()?)))
    {
        groups.entry(event).or_insert((0_u64, message)).0 += 1;
    }
    groups.into_iter().map(|(event, (count, message))| {
        format!(
            "The failure event {event} was raised for {count} message(s), such as message {message}. The service may have \
             reacted, for example by cancelling an order. A requeue runs them in spite of that; discard them instead."
        )
    })
}
