//! Children that share a table, newtypes around lists, integer enums, and positions that are `NULL`.

use std::collections::BTreeSet;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::steps::{
    add, assert_tables_fit, count, get, is_postgres, remove, save, startup_problems,
};

on_each_database!(
    each_field_has_only_the_rows_of_its_discriminator,
    the_generated_tables_store_discriminators,
    an_enum_is_stored_as_its_discriminant,
    a_null_position_stays_until_its_child_moves,
);

#[value_object(stored_as = i16)]
#[derive(Debug, PartialEq)]
pub enum Rating {
    Hidden = -1,
    Plain = 10,
    Featured = 11,
}

#[value_object(children)]
#[derive(Debug, Clone, PartialEq)]
pub struct Remarks(Vec<Remark>);

#[value_object(children)]
#[derive(Debug, Clone, PartialEq)]
pub struct Keywords {
    all: BTreeSet<String>,
}

#[entity]
#[derive(Debug, Clone, PartialEq)]
pub struct Remark {
    id: i64,
    #[entity(
        children = "keyword",
        parent = "owner_id",
        column = "word",
        discriminator(kind = "remark")
    )]
    keywords: Keywords,
}

#[aggregate]
pub struct Essay {
    id: i64,
    rating: Rating,
    #[aggregate(children = "remark", parent = "owner_id", position = "place")]
    #[aggregate(discriminator(owner_type = r"App\Essay's $1 #2 ?", stage = 1))]
    approved: Remarks,
    #[aggregate(children = "remark", parent = "owner_id", position = "place")]
    #[aggregate(discriminator(owner_type = r"App\Essay's $1 #2 ?", stage = 0))]
    pending: Remarks,
    root: AggregateRoot,
}

#[aggregate]
pub struct Photo {
    id: i64,
    #[aggregate(children = "remark", parent = "owner_id", position = "place")]
    #[aggregate(discriminator("owner_type" = "Photo", stage = 1))]
    remarks: Vec<Remark>,
    #[aggregate(
        children = "keyword",
        parent = "owner_id",
        column = "word",
        discriminator(kind = "photo")
    )]
    keywords: Keywords,
    root: AggregateRoot,
}

async fn create<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let (types, kind) = match is_postgres::<DB>() {
        true => ("CREATE TYPE kind AS ENUM ('remark', 'photo');", "kind"),
        false => ("", "varchar(10)"),
    };
    let tables = format!(
        "{types}CREATE TABLE essay (id bigint PRIMARY KEY, rating smallint, version bigint);
        CREATE TABLE photo (id bigint PRIMARY KEY, version bigint);
        CREATE TABLE remark (id bigint PRIMARY KEY, owner_type varchar(30), owner_id bigint, stage integer, place integer);
        CREATE INDEX by_owner ON remark (owner_type, owner_id);
        CREATE TABLE keyword (kind {kind}, owner_id bigint, word varchar(10), PRIMARY KEY (kind, owner_id, word))"
    );
    fixture.run_sql(&tables).await;
}

fn keywords(word: &str) -> Keywords {
    Keywords {
        all: [word.to_owned()].into(),
    }
}

fn remark(id: i64) -> Remark {
    Remark {
        id,
        keywords: keywords("a"),
    }
}

fn essay() -> Essay {
    Essay {
        id: 1,
        rating: Rating::Featured,
        approved: Remarks(vec![remark(1)]),
        pending: Remarks(vec![remark(2), remark(3)]),
        root: AggregateRoot::new(),
    }
}

