use std::env::var;
use std::sync::Arc;

use actix_web::HttpServer;
use actix_web::web::Data;
use anyhow::{Context, bail};
use layered::jobs::{Mailer, move_jobs};
use layered::storage::{Folder, Storage};
use outbox_runtime::prelude::*;
use sqlx::PgPool;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    tracing_subscriber::fmt::init();
    let pool = PgPool::connect(&var("DATABASE_URL").context("set DATABASE_URL")?).await?;
    sqlx::migrate!().run(&pool).await?;
    // ANCHOR: outbox
    let outbox = Outbox::builder("club", pool.clone())
        .schema("messaging")
        .build()?;
    outbox.migrate().await?;
    // ANCHOR_END: outbox
    let has_worker = match std::env::args().nth(1).as_deref() {
        None => true,
        Some("web") => false,
        Some("move-jobs") => return move_jobs(&outbox).await,
        Some(other) => bail!("unknown command {other:?}; pass `web`, `move-jobs` or nothing"),
    };
    let data = Data::new(outbox.clone());
    let web = move || {
        actix_web::App::new()
            .app_data(data.clone())
            .configure(layered::web::routes)
    };
    let server = HttpServer::new(web).bind(var("WEB").unwrap_or("127.0.0.1:3000".into()))?;
    std::fs::create_dir_all("files")?;
    let storage: Storage = Arc::new(Folder("files".into()));
    // ANCHOR: app
    let server = tokio::spawn(server.run());
    if has_worker {
        let app = App::new(outbox.clone()).database_broker();
        let app = app.state(Mailer).state(storage).state(pool);
        app.run().await?; // until Ctrl-C or SIGTERM
    }
    server.await??;
    // ANCHOR_END: app
    Ok(())
}
