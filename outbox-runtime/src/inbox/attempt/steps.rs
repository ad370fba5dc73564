//! One transaction that inserts the inbox rows of messages, calls their handlers, and commits.
//!
//! This file carries the third guarantee. If the key were stored before or after the handler's changes, a crash between the two
//! would lose the effect or repeat it. In one transaction, a redelivery either finds the key or finds that nothing has happened.

use std::mem;
use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::time::Instant;
use tracing::{Instrument, Span};

use super::batching::Batching;
use super::call::{Called, HandlerCaller};
use super::calls::Calls;
use super::early_commit::OpenReservations;
use super::record::Attempt;
use super::reserve::{Item, Row, reserve};
use crate::domain::Message;
use crate::inbox::admission::{Admission, Running, Ticket};
use crate::inbox::context::Context;
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::incidents::ReplayCheck;
use crate::inbox::keys::KeyedMessage;
use crate::inbox::parking::Parking;
use crate::inbox::prechecks::{AddedHandlers, PrecheckVerdict, Prechecks};
use crate::inbox::sharing::Sharing;
use crate::service::{AfterCommit, WriteTransaction, dead_connection};
use crate::store::{Cause, Error, MessageToPark, ParkReason, ParkResult, ReserveResult};
use crate::unit_of_work::{CommitProgress, WrittenChanges};

/// Maximum time for which a batch of grouped handlers waits for a row. It holds many others, in no order that the rest of
/// the program could follow. So it gives way before the database would fail another transaction for a deadlock.
const GROUP_LOCK_WAIT: Duration = Duration::from_millis(100);

/// Makes attempts with delivered and parked messages.
pub(crate) struct Attempts {
    pub(crate) context: Arc<Context>,
    pub(crate) admission: Admission,
    pub(crate) parking: Parking,
    pub(crate) prechecks: Prechecks,
    pub(crate) batching: Batching,
    pub(crate) caller: HandlerCaller,
    pub(crate) sharing: Option<Arc<Sharing>>,
}

/// What the commit of an attempt needs and reports.
pub(super) struct End<'a> {
    pub(super) open: &'a mut OpenReservations,
    pub(super) progress: &'a CommitProgress,
    /// When the connection left the pool, if it can be kept.
    pub(super) connected_at: Option<Instant>,
}

impl Attempts {
    pub(crate) fn new(context: &Arc<Context>, admission: Admission, added: AddedHandlers) -> Self {
        let sharing = Sharing::new(context, &admission.slots);
        Self {
            context: Arc::clone(context),
            parking: Parking::new(context),
            prechecks: Prechecks {
                context: Arc::clone(context),
                replays: Arc::new(ReplayCheck::new(context)),
                added,
            },
            batching: Batching::new(context, &admission.slots),
            caller: HandlerCaller::new(
                context,
                sharing.as_ref().map(|all| Arc::clone(&all.pending)),
            ),
            sharing,
            admission,
        }
    }

