//! A generated id, children without a key, nested value objects without a prefix, and versions that start at 0.

use outbox_runtime::prelude::*;
use outbox_runtime::{Generates, MappingProblem};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use time::{Date, PrimitiveDateTime, Time};

use crate::money::Cents;
use crate::statements::counted;
use crate::steps::{add, assert_tables_fit, begin, count, get, remove, run_either, save};

on_each_database!(
    orders_are_stored_in_the_tables_of_ftgo,
    a_row_with_version_0_is_loaded_saved_and_removed;
    // There, `generated` requires that no other program inserts.
    not_on_mysql:
    a_generated_id_follows_the_rows_of_other_programs,
);

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Money {
    amount: Cents,
}

/// `Money` in the table of the line items, whose column has another name.
#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Price {
    #[value_object(column = "price")]
    amount: Cents,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Address {
    street1: String,
    street2: Option<String>,
    city: String,
    #[value_object(column = "delivery_state")]
    state: String,
    zip: String,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Delivery {
    #[value_object(column = "delivery_time")]
    time: PrimitiveDateTime,
    #[value_object(embed, prefix = "")]
    address: Address,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Payment {
    token: String,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct LineItem {
    menu_item_id: String,
    name: String,
    #[value_object(embed, prefix = "")]
    price: Price,
    quantity: i32,
}

#[aggregate(table = "orders", type_name = "FtgoOrder")]
#[derive(Debug)]
pub struct Order {
    #[aggregate(generated)]
    id: i64,
    state: String,
    consumer_id: i64,
    restaurant_id: i64,
    #[aggregate(embed, prefix = "")]
    delivery: Delivery,
    #[aggregate(embed)]
    payment: Option<Payment>,
    #[aggregate(embed, prefix = "")]
    minimum: Money,
    #[aggregate(children = "order_line_items", parent = "order_id", unordered)]
    lines: Vec<LineItem>,
    root: AggregateRoot,
}

#[aggregate(table = "tickets")]
#[derive(Debug)]
pub struct Ticket {
    id: i64,
    restaurant_id: i64,
    state: String,
    root: AggregateRoot,
}

trait FtgoDb: TestDatabase + Stores<Order> + Stores<Ticket> + Generates<Order> {}

impl FtgoDb for sqlx::Postgres {}
impl FtgoDb for sqlx::Sqlite {}
#[cfg(feature = "mysql")]
impl FtgoDb for sqlx::MySql {}

const POSTGRES: &str = include_str!("ftgo.sql");
const SQLITE: &str = "
    CREATE TABLE orders (
        id INTEGER PRIMARY KEY, version INTEGER NOT NULL, state TEXT NOT NULL, consumer_id INTEGER NOT NULL,
        restaurant_id INTEGER NOT NULL, delivery_time TEXT NOT NULL, street1 TEXT NOT NULL, street2 TEXT,
        city TEXT NOT NULL, delivery_state TEXT NOT NULL, zip TEXT NOT NULL, payment_token TEXT,
        amount INTEGER NOT NULL);
    CREATE TABLE order_line_items (
        order_id INTEGER NOT NULL REFERENCES orders, menu_item_id TEXT NOT NULL, name TEXT NOT NULL,
        price INTEGER NOT NULL, quantity INTEGER NOT NULL);
    CREATE INDEX lines_of_order ON order_line_items (order_id);
    CREATE TABLE tickets (
        id INTEGER PRIMARY KEY, restaurant_id INTEGER NOT NULL, state TEXT NOT NULL, version INTEGER NOT NULL)";

/// An order as JPA inserts it.
const ROW_OF_JPA: &str = "
    INSERT INTO orders (version, state, consumer_id, restaurant_id, delivery_time, street1, city, delivery_state,
        zip, amount)
    VALUES (0, 'APPROVED', 1, 2, '2024-01-02 03:04:05', '9 Amazing View', 'Oakland', 'CA', '94612', 0)";

fn line(name: &str) -> LineItem {
    LineItem {
        menu_item_id: "1".to_owned(),
        name: name.to_owned(),
        price: Price {
            amount: Cents(1_250),
        },
        quantity: 2,
    }
}

fn order(id: i64) -> Order {
    let day = Date::from_ordinal_date(2024, 60).unwrap();
    Order {
        id,
        state: "APPROVAL_PENDING".to_owned(),
        consumer_id: 1,
        restaurant_id: 2,
        delivery: Delivery {
            time: PrimitiveDateTime::new(day, Time::MIDNIGHT),
            address: Address {
                street1: "1 Main Street".to_owned(),
                street2: None,
                city: "Oakland".to_owned(),
                state: "CA".to_owned(),
                zip: "94611".to_owned(),
            },
        },
        payment: None,
        minimum: Money { amount: Cents(999) },
        lines: vec![line("Curry"), line("Curry"), line("Rice")],
        root: AggregateRoot::new(),
    }
}

const LINES: &str = "SELECT name FROM order_line_items ORDER BY name";

async fn orders_are_stored_in_the_tables_of_ftgo<DB: FtgoDb>(fixture: Fixture<DB>) {
    run_either(&fixture, POSTGRES, SQLITE).await;
    assert_tables_fit(&fixture, file!()).await;
    let mut uow = begin(&fixture).await;
    let id = uow.next_id::<Order>().await.unwrap();
    let mut added = order(id);
    uow.add(&mut added).await.unwrap();
    let mut ticket = Ticket {
        id,
        restaurant_id: 2,
        state: "CREATE_PENDING".to_owned(),
        root: AggregateRoot::new(),
    };
    uow.add(&mut ticket).await.unwrap();
    uow.commit().await.unwrap();
    assert_eq!(count(&fixture, "tickets JOIN orders USING (id)").await, 1);

    let mut order = get::<Order, DB>(&fixture, &id).await.unwrap();
    order.lines.sort_by(|a, b| a.name.cmp(&b.name));
    assert_eq!(order.lines, added.lines);
    assert_eq!(order.delivery, added.delivery);
    assert_eq!((&order.payment, &order.minimum), (&None, &added.minimum));

    // One of two equal rows is removed.
    order.lines.remove(0);
    let token = "token".to_owned();
    order.payment = Some(Payment { token });
    save(&fixture, &mut order).await.unwrap();
    assert_eq!(fixture.texts(LINES).await, ["Curry", "Rice"]);
    let mut loaded = get::<Order, DB>(&fixture, &id).await.unwrap();
    assert_eq!(loaded.payment, order.payment);

    remove(&fixture, &mut loaded).await.unwrap();
    assert_eq!(count(&fixture, "order_line_items").await, 0);
    assert_eq!(count(&fixture, "orders").await, 0);
}

async fn a_row_with_version_0_is_loaded_saved_and_removed<DB: FtgoDb>(fixture: Fixture<DB>) {
    run_either(&fixture, POSTGRES, SQLITE).await;
    let rows = format!("{ROW_OF_JPA}; {ROW_OF_JPA}");
    fixture.run_sql(&rows).await;
    let mut order = get::<Order, DB>(&fixture, &1).await.unwrap();
    let mut stale = get::<Order, DB>(&fixture, &1).await.unwrap();
    assert_eq!(order.root().version(), 0);
    let error = add(&fixture, &mut order).await.unwrap_err();
    assert!(matches!(error, Error::AlreadyExists { .. }), "{error:?}");

    let mut order = get::<Order, DB>(&fixture, &1).await.unwrap();
    order.lines.push(line("Naan"));
    save(&fixture, &mut order).await.unwrap();
    let error = save(&fixture, &mut stale).await.unwrap_err();
    assert!(matches!(error, Error::VersionConflict { .. }), "{error:?}");
    assert_eq!(fixture.texts(LINES).await, ["Naan"]);

    let mut other = get::<Order, DB>(&fixture, &2).await.unwrap();
    remove(&fixture, &mut other).await.unwrap();
    let rows = "SELECT id || ' v' || version FROM orders";
    assert_eq!(fixture.texts(rows).await, ["1 v1"]);
}

async fn a_generated_id_follows_the_rows_of_other_programs<DB: FtgoDb>(fixture: Fixture<DB>) {
    run_either(&fixture, POSTGRES, SQLITE).await;
    for expected in [2, 4] {
        fixture.run_sql(ROW_OF_JPA).await;
        let mut uow = begin(&fixture).await;
        let id = uow.next_id::<Order>().await.unwrap();
        assert_eq!(id, expected);
        uow.add(&mut order(id)).await.unwrap();
        uow.commit().await.unwrap();
    }
    // The id of a removed order is not used again.
    let mut last = get::<Order, DB>(&fixture, &4).await.unwrap();
    remove(&fixture, &mut last).await.unwrap();
    assert_eq!(begin(&fixture).await.next_id::<Order>().await.unwrap(), 5);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn ids_cost_one_round_trip_and_no_transaction_on_postgres() {
    let (fixture, trips) = counted(&outbox_tests::postgres().await).await;
    fixture.run_sql(POSTGRES).await;
    for first in [1, 101] {
        trips.take();
        let mut uow = begin(&fixture).await;
        let ids = uow.next_ids::<Order>(100).await.unwrap();
        assert_eq!(ids, (first..first + 100).collect::<Vec<i64>>());
        uow.commit().await.unwrap();
    }
    assert_eq!(trips.take(), 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_generated_id_needs_a_column_with_a_sequence_on_postgres() {
    let fixture = outbox_tests::postgres().await;
    let tables = POSTGRES.replace("GENERATED BY DEFAULT AS IDENTITY", "");
    fixture.run_sql(&tables).await;
    let error = begin(&fixture).await.next_id::<Order>().await.unwrap_err();
    let is_it = matches!(
        error,
        Error::Mapping {
            problem: MappingProblem::NoSequence { .. },
            ..
        }
    );
    assert!(is_it, "{error:?}");
}
