//! The locks of the last attempt of `Outbox::retry`. `docs/decisions/last-attempt.md` has the reasons.

use std::any::Any;
use std::sync::Arc;

use super::forgotten::note_conflict;
use crate::store::{
    AggregateKind, AnyAggregate, Backend, BoxedAggregate, Cause, ConflictMark, Error, IdValue,
};
use crate::telemetry::spans::log_parent;

/// A stored aggregate that a unit of work has saved.
#[derive(Clone)]
struct Saved {
    /// Its [`AggregateKind`]. The scope of `retry` does not know the database.
    kind: &'static (dyn Any + Send + Sync),
    aggregate_type: &'static str,
    id: Arc<dyn IdValue>,
    expected_version: i64,
}

impl Saved {
    fn is(&self, aggregate_type: &str, id: &str) -> bool {
        self.aggregate_type == aggregate_type && self.id.to_string() == id
    }
}

/// A version conflict or a serialization failure in an attempt.
pub(crate) struct Conflict {
    /// The [`RetryLock::unit`] that had it.
    pub(super) unit: usize,
    cause: Saved,
    saved: Vec<Saved>,
}

/// The part of a unit of work that reports its conflicts to `retry`, and knows what to lock.
#[derive(Default)]
pub(crate) struct RetryLock {
    /// Its number among those that the attempt has begun, from 1. It is 0 if it must take no lock.
    pub(super) unit: usize,
    /// In the last attempt, the conflict of the unit of work that had its number before.
    pub(super) conflict: Option<Box<Conflict>>,
    pub(super) is_taken: bool,
    /// Whether it belongs to a command whose first attempt has failed.
    pub(super) is_repeated: bool,
    saved: Vec<Saved>,
}

impl RetryLock {
    /// Records the save of a stored aggregate.
    pub(super) fn add<DB: Backend>(&mut self, aggregate: &dyn AnyAggregate<DB>) {
        if self.unit > 0 {
            self.saved.push(Saved {
                kind: aggregate.kind(),
                aggregate_type: aggregate.kind().name,
                id: aggregate.id().clone_id().into(),
                expected_version: aggregate.root().version(),
            });
        }
    }

    /// Whether a loaded aggregate is one of those that still need their locks.
    pub(super) fn wants<DB: Backend>(&self, one: &BoxedAggregate<DB>) -> bool {
        let is_same = |saved: &Saved| saved.is(one.kind().name, &one.id().to_string());
        (!self.is_taken && !DB::CAPABILITIES.has_single_writer)
            && self.earlier().iter().any(is_same)
    }

    /// The aggregates to lock, in the order of a commit. A custom persistence writes before that, in the order of its saves.
    pub(super) fn in_order<DB: Backend>(&self) -> Vec<(&'static AggregateKind<DB>, &dyn IdValue)> {
        let mut all: Vec<(&'static AggregateKind<DB>, &dyn IdValue)> = Vec::new();
        for saved in self.earlier() {
            let kind: &'static dyn Any = saved.kind;
            all.extend(kind.downcast_ref().map(|kind| (kind, &*saved.id)));
        }
        all.sort_by_cached_key(|(kind, id)| {
            let table = &kind.table()?.root;
            Some((table.schema.as_deref(), &*table.name, id.to_string()))
        });
        all
    }

    fn earlier(&self) -> &[Saved] {
        self.conflict.as_ref().map_or(&[], |one| &one.saved)
    }

    /// Reports a conflict. With the locks, a timeout, a deadlock or a closed connection becomes the earlier conflict, so
    /// never pass the error of a `COMMIT`, which can have succeeded.
    pub(super) fn explain(&self, error: Error) -> Error {
        let cause = match &error {
            Error::Database { .. } if self.is_taken && error.is_transient() => {
                return self.give_up(error);
            }
            Error::VersionConflict {
                aggregate_type,
                aggregate_id,
                ..
            } => (self.saved.iter()).find(|one| one.is(aggregate_type, aggregate_id)),
            _ if error.has_cause(Cause::SerializationFailure) => self.saved.first(),
            _ => None,
        };
        if let Some(cause) = cause {
            note_conflict(Conflict {
                unit: self.unit,
                cause: cause.clone(),
                saved: self.saved.clone(),
            });
        }
        error
    }

    /// Logs why a lock has failed, and returns the conflict with which `retry` would have ended without it.
    pub(super) fn give_up(&self, error: Error) -> Error {
        let Some(Conflict { cause, .. }) = self.conflict.as_deref() else {
            return error;
        };
        tracing::warn!(
            parent: log_parent(), ?error,
            "the last attempt of `retry` could not get or keep its lock on {}; keep the transactions that change it \
             short, and write its row only through the unit of work",
            cause.aggregate_type
        );
        Error::VersionConflict {
            aggregate_type: cause.aggregate_type,
            aggregate_id: cause.id.to_string(),
            expected_version: cause.expected_version,
            mark: ConflictMark,
        }
    }
}
