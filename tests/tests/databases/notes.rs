//! A small service: a note is taken, and a consumer files it.

use outbox_runtime::app::{App, AppError};
use outbox_runtime::prelude::*;
use outbox_runtime::{Error, Problem};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, bank};

use crate::column_types::{Parcel, Reading};
use crate::documented_types::{PostgresSample, SqliteSample};

typed_id! { pub struct NoteId(i64); }

#[domain_event(version = 1, name = "note.taken")]
pub struct NoteTaken {
    pub note: NoteId,
}

#[aggregate(table = "notes", events(NoteTaken))]
pub struct Note {
    id: NoteId,
    filed: i64,
    root: AggregateRoot,
}

#[idempotent_handler(consumer = "filing", key = "{event.note}")]
async fn file_note<DB: Stores<Note>>(
    event: Envelope<NoteTaken>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<(), Error> {
    let mut note = uow.get::<Note>(&event.note).await?;
    note.filed += 1;
    uow.save(&mut note).await
}

pub trait NotesDb: TestDatabase + Stores<Note> {}

impl<DB: TestDatabase + Stores<Note>> NotesDb for DB {}

pub async fn create_notes<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let table = "CREATE TABLE notes (id bigint PRIMARY KEY, filed bigint NOT NULL, version bigint NOT NULL)";
    fixture.run_sql(table).await;
}

pub fn app<DB: Backend>(outbox: &Outbox<DB>) -> App<DB> {
    App::new(outbox.clone())
        .without_table_check::<bank::Account>()
        .without_table_check::<crate::slow::pgbouncer::Page>()
        .select_consumers(|name| name == "filing")
        .without_table_check::<Reading>()
        .without_table_check::<Parcel>()
        .without_table_check::<PostgresSample>()
        .without_table_check::<SqliteSample>()
}

pub async fn take_note<DB: NotesDb>(outbox: &Outbox<DB>, id: i64) {
    let mut note = Note {
        id: NoteId::from(id),
        filed: 0,
        root: AggregateRoot::new(),
    };
    note.raise(NoteTaken {
        note: NoteId::from(id),
    });
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut note).await.unwrap();
    uow.commit().await.unwrap();
}

/// Waits until these notes are filed, each once.
pub async fn wait_for_filed<DB: TestDatabase>(fixture: &Fixture<DB>, notes: i64) {
    let filed = "SELECT count(*) FROM notes WHERE filed = 1";
    eventually!(fixture.number(filed).await >= notes);
}

/// Why an app does not start.
pub async fn problems<DB: Backend>(app: App<DB>) -> Vec<Problem> {
    match app.start().await {
        Err(AppError::Startup(problems)) => problems,
        Err(error) => panic!("{error}"),
        Ok(_) => panic!("it started"),
    }
}
