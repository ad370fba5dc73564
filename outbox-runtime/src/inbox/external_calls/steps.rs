//! Makes the external call of a message.
//!
//! If the runtime simply called the provider and then stored the answer, a crash between the two would leave no trace, and the
//! redelivery would charge again. So the call is *claimed* first: a row says that it may have been sent. Each step is one commit:
//!
//! | step | after a crash here |
//! |---|---|
//! | 1. Park the message, unless its way is direct (`inbox/plan.rs`). | The call was not sent. |
//! | 2. Claim the call, which stores its key for the provider. | The result is unknown, so `on_unknown` applies. |
//! | 3. Send the request, without a connection to the database. Store its result. | The handler runs. |
//! | 4. Run the handler. An empty one is part of step 3. | The message is a duplicate. |
//!
//! While the claim lasts, a parked message is not due, and a redelivered one is parked. So any instance continues after a
//! crash, as with other retries.

use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::join3;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::Level;

use super::claims::Claims;
use super::direct::{Direct, DirectLimits, HeldDelivery};
use super::handover::Handovers;
use super::new_calls::NewCalls;
use super::queue::Queue;
use super::rate::RateLimits;
use super::request::{CLAIMING, ClaimedCall, FailedRequest, PendingCall, STORING};
use crate::error::error_text::{self, Reason};
use crate::handler::{HandlerError, Lookup, OnUnknown};
use crate::inbox::admission::{RunGuard, Ticket, Work};
use crate::inbox::attempt::Attempts;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::keys::{KeyedMessage, key_of_parked};
use crate::inbox::plan::{CallStep, Facts, Way, plan};
use crate::inbox::prechecks::PrecheckVerdict;
use crate::service::WriteTransaction;
use crate::store::{DueLane, Error, FailureCode, NewAnswer, ParkReason, TakenMessage};
use crate::unit_of_work::retry;

const WAITS: &str =
    "it was running when a process ended, and waits for other messages that were running too";
const WITHOUT_CALL: &str = "another release has started an external call for this message, but the handler of this \
                            release has no `after`; deploy a release with the call, or discard the message";

/// Claims external calls, and stores their results.
pub(crate) struct ExternalCalls {
    pub(super) context: Arc<Context>,
    pub(super) attempts: Arc<Attempts>,
    pub(crate) new_calls: NewCalls,
    pub(super) claims: Arc<Claims>,
    handovers: Handovers,
    pub(super) rates: RateLimits,
    /// By the stored name of their consumer.
    pub(crate) queues: BTreeMap<&'static str, Queue>,
    pub(super) limits: DirectLimits,
}

/// The stored result of a request.
pub(crate) enum Sent {
    /// The message is handled.
    Finished,
    /// Its handler can run with this answer.
    Answered(String),
    /// The provider has responded. The call's row shows what follows.
    Responded,
    /// No request was sent, or it has failed.
    Failed,
}

impl ExternalCalls {
    pub(crate) fn new(attempts: &Arc<Attempts>, claims: &Arc<Claims>) -> Self {
        Self {
            context: Arc::clone(&attempts.context),
            attempts: Arc::clone(attempts),
            new_calls: NewCalls::new(&attempts.context),
            claims: Arc::clone(claims),
            handovers: Handovers::new(attempts.context.handlers.calls().map(|call| call.name)),
            rates: RateLimits::new(&attempts.context),
            queues: Queue::all(&attempts.context),
            limits: DirectLimits::new(&attempts.context),
        }
    }

