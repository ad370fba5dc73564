//! Stores messages that can't be handled now. `decision.rs` has the rules, and `retry/` continues with the messages.

mod decision;
mod failure_event;

use std::sync::Arc;
use std::time::Duration;

pub(crate) use self::decision::{AfterFailure, EarlierAttempts};
use tracing::Level;

use self::decision::{RetryVerdict, needs_own_lane, next_lane, verdict};
use self::failure_event::DeadLetter;
use super::combined_step::CombinedStep;
use super::context::Context;
use super::failure::Failure;
use super::handlers::Handler;
use super::incidents::RecentCommits;
use super::keys::{KeyedMessage, find_conflict};
use crate::domain::Message;
use crate::fault::Point;
use crate::service::{WriteTransaction, fault_point, store_write};
use crate::store::{
    CallRow, DueLane, Error, FailedRetry, MessageToPark, ParkReason, ParkResult, ParkedFailure,
    QueuePosition, Signal, TakeResult, TakenMessage, own_lane,
};

const PARKING: &str = "parking a message";
/// The time limit of a shared commit, in which one message can make all others wait for a lock.
const MAX_TOGETHER: Duration = Duration::from_secs(2);

/// Parks messages, and stores the failures of parked ones.
pub(crate) struct Parking {
    context: Arc<Context>,
    pub(crate) commits: Arc<RecentCommits>,
    /// Each member has its key.
    together: CombinedStep<(Handler, String, Message, ParkReason), ParkResult>,
}

/// The result of storing the failure of a parked message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StoredFailure {
    Stored,
    /// The message is no longer parked, was requeued, or is no longer early.
    MessageGone,
}

impl Parking {
    pub(crate) fn new(context: &Arc<Context>) -> Self {
        Self {
            context: Arc::clone(context),
            commits: Arc::default(),
            together: CombinedStep::new(),
        }
    }

    /// Parks a message in its own transaction, and wakes the programs that can continue it.
    pub(crate) async fn park(
        &self,
        to_park: MessageToPark<'_>,
        failure: Option<&Failure>,
    ) -> Result<ParkResult, Error> {
        let context = &self.context;
        fault_point(Point::BeforePark, Error::database(PARKING)).await?;
        let park = async {
            let mut transaction = self.context.connections.begin_checked().await?;
            // The handler has released its key, so a cancellation may have taken it. Parking skips a cancelled job.
            if to_park.failure.is_some() {
                self.lock_cancellation(&mut transaction, to_park.consumer, to_park.message)
                    .await?;
            }
            let parked = self.park_in(&mut transaction, to_park).await?;
            // Behind other messages, it is tried again.
            let is_dead = parked == ParkResult::First
                && to_park.failure.is_some_and(|one| one.retry_after.is_none());
            let dead = failure.filter(|_| is_dead).map(|failure| DeadLetter {
                consumer: to_park.consumer,
                message: to_park.message,
                failure,
                call: None,
            });
            Ok((parked, self.commit(transaction, dead).await?))
        };
        let (parked, is_finished) = context.service.unless_lost(PARKING, Box::pin(park)).await?;
        let consumer = to_park.consumer;
        let failure = to_park.failure;
        self.count_parked(to_park, parked);
        if parked == ParkResult::First && !is_finished {
            if let Some(failure) = failure {
                self.count_failure(consumer, to_park.message, failure);
            }
            if is_for_others(to_park) {
                context.service.signal(Signal::Parked);
            }
        }
        Ok(parked)
    }

