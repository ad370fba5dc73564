use std::future::Future;
use std::panic::AssertUnwindSafe;
use std::pin::Pin;
use std::sync::atomic::Ordering;

use futures_util::FutureExt;
use time::OffsetDateTime;
use tokio::time::Instant;
use tracing::{Instrument, Span, debug, warn};

use super::Pipeline;
use super::reused_keys::reused_key;
use crate::domain::{CHAIN_HEADER, Message, MessageContext};
use crate::error::error_text;
use crate::fault::{self, Point};
use crate::handler::HandlerCall;
use crate::inbox::connections::return_to_pool;
use crate::inbox::consumer_limits::HandlerSlot;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::incidents::Replay;
use crate::store::{Backend, Claim, ClaimResult, Error, TakenMessage};
use crate::telemetry::metrics::HANDLE_DELAY;
use crate::telemetry::spans;
use crate::unit_of_work::{
    AfterCommit, CommitProgress, UnitOfWork, WriteTransaction, dead_connection, fault_point,
};

/// The result of a successful attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    /// The handler has committed.
    Committed,
    /// The message was handled before.
    Duplicate,
    /// The message waits behind a parked one of its lane, or in the lane of its saga.
    Parked,
}

impl Effect {
    /// The effect of a handler that has returned.
    pub(super) fn of<DB: Backend>(unit_of_work: &UnitOfWork<'_, DB>) -> Self {
        match unit_of_work.has_parked() {
            true => Self::Parked,
            false => Self::Committed,
        }
    }
}

/// Where the message of an attempt comes from.
#[derive(Clone, Copy)]
pub(super) enum Origin<'a> {
    /// From the broker. The connection is kept if another message waits for one.
    Delivered { connected_at: Instant },
    /// From the parked messages, with the answer to its external call.
    Parked {
        lane: &'a str,
        answer: Option<&'a str>,
    },
}

impl<DB: Backend> Pipeline<DB> {
    /// Handles a delivered message for one consumer.
    ///
    /// The inbox row, the handler's changes and its events are one transaction. After an error or a panic, all of it
    /// is rolled back.
    pub(super) async fn attempt(
        &self,
        slot: &mut HandlerSlot<'_>,
        handler: Handler<DB>,
        message: &Message,
    ) -> Result<Effect, Failure> {
        let attempt = async {
            let key = handler.key(message)?;
            let lane = message.metadata.lane();
            let claim = claim_of(handler, message, &key, Some(&lane));
            let mut open = self.connections.begin().await?;
            let (claimed, sees_commits) = loop {
                match self.claim(&mut open.transaction, claim).await {
                    // The kept connection may be broken. Nothing was written yet.
                    Err(_) if open.is_reused => open = self.connections.replace(open).await?,
                    claimed => break claimed?,
                }
            };
            let is_duplicate = claimed == ClaimResult::Duplicate;
            self.expects_duplicates
                .store(is_duplicate, Ordering::Relaxed);
            if is_duplicate {
                if self
                    .is_key_reused(&mut open.transaction, handler, claim)
                    .await?
                {
                    return_to_pool(open.transaction).await;
                    return Err(reused_key());
                }
                self.check_duplicate(&mut open.transaction, handler, claim.metadata, &key)
                    .await?;
                // Nothing was written. The next message can use the transaction if it sees newer
                // commits.
                match sees_commits {
                    true => self.connections.keep_unused(open).await,
                    false => return_to_pool(open.transaction).await,
                }
                return Ok(Effect::Duplicate);
            }
            let origin = Origin::Delivered {
                connected_at: open.connected_at,
            };
            self.complete(open.transaction, origin, handler, message, &key, claimed)
                .await
        };
        self.record(Box::pin(attempt), slot, 1, handler, message)
            .await
    }

    /// Retries a parked message, in the transaction that removes it from the parked ones.
    pub(super) async fn attempt_parked(
        &self,
        slot: &mut HandlerSlot<'_>,
        mut transaction: WriteTransaction<DB>,
        handler: Handler<DB>,
        lane: &str,
        taken: &TakenMessage,
    ) -> Result<Effect, Failure> {
        let (message, answer) = (&taken.message, taken.answer.as_deref());
        // Attempts that are repeated without parking, after a version conflict for example, have the same number.
        let number = taken.attempts.saturating_add(1);
        let attempt = async {
            let key = self.key_of_parked(&mut transaction, handler, taken).await?;
            let claim = claim_of(handler, message, &key, None);
            let queries = &self.outbox.inner.queries;
            let claimed = DB::claim(transaction.connection(), queries, claim).await?;
            let origin = Origin::Parked { lane, answer };
            self.complete(transaction, origin, handler, message, &key, claimed)
                .await
        };
        self.record(Box::pin(attempt), slot, number, handler, message)
            .await
    }

