//! Runs the user's function of an external call, and finds out whether it may have had its effect.
//!
//! An error does not mean that nothing has happened: after a timeout or a panic, the provider may still charge the card. So
//! a request counts as not sent only if the function says so, or was never called.

use std::panic::AssertUnwindSafe;
use std::time::Duration;

use futures_util::FutureExt;
use tokio::time::{Instant, timeout};
use tracing::{Instrument, Level, debug, info, warn};

use super::claims::HeldClaim;
use crate::domain::Message;
use crate::error::error_text::{Panicked, Reason};
use crate::fault;
use crate::handler::{
    Call, CallError, CallRegistration, HandlerError, Lookup, OnUnknown, RequestError, RequestResult,
};
use crate::inbox::admission::Running;
use crate::inbox::context::Context;
use crate::inbox::failure::{Failure, without_payload};
use crate::inbox::handlers::Handler;
use crate::inbox::keys::KeyedMessage;
use crate::service::LongRun;
use crate::store::{
    CallRow, CallState, Error, FailureCode, NO_QUEUE_KEY, QueuePosition, TakenMessage,
};
use crate::telemetry::metrics::CALL_DURATION;
use crate::telemetry::spans;

pub(super) const CLAIMING: &str = "claiming an external call";
pub(super) const STORING: &str = "storing the result of an external call";

/// A message whose handler needs an answer.
pub(crate) struct PendingCall<'a> {
    pub(super) call: &'static CallRegistration,
    pub(super) handler: Handler,
    pub(super) taken: &'a TakenMessage,
    pub(super) idempotency_key: String,
    /// What the function gets instead of the parked message.
    pub(super) replacement: Option<Box<Message>>,
    /// Where it waits, if it is a queued or a unique job.
    pub(super) position: Option<QueuePosition>,
}

/// A call that this instance has claimed.
pub(super) struct ClaimedCall {
    pub(super) row: CallRow,
    /// Whether an earlier request may have had its effect.
    pub(super) was_unknown: bool,
    /// Measured before the statements, so that the lease ends here before it ends in the database.
    pub(super) claimed_at: Instant,
}

/// A request without an answer.
pub(super) struct FailedRequest {
    pub(super) failure: Failure,
    pub(super) may_be_sent: bool,
}

impl PendingCall<'_> {
    /// `None` for a delivered message.
    pub(super) fn parked_id(&self) -> Option<i64> {
        Some(self.taken.id).filter(|&id| id != 0)
    }

    pub(super) fn keyed(&self) -> KeyedMessage<'_> {
        KeyedMessage::new(self.handler, &self.taken.message, &self.idempotency_key)
    }

    /// Makes a request in a span, and records its result in the span, the log, the metrics and the circuit breaker.
    pub(super) async fn request(
        &self,
        context: &Context,
        ticket: &Running<'_, '_>,
        claimed: &ClaimedCall,
        held: &HeldClaim<'_>,
    ) -> Result<Lookup<String>, FailedRequest> {
        let name = self.call.name;
        let message = &self.taken.message;
        let row = &claimed.row;
        let span = spans::call(&message.metadata, name, row.id, row.attempts);
        let start = Instant::now();
        let request = Box::pin(self.run_function(context, claimed).instrument(span.clone()));
        let result = tokio::select! {
            biased;
            is_ended = held.lost() => {
                if is_ended {
                    // It is no failure of the provider, so it counts for no circuit breaker.
                    info!(parent: &span, call = name, "an external call was stopped, because its job was cancelled or discarded, or its claim has ended");
                    return Err(FailedRequest::lost_claim());
                }
                Err(FailedRequest::lost_claim())
            }
            result = context.service.long_runs.observe(self.as_long_run(), request) => {
                result.map_err(|error| FailedRequest::new(error, self.call.is_job, &message.payload))
            }
        };
        let result = result.map_err(|mut failed| {
            failed.failure.repeats_effect = failed.failure.cause != FailureCode::Postponed
                && (self.call.is_job || failed.may_be_sent && self.call.is_repeatable());
            failed.may_be_sent &= !self.call.is_job;
            failed
        });
        let outcome = match &result {
            Ok(Lookup::Found(_)) => "answered",
            Ok(Lookup::NotFound | Lookup::Failed) => "no_effect",
            Err(failed) if failed.may_be_sent => "unknown",
            Err(failed) if self.call.is_job && failed.failure.cause == FailureCode::Postponed => {
                "postponed"
            }
            Err(_) if self.call.is_job => "failed",
            Err(_) => "not_sent",
        };
        spans::outcome(&span, outcome);
        let labels = [("call", name), ("outcome", outcome)];
        let duration = context.service.metrics().series(&CALL_DURATION, &labels);
        duration.record(start.elapsed().as_secs_f64());
        match &result {
            Ok(_) => _ = ticket.succeeded(),
            // A job that waits has not failed, so it counts for no circuit breaker.
            Err(_) if outcome == "postponed" => {}
            Err(FailedRequest { failure, .. }) => {
                spans::failed(&span, outcome);
                let reason = &failure.reason;
                let id = message.metadata.message_id;
                debug!(parent: &span, reason, "an external call failed");
                let kind = if self.call.is_job {
                    "job"
                } else {
                    "external call"
                };
                let text = format!("{kind} {name} failed: {reason} (message {id})");
                context
                    .health
                    .log(Level::WARN, &format!("requests of {name}"), text);
                context.counters.failed_attempt();
                ticket.failed(failure, (row.attempts <= 1).then(|| self.source()));
            }
        }
        result
    }

    /// The failures of one source count once for the circuit breaker, so that one customer can't stop the others.
    fn source(&self) -> String {
        match &self.position {
            Some(position) if position.key != NO_QUEUE_KEY => position.key.clone(),
            Some(QueuePosition {
                lane: Some(lane), ..
            }) => lane.clone(),
            _ => self.taken.message.metadata.lane(),
        }
    }

    fn as_long_run(&self) -> LongRun {
        LongRun {
            consumer: self.handler.registration.consumer,
            event_type: self.handler.registration.event_type,
            call: Some(self.call.name),
            message_id: self.taken.message.metadata.message_id,
            on_time_for: match self.call.is_on_time_after(self.taken.attempts.into()) {
                true => self.call.timeout,
                false => Duration::ZERO,
            },
            occurred_at: None,
        }
    }

    /// Runs the user's function: the call, or the one that asks for its result.
    async fn run_function(&self, context: &Context, claimed: &ClaimedCall) -> RequestResult {
        let limit = self.call.timeout;
        let message = self.replacement.as_deref().unwrap_or(&self.taken.message);
        if claimed.claimed_at.elapsed() >= limit {
            // The request could outlast the lease.
            let reason = format!("{CLAIMING} took longer than its `timeout` of {limit:?}");
            return Err(RequestError::Failed(CallError::not_sent(Reason(reason))));
        }
        let function = match self.call.on_unknown {
            OnUnknown::Ask(ask) if claimed.was_unknown => ask,
            _ => self.call.send,
        };
        let call = Call {
            key: claimed.row.key.to_string(),
            metadata: message.metadata.clone(),
            attempt: self.taken.attempt(),
            progress: claimed.row.progress.clone(),
        };
        let request = fault::with_steps(message.metadata.message_id.as_uuid(), async {
            fault::step();
            function(message, &call, &context.states).await
        });
        #[cfg(feature = "reqwest")]
        let request = super::call_client::counting_effects(request);
        #[cfg(feature = "testing")]
        let request = context.service.fault_plan.apply(
            self.handler.code(Some(self.call.name)),
            message.metadata.message_id.as_uuid(),
            request,
        );
        let error = match timeout(limit, AssertUnwindSafe(request).catch_unwind()).await {
            Ok(Ok(result)) => return result,
            #[cfg(feature = "testing")]
            Ok(Err(panic)) if panic.is::<fault::SimulatedCrash>() => {
                CallError::unknown(fault::SimulatedCrash.to_string())
            }
            Ok(Err(panic)) => CallError::unknown(Panicked::new("the function", &*panic)),
            Err(_) => CallError::unknown(Reason(format!(
                "it timed out after {limit:?}; if it needs more time, increase its `timeout`"
            ))),
        };
        Err(RequestError::Failed(error))
    }
}

