//! Why an attempt has failed.
//!
//! The user's error only says whether a retry can help. That is not enough: a version conflict must be repeated at once, an
//! outage of the own database must open no circuit, and a commit without a response may have succeeded. So a [`Failure`] adds
//! what the runtime knows.

use std::any::Any;
use std::error::Error as StdError;
use std::time::Duration;

use crate::broker::POSITION_HEADER;
use crate::domain::Metadata;
use crate::error::error_text::{self, Panicked, Reason, with_causes};
use crate::handler::{CallError, Classify, FailureKind, HandlerError, Refusal};
use crate::policy::backoff::Backoff;
use crate::store::stored_texts::UNDECODABLE;
use crate::store::{Cause, Error, FailureCode, UsageError};
use crate::unit_of_work::{
    Notes, is_database_failure, is_serialization_failure, is_version_conflict,
};

/// The number of immediate retries after version conflicts.
const IMMEDIATE_RETRIES: u32 = 3;
/// The number of retries after version conflicts before the message is parked.
const CONFLICT_RETRIES: u32 = 20;
/// Each conflict means that another unit of work was successful. So short delays are enough.
const CONFLICT_BACKOFF: Backoff = Backoff::new(Duration::from_millis(5), MAX_CONFLICT_DELAY);
const MAX_CONFLICT_DELAY: Duration = Duration::from_millis(250);

/// Why an attempt to handle a message failed.
#[derive(Debug)]
pub(crate) struct Failure {
    pub(super) kind: FailureKind,
    pub(super) cause: FailureCode,
    /// It is a transient error of a database: the service's own, or another one that the handler uses.
    pub(super) is_of_database: bool,
    /// The response to the commit was lost, so the attempt may have been successful.
    pub(super) is_in_doubt: bool,
    /// Whether a dead letter with this failure raises its handler's failure event. A refused message raises none: it may
    /// have been handled before, or can continue without an operator.
    pub(super) raises_event: bool,
    /// The message waits for the number before it.
    #[cfg(feature = "sequences")]
    pub(super) early: Option<Box<EarlyMessage>>,
    /// The replay that holds the message.
    pub(super) replay_id: Option<String>,
    /// The retry waits at least this long, whatever the backoff.
    pub(super) min_delay: Duration,
    /// It may have had its effect, and each retry may have it again.
    pub(super) repeats_effect: bool,
    /// The error with its causes.
    pub(super) reason: String,
    /// The parts of `reason` that the runtime has written.
    pub(super) own_words: Vec<String>,
}

/// A parked message that is still early.
#[cfg(feature = "sequences")]
#[derive(Debug)]
pub(super) struct EarlyMessage {
    pub(super) stream: String,
    pub(super) number: i64,
}

impl Failure {
    /// The handler or its idempotency key returned an error.
    pub(super) fn of_handler(error: &HandlerError) -> Self {
        let source = error.get_ref();
        let is_postponed = !error.delay.is_zero() && error.failure_kind() == FailureKind::Transient;
        let cause = match error.refusal() {
            Some(Refusal::Undecodable) => FailureCode::Undecodable,
            Some(Refusal::UndecodableAnswer) => FailureCode::UndecodableAnswer,
            Some(Refusal::UnreadableSaga) => FailureCode::UnreadableSaga,
            Some(Refusal::TooEarly) => FailureCode::Early,
            Some(Refusal::TooLate) => FailureCode::Ended,
            None if is_postponed => FailureCode::Postponed,
            None if is_version_conflict(source) => FailureCode::Conflict,
            None if is_serialization_failure(source) => FailureCode::Runtime,
            None => FailureCode::Handler,
        };
        Self {
            min_delay: error.delay,
            ..Self::new(error.failure_kind(), cause, source)
        }
    }

    pub(super) fn of_commit(error: Error) -> Self {
        let is_in_doubt = matches!(
            error,
            Error::CommitOutcomeUnknown { .. } | Error::Database { .. }
        );
        Self {
            is_in_doubt,
            raises_event: match error {
                Error::CommitOutcomeUnknown { .. } => false,
                // A serialization failure has surely rolled the transaction back.
                Error::Database { .. } => {
                    !error.is_transient() || error.has_cause(Cause::SerializationFailure)
                }
                _ => true,
            },
            ..Self::from(error)
        }
    }