    /// Inserts the inbox row. For a duplicate, also returns whether the next statement of the
    /// transaction would see newer commits.
    async fn claim(
        &self,
        transaction: &mut WriteTransaction<DB>,
        claim: Claim<'_>,
    ) -> Result<(ClaimResult, bool), Error> {
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        // Reading an inbox row is cheaper than a failed insert.
        if self.expects_duplicates.load(Ordering::Relaxed) {
            let (is_handled, sees_commits) = DB::is_handled(connection, queries, claim).await?;
            if is_handled {
                return Ok((ClaimResult::Duplicate, sees_commits));
            }
        }
        let claimed = DB::claim(connection, queries, claim).await;
        Ok((
            claimed.inspect_err(|error| self.outbox.notice(error))?,
            false,
        ))
    }

    /// Continues after the claim: calls the handler or parks the message, and commits.
    async fn complete(
        &self,
        mut transaction: WriteTransaction<DB>,
        origin: Origin<'_>,
        handler: Handler<DB>,
        message: &Message,
        key: &str,
        claimed: ClaimResult,
    ) -> Result<Effect, Failure> {
        let connected_at = match origin {
            Origin::Delivered { connected_at } => Some(connected_at),
            Origin::Parked { .. } => None,
        };
        let metadata = &message.metadata;
        let claimed = match claimed {
            ClaimResult::First { .. }
                if self
                    .was_handled_without_id(&mut transaction, handler, metadata, key)
                    .await? =>
            {
                ClaimResult::Duplicate
            }
            claimed => claimed,
        };
        let claim = (handler.registration.consumer, key);
        let checked = self.check_replayed(&mut transaction, claim, metadata, claimed);
        let effect = match checked.await? {
            ClaimResult::First { process } => {
                let progress = CommitProgress::default();
                let attempt = async {
                    let unit_of_work = self.call(transaction, handler, message, origin).await?;
                    let effect = Effect::of(&unit_of_work);
                    let after = connected_at.map_or(AfterCommit::ReturnConnection, |at| {
                        self.connections.after_commit(at)
                    });
                    let next = unit_of_work.commit_then(after, &progress);
                    let next = next.await.map_err(Failure::of_commit)?;
                    if let (Some(next), Some(connected_at)) = (next, connected_at) {
                        self.connections.keep(next, connected_at).await;
                    }
                    Ok(effect)
                };
                return self
                    .limit_time(Box::pin(attempt), handler, message, process, &progress)
                    .await;
            }
            ClaimResult::Duplicate => {
                self.check_duplicate(&mut transaction, handler, metadata, key)
                    .await?;
                Effect::Duplicate
            }
            ClaimResult::LaneParked => {
                Box::pin(self.park_behind(&mut transaction, handler, message, key)).await?
            }
        };
        transaction.commit().await?;
        Ok(effect)
    }

