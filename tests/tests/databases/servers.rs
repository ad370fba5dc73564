//! The whole way of an event on the oldest and the newest supported PostgreSQL.

use std::path::PathBuf;
use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::broker::{InProcessBroker, PublishError};
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_servers::{Kind, POSTGRES_VERSIONS, Server, Setup};
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay};
use sqlx::{PgPool, Postgres};

use crate::log_tailing::support::{PUBLISH_ALL_COLUMNS, tailing};
use crate::log_tailing::survives_a_dropped_publication;
use crate::notes::{NoteId, NoteTaken, app, create_notes, problems, take_note, wait_for_filed};

/// Starts a server of this version.
async fn start(version: u32) -> Server {
    let folder = outbox_test_support::required(POSTGRES_VERSIONS);
    let program = PathBuf::from(folder).join(format!("postgres-{version}/native/bin/postgres"));
    let setup = Setup::default().program(program);
    let start = move || Server::start_with(Kind::Postgres, setup);
    tokio::task::spawn_blocking(start).await.unwrap().unwrap()
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_oldest_supported_postgres_works() {
    events_are_published_and_handled(14).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_newest_supported_postgres_works() {
    events_are_published_and_handled(19).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_older_postgres_is_refused() {
    let server = start(13).await;
    let outbox = Outbox::new("notes", PgPool::connect(server.url()).await.unwrap());
    for refused in [outbox.migrate().await, outbox.check_migrations().await] {
        let Err(Error::DatabaseTooOld { found, oldest, .. }) = refused else {
            panic!("{refused:?}");
        };
        assert!(found.starts_with("13."), "{found}");
        assert_eq!(oldest, "14");
    }
    // Another tool may have run the SQL.
    for migration in outbox.migrations() {
        sqlx::raw_sql(sqlx::AssertSqlSafe(migration.sql.into_owned()))
            .execute(outbox.pool())
            .await
            .unwrap();
    }
    let found = problems(app(&outbox).broker(InProcessBroker::new())).await;
    let text = format!("{found:?}");
    assert!(text.contains("PostgreSQL 13."), "{text}");
    assert!(text.contains("upgrade it to 14 or newer"), "{text}");
}

async fn events_are_published_and_handled(version: u32) {
    let server = start(version).await;
    let fixture = outbox_tests::postgres_on(server.url()).await;
    create_notes(&fixture).await;
    relays_and_parks(&fixture).await;
    handles_and_parks(&fixture).await;
    removes(&fixture).await;
    follows_the_log(&fixture).await;
}

async fn follows_the_log(fixture: &Fixture<Postgres>) {
    fixture.run_sql(PUBLISH_ALL_COLUMNS).await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, tailing());
    survives_a_dropped_publication(fixture, &publisher, &relay).await;
    relay.stop().await;
}

/// A message that the broker refuses is parked, and published once an operator says so.
async fn relays_and_parks(fixture: &Fixture<Postgres>) {
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|_| Err(PublishError::permanent("refused")));
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    take_note(&fixture.outbox, 1).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked WHERE state = 'dead'", 1)
        .await;
    publisher.accept();
    let dead_letters = fixture.outbox.dead_letters();
    let note = Note::new("test", "the broker accepts it now").unwrap();
    let run = dead_letters.requeue(ParkedFilter::new(), note);
    assert_eq!(run.finish().await.unwrap().done, 1);
    publisher.wait_for(1).await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked", 0)
        .await;
    relay.stop().await;
}

/// A message whose handler fails is parked, and retried until it succeeds.
async fn handles_and_parks(fixture: &Fixture<Postgres>) {
    let running = app(&fixture.outbox).broker(InProcessBroker::new());
    let running = running.start().await.unwrap();
    take_note(&fixture.outbox, 2).await;
    wait_for_filed(fixture, 1).await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    let note = NoteId::from(3);
    uow.raise(NoteTaken { note }).unwrap();
    uow.commit().await.unwrap();
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked", 1)
        .await;
    fixture.run_sql("INSERT INTO notes VALUES (3, 0, 1)").await;
    wait_for_filed(fixture, 2).await;
    running.shutdown().await.unwrap();
}

async fn removes(fixture: &Fixture<Postgres>) {
    let all = Keep::for_age(Duration::ZERO);
    let retention = Retention::new().outbox(all).journal(all).inbox(all);
    let cleaner = Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    let removed = cleaner.clean_once().await.unwrap();
    assert!(removed.outbox > 0 && removed.inbox == 2, "{removed:?}");
}
