//! The `ALTER TABLE` that the startup check prints, run while the old release uses the tables.

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::steps::{add, assert_tables_fit, count, get, save, startup_problems};
use crate::steps::{is_postgres, with_one_connection};

on_each_database!(
    #[mysql]
    both_releases_write_after_the_printed_statements,
    #[ci(all)]
    a_required_column_needs_a_chosen_value,
    #[ci(all)]
    a_running_release_survives_the_removal_of_columns_that_it_lacks,
    #[ci(all)]
    a_missing_version_is_added_with_a_default,
    #[ci(all)]
    a_renamed_field_is_pointed_to_its_column,
    a_column_of_another_type_is_no_former_name,
    a_missing_key_gets_no_statement,
);

mod old {
    use outbox_runtime::entity;
    use outbox_runtime::prelude::*;

    #[entity]
    pub struct Stop {
        pub id: i64,
        pub minutes: i64,
    }

    #[aggregate(table = "tour", type_name = "OldTour")]
    pub struct Tour {
        pub id: i64,
        pub seats: i64,
        #[aggregate(children = "tour_stop", parent = "tour_id", unordered)]
        pub stops: Vec<Stop>,
        pub root: AggregateRoot,
    }

    pub fn tour(id: i64) -> Tour {
        Tour {
            id,
            seats: 10,
            stops: vec![Stop { id: 1, minutes: 5 }, Stop { id: 2, minutes: 5 }],
            root: AggregateRoot::new(),
        }
    }
}

#[value_object]
#[derive(Debug, PartialEq)]
pub struct Guide {
    name: String,
}

#[value_object]
pub struct Fare {
    cents: i64,
}

#[entity]
pub struct Stop {
    id: i64,
    minutes: i64,
    platform: i64,
}

#[aggregate(table = "tour", archive = "deleted_at")]
pub struct Tour {
    id: i64,
    seats: i64,
    remark: Option<String>,
    language: String,
    #[aggregate(json)]
    tags: Vec<String>,
    #[aggregate(embed)]
    fare: Fare,
    #[aggregate(embed)]
    guide: Option<Guide>,
    #[aggregate(children = "tour_stop", position = "place")]
    stops: Vec<Stop>,
    root: AggregateRoot,
}

trait Db: TestDatabase + Stores<Tour> + Stores<old::Tour> {}

impl<DB: TestDatabase + Stores<Tour> + Stores<old::Tour>> Db for DB {}

const PLACEHOLDER: &str = "<value for old rows>";

/// The new required columns, each with the value that a user chooses.
const REQUIRED: [(&str, &str); 5] = [
    ("language", "'en'"),
    ("tags", "'[]'"),
    ("fare_cents", "900"),
    ("platform", "1"),
    ("place", "0"),
];

/// Returns the old release. It has one connection, which has prepared its statements.
async fn old_release<DB: Db>(fixture: &Fixture<DB>) -> Fixture<DB> {
    let running = with_one_connection(fixture).await;
    let tables = running.outbox.table_sql::<old::Tour>();
    running.run_sql(&tables).await;
    write_as_old_release(&running, 1).await;
    running
}

/// Adds a tour, and changes it.
async fn write_as_old_release<DB: Db>(running: &Fixture<DB>, id: i64) {
    add(running, &mut old::tour(id)).await.unwrap();
    change_as_old_release(running, id).await;
}

async fn change_as_old_release<DB: Db>(running: &Fixture<DB>, id: i64) {
    let mut tour: old::Tour = get(running, &id).await.unwrap();
    tour.seats += 1;
    tour.stops.iter_mut().for_each(|stop| stop.minutes += 1);
    save(running, &mut tour).await.unwrap();
}

async fn printed_statements<DB: Db>(fixture: &Fixture<DB>) -> Vec<String> {
    let problems = startup_problems(fixture, file!()).await;
    let lines = problems.iter().flat_map(|problem| problem.lines());
    let statements = lines.filter(|line| line.starts_with("ALTER TABLE"));
    statements.map(str::to_owned).collect()
}

fn with_value(statement: &str) -> String {
    let is_added = |(column, _): &&(&str, &str)| statement.contains(column);
    match REQUIRED.iter().find(is_added) {
        Some((_, value)) => statement.replace(PLACEHOLDER, value),
        None => statement.to_owned(),
    }
}

async fn both_releases_write_after_the_printed_statements<DB: Db>(fixture: Fixture<DB>) {
    let running = old_release(&fixture).await;
    let statements = printed_statements(&fixture).await;
    assert_eq!(statements.len(), 8, "{statements:#?}");
    // The check has run none of them.
    assert_eq!(printed_statements(&fixture).await, statements);
    for (id, statement) in (2..).zip(&statements) {
        fixture.run_sql(&with_value(statement)).await;
        write_as_old_release(&running, id).await;
    }
    assert_tables_fit(&fixture, file!()).await;

    for id in 1..=9 {
        let mut tour: Tour = get(&fixture, &id).await.unwrap();
        assert_eq!((&*tour.language, tour.fare.cents), ("en", 900));
        assert_eq!((&tour.remark, &tour.guide), (&None, &None));
        assert_eq!((tour.tags.len(), tour.stops.len()), (0, 2));
        tour.remark = Some("by boat".to_owned());
        tour.guide = Some(Guide { name: "Ada".into() });
        tour.fare.cents = 1200;
        tour.stops.iter_mut().for_each(|stop| stop.platform = 7);
        save(&fixture, &mut tour).await.unwrap();
        change_as_old_release(&running, id).await;
    }
    let kept = "remark = 'by boat' AND guide_name = 'Ada' AND fare_cents = 1200 AND seats = 12";
    assert_eq!(count(&fixture, &format!("tour WHERE {kept}")).await, 9);
    let stops = "tour_stop WHERE platform = 7 AND minutes = 7";
    assert_eq!(count(&fixture, stops).await, 18);
}