    /// Handles messages of one consumer and of different lanes: all of them, or none after an error or a panic.
    /// `taken_in` is the transaction that has taken them, if they were parked.
    pub(crate) async fn run(
        &self,
        ticket: &Running<'_, '_>,
        items: &[Item<'_>],
        taken_in: Option<WriteTransaction>,
    ) -> Result<(), Failure> {
        let start = Instant::now();
        let mut attempts: Vec<_> = items
            .iter()
            .map(|item| Attempt::begin(item, items.len() > 1, start))
            .collect();
        let span = match &*attempts {
            [only] => only.span.clone(),
            _ => Span::none(),
        };
        let mut open = OpenReservations::default();
        let progress = CommitProgress::default();
        let steps =
            Box::pin(self.steps(ticket, items, &mut attempts, taken_in, &mut open, &progress));
        let mut result = self.guarded(steps, span).await;
        if result.is_err()
            && open.needs_check(&progress)
            && Box::pin(self.repair_early_commit(&open, items, &mut attempts)).await
        {
            result = Ok(());
        }
        self.record(ticket, &attempts, result)
    }

    /// Records that a message with an empty handler is handled, because its key was stored with its answer.
    pub(crate) fn record_empty(&self, ticket: &Ticket<'_>, handler: Handler, message: &Message) {
        let item = Item::delivered(handler, message);
        let mut attempt = Attempt::begin(&item, false, Instant::now());
        attempt.effect = Effect::Committed;
        let _ = self.record(ticket, &[attempt], Ok(()));
    }

    /// Turns a panic and a dead connection into failures. Both drop the transaction, which rolls it back.
    pub(super) async fn guarded<E: From<Failure>>(
        &self,
        steps: impl Future<Output = Result<(), E>>,
        span: Span,
    ) -> Result<(), E> {
        let steps = AssertUnwindSafe(steps).catch_unwind().instrument(span);
        tokio::select! {
            biased;
            result = steps => result.unwrap_or_else(|panic| Err(Failure::of_panic(&*panic).into())),
            // Its commit may have succeeded.
            () = self.context.service.connections_lost() => {
                Err(Failure::of_commit(Error::database("handling a message")(dead_connection())).into())
            }
        }
    }

    /// Records the result of attempts, and returns it.
    pub(super) fn record(
        &self,
        ticket: &Ticket<'_>,
        attempts: &[Attempt<'_>],
        mut result: Result<(), Failure>,
    ) -> Result<(), Failure> {
        let context = &*self.context;
        let is_handled =
            result.is_ok() && attempts.iter().any(|one| one.effect == Effect::Committed);
        if let Some(first) = attempts
            .first()
            .filter(|_| is_handled && ticket.succeeded())
        {
            // The batches that an outage has rolled back were not too large.
            self.batching
                .reset(first.item.handler.registration.consumer);
        }
        if let (Some(sharing), [only]) = (&self.sharing, attempts) {
            let choice = &sharing.choice;
            let handler = only.item.handler;
            match (&result, only.footprint) {
                (Ok(()), Some(footprint)) => choice.committed(handler, footprint),
                (Ok(()), None) => {}
                (Err(failure), _) => choice.failed(handler, failure.cause.is_conflict()),
            }
        }
        match (&mut result, attempts) {
            (Ok(()), all) => Attempt::succeeded(all, context, &self.parking.commits),
            (Err(failure), [only]) => only.failed(context, ticket, failure),
            (Err(failure), all) => Attempt::rolled_back(all, context, failure),
        }
        if let [_, second, ..] = attempts {
            self.batching.record(
                second.item.handler.registration.consumer,
                attempts.len(),
                result.is_ok(),
            );
        } else if result.is_err() || attempts.iter().any(|one| one.effect != Effect::Duplicate) {
            self.admission.crashes.count_attempt();
        }
        result
    }

    /// Reserves the keys, calls and commits, and sets the effects of the attempts.
    async fn steps(
        &self,
        ticket: &Ticket<'_>,
        items: &[Item<'_>],
        attempts: &mut [Attempt<'_>],
        taken_in: Option<WriteTransaction>,
        open: &mut OpenReservations,
        progress: &CommitProgress,
    ) -> Result<(), Failure> {
        let expects_duplicates = &self.admission.crashes.expects_duplicates;
        let keys = self.sharing.as_ref().map(|sharing| &sharing.keys);
        // It waits if another instance is running the handler of one of the messages.
        let reserving = pin!(reserve(
            &self.context,
            items,
            taken_in,
            keys,
            expects_duplicates
        ));
        let consumer = items
            .first()
            .map_or("", |one| one.handler.registration.consumer);
        let Some(mut reserved) = self.admission.note_if_slow(consumer, reserving).await? else {
            return Ok(());
        };
        let mut transaction = reserved.transaction;
        let calls = self
            .verify(&mut transaction, &mut reserved.rows, attempts, open)
            .await?;
        let is_batch = items.len() > 1;
        if let Some(item) = items
            .iter()
            .find(|item| is_batch && item.handler.registration.is_grouped)
        {
            transaction.batch_lock = self.batching.batch_lock(item.handler.registration.consumer);
            let limited = self
                .context
                .store()
                .limit_lock_waits(transaction.connection(), GROUP_LOCK_WAIT);
            limited
                .await
                .map_err(Error::database("beginning a batch"))?;
        }
        let end = End {
            open,
            progress,
            connected_at: reserved.connected_at,
        };
        self.call_each(ticket, transaction, calls, is_batch, end)
            .await
    }

    /// Returns the calls for the messages that have a reservation and need their handler.
    async fn verify<'a, 'b: 'a, 'r: 'a>(
        &'a self,
        transaction: &mut WriteTransaction,
        rows: &'a mut [Row<'r>],
        attempts: &'a mut [Attempt<'b>],
        open: &mut OpenReservations,
    ) -> Result<Calls<'a, 'b>, Failure> {
        let context = &*self.context;
        let mut calls = Calls::new(&self.batching);
        let new = rows.iter().filter(|row| row.is_new());
        let new = Vec::from_iter(new.map(|row| match row.item.parked {
            Some((lane, taken)) => row.keyed().taken_from(lane, taken),
            None => KeyedMessage {
                may_be_late: row.item.answer.is_some(),
                ..row.keyed()
            },
        }));
        let mut verdicts = self.prechecks.run(transaction, &new).await?.into_iter();
        for (index, (row, attempt)) in rows.iter_mut().zip(attempts).enumerate() {
            let consumer = row.item.handler.registration.consumer;
            let key = row.keyed().key;
            if row.result == ReserveResult::LaneParked {
                let to_park = MessageToPark::untried(
                    consumer,
                    Some(key),
                    row.item.message,
                    ParkReason::Behind,
                );
                let parked = Box::pin(self.parking.park_in(transaction, to_park)).await?;
                if matches!(parked, ParkResult::First | ParkResult::Behind) {
                    attempt.effect = Effect::Parked;
                }
            }
            match row.is_new().then(|| verdicts.next()).flatten() {
                Some(PrecheckVerdict::Run(replacement)) => row.replacement = replacement,
                Some(PrecheckVerdict::Duplicate) | None => continue,
                Some(PrecheckVerdict::Dropped) => {
                    let released =
                        context
                            .store()
                            .release_key(transaction.connection(), consumer, key);
                    Box::pin(released)
                        .await
                        .map_err(Error::database("dropping a message"))?;
                    continue;
                }
            }
            attempt.effect = Effect::Committed;
            if context.service.database.commits_implicitly {
                open.add(index, row);
            }
            calls.add(row, attempt);
        }
        Ok(calls)
    }

    /// Makes the calls one after another, each under its timeout. The last one commits all.
    async fn call_each(
        &self,
        ticket: &Ticket<'_>,
        mut transaction: WriteTransaction,
        mut calls: Calls<'_, '_>,
        is_batch: bool,
        mut end: End<'_>,
    ) -> Result<(), Failure> {
        let progress = end.progress;
        let mut written = WrittenChanges::default();
        while let Some(call) = calls.pop() {
            let first = call.first.0;
            let more = call.more_rows();
            let spans = call.group_spans();
            let is_own_span = is_batch && spans.is_empty();
            let span = if is_own_span {
                call.first.1.span.clone()
            } else {
                Span::none()
            };
            end.open.begin_call(&calls);
            let handle = Box::pin(async {
                let called = self
                    .caller
                    .call(transaction, first, &more, spans, &mut written)
                    .await?;
                calls.finish(call, &called);
                if calls.is_empty() {
                    return self
                        .commit(called, mem::take(&mut written), &mut end)
                        .await
                        .map(|()| None);
                }
                let (transaction, changes) = called.work.write().await?;
                written.add(changes);
                end.open.finish_call(&calls);
                Ok(Some(transaction))
            });
            let consumer = first.item.handler.registration.consumer;
            let handle = self.admission.note_if_slow(consumer, handle);
            match self
                .caller
                .limit_time(
                    handle,
                    (first.item, 1 + more.len()),
                    || first.process(),
                    progress,
                )
                .instrument(span)
                .await?
            {
                Some(next) => transaction = next,
                None => return Ok(()),
            }
            ticket.handler_ended();
        }
        Ok(transaction.commit().await?)
    }

    /// Commits, and keeps the connection if another message waits for one.
    pub(super) async fn commit(
        &self,
        mut called: Called,
        earlier: WrittenChanges,
        end: &mut End<'_>,
    ) -> Result<(), Failure> {
        let connections = &self.context.connections;
        let after = end
            .connected_at
            .map_or(AfterCommit::ReturnConnection, |at| {
                connections.after_commit(at)
            });
        let next = called.work.commit_with(earlier, after, end.progress).await;
        let next = next.map_err(|error| {
            called.notes.add_error(&error);
            end.open.is_commit_refused = error.has_cause(Cause::TransactionOver);
            Failure::of_commit(error).with_notes(&called.notes)
        })?;
        if let Some((next, connected_at)) = next.zip(end.connected_at) {
            connections.keep(next, connected_at);
        }
        Ok(())
    }
}
