use std::collections::{BTreeSet, HashMap};

use time::OffsetDateTime;
use uuid::Uuid;

use super::READING;
use super::filter::ParkedFilter;
use super::report::{ChunkReport, Outcome, Refusal, Target, Totals, find_refusal};
use super::search::{Search, use_stored_name};
use crate::jobs::JobState;
use crate::operator::mode::Mode;
use crate::operator::operations::OperationError;
use crate::service::{Service, WriteTransaction, store_read};
use crate::store::{
    Criteria, Error, OperatorAction, ParkedId, ParkedMessage, ParkedRequest, ParkedState, Signal,
    SqlResult,
};
use crate::unit_of_work::retry;

/// Maximum number of messages in a chunk.
const MAX_CHUNK: u32 = 1_000;
const DEFAULT_CHUNK: u32 = 100;
/// The dry run of a bounded filter ends after this number of messages.
const MAX_BOUNDED: u64 = 1_000;
/// Maximum number of waiting messages that a report lists.
const MAX_BEHIND: i64 = 20;

/// The messages to requeue or discard: one id, many ids, or a filter.
///
/// ```
/// use outbox_runtime::dead_letters::{ParkedFilter, ParkedId, Selection};
///
/// let one = Selection::from(ParkedId::new(17));
/// let two: Selection = [17, 18].map(ParkedId::new).into_iter().collect();
/// let all_dead = Selection::from(ParkedFilter::new());
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Selection {
    /// `None` if the messages are chosen by filter.
    pub(super) ids: Option<BTreeSet<ParkedId>>,
    pub(super) filter: ParkedFilter,
}

impl Selection {
    /// Limits a change to what the operator has seen at the [time of a preview](super::Preview::as_of). Default: the
    /// start of the run.
    ///
    /// A filter leaves out messages that were parked or have failed since. The requeue of such a message by its id is
    /// refused with [`Refusal::FailedSince`].
    #[must_use]
    pub const fn as_of(mut self, time: OffsetDateTime) -> Self {
        self.filter.criteria.as_of = Some(time);
        self
    }
}

impl From<ParkedId> for Selection {
    fn from(id: ParkedId) -> Self {
        Self::from_iter([id])
    }
}

impl FromIterator<ParkedId> for Selection {
    fn from_iter<T: IntoIterator<Item = ParkedId>>(ids: T) -> Self {
        Self {
            ids: Some(ids.into_iter().collect()),
            filter: ParkedFilter::new().states(ParkedState::ALL),
        }
    }
}

/// Leaves discarded messages out. Running jobs are [refused](Refusal::Running).
impl From<ParkedFilter> for Selection {
    fn from(mut filter: ParkedFilter) -> Self {
        let states = &mut filter.criteria.states;
        states.retain(|&state| state != ParkedState::Discarded);
        Self { ids: None, filter }
    }
}

/// Requeues or discards messages in chunks, or reports what that would do (a dry run).
///
/// Each chunk is one transaction. If you chose messages by id, the report contains all of them. If you chose them by
/// filter, messages that no longer match are left out.
///
/// A chunk lets the messages behind its own continue, and these can fail while the run lasts. You have not seen those
/// failures, so the run [leaves them alone](Selection::as_of).
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::dead_letters::{DeadLetterError, OperatorAction, ParkedFilter};
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// async fn plan(outbox: &Outbox<sqlx::Sqlite>) -> Result<(), DeadLetterError> {
///     let dead_letters = outbox.dead_letters();
///     let all_dead = ParkedFilter::new();
///     let mut run = dead_letters.dry_run(OperatorAction::Discard, all_dead).chunk_size(50);
///     while let Some(chunk) = run.next_chunk().await? {
///         for outcome in &chunk.outcomes {
///             match &outcome.refusal {
///                 None => println!("{} would be discarded", outcome.id),
///                 Some(refusal) => println!("{}: {refusal}", outcome.id),
///             }
///         }
///         println!("{} so far", chunk.so_far.done);
///     }
///     Ok(())
/// }
/// ```
#[derive(Debug)]
#[must_use = "a `Run` does nothing until you call `finish` or `next_chunk`"]
pub struct Run {
    service: Service,
    action: OperatorAction,
    selection: Selection,
    mode: Mode,
    id: Uuid,
    chunk: u32,
    /// The last id that was processed.
    position: i64,
    pub(super) totals: Totals,
}

