use std::time::Duration;

use crate::domain::InvalidValue;

/// Why [`begin_once`](crate::Outbox::begin_once) or its commit has refused a request. The request has changed nothing.
///
/// The message names the operation. It never contains the key, the caller, the body or the answer.
///
/// ```
/// use outbox_runtime::{Error, OnceError};
///
/// fn http_status(error: &Error) -> u16 {
///     match error {
///         Error::Once(OnceError::InProgress { .. }) => 409,
///         Error::Once(OnceError::KeyReused { .. }) => 422,
///         _ => 500,
///     }
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum OnceError {
    /// A request with this key is still running. On SQLite, it can be any other write transaction. This error is
    /// transient.
    #[error(
        "a request to `{operation}` timed out while it waited for one with the same idempotency key (on SQLite: for \
         any writer); `max_wait` is {max_wait:?}; repeat the request later"
    )]
    InProgress {
        /// The operation.
        operation: &'static str,
        /// The limit.
        max_wait: Duration,
    },
    /// The key belongs to a request with another body.
    #[error(
        "the idempotency key was used for a request to `{operation}` with another body; send a new key with each new \
         request"
    )]
    KeyReused {
        /// The operation.
        operation: &'static str,
    },
    /// The key, the caller or the operation is empty or too long.
    #[error("the {field} of a request must have 1 to {limit} bytes, got {bytes}")]
    InvalidLength {
        /// The name of the field.
        field: &'static str,
        /// The length of the value.
        bytes: usize,
        /// The maximum length.
        limit: usize,
    },
    /// The body or the answer can't be serialized as JSON.
    #[error(
        "the {part} of `{operation}` can't be serialized as JSON; check its `Serialize`, and use only texts or \
         integers as keys of maps"
    )]
    Encode {
        /// The operation.
        operation: &'static str,
        /// `body` or `answer`.
        part: &'static str,
    },
    /// The answer is too large to store.
    #[error(
        "the answer of `{operation}` must have at most {limit} bytes as JSON, got {bytes}; store an id, and load the \
         rest"
    )]
    AnswerTooLarge {
        /// The operation.
        operation: &'static str,
        /// The size of the answer.
        bytes: usize,
        /// The limit.
        limit: usize,
    },
    /// The request was executed before, but its stored answer does not fit the answer's type.
    #[error(
        "this request to `{operation}` was already executed, but its stored answer can't be decoded: {reason}; keep \
         the type compatible with stored answers, for example with `#[serde(default)]`"
    )]
    UnreadableAnswer {
        /// The operation.
        operation: &'static str,
        /// The field and the problem.
        reason: Box<InvalidValue>,
    },
    /// The transaction was committed with SQL before it had an answer, so a part of the request may be stored.
    #[error(
        "this request to `{operation}` was already started, and its transaction was committed without an answer; \
         remove the `COMMIT` from the SQL of the operation"
    )]
    MissingAnswer {
        /// The operation.
        operation: &'static str,
    },
}
