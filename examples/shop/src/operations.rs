use axum::Router;
use axum::extract::State;
use axum::routing::get;
use metrics_exporter_prometheus::{BuildError, PrometheusBuilder, PrometheusHandle};
use outbox_runtime::axum::health_router;
use outbox_runtime::health::HealthHandle;

// ANCHOR: recorder
/// The upper bounds of the histogram buckets, in seconds.
const BUCKETS: [f64; 10] = [0.001, 0.005, 0.02, 0.1, 0.5, 1.0, 5.0, 30.0, 300.0, 3600.0];

/// Installs a Prometheus recorder for the metrics of this process.
pub fn collect_metrics() -> Result<PrometheusHandle, BuildError> {
    PrometheusBuilder::new()
        .set_buckets(&BUCKETS)?
        .install_recorder()
}
// ANCHOR_END: recorder

// ANCHOR: routes
/// The routes for operators. The responses contain host names and error texts,
/// so do not make them public.
pub fn router(health: HealthHandle, metrics: PrometheusHandle) -> Router {
    health_router(health)
        .route("/metrics", get(show_metrics))
        .with_state(metrics)
}

async fn show_metrics(State(metrics): State<PrometheusHandle>) -> String {
    // Adds the values since the last scrape to the histograms.
    metrics.run_upkeep();
    metrics.render()
}
// ANCHOR_END: routes