impl ClaimedCall {
    /// Returns `None` if a failover or a restore has lost the call. Its id can belong to another call then.
    pub(super) fn own_row(
        &self,
        found: Result<CallRow, sqlx::Error>,
    ) -> Result<Option<CallRow>, Error> {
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
    pub(super) fn is_current(&self, row: &CallRow) -> bool {
        row.attempts == self.row.attempts
            && matches!(row.state, CallState::Running | CallState::Unknown)
    }
}

impl FailedRequest {
    pub(super) const fn not_sent(failure: Failure) -> Self {
        Self {
            failure,
            may_be_sent: false,
        }
    }

    fn lost_claim() -> Self {
        let reason = "it was cancelled, because its claim could not be renewed, and another instance may repeat it";
        Self {
            failure: Failure::of_runtime(FailureCode::Runtime, reason),
            may_be_sent: true,
        }
    }

    fn new(error: RequestError, is_job: bool, payload: &str) -> Self {
        let mut min_delay = Duration::ZERO;
        let has_happened = !is_job && matches!(error, RequestError::InvalidAnswer(_));
        let (may_be_sent, error) = match error {
            RequestError::Plain(error) => (false, error),
            // A timeout or a panic.
            RequestError::Failed(error) if is_job => {
                (false, HandlerError::transient(error.into_source()))
            }
            RequestError::Failed(mut error) => {
                (error, min_delay) = error.split_delay();
                match error {
                    CallError::Permanent(_) => (false, HandlerError::permanent(error)),
                    CallError::NotSent(_) => {
                        (false, HandlerError::transient(error).retry_after(min_delay))
                    }
                    _ => (true, HandlerError::transient(error)),
                }
            }
            RequestError::InvalidAnswer(error) => {
                let cause = without_payload(&*error, payload);
                let reason = match is_job {
                    true => format!("the result of the job can't be stored: {cause}"),
                    false => format!(
                        "the call happened, but its answer can't be stored: {cause}; settle the call"
                    ),
                };
                (true, HandlerError::permanent(Reason(reason)))
            }
        };
        let mut failure = Failure::of_handler(&error);
        failure.min_delay = failure.min_delay.max(min_delay);
        failure.raises_event &= !has_happened;
        failure.reason = failure.reason_without(&[payload]);
        Self {
            failure,
            may_be_sent,
        }
    }
}
