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

async fn place(outbox: &Outbox<Postgres>, email: &str, cents: i64) -> Result<Uuid> {
    // Commits after `Ok`. If the error type is ambiguous, write `async |uow| -> Result<_> {`.
    outbox
        .transact(MessageContext::new(), async |uow| {
            let mut order = Order::new(email, cents);
            uow.add(&mut order).await?;
            Ok(order.id)
        })
        .await
}

async fn pay(outbox: &Outbox<Postgres>, id: Uuid) -> Result<(), CommandError<NotOpen>> {
    // Loads, changes, saves and commits. The closure returns a `Result` or `()`.
    let change = |order: &mut Order| order.pay();
    outbox.execute(MessageContext::new(), &id, change).await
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
    pay(&outbox, id).await?;
    payouts::request(&outbox, 500).await?;

    let app = App::new(outbox).database_broker();
    let app = app.state(Mailer::default()).state(Bank::default());
    Ok(app.run().await?) // until Ctrl-C or SIGTERM
}
