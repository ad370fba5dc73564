//! Steps that many tests share. Each load or write has its own unit of work.

use outbox_runtime::AppError;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase};
use sqlx::pool::PoolOptions;

pub fn is_postgres<DB: TestDatabase>() -> bool {
    DB::NAME == "PostgreSQL"
}

pub fn is_mysql<DB: TestDatabase>() -> bool {
    DB::NAME == "MySQL"
}

pub fn is_sqlite<DB: TestDatabase>() -> bool {
    DB::NAME == "SQLite"
}

/// Runs the SQL for the fixture's database. MySQL gets a translation of PostgreSQL's.
pub async fn run_either<DB: TestDatabase>(fixture: &Fixture<DB>, postgres: &str, sqlite: &str) {
    run_one_of(fixture, postgres, sqlite, postgres).await;
}

pub async fn run_one_of<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    postgres: &str,
    sqlite: &str,
    mysql: &str,
) {
    let sql = match DB::NAME {
        "SQLite" => sqlite,
        "MySQL" => mysql,
        _ => postgres,
    };
    fixture.run_sql(sql).await;
}

/// Opens the fixture's database with a pool of one connection.
pub async fn with_one_connection<DB: TestDatabase>(fixture: &Fixture<DB>) -> Fixture<DB> {
    let options = PoolOptions::<DB>::new().max_connections(1);
    let pool = options.connect(&fixture.url).await.unwrap();
    let outbox = Outbox::builder("test", pool.clone()).notify(false);
    Fixture {
        pool,
        outbox: outbox.build().unwrap(),
        url: fixture.url.clone(),
    }
}

pub async fn begin<DB: TestDatabase>(fixture: &Fixture<DB>) -> UnitOfWork<'static, DB> {
    fixture.outbox.begin(MessageContext::new()).await.unwrap()
}

pub async fn get<A: Aggregate, DB: TestDatabase + Stores<A>>(
    fixture: &Fixture<DB>,
    id: &A::Id,
) -> Result<A> {
    begin(fixture).await.get::<A>(id).await
}

pub async fn add<A: Aggregate, DB: TestDatabase + Stores<A>>(
    fixture: &Fixture<DB>,
    aggregate: &mut A,
) -> Result<()> {
    let mut uow = begin(fixture).await;
    uow.add(aggregate).await?;
    uow.commit().await
}

pub async fn save<A: Aggregate, DB: TestDatabase + Stores<A>>(
    fixture: &Fixture<DB>,
    aggregate: &mut A,
) -> Result<()> {
    let mut uow = begin(fixture).await;
    uow.save(aggregate).await?;
    uow.commit().await
}

pub async fn remove<A: Aggregate, DB: TestDatabase + Stores<A>>(
    fixture: &Fixture<DB>,
    aggregate: &mut A,
) -> Result<()> {
    let mut uow = begin(fixture).await;
    uow.remove(aggregate).await?;
    uow.commit().await
}

pub async fn count<DB: TestDatabase>(fixture: &Fixture<DB>, rows: &str) -> i64 {
    let sql = format!("SELECT count(*) FROM {rows}");
    fixture.number(&sql).await
}

/// What the startup check reports about the aggregates in `file`.
///
/// The app never starts, because it also checks the aggregates of the other files, whose tables are missing.
pub async fn startup_problems<DB: TestDatabase>(fixture: &Fixture<DB>, file: &str) -> Vec<String> {
    let app = App::new(fixture.outbox.clone());
    let problems = match app.without_relay().without_consumers().start().await {
        Err(AppError::Startup(problems)) => problems,
        Err(error) => panic!("{error:?}"),
        Ok(_) => panic!("the app started"),
    };
    problems
        .iter()
        .filter(|problem| problem.location().is_some_and(|(of, _)| of == file))
        .map(|problem| problem.message().to_owned())
        .collect()
}

pub async fn assert_tables_fit<DB: TestDatabase>(fixture: &Fixture<DB>, file: &str) {
    let problems = startup_problems(fixture, file).await;
    assert!(problems.is_empty(), "{problems:#?}");
}
