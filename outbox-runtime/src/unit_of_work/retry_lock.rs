//! The lock of the last attempt of `Outbox::retry`. `docs/decisions/last-attempt.md` has the reasons.

use super::forgotten::note_conflict;
use crate::store::{Backend, BoxedAggregate, ConflictMark, Error};
use crate::telemetry::spans::log_parent;

/// A version conflict in an attempt.
#[derive(Debug)]
pub(crate) struct Conflict {
    /// The [`RetryLock::unit`] that had it.
    pub(super) unit: usize,
    aggregate_type: &'static str,
    aggregate_id: String,
    expected_version: i64,
}

/// The part of a unit of work that reports its conflicts to `retry`, and knows what to lock.
#[derive(Debug, Default)]
pub(crate) struct RetryLock {
    /// Its number among those that the attempt has begun, from 1. It is 0 if it must take no lock.
    pub(super) unit: usize,
    /// In the last attempt, the conflict of the unit of work that had its number before.
    pub(super) conflict: Option<Box<Conflict>>,
    pub(super) is_taken: bool,
}

impl RetryLock {
    /// Whether a loaded aggregate is the one that still needs its lock.
    pub(super) fn wants<DB: Backend>(&self, one: &BoxedAggregate<DB>) -> bool {
        self.conflict.as_ref().is_some_and(|conflict| {
            (!self.is_taken && !DB::CAPABILITIES.has_single_writer)
                && conflict.aggregate_type == one.kind().name
                && conflict.aggregate_id == one.id().to_string()
        })
    }

    /// Reports a conflict. With the lock, a timeout, a deadlock or a closed connection becomes the earlier conflict, so
    /// never pass the error of a `COMMIT`, which can have succeeded.
    pub(super) fn explain(&self, error: Error) -> Error {
        match &error {
            Error::Database { .. } if self.is_taken && error.is_transient() => {
                return self.give_up(error);
            }
            Error::VersionConflict {
                aggregate_type,
                aggregate_id,
                expected_version,
                ..
            } => note_conflict(Conflict {
                unit: self.unit,
                aggregate_type,
                aggregate_id: aggregate_id.clone(),
                expected_version: *expected_version,
            }),
            _ => {}
        }
        error
    }

    /// Logs why the lock has failed, and returns the conflict with which `retry` would have ended without it.
    pub(super) fn give_up(&self, error: Error) -> Error {
        let Some(conflict) = &self.conflict else {
            return error;
        };
        tracing::warn!(
            parent: log_parent(), ?error,
            "the last attempt of `retry` could not get or keep its lock on {}; keep the transactions that change it \
             short, and write its row only through the unit of work",
            conflict.aggregate_type
        );
        Error::VersionConflict {
            aggregate_type: conflict.aggregate_type,
            aggregate_id: conflict.aggregate_id.clone(),
            expected_version: conflict.expected_version,
            mark: ConflictMark,
        }
    }
}
