//! Two lists and a single child, whose ids are `GENERATED ALWAYS`.

use outbox_runtime::prelude::*;
use outbox_runtime::{Generates, MappingProblem, entity};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use time::{Date, PrimitiveDateTime, Time};

use crate::money::Cents;
use crate::steps::{assert_tables_fit, begin, count, get, remove, run_either, save};

on_each_database!(an_order_is_stored_with_three_tables_of_children);

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct LineItem {
    #[entity(generated)]
    id: i64,
    product_id: String,
    price: Cents,
    quantity: i32,
}

/// A value, although its table has an id. The database fills that column.
#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Payment {
    method: String,
    amount: Cents,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct ShippingAddress {
    recipient: String,
    zip_code: String,
    address: String,
}

#[aggregate(table = "orders")]
#[derive(Debug)]
pub struct Order {
    id: String,
    created_at: PrimitiveDateTime,
    #[aggregate(children = "line_item", unordered)]
    lines: Vec<LineItem>,
    #[aggregate(children = "payment_information", order_by = "id")]
    payments: Vec<Payment>,
    #[aggregate(children = "shipping_address")]
    shipping: Option<ShippingAddress>,
    root: AggregateRoot,
}

const SQLITE: &str = "
    CREATE TABLE orders (id TEXT PRIMARY KEY, created_at TEXT NOT NULL, version INTEGER NOT NULL);
    CREATE TABLE line_item (
        id INTEGER PRIMARY KEY AUTOINCREMENT, order_id TEXT NOT NULL REFERENCES orders, product_id TEXT NOT NULL,
        price INTEGER NOT NULL, quantity INTEGER NOT NULL);
    CREATE TABLE payment_information (
        id INTEGER PRIMARY KEY AUTOINCREMENT, order_id TEXT NOT NULL REFERENCES orders, method TEXT NOT NULL,
        amount INTEGER NOT NULL);
    CREATE TABLE shipping_address (
        id INTEGER PRIMARY KEY AUTOINCREMENT, order_id TEXT NOT NULL UNIQUE REFERENCES orders,
        recipient TEXT NOT NULL, zip_code TEXT NOT NULL, address TEXT NOT NULL)";

fn line(id: i64) -> LineItem {
    LineItem {
        id,
        product_id: format!("P-{id}"),
        price: Cents(100 * id),
        quantity: 1,
    }
}

fn payment(method: &str) -> Payment {
    Payment {
        method: method.to_owned(),
        amount: Cents(200),
    }
}

fn address(recipient: &str) -> ShippingAddress {
    ShippingAddress {
        recipient: recipient.to_owned(),
        zip_code: "04524".to_owned(),
        address: "Seoul".to_owned(),
    }
}

async fn assert_stored<DB: TestDatabase + Stores<Order>>(fixture: &Fixture<DB>, order: &Order) {
    let loaded = get::<Order, DB>(fixture, &order.id).await.unwrap();
    assert_eq!(loaded.created_at, order.created_at);
    assert_eq!(loaded.lines, order.lines);
    assert_eq!(loaded.payments, order.payments);
    assert_eq!(loaded.shipping, order.shipping);
}

async fn an_order_is_stored_with_three_tables_of_children<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Order> + Generates<LineItem>,
{
    run_either(&fixture, include_str!("order_with_children.sql"), SQLITE).await;
    assert_tables_fit(&fixture, file!()).await;
    let mut uow = begin(&fixture).await;
    let ids = uow.next_ids::<LineItem>(3).await.unwrap();
    let day = Date::from_ordinal_date(2019, 1).unwrap();
    let mut order = Order {
        id: "order-1".to_owned(),
        created_at: PrimitiveDateTime::new(day, Time::MIDNIGHT),
        lines: ids.into_iter().map(line).collect(),
        payments: vec![payment("points"), payment("card"), payment("coupon")],
        shipping: Some(address("Kim")),
        root: AggregateRoot::new(),
    };
    uow.add(&mut order).await.unwrap();
    uow.commit().await.unwrap();
    assert_stored(&fixture, &order).await;

    // An update must not assign the generated id.
    order.lines[1].quantity = 5;
    order.payments.reverse();
    for shipping in [Some(address("Lee")), None, Some(address("Park"))] {
        order.shipping = shipping;
        save(&fixture, &mut order).await.unwrap();
        assert_stored(&fixture, &order).await;
    }

    let other_program = "INSERT INTO line_item (order_id, product_id, price, quantity)
                         VALUES ('order-1', 'other', 1, 1)";
    fixture.run_sql(other_program).await;
    let its_id = "SELECT id FROM line_item WHERE product_id = 'other'";
    assert_eq!(fixture.number(its_id).await, 4);
    remove(&fixture, &mut order).await.unwrap();
    let tables = [
        "orders",
        "line_item",
        "payment_information",
        "shipping_address",
    ];
    for table in tables {
        assert_eq!(count(&fixture, table).await, 0, "{table}");
    }
}

/// No aggregate has it as a child.
#[entity]
#[allow(dead_code, reason = "only its id is requested")]
pub struct Coupon {
    #[entity(generated)]
    id: i64,
    code: String,
}

#[tokio::test]
async fn an_entity_without_a_table_has_no_generated_ids() {
    let fixture = outbox_tests::sqlite().await;
    let error = begin(&fixture).await.next_id::<Coupon>().await.unwrap_err();
    let is_it = matches!(
        error,
        Error::Mapping {
            problem: MappingProblem::NoTable,
            ..
        }
    );
    assert!(is_it, "{error:?}");
}
