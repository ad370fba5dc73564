use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};

use crate::error::error_text;
use crate::store::{Error, OnceError};

/// The HTTP status for an error.
///
/// | status | error |
/// |---|---|
/// | 404 | the aggregate does not exist |
/// | 409 | an id or a unique value is taken, a version conflict, or the same request is still running |
/// | 413 | an event is too large |
/// | 422 | an invalid context, idempotency key or scheduled time, or a key that was used with another body |
/// | 503 | another [transient](Error::is_transient) error |
/// | 500 | all others |
///
/// ```
/// use outbox_runtime::Error;
///
/// assert_eq!(outbox_runtime::axum::status_code(&Error::ReadOnly), 503);
/// ```
pub fn status_code(error: &Error) -> StatusCode {
    for_client(error).0
}

fn for_client(error: &Error) -> (StatusCode, &'static str) {
    const EXISTS: (StatusCode, &str) = (StatusCode::CONFLICT, "it already exists");
    match error {
        Error::NotFound { .. } => (StatusCode::NOT_FOUND, "not found"),
        Error::AlreadyExists { .. }
        | Error::KeyConflict { .. }
        | Error::DuplicateEvent { .. }
        | Error::NotInserted { .. } => EXISTS,
        Error::Database {
            source: sqlx::Error::Database(source),
            ..
        } if source.is_unique_violation() => EXISTS,
        Error::VersionConflict { .. } => (
            StatusCode::CONFLICT,
            "another request has changed it; try again",
        ),
        Error::Once(OnceError::InProgress { .. }) => (StatusCode::CONFLICT, "try again later"),
        Error::Once(OnceError::KeyReused { .. }) => (
            StatusCode::UNPROCESSABLE_ENTITY,
            "the Idempotency-Key was used with another body",
        ),
        Error::Context(_)
        | Error::TooFarAhead { .. }
        | Error::Once(OnceError::InvalidLength { .. }) => {
            (StatusCode::UNPROCESSABLE_ENTITY, "invalid value")
        }
        Error::EventTooLarge { .. } => (StatusCode::PAYLOAD_TOO_LARGE, "too large"),
        _ if error.is_transient() => (StatusCode::SERVICE_UNAVAILABLE, "try again later"),
        _ => (StatusCode::INTERNAL_SERVER_ERROR, "internal error"),
    }
}

/// The body is a short text without ids or values. The error itself is for operators, and is logged if the status is 5xx.
impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let (status, text) = for_client(&self);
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
            assert_eq!(status_code(&error), status);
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
