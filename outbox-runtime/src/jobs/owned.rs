use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::marker::PhantomData;
use std::time::Duration;

use uuid::Uuid;

use super::cancel::cancel_together;
use super::enqueue::Scope;
use super::search::{Found, Search, id_below, with_details};
use super::{CancelOutcome, JobHandle, JobId, JobInfo, JobState};
use crate::domain::{EventSet, MessageContext};
use crate::handler::DeclaredJob;
use crate::service::store_write;
use crate::store::{Backend, Error, Signal};
use crate::unit_of_work::Outbox;

const MAX_PAGE: usize = 1_000;
/// The number of jobs that are cancelled in one transaction. A worker that reaches one of them waits for it.
const CANCELLED_TOGETHER: usize = 100;

/// The jobs of the function `J` that belong to one owner. The [module](crate::jobs) has an example.
///
/// It works in any process of the service that links `J`. No method shows or changes a job of another owner or tenant.
pub struct Jobs<'a, J, DB: Backend> {
    pub(crate) outbox: &'a Outbox<DB>,
    context: MessageContext,
    scope: Scope,
    job: PhantomData<fn() -> J>,
}

/// Jobs.
impl<DB: Backend> Outbox<DB> {
    /// The jobs of the function `J` that were enqueued for `owner`, and for the tenant of the context.
    ///
    /// # Errors
    /// [`Error::Context`] if the context is invalid or lacks its tenant. [`Error::InvalidArgument`] if the program links no
    /// handler of `J`, or its key is not `"{message_id}"`.
    pub fn jobs<J: DeclaredJob>(
        &self,
        context: MessageContext,
        owner: impl Display,
    ) -> Result<Jobs<'_, J, DB>, Error> {
        let context = self.complete(context)?;
        Ok(Jobs {
            outbox: self,
            scope: Scope::new(J::REGISTRATION, self.inner.tenants, &context, &owner)?,
            context,
            job: PhantomData,
        })
    }
}

impl<J: DeclaredJob<Event: EventSet>, DB: Backend> Jobs<'_, J, DB> {
    /// Enqueues a job in a transaction of its own. [`Outbox::enqueue_in`] uses yours.
    ///
    /// # Errors
    /// Those of [`UnitOfWork::enqueue`](crate::UnitOfWork::enqueue) and [`commit`](crate::UnitOfWork::commit).
    ///
    /// # Cancel safety
    /// A cancelled call may have enqueued the job.
    pub async fn enqueue(&self, event: J::Event) -> Result<JobId<J>, Error> {
        let mut unit = self.outbox.begin(self.context.clone()).await?;
        let id = unit.enqueue_for(&self.scope, event, Duration::ZERO).await?;
        unit.commit().await.map(|()| id.into())
    }

    /// Returns `None` if the owner has no such job, or retention has removed it.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn get(&self, id: JobId<J>) -> Result<Option<JobInfo<J>>, Error> {
        let found = Vec::from_iter(self.find(id).await?);
        Ok(with_details(&self.outbox.inner, found)
            .await?
            .pop()
            .map(JobInfo::new))
    }

    /// Returns up to `limit` jobs in one of the `states`, newest first. Without states, it returns all jobs. For the next
    /// page, pass the last id as `before`.
    ///
    /// Finished jobs and those of other owners don't slow a list of [active](JobState::ACTIVE) ones. But a search for
    /// `Running` reads each waiting job of the owner that is newer.
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] unless `limit` is between 1 and 1,000. [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn list(
        &self,
        states: &[JobState],
        before: Option<JobId<J>>,
        limit: usize,
    ) -> Result<Vec<JobInfo<J>>, Error> {
        if !(1..=MAX_PAGE).contains(&limit) {
            let problem =
                format!("the `limit` of a list of jobs must be between 1 and 1,000, got {limit}");
            return Err(Error::InvalidArgument(problem));
        }
        let highest = before.map_or(Some(Uuid::max()), |id| id_below(id.as_uuid()));
        let found = self.search(states, highest).next(limit).await?;
        let found = with_details(&self.outbox.inner, found).await?;
        Ok(found.into_iter().map(JobInfo::new).collect())
    }

    /// The number of jobs in each state that has one. It reads all jobs of the owner.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancel safe: it only reads.
    pub async fn count(&self) -> Result<BTreeMap<JobState, u64>, Error> {
        self.search(&[], Some(Uuid::max())).count().await
    }

    /// Cancels a job in a transaction of its own. Returns `None` if the owner has no such job.
    ///
    /// # Errors
    /// Those of [`UnitOfWork::cancel_job`](crate::UnitOfWork::cancel_job).
    ///
    /// # Cancel safety
    /// A cancelled call may have cancelled the job.
    pub async fn cancel(&self, id: JobId<J>) -> Result<Option<CancelOutcome>, Error> {
        match self.find(id).await? {
            Some(job) => self.cancel_alone(&job.handle).await.map(Some),
            None => Ok(None),
        }
    }

    /// Cancels the owner's [active](JobState::ACTIVE) jobs, newest first. Returns the number of those for which it was not
    /// too late.
    ///
    /// # Errors
    /// Those of [`cancel`](Self::cancel). The jobs up to the error stay cancelled, so call it again.
    ///
    /// # Cancel safety
    /// A cancelled call may have cancelled some jobs.
    pub async fn cancel_all(&self) -> Result<u64, Error> {
        let mut search = self.search(JobState::ACTIVE, Some(Uuid::max()));
        let mut count = 0;
        loop {
            let jobs = search.next(CANCELLED_TOGETHER).await?;
            if jobs.is_empty() {
                return Ok(count);
            }
            let is_cancelled = cancel_together(&self.outbox.inner, &jobs).await?;
            for job in jobs {
                count += u64::from(
                    is_cancelled || self.cancel_alone(&job.handle).await? != CancelOutcome::TooLate,
                );
            }
        }
    }

    /// Ends the delay or the backoff of a job, and makes it the next one of its queue key. The limits of its queue still
    /// apply, and so does the order of its aggregate or its `unique` key.
    ///
    /// Returns `false` if the owner has no such job, or it runs or has ended.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// A cancelled call may have changed the job.
    pub async fn run_now(&self, id: JobId<J>) -> Result<bool, Error> {
        let waits =
            |job: &Found| JobState::ACTIVE.contains(&job.state) && job.state != JobState::Running;
        let Some(job) = self.find(id).await?.filter(waits) else {
            return Ok(false);
        };
        let service = &self.outbox.inner;
        let event = job.handle.to_event();
        store_write!(
            service,
            "making a job due",
            hurry_job(&job.stored.consumer, event)
        )?;
        service.signal(Signal::Scheduled);
        service.signal(Signal::Parked);
        Ok(true)
    }

    fn search<'s>(&'s self, states: &'s [JobState], highest: Option<Uuid>) -> Search<'s> {
        Search::new(&self.outbox.inner, &self.scope, states, highest)
    }

    async fn find(&self, id: JobId<J>) -> Result<Option<Found>, Error> {
        let id = id.as_uuid();
        let mut found = self.search(&[], Some(id)).next(1).await?;
        Ok(found.pop().filter(|job| job.handle.message.id == id))
    }

    async fn cancel_alone(&self, job: &JobHandle) -> Result<CancelOutcome, Error> {
        let mut unit = self.outbox.begin(self.context.clone()).await?;
        let outcome = unit.cancel_job(job).await?;
        unit.commit().await.map(|()| outcome)
    }
}

/// Leaves out the owner, which can be personal data.
impl<J, DB: Backend> fmt::Debug for Jobs<'_, J, DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Jobs({:?})", self.scope.owner.job)
    }
}