impl Run {
    pub(super) fn new(
        service: &Service,
        action: OperatorAction,
        selection: Selection,
        mode: Mode,
    ) -> Self {
        Self {
            id: service.clock.new_id(),
            service: service.clone(),
            action,
            selection,
            mode,
            chunk: DEFAULT_CHUNK,
            position: i64::MIN,
            totals: Totals::default(),
        }
    }

    /// Maximum number of messages in one chunk. Default: 100. Range: 1 to 1,000.
    pub fn chunk_size(mut self, messages: u32) -> Self {
        self.chunk = messages;
        self
    }

    /// Processes the next chunk. Returns `None` when no messages are left.
    ///
    /// # Errors
    /// [`OperationError`]. The failed chunk was rolled back, and the next call retries it. If the connection was lost
    /// during the commit, the chunk may be committed; the next call then reports the current state of its messages.
    ///
    /// # Cancel safety
    /// Cancel safe: a chunk is committed as a whole or not at all, and the next call processes it again.
    pub async fn next_chunk(&mut self) -> Result<Option<ChunkReport>, OperationError> {
        Error::check_range("chunk_size", self.chunk, MAX_CHUNK)?;
        self.selection.filter.check()?;
        if self.totals.is_partial {
            return Ok(None);
        }
        if self.selection.filter.criteria.as_of.is_none() {
            let now = store_read!(self.service, READING, current_time())?;
            self.selection.filter.criteria.as_of = Some(now);
        }
        let (numbers, has_stopped) = self.candidates().await?;
        let Some(&last) = numbers.last() else {
            self.totals.is_partial = has_stopped;
            return Ok(None);
        };
        // It can conflict with another transaction.
        let outcomes = retry(|| self.change(&numbers)).await?;
        self.position = last;
        self.totals.add(&outcomes);
        self.totals.is_partial = has_stopped;
        Ok(Some(ChunkReport {
            action: self.action,
            dry_run: self.mode == Mode::DryRun,
            outcomes,
            so_far: self.totals.clone(),
        }))
    }

    /// Processes all remaining chunks.
    ///
    /// # Errors
    /// The errors of [`next_chunk`](Self::next_chunk). Earlier chunks stay committed.
    ///
    /// # Cancel safety
    /// Cancel safe: each chunk is committed as a whole or not at all. A new run over the same messages does the rest.
    pub async fn finish(mut self) -> Result<Totals, OperationError> {
        while self.next_chunk().await?.is_some() {}
        Ok(self.totals)
    }

    /// The ids of the next chunk, and whether a bounded dry run ends with them although more messages can match.
    async fn candidates(&self) -> Result<(Vec<i64>, bool), OperationError> {
        let most = usize::try_from(self.chunk).unwrap_or(usize::MAX);
        if let Some(ids) = &self.selection.ids {
            let ids = ids.iter().map(|id| id.number());
            let ids = ids.filter(|&id| id > self.position).take(most);
            return Ok((ids.collect(), false));
        }
        let filter = &self.selection.filter;
        let is_bounded = filter.is_bounded && self.mode == Mode::DryRun;
        let mut search = Search::new(&self.service, filter, self.position)
            .await?
            .bounded(is_bounded);
        if is_bounded && self.totals.done + self.totals.refused >= MAX_BOUNDED {
            let has_more = !search.list(1).await?.is_empty();
            return Ok((Vec::new(), has_more || search.stopped_at().is_some()));
        }
        let found = search.list(self.chunk).await?;
        let ids: Vec<_> = found.iter().map(|message| message.id.number()).collect();
        let has_stopped = ids.len() < most && search.stopped_at().is_some();
        Ok((ids, has_stopped))
    }

