//! Listings of the chapter on `#[aggregate]`.

use book_listings::{SqliteFile, postgres};
use outbox_runtime::prelude::*;
use outbox_runtime::{Generates, entity};
use sqlx::{PgPool, Postgres};

type TestResult = Result<(), Box<dyn std::error::Error>>;

typed_id! {
    /// The id of an order.
    pub struct OrderId(i64);
}

#[domain_event(version = 1)]
pub struct OrderPlaced {
    pub order_id: OrderId,
}

#[domain_event(version = 1)]
pub struct ItemRemoved {
    pub order_id: OrderId,
    pub sku: String,
}

// ANCHOR: order
#[aggregate(table = "orders", events(OrderPlaced, ItemRemoved))]
pub struct Order {
    #[aggregate(sequence = "order_ids")]
    id: OrderId,
    status: OrderStatus,
    #[aggregate(embed)]
    ship_to: Address,
    #[aggregate(children = "order_items")]
    items: Vec<OrderItem>,
    root: AggregateRoot, // the version and the raised events
}

#[entity] // use outbox_runtime::entity;
pub struct OrderItem {
    #[entity(id)]
    sku: String,
    quantity: i32,
}

#[value_object]
pub struct Address {
    street: String,
    city: String,
}
// ANCHOR_END: order

#[derive(Debug, Clone, Copy, PartialEq, sqlx::Type)]
#[sqlx(type_name = "text", rename_all = "lowercase")]
pub enum OrderStatus {
    Placed,
    Shipped,
}

#[derive(Debug, thiserror::Error)]
pub enum OrderError {
    #[error("the order is shipped")]
    Shipped,
}

// ANCHOR: behaviour
impl Order {
    pub fn place(id: OrderId, ship_to: Address, items: Vec<OrderItem>) -> Self {
        let mut order = Self {
            id: id.clone(),
            status: OrderStatus::Placed,
            ship_to,
            items,
            root: AggregateRoot::new(),
        };
        order.raise(OrderPlaced { order_id: id });
        order
    }

    pub fn remove_item(&mut self, sku: &str) -> Result<(), OrderError> {
        if self.status == OrderStatus::Shipped {
            return Err(OrderError::Shipped);
        }
        self.items.retain(|item| item.sku != sku);
        self.raise(ItemRemoved {
            order_id: self.id.clone(),
            sku: sku.to_owned(),
        });
        Ok(())
    }
}
// ANCHOR_END: behaviour

const ORDERS: &str = include_str!("../../sql/orders.sql");
const ITEMS_AND_EVENTS: &str =
    "SELECT (SELECT count(*) FROM order_items), count(*) FROM outbox_message";

fn an_address() -> Address {
    Address {
        street: "12 Mill Lane".to_owned(),
        city: "York".to_owned(),
    }
}

async fn place_change_and_remove<DB>(outbox: Outbox<DB>) -> TestResult
where
    DB: Stores<Order> + Generates<Order>,
{
    outbox.migrate().await?;
    let address = an_address();
    let item = |sku: &str| OrderItem {
        sku: sku.to_owned(),
        quantity: 2,
    };
    let items = vec![item("rug"), item("lamp"), item("bulb")];

    let mut uow = outbox.begin(MessageContext::new()).await?;
    let id = uow.next_id::<Order>().await?;
    let mut order = Order::place(id.clone(), address, items);
    uow.add(&mut order).await?;
    uow.commit().await?; // the order, its items and OrderPlaced

    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(&id, |order: &mut Order| order.remove_item("lamp"))
        .await??;
    uow.commit().await?; // deletes one item, and stores ItemRemoved

    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut order = uow.get::<Order>(&id).await?;
    uow.remove(&mut order).await?;
    uow.commit().await?;
    let skus: Vec<&str> = order.items.iter().map(|item| item.sku.as_str()).collect();
    assert_eq!(skus, ["bulb", "rug"]);
    assert_eq!(order.ship_to.city, "York");

    let mut uow = outbox.begin(MessageContext::new()).await?;
    assert!(uow.find::<Order>(&id).await?.is_none());
    Ok(())
}

async fn count(pool: &PgPool, what: &'static str) -> i64 {
    sqlx::query_scalar(what)
        .fetch_one(pool)
        .await
        .expect("a count")
}

