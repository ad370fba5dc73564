//! Events in the user's transaction are stored with it, or the commit fails.

use std::time::{Duration, SystemTime};

use outbox_runtime::EventStatement;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::{AssertSqlSafe, Connection, Encode, Executor, IntoArguments, Type};

on_each_database!(
    #[ci(all)]
    one_call_writes_an_event_that_any_commit_stores,
    #[ci(all)]
    a_dropped_unit_of_work_fails_only_the_commit_of_its_transaction,
    #[ci(all)]
    a_statement_schedules_like_a_unit_of_work,
);

const HOUR: Duration = Duration::from_secs(3_600);
const SCHEDULED: &str = "SELECT business_key FROM outbox_scheduled ORDER BY due_at";

#[domain_event(version = 1, key = "{id}")]
struct JobWanted {
    id: i64,
}

const fn job(id: i64) -> JobWanted {
    JobWanted { id }
}

fn context() -> MessageContext {
    MessageContext::new()
}

async fn one_call_writes_an_event_that_any_commit_stores<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (outbox, never) = (&fixture.outbox, chrono::DateTime::<chrono::Utc>::MAX_UTC);
    for is_committed in [false, true] {
        let mut tx = fixture.pool.begin().await.unwrap();
        outbox.raise_in(&mut tx, context(), job(1)).await.unwrap();
        outbox
            .raise_for_in(&mut tx, context(), "Row", 7, 1, job(2))
            .await
            .unwrap();
        outbox
            .raise_at_in(&mut tx, context(), job(4), never)
            .await
            .unwrap();
        outbox
            .raise_after_in(&mut tx, context(), job(3), HOUR)
            .await
            .unwrap();
        match is_committed {
            true => tx.commit().await.unwrap(),
            false => tx.rollback().await.unwrap(),
        }
    }
    let mut connection = fixture.pool.acquire().await.unwrap();
    let outside = outbox.raise_in(&mut connection, context(), job(5)).await;
    assert!(matches!(outside, Err(Error::NotInTransaction)));
    assert_eq!(fixture.events().await, 2);
    assert_eq!(fixture.texts(SCHEDULED).await, ["3", "4"]);
}

async fn a_dropped_unit_of_work_fails_only_the_commit_of_its_transaction<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let pool = sqlx::pool::PoolOptions::<DB>::new().max_connections(1);
    let pool = pool.connect_lazy_with((*fixture.pool.connect_options()).clone());
    let outbox = Outbox::new("test", pool.clone());
    let forget = async |connection: &mut DB::Connection| {
        let mut uow = outbox.join(connection, context()).await.unwrap();
        uow.raise(job(0)).unwrap();
    };
    let finish = async |mut tx: sqlx::Transaction<'static, DB>, id| {
        let mut uow = outbox.join(&mut tx, context()).await?;
        uow.raise(job(id))?;
        uow.commit().await?;
        outbox.commit(tx).await
    };
    for _ in 0..2 {
        let mut tx = pool.begin().await.unwrap();
        forget(&mut tx).await;
        let error = finish(tx, 1).await.unwrap_err();
        assert!(
            matches!(
                error,
                Error::DroppedUnitOfWork {
                    change: "JobWanted",
                    ..
                }
            ),
            "{error:?}"
        );
    }
    assert_eq!(fixture.events().await, 0);

    // An early return, a commit by sqlx, a savepoint that is rolled back, and a rollback on purpose.
    forget(&mut pool.begin().await.unwrap()).await;
    let mut tx = pool.begin().await.unwrap();
    forget(&mut tx).await;
    tx.commit().await.unwrap();
    let mut tx = pool.begin().await.unwrap();
    forget(&mut Connection::begin(&mut *tx).await.unwrap()).await;
    let mut uow = outbox.join(&mut tx, context()).await.unwrap();
    uow.raise(job(0)).unwrap();
    uow.rollback().await.unwrap();
    finish(tx, 1).await.unwrap();
    assert_eq!(fixture.events().await, 1);
}

async fn a_statement_schedules_like_a_unit_of_work<DB: TestDatabase>(fixture: Fixture<DB>)
where
    for<'c> &'c mut DB::Connection: Executor<'c, Database = DB>,
    for<'q> String: Encode<'q, DB> + Type<DB>,
    DB::Arguments: IntoArguments<DB>,
{
    let (outbox, now) = (&fixture.outbox, SystemTime::now());
    let run = async |sql: &EventStatement, events: &EventStatement| {
        let query = sqlx::query(AssertSqlSafe(sql.sql())).bind(events.parameter().to_owned());
        query.execute(&fixture.pool).await.map(drop)
    };
    let new = || outbox.statement(context());
    let mut uow = outbox.begin(context()).await.unwrap();
    uow.raise(job(0)).unwrap();
    uow.raise_after(job(1), HOUR).unwrap();
    uow.raise_at_time(job(4), now + 4 * HOUR).unwrap();
    uow.commit().await.unwrap();
    let later = new()
        .raise_at(job(3), now + 3 * HOUR)
        .raise_after(job(2), 2 * HOUR)
        .build()
        .unwrap();
    // A program that has prepared the SQL of other events must not publish these at once.
    run(&new().build().unwrap(), &later).await.unwrap_err();
    run(&later, &later).await.unwrap();
    for taken in [0, 1] {
        let duplicate = new().raise_after(job(taken), HOUR).build().unwrap();
        run(&duplicate, &duplicate).await.unwrap_err();
    }
    assert_eq!(fixture.texts(SCHEDULED).await, ["1", "2", "3", "4"]);

    let mixed = new().raise(job(5)).raise_after(job(6), HOUR).build();
    if DB::NAME == "PostgreSQL" {
        let mixed = mixed.unwrap();
        run(&mixed, &mixed).await.unwrap();
        assert_eq!(
            (fixture.events().await, fixture.texts(SCHEDULED).await.len()),
            (2, 5)
        );
    } else {
        assert!(matches!(mixed, Err(Error::InvalidArgument(_))));
    }
}
