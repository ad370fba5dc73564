use std::time::Duration;

use tokio::time::Instant;

use super::circuits::{Call, Candidate, Circuits, Search};
use super::decision::{Decision, State, Wait, Work, decide};
use crate::fault::Timers;
use crate::handler::HandlerError;
use crate::inbox::failure::Failure;
use crate::policy::backoff::Backoff;
use crate::store::ParkReason;

#[test]
fn the_rules_hold_in_each_state() {
    use Work::{Ordinary, Parking, Probe};
    let near_limit = Parking(ParkReason::DeliveryLimit);
    for bits in 0..128 {
        let bit = |n: u8| bits >> n & 1 == 1;
        let state = State {
            is_delayed: bit(0),
            is_paused: bit(1),
            is_circuit_open: bit(2),
            is_stalled: bit(3),
            is_out_of_permits: bit(4),
            has_slot: bit(5),
            has_permit: bit(6),
        };
        let is_stopped = state.is_delayed || state.is_paused || state.is_out_of_permits;
        for work in [
            Ordinary,
            Probe,
            near_limit,
            Parking(ParkReason::NoHandler),
            Parking(ParkReason::NeedsCall),
        ] {
            let passes =
                !is_stopped && (work == Probe || work == Ordinary && !state.is_circuit_open);
            let is_right = match decide(work, state) {
                Decision::Run => passes && state.has_slot && state.has_permit,
                Decision::Park(_) => {
                    state.has_permit && (!passes || state.is_stalled && !state.has_slot)
                }
                Decision::Wait(Wait::Slot) => passes && !state.has_slot && !state.is_stalled,
                Decision::Wait(Wait::Permit) => {
                    !state.has_permit && (state.has_slot || !passes || state.is_stalled)
                }
                Decision::Wait(Wait::Delay) => state.is_delayed && work != near_limit,
            };
            assert!(is_right, "{work:?} {state:?}");
        }
    }
}

/// Plays four minutes in which 100 messages and then more arrive, and returns the number of attempts and the messages
/// that are left. `error` is the result of a message's attempt in a given second.
fn play(
    (seed, call): (u64, Call),
    error: impl Fn(usize, u64) -> Option<HandlerError>,
) -> (usize, Vec<usize>) {
    let mut rng = fastrand::Rng::with_seed(seed);
    let start = Instant::now();
    let backoff = Backoff::new(
        Duration::from_millis(100),
        Duration::from_secs(rng.u64(30..900)),
    );
    let mut circuits = Circuits::new(
        &[None, call],
        backoff,
        Timers::default().probe_interval,
        start,
    );
    let new = |id: usize| {
        (
            Candidate {
                is_untried: true,
                time: (id as i128, 0),
                call,
            },
            id,
        )
    };
    let mut parked = Vec::from_iter((0..100).map(new));
    let mut attempts = 0;
    let mut newest_at = 0;
    let mut has_closed = false;
    rng.shuffle(&mut parked);
    for second in 0..240 {
        let now = start + Duration::from_secs(second);
        if second < 150 && rng.u8(..8) == 0 {
            parked.push(new(100 + second as usize));
        }
        let newest = parked
            .iter()
            .filter(|one| one.0.is_untried)
            .map(|one| one.1)
            .max();
        if newest.is_none() || !circuits.stops(call) {
            newest_at = second;
        }
        assert!(second - newest_at <= 30, "no probe took the newest message");
        if matches!(circuits.search(now), Search::NotFor(_)) {
            continue;
        }
        let mut due = parked.clone();
        let probe = circuits.take_probes(&mut due, now).pop().map(|(_, id)| id);
        assert!(
            circuits.take_probes(&mut due, now).is_empty(),
            "one probe at a time"
        );
        circuits.select(&mut due, now);
        if std::mem::take(&mut has_closed) && newest.is_some() {
            assert!(!due.is_empty() && due.iter().all(|one| one.0.is_untried));
        }
        for id in probe.into_iter().chain(due.iter().map(|one| one.1)) {
            if probe.is_none() && circuits.stops(call) {
                break;
            }
            attempts += 1;
            newest_at = if Some(id) == newest {
                second
            } else {
                newest_at
            };
            let (mut lane, _) = parked.remove(parked.iter().position(|one| one.1 == id).unwrap());
            let Some(error) = error(id, second) else {
                has_closed |= circuits.succeeded(call, now);
                continue;
            };
            let first_of = std::mem::take(&mut lane.is_untried).then(|| id.to_string());
            let is_open = circuits.failed(call, &Failure::of_handler(&error), first_of, now);
            match error.to_string().as_str() {
                "invalid" => assert!(!is_open && !circuits.stops(call)),
                _ => parked.push((lane, id)),
            }
        }
        circuits.end_probe(call, now);
    }
    (attempts, parked.into_iter().map(|one| one.1).collect())
}

#[test]
fn bad_messages_hold_up_no_good_ones_and_an_outage_has_few_attempts() {
    let down = || HandlerError::transient("down");
    for case in (0..).zip([None, Some("sms")].repeat(20)) {
        assert!(
            play(case, |_, _| Some(HandlerError::permanent("invalid")))
                .1
                .is_empty()
        );
        let (_, left) = play(case, |id, _| (id < 100).then(down));
        assert_eq!((left.len(), left.iter().max()), (100, Some(&99)));
        let (_, left) = play(case, |id, _| (!(40..60).contains(&id)).then(down));
        assert!(!left.iter().any(|id| (40..60).contains(id)), "{left:?}");
        let (attempts, _) = play(case, |_, _| Some(down()));
        assert!((20..70).contains(&attempts), "{attempts}");
        assert!(
            play(case, |_, second| (second < 220).then(down))
                .1
                .is_empty()
        );
    }
}
