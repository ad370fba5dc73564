use std::env::var;

use anyhow::Context;
use outbox_runtime::prelude::*;
use shop::order::Order;
use sqlx::PgPool;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    tracing_subscriber::fmt::init();
    let pool = PgPool::connect(&var("DATABASE_URL").context("set DATABASE_URL")?).await?;
    sqlx::migrate!().run(&pool).await?;
    let outbox = shop::db::outbox(pool)?;
    outbox.migrate().await?;

    let mut order = Order::place("ada@example.com", 900);
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut order).await?;
    uow.commit().await?;
    println!("placed {}", order.id);
    Ok(())
}
