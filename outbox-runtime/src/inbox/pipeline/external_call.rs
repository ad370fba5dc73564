//! Makes the external call of a parked message. Each step is one commit:
//!
//! | step | after a crash here |
//! |---|---|
//! | 1. Park the message (`recipients.rs`). | The call was not sent. |
//! | 2. [`claim_call`](Pipeline::claim_call) stores the key and a lease. | The result is unknown: `on_unknown` applies. |
//! | 3. [`request`](Pipeline::request) runs without a connection. Its result is stored. | The handler runs. |
//! | 4. Run the handler, as a retry of the parked message (`retry_task.rs`). | The message is a duplicate. |
//!
//! During the lease, the message is not due. So any instance continues after a crash, as with other retries.

use std::panic::AssertUnwindSafe;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::time::{Instant, sleep, timeout};
use tracing::{Instrument, error, warn};

use super::Pipeline;
use super::attempt::claim_of;
use super::crashes::{Turn, crashed};
use crate::error::error_text;
use crate::fault;
use crate::handler::{
    Call, CallError, CallRegistration, HandlerError, Lookup, OnUnknown, RequestError, RequestResult,
};
use crate::inbox::call_limits::CallSlot;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::store::{
    Backend, CallRow, CallState, DueLane, Error, Signal, TakenMessage, first_call_key,
    next_call_key,
};
use crate::telemetry::metrics::CALL_DURATION;
use crate::telemetry::spans;
use crate::unit_of_work::WriteTransaction;

const CLAIMING: &str = "claiming an external call";
const STORING: &str = "storing the result of an external call";
const WITHOUT_CALL: &str = "another release has started an external call for this message, but the handler of this \
                            release has no `after`; deploy a release with the call, or discard the message";

/// A parked message whose handler needs an answer.
pub(super) struct PendingCall<'a, DB: Backend> {
    call: &'static CallRegistration,
    handler: Handler<DB>,
    taken: &'a TakenMessage,
    idempotency_key: String,
}

/// A call that this instance has claimed.
struct ClaimedCall {
    row: CallRow,
    /// Whether an earlier request may have had its effect.
    was_unknown: bool,
    /// Measured before the statements, so that the lease ends here before it ends in the database.
    claimed_at: Instant,
}

/// A request without an answer.
struct FailedRequest {
    failure: Failure,
    may_be_sent: bool,
}