    /// Returns the call that must be made before the handler can run, if any.
    pub(crate) async fn pending<'a>(
        &self,
        transaction: &mut WriteTransaction,
        handler: Handler,
        lane: &DueLane,
        taken: &'a TakenMessage,
    ) -> Result<Option<PendingCall<'a>>, Failure> {
        let call = match handler.registration.after {
            Some(call) if taken.answer.is_none() => call,
            // This handler may make the same request in its transaction.
            None if taken.call_id.is_some() => {
                return Err(Failure::of_handler(&HandlerError::undecodable(Reason(
                    WITHOUT_CALL.to_owned(),
                ))));
            }
            _ => return Ok(None),
        };
        let idempotency_key = key_of_parked(handler, taken)?;
        let keyed = KeyedMessage::new(handler, &taken.message, &idempotency_key);
        let store = self.context.store();
        let connection = transaction.connection();
        let (owner, _) = store
            .handled_under(connection, keyed.reservation(None, None))
            .await?;
        if owner.is_some() {
            // The attempt finds out whether it is a duplicate.
            return Ok(None);
        }
        let keyed = keyed.taken_from(&lane.lane, taken);
        let mut verdicts = self.attempts.prechecks.run(transaction, &[keyed]).await?;
        let Some(PrecheckVerdict::Run(replacement)) = verdicts.pop() else {
            // The attempt gets the same verdict, and finishes the message.
            return Ok(None);
        };
        let pending = PendingCall {
            position: handler.position(replacement.as_deref().unwrap_or(&taken.message))?,
            replacement,
            call,
            handler,
            taken,
            idempotency_key,
        };
        // The attempt finds the key of a merged job.
        let is_merged = self.merge_unique(transaction, lane, &pending).await?;
        Ok((!is_merged).then_some(pending))
    }

    /// Claims the call of a parked message, makes one request and stores its result.
    pub(crate) async fn make_parked(
        &self,
        lane: &DueLane,
        pending: PendingCall<'_>,
        work: Work,
    ) -> Result<Sent, Error> {
        let context = &self.context;
        let call = pending.call;
        let taken = pending.taken;
        let admission = &self.attempts.admission;
        let ticket = admission.admit(&lane.consumer, Some(call.name), work, None);
        let Some(mut ticket) = ticket.await.filter(Ticket::may_run) else {
            return Ok(Sent::Failed);
        };
        let way = plan(&self.attempts.facts_of_parked(pending.handler, taken));
        let is_combined = way
            == Way::ParkedCall {
                shares_statement: true,
            };
        let mut claimed = self
            .claim_new((lane, &pending), &mut ticket, is_combined)
            .await;
        if claimed.is_none() && ticket.may_run() {
            // With a stricter isolation level, two instances can conflict.
            let claim = retry(|| self.claim_call(lane, &pending));
            claimed = context.service.unless_lost(CLAIMING, claim).await?;
        }
        Ok(match claimed {
            Some(claimed) => self.send(lane, pending, claimed, ticket, None).await,
            None => Sent::Failed,
        })
    }

    /// Claims a call with the statement of `new_calls.rs` if `is_combined`. Returns `None` if it is not claimed. The caller can
    /// then claim it in a transaction, unless the ticket has lost its slot.
    pub(super) async fn claim_new(
        &self,
        (lane, pending): (&DueLane, &PendingCall<'_>),
        ticket: &mut Ticket<'_>,
        is_combined: bool,
    ) -> Option<ClaimedCall> {
        let claim = |handover| self.new_calls.claim(lane, pending, &self.claims, handover);
        let handover = self.handovers.take(pending.call.name);
        if let Some(handover) = &handover {
            if is_combined && let Some(claimed) = claim(Some(handover)).await {
                return Some(claimed);
            }
            let limit = self.context.options.timers.call_hold;
            handover.wait(ticket, limit, &self.context.stop).await;
        }
        (is_combined && ticket.may_run())
            .then(|| claim(None))?
            .await
    }

    /// Makes the request of a claimed call. Its slot or its handover lasts until the result is stored, so a crash leaves
    /// at most the call's `concurrency` results unknown.
    pub(super) async fn send<'a>(
        &'a self,
        lane: &DueLane,
        pending: PendingCall<'_>,
        claimed: ClaimedCall,
        mut ticket: Ticket<'a>,
        mut delivery: Option<HeldDelivery<'_>>,
    ) -> Sent {
        let context = &self.context;
        let mut held = self.claims.hold(pending.call, &claimed);
        let guard = match self.begin_request(&pending, &claimed).await {
            // Other suspects come first. A failed attempt could be its last, so it is postponed instead. If its claim
            // expires meanwhile, it is safely repeated.
            Ok(None) if pending.call.is_repeatable() => {
                Box::pin(self.claims.postpone(held)).await;
                return Sent::Failed;
            }
            Ok(Some(guard)) => Ok(guard),
            Ok(None) => Err(Failure::of_runtime(FailureCode::AfterSuspects, WAITS)),
            Err(error) => Err(error.into()),
        };
        let ended = CancellationToken::new();
        let request = async {
            let _ended = ended.drop_guard_ref();
            // After too many crashes, the ticket keeps the guard until the dead letter is stored.
            let running = guard.and_then(|guard| ticket.start(guard));
            let running = running.map_err(FailedRequest::not_sent)?;
            let result = pending.request(context, &running, &claimed, &held).await;
            // The guard ends before the result is stored, because another instance can retry the call from then on. Only a
            // dead letter keeps it, because building its failure event can crash too.
            let is_dead = async |failed: &FailedRequest| {
                let parking = &self.attempts.parking;
                let retry = parking.failed_retry(lane, pending.taken, &failed.failure);
                Box::pin(retry).await.failure.retry_after.is_none()
            };
            if !matches!(&result, Err(failed) if is_dead(failed).await) {
                ticket.end_guard().await;
            }
            result
        };
        let (result, (), parked_id) = join3(
            request,
            self.measure(pending.call, &ended),
            self.watch(&pending, &claimed, &ended, &mut delivery),
        )
        .await;
        Box::pin(
            self.rates
                .record(&claimed.row, pending.call.name, result.as_ref().err()),
        )
        .await;
        let mut parked_id = parked_id.or(pending.parked_id());
        if let (Err(_), None) = (&result, parked_id) {
            parked_id = self
                .park_claimed(&pending, &claimed, ParkReason::Failed)
                .await;
        }
        let is_first = claimed.row.attempts == 1 && context.service.database.has_atomic_operations;
        let mut handover = None;
        let sent = match &result {
            Ok(Lookup::Found(answer)) if is_first => {
                // Direct requests may use half of the prefetch, and the next call needs this one's share. If the call has
                // more slots than that half, it keeps its share, so that unstored answers can't fill the prefetch.
                if pending.call.concurrency <= context.options.prefetch / 2
                    && let Some(delivery) = &mut delivery
                {
                    delivery.room = None;
                }
                handover = self
                    .handovers
                    .offer(pending.call.name, claimed.row.id, &mut ticket);
                self.store_first_answer(&pending, &claimed, answer, parked_id)
                    .await
            }
            Ok(_) => Sent::Responded,
            Err(_) => Sent::Failed,
        };
        if matches!(sent, Sent::Failed | Sent::Responded) {
            Box::pin(self.store_result(lane, &pending, &claimed, &result, parked_id)).await;
        }
        drop(handover);
        held.is_releasable = false;
        drop(held);
        if matches!(sent, Sent::Finished) {
            self.attempts
                .record_empty(&ticket, pending.handler, &pending.taken.message);
        }
        ticket.finish().await;
        if parked_id != pending.parked_id() {
            context.parked.notify_one();
        }
        if let Some(delivery) = delivery {
            delivery.end(match &sent {
                _ if parked_id.is_some() => Direct::Finished,
                Sent::Finished => Direct::Finished,
                Sent::Answered(answer) => Direct::Answered(answer.clone()),
                Sent::Responded | Sent::Failed => Direct::Declined,
            });
        }
        sent
    }

    /// Only this task knows the result, so it tries until the shutdown deadline.
    async fn store_result(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
        result: &Result<Lookup<String>, FailedRequest>,
        parked_id: Option<i64>,
    ) {
        let context = &self.context;
        let name = pending.call.name;
        let new_id = parked_id.filter(|&id| result.is_err() && id != pending.taken.id);
        let parked = new_id.map(|id| TakenMessage::untried(id, pending.taken.message.clone()));
        let message = (pending.call, parked.as_ref().unwrap_or(pending.taken));
        let mut failures = 0_u32;
        loop {
            let store = async {
                match result {
                    Ok(lookup) => {
                        self.store_answer(claimed, lookup, parked_id.is_some())
                            .await
                    }
                    Err(failed) => self.store_failure(lane, message, claimed, failed).await,
                }
            };
            let Err(error) = context.service.unless_lost(STORING, store).await else {
                return;
            };
            failures = failures.saturating_add(1);
            let text = format!(
                "external call {name}: {}; retrying",
                error_text::of_error(&error)
            );
            context.health.log(Level::WARN, STORING, text);
            sleep(context.options.database_backoff(failures)).await;
        }
    }

    /// Tries the statement that the answers to first requests share.
    async fn store_first_answer(
        &self,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
        answer: &str,
        parked_id: Option<i64>,
    ) -> Sent {
        let row = &claimed.row;
        let registration = pending.handler.registration;
        // The row has the key of the first message that needed the call.
        let is_own = row.consumer == registration.consumer
            && row.idempotency_key == pending.idempotency_key
            && row.message_id == pending.taken.message.metadata.message_id.as_uuid();
        let facts = Facts {
            call: CallStep::Storing {
                is_handler_empty: registration.is_empty(),
            },
            ..self
                .attempts
                .facts(pending.handler, &pending.taken.message.metadata)
        };
        let new = NewAnswer {
            call_id: row.id,
            key: row.key,
            answer: answer.to_owned(),
            finishes: is_own && plan(&facts) == Way::WithAnswer,
            parked_id,
        };
        match self.new_calls.store_answer(new).await {
            Some(true) => Sent::Finished,
            Some(false) => Sent::Answered(answer.to_owned()),
            None => Sent::Responded,
        }
    }

    /// Waits until a request may run. Returns `None` if it is suspected of a crash, and other suspects come first.
    async fn begin_request(
        &self,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
    ) -> Result<Option<RunGuard>, Error> {
        let call = pending.call;
        let crashes = &self.attempts.admission.crashes;
        // Each repetition is watched, because it comes after the end of a claim, when other signs of a crash are gone.
        if claimed.row.attempts <= 1 && !crashes.watches_first_requests() {
            return Ok(Some(crashes.begin_unwatched().await));
        }
        let function = match call.on_unknown {
            OnUnknown::Ask(_) if claimed.was_unknown => format!("@ask {}", call.name),
            _ => format!("@call {}", call.name),
        };
        let attempt = (function, pending.taken.message.metadata.message_id);
        let start_by = claimed.claimed_at + call.timeout / 2;
        Box::pin(crashes.begin_watched(attempt, Some(start_by))).await
    }
}
