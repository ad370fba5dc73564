//! The methods of a saga as handlers of the inbox.
//!
//! A step locks the saga's row, calls the method, and commits the row, the events and the inbox row together.
//!
//! A message that the saga can't take now moves to a lane of parked messages that belongs to the saga. So it does not
//! block its sender's messages for other sagas. The saga's later messages wait behind it. From there, it is retried or
//! becomes a dead letter like any other. A timeout that is due becomes a message in that lane, too.
//!
//! A timeout fires when the backlog from before its deadline is handled (`inbox/sagas/timeout_gate.rs`). A late
//! message fires it sooner, to wait behind it. The timeout is then held: it lets earlier events pass, and waits for the
//! backlog.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

use futures_util::future::BoxFuture;

use super::definition::{Saga, SagaRegistration};
use super::locked::{LockedSaga, lane_of};
use super::messages::{DueTimeout, inbox_key};
use super::methods::EventMethods;
use super::step::{Step, on_event, on_timeout};
use crate::domain::MessageContext;
use crate::error::error_text::{self, Reason};
use crate::handler::{HandlerCall, HandlerError, Refusal};
use crate::service::AfterCommit;
use crate::store::{
    Backend, Error, FailureCode, ParkedFailure, SagaRow, SagaStatus, millis_of_time, own_lane,
};
use crate::telemetry::spans::{self, log_parent};
use crate::unit_of_work::{CommitProgress, Outbox, WrittenChanges};

/// The time after which an early message is retried without the start. With the default policy, it is then dead.
const MAX_EARLY: Duration = Duration::from_hours(24);

type Handling<'a> = BoxFuture<'a, Result<(), HandlerError>>;

