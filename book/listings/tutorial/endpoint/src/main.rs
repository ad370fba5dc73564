use std::env::var;

use anyhow::Context;
use outbox_runtime::app::shutdown_signal;
use sqlx::PgPool;
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    tracing_subscriber::fmt::init();
    let pool = PgPool::connect(&var("DATABASE_URL").context("set DATABASE_URL")?).await?;
    sqlx::migrate!().run(&pool).await?;
    let outbox = shop::db::outbox(pool)?;
    outbox.migrate().await?;

    let app = shop::app(&outbox)?.database_broker();
    let listener = TcpListener::bind(var("WEB").unwrap_or("127.0.0.1:3000".into())).await?;
    let server = axum::serve(listener, shop::web::router(outbox));
    let server = tokio::spawn(
        server
            .with_graceful_shutdown(shutdown_signal())
            .into_future(),
    );
    app.run().await?; // until Ctrl-C or SIGTERM
    server.await??;
    Ok(())
}
