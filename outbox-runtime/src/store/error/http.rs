//! What an error means for the client of a web service.

use super::{Error, OnceError};

pub(super) const fn mismatch(is_weak: bool) -> &'static str {
    match is_weak {
        true => "has in a weak tag, as from a proxy that compresses; call `IfMatch::accept_weak`",
        false => "has not seen; load it again",
    }
}

impl Error {
    /// The HTTP status, for any web framework. Don't send the error's text to a client, because it can contain ids.
    ///
    /// | status | error |
    /// |---|---|
    /// | 404 | the aggregate does not exist |
    /// | 409 | an id or a unique value is taken, a version conflict, the same request is still running, or a job can't be cancelled |
    /// | 412 | the client has seen another version |
    /// | 413 | an event is too large |
    /// | 422 | an invalid context, idempotency key or scheduled time, or a key that was used with another body |
    /// | 503 | another [transient](Error::is_transient) error |
    /// | 500 | all others |
    ///
    /// ```
    /// assert_eq!(outbox_runtime::Error::ReadOnly.http_status(), 503);
    /// ```
    pub fn http_status(&self) -> u16 {
        self.for_client().0
    }

    /// The status, and a text without ids or values.
    pub(crate) fn for_client(&self) -> (u16, &'static str) {
        const EXISTS: (u16, &str) = (409, "it already exists");
        match self {
            Error::NotFound { .. } => (404, "not found"),
            Error::AlreadyExists { .. }
            | Error::KeyConflict { .. }
            | Error::DuplicateEvent { .. }
            | Error::NotInserted { .. } => EXISTS,
            Error::Database {
                source: sqlx::Error::Database(source),
                ..
            } if source.is_unique_violation() => EXISTS,
            Error::VersionConflict { .. } => (409, "another request has changed it; try again"),
            Error::CancelRefused(_) => (409, "it can't be cancelled"),
            Error::Once(OnceError::InProgress { .. }) => (409, "try again later"),
            Error::Once(OnceError::KeyReused { .. }) => {
                (422, "the Idempotency-Key was used with another body")
            }
            Error::Context(_)
            | Error::TooFarAhead { .. }
            | Error::Once(OnceError::InvalidLength { .. }) => (422, "invalid value"),
            Error::VersionMismatch { is_weak: true, .. } => (
                412,
                "If-Match has a weak tag, as from a proxy that compresses; the service must call `IfMatch::accept_weak`",
            ),
            Error::VersionMismatch { .. } => (412, "it has changed; load it again"),
            Error::EventTooLarge { .. } => (413, "too large"),
            _ if self.is_transient() => (503, "try again later"),
            _ => (500, "internal error"),
        }
    }
}
