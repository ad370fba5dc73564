//! Calls the user's handlers, and limits their time.
//!
//! Dropping a handler at its timeout is not enough. Its running statement would continue in the server, and keep the locks that
//! the retry needs. So the server process is ended too.

use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::timeout;
use tracing::{Level, Span};

use super::loops::Loops;
use super::reserve::{Item, Row};
use super::running_handlers::RunningHandlers;
use crate::domain::{CHAIN_HEADER, Message, MessageContext, MessageId};
use crate::error::error_text;
use crate::fault::{self, Point};
use crate::handler::HandlerError;
use crate::inbox::context::{Context, with_tenant};
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
#[cfg(feature = "sequences")]
use crate::inbox::sequence;
use crate::inbox::typed::{Arguments, Function, TypedWork};
use crate::service::{LongRun, WriteTransaction, fault_point};
use crate::store::{Error, FailureCode};
use crate::unit_of_work::{
    CommitProgress, GroupCall, Notes, PendingCommits, WrittenChanges, in_handler, scoped,
};

/// Timeout for ending the server process of a cancelled handler.
const END_TIMEOUT: Duration = Duration::from_secs(10);

/// Why the messages of a batch handler are handled one by one.
const NEEDS_CAUSE: &str = "the handler has raised an event, which needs one message as its cause";

pub(crate) struct HandlerCaller {
    context: Arc<Context>,
    pub(crate) loops: Loops,
    running: RunningHandlers,
    pending: Option<Arc<PendingCommits>>,
}

/// A call whose changes are not written yet.
pub(super) struct Called {
    pub(super) work: Box<dyn TypedWork>,
    pub(super) notes: Notes,
    pub(super) effect: Effect,
    /// For each message of a group, whether it has left, and must be called alone.
    pub(super) have_left: Vec<bool>,
}

impl HandlerCaller {
    pub(super) fn new(context: &Arc<Context>, pending: Option<Arc<PendingCommits>>) -> Self {
        let (health, metrics) = (&context.health, context.service.metrics());
        Self {
            context: Arc::clone(context),
            pending,
            loops: Loops::new(
                context.options.loop_threshold,
                health.clone(),
                metrics.clone(),
            ),
            running: RunningHandlers::new(health.clone(), metrics.clone()),
        }
    }

