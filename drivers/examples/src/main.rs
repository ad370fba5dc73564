//! A service with SeaORM: it places an order, and a handler issues the invoice.

use driver_examples::entities::{invoice, order};

// ANCHOR: service
use outbox_runtime::prelude::*;
use outbox_sea_orm::Result;
use sea_orm::{ActiveModelTrait, Database, Set, TransactionTrait, sqlx::Postgres};

#[domain_event(version = 1)]
struct OrderPlaced {
    id: i64,
}

#[idempotent_handler(consumer = "issue-invoice", key = "{event.id}")]
async fn issue(event: Envelope<OrderPlaced>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let db = outbox_sea_orm::connection(uow).await?; // the inbox's transaction
    let order_id = Set(event.id);
    invoice::ActiveModel { order_id }.insert(&db).await?;
    Ok(())
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    // Call `tracing_subscriber::fmt::init()` here to see the app's log.
    let mut options = sea_orm::ConnectOptions::new(std::env::var("DATABASE_URL")?);
    options.sqlx_logging(false); // SeaORM would log each statement of the relay
    let db = Database::connect(options).await?;
    let outbox = Outbox::new("shop", db.get_postgres_connection_pool().clone());
    outbox.migrate().await?;

    let transaction = db.begin().await?;
    let order::Model { id, version, .. } = order::new(7).insert(&transaction).await?;
    let events = outbox.statement(MessageContext::new());
    let events = events.raise_for("Order", id, version, OrderPlaced { id });
    outbox_sea_orm::commit(&outbox, transaction, events.build()?).await?;

    let app = App::new(outbox.clone()).database_broker();
    Ok(app.run().await?)
}
// ANCHOR_END: service
