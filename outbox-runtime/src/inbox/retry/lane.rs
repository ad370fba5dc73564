use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use tokio::time::sleep;
use tracing::debug;

use super::external_call::{CallOutcome, ExternalCalls};
use crate::domain::Metadata;
use crate::inbox::attempt::{Attempts, Effect, RunGuard, Source, crashed};
use crate::inbox::context::Context;
use crate::inbox::failure::{Failure, is_undecoded};
use crate::inbox::incidents::ReplayCheck;
use crate::inbox::limits::{HandlerSlot, Limits, Permit};
use crate::inbox::parking::{Parking, StoredFailure};
use crate::inbox::pause_gates::Pass;
use crate::service::{WriteTransaction, dead_connection};
use crate::store::{Backend, DueLane, Error, Signal, TakeResult, TakenMessage};

/// Delay before the retry of a lane that another instance is handling.
const BUSY_DELAY: Duration = Duration::from_millis(200);

/// Retries the messages of parked lanes.
pub(crate) struct LaneRetries<DB: Backend> {
    context: Arc<Context<DB>>,
    limits: Arc<Limits<DB>>,
    attempts: Arc<Attempts<DB>>,
    parking: Arc<Parking<DB>>,
    calls: ExternalCalls<DB>,
}

/// The retry of the first message of a lane.
struct Retry<'a> {
    lane: &'a DueLane,
    taken: &'a TakenMessage,
    /// The number of its version conflicts.
    conflicts: &'a mut u32,
    /// Set while its external call is running.
    is_calling: &'a AtomicBool,
}

/// What the task of a lane does after a retry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Next {
    /// It takes the first message again, which can be the same one.
    Continue,
    /// It ends. The retry task starts another one when the lane is due.
    Stop,
}

impl<DB: Backend> LaneRetries<DB> {
    pub(crate) fn new(
        context: &Arc<Context<DB>>,
        limits: &Arc<Limits<DB>>,
        attempts: &Arc<Attempts<DB>>,
        parking: &Arc<Parking<DB>>,
        replays: &Arc<ReplayCheck<DB>>,
    ) -> Self {
        Self {
            context: Arc::clone(context),
            limits: Arc::clone(limits),
            attempts: Arc::clone(attempts),
            parking: Arc::clone(parking),
            calls: ExternalCalls::new(context, limits, &attempts.crashes, parking, replays),
        }
    }

    /// Runs [`retry_lane`](Self::retry_lane), and cancels it if its connection is dead. An external call continues,
    /// because its answer would be lost.
    pub(super) async fn run(self: Arc<Self>, lane: DueLane) -> Result<(), Error> {
        let (outbox, is_calling) = (&self.context.outbox, AtomicBool::new(false));
        let mut retry = pin!(self.retry_lane(lane, &is_calling));
        loop {
            tokio::select! {
                biased;
                result = &mut retry => return result.inspect_err(|error| outbox.inner.notice(error)),
                () = outbox.inner.connections_lost() => if !is_calling.load(Ordering::Relaxed) {
                    return Err(Error::database("retrying a parked message")(dead_connection()));
                }
            }
        }
    }

    /// Retries the messages of a parked lane one after another, until one fails or the lane is empty.
    ///
    /// Removing a message from the lane, its inbox row and its effect are one transaction. If even the failure can't be
    /// stored, it returns an error, and the message is still due. It also stays due in a stalled or paused consumer.
    ///
    /// After the lane of a number, it continues with that of the next one. A stream would otherwise advance only once
    /// for each query of the retry task.
    async fn retry_lane(&self, mut lane: DueLane, is_calling: &AtomicBool) -> Result<(), Error> {
        let (mut conflicts, mut is_successor) = (0, false);
        while let Some((slot, permit)) = self.limits.acquire(&lane.consumer).await {
            let pass = self.context.gates.pass(&lane.consumer);
            let Some((slot, pass)) = slot.and_then(HandlerSlot::for_retry).zip(pass) else {
                self.limits.connections.return_unused();
                return Ok(());
            };
            let (mut guard, transaction, taken) = self.take_guarded(&lane).await?;
            let taken = match taken {
                TakeResult::Message(taken) => taken,
                TakeResult::Empty => {
                    if !self.remove_lane(transaction, &lane).await? {
                        // Another transaction is parking a message in it.
                        self.wait_for_others(slot, permit).await;
                    } else if let Some(next) = lane_after(&lane.lane) {
                        (lane.lane, is_successor) = (next, true);
                        continue;
                    }
                    return Ok(());
                }
                TakeResult::Busy if is_successor => return transaction.rollback().await,
                TakeResult::Busy => {
                    debug!(lane = lane.lane, "another instance handles the lane");
                    transaction.rollback().await?;
                    self.wait_for_others(slot, permit).await;
                    return Ok(());
                }
            };
            let retry = Retry {
                lane: &lane,
                taken: &taken,
                conflicts: &mut conflicts,
                is_calling,
            };
            let next = if guard.is_crashing {
                transaction.rollback().await?;
                let stored = self.parking.store_failure(&lane, &taken, &crashed()).await;
                stored.map(|_| Next::Stop)
            } else {
                self.retry_message(retry, &mut guard, transaction, slot, permit, pass)
                    .await
            };
            self.attempts.crashes.end(guard).await;
            if next? == Next::Stop {
                break;
            }
        }
        Ok(())
    }

