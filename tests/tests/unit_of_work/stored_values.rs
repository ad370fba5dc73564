//! Events and fields that could not be read back.

use std::collections::BTreeMap;
use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Value, json};

on_each_database!(
    an_event_that_its_handler_could_not_read_is_refused,
    an_event_without_a_handler_is_refused_except_for_its_depth,
    a_field_that_could_not_be_loaded_is_refused,
);

const ROWS: &str = "SELECT (SELECT count(*) FROM meter) + (SELECT count(*) FROM outbox_message) \
                    + (SELECT count(*) FROM outbox_scheduled)";
const TABLE: &str = "CREATE TABLE meter (id BIGINT PRIMARY KEY, reading JSONB, range_low DOUBLE PRECISION, \
                     range_history JSONB, version BIGINT)";

#[derive(Clone, Default, Serialize, Deserialize)]
struct Reading {
    ratio: Option<f64>,
    webhook: Value,
    #[serde(flatten)]
    details: Details,
}

#[derive(Clone, Default, Serialize, Deserialize)]
struct Details {
    per_shelf: BTreeMap<u32, u32>,
    wei: Option<u128>,
}

#[domain_event(version = 1, name = "meter.measured")]
struct Measured {
    reading: Reading,
}

#[domain_event(version = 1, name = "meter.exported")]
struct Exported {
    reading: Reading,
}

#[idempotent_handler(consumer = "meter.note", key = "{message_id}")]
async fn note<DB: Backend>(_: Envelope<Measured>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[value_object]
#[derive(Default)]
struct Range {
    low: Option<f64>,
    #[value_object(json)]
    history: Vec<f64>,
}

#[aggregate(table = "meter", events(Measured))]
#[derive(Default)]
struct Meter {
    id: i64,
    #[aggregate(json)]
    reading: Reading,
    #[aggregate(embed)]
    range: Range,
    root: AggregateRoot,
}

/// Readings that can't be read back, with the field that is the cause.
fn odd_readings() -> [(&'static str, Reading); 4] {
    let [mut infinite, mut map, mut wide, mut deep] = [(); 4].map(|()| Reading::default());
    infinite.ratio = Some(f64::INFINITY);
    map.details.per_shelf.insert(7777, 7777);
    wide.details.wei = Some(7777);
    deep.webhook = (0..130).fold(json!(7777), |inner, _| json!([inner]));
    [
        ("ratio", infinite),
        ("per_shelf", map),
        ("wei", wide),
        ("webhook", deep),
    ]
}

async fn begin<DB: TestDatabase>(fixture: &Fixture<DB>) -> UnitOfWork<'static, DB> {
    fixture.outbox.begin(MessageContext::new()).await.unwrap()
}

async fn assert_refused<DB: TestDatabase>(
    uow: UnitOfWork<'_, DB>,
    result: Result<()>,
    names: [&str; 2],
) {
    let error = result.unwrap_err();
    assert!(matches!(error, Error::Unstorable(_)), "{error}");
    assert_eq!(error.failure_kind(), FailureKind::Permanent);
    let text = format!("{error} {error:?}");
    assert!(
        names.iter().all(|name| text.contains(name)) && !text.contains("7777"),
        "{text}"
    );
    assert!(matches!(uow.commit().await, Err(Error::MustRollBack)));
}

async fn an_event_that_its_handler_could_not_read_is_refused<DB: TestDatabase + Stores<Meter>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(TABLE).await;
    for (field, reading) in odd_readings() {
        for way in 0..3 {
            let (mut uow, mut meter) = (begin(&fixture).await, Meter::default());
            let reading = reading.clone();
            let result = match way {
                0 => uow.raise(Measured { reading }),
                1 => uow.raise_after(Measured { reading }, Duration::ZERO),
                _ => {
                    meter.raise(Measured { reading });
                    uow.add(&mut meter).await
                }
            };
            assert_refused(
                uow,
                result,
                ["`meter.measured`", &format!("`reading.{field}")],
            )
            .await;
        }
    }
    assert_eq!(fixture.number(ROWS).await, 0);
}

async fn an_event_without_a_handler_is_refused_except_for_its_depth<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    for (field, reading) in odd_readings() {
        let mut uow = begin(&fixture).await;
        let result = uow.raise(Exported { reading });
        if field == "webhook" {
            uow.commit().await.unwrap();
        } else {
            assert_refused(uow, result, ["`meter.exported`", field]).await;
        }
    }
    assert_eq!(fixture.events().await, 1);
}

async fn a_field_that_could_not_be_loaded_is_refused<DB: TestDatabase + Stores<Meter>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(TABLE).await;
    for (field, reading) in odd_readings() {
        let mut uow = begin(&fixture).await;
        let result = uow
            .add(&mut Meter {
                reading,
                ..Meter::default()
            })
            .await;
        assert_refused(uow, result, ["`reading` of Meter", field]).await;
    }
    let (mut uow, mut meter) = (begin(&fixture).await, Meter::default());
    meter.range.history = vec![1.0, f64::NAN];
    let result = uow.add(&mut meter).await;
    assert_refused(uow, result, ["`history` of Meter", "`[1]`"]).await;
    assert_eq!(fixture.number(ROWS).await, 0);

    let (mut uow, mut meter) = (begin(&fixture).await, Meter::default());
    meter.range.low = Some(f64::NAN);
    let result = uow.add(&mut meter).await;
    if DB::NAME != "PostgreSQL" {
        assert_refused(uow, result, ["`low` of Meter", "NaN"]).await;
    } else {
        uow.commit().await.unwrap();
        let loaded = begin(&fixture).await.get::<Meter>(&0).await.unwrap();
        assert!(loaded.range.low.unwrap().is_nan());
    }
}

#[domain_event(version = 1, name = "refund.wanted")]
#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum RefundWanted {
    Full { order: i64 },
    Partial { order: i64, cents: i64 },
}

#[domain_event(version = 1, name = "report.written", serde = custom)]
#[derive(Serialize)]
struct ReportWritten {}

impl<'de> Deserialize<'de> for ReportWritten {
    fn deserialize<D: Deserializer<'de>>(_: D) -> Result<Self, D::Error> {
        panic!("this event is only published")
    }
}

#[tokio::test]
async fn another_variant_is_refused_and_a_stub_of_deserialize_is_not_called() {
    let fixture = outbox_tests::sqlite().await;
    let mut uow = begin(&fixture).await;
    uow.raise(RefundWanted::Full { order: 7777 }).unwrap();
    uow.raise(ReportWritten {}).unwrap();
    uow.commit().await.unwrap();
    let (mut uow, cents) = (begin(&fixture).await, 7777);
    let result = uow.raise(RefundWanted::Partial { order: 1, cents });
    assert_refused(uow, result, ["`refund.wanted`", "`cents` differs"]).await;
    assert_eq!(fixture.events().await, 2);
}
