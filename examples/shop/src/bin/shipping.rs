use std::env::var;

use anyhow::Context;
use outbox_runtime::broker::{self, BrokerOptions};
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};
use uuid::Uuid;

#[domain_event(version = 1, name = "shop.order-paid")]
struct OrderPaid {
    order_id: Uuid,
}

#[idempotent_handler(consumer = "shipping.pack", key = "{event.order_id}")]
async fn pack(event: &OrderPaid, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    sqlx::query("INSERT INTO parcels (order_id) VALUES ($1)")
        .bind(event.order_id)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    tracing_subscriber::fmt::init();
    let pool = PgPool::connect(&var("DATABASE_URL").context("set DATABASE_URL")?).await?;
    sqlx::migrate!("migrations/shipping").run(&pool).await?;
    let outbox = Outbox::builder("shipping", pool)
        .schema("messaging")
        .build()?;
    outbox.migrate().await?;

    let url = var("BROKER_URL").context("set BROKER_URL")?;
    let broker = broker::open(&url, BrokerOptions::new())?;
    Ok(App::new(outbox).broker(broker).run().await?)
}
