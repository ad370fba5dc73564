//! The stored sentences whose words must not change. `tests/released/lists/stored.txt` lists them.
//!
//! The previous release decides by the causes of parked messages, and `codes_missing.sql` derives the codes of its failures
//! from them. No other code decides by them, except for its leases, whose health has no fields.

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

/// The cause of a message that waits for the number before it.
#[cfg(any(feature = "sequences", test))]
pub(crate) fn early_cause(number: i64, explanation: &str) -> String {
    format!("number {number} is early, {explanation}")
}

/// The cause of the messages of a replay.
pub(crate) fn replay_cause(id: &str, remedy: &str) -> String {
    format!("replay {id}: {REPLAY_DETAIL}; {remedy}")
}

#[cfg(test)]
mod tests;
