//! Listings of the chapter on `#[aggregate]`.

use book_listings::{SqliteFile, postgres};
use outbox_runtime::Generates;
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};

type TestResult = Result<(), Box<dyn std::error::Error>>;

// ANCHOR: id
typed_id! {
    #[derive(Copy)]
    pub struct OrderId(i64);
}
// ANCHOR_END: id

#[domain_event(version = 1, name = "ordering.order-placed")]
pub struct OrderPlaced {
    pub order_id: OrderId,
}

#[domain_event(version = 1, name = "ordering.item-removed")]
pub struct ItemRemoved {
    pub order_id: OrderId,
    pub sku: String,
}

#[domain_event(version = 1, name = "ordering.quantity-changed")]
pub struct QuantityChanged {
    pub sku: String,
    pub quantity: i32,
}

// ANCHOR: order
#[aggregate(table = "orders", events(OrderPlaced, ItemRemoved, QuantityChanged))]
pub struct Order {
    #[aggregate(sequence = "order_ids")]
    id: OrderId,
    status: OrderStatus,
    #[aggregate(embed)]
    ship_to: Address,
    #[aggregate(children = "order_items", unordered)]
    items: Vec<OrderItem>,
    root: AggregateRoot, // the version and the raised events
}

#[entity]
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

#[value_object(rename_all = "snake_case")]
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum OrderStatus {
    Placed,
    Shipped,
}
// ANCHOR_END: order

#[derive(Debug, thiserror::Error)]
pub enum OrderError {
    #[error("the order is shipped")]
    Shipped,
    #[error("the order has no such item")]
    UnknownItem,
}

// ANCHOR: behaviour
impl Order {
    pub fn place(id: OrderId, ship_to: Address, items: Vec<OrderItem>) -> Self {
        let mut order = Self {
            id,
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
            order_id: self.id,
            sku: sku.to_owned(),
        });
        Ok(())
    }
}
// ANCHOR_END: behaviour

// ANCHOR: entity_event
impl OrderItem {
    fn set_quantity(&mut self, quantity: i32) -> QuantityChanged {
        self.quantity = quantity;
        QuantityChanged {
            sku: self.sku.clone(),
            quantity,
        }
    }
}

impl Order {
    pub fn set_quantity(&mut self, sku: &str, quantity: i32) -> Result<(), OrderError> {
        let item = self.items.iter_mut().find(|item| item.sku == sku);
        let event = item.ok_or(OrderError::UnknownItem)?.set_quantity(quantity);
        self.raise(event);
        Ok(())
    }
}
// ANCHOR_END: entity_event

