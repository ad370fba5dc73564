//! The stored sentences whose words must not change. `tests/released/lists/stored.txt` lists them.
//!
//! The previous release decides by the causes of parked messages, and `codes_missing.sql` derives the codes of its failures
//! from them. The functions here recognise the reasons in the health of leases.

/// Begins the cause of an invalid row of the outbox.
pub(crate) const INVALID_ROW: &str = "the row is not a valid message";
/// Begins the cause of an invalid message.
pub(crate) const UNDECODABLE: &str = "the message could not be decoded";
/// The cause if a handler can't read the answer of its external call.
pub(crate) const UNDECODABLE_ANSWER: &str = "can't decode the stored answer";
/// Begins the cause of a message whose key belongs to another one.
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

/// The cause of a message that waits for the number before it.
#[cfg(any(feature = "sequences", test))]
pub(crate) fn early_cause(number: i64, explanation: &str) -> String {
    format!("number {number} is early, {explanation}")
}

/// The cause of the messages of a replay.
pub(crate) fn replay_cause(id: &str, remedy: &str) -> String {
    format!("replay {id}: {REPLAY_DETAIL}; {remedy}")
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
