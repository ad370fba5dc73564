//! A column would change a value: a save cuts a time, and refuses anything else.

use chrono::{DateTime, NaiveDate, NaiveDateTime, Utc};
use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_database_servers};
use rust_decimal::Decimal;
use time::{OffsetDateTime, Time};

use crate::steps::{add, count, get, is_mysql, remove, run_one_of, save};

on_database_servers!(
    #[ci(all)]
    a_decimal_that_its_column_would_round_is_refused,
    #[ci(all)]
    a_float_that_its_column_would_round_is_refused,
    #[ci(all)]
    a_time_is_cut_to_the_digits_of_its_column,
    #[ci(all)]
    a_time_that_a_rule_has_accepted_is_not_cut,
);

/// Asserts that the error names the field and its column.
#[track_caller]
fn assert_refused(result: Result<()>, field: &str, column: &str) {
    let Err(Error::Unstorable(refusal)) = &result else {
        panic!("`{field}` was not refused: {result:?}");
    };
    let text = refusal.to_string();
    let names = [format!("field `{field}`"), format!("column `{column}`")];
    assert!(names.iter().all(|name| text.contains(name)), "{text}");
}

fn decimal(text: &str) -> Decimal {
    text.parse().unwrap()
}

#[value_object]
pub struct Fee {
    amount: Decimal,
}

#[entity]
pub struct Tier {
    id: Decimal,
    rate: Option<Decimal>,
}

#[aggregate]
pub struct Tender {
    id: i64,
    net: Decimal,
    #[aggregate(embed)]
    fee: Option<Fee>,
    #[aggregate(children = "tier", order_by = "id")]
    tiers: Vec<Tier>,
    #[aggregate(children = "rebate", column = "share", position = "place")]
    rebates: Vec<Decimal>,
    root: AggregateRoot,
}

async fn a_decimal_that_its_column_would_round_is_refused<DB: TestDatabase + Stores<Tender>>(
    fixture: Fixture<DB>,
) {
    let tables = "CREATE TABLE tender (id bigint PRIMARY KEY, net numeric(10, 2), fee_amount numeric(10, 2), version bigint);
        CREATE TABLE tier (tender_id bigint, id numeric(10, 2), rate numeric(10, 2), PRIMARY KEY (tender_id, id));
        CREATE TABLE rebate (tender_id bigint, share numeric(10, 2), place int)";
    fixture.run_sql(tables).await;
    let (fitting, longer) = (decimal("19.900"), decimal("-0.125"));
    let tender = |id, net| Tender {
        id,
        net,
        fee: None,
        tiers: vec![Tier {
            id: fitting,
            rate: None,
        }],
        rebates: vec![Decimal::ZERO, decimal("100")],
        root: AggregateRoot::new(),
    };
    add(&fixture, &mut tender(1, fitting)).await.unwrap();
    assert_refused(add(&fixture, &mut tender(2, longer)).await, "net", "net");
    type Edit = fn(&mut Tender, Decimal);
    let edits: [(Edit, _, _); 5] = [
        (|tender, net| tender.net = net, "net", "net"),
        (
            |tender, amount| tender.fee = Some(Fee { amount }),
            "amount",
            "fee_amount",
        ),
        (
            |tender, rate| tender.tiers[0].rate = Some(rate),
            "tiers.rate",
            "rate",
        ),
        (|tender, id| tender.tiers[0].id = id, "tiers.id", "id"),
        (
            |tender, share| tender.rebates.push(share),
            "rebates",
            "share",
        ),
    ];
    let edit = async |edit: Edit, value| {
        let mut tender = get::<Tender, DB>(&fixture, &1).await?;
        edit(&mut tender, value);
        save(&fixture, &mut tender).await
    };
    for (change, field, column) in edits {
        edit(change, decimal("0.120")).await.unwrap();
        assert_refused(edit(change, longer).await, field, column);
    }
    assert_eq!(count(&fixture, "tender WHERE version = 6").await, 1);

    // The next save after a refusal sees a migration.
    let widen = match is_mysql::<DB>() {
        true => "ALTER TABLE tender MODIFY net numeric(10, 3)",
        false => "ALTER TABLE tender ALTER net TYPE numeric(10, 3)",
    };
    fixture.run_sql(widen).await;
    add(&fixture, &mut tender(2, longer)).await.unwrap();
    assert_eq!(count(&fixture, "tender WHERE net = -0.125").await, 1);
}

