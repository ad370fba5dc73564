use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};

use crate::error::error_text;
use crate::store::Error;
use crate::unit_of_work::CommandError;

/// The HTTP status for an error. [`Error::http_status`] has the list.
///
/// ```
/// use outbox_runtime::Error;
///
/// assert_eq!(outbox_runtime::axum::status_code(&Error::ReadOnly), 503);
/// ```
pub fn status_code(error: &Error) -> StatusCode {
    StatusCode::from_u16(error.http_status()).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}

/// The body is a short text without ids or values. The error itself is for operators, and is logged if the status is 5xx.
impl IntoResponse for Error {
    fn into_response(self) -> Response {
        let (status, text) = (status_code(&self), self.for_client().1);
        if status.is_server_error() {
            tracing::error!(reason = error_text::of_error(&self), "a request failed");
        }
        match self.taken_key() {
            Some(key) => (status, format!("`{key}` is already taken")).into_response(),
            None => (status, text).into_response(),
        }
    }
}

/// The response of the closure's error, or of the runtime's.
impl<E: IntoResponse> IntoResponse for CommandError<E> {
    fn into_response(self) -> Response {
        match self {
            Self::Rejected(error) => error.into_response(),
            Self::Store(error) => error.into_response(),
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
