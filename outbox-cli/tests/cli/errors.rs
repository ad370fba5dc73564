//! Mistakes give one sentence with the remedy.

use crate::command::{outbox, with_parameter};

async fn fails(databases: &str, remedy: &str) {
    let output = outbox(databases, "sagas show order 1").await;
    output.check(2, &[remedy]);
    assert_eq!(output.stderr.lines().count(), 1, "{output:?}");
    assert!(!output.stderr.contains("secret"), "{output:?}");
}

#[tokio::test]
async fn wrong_urls_are_explained_without_their_passwords() {
    fails("", "pass `--database NAME=URL`").await;
    fails("oracle://ada:secret@host/shop", "use postgres://").await;
    fails("postgres://ada:secret/x@host/shop", "percent-encode").await;
    fails(
        "postgres://ada:secret@127.0.0.1:1/shop",
        "that the server runs",
    )
    .await;
    fails("sqlite://missing/shop.db", "check the path").await;
    let two = "a=sqlite://a b=sqlite://b";
    fails(two, "no reachable database has this saga").await;
    let change = outbox(two, "sagas complete order 1 --dry-run").await;
    change.check(2, &["`--service` with one of a, b"]);
    fails("sqlite://a sqlite://b", "different names").await;
    let help = outbox("postgres://ada:secret@host/shop", "--help").await;
    assert!(!help.check(0, &["Examples"]).stdout.contains("secret"));
}

#[tokio::test]
async fn missing_and_newer_tables_are_explained() {
    let fixture = outbox_tests::sqlite().await;
    fails(
        &format!("{}?outbox_prefix=other_", fixture.url),
        "`outbox migrate`",
    )
    .await;
    fixture
        .run_sql("INSERT INTO outbox_migration (version, name) VALUES (99, 'future')")
        .await;
    fails(&fixture.url, "install a newer `outbox`").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn missing_rights_are_explained() {
    let fixture = outbox_tests::postgres().await;
    fails(
        &with_parameter(&fixture.url, "options[role]=pg_monitor"),
        "grant the privileges",
    )
    .await;
}

#[tokio::test]
async fn a_database_that_fails_does_not_hide_the_others() {
    let fixture = outbox_tests::sqlite().await;
    let databases = format!("up={} down=postgres://127.0.0.1:1/shop", fixture.url);
    let json = outbox(&databases, "sagas list --json")
        .await
        .check(2, &[])
        .json();
    assert_eq!(
        json["databases"][0],
        serde_json::json!({"name": "up", "sagas": [], "has_more": false, "error": null})
    );
    assert!(json["databases"][1]["error"].is_string());
    outbox(&databases, "sagas list --service up")
        .await
        .check(0, &["none"]);
}

#[tokio::test]
async fn wrong_arguments_are_refused() {
    let misplaced = outbox("", "status -d a=sqlite://a b=postgres://ada:secret@host/b").await;
    assert!(
        !misplaced
            .check(2, &["unexpected argument"])
            .stderr
            .contains("secret")
    );
    outbox("", "-d a=sqlite://a status -d b=sqlite://b")
        .await
        .check(2, &["to one side"]);
    for time in ["9999-12-31T23:59:59-23:00", "9000y"] {
        outbox("", &format!("reconcile --since {time}"))
            .await
            .check(2, &["use an age"]);
    }
}
