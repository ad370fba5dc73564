use std::collections::BTreeSet;

use sqlx::error::BoxDynError;

use crate::error::options_error::OptionsError;
use crate::store::{ConsumerList, Error};

/// Why an operation of an operator has failed. The variant says what the caller can do next, and its text says more.
///
/// ```
/// use outbox_runtime::operations::OperationError;
///
/// fn http_status(error: &OperationError) -> u16 {
///     match error {
///         OperationError::NotFound(_) | OperationError::UnknownConsumer { .. } => 404,
///         OperationError::Invalid(_) => 400,
///         OperationError::Refused(_) | OperationError::Changed(_) | OperationError::PastPivot => 409,
///         _ => 503,
///     }
/// }
/// ```
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum OperationError {
    /// A name or an id is unknown. Take another one from a list.
    #[error("{0}")]
    NotFound(String),
    /// The service has no consumer with this name.
    #[error("unknown consumer `{consumer}`; {}", choices(.known))]
    #[non_exhaustive]
    UnknownConsumer {
        /// The given name.
        consumer: String,
        /// The names of the service's consumers. Empty if none has ever run.
        known: Vec<String>,
    },
    /// An argument is invalid. Correct it.
    #[error("{0}")]
    Invalid(String),
    /// The current state does not allow the operation. Wait, or do first what the text says.
    #[error("{0}")]
    Refused(String),
    /// A saga has passed its [pivot](crate::saga::SagaContext::pivot), so it can never be compensated.
    #[error(
        "the saga has passed its pivot, so it can't be compensated; repair the step that it waits for, fire a \
         timeout, or complete it"
    )]
    PastPivot,
    /// The subject has changed since it was read. Read it again, and decide again.
    #[error("{0}")]
    Changed(String),
    /// The database failed, or its tables are too old. Earlier chunks or steps stay committed.
    #[error(transparent)]
    Store(Error),
    /// The database of one of several [services](crate::inspect::Services) failed.
    #[error("can't read the database of `{service}`")]
    #[non_exhaustive]
    Unreachable {
        /// The service's name.
        service: String,
        /// The database's error.
        source: BoxDynError,
    },
}

impl OperationError {
    /// `known` has the stored names of the consumers that the operation accepts.
    pub(super) fn unknown_consumer<'a>(
        consumer: &str,
        list: &ConsumerList,
        known: impl Iterator<Item = &'a String>,
    ) -> Self {
        let known = BTreeSet::from_iter(known.map(|name| list.names.shown(name).to_owned()));
        Self::UnknownConsumer {
            consumer: consumer.to_owned(),
            known: Vec::from_iter(known),
        }
    }
}

impl From<Error> for OperationError {
    fn from(error: Error) -> Self {
        match error {
            Error::OutOfRange { .. } => Self::Invalid(error.to_string()),
            error => Self::Store(error),
        }
    }
}

impl From<OptionsError> for OperationError {
    fn from(error: OptionsError) -> Self {
        Self::Invalid(error.to_string())
    }
}

fn choices(known: &[String]) -> String {
    match known {
        [] => "no consumer has started on this database".to_owned(),
        _ => format!("use one of {}", known.join(", ")),
    }
}
