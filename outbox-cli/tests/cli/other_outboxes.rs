//! URLs whose schema or prefix is not that of the service's tables.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::Postgres;

use crate::command::{CONFIRMED, outbox, with_parameter};

on_each_database!(
    #[slow(mysql)]
    a_forgotten_prefix_is_named
);

const SCHEMA: &str = "`outbox_schema=messaging`";

#[domain_event(version = 1)]
struct ShopOpened {}

/// Creates the tables of the service `shop`, and commits an event.
async fn shop<DB: TestDatabase>(builder: outbox_runtime::OutboxBuilder<DB>) {
    let outbox = builder.build().unwrap();
    outbox.migrate().await.unwrap();
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(ShopOpened {}).unwrap();
    uow.commit().await.unwrap();
}

/// Returns a database whose only outbox is that of `shop` in this schema.
async fn shop_in(schema: &str) -> (sqlx::PgPool, String) {
    let (pool, url) = Postgres::create().await;
    shop(Outbox::builder("shop", pool.clone()).schema(schema)).await;
    (pool, url)
}

/// Checks the error without tables, the warning of `migrate`, and the reports about the second outbox.
async fn assert_second_outbox(database: &str, parts: &[&str]) {
    for args in ["status", "status --json", "check"] {
        let output = outbox(database, args).await;
        let text = &output.check(2, parts).stdout;
        assert!(!text.contains("outbox migrate"), "{text}");
    }
    for args in ["migrate --plan", "migrate --json"] {
        let output = outbox(database, args).await;
        let warning = &output.check(0, parts).stderr;
        assert!(warning.contains("second outbox"), "{warning}");
    }
    let output = outbox(database, "status").await;
    assert_eq!(output.check(1, parts).stderr, "");
    for args in ["status --json", "check --json"] {
        let report = outbox(database, args).await.json();
        let findings = report["databases"][0]["findings"].as_array().unwrap();
        let found = findings.iter().filter(|one| one["code"] == "other_schema");
        assert_eq!(found.count(), 1, "{report}");
    }
    outbox(database, "messages list").await.check(0, parts);
}

#[cfg(feature = "mysql")]
#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_superfluous_schema_is_named_on_mysql() {
    let (pool, url) = sqlx::MySql::create().await;
    shop(Outbox::builder("shop", pool.clone())).await;
    let own = sqlx::MySql::texts(&pool, "SELECT database()")
        .await
        .remove(0);
    let other = sqlx::MySql::schema_name(&pool, "messaging");
    let database = with_parameter(&format!("shop={url}"), &format!("outbox_schema={other}"));
    assert_second_outbox(&database, &[&format!("`outbox_schema={own}`")]).await;
}

async fn a_forgotten_prefix_is_named<DB: TestDatabase>(fixture: Fixture<DB>) {
    shop(Outbox::builder("shop", fixture.pool.clone()).prefix("shop_")).await;
    let database = format!("shop={}", fixture.url);
    outbox(&database, "status")
        .await
        .check(1, &["`outbox_prefix=shop_`"]);
    let misspelled = with_parameter(&database, "outbox_prefix=shop");
    assert_second_outbox(&misspelled, &["`outbox_prefix=shop_`"]).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_subcommand_names_the_schema() {
    let (_pool, url) = shop_in("messaging").await;
    let database = format!("shop={url}");
    for args in [
        "trace 17",
        "events list",
        "messages list",
        "messages causes",
        &format!("messages requeue 1 {CONFIRMED}"),
        "sagas list",
        "sagas show order 1",
        "schedules list",
        "calls list",
        "sequences list",
        "consumers list",
        "reconcile",
        "audit",
        "purge --older-than 90d --dry-run",
        "incidents handle replay --dry-run",
    ] {
        let output = outbox(&database, args).await;
        output.check(2, &[SCHEMA]);
        assert!(
            !format!("{output:?}").contains("outbox migrate"),
            "{output:?}"
        );
    }
    #[cfg(feature = "console")]
    assert!(
        crate::console::overview(&database)
            .await
            .contains("outbox_schema=messaging")
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_new_service_beside_another_one_gets_no_warning() {
    for (name, parameter) in [("billing=", ""), ("", "outbox_schema=stock")] {
        let (_pool, url) = shop_in("messaging").await;
        let database = with_parameter(&format!("{name}{url}"), parameter);
        outbox(&database, "status")
            .await
            .check(2, &["`outbox migrate`", "service shop", SCHEMA]);
        assert_eq!(outbox(&database, "migrate").await.check(0, &[]).stderr, "");
        let output = outbox(&database, "status").await;
        assert_eq!(output.check(0, &["OK"]).stderr, "");
        assert!(!output.stdout.contains("messaging"), "{output:?}");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_outbox_stays_used_after_its_events_are_removed() {
    let (pool, url) = shop_in("messaging").await;
    shop(Outbox::builder("shop", pool.clone()).accept_change("second outbox")).await;
    let published = "UPDATE outbox_shard SET position = 1; DELETE FROM outbox_message";
    Postgres::run_sql(&pool, published).await;
    let output = outbox(&format!("shop={url}"), "status").await;
    assert!(!output.check(0, &["OK"]).stdout.contains("messaging"));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_schema_that_the_role_may_not_read_is_named_without_an_alarm() {
    let (pool, url) = shop_in("messaging").await;
    Postgres::run_sql(&pool, "GRANT ALL ON SCHEMA public TO pg_monitor").await;
    let database = with_parameter(&format!("shop={url}"), "options[role]=pg_monitor");
    let output = outbox(&database, "status").await;
    assert!(!output.check(2, &[SCHEMA]).stdout.contains("outbox migrate"));
    outbox(&database, "migrate")
        .await
        .check(0, &["second outbox", SCHEMA]);
    outbox(&database, "status")
        .await
        .check(0, &["can't be read", SCHEMA]);
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_forgotten_schema_is_named() {
        for name in ["shop=", ""] {
            let (_pool, url) = shop_in("messaging").await;
            let database = format!("{name}{url}");
            assert_second_outbox(&database, &["schema messaging", SCHEMA]).await;
            #[cfg(feature = "console")]
            assert!(
                crate::console::overview(&database)
                    .await
                    .contains("outbox_schema=messaging")
            );
            let right = with_parameter(&database, "outbox_schema=messaging");
            let output = outbox(&right, "status").await;
            assert!(!output.check(2, &["1 pending"]).stdout.contains("schema"));
        }
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_superfluous_schema_is_named() {
        for name in ["shop=", ""] {
            let (_pool, url) = shop_in("public").await;
            let database = with_parameter(&format!("{name}{url}"), "outbox_schema=messaging");
            assert_second_outbox(&database, &["`outbox_schema=public`"]).await;
        }
    }
}
