//! The error of an external call.

use std::error::Error as StdError;
use std::time::Duration;

use super::FailureKind;

type BoxError = Box<dyn StdError + Send + Sync>;

/// The limit of a delay, which the provider chooses.
pub(super) const MAX_DELAY: Duration = Duration::from_hours(24);

/// An external call has no answer.
///
/// A refusal, such as a declined card, is an answer and not an error. If in doubt, use [`unknown`](Self::unknown).
///
/// ```
/// use std::io;
/// use outbox_runtime::CallError;
///
/// fn classify(error: io::Error) -> CallError {
///     match error.kind() {
///         io::ErrorKind::ConnectionRefused => CallError::not_sent(error),
///         _ => CallError::unknown(error),
///     }
/// }
/// ```
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum CallError {
    /// The request has certainly had no effect. It is retried.
    #[error("the request was not sent or not accepted")]
    NotSent(#[source] BoxError),
    /// The request may have had its effect. The call's `on_unknown` decides what happens next.
    #[error("the result of the request is unknown")]
    Unknown(#[source] BoxError),
    /// The request has had no effect, and a retry can't succeed. Its message becomes a dead letter.
    #[error("the request was rejected")]
    Permanent(#[source] BoxError),
    /// Another error, whose retry must wait. [`retry_after`](Self::retry_after) creates it.
    #[error("the provider asks for a delay")]
    #[non_exhaustive]
    Delayed {
        /// The minimum time until the retry.
        delay: Duration,
        /// What has happened to the request.
        source: Box<CallError>,
    },
}

/// The URL in an error of reqwest can contain a secret.
#[cfg(feature = "reqwest")]
fn without_url(source: BoxError) -> BoxError {
    match source.downcast::<reqwest::Error>() {
        Ok(error) => Box::new(error.without_url()),
        Err(other) => other,
    }
}

#[cfg(not(feature = "reqwest"))]
use std::convert::identity as without_url;

impl CallError {
    /// The request has certainly had no effect, for example because the connection was refused.
    pub fn not_sent(source: impl Into<BoxError>) -> Self {
        Self::NotSent(without_url(source.into()))
    }

    /// The request may have had its effect. Examples: a lost connection, status 500, an error about the key.
    pub fn unknown(source: impl Into<BoxError>) -> Self {
        Self::Unknown(without_url(source.into()))
    }

    /// The request has had no effect, and a retry can't succeed. Example: status 422 for an invalid address.
    ///
    /// The message becomes a dead letter, and the circuit breaker stays closed. A requeue sends the request again.
    pub fn permanent(source: impl Into<BoxError>) -> Self {
        Self::Permanent(without_url(source.into()))
    }

    /// Delays the retry of this message by at least `delay`, as the header `Retry-After` asks. Maximum: 24 hours.
    ///
    /// After [`not_sent`](Self::not_sent), a delay uses no attempt, and only `max_age` ends the retries.
    ///
    /// Other messages continue, unless the call has a `rate_limit` and two messages in a row ask for a delay at their first
    /// request. Then all wait for up to five minutes, and one of them is tried every 10 s until a request succeeds.
    #[must_use]
    pub fn retry_after(self, delay: Duration) -> Self {
        Self::Delayed {
            delay: delay.min(MAX_DELAY),
            source: Box::new(self),
        }
    }

    /// Whether a retry can succeed, and the delay that it needs.
    pub(crate) fn verdict(&self) -> (FailureKind, Duration) {
        match self {
            Self::Delayed { delay, source } => (source.verdict().0, *delay),
            Self::Permanent(_) => (FailureKind::Permanent, Duration::ZERO),
            Self::NotSent(_) | Self::Unknown(_) => (FailureKind::Transient, Duration::ZERO),
        }
    }

    /// The error without what has happened to the request, which does not matter for a job.
    pub(crate) fn into_source(self) -> BoxError {
        match self {
            Self::NotSent(source) | Self::Unknown(source) | Self::Permanent(source) => source,
            Self::Delayed { source, .. } => (*source).into_source(),
        }
    }

    /// Separates the error from its delay.
    pub(crate) fn split_delay(self) -> (Self, Duration) {
        match self {
            Self::Delayed { delay, source } => (source.split_delay().0, delay),
            error => (error, Duration::ZERO),
        }
    }
}
