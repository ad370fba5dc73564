use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use futures_util::FutureExt;
use tokio::time::Instant;
use tracing::Instrument;

use super::call::{Called, HandlerCaller};
use super::claim::{Claimed, Claims, Origin, Source};
use super::crashes::CrashWatch;
use super::loops::Loops;
use super::record::{Attempt, Recorder};
use crate::domain::Message;
use crate::inbox::context::Context;
use crate::inbox::effect::Effect;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::incidents::{RecentCommits, ReplayCheck};
use crate::inbox::keys::KeyedMessage;
use crate::inbox::limits::{HandlerSlot, Limits};
use crate::inbox::parking::Parking;
use crate::service::{AfterCommit, WriteTransaction, dead_connection};
use crate::store::{Backend, ClaimResult, ConsumerList, Error, MessageToPark, ParkResult};
use crate::unit_of_work::CommitProgress;

/// Makes attempts with delivered and parked messages.
pub(crate) struct Attempts<DB: Backend> {
    pub(super) context: Arc<Context<DB>>,
    pub(super) limits: Arc<Limits<DB>>,
    pub(super) claims: Arc<Claims<DB>>,
    pub(super) caller: HandlerCaller<DB>,
    pub(super) recorder: Recorder<DB>,
    parking: Arc<Parking<DB>>,
    pub(crate) crashes: Arc<CrashWatch<DB>>,
    pub(crate) loops: Arc<Loops>,
}

impl<DB: Backend> Attempts<DB> {
    pub(crate) fn new(
        context: &Arc<Context<DB>>,
        limits: &Arc<Limits<DB>>,
        parking: &Arc<Parking<DB>>,
        commits: &Arc<RecentCommits>,
        replays: &Arc<ReplayCheck<DB>>,
        list: &ConsumerList,
    ) -> Self {
        let (health, metrics) = (
            context.health.clone(),
            context.outbox.inner.metrics().clone(),
        );
        let loops = Arc::new(Loops::new(context.options.loop_threshold, health, metrics));
        let claims = Arc::new(Claims::new(context, limits, replays));
        Self {
            context: Arc::clone(context),
            limits: Arc::clone(limits),
            caller: HandlerCaller::new(context, limits, &loops),
            recorder: Recorder::new(context, commits),
            parking: Arc::clone(parking),
            crashes: Arc::new(CrashWatch::new(context, limits, &claims, list.has_leases)),
            claims,
            loops,
        }
    }

    /// Handles a message for one consumer: claim, call, commit, record.
    ///
    /// The inbox row, the handler's changes and its events are one transaction. After an error or a panic, all of it
    /// is rolled back. The caller must hold a permit and a [`RunGuard`](super::crashes::RunGuard).
    pub(crate) async fn run(
        &self,
        slot: &mut HandlerSlot<'_>,
        handler: Handler<DB>,
        message: &Message,
        source: Source<'_>,
    ) -> Result<Effect, Failure> {
        let (context, claims, caller) = (&self.context, &self.claims, &self.caller);
        let attempt = Attempt::begin(handler, message, source.attempt_number(), Instant::now());
        let steps = Box::pin(async {
            let Claimed::Open(claim) = claims.claim(handler, message, source).await? else {
                return Ok(Effect::Duplicate);
            };
            let (mut transaction, origin) = (claim.transaction, claim.origin);
            let keyed = KeyedMessage::new(handler, message, &claim.key);
            let effect = match claims.verify(&mut transaction, keyed, claim.result).await? {
                ClaimResult::First { process } => {
                    let progress = CommitProgress::default();
                    let handle = Box::pin(async {
                        let called = caller.call(transaction, keyed, origin).await?;
                        self.commit(called, origin, &progress).await
                    });
                    return caller.limit_time(handle, keyed, process, &progress).await;
                }
                ClaimResult::Duplicate => {
                    keyed.report_collision(context, &mut transaction).await?;
                    Effect::Duplicate
                }
                ClaimResult::LaneParked => {
                    Box::pin(self.park_behind(&mut transaction, keyed)).await?
                }
            };
            transaction.commit().await?;
            Ok(effect)
        });
        let steps = self.unless_lost(catch_panics(steps));
        let mut result = steps.instrument(attempt.span.clone()).await;
        match &mut result {
            Ok(effect) => self.recorder.succeeded(&attempt, *effect, slot),
            Err(failure) => self.recorder.failed(&attempt, failure, slot),
        }
        if !matches!(result, Ok(Effect::Duplicate)) {
            self.crashes.count_attempt();
        }
        result
    }

    /// Commits the unit of work of a handler, and keeps its connection if another message waits for one.
    async fn commit(
        &self,
        called: Called<DB>,
        origin: Origin<'_>,
        progress: &CommitProgress,
    ) -> Result<Effect, Failure> {
        let (mut notes, connections) = (called.notes, &self.limits.connections);
        let after = match origin {
            Origin::Delivered { connected_at } => connections.after_commit(connected_at),
            Origin::Parked { .. } => AfterCommit::ReturnConnection,
        };
        let next = called.unit_of_work.commit_then(after, progress).await;
        let next = next.map_err(|error| {
            notes.add_error(&error);
            Failure::of_commit(error).with_notes(&notes)
        })?;
        if let (Some(next), Origin::Delivered { connected_at }) = (next, origin) {
            connections.keep(next, connected_at);
        }
        Ok(called.effect)
    }

    /// Parks a message behind another one of its lane.
    pub(super) async fn park_behind(
        &self,
        transaction: &mut WriteTransaction,
        keyed: KeyedMessage<'_, DB>,
    ) -> Result<Effect, Error> {
        let consumer = keyed.handler.registration.consumer;
        let to_park = MessageToPark::untried(consumer, Some(keyed.key), keyed.message);
        Ok(match self.parking.park_in(transaction, to_park).await? {
            ParkResult::First | ParkResult::Behind => Effect::Parked,
            ParkResult::AlreadyParked | ParkResult::AlreadyHandled => Effect::Duplicate,
        })
    }

    /// Cancels an attempt whose connection is dead. Its commit may have succeeded.
    pub(super) async fn unless_lost<T>(
        &self,
        attempt: impl Future<Output = Result<T, Failure>>,
    ) -> Result<T, Failure> {
        tokio::select! {
            biased;
            result = attempt => result,
            () = self.context.outbox.inner.connections_lost() => {
                Err(Failure::of_commit(Error::database("handling a message")(dead_connection())))
            }
        }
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
