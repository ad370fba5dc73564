//! What happens during the call of a handler, or during an attempt of `Outbox::retry`.

use std::cell::Cell;
use std::fmt::Display;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::pin::Pin;
use std::sync::{Mutex, PoisonError};

use tokio::task::futures::TaskLocalFuture;

use super::report::Forgotten;
use crate::domain::{FirstEvent, Stamp};
use crate::lock::lock;
use crate::store::Error;
use crate::unit_of_work::retry_lock::{Conflict, RetryLock};

tokio::task_local! {
    /// Only one task uses it. With a `RefCell`, the future of `Outbox::retry` could not be `Sync`.
    static NOTES: Mutex<Notes>;
    /// A scope of `Outbox::retry` within a handler keeps it.
    static HANDLER: RunningHandler;
}

/// The consumer's name, and the address of the handler's connection.
type RunningHandler = (&'static str, Cell<Option<usize>>);

/// Runs the handler of a consumer.
pub(crate) fn in_handler<F: Future>(
    (consumer, connection): (&'static str, Option<usize>),
    code: F,
) -> TaskLocalFuture<RunningHandler, F> {
    HANDLER.scope((consumer, Cell::new(connection)), code)
}

/// Records the address of a connection that the running handler has got after its start.
pub(crate) fn note_connection(connection: usize) {
    let _ = HANDLER.try_with(|(_, own)| own.set(Some(connection)));
}

/// Reports a commit by the user's code, if a handler runs.
pub(crate) fn note_own_commit() {
    let _ = HANDLER.try_with(|(consumer, _)| Forgotten::HandlersTransaction(consumer).warn());
}

/// Reports a write into another transaction than that of the running handler. sqlx can commit it unnoticed.
pub(crate) fn note_joined_write(connection: usize) {
    if HANDLER.try_with(|(_, own)| own.get() != Some(connection)) == Ok(true) {
        note_own_commit();
    }
}

/// What has happened in a scope.
#[derive(Debug, Default)]
pub(crate) struct Notes {
    /// The first change that was dropped. It is a mistake if the scope ends with `Ok`.
    pub(crate) forgotten: Option<Forgotten>,
    /// The hash of an id that was not found, and whose `add` then failed with [`Error::AlreadyExists`].
    pub(crate) lost_race: Option<u64>,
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

/// Like [`scoped`], but the unit of work that had `conflict` locks its aggregate.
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
    if HANDLER.try_with(|_| ()).is_err() {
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

    /// Records whether the latest error is a lost race.
    pub(crate) fn add_error(&mut self, error: &Error) {
        self.lost_race = match error {
            Error::AlreadyExists {
                aggregate_type,
                aggregate_id,
            } => Some(hash(aggregate_type, aggregate_id)).filter(|id| self.misses.contains(id)),
            // It only follows from the earlier error.
            Error::MustRollBack => self.lost_race,
            _ => None,
        };
    }
}

/// Changes the notes of the current scope. Returns whether there is one.
fn note(change: impl FnOnce(&mut Notes)) -> bool {
    NOTES.try_with(|notes| change(&mut lock(notes))).is_ok()
}

/// Returns whether there is a scope.
pub(super) fn aggregate_dropped(event: FirstEvent) -> bool {
    note(|notes| {
        if event.raised_at > notes.rolled_back_at {
            let forgotten = Forgotten::Add(event.event_type);
            notes.forgotten.get_or_insert(forgotten);
        }
    })
}

/// Returns whether there is a scope.
pub(super) fn unit_dropped(forgotten: Forgotten) -> bool {
    note(|notes| notes.forgotten = Some(forgotten))
}

/// Notes a rollback or a failed unit of work. The new aggregates that exist until then are not reported.
pub(super) fn note_rollback() {
    note(|notes| {
        notes.rolled_back_at = Stamp::next();
        notes
            .forgotten
            .take_if(|forgotten| matches!(forgotten, Forgotten::Add(_)));
    });
}

/// A commit after a lost race shows that the code has handled the error, so it must not be repeated.
pub(super) fn note_commit() {
    note(|notes| notes.lost_race = None);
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
