//! Enums, newtypes, `rename_all`, and the statements for new tables.

use std::collections::BTreeSet;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, assert_tables_fit, begin, count, get, is_mysql, save, startup_problems};

on_each_database!(
    the_startup_check_prints_tables_that_fit,
    a_transition_clears_the_columns_of_other_variants,
    a_failed_load_names_the_aggregate_and_no_value,
    children_of_an_entity_need_its_whole_key,
    an_entity_is_restored_only_if_its_children_lose_nothing,
);

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Email(String);

#[value_object(rename_all = "snake_case")]
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Paint {
    DarkRed,
    #[value_object(rename = "it's blue")]
    Blue,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub struct Place {
    zip_code: String,
}

#[value_object]
#[derive(Debug, Clone, PartialEq)]
pub enum Status {
    Parked {
        dock: i32,
    },
    Reserved {
        dock: i32,
        rider: Email,
        until: Option<i64>,
    },
    Lost(#[value_object(embed)] Place),
    Retired,
}

#[entity(rename_all = "camelCase")]
#[derive(Debug, PartialEq)]
pub struct Panel {
    #[entity(sequence = "panel_ids")]
    id: i32,
    #[entity(children = "coat", column = "paint")]
    coats: BTreeSet<Paint>,
}

#[aggregate(
    rename_all = "PascalCase",
    unique(owner_email, paint),
    archive = "gone"
)]
#[derive(Debug)]
pub struct Scooter {
    #[aggregate(generated)]
    id: i64,
    owner_email: Email,
    #[aggregate(column = "paint")]
    paint: Option<Paint>,
    #[aggregate(embed, prefix = "")]
    status: Status,
    #[aggregate(embed, column = "was")]
    last_status: Option<Status>,
    #[aggregate(embed, prefix = "Home_")]
    home: Place,
    #[aggregate(read_only)]
    created_at: Option<time::OffsetDateTime>,
    #[aggregate(children = "panel", archive = "gone", unordered)]
    panels: Vec<Panel>,
    root: AggregateRoot,
}

trait Db: TestDatabase + Stores<Scooter> {}
impl<DB: TestDatabase + Stores<Scooter>> Db for DB {}

/// Replaces double quotes with those of the database.
fn quoted<DB: Db>(sql: &str) -> String {
    sql.replace('"', if is_mysql::<DB>() { "`" } else { "\"" })
}

async fn create<DB: Db>(fixture: &Fixture<DB>, tables: &str) -> Scooter {
    fixture.run_sql(tables).await;
    assert_tables_fit(fixture, file!()).await;
    let mut scooter = Scooter {
        id: 4711,
        owner_email: Email("ada@example.com".to_owned()),
        paint: Some(Paint::DarkRed),
        status: Status::Parked { dock: 1 },
        last_status: None,
        home: Place {
            zip_code: "1".to_owned(),
        },
        created_at: None,
        panels: vec![Panel {
            id: 1,
            coats: [Paint::Blue].into(),
        }],
        root: AggregateRoot::new(),
    };
    add(fixture, &mut scooter).await.unwrap();
    let found = begin(fixture)
        .await
        .find_by(Scooter::by_owner_email_and_paint(
            &scooter.owner_email,
            &Paint::DarkRed,
        ))
        .await;
    found.unwrap().unwrap()
}

async fn the_startup_check_prints_tables_that_fit<DB: Db>(fixture: Fixture<DB>) {
    let problems = startup_problems(&fixture, file!()).await;
    let printed = problems
        .iter()
        .map(|problem| problem.split_once("create it:").unwrap().1);
    let tables = String::from_iter(printed);
    for name in [
        "Id",
        "OwnerEmail",
        "Status",
        "was",
        "LastStatusLostZipCode",
        "Home_ZipCode",
        "Version",
        "ScooterId",
        "panelId",
    ] {
        assert!(
            tables.contains(&quoted::<DB>(&format!("\n    \"{name}\" "))),
            "{name}: {tables}"
        );
    }
    assert!(create(&fixture, &tables).await.created_at.is_some());
    assert_eq!(
        fixture
            .texts("SELECT paint FROM scooter UNION ALL SELECT paint FROM coat")
            .await,
        ["dark_red", "it's blue"]
    );
}

