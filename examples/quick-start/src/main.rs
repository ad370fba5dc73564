//! The quick start of the book: an order is placed, billing issues an invoice, and ordering marks the order as invoiced.

// ANCHOR: imports
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use sqlx::Sqlite;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePool};
// ANCHOR_END: imports

// ANCHOR: events
typed_id! {
    /// The id of an order.
    struct OrderId(String);
}

/// An order was placed.
#[domain_event(version = 1, name = "ordering.order-placed")]
struct OrderPlaced {
    order_id: OrderId,
    total_cents: i64,
}

/// An invoice was issued.
#[domain_event(version = 1, name = "billing.invoice-issued")]
struct InvoiceIssued {
    order_id: OrderId,
}
// ANCHOR_END: events

// ANCHOR: order
#[aggregate(table = "orders", events(OrderPlaced))]
struct Order {
    id: OrderId,
    total_cents: i64,
    invoiced: bool,
    root: AggregateRoot, // the version and the raised events
}

impl Order {
    fn place(id: OrderId, total_cents: i64) -> Self {
        let mut order = Self {
            id: id.clone(),
            total_cents,
            invoiced: false,
            root: AggregateRoot::new(),
        };
        order.raise(OrderPlaced {
            order_id: id,
            total_cents,
        });
        order
    }

    fn mark_invoiced(&mut self) {
        self.invoiced = true;
    }
}
// ANCHOR_END: order

// ANCHOR: invoice
#[aggregate(table = "invoices", events(InvoiceIssued))]
struct Invoice {
    #[aggregate(id)]
    order_id: OrderId,
    amount_cents: i64,
    root: AggregateRoot,
}

impl Invoice {
    fn issue(order_id: OrderId, amount_cents: i64) -> Self {
        let mut invoice = Self {
            order_id: order_id.clone(),
            amount_cents,
            root: AggregateRoot::new(),
        };
        invoice.raise(InvoiceIssued { order_id });
        invoice
    }
}
// ANCHOR_END: invoice

// ANCHOR: place
async fn place_order(outbox: &Outbox<Sqlite>, id: &OrderId, total_cents: i64) -> Result<()> {
    let context = MessageContext::new().correlation_id(id.to_string());
    let mut uow = outbox.begin(context).await?;
    if uow.find::<Order>(id).await?.is_some() {
        println!("{id} was placed by an earlier run");
        return Ok(());
    }
    let mut order = Order::place(id.clone(), total_cents);
    uow.add(&mut order).await?;
    uow.commit().await?; // stores the order and its event in one transaction
    println!("{id} is placed");
    Ok(())
}
// ANCHOR_END: place

// ANCHOR: handlers
#[idempotent_handler(consumer = "billing.issue-invoice", key = "{event.order_id}:v1")]
async fn issue_invoice(
    event: Envelope<OrderPlaced>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<()> {
    let mut invoice = Invoice::issue(event.order_id.clone(), event.total_cents);
    uow.add(&mut invoice).await
}

#[idempotent_handler(consumer = "ordering.note-invoice", key = "{event.order_id}:v1")]
async fn note_invoice(
    event: Envelope<InvoiceIssued>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<()> {
    uow.update(&event.order_id, |order: &mut Order| order.mark_invoiced())
        .await?;
    println!("{} is invoiced", event.order_id);
    Ok(())
}
// ANCHOR_END: handlers

// ANCHOR: main
const TABLES: &str = "
    CREATE TABLE IF NOT EXISTS orders (
        id          TEXT    PRIMARY KEY,
        total_cents INTEGER NOT NULL,
        invoiced    BOOLEAN NOT NULL,
        version     INTEGER NOT NULL
    );
    CREATE TABLE IF NOT EXISTS invoices (
        order_id     TEXT    PRIMARY KEY,
        amount_cents INTEGER NOT NULL,
        version      INTEGER NOT NULL
    );
";

#[tokio::main]
async fn main() -> Result<(), Box<dyn std::error::Error>> {
    // Without a log subscriber, a handler's error prints nothing.
    tracing_subscriber::fmt()
        .with_writer(std::io::stderr)
        .init();

    let options = SqliteConnectOptions::new()
        .filename("quick-start.db")
        .create_if_missing(true)
        .journal_mode(SqliteJournalMode::Wal);
    let pool = SqlitePool::connect_with(options).await?;
    sqlx::raw_sql(TABLES).execute(&pool).await?;

    let outbox = Outbox::new("shop", pool);
    outbox.migrate().await?;

    let id = std::env::args().nth(1).unwrap_or("order-1".to_owned());
    let id = OrderId::from(id);
    place_order(&outbox, &id, 12_000).await?;

    // Runs until Ctrl-C or SIGTERM.
    let broker = DatabaseBroker::new(&outbox);
    App::new(outbox).broker(broker).run().await?;
    Ok(())
}
// ANCHOR_END: main
