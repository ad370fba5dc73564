//! Children that refer to a surrogate key, positions from 1, a nested optional value object, and an `integer` version.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, assert_tables_fit, begin, count, get, is_sqlite, remove, save};

on_each_database!(
    children_refer_to_a_column_that_is_not_the_id,
    an_optional_value_object_is_none_only_if_all_its_columns_are_null,
    null_in_a_json_column_is_none,
    an_aggregate_can_have_several_unique_keys,
);

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Activity {
    kind: String,
    location: String,
    voyage: Option<String>,
}

type NextActivity = Option<Activity>;

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Delivery {
    misdirected: bool,
    #[value_object(embed, prefix = "expected_")]
    next: NextActivity,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Leg {
    destination: String,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Seal {
    id: String,
    day: i32,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Booking {
    carrier: String,
    number: i32,
}

#[aggregate(table = "cargo", unique(reference), unique(booking))]
#[derive(Debug)]
pub struct Cargo {
    #[aggregate(id)]
    tracking_id: String,
    reference: Option<String>,
    #[aggregate(embed)]
    booking: Booking,
    #[aggregate(embed)]
    delivery: Delivery,
    #[aggregate(json)]
    notes: Option<Vec<String>>,
    #[aggregate(
        children = "leg",
        references = "id",
        position = "leg_index",
        first_position = 1
    )]
    legs: Vec<Leg>,
    #[aggregate(children = "seal", references = "id", order_by = "day")]
    seals: Vec<Seal>,
    root: AggregateRoot,
}

trait CargoDb: TestDatabase + Stores<Cargo> {}

impl<DB: TestDatabase + Stores<Cargo>> CargoDb for DB {}

/// Creates the tables, and the cargos `A` and `B`.
async fn create<DB: CargoDb>(fixture: &Fixture<DB>) {
    let (surrogate, json) = match is_sqlite::<DB>() {
        false => ("bigserial", "jsonb"),
        true => ("INTEGER", "TEXT"),
    };
    let tables = format!(
        "CREATE TABLE cargo (
             id {surrogate} PRIMARY KEY, tracking_id text NOT NULL UNIQUE, reference text UNIQUE,
             booking_carrier text NOT NULL, booking_number integer NOT NULL, delivery_misdirected boolean NOT NULL,
             delivery_expected_kind text, delivery_expected_location text, delivery_expected_voyage text,
             notes {json}, version integer NOT NULL, UNIQUE (booking_number, booking_carrier));
         CREATE TABLE leg (
             id {surrogate} PRIMARY KEY, cargo_id bigint NOT NULL REFERENCES cargo, destination text NOT NULL,
             leg_index integer NOT NULL CHECK (leg_index > 0), UNIQUE (cargo_id, leg_index));
         CREATE TABLE seal (
             cargo_id bigint NOT NULL REFERENCES cargo, id text NOT NULL, day integer NOT NULL,
             PRIMARY KEY (cargo_id, id))"
    );
    fixture.run_sql(&tables).await;
    let mut uow = begin(fixture).await;
    for (number, tracking_id) in [(1, "A"), (2, "B")] {
        uow.add(&mut cargo(tracking_id, number)).await.unwrap();
    }
    uow.commit().await.unwrap();
}

fn leg(destination: &str) -> Leg {
    let destination = destination.to_owned();
    Leg { destination }
}

fn seal(id: &str, day: i32) -> Seal {
    let id = id.to_owned();
    Seal { id, day }
}

fn booking(number: i32) -> Booking {
    let carrier = "Line".to_owned();
    Booking { carrier, number }
}

fn cargo(tracking_id: &str, number: i32) -> Cargo {
    Cargo {
        tracking_id: tracking_id.to_owned(),
        reference: Some(format!("ref {tracking_id}")),
        booking: booking(number),
        delivery: Delivery {
            misdirected: false,
            next: None,
        },
        notes: Some(vec!["fragile".to_owned()]),
        legs: vec![leg("Tokyo"), leg("Hamburg")],
        seals: vec![seal("z", 1), seal("a", 2)],
        root: AggregateRoot::new(),
    }
}

async fn load<DB: CargoDb>(fixture: &Fixture<DB>, tracking_id: &str) -> Result<Cargo> {
    get::<Cargo, DB>(fixture, &tracking_id.to_owned()).await
}