async fn a_required_column_needs_a_chosen_value<DB: Db>(fixture: Fixture<DB>) {
    old_release(&fixture).await;
    let statements = printed_statements(&fixture).await;
    let required = Vec::from_iter(statements.iter().filter(|sql| sql.contains("NOT NULL")));
    assert_eq!(required.len(), REQUIRED.len(), "{statements:#?}");
    assert!(required.iter().all(|sql| sql.contains(PLACEHOLDER)));
    // No default fits the required field of a value that only some rows have.
    let warned = Vec::from_iter(statements.iter().filter(|sql| sql.contains("`Option`")));
    assert!(matches!(warned[..], [sql] if sql.contains("guide_name")));
    if is_postgres::<DB>() {
        let optional = r#"ALTER TABLE "tour" ADD COLUMN "remark" text;"#;
        assert!(
            statements.iter().any(|sql| sql == optional),
            "{statements:#?}"
        );
    }
}

async fn a_running_release_survives_the_removal_of_columns_that_it_lacks<DB: Db>(
    fixture: Fixture<DB>,
) {
    old_release(&fixture).await;
    for statement in printed_statements(&fixture).await {
        fixture.run_sql(&with_value(&statement)).await;
    }
    let running = with_one_connection(&fixture).await;
    write_as_old_release(&running, 2).await;
    let drop = "ALTER TABLE tour DROP COLUMN language; ALTER TABLE tour_stop DROP COLUMN platform";
    fixture.run_sql(drop).await;
    write_as_old_release(&running, 3).await;
    assert_eq!(count(&fixture, "tour WHERE seats = 11").await, 3);
}

async fn a_missing_version_is_added_with_a_default<DB: Db>(fixture: Fixture<DB>) {
    let running = old_release(&fixture).await;
    let drop = "ALTER TABLE tour DROP COLUMN version";
    fixture.run_sql(drop).await;
    let statements = printed_statements(&fixture).await;
    let statement = statements.iter().find(|sql| sql.contains("version"));
    fixture.run_sql(statement.unwrap()).await;
    change_as_old_release(&running, 1).await;
    assert_eq!(count(&fixture, "tour WHERE version = 2").await, 1);
}

/// The problems of the new release, after this change of tables that fit it.
async fn problems_after<DB: Db>(fixture: &Fixture<DB>, change: &str) -> Vec<String> {
    fixture.run_sql(&fixture.outbox.table_sql::<Tour>()).await;
    fixture.run_sql(change).await;
    startup_problems(fixture, file!()).await
}

async fn a_renamed_field_is_pointed_to_its_column<DB: Db>(fixture: Fixture<DB>) {
    let problems = problems_after(&fixture, "ALTER TABLE tour RENAME COLUMN remark TO note").await;
    assert_eq!(problems.len(), 1, "{problems:#?}");
    let advice = &problems[0];
    for words in [
        "`note` is not the former name of `remark`",
        "renamed a field",
        "column = ",
    ] {
        assert!(advice.contains(words), "{advice}");
    }
    assert!(!advice.contains("ALTER"), "{advice}");
}

async fn a_column_of_another_type_is_no_former_name<DB: Db>(fixture: Fixture<DB>) {
    let change = "ALTER TABLE tour DROP COLUMN fare_cents; ALTER TABLE tour ADD COLUMN motto text";
    let problems = problems_after(&fixture, change).await;
    assert_eq!(problems.len(), 1, "{problems:#?}");
    let (advice, sql) = problems[0].split_once('\n').unwrap();
    assert!(advice.contains("no field has `motto`"), "{advice}");
    assert!(
        sql.starts_with("ALTER TABLE") && sql.contains("fare_cents"),
        "{sql}"
    );
}

/// A new column for the owner would separate all stored children from their aggregates.
async fn a_missing_key_gets_no_statement<DB: Db>(fixture: Fixture<DB>) {
    let rename = "ALTER TABLE tour_stop RENAME COLUMN tour_id TO trip_id;
                  ALTER TABLE tour RENAME COLUMN id TO tour_number";
    let problems = problems_after(&fixture, rename).await;
    assert_eq!(problems.len(), 4, "{problems:#?}");
    let has_statement = |problem: &String| problem.contains("ALTER");
    assert!(!problems.iter().any(has_statement), "{problems:#?}");
    assert!(problems[1].contains("`trip_id`"), "{problems:#?}");
}