    /// Parks an untried message in a commit that it shares. Returns `false` if it needs [`park`](Self::park), as a duplicate
    /// does for the checks of its key. The caller must have no permit.
    pub(crate) async fn park_together(
        &self,
        handler: Handler,
        key: &str,
        message: &Message,
        reason: ParkReason,
    ) -> bool {
        let service = &self.context.service;
        let connections = &self.context.connections;
        let park = |all: Vec<(Handler, String, Message, ParkReason)>| async move {
            fault_point(Point::BeforePark, Error::database(PARKING)).await?;
            let positions = all
                .iter()
                .map(|(handler, _, message, _)| position_of(*handler, message));
            let positions = Vec::from_iter(positions);
            let all = Vec::from_iter(all.iter().zip(&positions).map(
                |((handler, key, message, reason), position)| MessageToPark {
                    position: position.as_ref(),
                    ..untried(*handler, key, message, *reason)
                },
            ));
            let Some(_permit) = connections.acquire(&self.context.stop).await else {
                return Ok(Vec::new());
            };
            let park = async {
                if service.database.has_atomic_operations {
                    connections.return_one();
                    return store_write!(service, PARKING, park_messages(&all));
                }
                let mut transaction = connections.begin_checked().await?;
                let parked = service
                    .store
                    .park_messages(transaction.connection(), &all)
                    .await;
                let parked = parked.map_err(Error::database(PARKING))?;
                transaction.commit().await.map(|()| parked)
            };
            let parked = service
                .in_time(MAX_TOGETHER, PARKING, Box::pin(park))
                .await?;
            Ok((0..).zip(parked).collect())
        };
        let member = (handler, key.to_owned(), message.clone(), reason);
        let parked = self.together.run(member, Duration::ZERO, park).await;
        parked
            .is_some_and(|parked| self.count_parked(untried(handler, key, message, reason), parked))
    }

    /// Counts a message and wakes the retries, if it was parked. Returns whether it was.
    pub(crate) fn count_parked(&self, to_park: MessageToPark<'_>, parked: ParkResult) -> bool {
        let is_new = matches!(parked, ParkResult::First | ParkResult::Behind);
        if is_new {
            self.context.counters.parked(to_park.consumer);
            // A message without a key is left out: it leaves no trace if it is a duplicate.
            if let Some(keyed) = self.keyed(to_park) {
                self.commits
                    .add_parked(keyed.handler, keyed.message, keyed.key.to_owned());
            }
            if !is_for_others(to_park) {
                self.context.parked.notify_one();
            }
        }
        is_new
    }

    /// Parks a message that had no consumer for each of its current consumers, and commits.
    pub(crate) async fn park_for_recipients(
        &self,
        mut transaction: WriteTransaction,
        message: &Message,
    ) -> Result<(), Error> {
        for handler in self.context.handlers.accepting(&message.metadata) {
            let key = handler.key(message).ok();
            let consumer = handler.registration.consumer;
            let to_park =
                MessageToPark::untried(consumer, key.as_deref(), message, ParkReason::NoHandler);
            self.park_in(&mut transaction, to_park).await?;
        }
        for consumer in self.context.consumers_elsewhere(&message.metadata) {
            let to_park = MessageToPark::for_other_program(&consumer, message);
            self.park_in(&mut transaction, to_park).await?;
        }
        transaction.commit().await?;
        self.context.service.signal(Signal::Parked);
        Ok(())
    }

    /// Parks a message in the caller's transaction.
    pub(crate) async fn park_in(
        &self,
        transaction: &mut WriteTransaction,
        to_park: MessageToPark<'_>,
    ) -> Result<ParkResult, Error> {
        let context = &self.context;
        let metadata = &to_park.message.metadata;
        let policy = context.options.policy(to_park.consumer);
        let is_alone = to_park
            .failure
            .is_some_and(|failure| needs_own_lane(policy, metadata, failure));
        let lane = is_alone.then(|| own_lane(metadata.message_id));
        let handler = self.keyed(to_park).map(|one| one.handler);
        let position = handler.and_then(|one| position_of(one, to_park.message));
        let to_park = MessageToPark {
            lane: to_park.lane.or(lane.as_deref()),
            call: handler.and_then(call_of),
            position: position.as_ref(),
            ..to_park
        };
        let store = context.store();
        let parked = store.park_message(transaction.connection(), to_park).await;
        let parked = parked.map_err(Error::database(PARKING))?;
        if parked != ParkResult::AlreadyHandled {
            return Ok(parked);
        }
        let Some(keyed) = self.keyed(to_park) else {
            return Ok(parked);
        };
        if find_conflict(context, transaction, vec![keyed])
            .await?
            .is_none()
        {
            return Ok(parked);
        }
        // Another event has its key, so its attempt makes it a dead letter.
        let key = keyed.own_key();
        let to_park = MessageToPark {
            idempotency_key: Some(&key),
            ..to_park
        };
        let parked = store.park_message(transaction.connection(), to_park).await;
        parked.map_err(Error::database(PARKING))
    }