#[aggregate]
pub struct Gauge {
    id: i64,
    single: f64,
    fixed: f64,
    whole: Decimal,
    root: AggregateRoot,
}

async fn a_float_that_its_column_would_round_is_refused<DB: TestDatabase + Stores<Gauge>>(
    fixture: Fixture<DB>,
) {
    let table = |single, fixed| {
        format!(
            "CREATE TABLE gauge (id bigint PRIMARY KEY, single {single}, fixed {fixed}, whole int, version bigint)"
        )
    };
    let (postgres, mysql) = (
        table("real", "numeric(10, 2)"),
        table("float", "double(10, 2)"),
    );
    run_one_of(&fixture, &postgres, "", &mysql).await;
    let add = async |single, fixed, whole| {
        let mut gauge = Gauge {
            id: 1,
            single,
            fixed,
            whole: decimal(whole),
            root: AggregateRoot::new(),
        };
        add(&fixture, &mut gauge).await
    };
    assert_refused(add(0.1, 1.14, "7").await, "single", "single");
    assert_refused(add(0.5, 1.145, "7").await, "fixed", "fixed");
    assert_refused(add(0.5, 1.14, "7.5").await, "whole", "whole");
    add(0.5, 1.14, "7.0").await.unwrap();
    assert_eq!(count(&fixture, "gauge").await, 1);
}

#[value_object]
#[derive(Debug, PartialEq)]
pub struct Expiry(DateTime<Utc>);

#[entity]
pub struct Scan {
    id: NaiveDateTime,
    gate: i64,
}

#[aggregate]
pub struct Permit {
    id: NaiveDateTime,
    issued: Option<OffsetDateTime>,
    expiry: Expiry,
    closes: Time,
    #[aggregate(children = "scan", order_by = "id")]
    scans: Vec<Scan>,
    root: AggregateRoot,
}

fn end_of(year: i32, nanos: u32) -> NaiveDateTime {
    let day = NaiveDate::from_ymd_opt(year, 12, 31).unwrap();
    day.and_hms_nano_opt(23, 59, 59, nanos).unwrap()
}

fn with_offset(time: NaiveDateTime) -> OffsetDateTime {
    let nanos = time.and_utc().timestamp_nanos_opt().unwrap();
    OffsetDateTime::from_unix_timestamp_nanos(nanos.into()).unwrap()
}