    /// Retries the first message of a lane, in the transaction that has taken it.
    async fn retry_message(
        &self,
        retry: Retry<'_>,
        guard: &mut RunGuard<'_>,
        mut transaction: WriteTransaction,
        mut slot: HandlerSlot<'_>,
        permit: Permit,
        pass: Pass<'_>,
    ) -> Result<Next, Error> {
        let Retry { lane, taken, .. } = retry;
        let (context, message) = (&self.context, &taken.message);
        if context.is_release(taken.failed_release.as_deref()).await {
            // Another instance of this release has tried it since the lane was queried.
            return transaction.rollback().await.map(|()| Next::Stop);
        }
        let metadata = &message.metadata;
        if lane.consumer.is_empty()
            && !is_undecoded(metadata)
            && context.has_recipients(metadata, 0)
        {
            self.parking
                .park_for_recipients(transaction, message)
                .await?;
            return Ok(Next::Continue);
        }
        let result = match context.handlers.find(&lane.consumer, metadata) {
            Some(handler) => match self.calls.pending(&mut transaction, handler, taken).await {
                Ok(None) => {
                    let source = Source::Parked {
                        transaction,
                        lane: &lane.lane,
                        taken,
                    };
                    self.attempts.run(&mut slot, handler, message, source).await
                }
                Ok(Some(call)) => {
                    transaction.rollback().await?;
                    drop((slot, permit, pass));
                    guard.unlock();
                    retry.is_calling.store(true, Ordering::Relaxed);
                    let outcome = Box::pin(self.calls.make(lane, call)).await;
                    retry.is_calling.store(false, Ordering::Relaxed);
                    return Ok(match outcome? {
                        CallOutcome::Responded => Next::Continue,
                        CallOutcome::Failed | CallOutcome::NotMade => Next::Stop,
                    });
                }
                Err(failure) => {
                    transaction.rollback().await?;
                    Err(failure)
                }
            },
            None => {
                transaction.rollback().await?;
                if lane.consumer.is_empty() {
                    Err(Failure::without_handler(metadata))
                } else if self.wait_for_program(lane, metadata).await? {
                    self.wait_for_others(slot, permit).await;
                    return Ok(Next::Stop);
                } else {
                    Err(Failure::ended(&lane.consumer, metadata))
                }
            }
        };
        match result {
            Ok(effect) => Ok(self.after_success(retry, effect)),
            Err(failure) => self.after_failure(retry, failure).await,
        }
    }

    fn after_success(&self, retry: Retry<'_>, effect: Effect) -> Next {
        match effect {
            Effect::Committed => self.context.counters.handled(),
            Effect::Duplicate => self.context.counters.duplicate(&retry.lane.consumer),
            Effect::Late => self.context.counters.late(&retry.lane.consumer),
            Effect::Expired => self.context.counters.expired(&retry.lane.consumer),
            // It has moved to the lane of its saga or of its number.
            Effect::Parked => {}
        }
        *retry.conflicts = 0;
        Next::Continue
    }

