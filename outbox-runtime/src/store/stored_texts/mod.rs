//! The sentences by which programs and SQL statements decide, each with the function that recognises it.
//!
//! They are stored in the causes of parked messages and in the health of leases. Old rows and other releases have them
//! too, so their words must not change. `tests/released/lists/stored.txt` lists them.

/// Begins the cause of an invalid row of the outbox.
pub(crate) const INVALID_ROW: &str = "the row is not a valid message";
/// Begins the cause of an invalid message.
pub(crate) const UNDECODABLE: &str = "the message could not be decoded";
const UNDECODABLE_IN_FORMAT_1: &str = "it is no message that can be read";
/// The cause if a handler can't read the answer of its external call.
pub(crate) const UNDECODABLE_ANSWER: &str = "can't decode the stored answer";
/// Begins the cause of a message whose key belongs to another one. `parked_take.sql` recognises it.
pub(crate) const REUSED_KEY: &str = "a message with another id ";
/// Why the messages of a replay wait.
pub(crate) const REPLAY_DETAIL: &str = "the consumer group's position at the broker was lost or rewound, and messages \
                                        from before the oldest inbox key wait, because they may have been handled";
/// Begins the health's reason while an unsafe setting stops the relay.
pub(crate) const RELAY_STOPPED: &str = "the relay has stopped: ";

/// The words with which a remedy begins. You can add words.
const IMPERATIVES: &str = "add allow apply change check clear connect create delete deploy disable enable end fix give \
                           grant increase insert install list make publish put raise reduce remove republish restart \
                           run set skip start turn upgrade use ALTER CREATE GRANT SELECT";

/// The cause of a message that waits for the number before it. `delay_parked.sql` recognises it.
#[cfg(any(feature = "sequences", test))]
pub(crate) fn early_cause(number: i64, explanation: &str) -> String {
    format!("number {number} is early, {explanation}")
}

/// The cause of the messages of a replay. `replay_held.sql` and `replay_release.sql` read the id from it.
pub(crate) fn replay_cause(id: &str, remedy: &str) -> String {
    format!("replay {id}: {REPLAY_DETAIL}; {remedy}")
}

pub(crate) fn is_replay(cause: &str) -> bool {
    cause.contains(REPLAY_DETAIL)
}

/// Whether the relay has parked an invalid row.
pub(crate) fn is_invalid_row(consumer: Option<&str>, cause: &str) -> bool {
    // Older releases have stored a text before it.
    consumer.is_none() && cause.contains(INVALID_ROW)
}

/// Whether the message was not a valid event when it arrived.
pub(crate) fn is_invalid_message(consumer: Option<&str>, cause: &str) -> bool {
    let beginnings = [UNDECODABLE, UNDECODABLE_IN_FORMAT_1];
    consumer == Some("") && beginnings.iter().any(|text| cause.starts_with(text))
}

pub(crate) fn is_undecodable_answer(cause: &str) -> bool {
    cause.contains(UNDECODABLE_ANSWER)
}

pub(crate) fn is_relay_stopped(reason: &str) -> bool {
    reason.contains(RELAY_STOPPED)
}

/// Splits a reason of the health into its problem and its remedy. Returns `None` if it has no remedy.
///
/// The remedy begins at the first semicolon that is followed by one of the [`IMPERATIVES`].
pub(crate) fn split_remedy(reason: &str) -> Option<(&str, &str)> {
    reason.match_indices("; ").find_map(|(at, _)| {
        let (problem, remedy) = (reason.get(..at)?, reason.get(at + 2..)?);
        let word = remedy.split(' ').next()?;
        let is_remedy = IMPERATIVES.split(' ').any(|verb| verb == word);
        is_remedy.then_some((problem, remedy))
    })
}

#[cfg(test)]
mod tests;