impl<DB: Backend> Pipeline<DB> {
    /// Returns the call that must be made before the handler can run, if any.
    pub(super) async fn pending_call<'a>(
        &self,
        transaction: &mut WriteTransaction<DB>,
        handler: Handler<DB>,
        taken: &'a TakenMessage,
    ) -> Result<Option<PendingCall<'a, DB>>, Failure> {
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
        let idempotency_key = self.key_of_parked(transaction, handler, taken).await?;
        let claim = claim_of(handler, &taken.message, &idempotency_key, None);
        let queries = &self.outbox.inner.queries;
        let (is_handled, _) = DB::is_handled(transaction.connection(), queries, claim).await?;
        if is_handled
            || self
                .was_handled_without_id(transaction, handler, claim.metadata, &idempotency_key)
                .await?
            || self
                .is_dropped(transaction, claim.consumer, claim.metadata)
                .await?
        {
            return Ok(None);
        }
        self.check_republished(transaction, claim.consumer, claim.metadata)
            .await?;
        Ok(Some(PendingCall {
            call,
            handler,
            taken,
            idempotency_key,
        }))
    }

    /// Makes one request and stores its result. Returns whether the message can continue immediately.
    pub(super) async fn make_call(
        &self,
        lane: &DueLane,
        pending: PendingCall<'_, DB>,
    ) -> Result<bool, Error> {
        let name = pending.call.name;
        let slot = async { self.calls.get(name)?.acquire().await };
        let Some(mut slot) = self.stop.run_until_cancelled(slot).await.flatten() else {
            return Ok(false);
        };
        // With a stricter isolation level, two instances can conflict.
        let claim = self.outbox.retry(|| self.claim_call(lane, &pending));
        let Some(claimed) = self.outbox.unless_lost(CLAIMING, claim).await? else {
            return Ok(false);
        };
        let (result, crashing) = self.request_in_turn(&mut slot, &pending, &claimed).await;
        // Only this task knows the result, so it tries until the shutdown deadline.
        let mut failures = 0_u32;
        loop {
            let store = async {
                match &result {
                    Ok(lookup) => self.store_answer(&claimed, lookup).await,
                    Err(failed) => self.store_failure(lane, &pending, &claimed, failed).await,
                }
            };
            let Err(error) = self.outbox.unless_lost(STORING, store).await else {
                if let Some(turn) = crashing {
                    self.end_turn(turn).await;
                }
                return Ok(result.is_ok());
            };
            failures = failures.saturating_add(1);
            let reason = error_text::of_error(&error);
            warn!(call = name, reason, failures, "{STORING} failed; retrying");
            sleep(self.options.database_backoff(failures)).await;
        }
    }

    /// Makes a request, unless it crashes the process. Then it also returns the turn, which must last until the dead
    /// letter is stored.
    async fn request_in_turn(
        &self,
        slot: &mut CallSlot<'_>,
        pending: &PendingCall<'_, DB>,
        claimed: &ClaimedCall,
    ) -> (Result<Lookup<String>, FailedRequest>, Option<Turn<'_>>) {
        let not_sent = |failure| FailedRequest {
            failure,
            may_be_sent: false,
        };
        let (name, id) = (pending.call.name, pending.taken.message.metadata.message_id);
        // A repetition comes after the call's lease, when other signs of a crash are gone.
        let turn = match (claimed.row.attempts, pending.call.on_unknown) {
            (..=1, _) => Ok(self.shared_turn().await),
            (_, OnUnknown::Ask(_)) if claimed.was_unknown => {
                self.exclusive_turn(&format!("@ask {name}"), id).await
            }
            _ => self.exclusive_turn(&format!("@call {name}"), id).await,
        };
        match turn {
            Ok(turn) if turn.is_crashing => (Err(not_sent(crashed())), Some(turn)),
            Ok(turn) => {
                let result = self.record_request(slot, pending, claimed).await;
                self.end_turn(turn).await;
                (result, None)
            }
            Err(error) => (Err(not_sent(error.into())), None),
        }
    }

    /// Links the message to its call, and claims the call. Returns `None` if no request is needed or allowed now.
    async fn claim_call(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_, DB>,
    ) -> Result<Option<ClaimedCall>, Error> {
        let PendingCall { call, taken, .. } = *pending;
        let mut transaction = self.outbox.begin_own().await?;
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let claimed_at = Instant::now();
        let row = self.lock_call_of(connection, pending).await;
        let mut row = row.map_err(Error::database(CLAIMING))?;
        let was_unknown = row.state == CallState::Unknown;
        let is_due = (was_unknown || row.state == CallState::NotSent) && row.lease.is_zero();
        let refusal = needs_operator(call, &row).filter(|_| is_due);
        let is_claimed = is_due && refusal.is_none();
        if is_claimed {
            (row.state, row.lease) = (CallState::Running, call.lease());
            row.attempts = row.attempts.saturating_add(1);
            DB::update_call(connection, queries, &row, None)
                .await
                .map_err(Error::database(CLAIMING))?;
        }
        let is_linked = DB::wait_for_call(connection, queries, taken, &row).await;
        if !is_linked.map_err(Error::database(CLAIMING))? {
            // Another instance or an operator was faster.
            transaction.rollback().await?;
            return Ok(None);
        }
        if let Some(failure) = refusal {
            warn!(
                reason = failure.reason,
                "an external call needs an operator"
            );
            let failed = self.failed_retry(lane, taken, &failure).await;
            self.commit_failure(transaction, lane, taken, &failed)
                .await?;
            return Ok(None);
        }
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
        connection: &mut DB::Connection,
        pending: &PendingCall<'_, DB>,
    ) -> Result<CallRow, sqlx::Error> {
        let (taken, queries) = (pending.taken, &self.outbox.inner.queries);
        let claim = claim_of(
            pending.handler,
            &taken.message,
            &pending.idempotency_key,
            None,
        );
        let message_id = taken.message.metadata.message_id.as_uuid();
        let key = first_call_key(&self.handlers.group, pending.call.name, message_id);
        let id = match taken.call_id {
            Some(id) => id,
            None => DB::add_call(connection, queries, pending.call.name, claim, key).await?,
        };
        DB::lock_call(connection, queries, id).await
    }

    /// Makes a request in a span, and records its result in the span, the log, the metrics and the circuit breaker.
    async fn record_request(
        &self,
        slot: &mut CallSlot<'_>,
        pending: &PendingCall<'_, DB>,
        claimed: &ClaimedCall,
    ) -> Result<Lookup<String>, FailedRequest> {
        let (name, message, row) = (pending.call.name, &pending.taken.message, &claimed.row);
        let (span, start) = (
            spans::call(&message.metadata, name, row.id, row.attempts),
            Instant::now(),
        );
        let result = self
            .request(pending, claimed)
            .instrument(span.clone())
            .await;
        let result = result.map_err(|error| FailedRequest::new(error, &message.payload));
        let outcome = match &result {
            Ok(Lookup::Found(_)) => "answered",
            Ok(Lookup::NotFound | Lookup::Failed) => "no_effect",
            Err(failed) if failed.may_be_sent => "unknown",
            Err(_) => "not_sent",
        };
        spans::outcome(&span, outcome);
        let labels = [("call", name), ("outcome", outcome)];
        let duration = self.outbox.metrics().series(&CALL_DURATION, &labels);
        duration.record(start.elapsed().as_secs_f64());
        match &result {
            Ok(_) => slot.succeeded(),
            Err(FailedRequest { failure, .. }) => {
                spans::failed(&span, outcome);
                warn!(parent: &span, call = name, reason = failure.reason, "an external call failed");
                self.counters.failed_attempt();
                if failure.is_of_handler {
                    slot.failed(row.attempts > 1, &failure.reason);
                }
            }
        }
        result
    }

    /// Runs the user's function: the call, or the one that asks for its result.
    async fn request(&self, pending: &PendingCall<'_, DB>, claimed: &ClaimedCall) -> RequestResult {
        let (limit, message) = (pending.call.timeout, &pending.taken.message);
        if claimed.claimed_at.elapsed() >= limit {
            // The request could outlast the lease.
            let reason = format!("{CLAIMING} took longer than its `timeout` of {limit:?}");
            return Err(RequestError::Failed(CallError::not_sent(reason)));
        }
        let function = match pending.call.on_unknown {
            OnUnknown::Ask(ask) if claimed.was_unknown => ask,
            _ => pending.call.send,
        };
        let call = Call {
            key: claimed.row.key.to_string(),
            metadata: message.metadata.clone(),
        };
        let request = fault::with_steps(message.metadata.message_id.as_uuid(), async {
            fault::step();
            function(message, &call, &self.states).await
        });
        let reason = match timeout(limit, AssertUnwindSafe(request).catch_unwind()).await {
            Ok(Ok(result)) => return result,
            Ok(Err(panic)) => format!("the function panicked: {}", error_text::of_panic(&*panic)),
            Err(_) => format!("it timed out after {limit:?}"),
        };
        Err(RequestError::Failed(CallError::unknown(reason)))
    }

    /// Stores what the provider has answered, and makes the messages that wait for it due.
    async fn store_answer(
        &self,
        claimed: &ClaimedCall,
        lookup: &Lookup<String>,
    ) -> Result<(), Error> {
        let mut transaction = self.outbox.begin_write().await?;
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let row = DB::lock_call(connection, queries, claimed.row.id).await;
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
        DB::update_call(connection, queries, &row, answer)
            .await
            .map_err(Error::database(STORING))?;
        let woken = DB::wake_messages(connection, queries, row.id, answer.is_some())
            .await
            .map_err(Error::database(STORING))?;
        transaction.commit().await?;
        if woken > 1 {
            self.outbox.signal(Signal::Parked);
        } else if woken == 0 && answer.is_some() {
            error!(call = row.name, key = %row.key, "an external call happened, but its message is no longer parked; no handler receives the answer");
        }
        Ok(())
    }

    /// Stores a failed request, as a failed attempt of its message.
    async fn store_failure(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_, DB>,
        claimed: &ClaimedCall,
        request: &FailedRequest,
    ) -> Result<(), Error> {
        let failed = self
            .failed_retry(lane, pending.taken, &request.failure)
            .await;
        let mut transaction = self.outbox.begin_write().await?;
        let (connection, queries) = (transaction.connection(), &self.outbox.inner.queries);
        let row = DB::lock_call(connection, queries, claimed.row.id).await;
        let Some(mut row) = claimed.own_row(row)? else {
            return transaction.rollback().await;
        };
        if !claimed.is_current(&row) {
            return transaction.rollback().await;
        }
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
        DB::update_call(connection, queries, &row, None)
            .await
            .map_err(Error::database(STORING))?;
        self.commit_failure(transaction, lane, pending.taken, &failed)
            .await
            .map(drop)
    }
}

