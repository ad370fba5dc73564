mod operations;

use std::env::var;

use anyhow::Context;
use outbox_runtime::app::shutdown_signal;
use outbox_runtime::broker::{self, BrokerOptions};
use sqlx::PgPool;
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    tracing_subscriber::fmt::init();
    let pool = PgPool::connect(&var("DATABASE_URL").context("set DATABASE_URL")?).await?;
    sqlx::migrate!().run(&pool).await?;
    let outbox = shop::db::outbox(pool)?;
    outbox.migrate().await?;

    let url = var("BROKER_URL").context("set BROKER_URL, for example to database://")?;
    let app = shop::app(&outbox)?.broker(broker::open(&url, BrokerOptions::new())?);

    if let Ok(address) = var("PROBES") {
        let routes = operations::router(app.health(), operations::collect_metrics()?);
        tokio::spawn(axum::serve(TcpListener::bind(address).await?, routes).into_future());
    }
    let app = match std::env::args().nth(1).as_deref() {
        None => app,
        Some("web") => app.without_consumers(),
        Some("worker") => return Ok(app.run().await?),
        Some(other) => anyhow::bail!("unknown role {other:?}; pass `web` or `worker`"),
    };
    let listener = TcpListener::bind(var("WEB").unwrap_or("127.0.0.1:3000".into())).await?;
    // ANCHOR: both
    let server = axum::serve(listener, shop::web::router(outbox));
    let server = tokio::spawn(
        server
            .with_graceful_shutdown(shutdown_signal())
            .into_future(),
    );
    app.run().await?; // until Ctrl-C or SIGTERM
    server.await??;
    // ANCHOR_END: both
    Ok(())
}