async fn change_and_remove_an_essay<DB: TestDatabase + Stores<Essay>>(fixture: &Fixture<DB>) {
    add(fixture, &mut essay()).await.unwrap();
    let types = fixture
        .texts("SELECT owner_type FROM remark WHERE id = 1")
        .await;
    assert_eq!(types, [r"App\Essay's $1 #2 ?"]);
    let mut essay: Essay = get(fixture, &1).await.unwrap();
    essay.approved.0[0].keywords = keywords("b");
    essay.approved.0.insert(0, essay.pending.0.remove(0));
    save(fixture, &mut essay).await.unwrap();
    let loaded: Essay = get(fixture, &1).await.unwrap();
    assert_eq!(loaded.approved, essay.approved);
    assert_eq!(loaded.pending.0, [remark(3)]);
    remove(fixture, &mut essay).await.unwrap();
}

async fn each_field_has_only_the_rows_of_its_discriminator<
    DB: TestDatabase + Stores<Essay> + Stores<Photo>,
>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let (log, _guard) = Log::record();
    assert_tables_fit(&fixture, file!()).await;
    assert!(!log.text().contains(file!()), "{}", log.text());
    let mut photo = Photo {
        id: 1,
        remarks: vec![remark(4)],
        keywords: keywords("a"),
        root: AggregateRoot::new(),
    };
    add(&fixture, &mut photo).await.unwrap();
    change_and_remove_an_essay(&fixture).await;
    let loaded: Photo = get(&fixture, &1).await.unwrap();
    assert_eq!(
        (loaded.remarks, loaded.keywords),
        (photo.remarks, photo.keywords)
    );
    assert_eq!(count(&fixture, "remark").await, 1);
    assert_eq!(count(&fixture, "keyword").await, 2);
    if is_postgres::<DB>() {
        fixture
            .run_sql("ALTER TYPE kind RENAME VALUE 'photo' TO 'image'")
            .await;
        let problems = startup_problems(&fixture, file!()).await;
        assert!(problems[0].contains("lacks the label `photo`"));
    }
}

async fn the_generated_tables_store_discriminators<DB: TestDatabase + Stores<Essay>>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(&fixture.outbox.table_sql::<Essay>()).await;
    change_and_remove_an_essay(&fixture).await;
}

async fn an_enum_is_stored_as_its_discriminant<DB: TestDatabase + Stores<Essay>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    add(&fixture, &mut essay()).await.unwrap();
    assert_eq!(count(&fixture, "essay WHERE rating = 11").await, 1);
    fixture.run_sql("UPDATE essay SET rating = -1").await;
    let essay: Essay = get(&fixture, &1).await.unwrap();
    assert_eq!(essay.rating, Rating::Hidden);
    fixture.run_sql("UPDATE essay SET rating = 5").await;
    let error = format!("{:?}", get::<Essay, DB>(&fixture, &1).await.err());
    assert!(error.contains("one of [-1, 10, 11]"), "{error}");
}

async fn a_null_position_stays_until_its_child_moves<DB: TestDatabase + Stores<Photo>>(
    fixture: Fixture<DB>,
) {
    create(&fixture).await;
    let rows = "INSERT INTO photo VALUES (1, 1);
        INSERT INTO remark VALUES (1, 'Photo', 1, 1, 10), (2, 'Photo', 1, 1, 20), (3, 'Photo', 1, 1, NULL),
            (4, 'Photo', 1, 1, NULL)";
    fixture.run_sql(rows).await;
    let places_after = async |change: fn(&mut Vec<Remark>)| {
        let mut photo: Photo = get(&fixture, &1).await.unwrap();
        change(&mut photo.remarks);
        save(&fixture, &mut photo).await.unwrap();
        let places = "SELECT coalesce(CAST(place AS text), '-') FROM remark ORDER BY id";
        fixture.texts(places).await.join(" ")
    };
    assert_eq!(places_after(|_| {}).await, "10 20 - -");
    assert_eq!(
        places_after(|all| all.push(remark(5))).await,
        "10 20 - - 21"
    );
    assert_eq!(places_after(|all| drop(all.remove(0))).await, "10 20 - 21");
    assert_eq!(places_after(|all| all.rotate_left(1)).await, "0 1 3 2");
}
