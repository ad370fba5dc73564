//! Retries the parked messages of one lane, in their order.
//!
//! All instances find the same due lanes, and no lease divides them. So an attempt first *takes* the first message: it deletes
//! the row in the handler's transaction, which locks the lane. A commit then finishes the message, and a rollback or a crash
//! puts it back. An external call must not run in that transaction, so its message is put back before the call.

use std::mem;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::sleep;
use tracing::debug;

use crate::domain::Metadata;
use crate::inbox::admission::{DEFERRAL, Probe, RunGuard, Running, Ticket, Work};
use crate::inbox::attempt::{Attempts, Item};
use crate::inbox::context::Context;
use crate::inbox::external_calls::{ExternalCalls, PendingCall, REMOVING, Sent};
use crate::inbox::failure::{Failure, is_undecoded};
use crate::inbox::parking::StoredFailure;
use crate::service::WriteTransaction;
use crate::store::{DueLane, Error, FailureCode, Signal, TakeResult, TakenMessage};

/// Delay before the retry of a lane that another instance is handling.
const BUSY_DELAY: Duration = Duration::from_millis(200);

pub(super) const RETRYING: &str = "retrying parked messages";

/// Retries the messages of parked lanes.
pub(super) struct LaneRetries {
    pub(super) context: Arc<Context>,
    pub(super) attempts: Arc<Attempts>,
    calls: Arc<ExternalCalls>,
}

/// What the task of a lane does after it has finished its ticket.
enum Next<'a> {
    /// It takes the next message.
    Continue,
    /// It takes the same message again after this delay.
    Repeat(Duration),
    /// It makes the external call of the message.
    Call(PendingCall<'a>),
    /// It ends after a delay, because the lane is still due, and another transaction or program continues it.
    Busy,
    /// It ends. The retry task starts another one when the lane is due.
    Stop,
}

impl LaneRetries {
    pub(super) fn new(attempts: &Arc<Attempts>, calls: &Arc<ExternalCalls>) -> Self {
        Self {
            context: Arc::clone(&attempts.context),
            attempts: Arc::clone(attempts),
            calls: Arc::clone(calls),
        }
    }

    /// Retries the messages of a parked lane one after another, until one fails or the lane is empty.
    ///
    /// Removing a message from the lane, its inbox row and its effect are one transaction. If even the failure can't be
    /// stored, it returns an error, and the message is still due. It also stays due if it is not admitted.
    ///
    /// After the lane of a number, it continues with that of the next one. A stream would otherwise advance only once
    /// for each query of the retry task. With `rejoins`, it leaves the later messages of an aggregate to batches.
    pub(super) async fn retry_lane(
        &self,
        mut lane: DueLane,
        mut probe: Option<Probe>,
        rejoins: bool,
    ) -> Result<(), Error> {
        let service = &self.context.service;
        let admission = &self.attempts.admission;
        let mut conflicts = 0;
        let mut is_successor = false;
        let queue = self.calls.queues.get(&*lane.consumer);
        let mut has_had_turn = false;
        // Most lanes of a burst have one message.
        let mut is_last = lane.is_untried && lane_after(&lane.lane).is_none();
        loop {
            let work = probe.as_ref().map_or(Work::Ordinary, |_| Work::Probe);
            let ticket = admission.admit(&lane.consumer, None, work, None).await;
            let Some(mut ticket) = ticket.filter(Ticket::may_run) else {
                return Ok(());
            };
            let take = self.take_guarded(&lane);
            let Some((guard, transaction, taken)) = service.unless_lost(RETRYING, take).await?
            else {
                drop(ticket);
                sleep(DEFERRAL).await;
                continue;
            };
            let running = ticket.start(guard);
            let step = Box::pin(async {
                if let TakeResult::Message(taken) = &taken {
                    return self
                        .retry_message(running, transaction, &lane, taken, &mut conflicts)
                        .await;
                }
                if matches!(taken, TakeResult::Busy) {
                    debug!(lane = lane.lane, "another instance handles the lane");
                    transaction.rollback().await?;
                    return Ok(if is_successor { Next::Stop } else { Next::Busy });
                }
                let gone = self
                    .remove_lanes(transaction, &lane.consumer, &[&lane.lane])
                    .await?;
                Ok(match lane_after(&lane.lane) {
                    // Another transaction is parking a message in it.
                    _ if gone.is_empty() => Next::Busy,
                    Some(next) => {
                        (lane.lane, is_successor) = (next, true);
                        Next::Continue
                    }
                    None => Next::Stop,
                })
            });
            let next = service.unless_lost(RETRYING, step).await;
            ticket.finish().await;
            let is_of_aggregate = || matches!(&taken, TakeResult::Message(one) if one.message.metadata.lane() == lane.lane);
            match next? {
                Next::Continue if rejoins && is_of_aggregate() => return Ok(()),
                Next::Continue => {
                    if mem::take(&mut is_last) && self.remove_together(&lane).await {
                        return Ok(());
                    }
                    (conflicts, probe) = (0, None);
                }
                Next::Repeat(delay) => sleep(delay).await,
                // A dead connection does not cancel it, because its answer would be lost.
                Next::Call(call) => {
                    // A task has one turn. Otherwise, one aggregate could keep its slot.
                    let is_next_job = mem::replace(&mut has_had_turn, true);
                    if queue.is_some() && (is_next_job || !call.was_chosen_as(&lane)) {
                        call.enter_queue(&self.context, &lane).await?;
                        match is_next_job {
                            true => return Ok(()),
                            // A program that can't read it may have it again, so it is not entered again at once.
                            false => break,
                        }
                    }
                    #[cfg(feature = "testing")]
                    let _running = service.fault_plan.start_call();
                    match Box::pin(self.calls.make_parked(&lane, call, work)).await? {
                        // If a limit has refused it, the next probe would follow at once.
                        Sent::Failed if queue.is_some() && probe.is_some() => break,
                        Sent::Failed => return Ok(()),
                        Sent::Finished
                            if mem::take(&mut is_last) && self.remove_together(&lane).await =>
                        {
                            return Ok(());
                        }
                        _ => {}
                    }
                }
                Next::Busy => break,
                Next::Stop => return Ok(()),
            }
        }
        if let Some(queue) = queue {
            queue.free_slot(&lane);
            self.context.parked.notify_one();
        }
        self.wait_for_others().await;
        Ok(())
    }

