//! What happens during the call of a handler, or during an attempt of `Outbox::retry`.

use std::fmt::Display;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::pin::Pin;
use std::sync::{Mutex, PoisonError};

use tokio::task::futures::TaskLocalFuture;

use super::report::Forgotten;
use crate::domain::{FirstEvent, Stamp};
use crate::lock::lock;
use crate::store::{Error, UsageError};
use crate::unit_of_work::retry::{is_serialization_failure, is_version_conflict};
use crate::unit_of_work::retry_lock::{Conflict, RetryLock};

tokio::task_local! {
    /// Only one task uses it. With a `RefCell`, the future of `Outbox::retry` could not be `Sync`.
    static NOTES: Mutex<Notes>;
}

/// What has happened in a scope.
#[derive(Default)]
pub(crate) struct Notes {
    /// The last change that was dropped, and when. It is a mistake if the scope ends with `Ok`.
    forgotten: Option<(Forgotten, Stamp)>,
    /// Whether a transaction with changes was committed.
    pub(crate) has_committed: bool,
    /// The hash of an id that was not found, and whose `add` then failed with [`Error::AlreadyExists`].
    pub(crate) lost_race: Option<u64>,
    /// Whether the latest error of a unit of work is a version conflict or a serialization failure.
    pub(crate) has_conflict: bool,
    /// The last version conflict. The last attempt of `retry` begins with that of an earlier one.
    pub(crate) conflict: Option<Box<Conflict>>,
    /// The number of units of work that have begun.
    units: usize,
    /// The hashes of the ids that were not found.
    misses: Vec<u64>,
    /// The last rollback. An older aggregate is dropped on purpose.
    rolled_back_at: Stamp,
}

/// Runs `code` in a scope. [`Notes::of`] returns the notes afterwards.
pub(crate) fn scoped<F: Future>(code: F) -> TaskLocalFuture<Mutex<Notes>, F> {
    scoped_with(None, code)
}

/// Runs `code` in a scope. It fails if it succeeds with dropped changes.
pub(crate) fn scoped_sync<T, E>(
    code: impl FnOnce() -> Result<T, E>,
    failure: fn(UsageError) -> E,
) -> Result<T, E> {
    super::observe_aggregates();
    NOTES.sync_scope(Mutex::default(), || {
        let value = code()?;
        check_dropped_since(Stamp::default()).map_err(failure)?;
        Ok(value)
    })
}

/// Like [`scoped`], but the unit of work that had `conflict` locks its aggregates.
pub(crate) fn scoped_with<F: Future>(
    conflict: Option<Box<Conflict>>,
    code: F,
) -> TaskLocalFuture<Mutex<Notes>, F> {
    super::observe_aggregates();
    let notes = Notes {
        conflict,
        ..Notes::default()
    };
    NOTES.scope(Mutex::new(notes), code)
}

/// Numbers a new unit of work, unless a handler runs, whose transaction can have other locks.
pub(crate) fn note_begin(own: &mut RetryLock) {
    if !super::handler::is_running() {
        note(|notes| {
            notes.units += 1;
            own.unit = notes.units;
            own.conflict = notes.conflict.take_if(|one| one.unit == own.unit);
        });
    }
}

pub(crate) fn note_conflict(conflict: Conflict) {
    note(|notes| notes.conflict = Some(Box::new(conflict)));
}

impl Notes {
    /// Takes the notes of a scope that has ended.
    pub(crate) fn of<F: Future>(scope: Pin<&mut TaskLocalFuture<Mutex<Self>, F>>) -> Self {
        let notes = scope.take_value().unwrap_or_default();
        notes.into_inner().unwrap_or_else(PoisonError::into_inner)
    }

    /// Fails if changes were dropped. Call it if the scope has ended with `Ok`.
    pub(crate) fn check_dropped(&self) -> Result<(), UsageError> {
        match self.forgotten {
            Some((forgotten, _)) => Err(UsageError::DroppedChanges {
                reason: forgotten.to_string(),
                has_committed: self.has_committed,
            }),
            None => Ok(()),
        }
    }

    /// Records whether the latest error is a conflict or a lost race.
    pub(crate) fn add_error(&mut self, error: &Error) {
        // It only follows from the earlier error.
        if let Error::MustRollBack = error {
            return;
        }
        self.has_conflict = is_version_conflict(error) || is_serialization_failure(error);
        self.lost_race = match error {
            Error::AlreadyExists {
                aggregate_type,
                aggregate_id,
            } => Some(hash(aggregate_type, aggregate_id)).filter(|id| self.misses.contains(id)),
            _ => None,
        };
    }
}

pub(crate) fn is_in_scope() -> bool {
    note(|_| ())
}

/// Fails if changes were dropped in the current scope after `since`.
pub(super) fn check_dropped_since(since: Stamp) -> Result<(), UsageError> {
    let check = |notes: &Notes| match notes.forgotten {
        Some((_, at)) if at > since => notes.check_dropped(),
        _ => Ok(()),
    };
    NOTES
        .try_with(|notes| check(&lock(notes)))
        .unwrap_or(Ok(()))
}

/// Changes the notes of the current scope. Returns whether there is one.
fn note(change: impl FnOnce(&mut Notes)) -> bool {
    NOTES.try_with(|notes| change(&mut lock(notes))).is_ok()
}

/// Returns whether there is a scope.
pub(super) fn aggregate_dropped(event: FirstEvent) -> bool {
    note(|notes| {
        // A rollback excuses an aggregate, so it must not replace a unit of work.
        let has_unit = matches!(notes.forgotten, Some((Forgotten::Commit(_), _)));
        if event.raised_at > notes.rolled_back_at && !has_unit {
            notes.forgotten = Some((Forgotten::Add(event.event_type), Stamp::next()));
        }
    })
}

/// Returns whether there is a scope.
pub(super) fn unit_dropped(forgotten: Forgotten) -> bool {
    note(|notes| notes.forgotten = Some((forgotten, Stamp::next())))
}

/// Notes a rollback or a failed unit of work. The new aggregates that exist until then are not reported.
pub(super) fn note_rollback() {
    note(|notes| {
        notes.rolled_back_at = Stamp::next();
        notes
            .forgotten
            .take_if(|(forgotten, _)| matches!(forgotten, Forgotten::Add(_)));
    });
}

/// Notes a commit. After a lost race, it shows that the code has handled the error.
pub(crate) fn note_commit(has_stored: bool) {
    note(|notes| {
        notes.has_committed |= has_stored;
        notes.lost_race = None;
    });
}

pub(super) fn note_miss(aggregate_type: &str, id: &impl Display) {
    // The user's `Display` runs only in a scope, and without the lock.
    if let Ok(id) = NOTES.try_with(|_| hash(aggregate_type, &id.to_string())) {
        note(|notes| notes.misses.push(id));
    }
}

/// Notes the error of a write.
pub(crate) fn note_error(error: &Error) {
    note(|notes| notes.add_error(error));
}

fn hash(aggregate_type: &str, id: &str) -> u64 {
    BuildHasherDefault::<DefaultHasher>::new().hash_one((aggregate_type, id))
}