#[tokio::test]
async fn an_order_with_items_is_stored_on_sqlite() -> TestResult {
    let file = SqliteFile::with_tables(ORDERS).await;
    let pool = &file.pool;
    place_change_and_remove(Outbox::new("ordering", pool.clone())).await?;
    let counts: (i64, i64) = sqlx::query_as(ITEMS_AND_EVENTS).fetch_one(pool).await?;
    assert_eq!(counts, (0, 2));
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_order_with_items_is_stored_on_postgres() -> TestResult {
    let pool = postgres("children", ORDERS).await;
    let sequence = sqlx::query("CREATE SEQUENCE order_ids");
    sequence.execute(&pool).await?;
    place_change_and_remove(Outbox::new("ordering", pool.clone())).await?;
    let counts: (i64, i64) = sqlx::query_as(ITEMS_AND_EVENTS).fetch_one(&pool).await?;
    assert_eq!(counts, (0, 2));
    Ok(())
}

// ANCHOR: nested
#[value_object]
pub struct Delivery {
    #[value_object(column = "kind")]
    method: String,
    #[value_object(embed, prefix = "to_")]
    address: Option<Address>,
}
// ANCHOR_END: nested

// ANCHOR: invoice
#[value_object(id)]
#[derive(Debug, Clone)]
pub struct InvoiceId {
    tenant: String,
    number: i64,
}

#[aggregate(table = "invoices", archive = "deleted_at")]
pub struct Invoice {
    #[aggregate(id, embed)]
    id: InvoiceId,
    #[aggregate(children = "invoice_lines", parent = ["tenant", "invoice_number"])]
    lines: Vec<InvoiceLine>,
    #[aggregate(read_only)]
    created_at: Option<time::OffsetDateTime>,
    root: AggregateRoot,
}
// ANCHOR_END: invoice

#[value_object]
pub struct InvoiceLine {
    cents: i64,
}

#[aggregate(table = "buyers", unique(login))]
pub struct Buyer {
    #[aggregate(generated)]
    id: i64,
    login: String,
    root: AggregateRoot,
}

async fn find_or_create(outbox: &Outbox<Postgres>, login: &str) -> Result<i64> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    if let Some(buyer) = uow.find_by(Buyer::by_login(login)).await? {
        return Ok(buyer.id);
    }
    let mut buyer = Buyer {
        id: uow.next_id::<Buyer>().await?,
        login: login.to_owned(),
        root: AggregateRoot::new(),
    };
    uow.add(&mut buyer).await?;
    uow.commit().await?;
    Ok(buyer.id)
}

#[aggregate(table = "parcels")]
pub struct Parcel {
    id: i64,
    #[aggregate(embed)]
    delivery: Delivery,
    root: AggregateRoot,
}

const OTHER_TABLES: &str = "
    CREATE TABLE parcels (
        id BIGINT PRIMARY KEY, delivery_kind TEXT NOT NULL, delivery_to_street TEXT, delivery_to_city TEXT,
        version BIGINT NOT NULL);
    CREATE TABLE invoices (
        tenant TEXT NOT NULL, number BIGINT NOT NULL, created_at TIMESTAMPTZ NOT NULL DEFAULT CURRENT_TIMESTAMP,
        deleted_at TIMESTAMPTZ, version BIGINT NOT NULL, PRIMARY KEY (tenant, number));
    CREATE TABLE invoice_lines (
        tenant TEXT NOT NULL, invoice_number BIGINT NOT NULL, cents BIGINT NOT NULL,
        FOREIGN KEY (tenant, invoice_number) REFERENCES invoices);
    CREATE TABLE buyers (
        id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, login TEXT NOT NULL UNIQUE, version BIGINT NOT NULL);
";

async fn shop() -> Result<Outbox<Postgres>> {
    let pool = postgres("aggregate", OTHER_TABLES).await;
    let outbox = Outbox::new("shop", pool);
    outbox.migrate().await?;
    Ok(outbox)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_nested_value_object_is_optional() -> Result<()> {
    let outbox = shop().await?;
    for (id, address) in [(1_i64, None), (2, Some(an_address()))] {
        let has_address = address.is_some();
        let method = "courier".to_owned();
        let mut parcel = Parcel {
            id,
            delivery: Delivery { method, address },
            root: AggregateRoot::new(),
        };
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.add(&mut parcel).await?;
        uow.commit().await?;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let parcel = uow.get::<Parcel>(&id).await?;
        assert_eq!(parcel.delivery.address.is_some(), has_address);
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_invoice_of_a_tenant_is_archived() -> Result<()> {
    let outbox = shop().await?;
    let id = InvoiceId {
        tenant: "blue".to_owned(),
        number: 7,
    };
    assert_eq!(id.to_string(), "blue/7");
    let mut invoice = Invoice {
        id: id.clone(),
        lines: vec![InvoiceLine { cents: 500 }],
        created_at: None,
        root: AggregateRoot::new(),
    };
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut invoice).await?;
    uow.commit().await?;

    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut invoice = uow.get::<Invoice>(&id).await?;
    assert!(invoice.created_at.is_some());
    uow.remove(&mut invoice).await?;
    uow.commit().await?;

    let mut uow = outbox.begin(MessageContext::new()).await?;
    assert!(uow.find::<Invoice>(&id).await?.is_none());
    let lines = "SELECT count(*) FROM invoice_lines";
    assert_eq!(count(outbox.pool(), lines).await, 1);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn two_requests_create_one_buyer() -> Result<()> {
    let outbox = shop().await?;
    let request = || outbox.retry(|| find_or_create(&outbox, "ada"));
    let (first, second) = tokio::try_join!(request(), request())?;
    assert_eq!(first, second);
    assert_eq!(count(outbox.pool(), "SELECT count(*) FROM buyers").await, 1);
    Ok(())
}
