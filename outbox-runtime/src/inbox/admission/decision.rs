//! Why a message runs, waits or is parked. It has no I/O.
//!
//! Delivered and parked messages, batches and external calls all pass through [`decide`]. [`Wait`] and [`ParkReason`] have the
//! reasons, and the log shows those for parking at level DEBUG. The other reasons for a wait come before or after it:
//!
//! | a message waits | for | see |
//! |---|---|---|
//! | at the broker | the instance's lease, or room in its prefetch | `subscription/reader.rs` |
//! | in the outbox | its own consumer's backlog | `database_broker/separation.rs` |
//! | in memory | an earlier message of its aggregate | `pipeline/lanes.rs` |
//! | in memory | a suspect that runs alone after a crash, for some seconds | `admission/suspects.rs` |
//! | in memory | a quick handler of its event, before its external call | `pipeline/dispatch/order.rs` |
//! | in memory | a slot of its external call, and its request | `plan.rs`, `external_calls/direct.rs` |
//! | in memory | the stored answer of the call whose slot it has, for up to a second | `external_calls/handover.rs` |
//! | in memory | the check of its key, or a commit that it shares | `sharing/` |
//! | parked | an earlier parked message of its aggregate | `attempt/steps.rs` |
//! | parked | its retry, another release, or an operator | `parking/decision.rs` |
//! | parked | its turn as a probe, or untried messages after an outage | `admission/circuits.rs` |
//! | parked | its turn under the rate limit of its call | `external_calls/rate/` |
//! | parked | the number before it, or its saga | `sequence/mod.rs`, `saga/handlers.rs` |

use crate::store::ParkReason;

/// What wants to run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Work {
    /// A handler, with one message or a batch, or the request of an external call.
    Ordinary,
    /// The same for the parked message that tests whether an open circuit can close.
    Probe,
    /// A delivered message that is parked without an attempt, because of its plan or a missing handler.
    Parking(ParkReason),
}

/// The state of the consumer, and what the work already has. [`Wait`] and [`ParkReason`] describe the fields.
#[derive(Debug, Clone, Copy)]
pub(super) struct State {
    pub(super) is_delayed: bool,
    pub(super) is_paused: bool,
    pub(super) is_circuit_open: bool,
    pub(super) is_stalled: bool,
    pub(super) is_out_of_permits: bool,
    pub(super) has_slot: bool,
    pub(super) has_permit: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Decision {
    Run,
    /// It waits in memory, and asks again.
    Wait(Wait),
    /// A delivered message is parked without an attempt. A parked one stays.
    Park(ParkReason),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Wait {
    /// Messages near the delivery limit are being parked, and a handler could crash the process before.
    Delay,
    /// The consumer or the call runs as often as it may. The message drops its permit, which others may need.
    Slot,
    /// `concurrency` messages are in progress.
    Permit,
}

/// The first rule that matches applies.
pub(super) const fn decide(work: Work, state: State) -> Decision {
    let decision = match work {
        // The delay exists so that these are parked first.
        Work::Parking(reason @ (ParkReason::NoHandler | ParkReason::DeliveryLimit)) => {
            Decision::Park(reason)
        }
        _ if state.is_delayed => return Decision::Wait(Wait::Delay),
        Work::Parking(reason) => Decision::Park(reason),
        _ if state.is_paused => Decision::Park(ParkReason::Paused),
        Work::Ordinary if state.is_circuit_open => Decision::Park(ParkReason::CircuitOpen),
        _ if state.is_out_of_permits => Decision::Park(ParkReason::Stalled),
        _ if state.has_slot => Decision::Run,
        _ if state.is_stalled => Decision::Park(ParkReason::Stalled),
        _ => return Decision::Wait(Wait::Slot),
    };
    // Parking needs a connection, too.
    match state.has_permit {
        true => decision,
        false => Decision::Wait(Wait::Permit),
    }
}