    async fn after_failure(&self, retry: Retry<'_>, failure: Failure) -> Result<Next, Error> {
        let (counters, lane) = (&self.context.counters, retry.lane);
        counters.failed_attempt();
        if let Some(delay) = failure.conflict_delay(retry.conflicts) {
            counters.retried(&lane.consumer);
            sleep(delay).await;
            return Ok(Next::Continue);
        }
        let stored = self
            .parking
            .store_failure(lane, retry.taken, &failure)
            .await?;
        if stored == StoredFailure::MessageGone && failure.is_in_doubt {
            // The commit was successful and has removed the message. Only its response was lost.
            counters.handled();
        }
        Ok(Next::Stop)
    }

    /// Takes the first message out of a lane when it may run. A rollback puts it back.
    async fn take_guarded(
        &self,
        lane: &DueLane,
    ) -> Result<(RunGuard<'_>, WriteTransaction, TakeResult), Error> {
        let crashes = &self.attempts.crashes;
        let (mut guard, mut is_watched) = (crashes.begin_unwatched().await, false);
        loop {
            let (transaction, taken) = self.take(lane).await?;
            let attempt = match &taken {
                TakeResult::Message(first) if self.runs_handler(lane, first) => {
                    is_watched = is_watched || crashes.count_retry();
                    is_watched.then(|| (lane.consumer.clone(), first.message.metadata.message_id))
                }
                _ => None,
            };
            if attempt == guard.watched {
                return Ok((guard, transaction, taken));
            }
            // The row must be committed before the transaction of the attempt begins.
            transaction.rollback().await?;
            crashes.end(guard).await;
            guard = match attempt {
                Some(attempt) => crashes.begin_watched(attempt).await?,
                None => crashes.begin_unwatched().await,
            };
        }
    }

    async fn take(&self, lane: &DueLane) -> Result<(WriteTransaction, TakeResult), Error> {
        let mut transaction = self.limits.connections.begin_checked().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let taken = store
            .take_message(connection, &lane.consumer, &lane.lane)
            .await
            .map_err(Error::database("taking a parked message"))?;
        Ok((transaction, taken))
    }

    /// Whether the next step of a parked message is its handler. An external call has a guard of its own.
    fn runs_handler(&self, lane: &DueLane, parked: &TakenMessage) -> bool {
        let handler = self
            .context
            .handlers
            .find(&lane.consumer, &parked.message.metadata);
        handler.is_some_and(|one| one.registration.after.is_none() || parked.answer.is_some())
    }

    /// Lets the lane wait for a program that can read its first message.
    /// Returns `false` if all such handlers have ended.
    async fn wait_for_program(&self, lane: &DueLane, metadata: &Metadata) -> Result<bool, Error> {
        let mut transaction = self.limits.connections.begin_checked().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let list = store
            .consumer_list(connection)
            .await
            .map_err(Error::database("reading the list of consumers"))?;
        let has_program = list.has(&lane.consumer, &metadata.event_type);
        if has_program {
            store
                .wait_for_program(connection, &lane.consumer, &lane.lane)
                .await
                .map_err(Error::database("parking a message for another program"))?;
        }
        transaction.commit().await?;
        if has_program {
            self.context.outbox.inner.signal(Signal::Parked);
        }
        Ok(has_program)
    }

    /// Waits before the next attempt at a lane that another transaction uses. The lane is still due.
    async fn wait_for_others(&self, slot: HandlerSlot<'_>, permit: Permit) {
        self.limits.connections.return_unused();
        drop((slot, permit));
        self.context
            .stop
            .run_until_cancelled(sleep(BUSY_DELAY))
            .await;
    }

    /// Removes an empty lane, unless a message was parked in it since. Returns whether it is gone.
    async fn remove_lane(
        &self,
        mut transaction: WriteTransaction,
        lane: &DueLane,
    ) -> Result<bool, Error> {
        let (connection, store) = (transaction.connection(), self.context.store());
        let gone = store
            .remove_empty_lanes(connection, &lane.consumer, &[&*lane.lane])
            .await
            .map_err(Error::database("removing a lane of parked messages"))?;
        transaction.commit().await?;
        Ok(!gone.is_empty())
    }
}

/// The lane of the next number of a stream.
#[cfg(feature = "sequences")]
fn lane_after(lane: &str) -> Option<String> {
    crate::store::StreamKey::lane_after(lane)
}

#[cfg(not(feature = "sequences"))]
const fn lane_after(_: &str) -> Option<String> {
    None
}
