use std::fmt;

use outbox_runtime::{Classify, FailureKind, HandlerError};
use sea_orm::{DbErr, RuntimeErr};

/// A result whose error is [`Error`] by default.
pub type Result<T, E = Error> = std::result::Result<T, E>;

/// An error of SeaORM or of the runtime.
///
/// In a handler, return it or keep it as the source of your own error. [`DbErr`] does not have sqlx's error as its
/// source. The runtime needs that to recognise a failure of the database, and to keep rejected values out of its logs.
#[derive(Debug)]
#[non_exhaustive]
pub enum Error {
    /// An error of SeaORM.
    SeaOrm(DbErr),
    /// An error of the runtime.
    Runtime(outbox_runtime::Error),
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SeaOrm(error) => error.fmt(f),
            Self::Runtime(error) => error.fmt(f),
        }
    }
}

impl std::error::Error for Error {
    fn source(&self) -> Option<&(dyn std::error::Error + 'static)> {
        match self {
            Self::SeaOrm(
                DbErr::Conn(RuntimeErr::SqlxError(error))
                | DbErr::Exec(RuntimeErr::SqlxError(error))
                | DbErr::Query(RuntimeErr::SqlxError(error)),
            ) => Some(&**error),
            Self::SeaOrm(error) => Some(error),
            Self::Runtime(error) => Some(error),
        }
    }
}

impl Classify for Error {
    fn failure_kind(&self) -> FailureKind {
        match self {
            Self::SeaOrm(_) => FailureKind::Transient,
            Self::Runtime(error) => error.failure_kind(),
        }
    }
}

impl From<Error> for HandlerError {
    fn from(error: Error) -> Self {
        match error.failure_kind() {
            FailureKind::Permanent => Self::permanent(error),
            _ => Self::transient(error),
        }
    }
}

impl From<DbErr> for Error {
    fn from(error: DbErr) -> Self {
        Self::SeaOrm(error)
    }
}

impl From<outbox_runtime::Error> for Error {
    fn from(error: outbox_runtime::Error) -> Self {
        Self::Runtime(error)
    }
}
