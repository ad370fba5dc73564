//! A service with each kind of stored name, and its earlier releases.

use std::time::Duration;

use outbox_runtime::app::{AppError, RunningApp};
use outbox_runtime::prelude::*;
use outbox_runtime::{Answer, Call, CallError};
use outbox_tests::{Fixture, TestDatabase, consumer_options, quick};
use serde::{Deserialize, Serialize};

pub const NAMES: &str = "SELECT declared FROM outbox_release WHERE crate_name = 'stored_names'";
pub const YEAR: Duration = Duration::from_hours(365 * 24);

#[domain_event(version = 1, name = "stay.booked", key = "{stay}:booked")]
pub struct Booked {
    pub stay: i64,
    pub percent: Option<i64>,
}

#[domain_event(version = 1, name = "review.due")]
pub struct ReviewDue {
    pub guest: i64,
    pub language: Option<String>,
}

/// No test raises it.
#[domain_event(version = 1, name = "stay.extended")]
pub struct Extended {
    pub nights: i64,
}

#[derive(Serialize, Deserialize, PartialEq)]
pub struct Wishes {
    pub floor: Option<i64>,
    pub pillows: i64,
}

#[value_object]
#[derive(Clone, Copy, PartialEq)]
pub enum Board {
    Breakfast,
    Half,
}

#[aggregate(table = "stays", events(Booked))]
pub struct Stay {
    pub id: i64,
    pub board: Board,
    #[aggregate(json)]
    pub wishes: Wishes,
    pub root: AggregateRoot,
}

#[idempotent_handler(consumer = "fees", key = "{event.stay}:fee")]
async fn book_fee<DB: Backend>(_: &Booked, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[derive(Serialize, Deserialize)]
pub struct Receipt {
    ticket: Option<i64>,
}

#[value_object(stored_as = i32)]
#[derive(Clone, Copy)]
pub enum Season {
    Low = 71,
    High = 72,
}

#[external_call(name = "confirm", on_unknown = repeat)]
async fn confirm(_: &Booked, _: &Call) -> Result<Receipt, CallError> {
    Ok(Receipt { ticket: Some(7) })
}

#[idempotent_handler(consumer = "mails", key = "{message_id}", after = confirm)]
async fn confirmed<DB: Backend>(
    _: &Booked,
    _: &mut UnitOfWork<'_, DB>,
    _: Answer<Receipt>,
) -> Result<()> {
    Ok(())
}

#[idempotent_handler(
    consumer = "reviews",
    key = "{message_id}",
    sequence(of = "{event_type}:reviews", number = event.guest, late = skip)
)]
async fn ask_for_review<DB: Backend>(_: &ReviewDue, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[saga(id = i64)]
pub struct Arrival {
    reminders: i64,
}

#[saga(consumer = "arrivals", correlate = stay)]
impl Arrival {
    fn booked(_: &Booked, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::NO_SHOW, YEAR);
        Self { reminders: 0 }
    }

    #[timeout]
    fn no_show(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

pub trait Db: TestDatabase + Stores<Stay> {}

impl<DB: TestDatabase + Stores<Stay>> Db for DB {}

pub fn outbox<DB: Db>(fixture: &Fixture<DB>, accepted: &[&str]) -> Outbox<DB> {
    let builder = Outbox::builder("test", fixture.pool.clone());
    let builder = (accepted.iter()).fold(builder, |builder, &one| builder.accept_change(one));
    builder.build().unwrap()
}

pub async fn start<DB: Db>(outbox: &Outbox<DB>) -> Result<RunningApp, AppError> {
    let app = App::new(outbox.clone()).database_broker();
    let app = app.without_table_check::<outbox_tests::bank::Account>();
    let app = app.relay_options(quick());
    app.consumer_options(consumer_options()).start().await
}

/// Creates the table, and commits a booked stay and a scheduled review.
pub async fn book<DB: Db>(fixture: &Fixture<DB>) {
    let json = if DB::NAME == "PostgreSQL" {
        "jsonb"
    } else {
        "text"
    };
    let columns = format!("board text NOT NULL, wishes {json} NOT NULL, version bigint NOT NULL");
    let table = format!("CREATE TABLE stays (id bigint PRIMARY KEY, {columns})");
    fixture.run_sql(&table).await;
    let floor = Some(3);
    let percent = Some(50);
    let language = Some("de".to_owned());
    let mut stay = Stay {
        id: 1,
        board: Board::Half,
        wishes: Wishes { floor, pillows: 2 },
        root: AggregateRoot::new(),
    };
    stay.raise(Booked { stay: 1, percent });
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.add(&mut stay).await.unwrap();
    (uow.raise_after(ReviewDue { guest: 1, language }, YEAR)).unwrap();
    uow.commit().await.unwrap();
}

/// Runs the program until each consumer has handled a booking. Returns its stored names.
pub async fn run_once<DB: Db>(fixture: &Fixture<DB>) -> String {
    book(fixture).await;
    let app = start(&fixture.outbox).await.unwrap();
    (fixture.wait_for("SELECT count(*) FROM inbox_message", 3)).await;
    app.shutdown().await.unwrap();
    let [names] = fixture.texts(NAMES).await.try_into().unwrap();
    names
}

/// Replaces the stored names of this crate, and of those that were staged.
pub async fn stage<DB: Db>(fixture: &Fixture<DB>, crate_name: &str, names: &str) {
    let of_crates =
        "DELETE FROM outbox_release WHERE crate_name NOT IN ('', '@plain_keys', 'outbox_tests')";
    fixture.run_sql(of_crates).await;
    add_release(fixture, crate_name, names).await;
}

pub async fn add_release<DB: Db>(fixture: &Fixture<DB>, crate_name: &str, names: &str) {
    let now = if DB::NAME == "SQLite" { "0" } else { "now()" };
    let insert = format!(
        "INSERT INTO outbox_release (crate_name, hash, declared, started_at) VALUES ('{crate_name}', 'other', '{names}', {now})"
    );
    let mut connection = fixture.pool.acquire().await.unwrap();
    DB::run_untranslated(&mut connection, &insert).await;
}

/// Replaces a text in a column.
pub fn replace<DB: Db>(table: &str, column: &str, from: &str, to: &str) -> String {
    let replaced = match (DB::NAME, table, column) {
        ("PostgreSQL", "stays", "wishes") | ("PostgreSQL", _, "payload") => {
            format!("replace({column}::text, '{from}', '{to}')::json")
        }
        _ => format!("replace({column}, '{from}', '{to}')"),
    };
    format!("UPDATE {table} SET {column} = {replaced}")
}

pub async fn rewrite<DB: Db>(
    fixture: &Fixture<DB>,
    (table, column): (&str, &str),
    from: &str,
    to: &str,
) {
    let mut connection = fixture.pool.acquire().await.unwrap();
    DB::run_untranslated(&mut connection, &replace::<DB>(table, column, from, to)).await;
}
