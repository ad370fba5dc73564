//! What to change if a fault changes the result.
//!
//! A run shows the fault, but not the code that is to blame. So each line names a possible cause, and its remedy.

use std::{collections::BTreeSet, iter::repeat};

use super::{compare::Difference, faults::Fault, run::Run};
use crate::domain::{MessageId, Metadata};
use crate::handler::OnUnknown;
use crate::lock::lock;
use crate::saga::definition::SagaRegistration;

const IN_HANDLER: &str = "if the handler writes through the pool or `outbox.begin`, write through its `uow`, which a crash rolls back\n\
                          if it changes a `State` or other memory, keep that value in a table instead\n\
                          if it calls another system, do that in an `#[external_call]` that sends `call.key()`";
const IN_SAGA: &str = "if the saga changes a `State` or other memory, keep that value in its fields, or raise an event for the effect";
const IN_CALL: &str = "if the call writes to your own tables, write them through the `uow` of the handler with `after` instead";
const REPEATED: &str = "if a second request is harmless, pass the fake's count to `observe` instead of asserting it; \
                        otherwise, replace `repeat` with `retry` and `call.key()`, or with `operator`";
const WITH_KEY: &str = "if the receiver acts twice, send it `call.key()`, and let its fake know each key; without keys, write `on_unknown = operator`";
const WITH_ASK: &str = "if the receiver acts twice, send it `call.key()`, and let the function of `ask` find the request by that key";
const RETRY: &str = "if the crash leaves a dead letter, allow a second attempt in the retry policy";
const STORED_KEY: &str = "build the handler's key only from values that are stored in the event";
const ANY_ORDER: &str = "if handlers rely on the order of events from different aggregates, no consumer name orders them; make the \
                         result the same in each order, or let the later handler return an error until the earlier one has committed";
const STALE: &str = "if a handler loads data that has changed since its event, put the values that it needs into the event";

/// Without a difference, the scenario has failed.
pub(super) fn remedy(fault: &Fault, run: &Run, difference: Option<&Difference>) -> String {
    let causes = match fault {
        Fault::Hold { consumer, .. } => for_order(consumer.shown, run),
        Fault::Repeat {
            time: Some(field),
            event_type,
            ..
        } => {
            return format!(
                "remove the time from the handler's key; if it identifies the action, call `ignore(\"{event_type}.{field}\")`"
            );
        }
        Fault::Repeat { .. } => return STORED_KEY.to_owned(),
        Fault::Crash(site) => match fault.on_unknown() {
            None if is_saga(site.code.consumer.shown) => IN_SAGA.to_owned(),
            None => IN_HANDLER.to_owned(),
            Some(OnUnknown::Repeat) => format!("{REPEATED}\n{IN_CALL}"),
            Some(OnUnknown::Ask(_)) => format!("{WITH_ASK}\n{IN_CALL}"),
            Some(_) => format!("{WITH_KEY}\n{IN_CALL}"),
        },
    };
    match difference.map(|found| &found.place) {
        Some(Some(place)) => format!(
            "{causes}\nif both results are correct, as with numbers from a sequence, call `ignore({place:?})`"
        ),
        None if matches!(fault, Fault::Crash(_)) => format!("{causes}\n{RETRY}"),
        _ => causes,
    }
}

fn is_saga(consumer: &str) -> bool {
    SagaRegistration::all().any(|saga| saga.name == consumer)
}

/// The lines for the events that the consumer `late` has handled after others, and then those that always apply.
fn for_order(late: &str, run: &Run) -> String {
    let (plan, messages) = (lock(&run.plan), lock(&run.messages));
    let known = |id: &_| Some(&messages.get(&MessageId::from_uuid(*id))?.metadata);
    // The events that the handlers of `cause` have raised, as their consumers and lanes.
    let answers = |cause: &Metadata| {
        let (id, steps) = (Some(cause.message_id.to_string()), plan.reached.iter());
        let all = steps.flat_map(|((code, _), ids)| repeat(code.consumer).zip(ids));
        let is_answer = move |one: &&Metadata| one.causation_id == id;
        all.filter_map(move |(by, id)| Some((by, known(id).filter(&is_answer)?.lane())))
    };
    // If one consumer gets a late and an early answer in different lanes, one consumer name for the requests hides the
    // race from the exploration, but does not remove it.
    let passed = plan.overtaking.values().flatten().filter_map(known);
    let passed = Vec::from_iter(passed.flat_map(answers));
    let races = |held| answers(held).any(|a| passed.iter().any(|b| a.0 == b.0 && a.1 != b.1));
    let mut lines = BTreeSet::new();
    for (&early, ids) in &plan.overtaking {
        if is_saga(early) {
            lines.insert(format!("if the saga `{early}` expects its events in one order, record in its fields which have arrived, or raise each request only after the answer to the one before"));
        }
        for other in ids.iter().filter_map(known) {
            for held in plan.overtaken.iter().filter_map(known) {
                let (a, b) = (&held.event_type, &other.event_type);
                lines.insert(match (&held.aggregate, &other.aggregate) {
                    _ if is_saga(early) || is_saga(late) || races(held) => continue,
                    _ if held.message_id == other.message_id => format!("if two handlers of one `{a}` use the same data, do both steps in one handler, or let the earlier one raise an event for the later one"),
                    _ if held.lane() == other.lane() => format!("if the handlers of `{a}` and `{b}` use the same data, give them one consumer name and different keys"),
                    (None, None) => format!("if one aggregate raises `{a}` and `{b}`, and their handlers use the same data, give them one consumer name and different keys"),
                    _ => continue,
                });
            }
        }
    }
    let any_order = (!plan.overtaking.is_empty()).then_some(ANY_ORDER);
    let lines = lines.iter().map(String::as_str).chain(any_order);
    Vec::from_iter(lines.chain([STALE])).join("\n")
}
