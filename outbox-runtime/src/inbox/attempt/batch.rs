use std::ptr;

use time::OffsetDateTime;
use tokio::time::Instant;
use tracing::{Instrument, debug};

use super::claim::Origin;
use super::record::{Attempt, count_delivered};
use super::steps::{Attempts, catch_panics};
use crate::error::error_text;
use crate::handler::BatchEntry;
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::keys::KeyedMessage;
use crate::inbox::limits::{HandlerSlot, OpenTransaction};
use crate::service::WriteTransaction;
use crate::store::{Backend, Claim, ClaimResult};
use crate::telemetry::spans;
use crate::unit_of_work::{CommitProgress, WrittenChanges};

/// An attempt with several delivered messages of a consumer, in one transaction. No two of them have the same key.
pub(crate) struct Batch<'a, DB: Backend> {
    attempts: &'a Attempts<DB>,
    items: Vec<Item<'a, DB>>,
}

struct Item<'a, DB: Backend> {
    keyed: KeyedMessage<'a, DB>,
    lane: String,
    published_at: Option<OffsetDateTime>,
    attempt: Attempt<'a, DB>,
}

/// The new messages of a batch handler, in the order of their delivery.
struct Slice<'a, DB: Backend> {
    entry: &'static BatchEntry<DB>,
    first: &'a Item<'a, DB>,
    messages: Vec<KeyedMessage<'a, DB>>,
}

