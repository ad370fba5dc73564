use std::error::Error as StdError;
use std::fmt;

use crate::store::Error;

/// Why [`Outbox::execute`](crate::Outbox::execute) has failed. `E` is the error of the closure, so your domain's errors
/// need no variant for the database.
///
/// With the feature `axum`, it is a response if `E` is one.
#[derive(Debug)]
#[non_exhaustive]
pub enum CommandError<E> {
    /// The closure has returned this error. Nothing is stored.
    Rejected(E),
    /// The load, the save or the commit has failed.
    Store(Error),
}

impl<E> CommandError<E> {
    /// Converts either error to a type that can hold both.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[derive(Debug, thiserror::Error)] #[error("the order is not open")] struct NotOpen;
    /// #[derive(Debug, thiserror::Error)]
    /// enum ApiError {
    ///     #[error(transparent)]
    ///     Store(#[from] Error),
    ///     #[error(transparent)]
    ///     NotOpen(#[from] NotOpen),
    /// }
    ///
    /// // With this, `?` works on each command whose error `ApiError` can hold.
    /// impl<E> From<CommandError<E>> for ApiError where Self: From<E> {
    ///     fn from(error: CommandError<E>) -> Self {
    ///         error.merge()
    ///     }
    /// }
    /// # assert!(matches!(CommandError::Rejected(NotOpen).into(), ApiError::NotOpen(_)));
    /// ```
    pub fn merge<T: From<E> + From<Error>>(self) -> T {
        match self {
            Self::Rejected(error) => error.into(),
            Self::Store(error) => error.into(),
        }
    }
}

impl<E> From<Error> for CommandError<E> {
    fn from(error: Error) -> Self {
        Self::Store(error)
    }
}

impl From<CommandError<Self>> for Error {
    fn from(error: CommandError<Self>) -> Self {
        error.merge()
    }
}

impl<E: fmt::Display> fmt::Display for CommandError<E> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rejected(error) => error.fmt(f),
            Self::Store(error) => error.fmt(f),
        }
    }
}

/// `E` need not implement this trait, so it can be a `String` or an `anyhow::Error`. It is not a source.
impl<E: fmt::Debug + fmt::Display> StdError for CommandError<E> {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        match self {
            Self::Rejected(_) => None,
            Self::Store(error) => error.source(),
        }
    }
}