async fn children_refer_to_a_column_that_is_not_the_id<DB: CargoDb>(fixture: Fixture<DB>) {
    create(&fixture).await;
    assert_tables_fit(&fixture, file!()).await;
    let mut changed = load(&fixture, "B").await.unwrap();
    assert_eq!(changed.seals, [seal("z", 1), seal("a", 2)]);
    changed.legs.insert(1, leg("Dallas"));
    changed.seals = vec![seal("a", 3), seal("m", 2)];
    save(&fixture, &mut changed).await.unwrap();
    let legs = "SELECT tracking_id || leg_index || ' ' || destination
                FROM cargo JOIN leg ON cargo_id = cargo.id ORDER BY tracking_id, leg_index";
    let expected = [
        "A1 Tokyo",
        "A2 Hamburg",
        "B1 Tokyo",
        "B2 Dallas",
        "B3 Hamburg",
    ];
    assert_eq!(fixture.texts(legs).await, expected);

    let mut loaded = load(&fixture, "B").await.unwrap();
    assert_eq!(loaded.legs, changed.legs);
    assert_eq!(loaded.seals, [seal("m", 2), seal("a", 3)]);
    assert_eq!(loaded.root().version(), 2);

    let mut second = cargo("B", 3);
    second.reference = None;
    let error = add(&fixture, &mut second).await.unwrap_err();
    assert!(matches!(error, Error::AlreadyExists { .. }), "{error:?}");
    assert_eq!(fixture.texts(legs).await, expected);

    remove(&fixture, &mut loaded).await.unwrap();
    assert_eq!(count(&fixture, "leg").await, 2);
    let other = load(&fixture, "A").await.unwrap();
    assert_eq!(other.seals, [seal("z", 1), seal("a", 2)]);
}

async fn an_optional_value_object_is_none_only_if_all_its_columns_are_null<DB: CargoDb>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let activity = Activity {
        kind: "load".to_owned(),
        location: "Tokyo".to_owned(),
        voyage: None,
    };
    let mut cargo = load(&fixture, "A").await.unwrap();
    for (next, rows) in [(Some(activity), 1), (None, 0)] {
        cargo.delivery.next = next;
        save(&fixture, &mut cargo).await.unwrap();
        assert_eq!(load(&fixture, "A").await.unwrap().delivery, cargo.delivery);
        let filled = "cargo WHERE delivery_expected_location IS NOT NULL";
        assert_eq!(count(&fixture, filled).await, rows);
    }
    for ([kind, location, voyage], missing) in [
        (["'load'", "NULL", "NULL"], "delivery_expected_location"),
        (["NULL", "'Tokyo'", "NULL"], "delivery_expected_kind"),
        (["NULL", "NULL", "'V1'"], "delivery_expected_"),
    ] {
        let sql = format!(
            "UPDATE cargo
             SET delivery_expected_kind = {kind}, delivery_expected_location = {location},
             delivery_expected_voyage = {voyage}"
        );
        fixture.run_sql(&sql).await;
        let error = load(&fixture, "A").await.unwrap_err();
        assert!(format!("{error:?}").contains(missing), "{error:?}");
    }
}

async fn null_in_a_json_column_is_none<DB: CargoDb>(fixture: Fixture<DB>) {
    create(&fixture).await;
    assert!(load(&fixture, "A").await.unwrap().notes.is_some());
    for null in ["NULL", "'null'"] {
        let sql = format!("UPDATE cargo SET notes = {null}");
        fixture.run_sql(&sql).await;
        assert_eq!(load(&fixture, "A").await.unwrap().notes, None, "{null}");
    }
}

async fn an_aggregate_can_have_several_unique_keys<DB: CargoDb>(fixture: Fixture<DB>) {
    create(&fixture).await;
    let mut uow = begin(&fixture).await;
    for (key, expected) in [
        (Cargo::by_reference("ref B"), Some("B")),
        (Cargo::by_reference("ref C"), None),
        (Cargo::by_booking(&booking(1)), Some("A")),
        (Cargo::by_booking(&booking(3)), None),
    ] {
        let found = uow.find_by(key).await.unwrap();
        assert_eq!(found.map(|cargo| cargo.tracking_id).as_deref(), expected);
    }
}
