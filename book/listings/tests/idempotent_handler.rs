//! Listings of the chapter on `#[idempotent_handler]`.

use book_listings::postgres;
use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use sqlx::Postgres;

typed_id! { pub struct Sku(String); }

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: String,
    pub sku: Sku,
    pub quantity: i64,
}

#[domain_event(version = 1)]
pub struct StockReserved {
    pub order_id: String,
    pub quantity: i64,
}

#[domain_event(version = 1)]
pub struct StockRefused {
    pub order_id: String,
}

#[aggregate(table = "stock", events(StockReserved, StockRefused))]
pub struct Stock {
    #[aggregate(id)]
    sku: Sku,
    available: i64,
    root: AggregateRoot,
}

// ANCHOR: refusal
impl Stock {
    pub fn reserve(&mut self, order_id: &str, quantity: i64) {
        let order_id = order_id.to_owned();
        if quantity > self.available {
            self.raise(StockRefused { order_id });
        } else {
            self.available -= quantity;
            self.raise(StockReserved { order_id, quantity });
        }
    }
}
// ANCHOR_END: refusal

// ANCHOR: errors
#[derive(Debug, thiserror::Error)]
pub enum ReserveError {
    #[error(transparent)]
    Store(#[from] Error),
    #[error("{quantity} pieces are more than the limit of {limit}")]
    OverLimit { quantity: i64, limit: i64 },
}

impl Classify for ReserveError {
    fn failure_kind(&self) -> FailureKind {
        match self {
            // Transient if the database is down, for example.
            Self::Store(error) => error.failure_kind(),
            // A retry can't succeed.
            Self::OverLimit { .. } => FailureKind::Permanent,
        }
    }
}
// ANCHOR_END: errors

/// The application's state: any type that is `Clone + Send + Sync`.
#[derive(Clone)]
pub struct Limits {
    per_order: i64,
}

// ANCHOR: handler
#[idempotent_handler(
    consumer = "inventory.reserve-stock",
    key = "{event.order_id}:{event.sku}:reserve:v1"
)]
async fn reserve_stock(
    event: Envelope<OrderPaid>,
    uow: &mut UnitOfWork<'_, Postgres>,
    State(limits): State<Limits>,
) -> Result<(), ReserveError> {
    if event.quantity > limits.per_order {
        return Err(ReserveError::OverLimit {
            quantity: event.quantity,
            limit: limits.per_order,
        });
    }
    let reserve = |stock: &mut Stock| stock.reserve(&event.order_id, event.quantity);
    uow.update(&event.sku, reserve).await?;
    Ok(()) // the inbox row, the stock and its event commit together
}
// ANCHOR_END: handler

/// An order has one for each product.
#[aggregate(table = "reservations")]
pub struct Reservation {
    id: String,
    order_id: String,
    quantity: i64,
    root: AggregateRoot,
}

// ANCHOR: generic
#[idempotent_handler(consumer = "inventory.book-reservation", key = "{message_id}")]
async fn book_reservation<DB: Stores<Reservation>>(
    event: Envelope<StockReserved>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), Error> {
    let mut reservation = Reservation {
        id: event.metadata.message_id.to_string(),
        order_id: event.order_id.clone(),
        quantity: event.quantity,
        root: AggregateRoot::new(),
    };
    uow.add(&mut reservation).await
}
// ANCHOR_END: generic

#[domain_event(version = 1, name = "delivery.arrived")]
pub struct DeliveryArrivedV1 {
    sku: Sku,
}

#[domain_event(version = 2, name = "delivery.arrived")]
pub struct DeliveryArrived {
    sku: Sku,
    quantity: i64,
}

// ANCHOR: versions
/// Version 1 has no quantity, because a delivery was always ten pieces.
#[idempotent_handler(consumer = "inventory.fill-shelf", key = "{message_id}", versions = 1..=1)]
async fn fill_shelf_v1(
    event: Envelope<DeliveryArrivedV1>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), Error> {
    fill(uow, &event.sku, 10).await
}

#[idempotent_handler(consumer = "inventory.fill-shelf", key = "{message_id}", versions = 2..=2)]
async fn fill_shelf(
    event: Envelope<DeliveryArrived>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), Error> {
    fill(uow, &event.sku, event.quantity).await
}
// ANCHOR_END: versions

async fn fill(uow: &mut UnitOfWork<'_, Postgres>, sku: &Sku, pieces: i64) -> Result<(), Error> {
    let mut stock = uow.get::<Stock>(sku).await?;
    stock.available += pieces;
    uow.save(&mut stock).await
}

impl Stock {
    fn add(&mut self, quantity: i64) {
        self.available += quantity;
    }
}

#[domain_event(version = 1)]
pub struct GoodsReceived {
    delivery_id: i64,
    sku: Sku,
    quantity: i64,
}

// ANCHOR: first
#[idempotent_handler(
    consumer = "inventory.receive",
    key = "{event.delivery_id}:{event.sku}"
)]
async fn receive(event: &GoodsReceived, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut stock = uow.get::<Stock>(&event.sku).await?;
    stock.add(event.quantity);
    uow.save(&mut stock).await
}
// ANCHOR_END: first

