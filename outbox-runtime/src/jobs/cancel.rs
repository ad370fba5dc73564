//! Cancels a job by writing the rows that a worker would write for it.
//!
//! | row | why |
//! |---|---|
//! | its key in the inbox | The message is a duplicate whenever it arrives. A running handler holds this key, so only one of the two commits. |
//! | its call, as settled | A claim only reads the key, and could miss an uncommitted one. But it must lock the call. A running request stops at its next renewal. |
//! | its cancellation | It tells the key from that of a handled message, and keeps retention from removing it. It stops a later release with another key. A worker locks it before it stores a failure, so no dead letter is left. |
//!
//! That is only right if the key belongs to this message alone, and if each worker builds the same one. `docs/decisions/jobs.md`
//! has the alternatives.

use std::time::Duration;

use serde::Serialize;

use super::search::Found;
use super::status::{StoredJob, read_jobs};
use super::{JobHandle, JobState};
use crate::handler::{CallRegistration, HandlerRegistration};
use crate::service::Service;
use crate::store::{Backend, CallState, Cause, Error, JobKey, Session, SqlResult, Store, classify};
use crate::unit_of_work::UnitOfWork;

const CANCELLING: &str = "cancelling a job";
/// How long retention keeps the key after the job was due. Nothing shows whether its event still waits at a broker.
const KEEP_FOR: Duration = Duration::from_hours(366 * 24);

/// The result of [`UnitOfWork::cancel_job`]. serde uses its name in snake case, such as `too_late`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[must_use = "the job can have its effect unless it is `Cancelled`"]
#[non_exhaustive]
pub enum CancelOutcome {
    /// The job has had no effect, and will have none.
    Cancelled,
    /// Its call with `on_unknown = repeat` has begun, in this attempt or an earlier one, and may have had effects.
    /// A running request is dropped within 30 s. The call is not tried again, and its handler does not run.
    Stopping,
    /// Nothing was changed: its handler runs, it has ended, its call is answered, or a call without `repeat` may have
    /// happened.
    TooLate,
}

/// Jobs.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Cancels a job for its consumer. Other consumers still get the event. The [module](crate::jobs) has an example.
    ///
    /// The cancellation takes effect when the transaction commits: that of this unit of work, or your own if it has joined one.
    /// Commit soon, because a worker that reaches the job waits until then. Cancelling again gives the same answer.
    ///
    /// If the job's handler is running, the answer takes up to a second. On SQLite, it waits until that handler has ended.
    ///
    /// # Errors
    /// [`Error::CancelRefused`], after which the unit of work can continue:
    ///
    /// - The handler's key is not `"{message_id}"`, it has a `sequence`, or another consumer needs its call.
    /// - This program does not link the handler, or a running instance has another key or call.
    /// - This outbox has registered consumers, and that of the job is not among them, or was moved to another service.
    /// - The job's state is [`Unknown`](JobState::Unknown).
    ///
    /// Also the errors of [`savepoint`](Self::savepoint).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`]. On MySQL, a cancelled call can leave the connection's `innodb_lock_wait_timeout` at 1 s.
    pub async fn cancel_job(&mut self, job: &JobHandle) -> Result<CancelOutcome, Error> {
        let service = self.outbox().inner.clone();
        let failed = || Error::database(CANCELLING);
        let (store, call): (&Store, _) = (&service.store, check_handlers(job)?);
        let checked = check_stored(store, self.begin_step().await?, job, call).await;
        if !matches!(checked, Err(Error::Database { .. })) {
            self.finish_step(None);
        }
        let stored = checked?;
        if stored.has_ended() {
            return Ok(outcome(stored.row.has_begun));
        }
        let savepoint = self.savepoint().await?;
        let connection = self.begin_step().await?;
        let limited = store.limit_cancel_waits(connection, true);
        limited.await.map_err(failed())?;
        let written = write(store, connection, job, call, &stored).await;
        // MySQL needs it after each result. On PostgreSQL it can fail, and then the rollback restores the limit.
        let restored = store.limit_cancel_waits(connection, false).await;
        let written = match written {
            Ok(Some(_)) => restored.and(written),
            written => written,
        };
        let ended = match written {
            Ok(Some(_)) => {
                self.finish_step(Some("a cancelled job"));
                self.release(savepoint).await
            }
            _ => self.rollback_to(savepoint).await,
        };
        // After a deadlock, MySQL has no savepoint, and the deadlock is the error to report.
        let has_begun = written.map_err(failed());
        has_begun.and_then(|has_begun| ended.map(|()| outcome(has_begun)))
    }
}

/// Cancels active jobs of one function in one transaction. Returns `false` if it has cancelled none, because one of them
/// needs [`UnitOfWork::cancel_job`].
pub(super) async fn cancel_together(service: &Service, jobs: &[Found]) -> Result<bool, Error> {
    let store: &Store = &service.store;
    let mut transaction = service.begin_with_lock_timeout().await?;
    let connection = transaction.connection();
    let mut checked = None;
    for Found { handle, stored, .. } in jobs {
        let call = check_handlers(handle)?;
        if checked.replace(&handle.consumer) != Some(&handle.consumer) {
            check_instances(store, connection, handle, call, stored).await?;
        }
        if !matches!(
            write(store, connection, handle, call, stored).await,
            Ok(Some(_))
        ) {
            return transaction.rollback().await.map(|()| false);
        }
    }
    transaction.commit().await.map(|()| true)
}

impl StoredJob {
    const fn has_ended(&self) -> bool {
        self.row.has_begun.is_some() || self.row.has_key || self.row.is_discarded
    }

