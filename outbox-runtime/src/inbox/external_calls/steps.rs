//! Makes the external call of a parked message. Each step is one commit:
//!
//! | step | after a crash here |
//! |---|---|
//! | 1. Park the message (`pipeline/dispatch.rs`). | The call was not sent. |
//! | 2. [`claim_call`](ExternalCalls::claim_call) stores the key and a lease. | The result is unknown: `on_unknown` applies. |
//! | 3. [`request`](PendingCall::request) runs without a connection. Its result is stored. | The handler runs. |
//! | 4. Run the handler, as a retry of the parked message (`retry/lane.rs`). | The message is a duplicate. |
//!
//! During the lease, the message is not due. So any instance continues after a crash, as with other retries.
//! [`make_new`](ExternalCalls::make_new) makes the same commits with fewer statements (`new_calls.rs`).

use std::sync::Arc;
use std::time::Duration;

use tokio::time::{Instant, sleep};
use tracing::{Level, error};

use super::claims::Claims;
use super::new_calls::NewCalls;
use super::rate::RateLimits;
use super::request::{CLAIMING, ClaimedCall, FailedRequest, PendingCall, STORING};
use crate::error::error_text;
use crate::handler::{CallRegistration, HandlerError, Lookup, OnUnknown};
use crate::inbox::admission::{RunGuard, Ticket, Work};
use crate::inbox::attempt::Attempts;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::keys::{KeyedMessage, key_of_parked};
use crate::inbox::prechecks::{Verdict, needs_prechecks};
use crate::service::WriteTransaction;
use crate::store::{
    CallRow, CallState, DueLane, Error, Session, Signal, TakenMessage, first_call_key,
    next_call_key,
};
use crate::unit_of_work::retry;

const WITHOUT_CALL: &str = "another release has started an external call for this message, but the handler of this \
                            release has no `after`; deploy a release with the call, or discard the message";

/// Claims external calls, and stores their results.
pub(crate) struct ExternalCalls {
    context: Arc<Context>,
    attempts: Arc<Attempts>,
    pub(crate) new_calls: NewCalls,
    claims: Arc<Claims>,
    rates: RateLimits,
}

