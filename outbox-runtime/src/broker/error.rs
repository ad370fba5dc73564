use crate::error::error_text;
/// The error type for what an adapter says itself.
pub(super) use crate::error::error_text::Reason;

/// An error of a broker's client library.
pub type BoxError = Box<dyn std::error::Error + Send + Sync + 'static>;

/// Why a message was not published.
///
/// ```
/// use outbox_runtime::broker::PublishError;
///
/// let timeout = PublishError::transient("no confirmation within 4 s");
/// assert!(timeout.is_transient());
/// let too_large = PublishError::permanent("the message has 2 MB, but the limit is 1 MB");
/// assert!(!too_large.is_transient());
/// ```
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum PublishError {
    /// The broker is down or overloaded, or its answer was lost.
    #[error("the broker did not accept the message, which will be retried: {0}")]
    Transient(#[source] BoxError),
    /// The stream, topic, exchange or queue for the message is missing. The broker works, and messages
    /// with other destinations are published.
    #[error("the message's destination is missing, and the message will be retried: {0}")]
    DestinationMissing(#[source] BoxError),
    /// The broker will never accept this message: it is too large, forbidden or malformed.
    #[error("the broker rejected the message; change the message or the broker's limits: {0}")]
    Permanent(#[source] BoxError),
    /// No consumer group has subscribed to the event type, and the broker stores no message without a
    /// subscription. The relay counts the message as published and continues with the next one.
    #[error("not stored because no consumer group has subscribed to the event type")]
    NoSubscription,
    /// The message was not sent: an earlier message of its aggregate failed in the same call, or
    /// the call ran out of time. After a timeout, the relay publishes it again immediately.
    #[error(
        "not sent because an earlier message of the aggregate failed or the call ran out of time"
    )]
    Withheld,
}

impl PublishError {
    /// Creates the error for a failure that a retry can fix.
    pub fn transient(source: impl Into<BoxError>) -> Self {
        Self::Transient(source.into())
    }

    /// Creates the error for a missing destination.
    pub fn destination_missing(source: impl Into<BoxError>) -> Self {
        Self::DestinationMissing(source.into())
    }

    /// Creates the error for a message that the broker will never accept.
    pub fn permanent(source: impl Into<BoxError>) -> Self {
        Self::Permanent(source.into())
    }

    /// Whether a later attempt may succeed.
    pub const fn is_transient(&self) -> bool {
        !matches!(self, Self::Permanent(_))
    }

    /// Whether the message's destination is missing at a broker that works.
    pub const fn is_destination_missing(&self) -> bool {
        matches!(self, Self::DestinationMissing(_))
    }

    /// Whether the message was not sent.
    pub const fn is_withheld(&self) -> bool {
        matches!(self, Self::Withheld)
    }

    /// The parts of its text that the runtime has written, and not a broker or the user's publisher.
    pub(crate) fn own_words(&self) -> Vec<String> {
        error_text::own_words(self, |error| {
            #[cfg(feature = "cloud-events")]
            if error.is::<super::cloud_events::CloudEventError>() {
                return true;
            }
            error.is::<Self>() || error.is::<Waiting>()
        })
    }

    /// Whether nothing has failed, and the relay must ask again.
    pub(crate) fn is_pending(&self) -> bool {
        matches!(self, Self::Transient(source) if source.is::<Waiting>())
    }

    /// Whether the message waits until a group returns or ends.
    pub(crate) fn is_group_absent(&self) -> bool {
        matches!(self, Self::DestinationMissing(source) if source.is::<Waiting>())
    }
}

/// Why the in-process broker has not confirmed a message yet.
#[derive(Debug, thiserror::Error)]
pub(super) enum Waiting {
    #[error("a consumer group has not acknowledged the message yet")]
    Pending,
    #[error("the in-process broker lacks the consumer group `{0}`")]
    AbsentGroup(String),
}

/// Why a subscription or an acknowledgement failed.
///
/// ```
/// use outbox_runtime::broker::BrokerError;
///
/// let error = BrokerError::new("subscribing", "connection refused");
/// assert_eq!(error.to_string(), "broker error while subscribing: connection refused");
/// ```
#[derive(Debug, thiserror::Error)]
#[error("broker error while {operation}: {source}")]
pub struct BrokerError {
    pub(crate) operation: &'static str,
    source: BoxError,
}

impl BrokerError {
    /// Wraps the error of a client library. `operation` names the failed operation, such as
    /// `"subscribing"`.
    pub fn new(operation: &'static str, source: impl Into<BoxError>) -> Self {
        Self {
            operation,
            source: source.into(),
        }
    }
}

/// An invalid URL, option or name.
///
/// ```
/// use outbox_runtime::broker::ConfigError;
///
/// fn port(text: &str) -> Result<u16, ConfigError> {
///     let invalid = |_| ConfigError::new("the port must be a number between 0 and 65535");
///     text.parse().map_err(invalid)
/// }
/// assert!(port("http").is_err());
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ConfigError(String);

impl ConfigError {
    /// Creates an error. The text must say what to do, and must not contain secrets.
    pub fn new(text: impl Into<String>) -> Self {
        Self(text.into())
    }
}