async fn a_transition_clears_the_columns_of_other_variants<DB: Db>(fixture: Fixture<DB>) {
    let mut scooter = create(&fixture, &fixture.outbox.table_sql::<Scooter>()).await;
    let reserved = Status::Reserved {
        dock: 1,
        rider: scooter.owner_email.clone(),
        until: None,
    };
    for (status, docks) in [
        (reserved, 1),
        (Status::Lost(scooter.home.clone()), 0),
        (Status::Retired, 0),
    ] {
        fixture.run_sql(r#"UPDATE scooter SET "Until" = 5"#).await;
        scooter.last_status = Some(std::mem::replace(&mut scooter.status, status));
        save(&fixture, &mut scooter).await.unwrap();
        let loaded = get::<Scooter, DB>(&fixture, &4711).await.unwrap();
        assert_eq!(
            (&loaded.status, &loaded.last_status),
            (&scooter.status, &scooter.last_status)
        );
        assert_eq!(
            fixture
                .number(r#"SELECT count("Dock") + count("Until") FROM scooter"#)
                .await,
            docks
        );
    }
}

async fn a_failed_load_names_the_aggregate_and_no_value<DB: Db>(fixture: Fixture<DB>) {
    create(&fixture, &fixture.outbox.table_sql::<Scooter>()).await;
    for (table, column, value) in [
        ("coat", "paint", "'secret'"),
        ("scooter", "Dock", "NULL"),
        ("scooter", "Status", "'secret'"),
    ] {
        fixture
            .run_sql(&format!(r#"UPDATE {table} SET "{column}" = {value}"#))
            .await;
        let text = format!(
            "{:?}",
            get::<Scooter, DB>(&fixture, &4711).await.unwrap_err()
        );
        assert!(
            text.contains(&format!("(Scooter 4711, table `{table}`)")),
            "{text}"
        );
        assert_eq!(
            text.contains("unknown label: expected one of"),
            value != "NULL",
            "{text}"
        );
        assert!(text.contains(column) && !text.contains("secret"), "{text}");
    }
}

async fn children_of_an_entity_need_its_whole_key<DB: Db>(fixture: Fixture<DB>) {
    let tables = fixture.outbox.table_sql::<Scooter>().replace(
        &quoted::<DB>(r#"PRIMARY KEY ("id")"#),
        &quoted::<DB>(r#"PRIMARY KEY ("ScooterId", "id")"#),
    );
    fixture
        .run_sql(&tables.replace(
            &quoted::<DB>(r#"FOREIGN KEY ("panelId") REFERENCES "panel" ("id")"#),
            "CHECK (1 = 1)",
        ))
        .await;
    let problems = startup_problems(&fixture, file!()).await;
    assert!(
        matches!(&*problems, [one] if one.contains("`coat` refers to no unique key")),
        "{problems:?}"
    );
}

async fn an_entity_is_restored_only_if_its_children_lose_nothing<DB: Db>(fixture: Fixture<DB>) {
    let mut scooter = create(&fixture, &fixture.outbox.table_sql::<Scooter>()).await;
    for (sql, paint, is_restored) in [
        ("SELECT 1", Paint::DarkRed, true),
        ("ALTER TABLE coat ADD note text", Paint::Blue, false),
    ] {
        fixture.run_sql(sql).await;
        assert_tables_fit(&fixture, file!()).await;
        scooter.panels.clear();
        save(&fixture, &mut scooter).await.unwrap();
        scooter.panels.push(Panel {
            id: 1,
            coats: [paint].into(),
        });
        assert_eq!(save(&fixture, &mut scooter).await.is_ok(), is_restored);
        assert_eq!(fixture.texts("SELECT paint FROM coat").await, ["dark_red"]);
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn labels_are_stored_in_an_enum_type_and_compared_with_it() {
    let fixture = outbox_tests::postgres().await;
    fixture
        .run_sql(r#"CREATE TYPE "Paint" AS ENUM ('dark_red', 'it''s blue')"#)
        .await;
    let tables = fixture
        .outbox
        .table_sql::<Scooter>()
        .replace(r#""paint" text"#, r#""paint" "Paint""#);
    let mut scooter = create(&fixture, &tables).await;
    (scooter.paint, scooter.panels[0].coats) = (None, [Paint::DarkRed].into());
    save(&fixture, &mut scooter).await.unwrap();
    assert_eq!(
        get::<Scooter, _>(&fixture, &4711).await.unwrap().panels,
        scooter.panels
    );
    assert_eq!(count(&fixture, "scooter WHERE paint IS NULL").await, 1);
    fixture
        .run_sql(r#"ALTER TYPE "Paint" RENAME VALUE 'dark_red' TO 'red'"#)
        .await;
    let problems = startup_problems(&fixture, file!()).await.concat();
    assert_eq!(
        problems.matches("lacks the label(s) `dark_red`").count(),
        2,
        "{problems}"
    );
}