async fn a_time_is_cut_to_the_digits_of_its_column<DB: TestDatabase + Stores<Permit>>(
    fixture: Fixture<DB>,
) {
    let tables = |plain, zoned| {
        format!(
            "CREATE TABLE permit (id {plain}(0) PRIMARY KEY, issued {zoned}(3), expiry {zoned}(6), closes time(1), version bigint);
             CREATE TABLE scan (permit_id {plain}(0), id {plain}(2) PRIMARY KEY, gate bigint)"
        )
    };
    let (postgres, mysql) = (
        tables("timestamp", "timestamptz"),
        tables("datetime", "datetime"),
    );
    run_one_of(&fixture, &postgres, "", &mysql).await;
    for year in [1969, 1999, 2050] {
        let last = end_of(year, 999_999_999);
        let mut permit = Permit {
            id: last,
            issued: None,
            expiry: Expiry(last.and_utc()),
            closes: Time::MAX,
            scans: vec![Scan { id: last, gate: 1 }],
            root: AggregateRoot::new(),
        };
        add(&fixture, &mut permit).await.unwrap();
        // The updates find their rows by ids that were cut.
        (permit.issued, permit.scans[0].gate) = (Some(with_offset(last)), 2);
        save(&fixture, &mut permit).await.unwrap();

        let loaded = get::<Permit, DB>(&fixture, &end_of(year, 0)).await.unwrap();
        assert_eq!(loaded.issued, Some(with_offset(end_of(year, 999_000_000))));
        assert_eq!(loaded.expiry, Expiry(end_of(year, 999_999_000).and_utc()));
        assert_eq!(
            loaded.closes,
            Time::from_hms_milli(23, 59, 59, 900).unwrap()
        );
        let scans = Vec::from_iter(loaded.scans.iter().map(|scan| (scan.id, scan.gate)));
        assert_eq!(scans, [(end_of(year, 990_000_000), 2)]);
        remove(&fixture, &mut permit).await.unwrap();
    }
    assert_eq!(count(&fixture, "scan").await, 0);
}

#[value_object(check = Self::check)]
pub struct Stay {
    since: NaiveDateTime,
    until: NaiveDateTime,
}

impl Stay {
    fn check(&self) -> Result<(), ()> {
        (self.since < self.until).ok_or(())
    }
}

#[value_object(check = Self::check)]
pub struct Reminder(NaiveDateTime);

impl Reminder {
    fn check(&self) -> Result<(), ()> {
        (self.0 > end_of(2030, 0)).ok_or(())
    }
}

#[aggregate]
pub struct Visit {
    id: i64,
    #[aggregate(embed)]
    stay: Stay,
    reminder: Option<Reminder>,
    noted: NaiveDateTime,
    root: AggregateRoot,
}

async fn a_time_that_a_rule_has_accepted_is_not_cut<DB: TestDatabase + Stores<Visit>>(
    fixture: Fixture<DB>,
) {
    let table = |time| {
        format!(
            "CREATE TABLE visit (id bigint PRIMARY KEY, stay_since {time}(6), stay_until {time}(0), reminder {time}(0), noted {time}(0), version bigint)"
        )
    };
    run_one_of(&fixture, &table("timestamp"), "", &table("datetime")).await;
    let visit = |since, until| Visit {
        id: 1,
        stay: Stay { since, until },
        reminder: Some(Reminder(end_of(2031, 0))),
        noted: end_of(2030, 900_000_000),
        root: AggregateRoot::new(),
    };
    let (earlier, later) = (end_of(2030, 100_000_001), end_of(2030, 900_000_000));
    let refused = add(&fixture, &mut visit(earlier, later)).await;
    assert_refused(refused, "until", "stay_until");

    let mut stored = visit(earlier, end_of(2031, 0));
    add(&fixture, &mut stored).await.unwrap();
    stored.stay.until = later;
    assert_refused(save(&fixture, &mut stored).await, "until", "stay_until");
    let mut loaded: Visit = get(&fixture, &1).await.unwrap();
    assert_eq!(loaded.stay.until, end_of(2031, 0));
    assert_eq!(loaded.noted, end_of(2030, 0));

    loaded.reminder = Some(Reminder(later));
    assert_refused(save(&fixture, &mut loaded).await, "reminder", "reminder");
}