/// The result of [`ExternalCalls::make_new`].
pub(crate) enum FirstRequest {
    /// The handler can run.
    Answered { call: &'static str, is_last: bool },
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
        }
    }

    /// Returns the call that must be made before the handler can run, if any.
    pub(crate) async fn pending<'a>(
        &self,
        transaction: &mut WriteTransaction,
        handler: Handler,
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

    /// Makes the first request for the first message of a lane. Returns `None`, without a request, if the message must
    /// be taken to find its next step.
    pub(crate) async fn make_new(&self, lane: &DueLane) -> Option<FirstRequest> {
        let (admission, handlers) = (&self.attempts.admission, &self.context.handlers);
        let peeked = self.new_calls.peek(lane).await?;
        let (taken, metadata) = (&*peeked.first, &peeked.first.message.metadata);
        let handler = handlers.find(&lane.consumer, metadata)?;
        let call = handler
            .registration
            .after
            .filter(|call| call.spacing.is_none())?;
        if needs_prechecks(metadata) {
            return None;
        }
        // No request starts while its handler could not run.
        let ticket = admission.admit(&lane.consumer, None, Work::Ordinary, None);
        let mut ticket = ticket.await.filter(Ticket::may_run)?;
        ticket.guard = Some(admission.crashes.begin_unwatched().await);
        let pending = PendingCall {
            call,
            handler,
            taken,
            idempotency_key: handler.key(&taken.message).ok()?,
            replacement: None,
        };
        drop(ticket);
        let ticket = admission.admit(&lane.consumer, Some(call.name), Work::Ordinary, None);
        let Some(ticket) = ticket.await.filter(Ticket::may_run) else {
            return Some(FirstRequest::Stopped);
        };
        let lease = self.claims.lease(call);
        let Some(claimed) = self.new_calls.claim(&handlers.group, &pending, lease).await else {
            drop(ticket);
            // Instances find the same lanes, so this is frequent, and must not cost a transaction.
            return self
                .new_calls
                .peek(lane)
                .await
                .is_none()
                .then_some(FirstRequest::Busy);
        };
        Some(match self.send(lane, pending, claimed, ticket).await {
            true => FirstRequest::Answered {
                call: call.name,
                is_last: peeked.is_last,
            },
            false => FirstRequest::Stopped,
        })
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
        Ok(self.send(lane, pending, claimed, ticket).await)
    }

    /// Makes the request of a claimed call. Its ticket lasts until the result is stored, so a crash leaves at most the
    /// call's `concurrency` results unknown.
    async fn send<'a>(
        &'a self,
        lane: &DueLane,
        pending: PendingCall<'_>,
        claimed: ClaimedCall,
        mut ticket: Ticket<'a>,
    ) -> bool {
        let (context, service, name) = (&self.context, &self.context.service, pending.call.name);
        let mut held = self.claims.hold(pending.call, &claimed);
        let begun = self.begin_request(&pending, &claimed).await;
        let result = match begun.map(|guard| ticket.guard = Some(guard)) {
            // The guard must last until the dead letter is stored.
            Ok(()) if ticket.is_crashing() => Err(FailedRequest::not_sent(ticket.crashed())),
            Ok(()) => {
                let result = pending.request(context, &ticket, &claimed, &held).await;
                // Building a failure event can crash too.
                if result.is_ok() || pending.handler.registration.failure_event().is_none() {
                    ticket.end_guard().await;
                }
                result
            }
            Err(error) => Err(FailedRequest::not_sent(error.into())),
        };
        // Only this task knows the result, so it tries until the shutdown deadline.
        let mut failures = 0_u32;
        loop {
            let store = async {
                match &result {
                    Ok(lookup) => self.store_answer(&claimed, lookup).await,
                    Err(failed) => self.store_failure(lane, &pending, &claimed, failed).await,
                }
            };
            let Err(error) = service.unless_lost(STORING, store).await else {
                break;
            };
            failures = failures.saturating_add(1);
            let reason = error_text::of_error(&error);
            context.health.log(
                Level::WARN,
                STORING,
                format!("external call {name}: {reason}; retrying"),
            );
            sleep(context.options.database_backoff(failures)).await;
        }
        held.is_releasable = false;
        drop(held);
        ticket.finish().await;
        result.is_ok()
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

    /// Links the message to its call, and claims the call. Returns `None` if no request is needed or allowed now.
    async fn claim_call(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_>,
    ) -> Result<Option<ClaimedCall>, Error> {
        let PendingCall { call, taken, .. } = *pending;
        let Some(_permit) = self.rates.permit(call).await else {
            return Ok(None);
        };
        let mut transaction = self.context.service.begin_own().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let claimed_at = Instant::now();
        let row = self.lock_call_of(connection, pending).await;
        let mut row = row.map_err(Error::database(CLAIMING))?;
        let was_unknown = row.state == CallState::Unknown;
        let is_due = (was_unknown || row.state == CallState::NotSent) && row.lease.is_zero();
        let refusal = needs_operator(call, &row).filter(|_| is_due);
        let is_claimed = is_due && refusal.is_none();
        let unclaimed = row.clone();
        if is_claimed {
            (row.state, row.lease) = (CallState::Running, self.claims.lease(call));
            row.attempts = row.attempts.saturating_add(1);
        }
        // The change shows a concurrent `call_answer_new.sql` that the call has another message.
        let is_joined =
            row.state == CallState::Running && self.context.service.database.has_atomic_operations;
        if is_claimed || is_joined {
            store
                .update_call(connection, &row, None)
                .await
                .map_err(Error::database(CLAIMING))?;
        }
        let is_linked = store.wait_for_call(connection, taken, &row).await;
        if !is_linked.map_err(Error::database(CLAIMING))? {
            // Another instance or an operator was faster.
            transaction.rollback().await?;
            return Ok(None);
        }
        if let Some(failure) = refusal {
            let parking = &self.attempts.parking;
            let failed = parking.failed_retry(lane, taken, &failure).await;
            parking
                .commit_failure(transaction, lane, taken, (&failure, &failed), &row)
                .await?;
            return Ok(None);
        }
        // It comes last, because all instances wait for its lock.
        let is_claimed = is_claimed
            && self
                .rates
                .admit(connection, lane, pending, &unclaimed)
                .await
                .map_err(Error::database(CLAIMING))?;
        transaction.commit().await?;
        Ok(is_claimed.then_some(ClaimedCall {
            row,
            was_unknown,
            claimed_at,
        }))
    }

    /// Finds or adds the call of a message. A message keeps its call, even if a release changes names or keys.
    async fn lock_call_of(
        &self,
        connection: &mut dyn Session,
        pending: &PendingCall<'_>,
    ) -> Result<CallRow, sqlx::Error> {
        let (taken, store) = (pending.taken, self.context.store());
        let keyed = KeyedMessage::new(pending.handler, &taken.message, &pending.idempotency_key);
        let claim = keyed.claim(None);
        let message_id = taken.message.metadata.message_id.as_uuid();
        let key = first_call_key(&self.context.handlers.group, pending.call.name, message_id);
        let id = match taken.call_id {
            Some(id) => id,
            None => {
                store
                    .add_call(connection, pending.call.name, claim, key)
                    .await?
            }
        };
        store.lock_call(connection, id).await
    }

    /// Stores what the provider has answered, and makes the messages that wait for it due.
    async fn store_answer(
        &self,
        claimed: &ClaimedCall,
        lookup: &Lookup<String>,
    ) -> Result<(), Error> {
        if let (Lookup::Found(answer), 1) = (lookup, claimed.row.attempts)
            && self.context.service.database.has_atomic_operations
            && self.new_calls.store_answer(&claimed.row, answer).await
        {
            return Ok(());
        }
        let mut transaction = self.context.service.begin_write().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let row = store.lock_call(connection, claimed.row.id).await;
        let Some(mut row) = claimed.own_row(row)? else {
            return transaction.rollback().await;
        };
        let answer = match lookup {
            Lookup::Found(answer) => Some(answer.as_str()),
            Lookup::NotFound | Lookup::Failed => None,
        };
        // An answer is true even after the lease has ended.
        let is_wanted = match row.state {
            _ if answer.is_none() => claimed.is_current(&row),
            CallState::NotSent => true,
            _ if row.key != claimed.row.key => {
                error!(
                    call = row.name, id = row.id, old_key = %claimed.row.key, new_key = %row.key,
                    "an external call was answered after it was sent with a new key; check at the provider whether it \
                     happened twice"
                );
                false
            }
            CallState::Running | CallState::Unknown => true,
            CallState::Answered | CallState::Settled => false,
        };
        if !is_wanted {
            return transaction.rollback().await;
        }
        row.lease = Duration::ZERO;
        (row.state, row.key) = match lookup {
            Lookup::Found(_) => (CallState::Answered, claimed.row.key),
            Lookup::NotFound => (CallState::NotSent, claimed.row.key),
            Lookup::Failed => (CallState::NotSent, next_call_key(claimed.row.key)),
        };
        store
            .update_call(connection, &row, answer)
            .await
            .map_err(Error::database(STORING))?;
        let woken = store
            .wake_messages(connection, row.id, answer.is_some())
            .await
            .map_err(Error::database(STORING))?;
        transaction.commit().await?;
        if woken > 1 {
            self.context.service.signal(Signal::Parked);
        } else if woken == 0 && answer.is_some() {
            error!(call = row.name, key = %row.key, "an external call happened, but its message is no longer parked; no handler receives the answer");
        }
        Ok(())
    }

    /// Stores a failed request, as a failed attempt of its message.
    async fn store_failure(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_>,
        claimed: &ClaimedCall,
        request: &FailedRequest,
    ) -> Result<(), Error> {
        let (parking, taken) = (&self.attempts.parking, pending.taken);
        self.rates
            .hold(pending.call.name, request.failure.min_delay)
            .await?;
        let failed = parking.failed_retry(lane, taken, &request.failure).await;
        let mut transaction = self.context.service.begin_write().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let row = store.lock_call(connection, claimed.row.id).await;
        let Some(mut row) = claimed.own_row(row)?.filter(|row| claimed.is_current(row)) else {
            return transaction.rollback().await;
        };
        row.state = match claimed.was_unknown || request.may_be_sent {
            true => CallState::Unknown,
            false => CallState::NotSent,
        };
        // The provider may still work on the request. A lookup or an operator would not find its result yet.
        let is_looked_up = matches!(
            pending.call.on_unknown,
            OnUnknown::Ask(_) | OnUnknown::Operator
        );
        let keeps_lease = is_looked_up && request.may_be_sent && !claimed.was_unknown;
        if !keeps_lease {
            row.lease = Duration::ZERO;
        }
        row.last_cause = Some(request.failure.reason.clone());
        store
            .update_call(connection, &row, None)
            .await
            .map_err(Error::database(STORING))?;
        let failure = (&request.failure, &failed);
        let stored = parking.commit_failure(transaction, lane, taken, failure, &row);
        stored.await.map(drop)
    }
}

/// Returns a permanent failure if a further request could repeat the effect of a call.
fn needs_operator(call: &CallRegistration, row: &CallRow) -> Option<Failure> {
    let why = match call.on_unknown {
        _ if row.state != CallState::Unknown => return None,
        OnUnknown::Ask(_) | OnUnknown::Repeat => return None,
        // The request must end while the provider still knows the key.
        OnUnknown::Retry(within) if row.age.saturating_add(call.lease()) < within => return None,
        OnUnknown::Retry(_) => ", and the provider may have forgotten its key",
        OnUnknown::Operator => "",
    };
    let CallRow { id, name, key, .. } = row;
    Some(Failure::refused(format!(
        "the result of external call {id} ({name}) is unknown{why}; search for the key {key} at the provider, and \
         settle the call"
    )))
}
