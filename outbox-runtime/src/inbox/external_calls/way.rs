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
    /// Whether the database can claim a call in one statement. Only PostgreSQL can. The test kit parks each call too.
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
        /// Whether the provider is slow (its last request took over 20 ms, with the default `concurrency`), or
        /// the message has already waited for a second.
        takes_long: bool,
        /// Whether its wait can delay other handlers. `false` only if its consumer has its own reader and handles one event type.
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
    /// With its label in the metric, which names the reason.
    Parked(&'static str),
}

/// The label of a message that was to be direct, but whose claim was refused: it is a duplicate, its call exists, or its
/// aggregate has a parked message.
pub(super) const NOT_NEW: &str = "parked_not_new";

/// The label of a message that has waited too long for a slot, or has lost it (`handover.rs`).
pub(super) const NO_SLOT: &str = "parked_no_slot";

/// The first rule that matches applies.
pub(super) const fn choose(facts: Facts) -> Way {
    Way::Parked(match facts.slot {
        _ if !facts.can_claim_directly => "parked_database",
        // The queue of a rate limit is in the database, because all instances share it.
        _ if facts.has_rate_limit => "parked_rate_limit",
        // The check needs a transaction.
        _ if facts.needs_precheck => "parked_precheck",
        // The instance watches attempts for a while after a crash, and takes only the way that always works.
        _ if facts.is_watching => "parked_after_crash",
        Slot::Busy {
            takes_long,
            delays_others,
        } if takes_long && delays_others => NO_SLOT,
        Slot::Unasked | Slot::Busy { .. } => return Way::Wait,
        // No request starts while its handler could not run.
        Slot::Admitted { may_run: false, .. } => "parked_consumer_stopped",
        Slot::Admitted { has_room, .. } if has_room => return Way::Direct,
        Slot::Admitted { .. } => "parked_no_room",
    })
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
        assert_eq!(way(true, true), Way::Parked("parked_no_slot"));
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
            (with(|it| it.can_claim_directly = false), "parked_database"),
            (with(|it| it.has_rate_limit = true), "parked_rate_limit"),
            (with(|it| it.needs_precheck = true), "parked_precheck"),
            (with(|it| it.is_watching = true), "parked_after_crash"),
            (admitted(false, true), "parked_consumer_stopped"),
            (admitted(true, false), "parked_no_room"),
        ] {
            assert_eq!(choose(facts), Way::Parked(reason));
        }
    }
}
