//! A release that is rolled back meets the tables of the newer one.

use outbox_runtime::Error;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::notes::{NotesDb, app, create_notes, problems, take_note, wait_for_filed};

on_each_database!(
    a_release_works_with_newer_tables_that_allow_it,
    newer_tables_that_need_a_newer_release_are_refused,
    each_migration_names_the_oldest_program_that_works_with_it,
);

/// Tables with plain names, with a prefix, and in a schema where the database has schemas.
async fn outboxes<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<Outbox<DB>> {
    let builder = || Outbox::builder("notes", fixture.pool.clone());
    let mut outboxes = vec![
        builder().build().unwrap(),
        builder().prefix("shop_").build().unwrap(),
    ];
    let schema = DB::schema_name(&fixture.pool, "shop");
    outboxes.extend(builder().schema(schema).prefix("s_").build().ok());
    for outbox in &outboxes {
        outbox.migrate().await.unwrap();
    }
    outboxes
}

/// The newest migration that this program knows.
fn known<DB: Backend>(outbox: &Outbox<DB>) -> i64 {
    outbox.migrations().last().unwrap().version
}

/// Does what a migration of a later release might do.
async fn migrate_further<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    outbox: &Outbox<DB>,
    version: i64,
    compatible_from: &str,
) {
    let name = |table| outbox.names().qualified(table);
    let sql = format!(
        "ALTER TABLE {} ADD COLUMN new_{version} text;
         ALTER TABLE {} ADD COLUMN new_{version} bigint NOT NULL DEFAULT 7;
         INSERT INTO {} (version, name, compatible_from) VALUES ({version}, 'later', {compatible_from})",
        name("outbox_message"),
        name("inbox_message"),
        name("outbox_migration"),
    );
    fixture.run_sql(&sql).await;
}

async fn a_release_works_with_newer_tables_that_allow_it<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    let mut notes = 0;
    for outbox in outboxes(&fixture).await {
        let known = known(&outbox);
        migrate_further(&fixture, &outbox, known + 1, &known.to_string()).await;
        migrate_further(&fixture, &outbox, known + 2, "1").await;
        outbox.migrate().await.unwrap();
        outbox.check_migrations().await.unwrap();
        let running = app(&outbox).broker(InProcessBroker::new()).start().await;
        take_note(&outbox, notes).await;
        notes += 1;
        wait_for_filed(&fixture, notes).await;
        running.unwrap().shutdown().await.unwrap();
    }
}

async fn newer_tables_that_need_a_newer_release_are_refused<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    for outbox in outboxes(&fixture).await {
        let known = known(&outbox);
        migrate_further(&fixture, &outbox, known + 1, &(known + 1).to_string()).await;
        // A later one that asks for less does not help.
        migrate_further(&fixture, &outbox, known + 2, &known.to_string()).await;
        for checked in [outbox.check_migrations().await, outbox.migrate().await] {
            let Err(Error::MigrationsTooNew {
                found,
                needed,
                known: ours,
            }) = checked
            else {
                panic!("{checked:?}");
            };
            assert_eq!((found, needed, ours), (known + 2, known + 1, known));
        }
        let problems = problems(app(&outbox).broker(InProcessBroker::new())).await;
        assert_eq!(problems.len(), 1, "{problems:?}");
        let sentence = problems[0].message();
        assert!(sentence.contains("deploy a newer release"), "{sentence}");
        // One that names nothing is taken to need a program that knows it.
        migrate_further(&fixture, &outbox, known + 3, "NULL").await;
        let checked = outbox.check_migrations().await;
        assert!(
            matches!(checked, Err(Error::MigrationsTooNew { needed, .. }) if needed == known + 3),
            "{checked:?}"
        );
    }
}

async fn each_migration_names_the_oldest_program_that_works_with_it<DB: NotesDb>(
    fixture: Fixture<DB>,
) {
    let silent = "SELECT count(*) FROM outbox_migration WHERE compatible_from IS NULL";
    assert_eq!(fixture.number(silent).await, 0);
}