    /// Processes a chunk in one transaction.
    async fn change(&self, numbers: &[i64]) -> Result<Vec<Outcome>, OperationError> {
        let mut transaction = self.service.begin_write().await?;
        let outcomes = self
            .plan(&mut transaction, numbers)
            .await
            .map_err(Error::database("checking parked messages"))?;
        let done = outcomes.iter().filter(|outcome| outcome.is_done());
        let done: Vec<i64> = done.map(|outcome| outcome.id.number()).collect();
        let note = match &self.mode {
            Mode::Apply(note) if !done.is_empty() => note.row(self.id),
            _ => {
                transaction.rollback().await?;
                return Ok(outcomes);
            }
        };
        let store = &*self.service.store;
        let found = store
            .change_parked(transaction.connection(), self.action, &done, note)
            .await
            .map_err(Error::database("changing parked messages"))?;
        if usize::try_from(found).ok() != Some(done.len()) {
            transaction.rollback().await?;
            return Err(OperationError::Changed(format!(
                "could {} only {found} of {} messages, so the chunk was rolled back; check for programs that write to the \
                 tables of parked messages, and try again",
                self.action.as_str(),
                done.len()
            )));
        }
        transaction.commit().await?;
        tracing::info!(
            target: "outbox_runtime::dead_letters::run",
            run = %note.run,
            operator = note.operator,
            action = self.action.as_str(),
            messages = done.len(),
            "an operator changed parked messages"
        );
        self.service.signal_now(Signal::Parked).await;
        Ok(outcomes)
    }

    /// Locks the messages and checks what can be done to each.
    async fn plan(
        &self,
        transaction: &mut WriteTransaction,
        numbers: &[i64],
    ) -> SqlResult<Vec<Outcome>> {
        let store = &*self.service.store;
        let connection = transaction.connection();
        let mut locked = store.lock_parked(connection, numbers).await?;
        if self.action == OperatorAction::Discard && locked.len() < numbers.len() {
            let others = Vec::from_iter(numbers.iter().copied().filter(|id| !locked.contains(id)));
            locked.extend(store.lock_running_jobs(connection, &others).await?);
        }
        let mut criteria = self.selection.filter.criteria.clone();
        let names = use_stored_name(&self.service, connection, &mut criteria).await?;
        let by_id = self.selection.ids.is_some();
        let request = |criteria| ParkedRequest {
            limit: i64::MAX,
            ids: numbers,
            criteria,
        };
        // The report has each message that was chosen by its id, whenever it has failed.
        let reported = Criteria {
            as_of: criteria.as_of.filter(|_| !by_id),
            ..criteria.clone()
        };
        let mut messages = store.list_parked(connection, &request(&reported)).await?;
        let mut failed_since = BTreeSet::<i64>::new();
        if by_id && self.action == OperatorAction::Requeue {
            failed_since.extend(numbers);
            for (seen, _) in store.parked_errors(connection, &request(&criteria)).await? {
                failed_since.remove(&seen);
            }
        }
        for message in &mut messages {
            names.show(&mut message.consumer);
        }
        let first: Vec<i64> = messages
            .iter()
            .filter(|message| message.state != ParkedState::Waiting && message.behind > 0)
            .map(|message| message.id.number())
            .collect();
        let mut behind: HashMap<i64, Vec<ParkedId>> = HashMap::new();
        for (number, later) in store.parked_behind(connection, &first, MAX_BEHIND).await? {
            behind.entry(number).or_default().push(ParkedId::new(later));
        }
        let mut messages: HashMap<i64, ParkedMessage> = messages
            .into_iter()
            .map(|message| (message.id.number(), message))
            .collect();
        let outcomes = numbers.iter().filter_map(|&number| {
            let id = ParkedId::new(number);
            match messages.remove(&number) {
                Some(message) => {
                    let is_unseen = failed_since.contains(&number);
                    let is_spared = !by_id && message.condition.state() == JobState::Running;
                    let refusal = (is_spared.then_some(Refusal::Running))
                        .or(find_refusal(
                            self.action,
                            &message,
                            locked.contains(&number),
                        ))
                        .or(is_unseen.then_some(Refusal::FailedSince));
                    let behind = behind.remove(&number).unwrap_or_default();
                    Some(Outcome {
                        id,
                        message: Some(Target::new(message, behind)),
                        refusal,
                    })
                }
                // It matched the filter before the locks, but no longer.
                None => by_id.then_some(Outcome {
                    id,
                    message: None,
                    refusal: Some(Refusal::NotFound),
                }),
            }
        });
        Ok(outcomes.collect())
    }
}
