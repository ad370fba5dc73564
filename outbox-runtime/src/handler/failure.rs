use std::error::Error as StdError;
use std::fmt;
use std::time::Duration;

use super::call_error::{CallError, MAX_DELAY};
use crate::store::Error;

type BoxError = Box<dyn StdError + Send + Sync>;

/// Whether a retry of the same message can succeed.
///
/// [`Classify`] has an example.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum FailureKind {
    /// A retry can succeed. Examples: a timeout, a version conflict, a service that is down.
    Transient,
    /// A retry can't succeed. Example: the message breaks a business rule.
    Permanent,
}

/// Distinguishes permanent errors from transient ones. Implement it for the error type of a handler.
///
/// Errors of a type without this trait are transient, because a retry never loses a message.
///
/// ```
/// use outbox_runtime::{Classify, FailureKind};
///
/// #[derive(Debug)]
/// enum ReserveError { UnknownSku, WarehouseDown }
///
/// impl Classify for ReserveError {
///     fn failure_kind(&self) -> FailureKind {
///         match self {
///             Self::UnknownSku => FailureKind::Permanent,
///             Self::WarehouseDown => FailureKind::Transient,
///         }
///     }
/// }
/// ```
pub trait Classify {
    /// Whether this error is transient or permanent.
    fn failure_kind(&self) -> FailureKind;
}

impl Classify for Error {
    fn failure_kind(&self) -> FailureKind {
        match self {
            // A retry can succeed after a database error, but not after an error in the program's code.
            Self::Encode(_)
            | Self::Unstorable(_)
            | Self::Key(_)
            | Self::NoBusinessKey { .. }
            | Self::AmbiguousKey { .. }
            | Self::EventTooLarge { .. }
            | Self::InvalidSequence { .. }
            | Self::Context(_)
            | Self::Forward(_)
            | Self::Column { .. }
            | Self::UnsavedEvents { .. }
            | Self::NotStored { .. }
            | Self::SeveralRows { .. }
            | Self::IdChanged { .. }
            | Self::VersionMismatch { .. }
            | Self::MissingEvent { .. }
            | Self::LoadedTwice { .. }
            | Self::RepeatedId { .. }
            | Self::OutOfRange { .. }
            | Self::Mapping { .. }
            | Self::NotInserted { .. }
            | Self::CommitOutcomeUnknown { .. }
            | Self::DroppedUnitOfWork { .. }
            | Self::Usage(_)
            | Self::InvalidArgument(_)
            | Self::SavepointClosed => FailureKind::Permanent,
            _ => FailureKind::Transient,
        }
    }
}

/// Converts the error of your own SQL to [`Error::Database`], so that `?` works on it.
impl From<sqlx::Error> for Error {
    fn from(source: sqlx::Error) -> Self {
        Self::database("running the application's SQL")(source)
    }
}

/// The error of a failed attempt to handle a message.
///
/// Use it if a handler has no error type of its own. A [job](macro@crate::job) can also return it inside of another error,
/// such as that of `anyhow`.
///
/// `?` converts the runtime's [`Error`] and a [`CallError`], and keeps their kind. It converts the errors
/// of sqlx, serde_json, I/O and parsing to transient ones. For other errors, choose the kind with
/// `.map_err(HandlerError::transient)` or [`permanent`](Self::permanent).
///
/// ```
/// # use outbox_runtime::prelude::*;
/// fn check_amount(cents: i64) -> Result<(), HandlerError> {
///     match cents {
///         1.. => Ok(()),
///         _ => Err(HandlerError::permanent("the amount must be positive")),
///     }
/// }
/// ```
#[derive(Debug)]
pub struct HandlerError {
    kind: FailureKind,
    source: BoxError,
    refusal: Option<Refusal>,
    /// If it is not zero, the message runs again after this time, without using an attempt.
    pub(crate) delay: Duration,
}

/// Why the runtime did not call a handler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// The program can't decode the event. Another release may be able to.
    Undecodable,
    /// The same for the stored answer of its external call.
    UndecodableAnswer,
    /// The same for the stored saga.
    UnreadableSaga,
    /// The saga has not started.
    TooEarly,
    /// The saga has no method for the event any more. Its other messages must not wait behind it.
    TooLate,
}

impl HandlerError {
    pub(crate) const fn new(kind: FailureKind, delay: Duration, source: BoxError) -> Self {
        Self {
            kind,
            source,
            refusal: None,
            delay,
        }
    }

    /// The error that the handler returned.
    pub(crate) fn into_source(self) -> BoxError {
        self.source
    }

    /// Creates an error after which the message is retried.
    pub fn transient(source: impl Into<BoxError>) -> Self {
        Self::new(FailureKind::Transient, Duration::ZERO, source.into())
    }

    /// Creates an error for which a retry can't succeed.
    pub fn permanent(source: impl Into<BoxError>) -> Self {
        Self::new(FailureKind::Permanent, Duration::ZERO, source.into())
    }

    /// Runs the message again after `delay`, without using an attempt. Maximum: 24 hours.
    ///
    /// `max_age` still ends the retries, by default a day after the first delay. It has no effect on a permanent error, or
    /// with a delay of zero.
    #[must_use]
    pub fn retry_after(mut self, delay: Duration) -> Self {
        self.delay = delay.min(MAX_DELAY);
        self
    }

    /// Creates the error for an event that the program can't decode.
    pub(crate) fn undecodable(source: impl Into<BoxError>) -> Self {
        Self::refused(Refusal::Undecodable, source)
    }

    pub(crate) fn refused(refusal: Refusal, source: impl Into<BoxError>) -> Self {
        let error = match refusal {
            Refusal::TooEarly => Self::transient(source),
            _ => Self::permanent(source),
        };
        Self {
            refusal: Some(refusal),
            ..error
        }
    }

    pub(crate) const fn refusal(&self) -> Option<Refusal> {
        self.refusal
    }

    /// The error that the handler returned.
    pub fn get_ref(&self) -> &(dyn StdError + Send + Sync + 'static) {
        &*self.source
    }
}

impl From<Error> for HandlerError {
    fn from(error: Error) -> Self {
        Self::new(error.failure_kind(), Duration::ZERO, error.into())
    }
}

impl From<CallError> for HandlerError {
    fn from(error: CallError) -> Self {
        let (kind, delay) = error.verdict();
        Self::new(kind, delay, error.into_source())
    }
}

/// Keeps a boxed [`HandlerError`]. Each other error is transient.
impl From<BoxError> for HandlerError {
    fn from(error: BoxError) -> Self {
        error.downcast().map_or_else(Self::transient, |own| *own)
    }
}

/// One `From` for all errors would ignore their [`Classify`], and conflict with a user's `From`.
macro_rules! transient {
    ($($error:ty),*) => {$(
        impl From<$error> for HandlerError {
            fn from(error: $error) -> Self {
                Self::transient(error)
            }
        }
    )*};
}

transient!(
    sqlx::Error,
    serde_json::Error,
    uuid::Error,
    tokio::task::JoinError,
    tokio::time::error::Elapsed,
    std::io::Error,
    std::num::ParseFloatError,
    std::num::ParseIntError,
    std::num::TryFromIntError,
    std::str::Utf8Error,
    std::string::FromUtf8Error
);

impl fmt::Display for HandlerError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.source, f)
    }
}

impl StdError for HandlerError {
    fn source(&self) -> Option<&(dyn StdError + 'static)> {
        self.source.source()
    }
}

impl Classify for HandlerError {
    fn failure_kind(&self) -> FailureKind {
        self.kind
    }
}
