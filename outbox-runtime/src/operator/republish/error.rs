use crate::store::Error;

/// An error when republishing events.
///
/// ```
/// use outbox_runtime::republish::RepublishError;
///
/// fn explain(error: &RepublishError) -> String {
///     match error {
///         RepublishError::UnknownConsumer { known, .. } => format!("choose one of {known:?}"),
///         error => error.to_string(),
///     }
/// }
/// ```
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum RepublishError {
    /// No program of the service has registered this consumer.
    #[error(
        "the service has no consumer `{consumer}`; known consumers: {}; if it belongs to another service, call \
         `of_other_service`",
        list(.known)
    )]
    UnknownConsumer {
        /// The name.
        consumer: String,
        /// The names of the service's consumers. Empty if none has ever run.
        known: Vec<String>,
    },
    /// The database failed. Earlier chunks stay committed.
    #[error(transparent)]
    Store(#[from] Error),
}

fn list(known: &[String]) -> String {
    match known {
        [] => "none has run yet".to_owned(),
        known => known.join(", "),
    }
}
