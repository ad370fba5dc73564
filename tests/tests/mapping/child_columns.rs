//! The column types and field attributes of an entity.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::steps::{add, assert_tables_fit, get, run_one_of, save};

on_each_database!(each_kind_of_column_of_a_child_is_loaded_unchanged);

#[derive(Debug, Clone, Copy, PartialEq, sqlx::Type)]
#[sqlx(type_name = "quality", rename_all = "lowercase")]
pub enum Quality {
    Good,
    Poor,
}

#[value_object(id)]
#[derive(Debug, Clone, PartialEq)]
pub struct SampleKey {
    site: String,
    number: i32,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Interval {
    low: f64,
    high: f64,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Sample {
    #[entity(id, embed)]
    key: SampleKey,
    quality: Quality,
    #[entity(column = "order")]
    large: i64,
    is_valid: bool,
    device: Option<Uuid>,
    raw: Vec<u8>,
    taken_at: OffsetDateTime,
    #[entity(embed)]
    range: Option<Interval>,
    #[entity(json)]
    notes: Option<Vec<String>>,
    #[entity(read_only, column = "twice")]
    doubled: i32,
    #[entity(skip)]
    is_selected: bool,
}

#[aggregate(table = "lab_test")]
#[derive(Debug)]
pub struct LabTest {
    id: Uuid,
    #[aggregate(children = "sample", unordered)]
    samples: Vec<Sample>,
    #[aggregate(read_only, json)]
    labels: Vec<String>,
    #[aggregate(read_only, embed)]
    normal: Interval,
    root: AggregateRoot,
}

const POSTGRES: &str = r#"
    CREATE TYPE quality AS ENUM ('good', 'poor');
    CREATE DOMAIN site AS varchar(20);
    CREATE TABLE lab_test (
        id uuid PRIMARY KEY, version bigint NOT NULL, labels jsonb NOT NULL DEFAULT '["new"]',
        normal_low float8 NOT NULL DEFAULT 1, normal_high float8 NOT NULL DEFAULT 2);
    CREATE TABLE sample (
        lab_test_id uuid NOT NULL REFERENCES lab_test, site site NOT NULL, number integer NOT NULL,
        quality quality NOT NULL, "order" bigint NOT NULL, is_valid boolean NOT NULL, device uuid,
        raw bytea NOT NULL, taken_at timestamptz NOT NULL, range_low float8, range_high float8, notes json,
        twice integer GENERATED ALWAYS AS (number * 2) STORED, PRIMARY KEY (lab_test_id, site, number))"#;

const MYSQL: &str = r#"
    CREATE TABLE lab_test (
        id BINARY(16) PRIMARY KEY, version BIGINT NOT NULL, labels JSON NOT NULL DEFAULT ('["new"]'),
        normal_low DOUBLE NOT NULL DEFAULT 1, normal_high DOUBLE NOT NULL DEFAULT 2);
    CREATE TABLE sample (
        lab_test_id BINARY(16) NOT NULL, site VARCHAR(20) NOT NULL, number INT NOT NULL,
        quality ENUM('good', 'poor') NOT NULL, `order` BIGINT NOT NULL, is_valid BOOLEAN NOT NULL,
        device BINARY(16), raw BLOB NOT NULL, taken_at DATETIME(6) NOT NULL, range_low DOUBLE, range_high DOUBLE,
        notes JSON, twice INT GENERATED ALWAYS AS (number * 2) STORED,
        PRIMARY KEY (lab_test_id, site, number), FOREIGN KEY (lab_test_id) REFERENCES lab_test (id))"#;

const SQLITE: &str = r#"
    CREATE TABLE lab_test (
        id BLOB PRIMARY KEY, version INTEGER NOT NULL, labels TEXT NOT NULL DEFAULT '["new"]',
        normal_low REAL NOT NULL DEFAULT 1, normal_high REAL NOT NULL DEFAULT 2);
    CREATE TABLE sample (
        lab_test_id BLOB NOT NULL REFERENCES lab_test, site TEXT NOT NULL, number INTEGER NOT NULL,
        quality TEXT NOT NULL, "order" INTEGER NOT NULL, is_valid BOOLEAN NOT NULL, device BLOB,
        raw BLOB NOT NULL, taken_at TEXT NOT NULL, range_low REAL, range_high REAL, notes TEXT,
        twice INTEGER GENERATED ALWAYS AS (number * 2) STORED, PRIMARY KEY (lab_test_id, site, number))"#;

fn sample(site: &str, number: i32) -> Sample {
    Sample {
        key: SampleKey {
            site: site.to_owned(),
            number,
        },
        quality: Quality::Good,
        large: 0,
        is_valid: false,
        device: None,
        raw: Vec::new(),
        taken_at: OffsetDateTime::UNIX_EPOCH,
        range: None,
        notes: None,
        doubled: number * 2,
        is_selected: false,
    }
}

fn filled(sample: &Sample) -> Sample {
    Sample {
        quality: Quality::Poor,
        large: i64::MAX,
        is_valid: true,
        device: Some(Uuid::from_u128(u128::MAX)),
        raw: vec![0, 255, b'"', b'\\'],
        taken_at: OffsetDateTime::from_unix_timestamp_nanos(1_700_000_000_123_456_000).unwrap(),
        range: Some(Interval {
            low: 0.1 + 0.2,
            high: f64::MAX,
        }),
        notes: Some(vec![r#"(é, "NULL") {'\'}"#.to_owned()]),
        ..sample.clone()
    }
}

async fn each_kind_of_column_of_a_child_is_loaded_unchanged<DB: TestDatabase + Stores<LabTest>>(
    fixture: Fixture<DB>,
) {
    run_one_of(&fixture, POSTGRES, SQLITE, MYSQL).await;
    assert_tables_fit(&fixture, file!()).await;
    let id = Uuid::from_u128(1);
    // In the order of their ids, which is the order of a load.
    let mut samples = vec![sample("a", 2), filled(&sample("a", 10)), sample("b", 2)];
    let (low, high) = (0.0, 0.0);
    let mut test = LabTest {
        id,
        samples: samples.iter().rev().cloned().collect(),
        labels: Vec::new(),
        normal: Interval { low, high },
        root: AggregateRoot::new(),
    };
    add(&fixture, &mut test).await.unwrap();
    let mut test = get::<LabTest, DB>(&fixture, &id).await.unwrap();
    assert_eq!(test.samples, samples);

    samples = vec![filled(&samples[0]), sample("a", 10)];
    test.samples.clone_from(&samples);
    (test.samples[0].doubled, test.samples[0].is_selected) = (-1, true);
    (test.labels, test.normal) = (Vec::new(), Interval { low, high });
    save(&fixture, &mut test).await.unwrap();
    let test = get::<LabTest, DB>(&fixture, &id).await.unwrap();
    assert_eq!(test.samples, samples);
    assert_eq!(test.labels, ["new"]);
    assert_eq!((test.normal.low, test.normal.high), (1.0, 2.0));
}