    /// Makes it a conflict if the handler has lost a race of "find or create".
    pub(super) fn with_notes(self, notes: &Notes) -> Self {
        if notes.lost_race.is_none() || self.cause.is_conflict() {
            return self;
        }
        Self {
            cause: FailureCode::LostRace,
            ..self
        }
    }

    pub(super) fn of_panic(panic: &(dyn Any + Send)) -> Self {
        #[cfg(feature = "testing")]
        if let Some(crash) = panic.downcast_ref::<crate::fault::SimulatedCrash>() {
            return Self::of_handler(&HandlerError::transient(crash.to_string()));
        }
        Self::of_handler(&HandlerError::transient(Panicked::new(
            "the handler",
            panic,
        )))
    }

    pub(super) fn timed_out(limit: Duration) -> Self {
        let reason = format!(
            "the handler timed out after {limit:?}; if it needs more time, increase its `timeout`"
        );
        Self::of_handler(&HandlerError::transient(Reason(reason)))
    }

    /// The runtime has kept the user's code from running or finishing. A retry can succeed.
    pub(super) fn of_runtime(cause: FailureCode, reason: &'static str) -> Self {
        Self {
            cause,
            ..Self::of_handler(&HandlerError::transient(Reason(reason.to_owned())))
        }
    }

    /// The handler was not called, because a retry could not change the result.
    pub(super) fn refused(reason: impl Into<String>) -> Self {
        Self::refused_as(FailureCode::Runtime, reason)
    }

    /// Like [`refused`](Self::refused), with a cause by which other code decides.
    pub(super) fn refused_as(cause: FailureCode, reason: impl Into<String>) -> Self {
        Self {
            cause,
            raises_event: false,
            ..Self::of_handler(&HandlerError::permanent(Reason(reason.into())))
        }
    }

    /// There is no handler for an event that was parked without a consumer.
    pub(super) fn without_handler(metadata: &Metadata) -> Self {
        match is_undecoded(metadata) {
            true => Self::refused_as(
                FailureCode::InvalidMessage,
                format!("{UNDECODABLE}; ask the sender to publish it again, and discard it"),
            ),
            false => Self::refused_as(FailureCode::NoHandler, describe_unhandled(metadata)),
        }
    }

    /// No program of the service has the consumer's handler for a parked message any more.
    pub(super) fn ended(consumer: &str, metadata: &Metadata) -> Self {
        let reason = format!(
            "no program handles {} for the consumer `{consumer}` any more; discard the message, or deploy the handler \
             and requeue it",
            metadata.event_type
        );
        Self::refused_as(FailureCode::Ended, reason)
    }

    fn new(kind: FailureKind, cause: FailureCode, error: &(dyn StdError + 'static)) -> Self {
        Self {
            kind,
            cause,
            is_of_database: is_database_failure(error),
            is_in_doubt: false,
            raises_event: !cause.is_undecodable(),
            #[cfg(feature = "sequences")]
            early: None,
            replay_id: None,
            min_delay: Duration::ZERO,
            repeats_effect: false,
            reason: with_causes(error),
            own_words: error_text::own_words(error, is_own),
        }
    }

    /// The reason to log or store, without secrets and without the texts of the payloads.
    pub(super) fn reason_without(&self, payloads: &[&str]) -> String {
        error_text::cause(&self.reason, &self.own_words, payloads)
    }

    /// The value for spans and metrics.
    pub(super) const fn name(&self) -> &'static str {
        match self.kind {
            _ if self.cause.is_conflict() => "version_conflict",
            FailureKind::Permanent => "permanent",
            FailureKind::Transient => "transient",
        }
    }

