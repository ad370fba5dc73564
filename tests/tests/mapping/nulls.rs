//! `NULL` in the column of a required field fails the load.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::get;

on_each_database!(
    #[ci(all)]
    null_loads_only_into_a_type_that_accepts_it
);

#[value_object]
pub struct Remark(Option<String>);

#[value_object]
pub struct Seats(i64);

/// `NULL` is 0.
#[value_object(stored_as = Option<i64>)]
#[derive(Clone)]
pub struct Delay(i64);

impl From<Option<i64>> for Delay {
    fn from(minutes: Option<i64>) -> Self {
        Self(minutes.unwrap_or(0))
    }
}

impl From<Delay> for Option<i64> {
    fn from(delay: Delay) -> Self {
        Some(delay.0)
    }
}

#[aggregate]
pub struct Ferry {
    id: i64,
    name: String,
    seats: Seats,
    is_open: bool,
    #[aggregate(read_only)]
    speed: f64,
    #[aggregate(children = "deck", column = "height", position = "place")]
    decks: Vec<i64>,
    captain: Option<String>,
    remark: Remark,
    delay: Delay,
    root: AggregateRoot,
}

async fn null_loads_only_into_a_type_that_accepts_it<DB: TestDatabase + Stores<Ferry>>(
    fixture: Fixture<DB>,
) {
    let tables =
        "CREATE TABLE ferry (id bigint PRIMARY KEY, name text, seats bigint, is_open boolean,
            speed double precision, captain text, remark text, delay bigint, version bigint);
        CREATE TABLE deck (ferry_id bigint, height bigint, place int);
        INSERT INTO ferry VALUES (1, '', 0, false, 0, NULL, NULL, NULL, 1);
        INSERT INTO deck VALUES (1, 0, 0)";
    fixture.run_sql(tables).await;
    for (table, column, zero) in [
        ("ferry", "name", "''"),
        ("ferry", "seats", "0"),
        ("ferry", "is_open", "false"),
        ("ferry", "speed", "0"),
        ("deck", "height", "0"),
    ] {
        let set = |value| format!("UPDATE {table} SET {column} = {value}");
        fixture.run_sql(&set("NULL")).await;
        let text = format!("{:?}", get::<Ferry, DB>(&fixture, &1).await.err());
        assert!(
            text.contains("unexpected NULL") && text.contains(column),
            "{text}"
        );
        fixture.run_sql(&set(zero)).await;
    }
    let ferry = get::<Ferry, DB>(&fixture, &1).await.unwrap();
    assert!(ferry.speed.abs() < f64::EPSILON);
    assert_eq!(
        (ferry.captain, ferry.remark.0, ferry.delay.0),
        (None, None, 0)
    );
}
