//! Places an order. A handler receives its event and confirms the order.

use outbox_runtime::prelude::*;
use sqlx::{Sqlite, SqlitePool};

const TABLE: &str = "PRAGMA journal_mode = WAL; CREATE TABLE IF NOT EXISTS orders
    (id TEXT PRIMARY KEY, confirmed BOOLEAN NOT NULL, version INTEGER NOT NULL)";

// ANCHOR: attributes
#[domain_event(version = 1)]
struct OrderPlaced {
    order_id: String,
}

#[aggregate(table = "orders", events(OrderPlaced))]
struct Order {
    id: String,
    confirmed: bool,
    root: AggregateRoot, // the version and the raised events
}

async fn place(outbox: &Outbox<Sqlite>, id: &str) -> Result<()> {
    outbox
        .transact(MessageContext::new(), async |uow| {
            let mut order = Order::new(id);
            let order_id = order.id.clone();
            order.raise(OrderPlaced { order_id });
            uow.add(&mut order).await
        })
        .await // stores the order and its event in one transaction
}

#[idempotent_handler(consumer = "confirm-order", key = "{event.order_id}")]
async fn confirm(event: Envelope<OrderPlaced>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    uow.update(&event.order_id, Order::confirm).await // commits once for each key
}
// ANCHOR_END: attributes

impl Order {
    fn new(id: &str) -> Self {
        Self {
            id: id.to_owned(),
            confirmed: false,
            root: AggregateRoot::new(),
        }
    }

    fn confirm(&mut self) {
        self.confirmed = true;
        println!("{} is confirmed", self.id);
    }
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    tracing_subscriber::fmt()
        .with_writer(std::io::stderr)
        .init();

    let pool = SqlitePool::connect("sqlite:hello.db?mode=rwc").await?;
    sqlx::raw_sql(TABLE).execute(&pool).await?;
    let outbox = Outbox::new("shop", pool);
    outbox.migrate().await?; // creates the outbox and inbox tables

    let id = std::env::args().nth(1).unwrap_or("order-1".to_owned());
    match place(&outbox, &id).await {
        Err(Error::AlreadyExists { .. }) => {} // an earlier run has placed it
        result => result?,
    }

    // Reads the event from the outbox and runs the handler, until Ctrl-C.
    App::new(outbox).database_broker().run().await?;
    Ok(())
}
