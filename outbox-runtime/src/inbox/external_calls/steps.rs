//! Makes the external call of a message. Each step is one commit:
//!
//! | step | after a crash here |
//! |---|---|
//! | 1. Park the message (`pipeline/dispatch.rs`), unless `direct.rs` takes it. | The call was not sent. |
//! | 2. The claim stores the key and a lease. | The result is unknown: `on_unknown` applies. |
//! | 3. [`request`](PendingCall::request) runs without a connection. Its result is stored. | The handler runs. |
//! | 4. Run the handler. An empty one is part of step 3. | The message is a duplicate. |
//!
//! During the lease, a parked message is not due, and a redelivered one is parked. So any instance continues after a
//! crash, as with other retries.

use std::sync::Arc;

use futures_util::future::join;
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::Level;

use super::claims::Claims;
use super::direct::{Direct, DirectLimits, HeldDelivery};
use super::new_calls::NewCalls;
use super::rate::RateLimits;
use super::request::{CLAIMING, ClaimedCall, FailedRequest, PendingCall, STORING};
use crate::domain::Metadata;
use crate::error::error_text;
use crate::handler::{CallRegistration, HandlerError, Lookup, OnUnknown};
use crate::inbox::admission::{RunGuard, Ticket, Work};
use crate::inbox::attempt::Attempts;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::keys::{KeyedMessage, key_of_parked};
use crate::inbox::prechecks::Verdict;
use crate::service::WriteTransaction;
use crate::store::{DueLane, Error, NewAnswer, TakenMessage};
use crate::unit_of_work::retry;

const WITHOUT_CALL: &str = "another release has started an external call for this message, but the handler of this \
                            release has no `after`; deploy a release with the call, or discard the message";

/// Claims external calls, and stores their results.
pub(crate) struct ExternalCalls {
    pub(super) context: Arc<Context>,
    pub(super) attempts: Arc<Attempts>,
    pub(crate) new_calls: NewCalls,
    pub(super) claims: Arc<Claims>,
    pub(super) rates: RateLimits,
    pub(super) limits: DirectLimits,
}

/// The stored result of a request.
pub(super) enum Sent {
    /// The message is handled.
    Finished,
    /// Its handler can run with this answer.
    Answered(String),
    /// The provider has responded. The call's row shows what follows.
    Responded,
    Failed,
}

/// The result of [`ExternalCalls::make_new`].
pub(crate) enum FirstRequest {
    /// The handler can run, unless the message is finished.
    Answered {
        call: &'static str,
        is_last: bool,
        is_finished: bool,
    },
    /// It was not admitted, or has failed.
    Stopped,
    /// Another instance was faster.
    Busy,
}