impl<'a, DB: Backend> Batch<'a, DB> {
    /// Each message comes with its publish time, if the broker stores it.
    pub(crate) fn begin(
        attempts: &'a Attempts<DB>,
        messages: impl Iterator<Item = (KeyedMessage<'a, DB>, Option<OffsetDateTime>)>,
    ) -> Self {
        let now = Instant::now();
        let items = messages.map(|(keyed, published_at)| Item {
            keyed,
            lane: keyed.message.metadata.lane(),
            published_at,
            // If the batch fails, the next attempt is also the first for the retry policy.
            attempt: Attempt::begin(keyed.handler, keyed.message, 1, now),
        });
        Self {
            attempts,
            items: items.collect(),
        }
    }

    /// Handles all messages or none, and records the result.
    pub(crate) async fn run(self, slot: &mut HandlerSlot<'_>) -> Result<(), Failure> {
        let (attempts, size) = (self.attempts, self.items.len());
        let context = &attempts.context;
        match attempts.unless_lost(Box::pin(self.handle(slot))).await {
            Ok(effects) => {
                for (item, effect) in self.items.iter().zip(effects) {
                    attempts.recorder.succeeded(&item.attempt, effect, slot);
                    count_delivered(context, effect, item.keyed.handler, item.published_at);
                }
                context.counters.batch(size);
                Ok(())
            }
            Err(failure) => {
                for item in &self.items {
                    spans::outcome(&item.attempt.span, "rolled_back");
                }
                // A message that also fails alone is logged and counted then.
                debug!(
                    reason = error_text::cause(&failure.reason, None),
                    messages = size,
                    "a batch was rolled back; its messages are handled one by one"
                );
                context.counters.batch_rolled_back(size);
                Err(failure)
            }
        }
    }

    /// Claims all messages, calls their handlers, and commits.
    async fn handle(&self, slot: &HandlerSlot<'_>) -> Result<Vec<Effect>, Failure> {
        let (attempts, claims) = (self.attempts, &self.attempts.claims);
        let (open, results) = catch_panics(self.claim()).await?;
        let (mut transaction, connected_at) = (open.transaction, open.connected_at);
        if results
            .iter()
            .all(|&result| result == ClaimResult::Duplicate)
        {
            transaction.abandon();
            return Ok(vec![Effect::Duplicate; self.items.len()]);
        }
        let start = Instant::now();
        let mut written = WrittenChanges::default();
        let mut effects = Vec::with_capacity(self.items.len());
        let (mut slices, mut server_process) = (Vec::new(), None);
        for (item, result) in self.items.iter().zip(results) {
            let keyed = item.keyed;
            let effect = match claims.verify(&mut transaction, keyed, result).await? {
                ClaimResult::First { process } if Slice::add(&mut slices, item) => {
                    server_process = process;
                    Effect::Committed
                }
                ClaimResult::First { process } => {
                    let origin = Origin::Delivered { connected_at };
                    let called = self.call(transaction, item, origin, process).await;
                    slot.handler_ended();
                    let (effect, (next, changes)) =
                        called.map_err(|failure| item.blame(failure))?;
                    transaction = next;
                    written.add(changes);
                    effect
                }
                ClaimResult::Duplicate => Effect::Duplicate,
                ClaimResult::LaneParked => attempts.park_behind(&mut transaction, keyed).await?,
            };
            effects.push(effect);
        }
        // The messages are of different aggregates, so those of a slice can follow the others.
        for slice in &slices {
            let called = self.call_with_all(transaction, slice, server_process).await;
            slot.handler_ended();
            let (next, changes) = called.map_err(|failure| slice.redact(failure))?;
            transaction = next;
            written.add(changes);
        }
        self.commit(transaction, connected_at, &written, start)
            .await?;
        Ok(effects)
    }

    /// Returns the results in the order of the items.
    async fn claim(&self) -> Result<(OpenTransaction, Vec<ClaimResult>), Failure> {
        // All batches claim in the order of the keys, so that they don't deadlock.
        let mut by_key: Vec<_> = self.items.iter().enumerate().collect();
        by_key.sort_unstable_by_key(|(_, item)| item.keyed.key);
        let rows: Vec<Claim<'_>> = by_key
            .iter()
            .map(|(_, item)| item.keyed.claim(Some(&item.lane)))
            .collect();
        let claims = &self.attempts.claims;
        let (mut open, results) = claims.claim_all(&rows).await?;
        for ((_, item), &result) in by_key.iter().zip(&results) {
            if result == ClaimResult::Duplicate {
                open = claims.confirm_duplicate(open, item.keyed).await?;
            }
        }
        let mut results: Vec<_> = by_key.iter().map(|(index, _)| index).zip(results).collect();
        results.sort_unstable_by_key(|(index, _)| *index);
        Ok((
            open,
            results.into_iter().map(|(_, result)| result).collect(),
        ))
    }

    /// Calls the handler and writes its changes. The transaction stays open.
    async fn call(
        &self,
        transaction: WriteTransaction,
        item: &Item<'_, DB>,
        origin: Origin<'_>,
        process: Option<i32>,
    ) -> Result<(Effect, (WriteTransaction, WrittenChanges)), Failure> {
        let caller = &self.attempts.caller;
        // The batch commits after all handlers.
        let progress = CommitProgress::default();
        let handle = Box::pin(async {
            let called = caller.call(transaction, item.keyed, origin).await?;
            Ok((called.effect, called.unit_of_work.into_transaction().await?))
        });
        let handle = catch_panics(caller.limit_time(handle, item.keyed, process, &progress));
        handle.instrument(item.attempt.span.clone()).await
    }

    /// Like [`call`](Self::call), for a batch handler. Its span and its reports name the first message.
    async fn call_with_all(
        &self,
        transaction: WriteTransaction,
        slice: &Slice<'_, DB>,
        process: Option<i32>,
    ) -> Result<(WriteTransaction, WrittenChanges), Failure> {
        let (caller, first) = (&self.attempts.caller, slice.first.keyed);
        let progress = CommitProgress::default();
        let handle = Box::pin(async {
            let called = caller.call_with_all(transaction, slice.entry, &slice.messages, first);
            Ok(called.await?.into_transaction().await?)
        });
        let handle = catch_panics(caller.limit_time(handle, first, process, &progress));
        handle.instrument(slice.first.attempt.span.clone()).await
    }

    /// Commits, and keeps the connection if another message waits for one. `start` is when the first handler began.
    async fn commit(
        &self,
        transaction: WriteTransaction,
        connected_at: Instant,
        written: &WrittenChanges,
        start: Instant,
    ) -> Result<(), Failure> {
        let (outbox, connections) = (
            &self.attempts.context.outbox,
            &self.attempts.limits.connections,
        );
        let after = connections.after_commit(connected_at);
        let commit = async {
            if let Some(next) = transaction
                .commit_then(&*outbox.inner.store, after, written.needs_check)
                .await?
            {
                connections.keep(next, connected_at);
            }
            outbox.inner.committed(written).await
        };
        let committed = commit.await;
        let outcome = committed.as_ref().map_or("transient", |()| "committed");
        outbox.inner.record_commit(outcome, start.elapsed());
        committed.map_err(Failure::of_commit)
    }
}

impl<'a, DB: Backend> Slice<'a, DB> {
    /// Adds a message to the slice of its handler. Returns `false` if the handler takes a single envelope.
    fn add(slices: &mut Vec<Self>, item: &'a Item<'a, DB>) -> bool {
        let handler = item.keyed.handler.registration;
        let is_own = |slice: &&mut Self| ptr::eq(slice.first.keyed.handler.registration, handler);
        if let Some(slice) = slices.iter_mut().find(is_own) {
            slice.messages.push(item.keyed);
        } else if let Some(entry) = handler.batch_entry() {
            slices.push(Self {
                entry,
                first: item,
                messages: vec![item.keyed],
            });
        } else {
            return false;
        }
        true
    }

    /// Removes all payloads from a failure.
    fn redact(&self, mut failure: Failure) -> Failure {
        for keyed in &self.messages {
            let payload = Some(keyed.message.payload.as_str());
            failure.reason = error_text::remove_payload(payload, failure.reason);
        }
        failure
    }
}

impl<DB: Backend> Item<'_, DB> {
    /// Names this message in the failure of its batch, without its payload.
    fn blame(&self, mut failure: Failure) -> Failure {
        let message = self.keyed.message;
        let cause = error_text::cause(&failure.reason, Some(&message.payload));
        failure.reason = format!("message {}: {cause}", message.metadata.message_id);
        failure
    }
}
