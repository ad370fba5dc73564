//! The claim and the result of an external call, in transactions that lock its row.
//!
//! Much can happen to a call between two requests: its claim expires, an operator settles it, or a late answer arrives. A
//! single statement can't decide all of these cases. So each step locks the row, and decides in Rust. `new_calls.rs` has
//! a faster statement for the usual case.

use std::time::Duration;

use tokio::time::Instant;
use tracing::error;

use super::request::{CLAIMING, ClaimedCall, FailedRequest, PendingCall, STORING};
use super::steps::ExternalCalls;
use crate::handler::{CallRegistration, Lookup, OnUnknown};
use crate::inbox::failure::Failure;
use crate::service::WriteTransaction;
use crate::store::{CallRow, CallState, DueLane, Error, Signal, TakenMessage, next_call_key};

impl ExternalCalls {
    /// Links the message to its call, and claims the call. Returns `None` if no request is needed or allowed now.
    pub(super) async fn claim_call(
        &self,
        lane: &DueLane,
        pending: &PendingCall<'_>,
    ) -> Result<Option<ClaimedCall>, Error> {
        let PendingCall { call, taken, .. } = *pending;
        let Some(_permit) = self.rates.permit(call).await else {
            return Ok(None);
        };
        let queue = self.queues.get(&*lane.consumer);
        let _claiming = match queue {
            Some(queue) => queue.claims.acquire().await.ok(),
            None => None,
        };
        let mut transaction = self.context.service.begin_own().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let claimed_at = Instant::now();
        let row = self.lock_call_of(connection, pending).await;
        let mut row = match row.map_err(Error::database(CLAIMING))? {
            Ok(row) => row,
            Err(failure) => {
                let parking = &self.attempts.parking;
                let failed = parking.failed_retry(lane, taken, &failure).await;
                let stored =
                    parking.commit_failure(transaction, lane, taken, (&failure, &failed), None);
                return stored.await.map(|_| None);
            }
        };
        let was_unknown = row.state == CallState::Unknown;
        let is_due = (was_unknown || row.state == CallState::NotSent) && row.lease.is_zero();
        let refusal = needs_operator(call, &row).filter(|_| is_due);
        let is_claimed = is_due && refusal.is_none();
        let unclaimed = row.clone();
        if is_claimed {
            (row.state, row.lease) = (CallState::Running, self.claims.lease(call));
            row.attempts = row.attempts.saturating_add(1);
        }
        // The change shows a concurrent `call_steps_new.sql` that the call has another message.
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
                .commit_failure(transaction, lane, taken, (&failure, &failed), Some(&row))
                .await?;
            return Ok(None);
        }
        if is_claimed && row.attempts == 1 && pending.is_unique_in(lane) {
            let begun = store.begin_unique(connection, lane, taken).await;
            begun.map_err(Error::database(CLAIMING))?;
        }
        // The limits come last, because all instances wait for their lock.
        let is_claimed = match queue {
            _ if !is_claimed => Ok(false),
            Some(queue) => queue.admit(connection, self, lane, pending, row.id).await,
            None => {
                self.rates
                    .admit(connection, lane, pending, &unclaimed)
                    .await
            }
        }
        .map_err(Error::database(CLAIMING))?;
        if queue.is_some() && is_due && !is_claimed {
            // The job keeps its position.
            return transaction.rollback().await.map(|()| None);
        }
        transaction.commit().await?;
        Ok(is_claimed.then_some(ClaimedCall {
            row,
            was_unknown,
            claimed_at,
        }))
    }

    /// Stores what the provider has answered, and makes the messages that wait for it due.
    pub(super) async fn store_answer(
        &self,
        claimed: &ClaimedCall,
        lookup: &Lookup<String>,
        is_parked: bool,
    ) -> Result<(), Error> {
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
            return self.end_unwanted(transaction, claimed, &row).await;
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
        } else if woken == 0 && answer.is_some() && is_parked {
            error!(call = row.name, key = %row.key, "an external call happened, but its message is no longer parked; no handler receives the answer");
        }
        Ok(())
    }

    /// Stores a failed request, as a failed attempt of its message.
    pub(super) async fn store_failure(
        &self,
        lane: &DueLane,
        (call, taken): (&CallRegistration, &TakenMessage),
        claimed: &ClaimedCall,
        request: &FailedRequest,
    ) -> Result<(), Error> {
        let parking = &self.attempts.parking;
        let failed = parking.failed_retry(lane, taken, &request.failure).await;
        let mut transaction = self.context.service.begin_write().await?;
        let (connection, store) = (transaction.connection(), self.context.store());
        let row = store.lock_call(connection, claimed.row.id).await;
        let Some(mut row) = claimed.own_row(row)? else {
            return transaction.rollback().await;
        };
        if !claimed.is_current(&row) {
            return self.end_unwanted(transaction, claimed, &row).await;
        }
        row.state = match !call.is_job && (claimed.was_unknown || request.may_be_sent) {
            true => CallState::Unknown,
            false => CallState::NotSent,
        };
        // The provider may still work on the request. A lookup or an operator would not find its result yet.
        let is_looked_up = matches!(call.on_unknown, OnUnknown::Ask(_) | OnUnknown::Operator);
        let keeps_lease = is_looked_up && request.may_be_sent && !claimed.was_unknown;
        if !keeps_lease {
            row.lease = Duration::ZERO;
        }
        row.progress = claimed.row.progress.clone();
        row.last_cause = Some(request.failure.reason.clone());
        store
            .update_call(connection, &row, None)
            .await
            .map_err(Error::database(STORING))?;
        let failure = (&request.failure, &failed);
        let stored = parking.commit_failure(transaction, lane, taken, failure, Some(&row));
        stored.await.map(drop)
    }

    /// Drops a result that has come too late. If its job was cancelled, its place and the next event of its aggregate have
    /// waited for the end of the request.
    async fn end_unwanted(
        &self,
        mut transaction: WriteTransaction,
        claimed: &ClaimedCall,
        row: &CallRow,
    ) -> Result<(), Error> {
        if row.state != CallState::Settled || row.attempts != claimed.row.attempts {
            return transaction.rollback().await;
        }
        let store = self.context.store();
        if self.queues.contains_key(&*row.consumer) {
            let ids = [row.id];
            let removed = store.remove_places(transaction.connection(), &row.consumer, &ids);
            removed.await.map_err(Error::database(STORING))?;
        }
        let woken = store.wake_messages(transaction.connection(), row.id, false);
        woken.await.map_err(Error::database(STORING))?;
        transaction.commit().await?;
        self.context.parked.notify_one();
        Ok(())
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
