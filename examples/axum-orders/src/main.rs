//! Serves orders on 127.0.0.1:3000, and health and metrics on 127.0.0.1:3001. The relay and the consumers run in the
//! same process. The first two arguments set other addresses.

use axum_orders::{TABLES, operations, router};
use outbox_runtime::app::shutdown_signal;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePool};
use tokio::net::TcpListener;

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    tracing_subscriber::fmt()
        .with_writer(std::io::stderr)
        .init();
    let mut addresses = std::env::args().skip(1);
    let mut address = |default: &str| addresses.next().unwrap_or(default.to_owned());
    let listener = TcpListener::bind(address("127.0.0.1:3000")).await?;
    let operations_listener = TcpListener::bind(address("127.0.0.1:3001")).await?;

    let options = SqliteConnectOptions::new()
        .filename("axum-orders.db")
        .create_if_missing(true)
        .journal_mode(SqliteJournalMode::Wal);
    let pool = SqlitePool::connect_with(options).await?;
    sqlx::raw_sql(TABLES).execute(&pool).await?;
    let outbox = Outbox::new("axum-orders", pool);
    outbox.migrate().await?;

    println!("orders: http://{}", listener.local_addr()?);
    println!("operations: http://{}", operations_listener.local_addr()?);
    // ANCHOR: both
    let app = App::new(outbox.clone()).broker(DatabaseBroker::new(&outbox));

    let operations = operations::router(app.health(), operations::collect_metrics()?);
    tokio::spawn(axum::serve(operations_listener, operations).into_future());

    // The web server and the app shut down on the same signal.
    let server = axum::serve(listener, router(outbox)).with_graceful_shutdown(shutdown_signal());
    let server = tokio::spawn(server.into_future());
    app.run().await?; // an app that can't start ends the program
    server.await??;
    // ANCHOR_END: both
    Ok(())
}
