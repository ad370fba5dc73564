use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};

use crate::error::error_text;
use crate::store::{Error, OnceError};

impl Error {
    /// The HTTP status for this error. It needs the feature `axum`.
    ///
    /// | status | error |
    /// |---|---|
    /// | 404 | the aggregate does not exist |
    /// | 409 | an id or a unique value is taken, a version conflict, or the same request is still running |
    /// | 413 | an event is too large |
    /// | 422 | an invalid context, idempotency key or scheduled time, or a key that was used with another body |
    /// | 503 | another [transient](Self::is_transient) error |
    /// | 500 | all others |
    pub fn status_code(&self) -> StatusCode {
        self.for_client().0
    }

    fn for_client(&self) -> (StatusCode, &'static str) {
        const EXISTS: (StatusCode, &str) = (StatusCode::CONFLICT, "it already exists");
        match self {
            Self::NotFound { .. } => (StatusCode::NOT_FOUND, "not found"),
            Self::AlreadyExists { .. }
            | Self::KeyConflict { .. }
            | Self::DuplicateEvent { .. }
            | Self::NotInserted { .. } => EXISTS,
            Self::Database {
                source: sqlx::Error::Database(source),
                ..
            } if source.is_unique_violation() => EXISTS,
            Self::VersionConflict { .. } => (
                StatusCode::CONFLICT,
                "another request has changed it; try again",
            ),
            Self::Once(OnceError::InProgress { .. }) => (StatusCode::CONFLICT, "try again later"),
            Self::Once(OnceError::KeyReused { .. }) => (
                StatusCode::UNPROCESSABLE_ENTITY,
                "the Idempotency-Key was used with another body",
            ),
            Self::Context(_)
            | Self::TooFarAhead { .. }
            | Self::Once(OnceError::InvalidLength { .. }) => {
                (StatusCode::UNPROCESSABLE_ENTITY, "invalid value")
            }
            Self::EventTooLarge { .. } => (StatusCode::PAYLOAD_TOO_LARGE, "too large"),
            _ if self.is_transient() => (StatusCode::SERVICE_UNAVAILABLE, "try again later"),
            _ => (StatusCode::INTERNAL_SERVER_ERROR, "internal error"),
        }
    }
}

/// The body is a short text without ids or values. The error itself is for operators, and is logged if the status is 5xx.
impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let (status, text) = self.for_client();
        if status.is_server_error() {
            tracing::error!(reason = error_text::of_error(&self), "a request failed");
        }
        match self.taken_key() {
            Some(key) => (status, format!("`{key}` is already taken")).into_response(),
            None => (status, text).into_response(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_response_has_the_status_and_no_value() {
        let missing = Error::NotFound {
            aggregate_type: "Buyer",
            aggregate_id: "secret".to_owned(),
        };
        for (error, status, text) in [
            (missing, 404, "not found"),
            (Error::ReadOnly, 503, "try again later"),
            (
                Error::CommitOutcomeUnknown {
                    source: sqlx::Error::PoolClosed,
                },
                500,
                "internal error",
            ),
        ] {
            assert_eq!(error.status_code(), status);
            let response = error.into_response();
            assert_eq!(response.status(), status);
            assert_eq!(
                axum::body::to_bytes(response.into_body(), 100)
                    .await
                    .unwrap(),
                text
            );
        }
    }
}
