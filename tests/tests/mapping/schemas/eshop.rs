//! Names in mixed case in a schema, hi-lo sequences, and an order that refers to a child of its buyer.

use outbox_runtime::prelude::*;
use outbox_runtime::{Generates, entity};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use time::OffsetDateTime;

use crate::money::Cents;
use crate::steps::{
    assert_tables_fit, begin, count, get, is_postgres, remove, run_either, save,
    with_one_connection,
};

// Not on MySQL: all tests of a server would share the schema `ordering`.
on_each_database!(
    not_on_mysql:
    buyers_and_orders_are_stored_in_the_tables_of_eshop,
    ids_from_a_sequence_are_never_used_twice,
);

typed_id! {
    pub struct BuyerId(i32);
    pub struct PaymentMethodId(i32);
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Card {
    #[value_object(column = "CardTypeId")]
    kind: i32,
    #[value_object(column = "CardHolderName")]
    holder: String,
    #[value_object(column = "CardNumber")]
    number: String,
    #[value_object(column = "Expiration")]
    expiration: OffsetDateTime,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct PaymentMethod {
    #[entity(column = "Id", sequence = "ordering.paymentseq")]
    id: PaymentMethodId,
    #[entity(column = "Alias")]
    alias: String,
    #[entity(embed, prefix = "")]
    card: Card,
}

#[aggregate(table = "ordering.buyers", unique(identity))]
#[derive(Debug)]
pub struct Buyer {
    #[aggregate(column = "Id", sequence = "ordering.buyerseq")]
    id: BuyerId,
    #[aggregate(column = "IdentityGuid")]
    identity: String,
    #[aggregate(column = "Name")]
    name: Option<String>,
    #[aggregate(children = "ordering.paymentmethods", parent = "BuyerId", unordered)]
    methods: Vec<PaymentMethod>,
    #[aggregate(column = "Version")]
    root: AggregateRoot,
}

#[derive(Debug, Clone, Copy, PartialEq, sqlx::Type)]
#[sqlx(type_name = "varchar")]
pub enum Status {
    Submitted,
    Paid,
}

#[value_object]
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Address {
    #[value_object(column = "Street")]
    street: String,
    #[value_object(column = "City")]
    city: String,
    #[value_object(column = "State")]
    state: String,
    #[value_object(column = "Country")]
    country: String,
    #[value_object(column = "ZipCode")]
    zip_code: String,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct OrderItem {
    #[entity(column = "Id", sequence = "ordering.orderitemseq")]
    id: i32,
    #[entity(column = "ProductId")]
    product: i32,
    #[entity(column = "ProductName")]
    name: String,
    #[entity(column = "PictureUrl")]
    picture: Option<String>,
    #[entity(column = "UnitPrice")]
    price: Cents,
    #[entity(column = "Discount")]
    discount: Cents,
    #[entity(column = "Units")]
    units: i32,
}

#[domain_event(version = 1, name = "eshop.order-started")]
pub struct OrderStarted {
    order: i32,
}

#[aggregate(
    table = "ordering.orders",
    type_name = "EshopOrder",
    events(OrderStarted)
)]
#[derive(Debug)]
pub struct Order {
    #[aggregate(column = "Id", sequence = "ordering.orderseq")]
    id: i32,
    #[aggregate(column = "OrderDate")]
    date: OffsetDateTime,
    #[aggregate(column = "OrderStatus")]
    status: Status,
    #[aggregate(column = "Description")]
    description: Option<String>,
    #[aggregate(column = "BuyerId")]
    buyer: Option<BuyerId>,
    #[aggregate(column = "PaymentMethodId")]
    method: Option<PaymentMethodId>,
    #[aggregate(embed, prefix = "Address_")]
    address: Address,
    #[aggregate(children = "ordering.orderItems", parent = "OrderId", unordered)]
    items: Vec<OrderItem>,
    #[aggregate(column = "Version")]
    root: AggregateRoot,
}

trait EshopDb:
    TestDatabase
    + Stores<Buyer>
    + Stores<Order>
    + Generates<Buyer>
    + Generates<PaymentMethod>
    + Generates<Order>
    + Generates<OrderItem>
{
}

impl EshopDb for sqlx::Postgres {}
impl EshopDb for sqlx::Sqlite {}

/// SQLite's equivalent of a schema is an attached database.
const SQLITE: &str = r#"
    ATTACH ':memory:' AS ordering;
    CREATE TABLE ordering.buyers (
        "Id" INTEGER PRIMARY KEY, "IdentityGuid" TEXT NOT NULL UNIQUE, "Name" TEXT,
        "Version" INTEGER NOT NULL DEFAULT 1);
    CREATE TABLE ordering.paymentmethods (
        "Id" INTEGER PRIMARY KEY, "BuyerId" INTEGER NOT NULL REFERENCES buyers ON DELETE CASCADE,
        "CardTypeId" INTEGER NOT NULL, "Alias" TEXT NOT NULL, "CardHolderName" TEXT NOT NULL,
        "CardNumber" TEXT NOT NULL, "Expiration" TEXT NOT NULL);
    CREATE TABLE ordering.orders (
        "Id" INTEGER PRIMARY KEY, "OrderDate" TEXT NOT NULL, "OrderStatus" TEXT NOT NULL, "Description" TEXT,
        "BuyerId" INTEGER REFERENCES buyers, "PaymentMethodId" INTEGER REFERENCES paymentmethods ON DELETE RESTRICT,
        "Address_Street" TEXT, "Address_City" TEXT, "Address_State" TEXT, "Address_Country" TEXT,
        "Address_ZipCode" TEXT, "Version" INTEGER NOT NULL DEFAULT 1);
    CREATE TABLE ordering."orderItems" (
        "Id" INTEGER PRIMARY KEY, "OrderId" INTEGER NOT NULL REFERENCES orders ON DELETE CASCADE,
        "ProductId" INTEGER NOT NULL, "ProductName" TEXT NOT NULL, "PictureUrl" TEXT,
        "UnitPrice" INTEGER NOT NULL, "Discount" INTEGER NOT NULL, "Units" INTEGER NOT NULL)"#;

/// Returns a fixture with one connection, because only that one has the attached database.
async fn create<DB: EshopDb>(fixture: &Fixture<DB>) -> Fixture<DB> {
    let fixture = with_one_connection(fixture).await;
    run_either(&fixture, include_str!("eshop.sql"), SQLITE).await;
    fixture
}

fn method(id: PaymentMethodId) -> PaymentMethod {
    PaymentMethod {
        alias: format!("card {id}"),
        id,
        card: Card {
            kind: 2,
            holder: "Ada".to_owned(),
            number: "4012".to_owned(),
            expiration: OffsetDateTime::UNIX_EPOCH,
        },
    }
}

/// All items have the same product, which no index forbids.
fn item(id: i32) -> OrderItem {
    OrderItem {
        id,
        product: 7,
        name: "Tent".to_owned(),
        picture: None,
        price: Cents(1_234_567),
        discount: Cents(5),
        units: 1,
    }
}

/// Adds a buyer with two payment methods, and an order with three items that uses the first method.
async fn place_order<DB: EshopDb>(fixture: &Fixture<DB>) -> (Buyer, Order) {
    let mut uow = begin(fixture).await;
    let known = uow.find_by(Buyer::by_identity("ada")).await.unwrap();
    assert!(known.is_none());
    let methods = uow.next_ids::<PaymentMethod>(2).await.unwrap();
    let mut buyer = Buyer {
        id: uow.next_id::<Buyer>().await.unwrap(),
        identity: "ada".to_owned(),
        name: None,
        methods: methods.into_iter().map(method).collect(),
        root: AggregateRoot::new(),
    };
    uow.add(&mut buyer).await.unwrap();
    let items = uow.next_ids::<OrderItem>(3).await.unwrap();
    let mut order = Order {
        id: uow.next_id::<Order>().await.unwrap(),
        date: OffsetDateTime::UNIX_EPOCH,
        status: Status::Submitted,
        description: None,
        buyer: Some(buyer.id.clone()),
        method: Some(buyer.methods[0].id.clone()),
        address: Address {
            city: "Redmond".to_owned(),
            ..Address::default()
        },
        items: items.into_iter().map(item).collect(),
        root: AggregateRoot::new(),
    };
    order.raise(OrderStarted { order: order.id });
    uow.add(&mut order).await.unwrap();
    uow.commit().await.unwrap();
    (buyer, order)
}

async fn buyers_and_orders_are_stored_in_the_tables_of_eshop<DB: EshopDb>(database: Fixture<DB>) {
    let fixture = create(&database).await;
    assert_tables_fit(&fixture, file!()).await;
    let (added, placed) = place_order(&fixture).await;
    let payloads = "SELECT CAST(payload AS text) FROM outbox_message";
    assert_eq!(fixture.texts(payloads).await, [r#"{"order":1}"#]);

    let mut uow = begin(&fixture).await;
    let buyer = uow.find_by(Buyer::by_identity("ada")).await.unwrap();
    let mut buyer = buyer.unwrap();
    assert_eq!(buyer.methods, added.methods);
    // The order refers to the first method, so its row must stay.
    buyer.methods[0].alias = "main".to_owned();
    buyer.methods[1] = method(uow.next_id::<PaymentMethod>().await.unwrap());
    uow.save(&mut buyer).await.unwrap();
    let mut order = uow.get::<Order>(&placed.id).await.unwrap();
    assert_eq!(order.items, placed.items);
    assert_eq!(order.address, placed.address);
    order.status = Status::Paid;
    order.items[2].units = 4;
    order.items.remove(0);
    uow.save(&mut order).await.unwrap();
    uow.commit().await.unwrap();

    let mut loaded = get::<Buyer, DB>(&fixture, &buyer.id).await.unwrap();
    assert_eq!(loaded.methods, buyer.methods);
    let rows = r#"
        SELECT "OrderStatus" || ' ' || "Address_City" || ' v' || "Version" || ' ' || "Units"
        FROM ordering.orders o JOIN ordering."orderItems" i ON "OrderId" = o."Id" ORDER BY i."Id""#;
    let expected = ["Paid Redmond v2 1", "Paid Redmond v2 4"];
    assert_eq!(fixture.texts(rows).await, expected);

    loaded.methods.clear();
    let error = save(&fixture, &mut loaded).await.unwrap_err();
    assert!(matches!(error, Error::Database { .. }), "{error:?}");
    remove(&fixture, &mut order).await.unwrap();
    assert_eq!(count(&fixture, r#"ordering."orderItems""#).await, 0);
    assert_eq!(count(&fixture, "ordering.paymentmethods").await, 2);
}

async fn ids_from_a_sequence_are_never_used_twice<DB: EshopDb>(database: Fixture<DB>) {
    let fixture = create(&database).await;
    let mut ids: Vec<i32> = Vec::new();
    for length in [2, 0, 1] {
        let mut uow = begin(&fixture).await;
        ids.extend(uow.next_ids::<OrderItem>(length).await.unwrap());
        ids.push(uow.next_id::<OrderItem>().await.unwrap());
        uow.commit().await.unwrap();
    }
    // The values between those of the sequence belong to another program.
    let step = if is_postgres::<DB>() { 10 } else { 1 };
    assert_eq!(ids, [0, 1, 2, 3, 4, 5].map(|n| 1 + n * step));
}