impl ClaimedCall {
    /// Returns `None` if a failover or a restore has lost the call. Its id can belong to another call then.
    fn own_row(&self, found: Result<CallRow, sqlx::Error>) -> Result<Option<CallRow>, Error> {
        let CallRow { name, key, .. } = &self.row;
        match found {
            Ok(row) if row.name == *name && row.message_id == self.row.message_id => Ok(Some(row)),
            Ok(_) | Err(sqlx::Error::RowNotFound) => {
                warn!(call = name, %key, "the database has lost a running external call; its result is not stored");
                Ok(None)
            }
            Err(source) => Err(Error::database(STORING)(source)),
        }
    }

    /// Whether nobody has claimed, answered or settled the call since.
    fn is_current(&self, row: &CallRow) -> bool {
        row.attempts == self.row.attempts
            && matches!(row.state, CallState::Running | CallState::Unknown)
    }
}

impl FailedRequest {
    fn new(error: RequestError, payload: &str) -> Self {
        let (may_be_sent, error) = match error {
            RequestError::NotCalled(error) => (false, error),
            RequestError::Failed(error) => (
                !matches!(error, CallError::NotSent(_)),
                HandlerError::transient(error),
            ),
            RequestError::InvalidAnswer(error) => {
                let cause = error_text::of_error(&*error);
                let reason = format!(
                    "the call happened, but its answer can't be stored: {cause}; settle the call"
                );
                (true, HandlerError::permanent(reason))
            }
        };
        let mut failure = Failure::of_handler(&error);
        failure.reason = error_text::cause(&failure.reason, Some(payload));
        Self {
            failure,
            may_be_sent,
        }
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
