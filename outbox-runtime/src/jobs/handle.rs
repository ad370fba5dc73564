use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize};

use crate::domain::Message;
use crate::inbox::{awaited, linked_handlers};
use crate::store::{AwaitedMessage, Backend, Error, JobEvent};
use crate::unit_of_work::{EventStatementBuilder, Outbox, Stage, UnitOfWork};

/// Identifies a job: one event for one consumer. The [module](crate::jobs) has an example.
///
/// Store it with `to_string` in a text column, or with serde, and read it with `parse`. Its text has about 240 characters,
/// and stays readable in later releases. Don't send it to a client, and don't accept one: it can contain an idempotency
/// key and a business key, and it allows cancelling the job.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JobHandle {
    #[serde(deserialize_with = "without_nul")]
    pub(crate) consumer: String,
    #[serde(deserialize_with = "without_nul")]
    pub(super) event: String,
    #[serde(flatten)]
    pub(super) message: AwaitedMessage,
    /// The correlation id.
    #[serde(deserialize_with = "without_nul")]
    process: String,
    /// The event's business key, because the outbox has no index on message ids. Empty in a handle of version 0.1.28.
    #[serde(
        default,
        deserialize_with = "without_nul",
        skip_serializing_if = "String::is_empty"
    )]
    event_key: String,
}

impl JobHandle {
    pub(super) fn to_event(&self) -> JobEvent<'_> {
        JobEvent {
            id: self.message.id,
            event_type: &self.event,
            key: &self.event_key,
            correlation_id: &self.process,
        }
    }
}

/// On PostgreSQL, a NUL in one damaged handle would fail the statement for all jobs.
fn without_nul<'de, D: Deserializer<'de>>(deserializer: D) -> Result<String, D::Error> {
    Ok(String::deserialize(deserializer)?.replace('\0', "\u{fffd}"))
}

/// Jobs.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Returns the handle of the job that this unit of work has just enqueued for a consumer of this service.
    ///
    /// Call it directly after `raise`, `raise_at` or the like, or after the `save` of an aggregate. If that has raised several
    /// events for the consumer, the job is the last one. For your own transaction, see [`Outbox::join`].
    ///
    /// An event without a business key gets one, by which [`Outbox::job_statuses`] finds it.
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the program links no handler of `consumer`, or no such event was just raised.
    pub fn job_for(&mut self, consumer: &str) -> Result<JobHandle, Error> {
        Ok(last_job(&self.outbox().clone(), Some(&mut self.stage), consumer)?.0)
    }
}

/// Jobs.
impl<DB: Backend> EventStatementBuilder<'_, DB> {
    /// Returns the handle of the job that was just added for a consumer, like [`UnitOfWork::job_for`].
    ///
    /// # Errors
    /// Those of [`UnitOfWork::job_for`]. If an event could not be added, [`build`](Self::build) returns the cause.
    pub fn job_for(&mut self, consumer: &str) -> Result<JobHandle, Error> {
        Ok(last_job(self.outbox, self.stage.as_mut().ok(), consumer)?.0)
    }
}

/// The job that was just staged, and its message.
pub(super) fn last_job<DB: Backend>(
    outbox: &Outbox<DB>,
    stage: Option<&mut Stage<DB>>,
    consumer: &str,
) -> Result<(JobHandle, Message), Error> {
    let handlers = linked_handlers(outbox, consumer)?;
    let job = stage.and_then(|stage| {
        let with_event = |event| Some((awaited(&handlers, &event)?, event));
        let (message, event) = stage.last_events().find_map(with_event)?;
        let handle = JobHandle {
            event_key: stage.key_for_job(message.id)?,
            message,
            consumer: consumer.to_owned(),
            event: event.metadata.event_type.clone(),
            process: event.metadata.correlation_id.clone(),
        };
        Some((handle, event))
    });
    job.ok_or_else(|| {
        Error::InvalidArgument(format!(
            "`job_for({consumer:?})` has found no event for this consumer; call it directly after raising one on this unit of \
             work; in your own transaction, use `Outbox::join` instead of `raise_in`"
        ))
    })
}

impl fmt::Display for JobHandle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&serde_json::to_string(self).map_err(|_| fmt::Error)?)
    }
}

impl FromStr for JobHandle {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        const INVALID: &str =
            "invalid job handle; store the whole result of `to_string` in a column of type `text`";
        serde_json::from_str(text).map_err(|_| Error::InvalidArgument(INVALID.to_owned()))
    }
}

/// Leaves out the key, which can be personal data.
impl fmt::Debug for JobHandle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "JobHandle({:?}, {})", self.consumer, self.message.id)
    }
}
