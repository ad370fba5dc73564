//! Reads the states of jobs for their service. `store/parking/condition.rs` has the rules.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::JobHandle;
use crate::handler::HandlerRegistration;
use crate::inbox::resolve_names;
use crate::store::{Backend, Error, JobCondition, JobRow, ParkReason, Session, Store};
use crate::unit_of_work::Outbox;

pub(super) const READING: &str = "reading the states of jobs";
/// MySQL limits the size of a statement, and the number of its placeholders to 65,535.
pub(super) const JOBS_PER_READ: usize = 10_000;

/// Where a job is. `Display` and serde use its name in lower case.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum JobState {
    /// It is not due yet.
    Scheduled,
    /// It waits for a worker, or behind an earlier event. A handler also has this state for its first seconds.
    Waiting,
    /// Its external call or its handler runs.
    Running,
    /// An attempt has failed, and it waits for the next one.
    Retrying,
    /// Its handler has committed, or has skipped it as a duplicate, as outdated or as expired.
    Done,
    /// It has had its final failure, is a dead letter, or was discarded after a failure. An operator can requeue a dead letter.
    Failed,
    /// It was cancelled, or an operator has discarded it before any failure.
    Cancelled,
    /// Retention has removed what was known, which takes 30 days by default. A job also has this state if its scheduled
    /// event was replaced or removed, if its transaction is not committed, or if its consumer is not one of this service.
    Unknown,
}

impl JobState {
    /// The states of a job that has not ended.
    pub const ACTIVE: &[Self] = &[
        Self::Scheduled,
        Self::Waiting,
        Self::Running,
        Self::Retrying,
    ];
}

impl fmt::Display for JobState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

impl JobCondition {
    /// The state without its reason.
    pub const fn state(self) -> JobState {
        use JobCondition::*;
        match self {
            Scheduled => JobState::Scheduled,
            Sent | TriedNext | WaitsForSlot | WaitsForRate | WaitsBehind | Blocked | Paused
            | NoHandler | NoWorker | Postponed | Interrupted => JobState::Waiting,
            Running | Unconfirmed => JobState::Running,
            Retrying => JobState::Retrying,
            Handled | Duplicate => JobState::Done,
            Dead | FailedForGood | Discarded => JobState::Failed,
            Stopped | Cancelled => JobState::Cancelled,
            Unknown => JobState::Unknown,
        }
    }
}

/// The result of [`Outbox::job_statuses`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct JobStatus {
    /// Where the job is.
    pub state: JobState,
    /// The state with its reason, as operators see it.
    pub condition: JobCondition,
    /// The number of its failed attempts. It is 0 again once the job is done.
    pub attempts: u32,
    /// The error of the last failed attempt, as operators see it: without passwords and the texts of the payload.
    pub last_error: Option<String>,
    /// Why it was parked, while it waits in the database. The reason may have ended since, as a pause does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub park_reason: Option<ParkReason>,
}

/// All that is stored about a job.
pub(super) struct StoredJob {
    /// The stored name.
    pub(super) consumer: String,
    pub(super) condition: JobCondition,
    pub(super) row: JobRow,
}

/// Jobs.
impl<DB: Backend> Outbox<DB> {
    /// Returns the status of each job, in the same order. The [module](crate::jobs) has an example.
    ///
    /// It works in any process of the service, and needs a few statements for each 10,000 jobs.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn job_statuses<'a>(
        &self,
        jobs: impl IntoIterator<Item = &'a JobHandle>,
    ) -> Result<Vec<JobStatus>, Error> {
        let jobs = Vec::from_iter(jobs);
        let mut stored = Vec::new();
        for jobs in jobs.chunks(JOBS_PER_READ) {
            let mut connection = self.inner.connection().await?;
            let read = read_jobs(&self.inner.store, &mut *connection, jobs);
            stored.extend(self.inner.unless_lost(READING, read).await?);
        }
        Ok(stored.into_iter().map(StoredJob::into_status).collect())
    }
}

impl StoredJob {
    pub(super) fn into_status(self) -> JobStatus {
        JobStatus {
            state: self.condition.state(),
            condition: self.condition,
            attempts: u32::try_from(self.row.attempts).unwrap_or(u32::MAX),
            last_error: self.row.last_error,
            park_reason: self.row.park_reason,
        }
    }
}

pub(super) async fn read_jobs(
    store: &Store,
    connection: &mut dyn Session,
    jobs: &[&JobHandle],
) -> Result<Vec<StoredJob>, Error> {
    let failed = || Error::database(READING);
    // The list lacks a consumer's new name until a worker has started with it.
    let list = store.consumer_list(connection).await.map_err(failed())?;
    let is_asked = |one: &&HandlerRegistration| jobs.iter().any(|job| job.consumer == one.consumer);
    let names = resolve_names(HandlerRegistration::all().filter(is_asked), &list)?;
    let keys = (jobs.iter()).map(|job| (names.stored(&job.consumer), &job.message));
    let keys = Vec::from_iter(keys);
    let rows = store
        .job_rows(connection, &list, &keys)
        .await
        .map_err(failed())?;
    let unseen = jobs
        .iter()
        .zip(&rows)
        .filter(|one| JobCondition::of(one.1) == JobCondition::Unknown);
    let unseen = unseen.map(|(job, _)| job.to_event()).collect();
    let events = store.waiting_events(connection, unseen).await;
    let events = events.map_err(failed())?;
    let jobs = keys
        .into_iter()
        .zip(rows)
        .map(|((name, message), mut row)| {
            row.due_in = events
                .get(&message.id)
                .map(|due_in| due_in.unwrap_or_default());
            StoredJob {
                consumer: name.to_owned(),
                condition: JobCondition::of(&row),
                row,
            }
        });
    Ok(jobs.collect())
}
