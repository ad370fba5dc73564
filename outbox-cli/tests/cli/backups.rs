//! Migrations while a backup reads the tables. Migration 23 needs an exclusive lock, and programs work without it.

use std::process::Stdio;

use futures_util::future::try_join_all;
use outbox_runtime::Outbox;
use outbox_tests::{Fixture, Log, TestDatabase, on_database_servers, on_each_database};
use serde_json::json;
use sqlx::Transaction;
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::command::{command, outbox, with_parameter};

on_each_database!(
    #[ci(all)]
    a_left_out_migration_is_reported_and_applied_after_newer_ones
);

mod locks {
    use super::*;

    on_database_servers!(
        #[ci(all)]
        starting_programs_leave_out_only_migration_23,
        #[ci(all)]
        the_command_waits_and_blocks_nobody,
    );
}

const URL_PREFIX: &str = "outbox_prefix=old_";

/// Creates tables with the prefix `old_`, up to this migration.
async fn tables_at<DB: TestDatabase>(fixture: &Fixture<DB>, version: i64) -> Outbox<DB>
where
    for<'c> &'c mut DB::Connection: sqlx::Executor<'c, Database = DB>,
{
    let builder = Outbox::builder("shop", fixture.pool.clone());
    let old = builder.prefix("old_").build().unwrap();
    for migration in old.migrations() {
        if migration.version <= version {
            let sql = sqlx::raw_sql(sqlx::AssertSqlSafe(migration.sql.into_owned()));
            sql.execute(&fixture.pool).await.unwrap();
        }
    }
    old
}

/// Reads each table in one transaction, and keeps its locks, as `pg_dump` and `mysqldump --single-transaction` do.
async fn begin_backup<DB: TestDatabase>(fixture: &Fixture<DB>) -> Transaction<'static, DB> {
    let tables = fixture.texts(match DB::NAME {
        "SQLite" => "SELECT name FROM sqlite_schema WHERE name LIKE 'old%' AND type = 'table'",
        "MySQL" => "SELECT table_name FROM information_schema.tables WHERE table_schema = database() AND table_name LIKE 'old%'",
        _ => "SELECT tablename::text FROM pg_tables WHERE tablename LIKE 'old%'",
    });
    let mut backup = fixture.pool.begin().await.unwrap();
    for table in tables.await {
        DB::number_in(&mut backup, &format!("SELECT count(*) FROM {table}")).await;
    }
    backup
}

async fn missing<DB: TestDatabase>(outbox: &Outbox<DB>) -> Vec<i64> {
    let migrations = outbox.missing_migrations().await.unwrap();
    migrations.iter().map(|one| one.version).collect()
}

async fn starting_programs_leave_out_only_migration_23<DB: TestDatabase>(fixture: Fixture<DB>)
where
    for<'c> &'c mut DB::Connection: sqlx::Executor<'c, Database = DB>,
{
    let old = tables_at(&fixture, 15).await;
    let backup = begin_backup(&fixture).await;
    let (log, _guard) = Log::record();
    try_join_all((0..3).map(|_| old.migrate())).await.unwrap();
    assert_eq!(missing(&old).await, [23]);
    let warnings = log.text().matches("migration 23 was not applied").count();
    assert_eq!(warnings, 3, "{}", log.text());
    old.check_migrations().await.unwrap();

    backup.commit().await.unwrap();
    old.migrate().await.unwrap();
    assert_eq!(missing(&old).await, [0; 0]);
}

async fn the_command_waits_and_blocks_nobody<DB: TestDatabase>(fixture: Fixture<DB>)
where
    for<'c> &'c mut DB::Connection: sqlx::Executor<'c, Database = DB>,
{
    let old = tables_at(&fixture, 21).await;
    let backup = begin_backup(&fixture).await;
    let mut migrate = command(
        &with_parameter(&fixture.url, URL_PREFIX),
        "migrate --yes --json",
    );
    let migrate = migrate.stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut migrate = migrate.spawn().unwrap();
    let mut lines = BufReader::new(migrate.stderr.take().unwrap()).lines();
    let line = lines.next_line().await.unwrap().unwrap();
    for part in ["migration 23", "`outbox_subscription`", "backup"] {
        assert!(line.contains(part), "{line}");
    }
    assert_eq!(missing(&old).await, [23]);

    // It takes the lock of the migrations, as each release does at its start.
    old.migrate().await.unwrap();
    // These reads fail if a request for the table's lock waits. On MySQL, a request waits for a second.
    let is_mariadb =
        DB::NAME == "MySQL" && fixture.texts("SELECT version()").await[0].contains("MariaDB");
    let read = match DB::NAME {
        "MySQL" if is_mariadb => {
            "SELECT count(*) FROM old_outbox_subscription LOCK IN SHARE MODE WAIT 1"
        }
        "MySQL" => "SELECT count(*) FROM old_outbox_subscription",
        _ => "DO $$ BEGIN LOCK old_outbox_subscription IN ROW EXCLUSIVE MODE NOWAIT; END $$",
    };
    for _ in 0..50 {
        fixture.run_sql(read).await;
        tokio::time::sleep(std::time::Duration::from_millis(10)).await;
    }
    assert!(migrate.try_wait().unwrap().is_none());

    backup.commit().await.unwrap();
    let output = migrate.wait_with_output().await.unwrap();
    assert!(output.status.success(), "{output:?}");
    let report: serde_json::Value = serde_json::from_slice(&output.stdout).unwrap();
    let applied = &report["databases"][0]["migrations"];
    assert_eq!([&applied[0]["version"], &applied[1]["version"]], [22, 23]);
    assert_eq!(lines.next_line().await.unwrap(), None);
    assert_eq!(missing(&old).await, [0; 0]);
}

async fn a_left_out_migration_is_reported_and_applied_after_newer_ones<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let url = &fixture.url;
    let checked = outbox(url, "check").await.code;
    fixture
        .run_sql(
            "ALTER TABLE outbox_subscription DROP COLUMN ahead; DELETE FROM outbox_migration WHERE version = 23;
             INSERT INTO outbox_migration (version, name, compatible_from) VALUES (99, 'later', 1)",
        )
        .await;
    assert_eq!(missing(&fixture.outbox).await, [23]);
    // Programs work without it, so the exit codes stay.
    for (name, code) in [("status", 0), ("check", checked)] {
        let note = ["migration 23 (backlogs) is missing", "outbox migrate"];
        outbox(url, name).await.check(code, &note);
        let report = outbox(url, &format!("{name} --json")).await.json();
        assert_eq!(report["databases"][0]["missing_migrations"], json!([23]));
    }
    #[cfg(feature = "console")]
    assert!(
        crate::console::overview(url)
            .await
            .contains("Migration 23 (backlogs) is missing")
    );

    outbox(url, "migrate")
        .await
        .check(0, &["Applied migration 23", "next start"]);
    let column = "SELECT count(ahead) FROM outbox_subscription";
    assert_eq!(fixture.number(column).await, 0);
    assert!(!outbox(url, "status").await.stdout.contains("missing"));
}

#[tokio::test]
async fn a_backup_of_sqlite_delays_no_migration() {
    let fixture = outbox_tests::sqlite().await;
    let old = tables_at(&fixture, 21).await;
    let _backup = begin_backup(&fixture).await;
    old.migrate().await.unwrap();
    assert_eq!(missing(&old).await, [0; 0]);
}
