//! Rows that load, but that no statement finds, because the type of a key changes the stored value.

use std::collections::BTreeMap;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use super::{NOT_NORMALIZED, Row, check};
use crate::steps::{begin, is_postgres, run_one_of};

on_each_database!(
    #[ci(all)]
    each_key_that_a_load_changes_is_reported,
    #[ci(all)]
    a_column_that_ignores_case_finds_its_rows,
);

#[aggregate(table = "hall", unique(alias))]
pub struct Hall {
    id: Row,
    #[aggregate(json)]
    tags: Vec<String>,
    /// It is no key, so it can have any form.
    motto: Row,
    alias: Option<Row>,
    #[aggregate(children = "hall_door", parent = "hall_id")]
    doors: BTreeMap<Row, Door>,
    root: AggregateRoot,
}

#[entity]
pub struct Door {
    id: Row,
    #[entity(children = "hall_bolt", parent = ["hall_id", "door_id"])]
    bolt: Option<Bolt>,
}

#[entity]
pub struct Bolt {
    id: Row,
}

fn tables(text: &str, alias: &str) -> String {
    format!(
        "CREATE TABLE hall (id {text} PRIMARY KEY, tags jsonb, motto text, alias {alias} UNIQUE, version bigint);
         CREATE TABLE hall_door (hall_id {text}, id {text}, PRIMARY KEY (hall_id, id));
         CREATE TABLE hall_bolt (hall_id {text}, door_id {text}, id {text}, PRIMARY KEY (hall_id, door_id));
         INSERT INTO hall VALUES
            ('a', '[]', 'Secret', 'a', 1), ('B', '[]', 'x', NULL, 1), ('c', '[]', 'x', 'Secret', 1),
            ('d', '[]', 'x', NULL, 1), ('e', '[]', 'x', NULL, 1);
         INSERT INTO hall_door VALUES ('a', 'x'), ('d', 'Secret'), ('e', 'x');
         INSERT INTO hall_bolt VALUES ('a', 'x', 'y'), ('e', 'x', 'Secret')"
    )
}

async fn each_key_that_a_load_changes_is_reported<DB: TestDatabase + Stores<Hall>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&tables("text", "text")).await;
    // Two rows have one id, and two children have one key in their map.
    let twins = "
        INSERT INTO hall VALUES ('b', '[]', 'x', NULL, 1), ('f', '[]', 'x', NULL, 1);
        INSERT INTO hall_door VALUES ('f', 'x'), ('f', 'X')";
    fixture.run_sql(twins).await;
    let report = check(&fixture, |_: &Hall| Ok(())).await;
    let causes = Vec::from_iter(
        report
            .causes()
            .map(|(cause, count, ids)| (cause.to_owned(), count, ids.concat())),
    );
    let changed =
        |place: &str, id: &str| (format!("table {place} {NOT_NORMALIZED}"), 1, id.to_owned());
    let twins = "table `hall_door`: a value can't be decoded: the field `doors` is a map, but several rows of the table \
        `hall_door` have the same key in it; delete all but one of them, and add a primary key";
    let expected = [
        changed("`hall_bolt`: column id", "e"),
        (twins.to_owned(), 1, "f".to_owned()),
        changed("`hall_door`: column id", "d"),
        changed("`hall`: column alias", "c"),
        changed("`hall`: column id", "b"),
    ];
    assert_eq!((report.checked(), causes), (7, expected.to_vec()));
    assert!(!format!("{report:?}").to_lowercase().contains("secret"));
}

async fn a_column_that_ignores_case_finds_its_rows<DB: TestDatabase + Stores<Hall>>(
    fixture: Fixture<DB>,
) {
    if is_postgres::<DB>() {
        let types = "CREATE EXTENSION citext;
            CREATE COLLATION any_case (provider = icu, locale = 'und-u-ks-level2', deterministic = false)";
        fixture.run_sql(types).await;
    }
    let (sqlite, mysql) = (
        "text COLLATE NOCASE",
        "VARCHAR(9) COLLATE utf8mb4_general_ci",
    );
    let postgres = tables("text COLLATE any_case", "citext");
    run_one_of(
        &fixture,
        &postgres,
        &tables(sqlite, sqlite),
        &tables(mysql, mysql),
    )
    .await;
    let report = check(&fixture, |_: &Hall| Ok(())).await;
    assert_eq!(
        report.to_string(),
        "Hall: 0 of 5 stored aggregates failed the check"
    );

    let (mut uow, row) = (begin(&fixture).await, |text: &str| Row(text.to_owned()));
    uow.get::<Hall>(&row("b")).await.unwrap();
    let found = uow.find_by(Hall::by_alias(&row("secret"))).await.unwrap();
    assert_eq!(found.unwrap().id, row("c"));
}
