//! Handles several messages of a consumer in one transaction, with one claim and one commit.
//!
//! If anything in a batch fails, all of it is rolled back, and each message is handled alone. So parked messages,
//! counters and retries are the same as without batches. A batch does not wait for more messages.
//!
//! A message with several consumers is in a batch of each of them, one after another. So a consumer that hangs or fails
//! does not hold up the batches of others.

use std::collections::HashSet;
use std::sync::Arc;

use tokio::time::Instant;
use tokio_util::task::task_tracker::TaskTrackerToken;
use tracing::{Instrument, Span, debug};

use super::Pipeline;
use super::attempt::{Effect, Origin, catch_panics, claim_of, record_effect};
use super::batch_queue::BatchQueue;
use super::reused_keys::reused_key;
use crate::error::error_text;
use crate::inbox::connections::{Permit, return_to_pool};
use crate::inbox::consumer_limits::HandlerSlot;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::lanes::{OpenLane, ReceivedMessage};
use crate::store::{Backend, Claim, ClaimResult};
use crate::telemetry::spans;
use crate::unit_of_work::{CommitProgress, WriteTransaction, WrittenChanges};

/// A message of a batch, with its handler and idempotency key.
struct BatchMessage<DB: Backend> {
    lane: OpenLane,
    handler: Handler<DB>,
    key: String,
}

/// A message during an attempt.
struct BatchItem<'a, DB: Backend> {
    handler: Handler<DB>,
    received: &'a ReceivedMessage,
    key: &'a str,
    lane: String,
    span: Span,
}

impl<DB: Backend> Pipeline<DB> {
    /// Handles batches until the queue is empty or the consumer stops.
    pub(super) async fn run_batches(
        self: Arc<Self>,
        queue: Arc<BatchQueue>,
        mut worker: TaskTrackerToken,
    ) {
        while let Some((slot, permit)) = self.acquire(queue.consumer).await {
            let Some((token, lanes)) = queue.take(worker) else {
                return self.connections.return_unused().await;
            };
            worker = token;
            let must_park = self.limits.of(queue.consumer).must_park();
            match slot.filter(|_| !must_park) {
                // The future is large.
                Some(slot) => Box::pin(self.handle_batch(&queue, lanes, slot, permit)).await,
                // The messages are parked.
                None => self.handle_alone(lanes, Some(permit), false),
            }
        }
        // Dropped before the queue is cleared. Otherwise, a later message would start no worker and stay in the queue.
        drop(worker);
        queue.clear();
        self.connections.return_unused().await;
    }

    /// Handles the current messages of these lanes together if possible, otherwise one by one.
    async fn handle_batch(
        self: &Arc<Self>,
        queue: &BatchQueue,
        lanes: Vec<OpenLane>,
        mut slot: HandlerSlot<'_>,
        permit: Permit,
    ) {
        let (mut batch, mut single, later) = self.split_batch(lanes);
        if self.handlers.sagas().any(|saga| saga == queue.consumer) {
            // The keys begin with the saga's id. So all batches lock sagas in the same order, and don't deadlock.
            batch.sort_unstable_by(|one, other| one.key.cmp(&other.key));
        }
        let (size, mut permit) = (batch.len(), Some(permit));
        if size > 1 {
            let turn = self.shared_turn().await;
            let result = self.attempt_batch(&batch, &mut slot).await;
            drop(turn);
            // Others can use the permit during the acknowledgements.
            permit = None;
            let lanes: Vec<_> = batch.into_iter().map(|message| message.lane).collect();
            match result {
                Ok(()) => {
                    queue.succeeded(size);
                    self.finish_batch(lanes);
                }
                Err(failure) => {
                    queue.failed(size);
                    self.handle_alone(lanes, None, failure.is_in_doubt);
                }
            }
        } else {
            queue.succeeded(size);
            single.extend(batch.into_iter().map(|message| message.lane));
        }
        // Each of the others needs its own slot.
        drop(slot);
        self.handle_alone(single, permit, false);
        for lane in later {
            self.start(lane);
        }
    }

    /// Handles the current messages of these lanes one by one. The first one can use a permit.
    fn handle_alone(
        self: &Arc<Self>,
        lanes: Vec<OpenLane>,
        mut permit: Option<Permit>,
        is_in_doubt: bool,
    ) {
        for lane in lanes {
            self.spawn(Arc::clone(self).handle_lane(lane, permit.take(), is_in_doubt));
        }
    }