    /// Returns `None` if the message has no key, or no handler in this program.
    fn keyed<'a>(&self, to_park: MessageToPark<'a>) -> Option<KeyedMessage<'a>> {
        let message = to_park.message;
        let key = to_park.idempotency_key?;
        let handler = self
            .context
            .handlers
            .find(to_park.consumer, &message.metadata)?;
        Some(KeyedMessage::new(handler, message, key))
    }

    /// Decides when a failed message is retried, and whether another release tries it. `taken` is the message if it was
    /// parked before.
    pub(crate) async fn apply_retry_policy(
        &self,
        consumer: &str,
        message: &Message,
        failure: &Failure,
        taken: Option<&TakenMessage>,
    ) -> ParkedFailure {
        let options = &self.context.options;
        let mut parked = ParkedFailure {
            replay_id: failure.replay_id.clone(),
            ..ParkedFailure::dead(failure.cause, failure.reason_without(&[&message.payload]))
        };
        let policy = self
            .context
            .retry_policy(consumer, &message.metadata, taken);
        match verdict(policy, options.backoff, failure, taken) {
            RetryVerdict::RetryAfter(delay) => parked.retry_after = Some(delay),
            RetryVerdict::WaitForRelease => {
                parked.failed_release = Some(self.context.release().await.to_owned());
            }
            RetryVerdict::Dead => {}
        }
        parked
    }

    /// Decides what happens to a parked message that failed again.
    pub(crate) async fn failed_retry(
        &self,
        lane: &DueLane,
        taken: &TakenMessage,
        failure: &Failure,
    ) -> FailedRetry {
        let consumer = &lane.consumer;
        let metadata = &taken.message.metadata;
        let parked = self
            .apply_retry_policy(consumer, &taken.message, failure, Some(taken))
            .await;
        let policy = self.context.options.policy(consumer);
        FailedRetry {
            id: taken.id,
            attempts: taken.attempts,
            attempt: taken.attempt(),
            own_lane: next_lane(policy, metadata, &lane.lane, &parked),
            failure: parked,
        }
    }

    /// Stores that a parked message failed again.
    pub(crate) async fn store_failure(
        &self,
        lane: &DueLane,
        taken: &TakenMessage,
        failure: &Failure,
    ) -> Result<StoredFailure, Error> {
        let failed = self.failed_retry(lane, taken, failure).await;
        let mut transaction = self.context.connections.begin_checked().await?;
        if self
            .lock_cancellation(&mut transaction, &lane.consumer, &taken.message)
            .await?
        {
            return self.remove_cancelled(transaction, lane, taken.id).await;
        }
        let stored = self.record_failure(&mut transaction, &failed).await?;
        #[cfg(feature = "sequences")]
        if let (Some(early), StoredFailure::Stored) = (&failure.early, stored)
            && early
                .can_run(&mut transaction, self.context.store(), &lane.consumer)
                .await?
        {
            // The message stays due.
            return transaction
                .rollback()
                .await
                .map(|()| StoredFailure::MessageGone);
        }
        self.finish_failure(transaction, stored, (lane, taken), (failure, &failed), None)
            .await
    }

    /// Returns whether a message is a cancelled job. That does not change until the transaction ends.
    async fn lock_cancellation(
        &self,
        transaction: &mut WriteTransaction,
        consumer: &str,
        message: &Message,
    ) -> Result<bool, Error> {
        let handler = self.context.handlers.find(consumer, &message.metadata);
        if handler.is_some_and(|one| !one.registration.can_cancel()) {
            return Ok(false);
        }
        let store = self.context.store();
        let id = message.metadata.message_id.as_uuid();
        let locked = store.lock_cancellation(transaction.connection(), consumer, id);
        locked.await.map_err(Error::database(PARKING))
    }

    /// Removes a cancelled job from its lane, unless another instance is faster.
    async fn remove_cancelled(
        &self,
        mut transaction: WriteTransaction,
        lane: &DueLane,
        id: i64,
    ) -> Result<StoredFailure, Error> {
        let store = self.context.store();
        let first = store.take_message(transaction.connection(), &lane.consumer, &lane.lane);
        match first.await.map_err(Error::database(PARKING))? {
            TakeResult::Message(first) if first.id == id => transaction.commit().await?,
            _ => transaction.rollback().await?,
        }
        Ok(StoredFailure::MessageGone)
    }

    /// Like [`store_failure`](Self::store_failure), as the end of the transaction that has locked the message's call.
    pub(crate) async fn commit_failure(
        &self,
        mut transaction: WriteTransaction,
        lane: &DueLane,
        taken: &TakenMessage,
        (failure, failed): (&Failure, &FailedRetry),
        call: Option<&CallRow>,
    ) -> Result<StoredFailure, Error> {
        let stored = self.record_failure(&mut transaction, failed).await?;
        self.finish_failure(transaction, stored, (lane, taken), (failure, failed), call)
            .await
    }

    pub(crate) async fn record_failure(
        &self,
        transaction: &mut WriteTransaction,
        failed: &FailedRetry,
    ) -> Result<StoredFailure, Error> {
        let store = self.context.store();
        let recorded = store
            .record_failed_retries(transaction.connection(), &[failed])
            .await
            .map_err(Error::database("recording a failed attempt"))?;
        Ok(match recorded {
            0 => StoredFailure::MessageGone,
            _ => StoredFailure::Stored,
        })
    }

    /// Commits and counts a recorded failure, and wakes the other releases that try the message.
    async fn finish_failure(
        &self,
        transaction: WriteTransaction,
        stored: StoredFailure,
        (lane, taken): (&DueLane, &TakenMessage),
        (failure, failed): (&Failure, &FailedRetry),
        call: Option<&CallRow>,
    ) -> Result<StoredFailure, Error> {
        if stored == StoredFailure::MessageGone {
            return transaction.commit().await.map(|()| stored);
        }
        let dead = failed.failure.retry_after.is_none().then_some(DeadLetter {
            consumer: &lane.consumer,
            message: &taken.message,
            failure,
            call,
        });
        let is_finished = self.commit(transaction, dead).await?;
        // The failure of the other release was already counted as a dead letter.
        if taken.failed_release.is_none() && !is_finished {
            self.count_failure(&lane.consumer, &taken.message, &failed.failure);
        }
        if waits_for_release(&failed.failure) {
            self.context.service.signal(Signal::Parked);
        }
        Ok(stored)
    }

    pub(crate) fn count_failure(&self, consumer: &str, message: &Message, failure: &ParkedFailure) {
        let context = &self.context;
        if failure.retry_after.is_some() {
            return context.counters.retried(consumer);
        }
        context.counters.dead(consumer);
        let topic = match context.handlers.names.shown(consumer) {
            "" => "dead letter without a consumer".to_owned(),
            name => format!("dead letter of consumer {name}"),
        };
        let cause = &failure.cause;
        let id = message.metadata.message_id;
        let text = format!("{topic}: {cause} (message {id}); see `outbox messages list`");
        context.health.log(Level::ERROR, &topic, text);
    }
}

fn call_of(handler: Handler) -> Option<&'static str> {
    handler.registration.after.map(|call| call.name)
}

/// If it fails, the job waits without a key, and its attempt reports the failure.
fn position_of(handler: Handler, message: &Message) -> Option<QueuePosition> {
    handler.position(message).ok().flatten()
}

fn untried<'a>(
    handler: Handler,
    key: &'a str,
    message: &'a Message,
    reason: ParkReason,
) -> MessageToPark<'a> {
    MessageToPark {
        call: call_of(handler),
        ..MessageToPark::untried(handler.registration.consumer, Some(key), message, reason)
    }
}

fn is_for_others(to_park: MessageToPark<'_>) -> bool {
    to_park
        .failure
        .map_or(to_park.waits_for_program, waits_for_release)
}

/// Whether another release tries the message once more.
const fn waits_for_release(failure: &ParkedFailure) -> bool {
    failure.failed_release.is_some()
}
