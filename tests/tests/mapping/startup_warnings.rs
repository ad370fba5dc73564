//! The warnings about partial unique indexes, views, and a root that refers to its own child.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::steps::{add, get, is_mysql, is_postgres, is_sqlite, remove, startup_problems};

on_each_database!(
    #[slow]
    a_partial_index_that_omits_rows_is_a_warning,
    #[slow]
    a_view_is_a_warning_if_add_fails,
    a_root_that_refers_to_its_child_works_or_is_a_warning,
);

#[aggregate(unique(badge))]
pub struct Clerk {
    id: i64,
    badge: i64,
    root: AggregateRoot,
}

#[aggregate]
pub struct Kiosk {
    id: i64,
    site_id: i64,
    #[aggregate(
        children = "site",
        parent = "id",
        references = "site_id",
        column = "city"
    )]
    city: Option<String>,
    root: AggregateRoot,
}

const COLUMNS: &str = "id bigint PRIMARY KEY, badge bigint, left_in bigint, version bigint";

/// Asserts that the startup logs only the `expected` warning about this file.
async fn assert_warning<DB: TestDatabase>(fixture: &Fixture<DB>, expected: Option<&str>) {
    let (log, _guard) = Log::record();
    startup_problems(fixture, file!()).await;
    let text = log.text();
    let warnings = text
        .lines()
        .filter(|line| line.contains("WARN") && line.contains(file!()));
    assert_eq!(warnings.count(), expected.iter().len(), "{text}");
    assert!(text.contains(expected.unwrap_or_default()), "{text}");
}

async fn a_partial_index_that_omits_rows_is_a_warning<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut conditions = vec![("left_in IS NULL", true)];
    if !is_mysql::<DB>() {
        conditions.extend([("badge IS NOT NULL", false), ("badge > 0", true)]);
    }
    for (condition, warns) in conditions {
        let rest = match is_mysql::<DB>() {
            true => {
                format!(", live boolean AS (if({condition}, true, NULL)), UNIQUE (badge, live))")
            }
            false => format!("); CREATE UNIQUE INDEX by_badge ON clerk (badge) WHERE {condition}"),
        };
        let table = format!("DROP TABLE IF EXISTS clerk; CREATE TABLE clerk ({COLUMNS}{rest}");
        fixture.run_sql(&table).await;
        assert_warning(&fixture, warns.then_some("`badge` is partial")).await;
    }
}

async fn a_view_is_a_warning_if_add_fails<DB: TestDatabase + Stores<Clerk>>(fixture: Fixture<DB>) {
    fixture
        .run_sql(&format!("CREATE TABLE staff ({COLUMNS})"))
        .await;
    let mut views = vec![
        ("* FROM staff", is_sqlite::<DB>()),
        ("DISTINCT * FROM staff", true),
    ];
    if is_postgres::<DB>() {
        let with_trigger = "* FROM staff;
            CREATE FUNCTION hire() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
            CREATE TRIGGER hire INSTEAD OF INSERT ON clerk FOR EACH ROW EXECUTE FUNCTION hire()";
        views.push((with_trigger, true));
    }
    for (id, (view, fails)) in (1..).zip(views) {
        let view = format!("DROP VIEW IF EXISTS clerk; CREATE VIEW clerk AS SELECT {view}");
        fixture.run_sql(&view).await;
        assert_warning(&fixture, fails.then_some("is a view")).await;
        let mut clerk = Clerk {
            id,
            badge: id,
            root: AggregateRoot::new(),
        };
        assert_eq!(add(&fixture, &mut clerk).await.is_err(), fails, "{view}");
    }
}

async fn a_root_that_refers_to_its_child_works_or_is_a_warning<DB: TestDatabase + Stores<Kiosk>>(
    fixture: Fixture<DB>,
) {
    let tables = |deferred: &str| {
        format!(
        "DROP TABLE IF EXISTS kiosk; DROP TABLE IF EXISTS site;
            CREATE TABLE site (id bigint PRIMARY KEY, city text);
            CREATE TABLE kiosk (id bigint PRIMARY KEY, site_id bigint REFERENCES site {deferred}, version bigint, UNIQUE (site_id))"
    )
    };
    fixture.run_sql(&tables("")).await;
    assert_warning(&fixture, Some("children in `site`")).await;
    if !is_mysql::<DB>() {
        fixture
            .run_sql(&tables("DEFERRABLE INITIALLY DEFERRED"))
            .await;
        assert_warning(&fixture, None).await;
        let mut kiosk = Kiosk {
            id: 1,
            site_id: 5,
            city: Some("Lund".to_owned()),
            root: AggregateRoot::new(),
        };
        add(&fixture, &mut kiosk).await.unwrap();
        assert_eq!(
            get::<Kiosk, DB>(&fixture, &1).await.unwrap().city,
            kiosk.city
        );
        remove(&fixture, &mut kiosk).await.unwrap();
    }
}