    /// Removes a lane that is probably empty in a commit that it shares, if other messages wait. Returns whether it is gone.
    async fn remove_together(&self, lane: &DueLane) -> bool {
        let slots = &self.attempts.admission.slots;
        let handler = self.context.handlers.of_lane(lane);
        let call = handler.and_then(|one| one.registration.after);
        let queue = self.calls.queues.get(&*lane.consumer);
        let is_busy = self.context.connections.is_awaited()
            || queue.is_some_and(|queue| queue.has_backlog())
            || !slots.of(&lane.consumer).has_free_slot()
            || call.is_some_and(|call| !slots.of_call(call.name).has_free_slot());
        if let Some(queue) = queue.filter(|_| is_busy) {
            queue.free_slot(lane);
            self.context.parked.notify_one();
        }
        is_busy && Box::pin(self.calls.new_calls.remove_lane(lane)).await
    }

    /// Retries the first message of a lane, in the transaction that has taken it.
    async fn retry_message<'a>(
        &self,
        running: Result<Running<'_, '_>, Failure>,
        mut transaction: WriteTransaction,
        lane: &DueLane,
        taken: &'a TakenMessage,
        conflicts: &mut u32,
    ) -> Result<Next<'a>, Error> {
        let context = &self.context;
        let parking = &self.attempts.parking;
        let metadata = &taken.message.metadata;
        let running = match running {
            Ok(running) => running,
            Err(crash) => {
                transaction.rollback().await?;
                parking.store_failure(lane, taken, &crash).await?;
                return Ok(Next::Stop);
            }
        };
        if context.is_release(taken.failed_release.as_deref()).await {
            // Another instance of this release has tried it since the lane was queried.
            return transaction.rollback().await.map(|()| Next::Stop);
        }
        if lane.consumer.is_empty() && !is_undecoded(metadata) && context.has_recipients(metadata) {
            parking
                .park_for_recipients(transaction, &taken.message)
                .await?;
            return Ok(Next::Continue);
        }
        let failure = match context.handlers.find(&lane.consumer, metadata) {
            Some(handler) => match self
                .calls
                .pending(&mut transaction, handler, lane, taken)
                .await
            {
                Ok(None) => {
                    let items = &[Item::parked(handler, &lane.lane, taken, None)];
                    match self.attempts.run(&running, items, Some(transaction)).await {
                        Ok(()) => return Ok(Next::Continue),
                        Err(failure) if failure.cause == FailureCode::RunsElsewhere => {
                            return Ok(Next::Busy);
                        }
                        Err(failure) => failure,
                    }
                }
                Ok(Some(call))
                    if self
                        .calls
                        .move_unique(&mut transaction, lane, &call)
                        .await? =>
                {
                    return transaction.commit().await.map(|()| Next::Continue);
                }
                Ok(Some(call)) => return transaction.rollback().await.map(|()| Next::Call(call)),
                Err(failure) => transaction.rollback().await.map(|()| failure)?,
            },
            None => {
                transaction.rollback().await?;
                if lane.consumer.is_empty() {
                    Failure::without_handler(metadata)
                } else if self.wait_for_program(lane, metadata).await? {
                    return Ok(Next::Busy);
                } else {
                    Failure::ended(&lane.consumer, metadata)
                }
            }
        };
        context.counters.failed_attempt();
        if let Some(delay) = failure.conflict_delay(conflicts) {
            context.counters.retried(&lane.consumer);
            return Ok(Next::Repeat(delay));
        }
        let stored = parking.store_failure(lane, taken, &failure).await?;
        if stored == StoredFailure::MessageGone && failure.is_in_doubt {
            // The commit was successful and has removed the message. Only its response was lost.
            context.counters.handled(&lane.consumer, "unknown");
        }
        Ok(Next::Stop)
    }

    /// Takes the first message out of a lane, with the guard for its attempt. Returns `None` if the message must wait
    /// because of an earlier attempt that has not ended.
    async fn take_guarded(
        &self,
        lane: &DueLane,
    ) -> Result<Option<(RunGuard, WriteTransaction, TakeResult)>, Error> {
        let crashes = &self.attempts.admission.crashes;
        let mut guard = crashes.begin_unwatched().await;
        let mut is_watched = false;
        loop {
            let mut transaction = self.context.connections.begin_checked().await?;
            let taken = self.take(&mut transaction, lane).await?;
            let attempt = match &taken {
                TakeResult::Message(first) if self.runs_handler(lane, first) => {
                    let id = first.message.metadata.message_id;
                    is_watched = is_watched || crashes.count_retry(id);
                    is_watched.then(|| (lane.consumer.clone(), id))
                }
                _ => None,
            };
            if attempt == guard.watched {
                return Ok(Some((guard, transaction, taken)));
            }
            // The row must be committed before the transaction of the attempt begins.
            transaction.rollback().await?;
            crashes.end(guard).await;
            guard = match attempt {
                Some(attempt) => match Box::pin(crashes.begin_watched(attempt, None)).await? {
                    Some(guard) => guard,
                    None => return Ok(None),
                },
                None => crashes.begin_unwatched().await,
            };
        }
    }

    /// Takes the first message out of a lane. A rollback puts it back.
    pub(super) async fn take(
        &self,
        transaction: &mut WriteTransaction,
        lane: &DueLane,
    ) -> Result<TakeResult, Error> {
        let connection = transaction.connection();
        let store = self.context.store();
        let taken = store.take_message(connection, &lane.consumer, &lane.lane);
        taken
            .await
            .map_err(Error::database("taking a parked message"))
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
        let mut transaction = self.context.connections.begin_checked().await?;
        let connection = transaction.connection();
        let store = self.context.store();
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
            self.context.service.signal(Signal::Parked);
        }
        Ok(has_program)
    }

    pub(super) async fn wait_for_others(&self) {
        let stop = &self.context.stop;
        stop.run_until_cancelled(sleep(BUSY_DELAY)).await;
    }

    /// Removes those of the lanes that are empty, and returns all that are gone.
    pub(super) async fn remove_lanes(
        &self,
        mut transaction: WriteTransaction,
        consumer: &str,
        lanes: &[&str],
    ) -> Result<Vec<String>, Error> {
        let connection = transaction.connection();
        let store = self.context.store();
        let gone = store
            .remove_empty_lanes(connection, consumer, lanes)
            .await
            .map_err(Error::database(REMOVING))?;
        transaction.commit().await?;
        Ok(gone)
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
