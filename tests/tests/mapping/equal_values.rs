//! With `require_event`, another spelling of an equal value needs no event.

use std::collections::{HashMap, HashSet};

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use rust_decimal::Decimal;
use serde::{Deserialize, Serialize};
use time::{OffsetDateTime, UtcOffset};

use crate::steps::{begin, is_sqlite};

on_each_database!(
    #[ci(all)]
    only_another_value_needs_an_event
);

#[domain_event(version = 1, name = "tariff.changed")]
struct TariffChanged {}

#[derive(Serialize, Deserialize, PartialEq)]
struct Rules {
    fee: Decimal,
    release: String,
    zones: HashSet<u8>,
    steps: Vec<u8>,
    owner: Owner,
}

#[derive(Serialize, Deserialize)]
struct Owner {
    id: u8,
    name: String,
}

impl PartialEq for Owner {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

/// It has no `PartialEq`.
#[derive(Serialize, Deserialize)]
struct Limits(HashMap<u8, u8>);

#[aggregate(events(TariffChanged), require_event)]
struct Tariff {
    id: i64,
    factor: f64,
    since: OffsetDateTime,
    #[aggregate(json)]
    rules: Rules,
    #[aggregate(json)]
    limits: Limits,
    #[aggregate(children = "tariff_rate", column = "rate", position = "place")]
    rates: Vec<f64>,
    root: AggregateRoot,
}

/// A change, and whether it needs an event.
type Case<A> = (fn(&mut A), bool);

async fn assert_events_needed<A, DB>(fixture: &Fixture<DB>, cases: &[Case<A>])
where
    A: Aggregate<Id = i64>,
    DB: TestDatabase + Stores<A>,
{
    for (index, (change, needs_event)) in cases.iter().enumerate() {
        match begin(fixture).await.update(&1, change).await {
            Ok(_) => assert!(!needs_event, "{index}"),
            Err(Error::MissingEvent { .. }) => assert!(needs_event, "{index}"),
            Err(error) => panic!("{index}: {error}"),
        }
    }
}

async fn only_another_value_needs_an_event<DB: TestDatabase + Stores<Tariff>>(
    fixture: Fixture<DB>,
) {
    let [json, time] = match is_sqlite::<DB>() {
        true => ["text"; 2],
        false => ["jsonb", "timestamptz"],
    };
    let tables = format!(
        r#"CREATE TABLE tariff (id bigint PRIMARY KEY, factor double precision, since {time}, rules {json}, limits {json},
            version bigint);
        CREATE TABLE tariff_rate (tariff_id bigint, rate double precision, place int);
        INSERT INTO tariff VALUES (1, 0, '2026-03-01 09:00', '{{"fee": "1.50", "release": "1.10", "steps": [1, 2],
            "zones": [1, 2, 3, 4, 5, 6], "owner": {{"id": 1, "name": "a"}}}}', '{{"1": 1, "2": 2, "3": 3, "4": 4, "5": 5}}', 1);
        INSERT INTO tariff_rate VALUES (1, 0, 0), (1, 1, 1)"#
    );
    fixture.run_sql(&tables).await;
    let cases: [Case<Tariff>; 13] = [
        (|it| it.factor = -0.0, false),
        (|it| it.factor = 2.0, true),
        (|it| it.rates[0] = -0.0, false),
        (|it| it.rates[0] = 2.0, true),
        (
            |it| it.since = it.since.to_offset(UtcOffset::from_hms(2, 0, 0).unwrap()),
            false,
        ),
        (|it| it.since += time::Duration::HOUR, true),
        (|it| it.rules.fee = Decimal::new(15, 1), false),
        (|it| it.rules.zones = (1..=6).collect(), false),
        (|it| it.rules.release = "1.1".to_owned(), true),
        (|it| it.rules.steps.reverse(), true),
        (|it| it.rules.owner.name.push('!'), true),
        (|it| it.limits.0 = (1..=5).zip(1..).collect(), false),
        (|it| it.limits.0 = (1..=5).rev().zip(1..).collect(), true),
    ];
    assert_events_needed(&fixture, &cases).await;
}

/// SQLite has no decimals.
mod decimals {
    use super::*;

    #[aggregate(events(TariffChanged), require_event)]
    struct Fare {
        id: i64,
        price: Option<Decimal>,
        #[aggregate(children = "fare_step", column = "price", position = "place")]
        steps: Vec<Decimal>,
        root: AggregateRoot,
    }

    async fn assert_only_digits_count<DB: TestDatabase + Stores<Fare>>(fixture: Fixture<DB>) {
        let tables =
            "CREATE TABLE fare (id bigint PRIMARY KEY, price numeric(10, 2), version bigint);
            CREATE TABLE fare_step (fare_id bigint, price numeric, place int);
            INSERT INTO fare VALUES (1, 19.90, 1);
            INSERT INTO fare_step VALUES (1, 2, 0)";
        fixture.run_sql(tables).await;
        let cases: [Case<Fare>; 5] = [
            (|it| it.price = Some(Decimal::new(199, 1)), false),
            (|it| it.price = Some(Decimal::new(199, 2)), true),
            (|it| it.price = None, true),
            (|it| it.steps[0] = Decimal::new(2_000_000, 6), false),
            (|it| it.steps[0] = Decimal::new(20, 0), true),
        ];
        assert_events_needed(&fixture, &cases).await;
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn zeros_at_the_end_need_no_event_on_postgres() {
        assert_only_digits_count(outbox_tests::postgres().await).await;
    }

    #[cfg(feature = "mysql")]
    #[tokio::test]
    #[ignore = "needs MySQL"]
    async fn zeros_at_the_end_need_no_event_on_mysql() {
        assert_only_digits_count(outbox_tests::mysql().await).await;
    }
}
