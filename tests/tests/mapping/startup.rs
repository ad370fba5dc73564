//! The startup check of child tables, optional value objects, the database's columns, sequences and unique keys.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::steps::{assert_tables_fit, is_mysql, is_postgres, startup_problems};

on_each_database!(
    #[slow]
    each_wrong_table_is_refused_at_startup,
    a_missing_column_does_not_hide_a_wrong_type,
    #[slow]
    unsuitable_indexes_and_generated_columns_of_the_root_are_warnings,
);

#[value_object]
pub struct Insurance {
    company: String,
}

#[entity]
pub struct Parcel {
    #[entity(generated)]
    id: i64,
    grams: i64,
}

#[aggregate(table = "shipment", archive = "deleted_at", unique(code))]
#[allow(dead_code, reason = "only its tables are checked")]
pub struct Shipment {
    #[aggregate(sequence = "shipment_numbers")]
    id: i64,
    code: String,
    weight: i64,
    #[aggregate(embed)]
    insurance: Option<Insurance>,
    #[aggregate(read_only)]
    created: i64,
    #[aggregate(children = "parcel", position = "position")]
    parcels: Vec<Parcel>,
    root: AggregateRoot,
}

const SEQUENCE: &str = "CREATE SEQUENCE shipment_numbers;";
const IDENTITY: &str = "GENERATED ALWAYS AS IDENTITY";
const PARENT_INDEX: &str = "CREATE INDEX by_parent ON parcel (shipment_id);";
const PARTIAL: &str = "WHERE deleted_at IS NULL";

/// Creates tables that fit, except that `right` is replaced by `wrong`.
async fn create<DB: TestDatabase>(fixture: &Fixture<DB>, right: &str, wrong: &str) {
    let (sequence, identity, time) = match is_postgres::<DB>() {
        true => (SEQUENCE, IDENTITY, "timestamptz"),
        false if is_mysql::<DB>() => ("", "", "datetime(6)"),
        false => ("", "", "text"),
    };
    let tables = format!(
        "{sequence}
         CREATE TABLE shipment (
             id bigint PRIMARY KEY, code text NOT NULL, weight bigint NOT NULL, insurance_company text,
             created bigint NOT NULL DEFAULT 0, deleted_at {time}, version bigint NOT NULL);
         CREATE UNIQUE INDEX by_code ON shipment (code) {PARTIAL};
         CREATE TABLE parcel (
             id bigint {identity} PRIMARY KEY, shipment_id bigint NOT NULL, grams bigint NOT NULL,
             position integer NOT NULL);
         {PARENT_INDEX}"
    );
    assert!(tables.contains(right), "{right}");
    let mut tables = tables.replace(right, wrong);
    if is_mysql::<DB>() {
        // A generated column takes the place of the condition.
        for archive in ["deleted_at", "removed_at"] {
            let condition = format!(") WHERE {archive} IS NULL");
            let columns =
                format!("is_live boolean AS (if({archive} IS NULL, true, NULL)), version bigint");
            if tables.contains(&condition) {
                tables = tables
                    .replace(&condition, ", is_live)")
                    .replace("version bigint", &columns);
            }
        }
    }
    for table in ["parcel", "other", "shipment"] {
        let sql = format!("DROP TABLE IF EXISTS {table}");
        fixture.run_sql(&sql).await;
    }
    if is_postgres::<DB>() {
        let sql = "DROP SEQUENCE IF EXISTS shipment_numbers";
        fixture.run_sql(sql).await;
    }
    fixture.run_sql(tables.trim()).await;
}

/// A part of the right tables, its replacement, and the words that the report must contain.
type Mistake = (&'static str, &'static str, &'static [&'static str]);

