//! Why a message was parked, and why an attempt has failed. Programs decide by these values, and never by the words of an
//! error. Other releases read their names from the tables, so the names must not change.

use serde::Serialize;

/// Declares an enum whose variants are stored by their names.
macro_rules! stored_names {
    ($(#[$attribute:meta])* $type:ident { $($(#[$doc:meta])* $variant:ident = $name:literal,)* }) => {
        $(#[$attribute])*
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
        #[non_exhaustive]
        pub enum $type {
            $($(#[$doc])* #[serde(rename = $name)] $variant,)*
        }

        impl $type {
            /// The name in the tables and in JSON.
            pub const fn as_str(self) -> &'static str {
                match self {
                    $(Self::$variant => $name,)*
                }
            }

            /// Returns `None` for a name of a later release.
            pub(crate) fn parse(name: &str) -> Option<Self> {
                match name {
                    $($name => Some(Self::$variant),)*
                    _ => None,
                }
            }
        }
    };
}

stored_names! {
    /// Why a message was parked.
    ///
    /// It does not change while the message is parked. So a message that was parked during a pause keeps
    /// [`Paused`](Self::Paused), even if its consumer runs again and the message has failed since.
    ///
    /// ```
    /// use outbox_runtime::dead_letters::{ParkReason, ParkedMessage};
    ///
    /// fn was_parked_by_pause(message: &ParkedMessage) -> bool {
    ///     message.reason == Some(ParkReason::Paused)
    /// }
    /// ```
    ParkReason {
        /// An attempt to handle or publish it failed.
        Failed = "failed",
        /// An earlier message of its aggregate was parked.
        Behind = "behind",
        /// An operator had paused its consumer.
        Paused = "paused",
        /// Its consumer's circuit was open, because messages of several aggregates had failed with transient errors.
        CircuitOpen = "circuit_open",
        /// Slow handlers held all of its consumer's concurrency. In memory, it would have filled the prefetch.
        Stalled = "stalled",
        /// Its consumer had a backlog at the broker, which would have delayed the other consumers.
        Backlog = "backlog",
        /// It was near the broker's delivery limit, so the broker could have dropped it after another crash.
        DeliveryLimit = "delivery_limit",
        /// The program that received it had no handler for its event type and version.
        NoHandler = "no_handler",
        /// Its handler needed the answer to an external call.
        NeedsCall = "needs_call",
        /// Its handler needed an external call that has a rate limit.
        RateLimit = "rate_limit",
        /// It is a job with a `queue` or with `unique`.
        Queue = "queue",
        /// It arrived before the previous number of its sequence, or before the start of its saga.
        Early = "early",
        /// It is a timeout of a saga, or its saga could not handle it at once.
        Saga = "saga",
    }
}

stored_names! {
    /// What has caused a failed attempt.
    FailureCode {
        /// The handler failed, and neither the event nor the service's own database is the cause. So a dependency of the
        /// handler may be down.
        Handler = "handler",
        /// The code has asked for a delay. The next run has the number of this attempt. `parked_take.sql` reads it.
        Postponed = "postponed",
        /// The service's own database failed, or the runtime refused the message.
        Runtime = "runtime",
        /// The wait for its inbox row has timed out, because another instance is running its handler. It is not counted.
        RunsElsewhere = "runs_elsewhere",
        /// Another unit of work has changed the aggregate.
        Conflict = "conflict",
        /// A conflict in an `add` of an id that the handler did not find. It persists if loads skip the row.
        LostRace = "lost_race",
        /// The program could not decode the event. Another release may be able to.
        Undecodable = "undecodable",
        /// The same for the stored answer of its external call.
        UndecodableAnswer = "undecodable_answer",
        /// The program could not read the saga, so it can handle none of its messages. Another release may be able to.
        UnreadableSaga = "unreadable_saga",
        /// The message waits for the start of its saga, or in the lane of its number. `delay_parked.sql` reads it.
        Early = "early",
        /// No program of the service has the handler any more, or the message is too late for its saga or its stream.
        Ended = "ended",
        /// The message has crashed the process, so it is not retried, whatever the retry policy.
        Crash = "crash",
        /// The call is suspected of a crash, and other suspects come first. Nothing was sent, so no limit of attempts ends it.
        AfterSuspects = "after_suspects",
        /// An event with other content has its key. `parked_take.sql` reads it, and the next one.
        ReusedKey = "reused_key",
        /// Another message has its key, which is built from the sequence.
        ReusedSequence = "reused_sequence",
        /// Its handler has `shared_key`, and the call of the first event is not finished. No limit of attempts ends this wait.
        BehindFirst = "behind_first",
        /// Its handler is new, and its consumer has already handled a later event of its aggregate.
        Overtaken = "overtaken",
        /// It is part of a replay, and waits for the operator's decision.
        Replay = "replay",
        /// No consumer handles its event type.
        NoHandler = "no_handler",
        /// It was not a valid event when it arrived.
        InvalidMessage = "invalid_message",
        /// Its writer has stored an invalid row in the outbox.
        InvalidRow = "invalid_row",
        /// The relay could not publish it.
        Publish = "publish",
    }
}

impl FailureCode {
    pub(crate) const fn is_conflict(self) -> bool {
        matches!(self, Self::Conflict | Self::LostRace)
    }

    pub(crate) const fn is_undecodable(self) -> bool {
        matches!(
            self,
            Self::Undecodable | Self::UndecodableAnswer | Self::UnreadableSaga
        )
    }

    pub(crate) const fn is_reused_key(self) -> bool {
        matches!(self, Self::ReusedKey | Self::ReusedSequence)
    }

    /// Whether the message keeps its place in the lane, whatever the retry policy.
    pub(crate) const fn keeps_lane(self) -> bool {
        matches!(self, Self::Early | Self::UnreadableSaga)
    }

    /// Whether the message is a dead letter that delays no other message, whatever the retry policy.
    pub(crate) const fn leaves_lane(self) -> bool {
        matches!(self, Self::Ended | Self::ReusedKey | Self::Overtaken)
    }

    /// The reason of a message that is parked because of this failure.
    pub(crate) const fn park_reason(self) -> ParkReason {
        match self {
            Self::Early => ParkReason::Early,
            Self::NoHandler => ParkReason::NoHandler,
            _ => ParkReason::Failed,
        }
    }
}
