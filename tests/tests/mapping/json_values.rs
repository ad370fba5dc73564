//! A save keeps the untouched values of JSON fields, and stores the defaults that their load has generated.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::steps::{count, get, is_sqlite, save};

on_each_database!(
    #[ci(all)]
    generated_defaults_are_stored_without_an_event,
    #[ci(all)]
    changed_rows_keep_an_unknown_variant,
);

#[derive(Serialize, Deserialize, PartialEq)]
enum Zone {
    City,
    #[serde(other)]
    Unknown,
}

#[derive(Serialize, Deserialize, PartialEq)]
struct Label {
    zone: Zone,
    copies: u8,
    #[serde(default = "Uuid::now_v7")]
    code: Uuid,
}

#[domain_event(version = 1, name = "pallet.repacked")]
struct Repacked {}

#[entity]
struct Carton {
    id: i64,
    #[entity(json)]
    label: Label,
}

#[value_object]
struct Sack {
    weight: i64,
    #[value_object(json)]
    label: Label,
}

#[aggregate(events(Repacked), require_event)]
struct Pallet {
    id: i64,
    #[aggregate(json)]
    label: Label,
    #[aggregate(children = "carton", order_by = "id")]
    cartons: Vec<Carton>,
    #[aggregate(children = "sack", position = "place")]
    sacks: Vec<Sack>,
    #[aggregate(children = "loose_sack", order_by = "weight")]
    loose: Vec<Sack>,
    root: AggregateRoot,
}

type Change = fn(&mut Pallet);

impl Pallet {
    fn labels(&mut self) -> impl Iterator<Item = &mut Label> {
        let sacks = self.sacks.iter_mut().chain(&mut self.loose);
        (sacks.map(|sack| &mut sack.label))
            .chain(self.cartons.iter_mut().map(|carton| &mut carton.label))
            .chain([&mut self.label])
    }

    fn codes(&mut self) -> Vec<Uuid> {
        self.labels().map(|label| label.code).collect()
    }
}

async fn create<DB: TestDatabase + Stores<Pallet>>(fixture: &Fixture<DB>) -> Pallet {
    let json = if is_sqlite::<DB>() { "text" } else { "jsonb" };
    let label = r#"'{"zone": "Island", "copies": 1}'"#;
    let tables = format!(
        "CREATE TABLE pallet (id bigint PRIMARY KEY, label {json}, version bigint);
        CREATE TABLE carton (id bigint PRIMARY KEY, pallet_id bigint, label {json});
        CREATE TABLE sack (pallet_id bigint, place int, weight bigint, label {json});
        CREATE TABLE loose_sack (pallet_id bigint, weight bigint, label {json});
        INSERT INTO pallet VALUES (1, {label}, 1);
        INSERT INTO carton VALUES (1, 1, {label});
        INSERT INTO sack VALUES (1, 0, 5, {label}), (1, 1, 5, {label});
        INSERT INTO loose_sack VALUES (1, 5, {label}), (1, 6, {label})"
    );
    fixture.run_sql(&tables).await;
    get(fixture, &1).await.unwrap()
}

async fn islands<DB: TestDatabase>(fixture: &Fixture<DB>) -> i64 {
    let labels = ["pallet", "carton", "sack", "loose_sack"]
        .map(|table| format!("SELECT CAST(label AS text) AS label FROM {table}"))
        .join(" UNION ALL ");
    let rows = format!("({labels}) AS labels WHERE label LIKE '%Island%'");
    count(fixture, &rows).await
}

async fn generated_defaults_are_stored_without_an_event<DB: TestDatabase + Stores<Pallet>>(
    fixture: Fixture<DB>,
) {
    let mut pallet = create(&fixture).await;
    save(&fixture, &mut pallet).await.unwrap();
    let mut loaded: Pallet = get(&fixture, &1).await.unwrap();
    assert_eq!(loaded.codes(), pallet.codes());
    assert_eq!(islands(&fixture).await, 6);

    // The rows of the values are found, although the first save has changed them.
    pallet.sacks.remove(0);
    pallet.loose.remove(0);
    pallet.raise(Repacked {});
    save(&fixture, &mut pallet).await.unwrap();
    let mut loaded: Pallet = get(&fixture, &1).await.unwrap();
    assert_eq!(loaded.codes(), pallet.codes());
    assert_eq!(islands(&fixture).await, 4);
}

async fn changed_rows_keep_an_unknown_variant<DB: TestDatabase + Stores<Pallet>>(
    fixture: Fixture<DB>,
) {
    let mut pallet = create(&fixture).await;
    let changes: [(Change, i64); 5] = [
        (|pallet| pallet.sacks.reverse(), 6),
        (|pallet| pallet.loose[1].weight += 1, 6),
        (|pallet| pallet.labels().for_each(|it| it.copies += 1), 6),
        (|pallet| pallet.label.zone = Zone::City, 5),
        (|pallet| pallet.label.zone = Zone::Unknown, 5),
    ];
    for (change, expected) in changes {
        change(&mut pallet);
        pallet.raise(Repacked {});
        save(&fixture, &mut pallet).await.unwrap();
        let mut loaded: Pallet = get(&fixture, &1).await.unwrap();
        assert!(loaded.labels().eq(pallet.labels()));
        assert_eq!(islands(&fixture).await, expected);
    }
}
