use time::OffsetDateTime;

use crate::store::{FailureCode, JobCondition, OpenCall, ParkedId, ParkedMessage};

/// What an operator should do about a parked message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum NextStep {
    /// Fix the cause, and requeue it.
    Requeue,
    /// Ask the provider about the external call with this id, and [settle](crate::external_calls) it. That requeues
    /// the message.
    SettleCall(i64),
    /// Its handler can't decode the answer that an operator gave to the call with this id. Settle the call again.
    ReplaceAnswer(i64),
    /// Its writer has stored an invalid row in the outbox. Correct the copy in `outbox_parked_message` and requeue it,
    /// or discard it.
    FixRowOrDiscard,
    /// It was not a valid event when it arrived. Ask the sender to publish it again, and discard it.
    ResendAndDiscard,
    /// Repair this message, which is the first of its lane.
    WaitsBehind(ParkedId),
    /// Start a program with a handler for its event type and version.
    DeployHandler,
    /// It has failed, and is retried without an operator.
    Retrying,
    /// It is finished, or is in progress.
    Nothing,
    /// Version 0.1.28 or an earlier one has raised its failure event. Discard it when the service has reacted. A requeue would run it in spite of that.
    DiscardAfterFailureEvent,
    /// It waits for the rate limit of its external call until this time. If the limit was removed, requeue it.
    WaitsForRate(OffsetDateTime),
    /// Another event has its idempotency key. Requeue it if it needs an effect of its own, or else discard it.
    DecideKeyConflict,
    /// It is running. A discard by its id stops a call with `on_unknown = repeat`.
    WaitOrStop,
    /// Resume its consumer.
    Resume,
    /// Check that an instance with its consumer runs and is healthy.
    CheckInstances,
}

impl NextStep {
    pub(super) const fn of_dead(
        code: Option<FailureCode>,
        call: Option<OpenCall>,
        has_event: bool,
    ) -> Self {
        match (call, code) {
            (Some(OpenCall::Unknown(id)), _) => Self::SettleCall(id),
            _ if has_event => Self::DiscardAfterFailureEvent,
            (Some(OpenCall::Settled(id)), Some(FailureCode::UndecodableAnswer)) => {
                Self::ReplaceAnswer(id)
            }
            (_, Some(FailureCode::InvalidMessage)) => Self::ResendAndDiscard,
            (_, Some(FailureCode::InvalidRow)) => Self::FixRowOrDiscard,
            (_, Some(code)) if code.is_reused_key() => Self::DecideKeyConflict,
            _ => Self::Requeue,
        }
    }
}

impl ParkedMessage {
    /// What an operator should do about it.
    pub fn next_step(&self) -> NextStep {
        use JobCondition::*;
        let turn = self.next_attempt_at.filter(|_| self.waits_for_rate);
        match (self.condition, self.waits_behind, turn) {
            (Cancelled, ..) => NextStep::Nothing,
            (_, Some(first), _) => NextStep::WaitsBehind(first),
            (.., Some(turn)) => NextStep::WaitsForRate(turn),
            _ if self.waits_for_program => NextStep::DeployHandler,
            (Dead, ..) => NextStep::of_dead(self.code, self.call, self.failure_event.is_some()),
            (Retrying, ..) => NextStep::Retrying,
            (Running, ..) => NextStep::WaitOrStop,
            (Paused, ..) => NextStep::Resume,
            (NoWorker | Postponed | Unconfirmed | Interrupted, ..) => NextStep::CheckInstances,
            _ => NextStep::Nothing,
        }
    }
}
