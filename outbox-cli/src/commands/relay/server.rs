//! The HTTP server for probes and metrics.

use std::convert::Infallible;
use std::net::SocketAddr;
use std::pin::pin;
use std::time::Duration;

use anyhow::Result;
use axum::Router;
use axum::http::{StatusCode, header};
use axum::routing::get;
use metrics_exporter_prometheus::{PrometheusBuilder, PrometheusHandle};
use outbox_runtime::axum::services_health_router;
use outbox_runtime::health::HealthHandle;
use tokio::net::TcpListener;
use tokio::time::interval;

use crate::http::{self, Limits};

/// The upper bounds of the histogram buckets, in seconds.
const BUCKETS: [f64; 10] = [0.001, 0.005, 0.02, 0.1, 0.5, 1.0, 5.0, 30.0, 300.0, 3600.0];
const PROMETHEUS_TEXT: &str = "text/plain; version=0.0.4; charset=utf-8";
const OTHER_RECORDER: &str = "this program has its own metrics recorder, which receives the relay's metrics; /metrics is off";
/// The recorder keeps each value of a histogram until its next upkeep, even if nothing scrapes it.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(5);
const LIMITS: Limits = Limits {
    time: Duration::from_secs(10),
    header_bytes: 16 << 10,
};

/// A port that is open, but does not answer yet.
pub(super) struct Server(TcpListener);

impl Server {
    pub(super) async fn bind(address: SocketAddr) -> Result<Self> {
        http::bind(address).await.map(Self)
    }

    /// Installs the metrics recorder immediately, and returns the future that answers requests.
    pub(super) fn start(
        self,
        services: Vec<(String, HealthHandle)>,
    ) -> Result<impl Future<Output = Infallible>> {
        let recorder = PrometheusBuilder::new().set_buckets(&BUCKETS)?;
        let metrics = recorder.install_recorder().ok();
        let show_metrics =
            match metrics.clone() {
                Some(metrics) => get(move || async move {
                    ([(header::CONTENT_TYPE, PROMETHEUS_TEXT)], metrics.render())
                }),
                None => {
                    tracing::warn!("{OTHER_RECORDER}");
                    get(|| async { (StatusCode::NOT_FOUND, OTHER_RECORDER) })
                }
            };
        let router = services_health_router(services).route("/metrics", show_metrics);
        tracing::info!("listening on http://{}/", self.0.local_addr()?);
        Ok(self.serve(router, metrics))
    }

    async fn serve(self, router: Router, metrics: Option<PrometheusHandle>) -> Infallible {
        let (mut serving, mut upkeep) = (
            pin!(http::serve(self.0, router, LIMITS)),
            interval(UPKEEP_INTERVAL),
        );
        loop {
            tokio::select! {
                never = &mut serving => return never,
                _ = upkeep.tick() => metrics.iter().for_each(PrometheusHandle::run_upkeep),
            }
        }
    }
}