#[domain_event(version = 1)]
pub struct ItemReturned {
    sku: Sku,
}

// ANCHOR: timeout
#[idempotent_handler(consumer = "inventory.restock", key = "{message_id}", timeout = "30s")]
async fn restock(event: &ItemReturned, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let add_one = |stock: &mut Stock| stock.add(1);
    uow.update(&event.sku, add_one).await
}
// ANCHOR_END: timeout

const TABLES: &str = "
    CREATE TABLE stock (sku TEXT PRIMARY KEY, available BIGINT NOT NULL, version BIGINT NOT NULL);
    CREATE TABLE reservations (id TEXT PRIMARY KEY, order_id TEXT NOT NULL, quantity BIGINT NOT NULL, version BIGINT NOT NULL);
";

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_handler_has_its_effect_once() -> Result<(), Box<dyn std::error::Error>> {
    let pool = postgres("idempotent_handler", TABLES).await;
    let outbox = Outbox::new("inventory", pool.clone());
    outbox.migrate().await?;
    let lamp = || Sku::from("lamp".to_owned());
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut stock = Stock {
        sku: lamp(),
        available: 0,
        root: AggregateRoot::new(),
    };
    uow.add(&mut stock).await?;
    uow.raise(DeliveryArrivedV1 { sku: lamp() })?;
    uow.raise(DeliveryArrived {
        sku: lamp(),
        quantity: 5,
    })?;
    uow.commit().await?;

    // ANCHOR: app_state
    let app = App::new(outbox.clone())
        .database_broker()
        .state(Limits { per_order: 10 });
    // ANCHOR_END: app_state
    let running = app.start().await?;
    let counts = || running.counts().consumers;
    eventually!(counts().handled == 2);
    sqlx::query("INSERT INTO stock VALUES ('desk', 2, 1)")
        .execute(&pool)
        .await?;
    // A repeated event, a second product of that order, and an order for which there are too few.
    let mut uow = outbox.begin(MessageContext::new()).await?;
    for (order, sku, quantity) in [
        (1, "lamp", 3),
        (1, "lamp", 3),
        (1, "desk", 2),
        (2, "desk", 9),
    ] {
        uow.raise(OrderPaid {
            order_id: format!("order-{order}"),
            sku: Sku::from(sku.to_owned()),
            quantity,
        })?;
    }
    uow.commit().await?;
    eventually!(counts().handled == 7 && counts().duplicates >= 1);
    let refused =
        "SELECT payload ->> 'order_id' FROM outbox_message WHERE event_type = 'StockRefused'";
    let refused: Vec<String> = sqlx::query_scalar(refused).fetch_all(&pool).await?;
    assert_eq!(refused, ["order-2"]);
    running.shutdown().await?;

    let available: i64 = sqlx::query_scalar("SELECT max(available) FROM stock")
        .fetch_one(&pool)
        .await?;
    assert_eq!(available, 12);
    let booked: Vec<(String, i64)> =
        sqlx::query_as("SELECT order_id, quantity FROM reservations ORDER BY 2")
            .fetch_all(&pool)
            .await?;
    assert_eq!(booked, [2, 3].map(|pieces| ("order-1".to_owned(), pieces)));
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn deliveries_and_returns_count_once() -> Result<(), Box<dyn std::error::Error>> {
    let pool = postgres("idempotent_handler", TABLES).await;
    sqlx::raw_sql("INSERT INTO stock VALUES ('desk', 0, 1), ('lamp', 0, 1)")
        .execute(&pool)
        .await?;
    let app = App::new(Outbox::new("inventory", pool.clone())).state(Limits { per_order: 10 });
    let app = TestApp::start(app).await?;
    let sku = |name: &str| Sku::from(name.to_owned());
    for (delivery_id, name) in [(1, "lamp"), (1, "lamp"), (1, "desk"), (2, "lamp")] {
        let received = GoodsReceived {
            delivery_id,
            sku: sku(name),
            quantity: 10,
        };
        app.deliver(&envelope(received)).await?;
    }
    let [first, second] = [(); 2].map(|()| envelope(ItemReturned { sku: sku("desk") }));
    for returned in [&first, &first, &second] {
        app.deliver(returned).await?;
    }
    app.handle_all().await?;
    let available = sqlx::query_scalar::<_, i64>("SELECT available FROM stock ORDER BY sku");
    assert_eq!(available.fetch_all(&pool).await?, [12, 20]);
    Ok(())
}

#[test]
fn failures_are_distinguished() {
    let over = ReserveError::OverLimit {
        quantity: 11,
        limit: 10,
    };
    assert_eq!(over.failure_kind(), FailureKind::Permanent);
    let outage = ReserveError::Store(sqlx::Error::PoolTimedOut.into());
    assert_eq!(outage.failure_kind(), FailureKind::Transient);
}
