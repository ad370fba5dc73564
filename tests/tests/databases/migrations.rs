//! A program requires all of its migrations, and a migration that waits for a lock stops nobody.

use std::time::Duration;

use futures_util::future::join_all;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::prelude::*;
use outbox_runtime::{Error, IdempotencyKey, OnceRequest};
use outbox_test_support::eventually;
use outbox_tests::old_tables::{begin_backup, missing, tables_at};
use outbox_tests::{Fixture, Log, TestDatabase, on_database_servers, on_each_database};
use sqlx::Executor;

use crate::notes::{NoteId, NoteTaken, NotesDb, app, create_notes, problems};

on_each_database!(
    #[ci(all)]
    an_app_does_not_start_without_any_one_migration,
    #[ci(all)]
    a_process_without_an_app_names_the_missing_tables,
);

mod locks {
    use super::*;

    on_database_servers!(
        #[ci(all)]
        a_migration_waits_for_a_backup_and_stops_nobody,
        #[mysql]
        new_columns_wait_for_a_backup_and_for_a_long_handler,
    );
}

async fn an_app_does_not_start_without_any_one_migration<DB: NotesDb>(fixture: Fixture<DB>) {
    create_notes(&fixture).await;
    let outbox = &fixture.outbox;
    let mut previous = 0;
    for version in outbox.migrations().iter().map(|one| one.version) {
        let renumber =
            |from, to| format!("UPDATE outbox_migration SET version = {to} WHERE version = {from}");
        fixture.run_sql(&renumber(version, 999)).await;
        assert_eq!(missing(outbox).await, [version]);
        let problems = problems(app(outbox).broker(InProcessBroker::new())).await;
        let expected = format!(
            "at migration {previous}, but this program needs {version}; run `Outbox::migrate`"
        );
        assert_eq!(problems.len(), 1, "{problems:?}");
        assert!(problems[0].message().contains(&expected), "{problems:?}");
        fixture.run_sql(&renumber(999, version)).await;
        previous = version;
    }
    outbox.check_migrations().await.unwrap();

    fixture.run_sql("DROP TABLE outbox_request").await;
    let findings = outbox.operations().check_database().await.unwrap().findings;
    let found = findings.iter().find(|one| one.code == "missing_objects");
    assert!(found.unwrap().problem.contains("outbox_request"));
}

async fn a_process_without_an_app_names_the_missing_tables<DB: NotesDb>(fixture: Fixture<DB>) {
    let builder = Outbox::builder("shop", fixture.pool.clone());
    let absent = builder.prefix("absent_").build().unwrap();
    let commit = async {
        let mut uow = absent.begin(MessageContext::new()).await?;
        let note = NoteId::from(1);
        uow.raise(NoteTaken { note })?;
        uow.commit().await
    };
    let old = tables_at(&fixture, 12).await;
    let key = IdempotencyKey::new("key").unwrap();
    let request = OnceRequest::new("note", "ada", &key, &()).unwrap();
    let once = async {
        old.begin_once::<()>(MessageContext::new(), &request)
            .await
            .map(drop)
    };
    let errors: [Error; 3] = [
        commit.await.unwrap_err(),
        once.await.unwrap_err(),
        old.status().await.unwrap_err(),
    ];
    for error in errors {
        let text = error.to_string();
        assert!(
            text.starts_with("the outbox tables are missing or outdated"),
            "{error:?}"
        );
        assert!(text.contains("run `Outbox::migrate`"), "{error:?}");
        assert!(!error.is_transient(), "{error:?}");
    }

    // `migrate` would not create the table of an aggregate.
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let error = uow.get::<crate::notes::Note>(&NoteId::from(1)).await.err();
    let text = format!("{:?}", error.unwrap());
    assert!(
        text.contains("notes") && !text.contains("migrate"),
        "{text}"
    );
}

