//! The HTTP server of `--listen`. `axum::serve` would limit neither the number of connections nor their duration.

use std::collections::VecDeque;
use std::convert::Infallible;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::time::Duration;

use anyhow::{Result, anyhow};
use axum::Router;
use axum::serve::Listener;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::AbortHandle;
use tokio::time::timeout;

const MAX_CONNECTIONS: usize = 64;
const HEADER_TIMEOUT: Duration = Duration::from_secs(10);

/// The limits of one connection.
#[derive(Clone, Copy)]
pub(crate) struct Limits {
    /// The time in which a client must send its request and read the response.
    pub(crate) time: Duration,
    pub(crate) header_bytes: usize,
}

pub(crate) async fn bind(address: SocketAddr) -> Result<TcpListener> {
    TcpListener::bind(address).await.map_err(|error| {
        let remedy = match error.kind() {
            ErrorKind::AddrInUse => "stop the other process, or pass another port to `--listen`",
            ErrorKind::PermissionDenied => "pass a port from 1024 to `--listen`",
            _ => "pass an address of this machine to `--listen`, or 0.0.0.0 for all",
        };
        anyhow!("can't listen on {address}: {error}; {remedy}")
    })
}

pub(crate) async fn serve(mut listener: TcpListener, router: Router, limits: Limits) -> Infallible {
    let mut connections = VecDeque::<AbortHandle>::new();
    loop {
        let (stream, _) = Listener::accept(&mut listener).await;
        connections.retain(|connection| !connection.is_finished());
        // If the new client had to wait, idle ones could fail the liveness probe.
        if connections.len() >= MAX_CONNECTIONS
            && let Some(oldest) = connections.pop_front()
        {
            oldest.abort();
        }
        connections.push_back(tokio::spawn(answer(stream, router.clone(), limits)).abort_handle());
    }
}

/// Answers one request, and closes the connection.
async fn answer(stream: TcpStream, router: Router, limits: Limits) {
    let connection = http1::Builder::new()
        .keep_alive(false)
        .half_close(true)
        .max_buf_size(limits.header_bytes)
        .timer(TokioTimer::new())
        .header_read_timeout(HEADER_TIMEOUT)
        .serve_connection(TokioIo::new(stream), TowerToHyperService::new(router));
    let _only_affects_the_client = timeout(limits.time, connection).await;
}
