//! Failures that one database reports itself, and that the runtime must notice on another.

use std::error::Error;

use sqlx::error::{BoxDynError, DatabaseError, ErrorKind};

use super::{Cause, ErrorClass};

/// Stands in for the error of a database, so that [`classify`](super::classify) treats both alike.
#[derive(Debug, thiserror::Error)]
#[error("{message}")]
pub(super) struct Noticed {
    pub(super) class: ErrorClass,
    message: &'static str,
}

impl Cause {
    /// An error with this cause.
    pub(crate) fn error(self, is_transient: bool, message: &'static str) -> sqlx::Error {
        let class = ErrorClass {
            cause: self,
            is_transient,
        };
        Noticed { class, message }.into()
    }
}

/// The error of a statement whose [`Anchor`](crate::store::Anchor) does not match.
#[cfg(any(feature = "sqlx-sqlite", feature = "sqlx-mysql"))]
pub(in crate::store) fn log_changed() -> sqlx::Error {
    Cause::LogChanged.error(false, "the outbox has changed since the relay read it")
}

impl DatabaseError for Noticed {
    fn message(&self) -> &str {
        self.message
    }

    fn kind(&self) -> ErrorKind {
        ErrorKind::Other
    }

    fn as_error(&self) -> &(dyn Error + Send + Sync + 'static) {
        self
    }

    fn as_error_mut(&mut self) -> &mut (dyn Error + Send + Sync + 'static) {
        self
    }

    fn into_error(self: Box<Self>) -> BoxDynError {
        self
    }
}