pub(crate) fn handle_event<S: Saga, DB: Backend>(call: HandlerCall<'_, DB>) -> Handling<'_> {
    Box::pin(async move {
        let shown = call
            .unit_of_work
            .outbox()
            .inner
            .test_time
            .shown(call.message);
        let message = shown.as_ref().unwrap_or(call.message);
        let methods = EventMethods::<S>::of(message)?;
        let id = (methods.correlate)(message)?.to_string();
        let id = match S::REGISTRATION.is_unique_across_tenants {
            true => id,
            false => call.unit_of_work.key_scope().apply(id),
        };
        let starts = methods.start.is_some();
        let states = call.states;
        let step = |row| on_event(row, &methods, message, states);
        let handled = step_or_park(call, (const { &S::REGISTRATION }, &id), starts, &step);
        handled.await.map_err(HandlerError::transient)?
    })
}

/// The outer error is that of the database.
async fn step_or_park<DB: Backend>(
    call: HandlerCall<'_, DB>,
    (registration, id): (&SagaRegistration, &str),
    starts: bool,
    step: &(dyn Fn(SagaRow) -> Result<Step, HandlerError> + Sync),
) -> Result<Result<(), HandlerError>, Error> {
    let message = call.message;
    let message_id = call.message.metadata.message_id;
    let name = registration.name;
    let ignores_after = registration.ignores_without_start;
    let saga = match !starts && ignores_after == Some(Duration::ZERO) {
        true => LockedSaga::lock(call.unit_of_work, &SagaRow::key_of(name, id)?).await?,
        false => Some(LockedSaga::lock_or_add(call.unit_of_work, name, id).await?),
    };
    let ignore = || {
        let event_type = &message.metadata.event_type;
        tracing::info!(
            parent: log_parent(),
            saga = name,
            id,
            event_type,
            "ignored an event whose saga has not started"
        );
        Ok(Ok(()))
    };
    let Some(mut saga) = saga else {
        return ignore();
    };
    if !registration.is_unique_across_tenants && saga.is_of_other_tenant() {
        return Ok(Err(HandlerError::permanent(Reason(format!(
            "the saga {name} {id:?} belongs to another tenant; separate the keys of the tenants and requeue the message, or \
             add `unique_across_tenants` if several tenants take part in one saga"
        )))));
    }
    let key = inbox_key(&saga.row.key, message_id);
    // Early messages wait for the start, so it can't wait behind them.
    let is_start = starts && saga.row.status == SagaStatus::NotStarted;
    let has_moved = |lane: &str| lane == lane_of(&saga.row) || lane == own_lane(message_id);
    let can_move = !is_start && !call.parked_in.is_some_and(has_moved);
    if can_move {
        // An event from after the deadline follows the timeout, even if no instance has noticed the deadline yet.
        saga.hold_timeouts(millis_of_time(message.metadata.occurred_at))
            .await?;
        if saga.has_parked().await? {
            return saga.park(message, &key, None).await.map(Ok);
        }
    }
    let span = spans::saga_step(name, id);
    let run = || span.in_scope(|| step(saga.row.clone()));
    let result = match can_move {
        // The retry reports the panic.
        true => catch_unwind(AssertUnwindSafe(run))
            .unwrap_or_else(|_| Err(HandlerError::transient("panic"))),
        false => run(),
    };
    let is_early = |error: &HandlerError| error.refusal() == Some(Refusal::TooEarly);
    let ignores_early = ignores_after.is_some_and(|wait| wait.is_zero() || !can_move);
    match result {
        Ok(step) => {
            spans::outcome(&span, step.0.status.as_str());
            if is_start {
                saga.wake().await?;
            }
            saga.save_step(step, call.parked_in.is_some()).await.map(Ok)
        }
        Err(error) if is_early(&error) && ignores_early => ignore(),
        Err(error) if can_move => {
            let wait = is_early(&error).then(|| ParkedFailure {
                retry_after: Some(ignores_after.unwrap_or(MAX_EARLY)),
                ..ParkedFailure::dead(FailureCode::Early, error_text::of_error(&error))
            });
            saga.park(message, &key, wait.as_ref()).await.map(Ok)
        }
        Err(error) => Ok(Err(error)),
    }
}

pub(crate) fn handle_timeout<S: Saga, DB: Backend>(call: HandlerCall<'_, DB>) -> Handling<'_> {
    Box::pin(async move {
        let due = DueTimeout::decode(call.message)?;
        let message_id = call.message.metadata.message_id;
        let saga = LockedSaga::lock(call.unit_of_work, &due.saga).await;
        let Some(mut saga) = saga.map_err(HandlerError::transient)? else {
            return Ok(());
        };
        if call.parked_in == Some(&lane_of(&saga.row)) {
            let is_deferred = saga.defer_timeout(call.message).await;
            if is_deferred.map_err(HandlerError::transient)? {
                return saga.save(Vec::new()).map_err(HandlerError::transient);
            }
        }
        let span = spans::saga_step(&saga.row.saga, &saga.row.id);
        let result =
            match span.in_scope(|| on_timeout::<S>(saga.row.clone(), message_id, call.states))? {
                Some(step) => {
                    spans::outcome(&span, step.0.status.as_str());
                    saga.save_step(step, true).await
                }
                // The history must not show it.
                None => saga.release_key(&due.inbox_key(message_id)).await,
            };
        result.map_err(HandlerError::transient)
    })
}

/// Fires the timeouts of sagas in one transaction. Each key has the latest deadline that fires. Returns for each whether
/// there was one, which is not so for a locked saga. Any release can do it.
pub(crate) async fn fire_timeouts<DB: Backend>(
    outbox: &Outbox<DB>,
    all: &[(&str, i64)],
) -> Result<Vec<bool>, Error> {
    let context = || MessageContext::new().without_tenant();
    let mut unit_of_work = outbox.begin(context()).await?;
    let mut written = WrittenChanges::default();
    let mut have_fired = Vec::new();
    for &(key, until) in all {
        // A unit of work saves one saga.
        if have_fired.last() == Some(&true) {
            let (transaction, changes) = unit_of_work.into_transaction().await?;
            written.add(changes);
            unit_of_work = outbox.begin_within(transaction, context());
        }
        let (connection, store) = unit_of_work.store().await?;
        let row = store.try_lock_saga(connection, key).await;
        let mut has_fired = false;
        if let Some(row) = row.map_err(Error::database("firing a timeout of a saga"))? {
            let mut saga = LockedSaga::new(&mut unit_of_work, row);
            has_fired = saga.fire_timeouts(until).await?;
            if has_fired {
                saga.save(Vec::new())?;
            }
        }
        have_fired.push(has_fired);
    }
    if !have_fired.contains(&true) {
        return unit_of_work.rollback().await.map(|()| have_fired);
    }
    let progress = CommitProgress::default();
    let committed = unit_of_work.commit_then(written, AfterCommit::ReturnConnection, &progress);
    committed.await.map(|_| have_fired)
}
