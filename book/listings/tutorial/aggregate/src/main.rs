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

    let id = outbox
        .transact(MessageContext::new(), async |uow| -> Result<_> {
            let mut order = Order::place("ada@example.com", 900);
            uow.add(&mut order).await?;
            Ok(order.id)
        })
        .await?;
    println!("placed {id}");
    Ok(())
}
