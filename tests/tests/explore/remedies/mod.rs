//! Each remedy has a program with its mistake, which gets that advice. The program that follows the advice passes.

mod calls;
mod handlers;
mod order;
mod sagas;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{Exploration, TestApp};
use outbox_tests::TestDatabase;
use sqlx::{AssertSqlSafe, Sqlite};

use crate::hotel::*;

type Uow<'a> = UnitOfWork<'a, Sqlite>;

/// An app with the table `notes`, and its pool as a state.
async fn with_notes(prefix: &'static str) -> App<Sqlite> {
    let outbox = new_outbox::<Sqlite>().await;
    Sqlite::run_sql(outbox.pool(), "CREATE TABLE notes (number bigint)").await;
    let pool = outbox.pool().clone();
    app(outbox, prefix).state(pool)
}

/// Adds a row to `notes`, with the value of an SQL expression.
async fn note(uow: &mut Uow<'_>, number: impl std::fmt::Display) -> Result<()> {
    let query = sqlx::query(AssertSqlSafe(format!("INSERT INTO notes SELECT {number}")));
    query.execute(uow.connection().await?).await?;
    Ok(())
}

/// A race can change the notes between the runs without a fault, so that their column is left out. This still counts.
async fn observe_notes(app: TestApp<Sqlite>) -> Started<Sqlite> {
    let sum = Sqlite::number(app.outbox().pool(), "SELECT sum(number) FROM notes").await;
    app.observe("sum", sum);
    Ok(app)
}

/// Delivers a payment. Each run gets a new state.
fn paid_with<S>(prefix: &'static str) -> Exploration<'static>
where
    S: Default + Clone + Send + Sync + 'static,
{
    TestApp::explore(async move || {
        pay(TestApp::start(with_notes(prefix).await.state(S::default())).await?).await
    })
}

/// Asserts that the exploration fails with this advice, and returns the whole error.
async fn advises(exploration: Exploration<'_>, advice: &str) -> String {
    let error = exploration.await.unwrap_err().to_string();
    let mut lines = error.lines().skip(1);
    assert!(lines.any(|line| line.contains(advice)), "{error}");
    error
}

async fn passes(exploration: Exploration<'_>) {
    assert!(exploration.await.unwrap() > 0);
}
