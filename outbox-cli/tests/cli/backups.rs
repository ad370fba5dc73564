//! The command on tables that lack a migration, and while a backup reads them.

use std::process::Stdio;

use outbox_tests::old_tables::{begin_backup, missing, tables_at};
use outbox_tests::{Fixture, TestDatabase, on_database_servers, on_each_database};
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::command::{command, outbox, with_parameter};

on_each_database!(
    #[ci(all)]
    a_left_out_migration_is_refused_and_applied_after_newer_ones
);

mod locks {
    use super::*;

    on_database_servers!(
        #[mysql]
        the_command_waits_and_blocks_nobody,
    );
}

const URL_PREFIX: &str = "outbox_prefix=old_";

async fn the_command_waits_and_blocks_nobody<DB: TestDatabase>(fixture: Fixture<DB>) {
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
    for part in ["migration 23", "`old_outbox_subscription`", "backup"] {
        assert!(line.contains(part), "{line}");
    }
    assert!(missing(&old).await.contains(&23));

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
    assert_eq!(missing(&old).await, [0; 0]);
}

async fn a_left_out_migration_is_refused_and_applied_after_newer_ones<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let url = &fixture.url;
    fixture
        .run_sql(
            "ALTER TABLE outbox_subscription DROP COLUMN ahead; DELETE FROM outbox_migration WHERE version = 23;
             INSERT INTO outbox_migration (version, name, compatible_from) VALUES (99, 'later', 1)",
        )
        .await;
    assert_eq!(missing(&fixture.outbox).await, [23]);
    let problem = "the tables are at migration 22";
    for name in ["status", "check", "messages list"] {
        let remedies = "or use the command of the service's version";
        let parts = [problem, "`outbox migrate", remedies];
        outbox(url, name).await.check(2, &parts);
    }
    #[cfg(feature = "console")]
    {
        let page = crate::console::overview(url).await;
        assert!(page.contains("at migration 22"), "{page}");
    }

    outbox(url, "migrate")
        .await
        .check(0, &["Applied migration 23"]);
    let column = "SELECT count(ahead) FROM outbox_subscription";
    assert_eq!(fixture.number(column).await, 0);
    assert_eq!(outbox(url, "status").await.code, 0);
}
