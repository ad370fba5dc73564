use std::error::Error as StdError;
use std::iter;
use std::pin::pin;
use std::time::Duration;

use super::forgotten::{Notes, independent, note_commit, scoped, scoped_with};
use super::outbox::Outbox;
use crate::policy::backoff::Backoff;
use crate::store::{self, Backend, ConflictMark, UsageError};

/// Maximum number of attempts of [`Outbox::retry`], including the first one.
pub(super) const MAX_ATTEMPTS: u32 = 10;
/// Maximum number of attempts that fail to add the same id. After a race, the next attempt finds the aggregate.
const MAX_LOST_RACES: usize = 3;
const BACKOFF: Backoff = Backoff::new(Duration::from_millis(2), Duration::from_millis(200));

impl<DB: Backend> Outbox<DB> {
    /// Runs an operation, and retries it after a version conflict or a serialization failure. Use it around
    /// [`begin`](Self::begin); [`execute`](Self::execute) and [`transact`](Self::transact) retry without it.
    ///
    /// It makes up to 10 attempts, with exponential backoff and jitter (2 to 400 ms). The operation must
    /// begin a new unit of work and load its aggregates in each attempt. Its error can be any type that wraps
    /// the [`Error`](crate::Error) with `#[from]`, also with `#[error(transparent)]`.
    ///
    /// It also retries "find or create": an [`Error::AlreadyExists`](crate::Error::AlreadyExists) for an id that
    /// [`find`](super::UnitOfWork::find) did not find in the same attempt. This ends after 3 attempts for one id.
    ///
    /// The last attempt locks the aggregates that the attempt with the latest conflict has saved, so that other writers
    /// can't overtake it again. It fails with that conflict if it waits 5 seconds for a lock. If it is idle for 5 seconds
    /// while it has the locks, the database ends its transaction. Handlers, joined transactions and SQLite take no such
    /// locks. On PostgreSQL above `READ COMMITTED`, the attempt fails if it has to wait for a writer.
    ///
    /// If an aggregate changes all the time, let all its writers use
    /// [`get_for_update`](super::UnitOfWork::get_for_update). With the database's default isolation level, they then
    /// have no conflicts.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// # async fn example(outbox: Outbox<sqlx::Sqlite>) -> Result<()> {
    /// outbox.retry(|| async {
    ///     let unit_of_work = outbox.begin(MessageContext::new()).await?;
    ///     // load an aggregate, change it, save it
    ///     unit_of_work.commit().await
    /// }).await
    /// # }
    /// ```
    ///
    /// # Errors
    /// The error of the last attempt. [`UsageError::ConflictAfterCommit`] if an attempt has committed before its conflict,
    /// because another one would repeat that commit. [`UsageError::DroppedChanges`] if the operation returns `Ok`, but has
    /// forgotten an `add` or a `commit`.
    ///
    /// # Cancel safety
    /// The same as for the operation.
    pub async fn retry<T, E, F>(&self, operation: impl FnMut() -> F) -> Result<T, E>
    where
        E: StdError + From<store::Error> + 'static,
        F: Future<Output = Result<T, E>>,
    {
        retry(operation).await
    }

    /// Runs work whose commits must survive the failure of the surrounding handler or [`retry`](Self::retry), such as a
    /// log of attempts. Each attempt runs it again.
    ///
    /// The work needs a second connection, and must not write rows that the surrounding transaction has locked. SQLite
    /// has only one writer, so in a handler it fails with [`Error::Busy`](crate::Error::Busy).
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[domain_event(version = 1)] pub struct ImportStarted { pub file: i64 }
    /// async fn report_start<DB: Backend>(outbox: &Outbox<DB>, file: i64) -> Result<()> {
    ///     outbox.independently(async {
    ///         let mut uow = outbox.begin(MessageContext::new()).await?;
    ///         uow.raise(ImportStarted { file })?;
    ///         uow.commit().await
    ///     }).await
    /// }
    /// ```
    ///
    /// # Errors
    /// The error of the work. [`UsageError::DroppedChanges`] if it returns `Ok`, but has forgotten an `add` or a `commit`.
    ///
    /// # Cancel safety
    /// The same as for the work.
    pub async fn independently<T, E: From<store::Error>>(
        &self,
        work: impl Future<Output = Result<T, E>>,
    ) -> Result<T, E> {
        let mut scope = pin!(scoped(independent(work)));
        let value = scope.as_mut().await?;
        Notes::of(scope)
            .check_dropped()
            .map_err(store::Error::from)?;
        Ok(value)
    }
}

/// See [`Outbox::retry`].
pub(crate) async fn retry<T, E, F>(mut operation: impl FnMut() -> F) -> Result<T, E>
where
    E: StdError + From<store::Error> + 'static,
    F: Future<Output = Result<T, E>>,
{
    let is_conflict =
        |error: &E, _: &Notes| is_version_conflict(error) || is_serialization_failure(error);
    repeat(move |_| operation(), is_conflict).await
}