#[test]
fn the_order_raises_the_event_of_its_item() -> TestResult {
    let item = OrderItem {
        sku: "lamp".to_owned(),
        quantity: 1,
    };
    let mut order = Order::place(OrderId::from(1), an_address(), vec![item]);
    order.set_quantity("lamp", 3)?;
    let events = order.root().pending_of::<QuantityChanged>();
    assert_eq!(Vec::from_iter(events.map(|event| event.quantity)), [3]);
    Ok(())
}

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

    // ANCHOR: add
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let id = uow.next_id::<Order>().await?;
    let mut order = Order::place(id, address, items);
    uow.add(&mut order).await?;
    uow.commit().await?; // the order, its items and OrderPlaced
    // ANCHOR_END: add

    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(&id, |order: &mut Order| order.remove_item("lamp"))
        .await??;
    uow.commit().await?; // deletes one item, and stores ItemRemoved

    // ANCHOR: remove
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut order = uow.get::<Order>(&id).await?;
    uow.remove(&mut order).await?;
    uow.commit().await?;
    // ANCHOR_END: remove
    let skus: Vec<&str> = order.items.iter().map(|item| item.sku.as_str()).collect();
    assert_eq!(skus, ["bulb", "rug"]);
    assert_eq!(order.ship_to.city, "York");

    let mut uow = outbox.begin(MessageContext::new()).await?;
    assert!(uow.find::<Order>(&id).await?.is_none());
    // ANCHOR: update_if_exists
    uow.update_if_exists(&id, |order: &mut Order| order.remove_item("rug"))
        .await??; // does nothing if the order was removed
    // ANCHOR_END: update_if_exists
    uow.commit().await?;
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

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_item_is_removed_from_all_placed_orders() -> TestResult {
    let pool = postgres("query", ORDERS).await;
    let outbox = Outbox::new("ordering", pool.clone());
    outbox.migrate().await?;
    let rows = "INSERT INTO orders SELECT generate_series(1, 52), 'placed', 'Mill Lane', 'York', 1;
                UPDATE orders SET status = 'shipped' WHERE id = 52;
                INSERT INTO order_items SELECT id, unnest(ARRAY['lamp', 'rug']), 1 FROM orders";
    sqlx::raw_sql(rows).execute(&pool).await?;

    // The second run finds nothing.
    for sku in ["lamp", "lamp"] {
        // ANCHOR: query
        let sql = "SELECT id FROM orders
                   WHERE status = 'placed'
                   AND id IN (SELECT order_id FROM order_items WHERE sku = $1)
                   ORDER BY id LIMIT 50
                   FOR UPDATE";
        loop {
            let mut uow = outbox.begin(MessageContext::new()).await?;
            let orders: Vec<Order> = uow.find_all(sqlx::query(sql).bind(sku)).await?;
            if orders.is_empty() {
                break;
            }
            for mut order in orders {
                order.remove_item(sku)?;
                uow.save(&mut order).await?;
            }
            uow.commit().await?;
        }
        // ANCHOR_END: query
        let counts: (i64, i64) = sqlx::query_as(ITEMS_AND_EVENTS).fetch_one(&pool).await?;
        assert_eq!(counts, (53, 51));
    }
    Ok(())
}

#[domain_event(version = 1, name = "catalog.price-changed")]
pub struct PriceChanged {
    pub product_id: i64,
}

// ANCHOR: require_event
#[aggregate(table = "products", events(PriceChanged), require_event)]
pub struct Product {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}
// ANCHOR_END: require_event

#[tokio::test]
async fn a_change_without_an_event_is_refused() -> TestResult {
    let tables = "
        CREATE TABLE products (id bigint PRIMARY KEY, cents bigint NOT NULL, version bigint NOT NULL);
        INSERT INTO products VALUES (1, 100, 1)";
    let file = SqliteFile::with_tables(tables).await;
    let outbox = Outbox::new("catalog", file.pool.clone());
    outbox.migrate().await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut product = uow.get::<Product>(&1).await?;
    product.cents = 200;
    let saved = uow.save(&mut product).await;
    assert!(matches!(saved, Err(Error::MissingEvent { .. })));
    assert!(uow.commit().await.is_err());

    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut product = uow.get::<Product>(&1).await?;
    product.cents += 1;
    product.raise(PriceChanged { product_id: 1 });
    uow.save(&mut product).await?;
    uow.commit().await?;
    let cents = sqlx::query_scalar::<_, i64>("SELECT cents FROM products");
    assert_eq!(cents.fetch_one(&file.pool).await?, 101);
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
    #[aggregate(children = "invoice_lines", parent = ["tenant", "invoice_number"], unordered)]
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

// ANCHOR: unique
#[aggregate(table = "buyers", unique(login))]
pub struct Buyer {
    #[aggregate(generated)]
    id: i64,
    login: String,
    root: AggregateRoot,
}

async fn find_buyer(uow: &mut UnitOfWork<'_, Postgres>, login: &str) -> Result<Option<Buyer>> {
    uow.find_by(Buyer::by_login(login)).await
}
// ANCHOR_END: unique

// ANCHOR: find_or_create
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
// ANCHOR_END: find_or_create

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
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let ada = find_buyer(&mut uow, "ada").await?;
    assert_eq!(ada.map(|buyer| buyer.id), Some(first));
    assert!(find_buyer(&mut uow, "bob").await?.is_none());
    Ok(())
}
