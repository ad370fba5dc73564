use super::ConflictMark;

/// A mistake in the program's use of units of work, which would lose or repeat an effect. It is not transient.
///
/// ```
/// use outbox_runtime::{Error, UsageError};
///
/// fn is_partly_stored(error: &Error) -> bool {
///     matches!(error, Error::Usage(UsageError::ConflictAfterCommit { .. }))
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum UsageError {
    /// A handler or [`retry`](crate::Outbox::retry) has dropped a new aggregate with events, or a unit of work with
    /// changes, and has not failed.
    #[error("{reason}{}", if *has_committed { COMMIT_STANDS } else { "" })]
    #[non_exhaustive]
    DroppedChanges {
        /// What was dropped, and the remedy.
        reason: String,
        /// Whether the operation has committed other changes. They are stored.
        has_committed: bool,
    },
    /// A handler wrote in a transaction other than its own. That write was refused.
    #[error(
        "a handler writes in a second transaction, so each retry would repeat that effect; use the handler's unit of \
         work, or `Outbox::independently` for work that must survive the handler's failure. End a transaction that only \
         reads with `rollback`"
    )]
    SecondTransaction,
    /// An attempt of [`retry`](crate::Outbox::retry) has committed, and then had a conflict. That commit is stored.
    #[error(
        "`retry` or `transact` had a conflict after a commit, which another attempt would repeat; use one unit of \
         work, or one call for each{COMMIT_STANDS}"
    )]
    #[non_exhaustive]
    ConflictAfterCommit {
        /// Marks the conflict in the chain of sources.
        #[source]
        mark: ConflictMark,
    },
    /// A request passed an `Err` to [`commit`](crate::OnceUnitOfWork::commit), and has changes. Nothing is stored.
    #[error(
        "nothing is stored: the request commits an `Err` as its answer, together with changes or SQL of its own; call \
         `reject` to store only the answer, or `commit_with_error` to store both"
    )]
    ChangesWithError,
}

const COMMIT_STANDS: &str = ". What the operation has committed stands, so don't repeat it";
