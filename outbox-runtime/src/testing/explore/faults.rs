//! Lists the faults that a scenario allows, from the record of a run without one.

use std::collections::BTreeSet;

use sha2::{Digest, Sha256};

use super::run::{Phase, Run};
use super::values::with_other_times;
use crate::domain::Message;
use crate::fault::{Code, ConsumerName, CrashSite};
use crate::handler::{HandlerRegistration, OnUnknown};
use crate::lock::lock;

/// The order is that of the runs, so the shortest delay and the earliest event are reported.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fault {
    /// Holds a consumer back from the start of the phase `from` to the end of the phase `from + length`.
    Hold {
        length: usize,
        from: usize,
        consumer: ConsumerName,
    },
    /// Delivers the `nth` event of a type again, with another value in the field `time`. It keeps its message id, because
    /// a key of that id promises no more than to detect redelivery.
    Repeat {
        time: Option<String>,
        nth: usize,
        event_type: &'static str,
    },
    Crash(CrashSite),
}

pub(super) fn of(run: &Run, ignored: &BTreeSet<String>) -> BTreeSet<Fault> {
    let mut faults = holds(&lock(&run.phases));
    let reached = lock(&run.plan).reached.clone();
    for ((code, step), messages) in reached {
        // After a crash, such a call waits for an operator, as its author intends.
        if !matches!(on_unknown(code), Some(OnUnknown::Operator)) {
            faults.extend(
                (1..=messages.len()).map(|nth| Fault::Crash(CrashSite { nth, code, step })),
            );
        }
        let event_type = code.event_type;
        for (nth, message) in (1..).zip(run.messages_of(event_type)) {
            let mut times = times_in_key(code, &message);
            times.retain(|field| !ignored.contains(&format!("{event_type}.{field}")));
            let times = times.into_iter().map(Some).chain([None]);
            faults.extend(times.map(|time| Fault::Repeat {
                time,
                nth,
                event_type,
            }));
        }
    }
    faults
}

fn holds(phases: &[Phase]) -> BTreeSet<Fault> {
    let mut faults = BTreeSet::new();
    for (from, first) in phases.iter().enumerate() {
        for (length, last) in phases.iter().skip(from).enumerate() {
            if !(last.is_barrier && last.active.is_empty()) {
                faults.extend(first.active.iter().map(|&consumer| Fault::Hold {
                    length,
                    from,
                    consumer,
                }));
            }
            if last.is_barrier {
                break;
            }
        }
    }
    faults
}

fn handlers(code: Code) -> impl Iterator<Item = &'static HandlerRegistration> {
    HandlerRegistration::all()
        .filter(move |one| one.consumer == code.consumer.shown && one.event_type == code.event_type)
}

fn on_unknown(code: Code) -> Option<&'static OnUnknown> {
    let mut calls = handlers(code).filter_map(|handler| handler.after);
    Some(&calls.find(|call| code.call == Some(call.name))?.on_unknown)
}

/// The fields of a message that have a time on which the handler's key depends.
fn times_in_key(code: Code, message: &Message) -> Vec<String> {
    let mut changed = with_other_times(&message.payload);
    changed.retain(|_, payload| {
        let copy = Message { metadata: message.metadata.clone(), payload: payload.clone() };
        handlers(code).any(|handler| matches!(((handler.key)(message), (handler.key)(&copy)), (Ok(a), Ok(b)) if a != b))
    });
    changed.into_keys().collect()
}

/// The first `most` faults, or as many that the seed selects.
pub(super) fn select(all: BTreeSet<Fault>, most: usize, seed: Option<u64>) -> BTreeSet<Fault> {
    let mut all = Vec::from_iter(all);
    if let Some(seed) = seed {
        all.sort_by_cached_key(|fault| {
            <[u8; 32]>::from(Sha256::digest(format!("{seed} {fault:?}")))
        });
    }
    all.into_iter().take(most).collect()
}

impl Fault {
    /// What has happened in a run with this fault.
    pub(super) fn story(&self, run: &Run) -> String {
        let event = |event_type, nth| match nth {
            1 => format!("`{event_type}`"),
            _ => format!("`{event_type}` number {nth}"),
        };
        match self {
            Self::Hold { consumer, .. } => {
                let (others, held) = (
                    Vec::from_iter(lock(&run.plan).overtaking.keys().copied()),
                    consumer.shown,
                );
                match &*others {
                    [] => format!("`{held}` is held back"),
                    [other] => format!("`{other}` runs before `{held}`"),
                    _ => format!("`{}` run before `{held}`", others.join("` and `")),
                }
            }
            Self::Repeat {
                time,
                nth,
                event_type,
            } => match time {
                Some(field) => format!(
                    "{} arrives again with another `{field}`",
                    event(*event_type, *nth)
                ),
                None => format!("{} is delivered twice", event(*event_type, *nth)),
            },
            Self::Crash(CrashSite { nth, code, step }) => {
                let event = event(code.event_type, *nth);
                match code.call {
                    Some(call) => format!("the call `{call}` crashes after step {step} of {event}"),
                    None => format!(
                        "`{}` crashes after step {step} of {event}",
                        code.consumer.shown
                    ),
                }
            }
        }
    }

    /// The setting of the call that crashes.
    pub(super) fn on_unknown(&self) -> Option<&'static OnUnknown> {
        match self {
            Self::Crash(site) => on_unknown(site.code),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_selects_the_same_faults() {
        let fault = |nth| Fault::Repeat {
            time: None,
            nth,
            event_type: "Paid",
        };
        let sample = |seed| select((1..100).map(fault).collect(), 10, Some(seed));
        for seed in 0..20 {
            assert_eq!(sample(seed).len(), 10);
            assert_eq!(sample(seed), sample(seed));
            assert_ne!(sample(seed), sample(seed + 1));
        }
    }
}
