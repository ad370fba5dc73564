//! The place of a timeout among the parked messages of its saga.

use std::collections::HashSet;

use super::messages::TIMEOUT_EVENT;
use crate::domain::Message;
use crate::store::millis_of_time;

/// Splits the messages behind a timeout into those that must precede it, and the others. The messages of each aggregate
/// keep their order, even if their times don't.
pub(super) fn split_at_deadline(
    messages: Vec<Message>,
    deadline: i64,
) -> (Vec<Message>, Vec<Message>) {
    let mut late_senders = HashSet::new();
    messages.into_iter().partition(|message| {
        let (metadata, sender) = (&message.metadata, message.metadata.ordering_key());
        let is_in_time = metadata.event_type != TIMEOUT_EVENT
            && millis_of_time(metadata.occurred_at) < deadline
            && !late_senders.contains(&sender);
        if !is_in_time {
            late_senders.insert(sender);
        }
        is_in_time
    })
}