/// Runs the attempts of [`retry`] or of a command. `operation` gets the number of the attempt, from 1.
pub(super) async fn repeat<T, E, F>(
    mut operation: impl FnMut(u32) -> F,
    is_conflict: fn(&E, &Notes) -> bool,
) -> Result<T, E>
where
    E: From<store::Error>,
    F: Future<Output = Result<T, E>>,
{
    let (mut races, mut attempts, mut conflict) = (LostRaces::default(), 0, None);
    loop {
        attempts += 1;
        // The result ends with this block, so it need not be `Send`.
        {
            let to_lock = conflict.take_if(|_| attempts == MAX_ATTEMPTS);
            let mut attempt = pin!(scoped_with(to_lock, operation(attempts)));
            let result = attempt.as_mut().await;
            let notes = Notes::of(attempt);
            if notes.has_committed {
                // A surrounding `retry` must not repeat it either.
                note_commit(true);
            }
            let Err(error) = &result else {
                notes.check_dropped().map_err(store::Error::from)?;
                return result;
            };
            let repeats =
                is_conflict(error, &notes) || notes.lost_race.is_some_and(|id| races.repeats(id));
            conflict = notes.conflict.or(conflict);
            if repeats && notes.has_committed {
                let mistake = UsageError::ConflictAfterCommit { mark: ConflictMark };
                return Err(store::Error::from(mistake).into());
            }
            if !repeats || attempts == MAX_ATTEMPTS {
                return result;
            }
        }
        tokio::time::sleep(BACKOFF.long_delay(attempts)).await;
    }
}

/// Counts the consecutive attempts that failed to add the same id.
#[derive(Default)]
struct LostRaces {
    id: u64,
    count: usize,
}

impl LostRaces {
    /// Counts one, and returns whether another attempt follows.
    fn repeats(&mut self, id: u64) -> bool {
        self.count = if self.id == id { self.count + 1 } else { 1 };
        self.id = id;
        self.count < MAX_LOST_RACES
    }
}

/// Whether an error is an [`Error::VersionConflict`](crate::Error::VersionConflict) or has one in its chain of sources.
///
/// ```
/// use outbox_runtime::is_version_conflict;
///
/// #[derive(Debug, thiserror::Error)]
/// #[error("the payment failed")]
/// struct PaymentError(#[from] outbox_runtime::Error);
///
/// fn http_status(error: &PaymentError) -> u16 {
///     if is_version_conflict(error) { 409 } else { 500 }
/// }
/// ```
pub fn is_version_conflict(error: &(dyn StdError + 'static)) -> bool {
    // Each of them has the mark as its source.
    chain(error).any(|error| error.is::<ConflictMark>())
}

/// Whether an error is a version conflict or a transient error of the database, or has one in its chain of sources.
pub(crate) fn is_database_failure(error: &(dyn StdError + 'static)) -> bool {
    let is_transient = |error: &(dyn StdError + 'static)| {
        let of_runtime = error.downcast_ref::<store::Error>();
        let of_sqlx = error.downcast_ref::<sqlx::Error>();
        of_runtime.is_some_and(store::Error::is_transient)
            || of_sqlx.is_some_and(|error| store::classify(error).is_transient)
    };
    is_version_conflict(error) || chain(error).any(is_transient)
}

/// Whether an error is a serialization failure of the database or has one in its chain of sources. Such
/// errors occur with stricter isolation levels.
pub(crate) fn is_serialization_failure(error: &(dyn StdError + 'static)) -> bool {
    chain(error)
        .filter_map(|error| error.downcast_ref::<sqlx::Error>())
        .any(|error| store::classify(error).cause == store::Cause::SerializationFailure)
}

/// The error and its chain of sources.
fn chain<'a>(
    error: &'a (dyn StdError + 'static),
) -> impl Iterator<Item = &'a (dyn StdError + 'static)> {
    iter::successors(Some(error), |&error| error.source())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Error;

    #[derive(Debug, thiserror::Error)]
    enum Wrapped {
        #[error(transparent)]
        Transparent(Error),
        #[error("it failed")]
        WithSource(#[source] Error),
    }

    fn conflict() -> Error {
        Error::VersionConflict {
            aggregate_type: "Order",
            aggregate_id: "7".to_owned(),
            expected_version: 1,
            mark: ConflictMark,
        }
    }

    #[test]
    fn a_wrapped_database_failure_is_found() {
        let failure = |source| {
            Wrapped::Transparent(Error::Database {
                operation: "loading",
                source,
            })
        };
        assert!(is_database_failure(&failure(sqlx::Error::PoolTimedOut)));
        assert!(!is_database_failure(&failure(sqlx::Error::RowNotFound)));
        assert!(is_database_failure(&Wrapped::WithSource(conflict())));
        assert!(is_database_failure(&Wrapped::Transparent(conflict())));
    }

    #[test]
    fn a_wrapped_conflict_is_found() {
        assert!(is_version_conflict(&conflict()));
        assert!(is_version_conflict(&Wrapped::Transparent(conflict())));
        assert!(is_version_conflict(&Wrapped::WithSource(conflict())));
        assert!(!is_version_conflict(&Wrapped::Transparent(
            Error::MustRollBack
        )));
    }
}
