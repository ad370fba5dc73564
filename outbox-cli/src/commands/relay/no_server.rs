//! Replaces `server.rs` in a build without the feature `monitoring`.

use std::convert::Infallible;
use std::future::Pending;
use std::net::SocketAddr;

use anyhow::{Result, bail};
use outbox_runtime::health::HealthHandle;

pub(super) enum Server {}

impl Server {
    pub(super) async fn bind(_: SocketAddr) -> Result<Self> {
        bail!("this build has no `--listen`; enable the feature `monitoring` of outbox-cli")
    }

    pub(super) fn start(self, _: Vec<(String, HealthHandle)>) -> Result<Pending<Infallible>> {
        match self {}
    }
}