    /// The delay before the next attempt after a version conflict. Returns `None` if the message has to be parked:
    /// after other failures and after too many conflicts. `conflicts` is the number of earlier conflicts.
    pub(super) fn conflict_delay(&self, conflicts: &mut u32) -> Option<Duration> {
        let limit = match self.cause {
            FailureCode::LostRace => IMMEDIATE_RETRIES,
            _ => CONFLICT_RETRIES,
        };
        if !self.cause.is_conflict() || *conflicts >= limit {
            return None;
        }
        *conflicts += 1;
        Some(match conflicts.saturating_sub(IMMEDIATE_RETRIES) {
            0 => Duration::ZERO,
            retries => CONFLICT_BACKOFF.delay(retries),
        })
    }
}

/// Whether the runtime has written the text of an error.
fn is_own(error: &(dyn StdError + 'static)) -> bool {
    match error
        .downcast_ref::<HandlerError>()
        .map(HandlerError::get_ref)
    {
        Some(inner) => is_own(inner) || inner.is::<Reason>(),
        None => error.is::<Error>() || error.is::<CallError>(),
    }
}

/// An error about a message in one line, for the log.
pub(super) fn without_payload(error: &(dyn StdError + 'static), payload: &str) -> String {
    let own_words = error_text::own_words(error, is_own);
    error_text::brief(&with_causes(error), &own_words, &[payload])
}

/// Whether a message without a consumer has the bytes of an invalid one. Other releases can requeue such a message.
pub(super) fn is_undecoded(metadata: &Metadata) -> bool {
    metadata.headers.contains_key(POSITION_HEADER)
}

/// The database or the unit of work returned an error.
impl From<Error> for Failure {
    fn from(error: Error) -> Self {
        let kind = match error {
            // After a retry, the inbox shows whether the commit was successful.
            Error::CommitOutcomeUnknown { .. } => FailureKind::Transient,
            // Its inbox row shows whether the transaction was committed early.
            _ if error.has_cause(Cause::TransactionOver) => FailureKind::Transient,
            _ => error.failure_kind(),
        };
        let cause = match is_version_conflict(&error) {
            true => FailureCode::Conflict,
            false => FailureCode::Runtime,
        };
        Self::new(kind, cause, &error)
    }
}

/// The message waits for a corrected program. A failure event would finish or compensate it because of a bug.
impl From<UsageError> for Failure {
    fn from(mistake: UsageError) -> Self {
        Self::refused(mistake.to_string())
    }
}

/// Why an event is parked if no program handles it.
pub(super) fn describe_unhandled(metadata: &Metadata) -> String {
    format!(
        "there is no handler for {} v{}; deploy one and requeue the message",
        metadata.event_type, metadata.schema_version
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::ConflictMark;

    #[test]
    fn version_conflicts_are_retried_immediately_then_with_backoff() {
        let conflict = Failure::from(Error::VersionConflict {
            aggregate_type: "Order",
            aggregate_id: "1".to_owned(),
            expected_version: 1,
            mark: ConflictMark,
        });
        let mut conflicts = 0;
        for retry in 1..=CONFLICT_RETRIES {
            let delay = conflict.conflict_delay(&mut conflicts).unwrap();
            assert!(delay <= MAX_CONFLICT_DELAY);
            assert!(retry > IMMEDIATE_RETRIES || delay.is_zero());
        }
        assert_eq!(conflict.conflict_delay(&mut conflicts), None);
    }

    #[test]
    fn errors_of_the_database_are_not_of_the_handler() {
        let timeout = || Error::Database {
            operation: "loading an aggregate",
            source: sqlx::Error::PoolTimedOut,
        };
        assert_eq!(Failure::from(timeout()).cause, FailureCode::Runtime);
        // The caller finds out which database has failed.
        assert!(Failure::of_handler(&HandlerError::transient(timeout())).is_of_database);
        let failure = Failure::of_handler(&HandlerError::permanent("no such mailbox"));
        assert_eq!(failure.cause, FailureCode::Handler);
    }

    #[test]
    fn other_failures_are_parked() {
        let failure = Failure::of_handler(&HandlerError::transient("busy"));
        assert_eq!(failure.conflict_delay(&mut 0), None);
    }
}
