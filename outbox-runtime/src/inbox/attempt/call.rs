use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use tokio::time::timeout;
use tracing::warn;

use super::claim::Origin;
use super::loops::Loops;
use super::republished::check_republished;
use super::running_handlers::RunningHandlers;
use crate::domain::{CHAIN_HEADER, HandledMessage, MessageContext};
use crate::error::error_text;
use crate::fault::{self, Point};
use crate::handler::{BatchCall, BatchEntry, HandlerCall, HandlerError};
use crate::inbox::context::Context;
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::keys::KeyedMessage;
use crate::inbox::limits::Limits;
#[cfg(feature = "sequences")]
use crate::inbox::sequence;
use crate::service::{WriteTransaction, fault_point};
use crate::store::{Backend, Error};
use crate::unit_of_work::{CommitProgress, Notes, UnitOfWork, scoped};

/// Timeout for ending the server process of a cancelled handler.
const END_TIMEOUT: Duration = Duration::from_secs(10);

/// Why the messages of a batch handler are handled one by one.
const NEEDS_CAUSE: &str = "the handler has raised an event, which needs one message as its cause";

/// Calls the user's handlers, and limits their time.
pub(super) struct HandlerCaller<DB: Backend> {
    context: Arc<Context<DB>>,
    limits: Arc<Limits<DB>>,
    loops: Arc<Loops>,
    running: RunningHandlers,
}

/// An attempt that only lacks its commit.
pub(super) struct Called<DB: Backend> {
    pub(super) unit_of_work: UnitOfWork<'static, DB>,
    pub(super) notes: Notes,
    pub(super) effect: Effect,
}

impl<DB: Backend> HandlerCaller<DB> {
    pub(super) fn new(
        context: &Arc<Context<DB>>,
        limits: &Arc<Limits<DB>>,
        loops: &Arc<Loops>,
    ) -> Self {
        Self {
            context: Arc::clone(context),
            limits: Arc::clone(limits),
            loops: Arc::clone(loops),
            running: RunningHandlers::new(
                context.health.clone(),
                context.outbox.inner.metrics().clone(),
            ),
        }
    }

    /// Calls the handler in a transaction that has claimed the message, unless it is late, early or expired. The caller
    /// commits.
    pub(super) async fn call(
        &self,
        mut transaction: WriteTransaction,
        keyed: KeyedMessage<'_, DB>,
        origin: Origin<'_>,
    ) -> Result<Called<DB>, Failure> {
        let (handler, message) = (keyed.handler, keyed.message);
        fault_point(Point::BeforeHandle, Error::database("handling a message")).await?;
        check_republished(&self.context, &mut transaction, keyed).await?;
        // The events of all attempts have the same trace.
        let propagated = &self.context.outbox.inner.propagated;
        let mut cause = propagated.context_of(&message.metadata);
        if let Some(chain) = self.loops.extend(handler.name, &message.metadata) {
            cause.headers.insert(CHAIN_HEADER.to_owned(), chain);
        }
        let mut unit_of_work = self.context.outbox.begin_within(transaction, cause);
        unit_of_work.handled = Some(HandledMessage {
            consumer: handler.registration.consumer,
            id: message.metadata.message_id,
        });
        let (parked_in, answer) = match origin {
            Origin::Delivered { .. } => (None, None),
            Origin::Parked { lane, answer } => (Some(lane), answer),
        };
        #[cfg(feature = "sequences")]
        if let Some(effect) =
            sequence::check(&self.context, &mut unit_of_work, keyed, parked_in).await?
        {
            return Ok(Called {
                unit_of_work,
                notes: Notes::default(),
                effect,
            });
        }
        let call = HandlerCall {
            message,
            answer,
            parked_in,
            unit_of_work: &mut unit_of_work,
            states: &self.context.states,
        };
        let notes = run(keyed, (handler.entry.call)(call)).await?;
        // A saga parks the message after its step has failed.
        if let Some(forgotten) = notes.forgotten.filter(|_| !unit_of_work.has_parked()) {
            forgotten.warn();
        }
        Ok(Called {
            effect: Effect::of(&unit_of_work),
            unit_of_work,
            notes,
        })
    }

    /// Calls a batch handler once with all its messages, in a transaction that has claimed them. The caller commits.
    pub(super) async fn call_with_all(
        &self,
        mut transaction: WriteTransaction,
        entry: &BatchEntry<DB>,
        all: &[KeyedMessage<'_, DB>],
        first: KeyedMessage<'_, DB>,
    ) -> Result<UnitOfWork<'static, DB>, Failure> {
        fault_point(Point::BeforeHandle, Error::database("handling a message")).await?;
        for &keyed in all {
            check_republished(&self.context, &mut transaction, keyed).await?;
        }
        // The headers of one message, such as its tenant, must not apply to the others.
        let outbox = &self.context.outbox;
        let mut unit_of_work = outbox.begin_within(transaction, MessageContext::new());
        let call = BatchCall {
            messages: all.iter().map(|keyed| keyed.message).collect(),
            unit_of_work: &mut unit_of_work,
            states: &self.context.states,
        };
        let notes = run(first, (entry.call)(call)).await?;
        if unit_of_work.has_events() {
            unit_of_work.rollback().await?;
            return Err(Failure::refused(NEEDS_CAUSE));
        }
        if let Some(forgotten) = notes.forgotten {
            forgotten.warn();
        }
        Ok(unit_of_work)
    }

    /// Runs a handler in its transaction, and cancels it at its timeout. `process` is the server process of the
    /// transaction.
    ///
    /// After its commit has begun, it is not cancelled: a commit that waits for a synchronous replica
    /// would then be visible, but not replicated.
    pub(super) async fn limit_time<T>(
        &self,
        attempt: Pin<Box<impl Future<Output = Result<T, Failure>>>>,
        keyed: KeyedMessage<'_, DB>,
        process: Option<i32>,
        progress: &CommitProgress,
    ) -> Result<T, Failure> {
        let (registration, message_id) = (
            keyed.handler.registration,
            keyed.message.metadata.message_id,
        );
        let (function, consumer) = (registration.function, keyed.handler.name);
        let attempt = self.limits.note_if_slow(registration.consumer, attempt);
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
        let ending = self.context.outbox.inner.store.end_process(process);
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

/// Runs the user's function, and returns what its units of work have noted.
async fn run<DB: Backend, F: Future<Output = Result<(), HandlerError>>>(
    keyed: KeyedMessage<'_, DB>,
    handler: F,
) -> Result<Notes, Failure> {
    let message_id = keyed.message.metadata.message_id.as_uuid();
    let mut scope = pin!(scoped(fault::with_steps(message_id, handler)));
    let result = scope.as_mut().await;
    let notes = Notes::of(scope);
    result.map_err(|error| Failure::of_handler(&error).with_notes(&notes))?;
    Ok(notes)
}