#[aggregate]
pub struct Curve {
    id: i64,
    base: Decimal,
    points: Vec<Option<Decimal>>,
    times: Vec<NaiveDateTime>,
    root: AggregateRoot,
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn domains_and_arrays_have_the_digits_of_their_elements() {
    let fixture = outbox_tests::postgres().await;
    let table = "CREATE DOMAIN hundreds AS numeric(10, -2); CREATE DOMAIN base AS hundreds;
        CREATE TABLE curve (id bigint PRIMARY KEY, base base, points numeric(10, 2)[], times timestamp(0)[], version bigint)";
    fixture.run_sql(table).await;
    let add = async |base, point| {
        let mut curve = Curve {
            id: 1,
            base: decimal(base),
            points: vec![None, Some(Decimal::ONE), Some(decimal(point))],
            times: [1999, 2030].map(|year| end_of(year, 999_999_999)).into(),
            root: AggregateRoot::new(),
        };
        add(&fixture, &mut curve).await
    };
    assert_refused(add("150", "0.12").await, "base", "base");
    assert_refused(add("200", "0.125").await, "points", "points");
    add("200", "0.12").await.unwrap();
    let loaded: Curve = get(&fixture, &1).await.unwrap();
    assert_eq!(loaded.times, [end_of(1999, 0), end_of(2030, 0)]);
}

#[aggregate]
pub struct Silo {
    id: String,
    code: String,
    size: i64,
    load: f64,
    #[aggregate(json)]
    extra: serde_json::Value,
    root: AggregateRoot,
}

fn silo(id: &str, code: &str) -> Silo {
    Silo {
        id: id.to_owned(),
        code: code.to_owned(),
        size: 7,
        load: 2.0,
        extra: serde_json::json!([1]),
        root: AggregateRoot::new(),
    }
}

/// A database whose table has these types for `code`, `size`, `load` and `extra`.
async fn silos([code, size, load, extra]: [&str; 4], option: &str) -> Fixture<sqlx::Sqlite> {
    let (fixture, id) = (outbox_tests::sqlite().await, code);
    let table = format!(
        "CREATE TABLE silo (id {id} UNIQUE, code {code}, size {size}, load {load}, extra {extra}, version INT) {option}"
    );
    fixture.run_sql(&table).await;
    fixture
}

#[tokio::test]
async fn sqlite_saves_a_text_only_if_its_column_keeps_it() {
    let numbers = [
        "01067", "1067", "1e5", " 7", "7\t\n", "-.5", "5.", "+1E-2", "1e999",
    ];
    let others = [
        "",
        "SW1A 1AA",
        "0x10",
        "1e",
        "- 7",
        "inf",
        "NaN",
        "2030-12-31",
        "\"7\"",
        "7\\t",
    ];
    for (column, option, converts) in [
        ("STRING", "", true),
        ("BIGINT", "", true),
        ("DOUBLE", "", true),
        ("ANY", "", true),
        ("ANY", "STRICT", false),
        ("VARCHAR(9)", "", false),
        ("", "", false),
    ] {
        let fixture = silos([column, "INT", "REAL", "TEXT"], option).await;
        for text in numbers.into_iter().chain(others) {
            let added = add(&fixture, &mut silo(text, text)).await;
            if converts && numbers.contains(&text) {
                assert_refused(added, "id", "id");
                assert_refused(add(&fixture, &mut silo("a", text)).await, "code", "code");
            } else {
                added.unwrap();
                let loaded: Silo = get(&fixture, &text.to_owned()).await.unwrap();
                assert_eq!(loaded.code, text);
            }
        }
    }
}

#[tokio::test]
async fn sqlite_refuses_a_number_that_would_get_another_type() {
    for (types, field) in [
        (["TEXT", "TEXT", "REAL", "TEXT"], "size"),
        (["TEXT", "REAL", "REAL", "TEXT"], "size"),
        (["TEXT", "INT", "TEXT", "TEXT"], "load"),
        (["TEXT", "INT", "DECIMAL(9, 2)", "TEXT"], "load"),
    ] {
        let fixture = silos(types, "").await;
        assert_refused(add(&fixture, &mut silo("a", "a")).await, field, field);
    }
    let fixture = silos(["TEXT", "NUMERIC", "FLOAT", "JSON"], "").await;
    let mut silo = silo("a", "a");
    add(&fixture, &mut silo).await.unwrap();
    silo.extra = (-5).into();
    assert_refused(save(&fixture, &mut silo).await, "extra", "extra");
}
