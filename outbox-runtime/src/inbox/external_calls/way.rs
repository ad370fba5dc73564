//! Chooses the way of a delivered message whose handler needs an external call, such as a mail. It has no I/O.
//!
//! - **Parked** is the way that always works. The message is stored and acknowledged at the broker, and the retry task makes
//!   the call later, in any instance. But parking writes 8 of the 11 rows of a mail.
//! - **Direct** saves those rows. The message stays unacknowledged while its request runs (`direct.rs`). In that time, it
//!   occupies the prefetch and delays the later events of its aggregate. So it is only for the first request of an
//!   ordinary message that need not wait long.
//!
//! The metric `outbox_call_messages_total` counts the messages by their way, and the parked ones by their reason.

/// What [`choose`] needs to know.
#[derive(Debug, Clone, Copy)]
pub(super) struct Facts {
    /// Whether the database can claim a call in one statement. Only PostgreSQL can.
    pub(super) can_claim_directly: bool,
    pub(super) has_rate_limit: bool,
    /// Whether one of the checks of `prechecks/` applies, as to a republished event.
    pub(super) needs_precheck: bool,
    /// Whether the instance looks for a message that crashes the process.
    pub(super) is_watching: bool,
    pub(super) slot: Slot,
}

/// The state of the message's wait for one of the call's `concurrency` slots.
#[derive(Debug, Clone, Copy)]
pub(super) enum Slot {
    /// It has not asked for one yet.
    Unasked,
    /// All slots are in use.
    Busy {
        /// Whether the provider's last request took over 20 ms, or the message has already waited for a second.
        takes_long: bool,
        /// Whether events for other handlers can be stuck behind it. That is so unless its consumer has a reader of its
        /// own, and no other handler.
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

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Way {
    Direct,
    /// It waits for a slot in memory, and then asks again.
    Wait,
    Parked(Reason),
}

/// Why a message is parked before its call.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reason {
    /// It is SQLite or MySQL, or the test kit runs the consumers.
    Database,
    /// The queue of a rate limit is in the database, because all instances share it.
    RateLimit,
    /// The check needs a transaction.
    Precheck,
    /// If its request crashed the process, an unparked message would come back with all others of the prefetch.
    AfterCrash,
    /// It would wait too long for a slot.
    NoSlot,
    /// No request starts while its handler could not run.
    ConsumerStopped,
    /// The other half of the prefetch is for other messages.
    NoRoom,
    /// The direct claim has refused it: it is a duplicate, its call exists, or its aggregate has a parked message.
    NotNew,
}

/// The first rule that matches applies.
pub(super) const fn choose(facts: Facts) -> Way {
    let reason = match facts.slot {
        _ if !facts.can_claim_directly => Reason::Database,
        _ if facts.has_rate_limit => Reason::RateLimit,
        _ if facts.needs_precheck => Reason::Precheck,
        _ if facts.is_watching => Reason::AfterCrash,
        Slot::Busy {
            takes_long: true,
            delays_others: true,
        } => Reason::NoSlot,
        Slot::Unasked | Slot::Busy { .. } => return Way::Wait,
        Slot::Admitted { may_run: false, .. } => Reason::ConsumerStopped,
        Slot::Admitted {
            has_room: false, ..
        } => Reason::NoRoom,
        Slot::Admitted { .. } => return Way::Direct,
    };
    Way::Parked(reason)
}

impl Reason {
    /// The value of the label `way`.
    pub(super) const fn label(self) -> &'static str {
        match self {
            Self::Database => "parked_database",
            Self::RateLimit => "parked_rate_limit",
            Self::Precheck => "parked_precheck",
            Self::AfterCrash => "parked_after_crash",
            Self::NoSlot => "parked_no_slot",
            Self::ConsumerStopped => "parked_consumer_stopped",
            Self::NoRoom => "parked_no_room",
            Self::NotNew => "parked_not_new",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const USUAL: Facts = Facts {
        can_claim_directly: true,
        has_rate_limit: false,
        needs_precheck: false,
        is_watching: false,
        slot: Slot::Unasked,
    };

    #[test]
    fn a_message_waits_for_a_slot_unless_others_would_wait_long() {
        let way = |takes_long, delays_others| {
            let slot = Slot::Busy {
                takes_long,
                delays_others,
            };
            choose(Facts { slot, ..USUAL })
        };
        assert_eq!([way(false, true), way(true, false)], [Way::Wait; 2]);
        assert_eq!(way(true, true), Way::Parked(Reason::NoSlot));
    }

    #[test]
    fn only_an_ordinary_message_with_a_slot_is_direct() {
        let admitted = |may_run, has_room| Facts {
            slot: Slot::Admitted { may_run, has_room },
            ..USUAL
        };
        assert_eq!(choose(admitted(true, true)), Way::Direct);
        let with = |change: fn(&mut Facts)| {
            let mut facts = admitted(true, true);
            change(&mut facts);
            facts
        };
        for (facts, reason) in [
            (with(|it| it.can_claim_directly = false), Reason::Database),
            (with(|it| it.has_rate_limit = true), Reason::RateLimit),
            (with(|it| it.needs_precheck = true), Reason::Precheck),
            (with(|it| it.is_watching = true), Reason::AfterCrash),
            (admitted(false, true), Reason::ConsumerStopped),
            (admitted(true, false), Reason::NoRoom),
        ] {
            assert_eq!(choose(facts), Way::Parked(reason));
        }
    }
}
