use std::sync::Arc;

use axum::Router;
use axum::extract::State;
use axum::http::{StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use serde::Serialize;

use crate::health::{HealthHandle, Readiness, ServicesHealth};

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

/// Like [`health_router`], for several named services in one process.
///
/// Each route answers with the worst state of any service, and each reason begins with its service's name. The third
/// route, `/health`, is for monitors that read only the status code: it has the body of `/health/ready`, but also
/// answers with 503 while a service is degraded.
pub fn services_health_router<S: Clone + Send + Sync + 'static>(
    services: impl IntoIterator<Item = (String, HealthHandle)>,
) -> Router<S> {
    type All = State<Arc<ServicesHealth>>;
    let live = |State(all): All| async move {
        let liveness = all.liveness();
        respond(liveness.is_alive(), &liveness)
    };
    let ready = |State(all): All| async move {
        let readiness = all.readiness();
        respond(readiness.is_ready(), &readiness)
    };
    let healthy = |State(all): All| async move {
        let readiness = all.readiness();
        respond(readiness == Readiness::Ready, &readiness)
    };
    Router::new()
        .route("/health/live", get(live))
        .route("/health/ready", get(ready))
        .route("/health", get(healthy))
        .with_state(Arc::new(ServicesHealth(services.into_iter().collect())))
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
