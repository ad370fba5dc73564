//! Measures how fast other queues and outboxes on PostgreSQL process a backlog. `cargo xtask bench` runs it.

mod delay;
mod systems;

use anyhow::Result;

#[tokio::main]
async fn main() -> Result<()> {
    match &Vec::from_iter(std::env::args().skip(1))[..] {
        [role, url] if role == "worker" => return delay::worker(url).await,
        [role, url] if role == "writer" => return delay::writer(url).await,
        _ => {}
    }
    let systems = systems::all();
    // obix can't be built together with the others; its manifest says why.
    let other = cfg!(feature = "all-systems").then_some("outbox-bench-peers-obix");
    outbox_bench_harness::main(systems, include_str!("../Cargo.lock"), other).await
}