    /// Continues with the next consumer of each message, and finishes those that have no other one.
    fn finish_batch(self: &Arc<Self>, lanes: Vec<OpenLane>) {
        let mut finished = Vec::with_capacity(lanes.len());
        for mut lane in lanes {
            lane.current.finished_handlers += 1;
            let received = &lane.current;
            match self.has_recipients(&received.message.metadata, received.finished_handlers) {
                true => self.start(lane),
                false => finished.push(lane),
            }
        }
        if !finished.is_empty() {
            self.spawn(Arc::clone(self).finish_lanes(finished));
        }
    }

    /// The next handler of a message that has not finished with it. Returns `None` if the message can't be in a batch.
    pub(super) fn next_handler(&self, received: &ReceivedMessage) -> Option<Handler<DB>> {
        if received.decode_error.is_some() || received.is_near_delivery_limit {
            return None;
        }
        let mut handlers = self.handlers.accepting(&received.message.metadata);
        let next = handlers.nth(received.finished_handlers);
        // A message that needs an external call is parked.
        next.filter(|handler| handler.registration.after.is_none())
    }

    /// Splits messages into a batch, those that must be handled alone, and those that must wait because the batch has
    /// the same idempotency key.
    fn split_batch(
        &self,
        lanes: Vec<OpenLane>,
    ) -> (Vec<BatchMessage<DB>>, Vec<OpenLane>, Vec<OpenLane>) {
        let (mut batch, mut single, mut later) = (Vec::new(), Vec::new(), Vec::new());
        let mut seen = HashSet::new();
        for lane in lanes {
            let handler = self.next_handler(&lane.current);
            let key = handler.and_then(|handler| handler.key(&lane.current.message).ok());
            let has_values = |(handler, key): &(Handler<DB>, String)| {
                handler.registration.key_without_id(key).is_none()
            };
            match handler.zip(key).filter(has_values) {
                Some((handler, key)) if seen.insert(key.clone()) => {
                    batch.push(BatchMessage { lane, handler, key });
                }
                Some(_) => later.push(lane),
                None => single.push(lane),
            }
        }
        (batch, single, later)
    }

    /// Makes an attempt with a batch, and records its result.
    async fn attempt_batch(
        &self,
        batch: &[BatchMessage<DB>],
        slot: &mut HandlerSlot<'_>,
    ) -> Result<(), Failure> {
        let start = Instant::now();
        let items: Vec<_> = batch.iter().map(BatchMessage::item).collect();
        match self
            .unless_lost(Box::pin(self.commit_batch(&items, slot)))
            .await
        {
            Ok(effects) => {
                for (item, effect) in items.iter().zip(effects) {
                    let outcome = record_effect(&item.span, effect);
                    let registration = item.handler.registration;
                    self.counters
                        .attempted(registration, outcome, start.elapsed());
                    self.remember(effect, item.handler, &item.received.message);
                    self.count(effect, item.handler, item.received.published_at);
                    if effect == Effect::Committed {
                        slot.succeeded();
                    }
                }
                self.counters.batch(batch.len());
                Ok(())
            }
            Err(failure) => {
                for item in &items {
                    spans::outcome(&item.span, "rolled_back");
                }
                // A message that also fails alone is logged and counted then.
                debug!(
                    reason = error_text::cause(&failure.reason, None),
                    messages = batch.len(),
                    "a batch was rolled back; its messages are handled one by one"
                );
                self.counters.batch_rolled_back(batch.len());
                Err(failure)
            }
        }
    }

