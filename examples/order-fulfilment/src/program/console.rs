//! `--console`: a staged incident with the web console.

use anyhow::Context;
use order_fulfilment::incident::Incident;
use outbox_console::{Access, Console, LocalServer};
use outbox_runtime::app::shutdown_signal;

pub(super) async fn run() -> anyhow::Result<()> {
    let shutdown = shutdown_signal();
    let folder = tempfile::tempdir().context("can't create a temporary folder")?;
    eprintln!("Staging an incident in {}", folder.path().display());
    let incident = Incident::stage(folder.path()).await?;
    let console = Console::new(&incident.ordering)
        .service(&incident.inventory)
        .service(&incident.payment);
    let server = LocalServer::bind(0, console, Access::operate("demo")).await?;
    println!("{}", server.url());
    eprintln!(
        "Open this URL, and search for {}. Ctrl-C stops the services and deletes their files.",
        Incident::STUCK_ORDER
    );
    tokio::select! {
        () = server.run_until(shutdown) => {}
        Err(error) = incident.place_later_orders() => return Err(error),
    }
    incident.shutdown().await
}