    /// Calls the handler in a transaction that has claimed the message. The caller commits.
    pub(super) async fn call(
        &self,
        mut transaction: WriteTransaction<DB>,
        handler: Handler<DB>,
        message: &Message,
        origin: Origin<'_>,
    ) -> Result<UnitOfWork<'static, DB>, Failure> {
        fault_point(Point::BeforeHandle, Error::database("handling a message")).await?;
        let consumer = handler.registration.consumer;
        self.check_republished(&mut transaction, consumer, &message.metadata)
            .await?;
        // The events of all attempts have the same trace.
        let mut context = MessageContext::caused_by(&message.metadata);
        if let Some(chain) = self.loops.extend(handler.name, &message.metadata) {
            context.headers.insert(CHAIN_HEADER.to_owned(), chain);
        }
        let mut unit_of_work = self.outbox.begin_within(transaction, context);
        let (parked_in, answer) = match origin {
            Origin::Delivered { .. } => (None, None),
            Origin::Parked { lane, answer } => (Some(lane), answer),
        };
        let call = HandlerCall {
            message,
            answer,
            parked_in,
            unit_of_work: &mut unit_of_work,
            states: &self.states,
        };
        let message_id = message.metadata.message_id.as_uuid();
        fault::with_steps(message_id, (handler.entry.call)(call))
            .await
            .map_err(|error| Failure::of_handler(&error))?;
        Ok(unit_of_work)
    }

    /// Runs an attempt in a span, and records its result in the span, the log, the metrics and the consumer's limits.
    async fn record(
        &self,
        attempt: Pin<Box<impl Future<Output = Result<Effect, Failure>>>>,
        slot: &mut HandlerSlot<'_>,
        number: u32,
        handler: Handler<DB>,
        message: &Message,
    ) -> Result<Effect, Failure> {
        let (registration, start) = (handler.registration, Instant::now());
        let span = spans::handle(&message.metadata, handler.name, number);
        let attempt = self.unless_lost(catch_panics(attempt));
        let mut result = attempt.instrument(span.clone()).await;
        let outcome = match &mut result {
            Ok(effect) => {
                if *effect == Effect::Committed {
                    slot.succeeded();
                }
                self.remember(*effect, handler, message);
                record_effect(&span, *effect)
            }
            Err(failure) => {
                failure.reason = error_text::cause(&failure.reason, Some(&message.payload));
                if failure.is_of_handler {
                    slot.failed(message.metadata.lane(), &failure.reason);
                }
                record_failure(&span, failure)
            }
        };
        self.counters
            .attempted(registration, outcome, start.elapsed());
        if !matches!(result, Ok(Effect::Duplicate)) {
            self.crashes.count_attempt();
        }
        result
    }

    /// Cancels an attempt whose connection is dead. Its commit may have succeeded.
    pub(super) async fn unless_lost<T>(
        &self,
        attempt: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        tokio::select! {
            biased;
            result = attempt => result,
            () = self.outbox.connections_lost() => {
                Err(Failure::of_commit(Error::database("handling a message")(dead_connection())))
            }
        }
    }

    /// Counts a successful attempt with a delivered message.
    pub(super) fn count(
        &self,
        effect: Effect,
        handler: Handler<DB>,
        published_at: Option<OffsetDateTime>,
    ) {
        let registration = handler.registration;
        let (consumer, event_type) = (registration.consumer, registration.event_type);
        match effect {
            Effect::Duplicate => self.counters.duplicate(consumer),
            Effect::Committed => {
                self.counters.handled();
                if let Some(published_at) = published_at {
                    let labels = [("consumer", handler.name), ("event_type", event_type)];
                    let delay = self.counters.metrics.series(&HANDLE_DELAY, &labels);
                    delay.record_since(published_at);
                }
            }
            Effect::Parked => {
                self.counters.parked(consumer);
                self.parked.notify_one();
            }
        }
    }
}

pub(super) const fn claim_of<'a, DB: Backend>(
    handler: Handler<DB>,
    message: &'a Message,
    key: &'a str,
    lane: Option<&'a str>,
) -> Claim<'a> {
    Claim {
        consumer: handler.registration.consumer,
        idempotency_key: key,
        lane,
        metadata: &message.metadata,
    }
}

/// Returns a panic as a failure. The unit of work is dropped then, which rolls it back.
pub(super) async fn catch_panics<T>(
    attempt: impl Future<Output = Result<T, Failure>>,
) -> Result<T, Failure> {
    AssertUnwindSafe(attempt)
        .catch_unwind()
        .await
        .unwrap_or_else(|panic| Err(Failure::of_panic(&*panic)))
}

/// Records a successful attempt in its span and the log. Returns the value for metrics.
pub(super) fn record_effect(span: &Span, effect: Effect) -> &'static str {
    let _entered = span.enter();
    let outcome = match effect {
        Effect::Committed => "committed",
        Effect::Duplicate => "duplicate",
        Effect::Parked => "parked",
    };
    spans::outcome(span, outcome);
    debug!(outcome, "attempt finished");
    outcome
}

fn record_failure(span: &Span, failure: &Failure) -> &'static str {
    let _entered = span.enter();
    spans::outcome(span, "failed");
    spans::failed(span, failure.name());
    if failure.is_version_conflict {
        debug!(reason = failure.reason, "version conflict");
    } else if Replay::is_cause(&failure.reason) {
        // A replay can have millions of messages. The health reports it.
        debug!(reason = failure.reason, "attempt refused");
    } else {
        warn!(reason = failure.reason, "attempt failed");
    }
    failure.name()
}