    /// Handles all items in one transaction. No two of them have the same key.
    async fn commit_batch(
        &self,
        items: &[BatchItem<'_, DB>],
        slot: &HandlerSlot<'_>,
    ) -> Result<Vec<Effect>, Failure> {
        let (mut transaction, connected_at, claimed) =
            catch_panics(self.claim_batch(items)).await?;
        if claimed
            .iter()
            .all(|&claimed| claimed == ClaimResult::Duplicate)
        {
            return_to_pool(transaction).await;
            return Ok(vec![Effect::Duplicate; items.len()]);
        }
        let start = Instant::now();
        let mut written = WrittenChanges::default();
        let mut effects = Vec::with_capacity(items.len());
        // The batch commits after all handlers.
        let progress = CommitProgress::default();
        for (item, claimed) in items.iter().zip(claimed) {
            let (handler, message) = (item.handler, &item.received.message);
            let claim = (handler.registration.consumer, item.key);
            let checked = self.check_replayed(&mut transaction, claim, &message.metadata, claimed);
            effects.push(match checked.await? {
                ClaimResult::Duplicate => Effect::Duplicate,
                ClaimResult::LaneParked => {
                    self.park_behind(&mut transaction, handler, message, item.key)
                        .await?
                }
                ClaimResult::First { process } => {
                    let attempt = async {
                        let origin = Origin::Delivered { connected_at };
                        let unit_of_work = self.call(transaction, handler, message, origin).await?;
                        Ok((
                            Effect::of(&unit_of_work),
                            unit_of_work.into_transaction().await?,
                        ))
                    };
                    let attempt =
                        self.limit_time(Box::pin(attempt), handler, message, process, &progress);
                    let result = catch_panics(attempt).instrument(item.span.clone()).await;
                    slot.handler_ended();
                    let (effect, (next, changes)) = result.map_err(|mut failure| {
                        let id = message.metadata.message_id;
                        let cause = error_text::cause(&failure.reason, Some(&message.payload));
                        failure.reason = format!("message {id}: {cause}");
                        failure
                    })?;
                    transaction = next;
                    written.add(changes);
                    effect
                }
            });
        }
        let after = self.connections.after_commit(connected_at);
        let commit = async {
            if let Some(next) = transaction.commit_then(after, written.needs_check).await? {
                self.connections.keep(next, connected_at).await;
            }
            self.outbox.committed(&written).await
        };
        let committed = commit.await;
        let outcome = committed.as_ref().map_or("transient", |()| "committed");
        self.outbox.record_commit(outcome, start.elapsed());
        committed.map_err(Failure::of_commit)?;
        Ok(effects)
    }

    /// Claims all items with one statement. Returns the results in the order of the items.
    async fn claim_batch(
        &self,
        items: &[BatchItem<'_, DB>],
    ) -> Result<(WriteTransaction<DB>, Instant, Vec<ClaimResult>), Failure> {
        // All batches claim in the order of the keys, so that they don't deadlock.
        let mut by_key: Vec<_> = items.iter().enumerate().collect();
        by_key.sort_unstable_by_key(|(_, item)| item.key);
        let claims: Vec<Claim<'_>> = by_key
            .iter()
            .map(|(_, item)| {
                let message = &item.received.message;
                claim_of(item.handler, message, item.key, Some(&item.lane))
            })
            .collect();
        let queries = &self.outbox.inner.queries;
        let mut open = self.connections.begin().await?;
        let claimed = loop {
            match DB::claim_all(open.transaction.connection(), queries, &claims).await {
                // The kept connection may be broken. Nothing was written yet.
                Err(_) if open.is_reused => open = self.connections.replace(open).await?,
                claimed => break claimed.inspect_err(|error| self.outbox.notice(error))?,
            }
        };
        for (((_, item), &claim), &claimed) in by_key.iter().zip(&claims).zip(&claimed) {
            if claimed != ClaimResult::Duplicate {
                continue;
            }
            let transaction = &mut open.transaction;
            if self.is_key_reused(transaction, item.handler, claim).await? {
                return_to_pool(open.transaction).await;
                return Err(reused_key());
            }
            self.check_duplicate(transaction, item.handler, claim.metadata, item.key)
                .await?;
        }
        let mut claimed: Vec<_> = by_key.iter().map(|(index, _)| index).zip(claimed).collect();
        claimed.sort_unstable_by_key(|(index, _)| *index);
        let claimed = claimed.into_iter().map(|(_, claimed)| claimed).collect();
        Ok((open.transaction, open.connected_at, claimed))
    }
}

impl<DB: Backend> BatchMessage<DB> {
    fn item(&self) -> BatchItem<'_, DB> {
        let received = &self.lane.current;
        let metadata = &received.message.metadata;
        BatchItem {
            handler: self.handler,
            received,
            key: &self.key,
            lane: metadata.lane(),
            // If the batch fails, the next attempt is also the first for the retry policy.
            span: spans::handle(metadata, self.handler.name, 1),
        }
    }
}
