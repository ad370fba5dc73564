//! Chooses the way of a message for one handler. It has no I/O, and no other code chooses a way.
//!
//! [`Way::Alone`] always works: the message has its own transaction, and is parked before an external call. The other ways
//! are shortcuts, which save commits or rows. To keep a message from all of them, add a line to [`needs_care`]. Steps
//! without a handler, such as parking or claiming a call, can still share a commit with those of other messages.
//!
//! A message is planned again whenever its facts can have changed: after a wait, after a failure, and with the answer to its
//! call. `attempt/facts.rs` collects the facts. Afterwards, `admission/` decides whether the consumer can run now.

#[cfg(test)]
mod tests;

use crate::store::ParkReason;

/// What is known about a message, its handler and the instance.
#[derive(Debug, Clone, Copy)]
pub(super) struct Facts {
    /// Whether it is retried from the database. Otherwise, the broker waits for its acknowledgement.
    pub(super) is_parked: bool,
    /// Whether an earlier attempt has failed, or may have committed.
    pub(super) has_failed: bool,
    /// Whether the instance looks for a message that crashes the process, and this could be it.
    pub(super) is_watched: bool,
    /// Whether the broker may drop it after another crash.
    pub(super) is_near_delivery_limit: bool,
    /// Whether one of the checks of `prechecks/` applies, as to a republished event.
    pub(super) needs_precheck: bool,
    /// Whether the backlog of its consumer at the broker would delay the other consumers.
    pub(super) has_backlog: bool,
    /// Whether its handler is `grouped` or takes a slice, and the message has not left its batch.
    pub(super) can_join_batch: bool,
    /// Whether the instance is busy, and its handler has done only what a shared commit can (`sharing/choice.rs`).
    pub(super) can_share: bool,
    /// Whether the database can claim or answer many calls in one statement. Only PostgreSQL can.
    pub(super) has_call_statement: bool,
    pub(super) call: CallStep,
}

/// How far the external call of its handler is.
#[derive(Debug, Clone, Copy)]
pub(super) enum CallStep {
    /// The handler needs no call.
    None,
    /// The request is still to be made.
    Needed {
        /// What its claim must check in a transaction: a queue, or a rate limit.
        limit: Option<ParkReason>,
        slot: Slot,
    },
    /// The first request has its answer, which is about to be stored.
    Storing { is_handler_empty: bool },
    /// The answer is stored.
    Answered,
}

/// The state of a delivered message's wait for one of the call's `concurrency` slots.
#[derive(Debug, Clone, Copy)]
pub(super) enum Slot {
    /// It has not asked for one yet.
    Unasked,
    /// All slots are in use.
    Busy {
        /// Whether the provider is slow (its last request took over 20 ms, with the default `concurrency`), or
        /// the message has already waited for a second.
        takes_long: bool,
        /// Whether its wait can delay other handlers. `false` only if its reader of the outbox serves no other handler.
        delays_others: bool,
    },
    /// It has its answer from `admission/`.
    Admitted {
        /// `false` if its consumer is paused or stalled, or if a circuit is open.
        may_run: bool,
        /// Whether direct requests use less than half of the prefetch.
        has_room: bool,
    },
}

/// What happens next to a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Way {
    /// Its handler runs in a transaction of its own.
    Alone,
    /// Its handler runs in one transaction with those of other messages.
    Batch,
    /// Its handler runs first, and its key commits with those of other messages.
    Shared,
    /// Its handler is empty, so its key is stored with the answer to its call.
    WithAnswer,
    /// It is stored and acknowledged without an attempt.
    Park(ParkReason),
    /// The same, so that the retry task makes its call. `label` names the cause in `outbox_call_messages_total`.
    ParkForCall {
        reason: ParkReason,
        label: &'static str,
    },
    /// It waits in memory for a slot of its call, and is planned again.
    WaitForSlot,
    /// Its request runs while it is unacknowledged, which saves 8 of the 11 rows of a mail. In that time, it occupies the
    /// prefetch and delays the later events of its aggregate.
    DirectCall,
    /// The request of a parked message runs. With `shares_statement`, other calls are claimed in the same statement, which
    /// knows no argument of a call that needs a transaction.
    ParkedCall { shares_statement: bool },
}

/// The label of a message that has been tried before. It is a duplicate, its call exists, its aggregate has a parked
/// message, or its batch has failed.
pub(super) const NOT_NEW: &str = "parked_not_new";

/// The label of a message that has waited too long for a slot, or has lost it (`external_calls/handover.rs`).
pub(super) const NO_SLOT: &str = "parked_no_slot";

/// Whether a message takes no shortcut. The result is its label if it is parked for a call.
const fn needs_care(facts: &Facts) -> Option<&'static str> {
    match facts {
        // A crash can only be blamed on a message that runs alone.
        Facts {
            is_watched: true, ..
        } => Some("parked_after_crash"),
        // Its failure would cost the other messages their commit again.
        Facts {
            has_failed: true, ..
        } => Some(NOT_NEW),
        _ => None,
    }
}

/// The first rule that matches applies.
pub(super) const fn plan(facts: &Facts) -> Way {
    match facts.call {
        _ if facts.is_near_delivery_limit => Way::Park(ParkReason::DeliveryLimit),
        CallStep::Needed { limit, slot } => plan_call(facts, limit, slot),
        CallStep::None if facts.has_backlog && !facts.is_parked => Way::Park(ParkReason::Backlog),
        _ if needs_care(facts).is_some() => Way::Alone,
        CallStep::None if facts.can_join_batch => Way::Batch,
        // Prechecks need a transaction before the handler, which the remaining shortcuts lack.
        _ if facts.needs_precheck => Way::Alone,
        CallStep::Storing {
            is_handler_empty: true,
        } => Way::WithAnswer,
        CallStep::None | CallStep::Answered if facts.can_share => Way::Shared,
        _ => Way::Alone,
    }
}

const fn plan_call(facts: &Facts, limit: Option<ParkReason>, slot: Slot) -> Way {
    let fits_statement = facts.has_call_statement && limit.is_none();
    if facts.is_parked {
        // Its prechecks have run, and its request is the same either way. So a crash watch changes nothing here.
        let shares_statement = fits_statement && !facts.has_failed;
        return Way::ParkedCall { shares_statement };
    }
    let label = match (slot, needs_care(facts)) {
        _ if !facts.has_call_statement => "parked_database",
        _ if matches!(limit, Some(ParkReason::Queue)) => "parked_queue",
        _ if !fits_statement => "parked_rate_limit",
        _ if facts.needs_precheck => "parked_precheck",
        (_, Some(label)) => label,
        (
            Slot::Busy {
                takes_long: true,
                delays_others: true,
            },
            _,
        ) => NO_SLOT,
        (Slot::Unasked | Slot::Busy { .. }, _) => return Way::WaitForSlot,
        // No request starts while its handler could not run.
        (Slot::Admitted { may_run: false, .. }, _) => "parked_consumer_stopped",
        (
            Slot::Admitted {
                has_room: false, ..
            },
            _,
        ) => "parked_no_room",
        (Slot::Admitted { .. }, _) => return Way::DirectCall,
    };
    let reason = match limit {
        Some(reason) => reason,
        None => ParkReason::NeedsCall,
    };
    Way::ParkForCall { reason, label }
}