impl ExternalCalls {
    pub(crate) fn new(attempts: &Arc<Attempts>, claims: &Arc<Claims>) -> Self {
        Self {
            context: Arc::clone(&attempts.context),
            attempts: Arc::clone(attempts),
            new_calls: NewCalls::new(&attempts.context.service),
            claims: Arc::clone(claims),
            rates: RateLimits::new(&attempts.context),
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
                return Err(Failure::of_handler(&HandlerError::undecodable(
                    WITHOUT_CALL,
                )));
            }
            _ => return Ok(None),
        };
        let (context, store) = (&self.context, self.context.store());
        let idempotency_key = key_of_parked(context, transaction, handler, taken).await?;
        let keyed = KeyedMessage::new(handler, &taken.message, &idempotency_key);
        let claim = keyed.claim(None);
        let (is_handled, _) = store.is_handled(transaction.connection(), claim).await?;
        if is_handled {
            return Ok(None);
        }
        let keyed = keyed.taken_from(&lane.lane, taken);
        let mut verdicts = self.attempts.prechecks.run(transaction, &[keyed]).await?;
        let Some(Verdict::Run(replacement)) = verdicts.pop() else {
            // The attempt gets the same verdict, and finishes the message.
            return Ok(None);
        };
        Ok(Some(PendingCall {
            replacement,
            call,
            handler,
            taken,
            idempotency_key,
        }))
    }

    /// Whether the first message of a lane probably needs [`make_new`](Self::make_new).
    pub(crate) fn expects_new(&self, lane: &DueLane) -> bool {
        let handler = self.context.handlers.of_lane(lane);
        self.context.service.database.has_atomic_operations
            && lane.is_untried
            && !lane.has_answer
            && handler
                .and_then(|one| one.registration.after)
                .is_some_and(|call| call.spacing.is_none())
    }

    /// Returns the call of a message, if its first request can share its statements.
    pub(super) fn plain_call(
        &self,
        handler: Handler,
        metadata: &Metadata,
    ) -> Option<&'static CallRegistration> {
        let is_plain = self.context.service.database.has_atomic_operations
            && !self.attempts.prechecks.are_needed(handler, metadata);
        (handler.registration.after).filter(|call| is_plain && call.spacing.is_none())
    }

    /// Computes the key of a message for its first request.
    pub(super) async fn first_call<'a>(
        &self,
        handler: Handler,
        taken: &'a TakenMessage,
    ) -> Option<PendingCall<'a>> {
        let call = self.plain_call(handler, &taken.message.metadata)?;
        let _guard = self.attempts.admission.crashes.begin_unwatched().await;
        Some(PendingCall {
            call,
            handler,
            taken,
            idempotency_key: handler.key(&taken.message).ok()?,
            replacement: None,
        })
    }

    /// Makes the first request for the first message of a lane. Returns `None`, without a request, if the message must
    /// be taken to find its next step.
    pub(crate) async fn make_new(&self, lane: &DueLane) -> Option<FirstRequest> {
        let (admission, handlers) = (&self.attempts.admission, &self.context.handlers);
        let peeked = self.new_calls.peek(lane).await?;
        let (taken, metadata) = (&*peeked.first, &peeked.first.message.metadata);
        let handler = handlers.find(&lane.consumer, metadata)?;
        let call = self.plain_call(handler, metadata)?;
        // No request starts while its handler could not run.
        let ticket = admission.admit(&lane.consumer, None, Work::Ordinary, None);
        drop(ticket.await.filter(Ticket::may_run)?);
        let pending = self.first_call(handler, taken).await?;
        let ticket = admission.admit(&lane.consumer, Some(call.name), Work::Ordinary, None);
        let Some(ticket) = ticket.await.filter(Ticket::may_run) else {
            return Some(FirstRequest::Stopped);
        };
        let lease = self.claims.lease(call);
        let Some(claimed) = self
            .new_calls
            .claim(&handlers.group, lane, &pending, lease)
            .await
        else {
            drop(ticket);
            // Instances find the same lanes, so this is frequent, and must not cost a transaction.
            return self
                .new_calls
                .peek(lane)
                .await
                .is_none()
                .then_some(FirstRequest::Busy);
        };
        Some(
            match self.send(lane, pending, claimed, ticket, None).await {
                Sent::Failed => FirstRequest::Stopped,
                sent => FirstRequest::Answered {
                    call: call.name,
                    is_last: peeked.is_last,
                    is_finished: matches!(sent, Sent::Finished),
                },
            },
        )
    }

    /// Makes one request and stores its result. Returns whether the provider has responded, so that the message can
    /// continue at once.
    pub(crate) async fn make(
        &self,
        lane: &DueLane,
        pending: PendingCall<'_>,
        work: Work,
    ) -> Result<bool, Error> {
        let (service, name) = (&self.context.service, pending.call.name);
        let admission = &self.attempts.admission;
        let ticket = admission
            .admit(&lane.consumer, Some(name), work, None)
            .await;
        let Some(ticket) = ticket.filter(Ticket::may_run) else {
            return Ok(false);
        };
        // With a stricter isolation level, two instances can conflict.
        let claim = retry(|| self.claim_call(lane, &pending));
        let Some(claimed) = service.unless_lost(CLAIMING, claim).await? else {
            return Ok(false);
        };
        let sent = self.send(lane, pending, claimed, ticket, None).await;
        Ok(!matches!(sent, Sent::Failed))
    }

    /// Makes the request of a claimed call. Its ticket lasts until the result is stored, so a crash leaves at most the
    /// call's `concurrency` results unknown.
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
        let ended = CancellationToken::new();
        let request = async {
            let _ended = ended.drop_guard_ref();
            ticket.guard = Some(match self.begin_request(&pending, &claimed).await {
                Ok(guard) => guard,
                Err(error) => return Err(FailedRequest::not_sent(error.into())),
            });
            // The guard must last until the dead letter is stored.
            if ticket.is_crashing() {
                return Err(FailedRequest::not_sent(ticket.crashed()));
            }
            let result = pending.request(context, &ticket, &claimed, &held).await;
            // Building a failure event can crash too.
            if result.is_ok() || pending.handler.registration.failure_event().is_none() {
                ticket.end_guard().await;
            }
            result
        };
        let (result, parked_id) = join(
            request,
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
            parked_id = self.park_claimed(&pending, &claimed).await;
        }
        let mut sent = Sent::Failed;
        if let Ok(lookup) = &result {
            sent = self
                .store_first_answer(&pending, &claimed, lookup, parked_id)
                .await;
        }
        if matches!(sent, Sent::Failed | Sent::Responded) {
            Box::pin(self.store_result(lane, &pending, &claimed, &result, parked_id)).await;
        }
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
        let (context, name) = (&self.context, pending.call.name);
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
        lookup: &Lookup<String>,
        parked_id: Option<i64>,
    ) -> Sent {
        let (row, context) = (&claimed.row, &self.context);
        let (Lookup::Found(answer), 1, true) = (
            lookup,
            row.attempts,
            context.service.database.has_atomic_operations,
        ) else {
            return Sent::Responded;
        };
        let registration = pending.handler.registration;
        // The row has the key of the first message that needed the call.
        let is_own = row.consumer == registration.consumer
            && row.idempotency_key == pending.idempotency_key
            && row.message_id == pending.taken.message.metadata.message_id.as_uuid();
        let is_plain = is_own
            && !self
                .attempts
                .prechecks
                .are_needed(pending.handler, &pending.taken.message.metadata)
            && !context.options.has_test_broker;
        let new = NewAnswer {
            call_id: row.id,
            key: row.key,
            answer: answer.clone(),
            finishes: registration.is_empty() && is_plain,
            parked_id,
        };
        match self.new_calls.store_answer(new).await {
            Some(true) => Sent::Finished,
            Some(false) => Sent::Answered(answer.clone()),
            None => Sent::Responded,
        }
    }

    /// Waits until a request may run.
    async fn begin_request(
        &self,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
    ) -> Result<RunGuard<'_>, Error> {
        let (name, id) = (pending.call.name, pending.taken.message.metadata.message_id);
        // A repetition comes after the call's lease, when other signs of a crash are gone.
        let function = match (claimed.row.attempts, pending.call.on_unknown) {
            (..=1, _) => return Ok(self.attempts.admission.crashes.begin_unwatched().await),
            (_, OnUnknown::Ask(_)) if claimed.was_unknown => format!("@ask {name}"),
            _ => format!("@call {name}"),
        };
        self.attempts
            .admission
            .crashes
            .begin_exclusive((function, id))
            .await
    }
}
