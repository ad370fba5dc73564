//! The HTTP server for probes and metrics.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Result, anyhow};
use axum::Router;
use axum::http::{StatusCode, header};
use axum::routing::get;
use axum::serve::Listener;
use hyper::server::conn::http1;
use hyper_util::rt::TokioIo;
use hyper_util::service::TowerToHyperService;
use metrics_exporter_prometheus::{PrometheusBuilder, PrometheusHandle};
use outbox_runtime::axum::services_health_router;
use outbox_runtime::health::HealthHandle;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::AbortHandle;
use tokio::time::{interval, timeout};

/// The upper bounds of the histogram buckets, in seconds.
const BUCKETS: [f64; 10] = [0.001, 0.005, 0.02, 0.1, 0.5, 1.0, 5.0, 30.0, 300.0, 3600.0];
const PROMETHEUS_TEXT: &str = "text/plain; version=0.0.4; charset=utf-8";
const OTHER_RECORDER: &str = "this program has its own metrics recorder, which receives the relay's metrics; /metrics is off";
/// The recorder keeps each value of a histogram until its next upkeep, even if nothing scrapes it.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(5);
const MAX_CONNECTIONS: usize = 64;
/// The time in which a client must send its request and read the response.
const CLIENT_TIMEOUT: Duration = Duration::from_secs(10);
const MAX_REQUEST_BYTES: usize = 16 << 10;

/// A port that is open, but does not answer yet.
pub(super) struct Server(TcpListener);

impl Server {
    pub(super) async fn bind(address: SocketAddr) -> Result<Self> {
        TcpListener::bind(address).await.map(Self).map_err(|error| {
            let remedy = match error.kind() {
                ErrorKind::AddrInUse => {
                    "stop the other process, or pass another port to `--listen`"
                }
                ErrorKind::PermissionDenied => "pass a port from 1024 to `--listen`",
                _ => "pass an address of this machine to `--listen`, or 0.0.0.0 for all",
            };
            anyhow!("can't listen on {address}: {error}; {remedy}")
        })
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

    /// `axum::serve` limits neither the number of connections nor their duration.
    async fn serve(mut self, router: Router, metrics: Option<PrometheusHandle>) -> Infallible {
        let mut connections = VecDeque::<AbortHandle>::new();
        let mut upkeep = interval(UPKEEP_INTERVAL);
        loop {
            tokio::select! {
                (stream, _) = Listener::accept(&mut self.0) => {
                    connections.retain(|connection| !connection.is_finished());
                    // If the new client had to wait, idle ones could fail the liveness probe.
                    if connections.len() >= MAX_CONNECTIONS
                        && let Some(oldest) = connections.pop_front()
                    {
                        oldest.abort();
                    }
                    connections.push_back(tokio::spawn(answer(stream, router.clone())).abort_handle());
                }
                _ = upkeep.tick() => metrics.iter().for_each(PrometheusHandle::run_upkeep),
            }
        }
    }
}

/// Answers one request, and closes the connection.
async fn answer(stream: TcpStream, router: Router) {
    let connection = http1::Builder::new()
        .keep_alive(false)
        .half_close(true)
        .max_buf_size(MAX_REQUEST_BYTES)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(router));
    let _only_affects_the_client = timeout(CLIENT_TIMEOUT, connection).await;
}
