mod handlers;
mod order;
mod payouts;
#[cfg(test)]
mod tests;

use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};
use uuid::Uuid;

use crate::handlers::Mailer;
use crate::order::{NotOpen, Order};
use crate::payouts::Bank;

// `retry` needs a type that implements `std::error::Error`, so not `anyhow::Error`.
#[derive(Debug, thiserror::Error)]
enum PayError {
    #[error(transparent)]
    Store(#[from] Error),
    #[error(transparent)]
    NotOpen(#[from] NotOpen),
}

async fn place(outbox: &Outbox<Postgres>, email: &str, cents: i64) -> Result<Uuid> {
    let mut order = Order::new(email, cents);
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut order).await?;
    uow.commit().await?;
    Ok(order.id)
}

async fn pay(outbox: &Outbox<Postgres>, id: Uuid) -> Result<(), PayError> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    // Loads, changes and saves. If the closure returns `()`, write one `?`.
    uow.update(&id, |order: &mut Order| order.pay()).await??;
    uow.commit().await?;
    Ok(())
}

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    tracing_subscriber::fmt::init();
    let pool = PgPool::connect(&std::env::var("DATABASE_URL")?).await?;
    let builder = Outbox::builder("shop", pool).schema("messaging"); // for the runtime's tables
    let outbox = builder.build()?; // cheap to clone
    outbox.migrate().await?;
    sqlx::migrate!().run(outbox.pool()).await?;

    // In a real service, your endpoints make these three calls.
    let id = place(&outbox, "ada@example.com", 900).await?;
    outbox.retry(|| pay(&outbox, id)).await?;
    payouts::request(&outbox, 500).await?;

    let app = App::new(outbox).database_broker();
    let app = app.state(Mailer::default()).state(Bank::default());
    Ok(app.run().await?) // until Ctrl-C or SIGTERM
}
