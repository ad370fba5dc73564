use super::*;

const USUAL: Facts = Facts {
    is_parked: false,
    has_failed: false,
    is_watched: false,
    is_near_delivery_limit: false,
    needs_precheck: false,
    has_backlog: false,
    can_join_batch: false,
    can_share: false,
    has_call_statement: true,
    call: CallStep::None,
};

const fn needed(slot: Slot) -> CallStep {
    CallStep::Needed { limit: None, slot }
}

/// Each combination of the facts.
fn all_facts() -> impl Iterator<Item = Facts> {
    let mut calls = vec![CallStep::None, CallStep::Answered];
    for bits in 0..12_usize {
        let [first, second] = [0, 1].map(|bit| bits >> bit & 1 == 1);
        let limit = [None, Some(ParkReason::RateLimit), Some(ParkReason::Queue)][bits / 4];
        let slots = [
            Slot::Unasked,
            Slot::Busy {
                takes_long: first,
                delays_others: second,
            },
            Slot::Admitted {
                may_run: first,
                has_room: second,
            },
        ];
        calls.extend(slots.map(|slot| CallStep::Needed { limit, slot }));
        calls.push(CallStep::Storing {
            is_handler_empty: first,
        });
    }
    calls.into_iter().flat_map(|call| {
        (0..512).map(move |bits| {
            let bit = |number: u32| bits >> number & 1 == 1;
            Facts {
                is_parked: bit(0),
                has_failed: bit(1),
                is_watched: bit(2),
                is_near_delivery_limit: bit(3),
                needs_precheck: bit(4),
                has_backlog: bit(5),
                can_join_batch: bit(6),
                can_share: bit(7),
                has_call_statement: bit(8),
                call,
            }
        })
    })
}

#[test]
fn no_way_skips_what_a_message_needs() {
    for facts in all_facts() {
        let way = plan(&facts);
        let lacks_transaction = matches!(
            way,
            Way::Shared | Way::WithAnswer | Way::DirectCall | Way::WaitForSlot
        );
        let is_shortcut = lacks_transaction || way == Way::Batch;
        let needs_care = facts.is_watched || facts.has_failed || facts.is_near_delivery_limit;
        assert!(!(needs_care && is_shortcut), "{way:?} for {facts:?}");
        assert!(
            !(facts.needs_precheck && lacks_transaction),
            "{way:?} for {facts:?}"
        );
        if let CallStep::Needed { limit, .. } = facts.call {
            let runs_handler =
                matches!(way, Way::Alone | Way::Batch | Way::Shared | Way::WithAnswer);
            let uses_statement = matches!(
                way,
                Way::DirectCall
                    | Way::ParkedCall {
                        shares_statement: true
                    }
            );
            let needs_transaction = limit.is_some() || !facts.has_call_statement;
            assert!(!runs_handler, "{way:?} for {facts:?}");
            assert!(
                !(needs_transaction && uses_statement),
                "{way:?} for {facts:?}"
            );
        }
    }
}

#[test]
fn an_ordinary_message_takes_its_shortcut() {
    let admitted = Slot::Admitted {
        may_run: true,
        has_room: true,
    };
    let storing = CallStep::Storing {
        is_handler_empty: true,
    };
    for (facts, way) in [
        (USUAL, Way::Alone),
        (
            Facts {
                can_share: true,
                ..USUAL
            },
            Way::Shared,
        ),
        (
            Facts {
                can_share: true,
                call: CallStep::Answered,
                has_backlog: true,
                ..USUAL
            },
            Way::Shared,
        ),
        (
            Facts {
                can_join_batch: true,
                needs_precheck: true,
                ..USUAL
            },
            Way::Batch,
        ),
        (
            Facts {
                can_join_batch: true,
                has_backlog: true,
                is_parked: true,
                ..USUAL
            },
            Way::Batch,
        ),
        (
            Facts {
                can_join_batch: true,
                has_backlog: true,
                ..USUAL
            },
            Way::Park(ParkReason::Backlog),
        ),
        (
            Facts {
                call: storing,
                ..USUAL
            },
            Way::WithAnswer,
        ),
        (
            Facts {
                call: needed(admitted),
                ..USUAL
            },
            Way::DirectCall,
        ),
        (
            Facts {
                call: needed(Slot::Unasked),
                is_parked: true,
                ..USUAL
            },
            Way::ParkedCall {
                shares_statement: true,
            },
        ),
    ] {
        assert_eq!(plan(&facts), way, "{facts:?}");
    }
}

#[test]
fn a_call_waits_for_a_slot_unless_others_would_wait_long() {
    let way = |takes_long, delays_others| {
        let call = needed(Slot::Busy {
            takes_long,
            delays_others,
        });
        plan(&Facts { call, ..USUAL })
    };
    assert_eq!([way(false, true), way(true, false)], [Way::WaitForSlot; 2]);
    assert!(matches!(
        way(true, true),
        Way::ParkForCall { label: NO_SLOT, .. }
    ));
}
