use crate::store::{Error, SagaStatus};

/// Maximum number of sagas, steps or parked events in a result.
pub(super) const MAX_LIMIT: u32 = 1_000;

/// An error when listing or changing sagas.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum SagasError {
    /// The limit is out of range.
    #[error("`limit` must be between 1 and {MAX_LIMIT}, got {0}")]
    Limit(u32),
    /// The name or the id is unknown.
    #[error("unknown saga {saga} {id:?}; use a name and an id from the list of sagas")]
    NotFound {
        /// The name.
        saga: String,
        /// The id.
        id: String,
    },
    /// The saga has not started, or has ended.
    #[error("the saga has the status {}; only a running saga can be changed", .0.as_str())]
    NotRunning(SagaStatus),
    /// The saga has passed its [pivot](crate::saga::SagaContext::pivot).
    #[error(
        "the saga has passed its pivot, so it can't be compensated; repair the step that it waits for, fire a \
         timeout, or complete it"
    )]
    PastPivot,
    /// The saga has not scheduled this timeout.
    #[error("the timeout `{name}` is not scheduled; the saga has {scheduled:?}")]
    UnknownTimeout {
        /// The requested name.
        name: String,
        /// The scheduled timeouts.
        scheduled: Vec<String>,
    },
    /// The database failed.
    #[error(transparent)]
    Store(#[from] Error),
}

pub(super) fn not_found(saga: &str, id: &str) -> SagasError {
    SagasError::NotFound {
        saga: saga.to_owned(),
        id: id.to_owned(),
    }
}
