use std::pin::{Pin, pin};
use std::time::Duration;

use tokio::time::timeout;
use tracing::warn;

use super::Pipeline;
use crate::domain::Message;
use crate::error::error_text;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::store::Backend;
use crate::unit_of_work::CommitProgress;

/// Timeout for ending the server process of a cancelled handler.
const END_TIMEOUT: Duration = Duration::from_secs(10);

impl<DB: Backend> Pipeline<DB> {
    /// Runs a handler in its transaction, and cancels it at its timeout. `process` is the server process of the
    /// transaction.
    ///
    /// After its commit has begun, it is not cancelled: a commit that waits for a synchronous replica
    /// would then be visible, but not replicated.
    pub(super) async fn limit_time<T>(
        &self,
        attempt: Pin<Box<impl Future<Output = Result<T, Failure>>>>,
        handler: Handler<DB>,
        message: &Message,
        process: Option<i32>,
        progress: &CommitProgress,
    ) -> Result<T, Failure> {
        let (registration, message_id) = (handler.registration, message.metadata.message_id);
        let (function, consumer) = (registration.function, handler.name);
        let attempt = self.note_if_slow(registration.consumer, attempt);
        let attempt = self
            .running
            .observe(function, consumer, message_id, attempt);
        let Some(limit) = registration.timeout else {
            return attempt.await;
        };
        let mut attempt = pin!(attempt);
        if let Ok(result) = timeout(limit, attempt.as_mut()).await {
            return result;
        }
        if progress.is_committing() {
            return attempt.await;
        }
        warn!(
            handler = function,
            consumer,
            %message_id,
            timeout = ?limit,
            "a handler timed out"
        );
        // The attempt still owns the connection, so the process can't belong to another transaction.
        if let Some(process) = process {
            Box::pin(self.end_process(process)).await;
        }
        Err(Failure::timed_out(limit))
    }

    /// Ends a server process. Otherwise, a running statement would continue, and the retry would wait for its locks.
    async fn end_process(&self, process: i32) {
        let ending = DB::end_process(self.outbox.pool(), process);
        let reason = match timeout(END_TIMEOUT, ending).await {
            Ok(Ok(())) => return,
            Ok(Err(error)) => error_text::of_error(&error),
            Err(_) => format!("no response within {END_TIMEOUT:?}"),
        };
        warn!(
            reason,
            process,
            "can't end the database connection of a timed out handler; the retry waits for its statement"
        );
    }
}