    fn key<'a>(&'a self, job: &'a JobHandle) -> JobKey<'a> {
        JobKey {
            consumer: &self.consumer,
            event_type: &job.event,
            id: job.message.id,
        }
    }
}

/// Reads the job, and checks that each running instance would respect its cancellation.
async fn check_stored(
    store: &Store,
    connection: &mut dyn Session,
    job: &JobHandle,
    call: Option<&CallRegistration>,
) -> Result<StoredJob, Error> {
    let stored = match read_jobs(store, connection, &[job]).await?.pop() {
        Some(stored) if stored.row.is_absent && stored.row.has_begun.is_none() => {
            return Err(refused(job, ABSENT));
        }
        Some(stored) if stored.has_ended() => return Ok(stored),
        Some(stored) if stored.condition.state() != JobState::Unknown => stored,
        _ => return Err(refused(job, UNKNOWN)),
    };
    check_instances(store, connection, job, call, &stored)
        .await
        .map(|()| stored)
}

async fn check_instances(
    store: &Store,
    connection: &mut dyn Session,
    job: &JobHandle,
    call: Option<&CallRegistration>,
    stored: &StoredJob,
) -> Result<(), Error> {
    let call = call.map_or("", |call| call.name);
    let other = store.differing_instance(connection, stored.key(job), call);
    match other.await.map_err(Error::database(CANCELLING))? {
        Some(process) => Err(refused(job, &format!("the instance {process:?} {DIFFERS}"))),
        None => Ok(()),
    }
}

const ABSENT: &str = "this service does not have that consumer, so another one might still run the job; if the consumer is \
                      new here, start it or call `announce_handlers` first";
const UNKNOWN: &str = "its state is unknown, because retention has removed it, or its event was replaced or never committed";
const DIFFERS: &str = "might still run it; if it has another key or call, try again after the deployment; if it has \
                       started before the tables were migrated, restart it";

/// Writes the rows, and returns whether the job has begun. `None` means that it is too late, and the caller rolls back.
async fn write(
    store: &Store,
    connection: &mut dyn Session,
    job: &JobHandle,
    call: Option<&CallRegistration>,
    stored: &StoredJob,
) -> SqlResult<Option<bool>> {
    let key = stored.key(job);
    let earlier = store.begin_cancellation(
        connection,
        key,
        stored.row.due_in.unwrap_or_default() + KEEP_FOR,
    );
    if let Some(has_begun) = earlier.await? {
        return Ok(Some(has_begun));
    }
    let mut call_id = stored.row.call_id;
    let mut wakes = true;
    let mut has_begun = false;
    if let (None, Some(call)) = (call_id, call) {
        call_id = Some(store.add_cancelled_call(connection, key, call.name).await?);
    }
    if let Some(id) = call_id {
        let mut row = match store.lock_call(connection, id).await {
            // Its final failure or a discard has just deleted it.
            Err(sqlx::Error::RowNotFound) => return Ok(None),
            row => row?,
        };
        let is_repeatable = call.is_some_and(|call| call.is_repeatable() && call.name == row.name);
        has_begun = match row.state {
            // A long job can fail with `not_sent` after a part of its work.
            CallState::NotSent => is_repeatable && row.attempts > 0,
            CallState::Running | CallState::Unknown if is_repeatable => true,
            _ => return Ok(None),
        };
        // The next event of its aggregate waits until the worker has stopped the request, or its claim has ended.
        wakes = row.state != CallState::Running;
        // A running request keeps its lease, and so its place in a queue.
        row.state = CallState::Settled;
        store.update_call(connection, &row, Some("null")).await?;
    }
    let finished = store.finish_cancellation(connection, key, has_begun, wakes);
    let may_run = call_id.is_none()
        && !matches!(
            stored.condition.state(),
            JobState::Scheduled | JobState::Failed
        );
    match finished.await {
        // A running handler holds the key, and the lane if it is a retry.
        Err(error) if may_run && classify(&error).cause == Cause::LockTimeout => Ok(None),
        finished => Ok(finished?.then_some(has_begun)),
    }
}

const fn outcome(has_begun: Option<bool>) -> CancelOutcome {
    match has_begun {
        Some(false) => CancelOutcome::Cancelled,
        Some(true) => CancelOutcome::Stopping,
        None => CancelOutcome::TooLate,
    }
}

/// Checks the job's handlers in this program, and returns their call.
fn check_handlers(job: &JobHandle) -> Result<Option<&'static CallRegistration>, Error> {
    let is_own = |one: &&HandlerRegistration| {
        one.consumer == job.consumer || one.renamed_from.contains(&&*job.consumer)
    };
    let of_event = HandlerRegistration::all().filter(|one| one.event_type == job.event);
    let (own, others): (Vec<_>, Vec<_>) = of_event.partition(is_own);
    let name = |one: &&HandlerRegistration| one.after.map(|call| call.name);
    let reason = match own.first() {
        None => "this program has no handler for it; link the crate of its handler",
        Some(_) if !own.iter().all(|one| one.can_cancel()) => {
            "that could also stop later jobs; give its handler the key \"{message_id}\", and no `sequence`"
        }
        Some(first) if own.iter().any(|one| name(one) != name(first)) => {
            "its handlers for different versions of the event have different calls; give them the same one"
        }
        Some(first)
            if first.after.is_some() && others.iter().any(|one| name(one) == name(first)) =>
        {
            "another consumer needs its external call; give each consumer its own call"
        }
        Some(first) => return Ok(first.after),
    };
    Err(refused(job, reason))
}

fn refused(job: &JobHandle, reason: &str) -> Error {
    let consumer = &job.consumer;
    let id = job.message.id;
    Error::CancelRefused(format!("{id} of the consumer {consumer:?}: {reason}"))
}
