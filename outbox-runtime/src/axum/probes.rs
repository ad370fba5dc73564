use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use serde::Serialize;

use crate::health::HealthHandle;

/// Creates the routes `/health/live` and `/health/ready`.
///
/// They answer with 200 or 503, and the [`Liveness`](crate::health::Liveness) or the
/// [`Readiness`](crate::health::Readiness) as JSON. The reasons contain host names and error texts, so do not make the
/// routes public.
///
/// ```
/// use outbox_runtime::axum::health_router;
/// use outbox_runtime::health::HealthHandle;
///
/// let router: axum::Router = health_router(HealthHandle::new());
/// ```
pub fn health_router<S: Clone + Send + Sync + 'static>(health: HealthHandle) -> Router<S> {
    Router::new()
        .route("/health/live", get(live))
        .route("/health/ready", get(ready))
        .with_state(health)
}

async fn live(State(health): State<HealthHandle>) -> Response {
    let liveness = health.liveness();
    respond(liveness.is_alive(), &liveness)
}

async fn ready(State(health): State<HealthHandle>) -> Response {
    let readiness = health.readiness();
    respond(readiness.is_ready(), &readiness)
}

fn respond(is_ok: bool, state: &impl Serialize) -> Response {
    let status = match is_ok {
        true => StatusCode::OK,
        false => StatusCode::SERVICE_UNAVAILABLE,
    };
    // Serializing texts can't fail.
    let json = serde_json::to_string(state).unwrap_or_default();
    (status, [(header::CONTENT_TYPE, "application/json")], json).into_response()
}