    /// Calls a handler in the transaction that has reserved the keys, unless a message is late, early or expired.
    /// `spans` are those of the messages of a group.
    #[cfg_attr(not(feature = "sequences"), allow(unused_variables, unused_mut))]
    pub(super) async fn call(
        &self,
        mut transaction: WriteTransaction,
        first: &Row<'_>,
        more: &[&Row<'_>],
        spans: Vec<Span>,
        written: &mut WrittenChanges,
    ) -> Result<Called, Failure> {
        let (context, item) = (&*self.context, first.item);
        fault_point(Point::BeforeHandle, Error::database("handling a message")).await?;
        let mut messages = Vec::from_iter([first].iter().chain(more).map(|row| row.message()));
        let cause = match *messages {
            [message] => self.cause(item, message),
            // The headers of one message must not apply to the others. Only the tenant is the same.
            _ => with_tenant(item.handler, item.message, MessageContext::new()),
        };
        #[cfg(feature = "sequences")]
        {
            let (connection, lane) = (transaction.connection(), item.parked.unzip().0);
            if let Some(effect) =
                sequence::check(context, connection, written, first.keyed(), lane).await?
            {
                return Ok(Called {
                    have_left: Vec::new(),
                    work: context.typed.begin_work(transaction, cause),
                    notes: Notes::default(),
                    effect,
                });
            }
        }
        // A saga also needs the stored time, so it converts that itself.
        let is_shown = || item.handler.registration.saga_key().is_none();
        let shown = messages
            .iter()
            .map_while(|message| context.service.test_time.shown(message));
        let shown = Vec::from_iter(shown.filter(|_| is_shown()));
        if shown.len() == messages.len() {
            messages = shown.iter().collect();
        }
        let mut work = context.typed.begin_work(transaction, cause);
        if !spans.is_empty() {
            let connection = work.connection_address();
            let rows = [first].into_iter().chain(more.iter().copied());
            let calls =
                Vec::from_iter(rows.zip(messages).zip(spans).map(|((row, message), span)| {
                    GroupCall {
                        message,
                        cause: self.cause(row.item, message),
                        span,
                    }
                }));
            let function = Function(item.handler.registration, &context.states);
            let group = in_handler(connection, work.call_group(function, calls));
            #[cfg(feature = "testing")]
            let group = context.service.fault_plan.apply(
                item.handler.code(None),
                item.message.metadata.message_id.as_uuid(),
                group,
            );
            return Ok(Called {
                have_left: group.await?,
                work,
                notes: Notes::default(),
                effect: Effect::Committed,
            });
        }
        self.call_with(work, item, messages).await
    }

    /// Calls a handler with one message or a slice.
    pub(super) async fn call_with(
        &self,
        mut work: Box<dyn TypedWork>,
        item: &Item<'_>,
        messages: Vec<&Message>,
    ) -> Result<Called, Failure> {
        let (context, metadata, is_slice) =
            (&*self.context, &item.message.metadata, messages.len() > 1);
        let connection = work.connection_address();
        let handler = work.call(Arguments {
            handler: item.handler.registration,
            messages,
            parked_in: item.parked.map(|(lane, _)| lane),
            answer: item.answer,
            states: &context.states,
            pending: self.pending.clone(),
        });
        let attempt = in_handler(connection, run(metadata.message_id, handler));
        #[cfg(feature = "testing")]
        let attempt = context.service.fault_plan.apply(
            item.handler.code(None),
            metadata.message_id.as_uuid(),
            attempt,
        );
        let result = attempt.await;
        let notes = match result {
            // If the own connection still works, the error comes from a dependency, such as another database.
            Err(mut failure) if failure.cause == FailureCode::Handler && failure.is_of_database => {
                if work.roll_back().await.is_err() {
                    failure.cause = FailureCode::Runtime;
                }
                return Err(failure);
            }
            result => result?,
        };
        if is_slice && work.has_events() {
            work.roll_back().await?;
            return Err(Failure::refused(NEEDS_CAUSE));
        }
        // A saga parks the message after its step has failed.
        let effect = if work.has_parked() {
            Effect::Parked
        } else {
            Effect::Committed
        };
        Ok(Called {
            have_left: Vec::new(),
            work,
            notes,
            effect,
        })
    }

    /// The context of the events that a message causes. Those of all attempts have the same trace.
    pub(super) fn cause(&self, item: &Item<'_>, message: &Message) -> MessageContext {
        let metadata = &message.metadata;
        let mut cause = self.context.cause(item.handler, message);
        if let Some(chain) = self.loops.extend(item.handler.name, metadata) {
            cause.headers.insert(CHAIN_HEADER.to_owned(), chain);
        }
        cause
    }

    /// Runs the call for a number of messages, and cancels it at its timeout. `process` is that of its transaction.
    ///
    /// After its commit has begun, it is not cancelled: a commit that waits for a synchronous replica
    /// would then be visible, but not replicated.
    pub(super) async fn limit_time<T, E: From<Failure>>(
        &self,
        attempt: impl Future<Output = Result<T, E>>,
        (first, messages): (&Item<'_>, usize),
        process: impl FnOnce() -> Option<i32>,
        progress: &CommitProgress,
    ) -> Result<T, E> {
        let (handler, id) = (first.handler, first.message.metadata.message_id);
        let registration = handler.registration;
        let own_timeout = registration.own_timeout();
        let run = LongRun {
            consumer: registration.consumer,
            event_type: registration.event_type,
            call: None,
            message_id: id,
            on_time_for: if first.attempt() == 1 {
                own_timeout
            } else {
                Duration::ZERO
            },
            occurred_at: first
                .parked
                .is_none()
                .then_some(first.message.metadata.occurred_at),
        };
        let attempt = self.context.service.long_runs.observe(run, attempt);
        let attempt = self.running.observe(
            (registration.function, own_timeout),
            handler.name,
            id,
            attempt,
        );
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
        let (function, consumer) = (registration.function, handler.name);
        let which = match messages {
            1 => format!("message {id}"),
            _ => format!("{messages} messages together, which are handled one by one next"),
        };
        let text = format!("a handler timed out: {function} of consumer {consumer} ({which})");
        self.context.health.log(Level::WARN, "timeouts", text);
        // The attempt still owns the connection, so the process can't belong to another transaction.
        if let Some(process) = process() {
            Box::pin(self.end_process(process)).await;
        }
        Err(Failure::timed_out(limit).into())
    }

    /// Ends a server process. Otherwise, a running statement would continue, and the retry would wait for its locks.
    async fn end_process(&self, process: i32) {
        let ending = self.context.service.store.end_process(process);
        let reason = match timeout(END_TIMEOUT, ending).await {
            Ok(Ok(())) => return,
            Ok(Err(error)) => error_text::of_error(&error),
            Err(_) => format!("no response within {END_TIMEOUT:?}"),
        };
        let text = format!(
            "can't end the database connection of a timed out handler; the retry waits for its statement: {reason}"
        );
        self.context
            .health
            .log(Level::WARN, "ending connections", text);
    }
}

/// Runs the user's function, and returns what its units of work have noted.
async fn run<F: Future<Output = Result<(), HandlerError>>>(
    message_id: MessageId,
    handler: F,
) -> Result<Notes, Failure> {
    let mut scope = pin!(scoped(fault::with_steps(message_id.as_uuid(), handler)));
    let result = scope.as_mut().await;
    let notes = Notes::of(scope);
    result.map_err(|error| Failure::of_handler(&error).with_notes(&notes))?;
    notes.check_dropped()?;
    Ok(notes)
}
