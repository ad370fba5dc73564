//! The programs of the releases, on the databases that they filled.

use outbox_test_support::eventually;
use outbox_tests::{Fixture, Release, TestDatabase};
use sqlx::MySql;
use tokio::process::Command;

on_each_database!(
    the_first_program_drains_its_database,
    the_second_program_drains_its_database,
    the_third_program_drains_its_database,
    the_fourth_program_drains_its_database,
    the_fifth_program_drains_its_database,
    the_sixth_program_drains_its_database,
    the_seventh_program_drains_its_database,
    only_an_upgraded_database_keeps_everything_by_default,
);

/// Returns what a program prints and logs.
async fn run(program: &str, arguments: &[&str]) -> String {
    let mut command = Command::new(program);
    command
        .args(arguments)
        .env("RUST_LOG", "outbox_runtime=info");
    let output = command.kill_on_drop(true).output().await.unwrap();
    let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert!(output.status.success(), "{text}");
    text
}

async fn first_program(arguments: &[&str]) -> String {
    run(env!("CARGO_BIN_EXE_v1_program"), arguments).await
}

/// Requeues the dead letters, and runs the app for a second.
async fn drain<DB: TestDatabase>(fixture: &Fixture<DB>) -> String {
    first_program(&["drain", &fixture.url, "1", "requeue"]).await
}

async fn the_first_program_drains_its_database<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    let output = drain(&fixture).await;
    assert!(output.contains("requeue: 4\n"), "{output}");
    let (_, names) = output.split_once("recorder of metrics 0.24: ").unwrap();
    assert!(!names.starts_with('0'), "{output}");
    eventually!({
        let output = drain(&fixture).await;
        output.contains(" parked 0 dead 0")
            && fixture.number("SELECT count(*) FROM inbox_message").await >= 19
    });
    let mut ledgers = fixture
        .texts("SELECT id || ': ' || numbers FROM ledgers")
        .await;
    ledgers.sort();
    let expected = [
        "handled: 1 2 3",
        "inbox-dead: 1 2",
        "inbox-failing: 1 2",
        "inbox-passed: 2 1",
        "inbox-requeued: 1",
        "relay-dead: 1 2",
        "relay-failing: 1 2",
        "relay-passed: 2 1",
        "soon: 1",
        "unpublished: 1 2",
    ];
    assert_eq!(ledgers, expected);
    for (table, rows) in [
        ("inbox_message", 19),
        ("outbox_discarded", 2),
        ("outbox_scheduled", 1),
    ] {
        assert_eq!(
            fixture
                .number(&format!("SELECT count(*) FROM {table}"))
                .await,
            rows,
            "{table}"
        );
    }
}

/// The program compares what is stored, published and handled with exact lists.
async fn the_second_program_drains_its_database<DB: TestDatabase>() {
    let fixture = Release::FORMAT_2.restore::<DB>().await;
    run(env!("CARGO_BIN_EXE_v2_program"), &["read", &fixture.url]).await;
    let versions =
        "SELECT version || ' from ' || compatible_from FROM outbox_migration ORDER BY version";
    assert_eq!(
        fixture.texts(versions).await,
        [
            "1 from 1",
            "8 from 1",
            "9 from 1",
            "11 from 1",
            "12 from 1",
            "13 from 1",
            "14 from 1",
            "15 from 1",
            "16 from 1",
            "17 from 1",
            "18 from 1",
            "19 from 1",
            "21 from 1",
            "22 from 1",
            "23 from 1",
            "24 from 1",
            "25 from 1"
        ]
    );
}

/// On SQLite, the key store has its own file.
async fn restore_keys<DB: TestDatabase>(fixture: &Fixture<DB>, dump: &str) {
    if DB::NAME == "SQLite" {
        let url = format!("{}.keys?mode=rwc", fixture.url);
        let keys = sqlx::SqlitePool::connect(&url).await.unwrap();
        sqlx::Sqlite::run_sql(&keys, dump).await;
        keys.close().await;
    }
}

