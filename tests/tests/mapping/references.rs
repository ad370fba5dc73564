//! Children that refer to a column which the aggregate can change.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::steps::{assert_tables_fit, get, save};

on_each_database!(
    children_follow_a_changed_reference,
    a_written_reference_without_a_foreign_key_is_a_warning,
);

#[entity]
#[derive(Debug, PartialEq)]
pub struct Bin {
    id: i64,
    pieces: i64,
}

#[aggregate(table = "depot")]
pub struct Depot {
    id: i64,
    code: String,
    #[aggregate(
        children = "bin",
        parent = "depot_code",
        references = "code",
        unordered
    )]
    bins: Vec<Bin>,
    root: AggregateRoot,
}

const FOREIGN_KEY: &str = "REFERENCES depot (code) ON UPDATE CASCADE";

fn tables(foreign_key: &str) -> String {
    format!(
        "DROP TABLE IF EXISTS bin;
         DROP TABLE IF EXISTS depot;
         CREATE TABLE depot (id bigint PRIMARY KEY, code text NOT NULL UNIQUE, version bigint NOT NULL);
         CREATE TABLE bin (
             depot_code text NOT NULL {foreign_key}, id bigint, pieces bigint NOT NULL,
             PRIMARY KEY (depot_code, id));
         INSERT INTO depot VALUES (1, 'north', 1);
         INSERT INTO bin VALUES ('north', 1, 10), ('north', 2, 20), ('north', 3, 30)"
    )
}

async fn children_follow_a_changed_reference<DB: TestDatabase + Stores<Depot>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&tables(FOREIGN_KEY)).await;
    let bins = || [(1, 10), (2, 21), (4, 40)].map(|(id, pieces)| Bin { id, pieces });
    let mut depot: Depot = get(&fixture, &1).await.unwrap();
    depot.code = "south".to_owned();
    depot.bins = bins().into();
    save(&fixture, &mut depot).await.unwrap();

    let depot: Depot = get(&fixture, &1).await.unwrap();
    assert_eq!((depot.code.as_str(), &*depot.bins), ("south", &bins()[..]));
}

async fn a_written_reference_without_a_foreign_key_is_a_warning<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (log, _guard) = Log::record();
    for (foreign_key, warnings) in [(FOREIGN_KEY, 0), ("", 1)] {
        fixture.run_sql(&tables(foreign_key)).await;
        log.clear();
        assert_tables_fit(&fixture, file!()).await;
        let text = log.text();
        let found = text.matches("no foreign key on `depot_code`").count();
        assert_eq!(found, warnings, "{text}");
    }
}
