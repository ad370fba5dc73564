use std::fmt;

use serde::Serialize;
use serde::de::DeserializeOwned;
use time::OffsetDateTime;

use super::search::Found;
use super::{JobHandle, JobId, JobState, JobStatus};
use crate::domain::{EventSet, Message, MessageId, Metadata};
use crate::handler::DeclaredJob;
use crate::store::OwnedDetails;

/// A job of the function `J`, as its owner sees it. The [module](crate::jobs) has an example.
///
/// serde writes the fields that suit a client: all but `event`, `status` and `handle`.
#[derive(Serialize)]
#[serde(bound = "J::Output: Serialize")]
#[non_exhaustive]
pub struct JobInfo<J: DeclaredJob> {
    /// Its id.
    pub id: JobId<J>,
    /// Where it is.
    pub state: JobState,
    /// The number of its failed attempts. It is 0 again once the job is done.
    pub attempts: u32,
    /// When it was enqueued.
    #[serde(with = "time::serde::rfc3339")]
    pub enqueued_at: OffsetDateTime,
    /// What it has last reported with [`set_progress`](crate::Call::set_progress), until it is done.
    pub progress: Option<serde_json::Value>,
    /// What it has returned, once it is done. A unique job that another run has finished has none. It is also `None` if the
    /// type has changed so that the stored value does not fit.
    pub result: Option<J::Output>,
    /// Its event; `None` if this release can't decode it.
    #[serde(skip)]
    pub event: Option<J::Event>,
    /// The reason of its state and its last error. They are written for operators, and can name your servers.
    #[serde(skip)]
    pub status: JobStatus,
    /// For [`UnitOfWork::cancel_job`](crate::UnitOfWork::cancel_job).
    #[serde(skip)]
    pub handle: JobHandle,
}

impl<J: DeclaredJob<Event: EventSet>> JobInfo<J> {
    pub(super) fn new((job, details): (Found, OwnedDetails)) -> Self {
        let is_done = job.state == JobState::Done;
        let status = job.stored.into_status();
        let answer = details.answer.filter(|_| is_done);
        let progress = details.progress.filter(|_| !is_done);
        let message = Message {
            metadata: Metadata {
                event_type: job.handle.event.clone(),
                schema_version: u32::try_from(details.schema_version).unwrap_or_default(),
                ..Metadata::bare(MessageId::from_uuid(details.id))
            },
            payload: details.payload,
        };
        Self {
            id: details.id.into(),
            state: job.state,
            attempts: status.attempts,
            enqueued_at: details.enqueued_at,
            progress: progress.and_then(|json| serde_json::from_str(&json).ok()),
            result: answer.and_then(|json| Some(J::CODEC.decode(Some(&json)).ok()?.0)),
            event: J::Event::__open(&message).ok(),
            status,
            handle: job.handle,
        }
    }

    /// Deserializes the progress. Returns `None` if it is missing, or does not fit the type `T`.
    pub fn progress<T: DeserializeOwned>(&self) -> Option<T> {
        T::deserialize(self.progress.as_ref()?).ok()
    }
}

/// Leaves out the event, the progress and the result, which can be personal data.
impl<J: DeclaredJob> fmt::Debug for JobInfo<J> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "JobInfo({}, {})", self.id, self.state)
    }
}