async fn a_migration_waits_for_a_backup_and_stops_nobody<DB: TestDatabase>(fixture: Fixture<DB>) {
    let old = tables_at(&fixture, 22).await;
    let backup = begin_backup(&fixture).await;
    let (log, _guard) = Log::record();
    let starts = join_all((0..3).map(|_| old.migrate()));
    let running = async {
        let waits = "migration 23 (backlogs) waits for a lock on `old_outbox_subscription`";
        eventually!(log.text().contains(waits));
        // A restart of the previous release takes the lock of the migrations.
        let lock = match DB::NAME {
            "MySQL" => {
                "SELECT get_lock(concat('outbox migration ', left(database(), 40)), 60) + release_all_locks() - 1"
            }
            _ => {
                "SELECT count(pg_advisory_xact_lock(hashtextextended('\"old_outbox_migration\"', 0)))"
            }
        };
        assert_eq!(fixture.number(lock).await, 1);
        let store = "UPDATE old_outbox_subscription SET position = position + 1";
        fixture.run_sql(store).await;
        assert_eq!(missing(&old).await.first(), Some(&23));
        backup.commit().await.unwrap();
    };
    let (results, ()) = tokio::join!(starts, running);
    for result in results {
        result.unwrap();
    }
    assert_eq!(missing(&old).await, [0; 0]);
}

async fn new_columns_wait_for_a_backup_and_for_a_long_handler<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let old = tables_at(&fixture, 24).await;
    let backup = begin_backup(&fixture).await;
    // The retry of a parked message begins so.
    let take = "DELETE FROM old_outbox_parked_message WHERE id = 1";
    let mut handler = fixture.pool.begin().await.unwrap();
    let (log, _guard) = Log::record();
    let running = async {
        eventually!(
            log.text()
                .contains("migration 25 (effects) waits for a lock on")
        );
        for part in ["`old_outbox_parked_message`", "a long handler"] {
            assert!(log.text().contains(part), "{}", log.text());
        }
        DB::run_untranslated(&mut handler, take).await;
        backup.commit().await.unwrap();
        // Other handlers continue.
        fixture.run_sql(take).await;
        assert_eq!(missing(&old).await, [25]);
        handler.commit().await.unwrap();
    };
    tokio::join!(old.migrate(), running).0.unwrap();
    let reasons = "SELECT count(reason) FROM old_outbox_parked";
    assert_eq!(fixture.number(reasons).await, 0);
}

/// At each moment, one of the handlers needs longer than the first attempts wait.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn new_columns_are_added_beside_handlers_that_always_overlap() {
    let fixture = outbox_tests::postgres().await;
    let old = tables_at(&fixture, 24).await;
    let sleep = async |millis| tokio::time::sleep(Duration::from_millis(millis)).await;
    let handlers = join_all((0..3).map(async |place| {
        sleep(place * 100).await;
        while !missing(&old).await.is_empty() {
            let handle =
                "DO $$ BEGIN DELETE FROM old_outbox_parked_message; PERFORM pg_sleep(0.3); END $$";
            fixture.run_sql(handle).await;
        }
    }));
    let migrate = async {
        sleep(300).await;
        old.migrate().await.unwrap();
    };
    tokio::join!(handlers, migrate);
    old.check_migrations().await.unwrap();
}

/// Only the released SQL of migration 23 has a wait of its own, so this stands for each later migration.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn any_migration_names_the_process_that_it_waits_for() {
    let fixture = outbox_tests::postgres().await;
    let old = tables_at(&fixture, 8).await;
    let mut backup = begin_backup(&fixture).await;
    let name = "SET LOCAL application_name = 'pg_dump'";
    backup.execute(name).await.unwrap();
    let (log, _guard) = Log::record();
    let running = async {
        eventually!(
            log.text()
                .contains("migration 9 (history) waits for a lock")
        );
        assert!(log.text().contains(" (pg_dump)"), "{}", log.text());
        let store = "UPDATE old_outbox_shard SET epoch = epoch + 1";
        fixture.run_sql(store).await;
        backup.commit().await.unwrap();
    };
    tokio::join!(old.migrate(), running).0.unwrap();
    assert_eq!(missing(&old).await, [0; 0]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_restart_does_not_wait_for_the_migration_of_a_later_release() {
    let fixture = outbox_tests::postgres().await;
    let mut later = fixture.pool.begin().await.unwrap();
    let lock = "SELECT pg_advisory_xact_lock(hashtextextended('\"outbox_migration\"', 0))";
    later.execute(lock).await.unwrap();
    let (log, _guard) = Log::record();
    fixture.outbox.migrate().await.unwrap();
    assert!(!log.text().contains("waits"), "{}", log.text());
}

#[tokio::test]
async fn a_backup_of_sqlite_delays_no_migration() {
    let fixture = outbox_tests::sqlite().await;
    let old = tables_at(&fixture, 21).await;
    let _backup = begin_backup(&fixture).await;
    old.migrate().await.unwrap();
    assert_eq!(missing(&old).await, [0; 0]);
}
