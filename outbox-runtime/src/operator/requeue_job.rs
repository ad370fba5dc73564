//! Lets the owner of a job requeue its dead letter, with the checks and the audit of an operator's requeue.

use super::dead_letters::ParkedFilter;
use super::error::OperationError;
use super::note::Note;
use crate::domain::{EventSet, MessageId};
use crate::jobs::{DeclaredJob, JobId, Jobs};
use crate::store::Backend;

impl<J: DeclaredJob<Event: EventSet>, DB: Backend> Jobs<'_, J, DB> {
    /// Runs a failed job again, with its id, its progress and new attempts. The audit names the service as the operator.
    ///
    /// Returns `false` unless the owner has such a job, and it is a dead letter. After its `final_failure`, a job has ended
    /// for good.
    ///
    /// # Errors
    /// [`OperationError::Store`] if the database fails.
    ///
    /// # Cancel safety
    /// A cancelled call may have requeued the job.
    pub async fn requeue(&self, id: JobId<J>) -> Result<bool, OperationError> {
        let message_id = MessageId::from_uuid(id.as_uuid());
        let Some(consumer) = self.get(id).await?.map(|job| job.handle.consumer) else {
            return Ok(false);
        };
        let filter = ParkedFilter::new()
            .consumer(consumer)
            .message_id(message_id);
        let note = Note::new(self.outbox.service(), "its owner has requeued the job")?;
        let requeue = self.outbox.dead_letters().requeue(filter, note);
        Ok(requeue.finish().await?.done > 0)
    }
}
