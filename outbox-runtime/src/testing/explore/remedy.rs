//! What to change if a fault changes the result.

use std::collections::{BTreeMap, BTreeSet};

use uuid::Uuid;

use super::compare::Difference;
use super::faults::Fault;
use super::run::Run;
use crate::domain::MessageId;
use crate::handler::OnUnknown;
use crate::lock::lock;

const IN_HANDLER: &str = "a write through the pool or `outbox.begin` stays after a crash, so write through the handler's `uow`";
const OUTSIDE: &str =
    "a handler runs again after a crash, so make other effects in an `#[external_call]`";
const IN_CALL: &str = "a call runs again after a crash, so write your tables through the `uow` of the handler with `after`";
const REPEATED: &str = "with `repeat`, a request can be sent twice, so pass a fake's count to `observe` instead of asserting it";
const WITH_KEY: &str = "send `call.key()` to the receiver, and let its fake know each key; if the receiver has no keys, \
                        write `on_unknown = operator`, or `repeat` if a second effect is harmless";
const ANY_ORDER: &str = "make the result the same in each order, or let the later handler return an error until the \
                         earlier one has committed";

/// Without a difference, the scenario has failed.
pub(super) fn remedy(fault: &Fault, run: &Run, difference: Option<&Difference>) -> String {
    let place = difference.and_then(|found| found.place.as_ref());
    let mut lines = match fault {
        Fault::Hold { .. } => for_order(run),
        Fault::Repeat {
            time: Some(field),
            event_type,
            ..
        } => {
            return format!(
                "remove the time from the handler's key; if it identifies the action, call `ignore(\"{event_type}.{field}\")`"
            );
        }
        Fault::Repeat { .. } => {
            return "build the handler's key only from values that are stored in the event"
                .to_owned();
        }
        Fault::Crash(_) => {
            let (for_tables, for_fakes) = match fault.on_unknown() {
                None => (IN_HANDLER, OUTSIDE),
                Some(OnUnknown::Repeat) => (IN_CALL, REPEATED),
                Some(_) => (IN_CALL, WITH_KEY),
            };
            let is_observed = difference.is_some() && place.is_none();
            // A call's answer can carry the second effect into a table.
            let may_be_fake = place.is_none() || for_fakes == WITH_KEY;
            let lines = [
                (!is_observed).then_some(for_tables),
                may_be_fake.then_some(for_fakes),
            ];
            lines.into_iter().flatten().map(str::to_owned).collect()
        }
    };
    lines.extend(place.map(|place| {
        format!(
            "if both results are correct, as with numbers from a sequence, call `ignore({place:?})`"
        )
    }));
    lines.join("\n")
}

/// One line for each type of event that was held back, and each one that has passed it.
fn for_order(run: &Run) -> Vec<String> {
    let (plan, messages) = (lock(&run.plan), lock(&run.messages));
    let known = |id: &Uuid| Some(&messages.get(&MessageId::from_uuid(*id))?.metadata);
    let mut pairs = BTreeMap::new();
    for held in plan.overtaken.iter().filter_map(known) {
        for other in plan.overtaking.values().flatten().filter_map(known) {
            let (is_same, is_ordered, is_unknown) = (
                held.message_id == other.message_id,
                held.ordering_key() == other.ordering_key(),
                held.aggregate.is_none() && other.aggregate.is_none(),
            );
            let closest = pairs
                .entry((&held.event_type, &other.event_type))
                .or_default();
            *closest = (is_same, is_ordered, is_unknown).max(*closest);
        }
    }
    let line = |((held, other), closest): (_, (bool, bool, bool))| match closest {
        (true, ..) => format!(
            "consumers of one `{held}` have no order; do both steps in one handler, or let the earlier one raise an event for the later one"
        ),
        (_, true, _) => format!(
            "`{held}` and `{other}` come from one aggregate, so give their handlers one consumer name, and different keys"
        ),
        (.., true) => format!(
            "if one aggregate raises `{held}` and `{other}`, give their handlers one consumer name and different keys; otherwise {ANY_ORDER}"
        ),
        _ => format!(
            "`{held}` and `{other}` don't come from one aggregate, so no consumer name orders them; {ANY_ORDER}"
        ),
    };
    let lines = BTreeSet::from_iter(pairs.into_iter().map(line));
    match lines.is_empty() {
        true => vec![ANY_ORDER.to_owned()],
        false => Vec::from_iter(lines),
    }
}