const MISTAKES: &[Mistake] = &[
    ("parcel", "other", &["`parcel`", "does not exist"]),
    ("grams", "mass", &["`parcel`", "`grams`"]),
    ("shipment_id", "owner_id", &["`parcel`", "`shipment_id`"]),
    ("position", "place", &["`parcel`", "`position`"]),
    (
        "grams bigint",
        "grams text",
        &["`parcel`", "`grams`", "i64"],
    ),
    (
        "insurance_company text",
        "insurance_company text NOT NULL",
        &["`insurance_company`", "NULL"],
    ),
    ("created", "made", &["`created`"]),
    ("created bigint", "created text", &["`created`", "i64"]),
    ("deleted_at", "removed_at", &["`deleted_at`"]),
    (
        "grams bigint NOT NULL",
        "grams bigint GENERATED ALWAYS AS (shipment_id * 2) STORED",
        &["`grams`", "read_only"],
    ),
    (
        "position integer",
        "position text",
        &["`position`", "integer column"],
    ),
    (
        ", version",
        " NOT NULL, version",
        &["`deleted_at`", "NOT NULL"],
    ),
    ("UNIQUE INDEX", "INDEX", &["code", "unique"]),
    ("(code)", "(code, weight)", &["code", "unique"]),
];

const MISTAKES_ON_POSTGRES: &[Mistake] = &[
    (SEQUENCE, "", &["shipment_numbers"]),
    (IDENTITY, "", &["`parcel`", "`id`"]),
    ("timestamptz", "boolean", &["`deleted_at`"]),
];

async fn each_wrong_table_is_refused_at_startup<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut mistakes = MISTAKES.to_vec();
    if is_postgres::<DB>() {
        mistakes.extend(MISTAKES_ON_POSTGRES);
    }
    let mut unreported = Vec::new();
    for (right, wrong, words) in mistakes {
        create(&fixture, right, wrong).await;
        let problems = startup_problems(&fixture, file!()).await;
        if problems.len() != 1 || !words.iter().all(|word| problems[0].contains(word)) {
            unreported.push((right, wrong, problems));
        }
    }
    assert!(unreported.is_empty(), "{unreported:#?}");
}

async fn a_missing_column_does_not_hide_a_wrong_type<DB: TestDatabase>(fixture: Fixture<DB>) {
    create(
        &fixture,
        "weight bigint NOT NULL, insurance_company",
        "weight text, insurer",
    )
    .await;
    let problems = startup_problems(&fixture, file!()).await;
    assert_eq!(problems.len(), 2, "{problems:#?}");
    assert!(problems[0].contains("`insurance_company`"), "{problems:#?}");
    assert!(problems[1].contains("`weight`"), "{problems:#?}");
}

async fn unsuitable_indexes_and_generated_columns_of_the_root_are_warnings<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (log, _guard) = Log::record();
    for (right, wrong, column) in [
        ("", "", None),
        ("timestamptz", "timestamp", None),
        (PARENT_INDEX, "", Some("shipment_id")),
        ("(shipment_id)", "(grams, shipment_id)", Some("shipment_id")),
        (PARTIAL, "", Some("code")),
        (
            " PRIMARY KEY, shipment_id",
            ", shipment_id",
            Some("`shipment_id`, `id`"),
        ),
        ("position integer", "note text, position integer", None),
        // A program that only loads such an aggregate works.
        (" DEFAULT 0", "", Some("`created`")),
        (
            "position integer",
            "note text NOT NULL, position integer",
            Some("`note`"),
        ),
        (
            "weight bigint NOT NULL",
            "weight bigint GENERATED ALWAYS AS (created * 2) STORED",
            Some("weight"),
        ),
    ] {
        if right == "timestamptz" && !is_postgres::<DB>() {
            continue;
        }
        create(&fixture, right, wrong).await;
        log.clear();
        assert_tables_fit(&fixture, file!()).await;
        let text = log.text();
        let is_warning = |line: &&str| line.contains("WARN") && line.contains(file!());
        let warnings: Vec<_> = text.lines().filter(is_warning).collect();
        assert_eq!(warnings.len(), column.iter().len(), "{right}: {text}");
        if let Some(column) = column {
            assert!(warnings[0].contains(column), "{text}");
        }
    }
}