async fn the_third_program_drains_its_database<DB: TestDatabase>() {
    let fixture = Release::FORMAT_3.restore::<DB>().await;
    restore_keys(&fixture, include_str!("../../43c6339b/keys.sqlite.sql")).await;
    // The program compares what is stored, decrypted and handled with exact lists.
    run(env!("CARGO_BIN_EXE_v3_program"), &["read", &fixture.url]).await;
}

async fn the_fourth_program_drains_its_database<DB: TestDatabase>() {
    let fixture = Release::FORMAT_4.restore::<DB>().await;
    restore_keys(&fixture, include_str!("../../56cfeb96/keys.sqlite.sql")).await;
    run(env!("CARGO_BIN_EXE_v4_program"), &["read", &fixture.url]).await;
}

/// The database has an external call in each state. The program counts the requests and the keys of each.
async fn the_fifth_program_drains_its_database<DB: TestDatabase>() {
    let fixture = Release::FORMAT_5.restore::<DB>().await;
    run(env!("CARGO_BIN_EXE_v5_program"), &["read", &fixture.url]).await;
}

/// Its process has died during a backlog, with a running job, and with calls that wait for a rate limit.
async fn the_sixth_program_drains_its_database<DB: TestDatabase>() {
    let fixture = Release::FORMAT_6.restore::<DB>().await;
    run(env!("CARGO_BIN_EXE_v6_program"), &["read", &fixture.url]).await;
}

/// It has jobs in each state, and messages that are parked for many reasons. A rate limit makes it take a minute.
async fn the_seventh_program_drains_its_database<DB: TestDatabase>() {
    let fixture = Release::FORMAT_7.restore::<DB>().await;
    run(env!("CARGO_BIN_EXE_v7_program"), &["read", &fixture.url]).await;
}

/// Returns the URL of a copy. MariaDB and MySQL lack each other's collation, so each has its own dump.
async fn restore_on_mysql(of_mysql: &'static str, of_mariadb: &'static str) -> String {
    let (pool, url) = MySql::create().await;
    let dump = match MySql::number(&pool, "SELECT instr(version(), 'MariaDB')").await {
        0 => of_mysql,
        _ => of_mariadb,
    };
    sqlx::raw_sql(dump).execute(&pool).await.unwrap();
    url
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn the_fourth_program_drains_its_database_on_mysql() {
    let url = restore_on_mysql(
        include_str!("../../56cfeb96/mysql.sql"),
        include_str!("../../56cfeb96/mariadb.sql"),
    )
    .await;
    run(env!("CARGO_BIN_EXE_v4_program"), &["read", &url]).await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn the_fifth_program_drains_its_database_on_mysql() {
    let url = restore_on_mysql(
        include_str!("../../47008b59/mysql.sql"),
        include_str!("../../47008b59/mariadb.sql"),
    )
    .await;
    run(env!("CARGO_BIN_EXE_v5_program"), &["read", &url]).await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn the_sixth_program_drains_its_database_on_mysql() {
    let url = restore_on_mysql(
        include_str!("../../3cad16b8/mysql.sql"),
        include_str!("../../3cad16b8/mariadb.sql"),
    )
    .await;
    run(env!("CARGO_BIN_EXE_v6_program"), &["read", &url]).await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn the_seventh_program_drains_its_database_on_mysql() {
    let url = restore_on_mysql(
        include_str!("../../8b12360b/mysql.sql"),
        include_str!("../../8b12360b/mariadb.sql"),
    )
    .await;
    run(env!("CARGO_BIN_EXE_v7_program"), &["read", &url]).await;
}

async fn only_an_upgraded_database_keeps_everything_by_default<DB: TestDatabase>() {
    let upgraded = Release::FORMAT_1.restore::<DB>().await;
    let output = drain(&upgraded).await;
    assert!(output.contains("retention is off"), "{output}");
    let (_pool, url) = DB::create().await;
    let output = first_program(&["drain", &url, "0"]).await;
    assert!(output.contains("inbox keys for 30 days"), "{output}");
}
