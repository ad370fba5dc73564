//! Waits, isolation levels and round trips on PostgreSQL.

use std::time::Duration;

use futures_util::future::try_join_all;
use outbox_runtime::prelude::*;
use outbox_runtime::{OnceError, OnceRequest};
use outbox_test_support::eventually;
use outbox_tests::bank::{Account, BellRang};
use outbox_tests::{Fixture, RoundTrips, postgres};
use sqlx::Postgres;
use sqlx::postgres::{PgConnectOptions, PgPool, PgPoolOptions};

use crate::steps::{add_cent, begin_new, create_account, deposit, refusal, request, stored};

/// The instances in which a duplicate has found its request running.
const WAITING: &str = "SELECT count(DISTINCT application_name) FROM pg_stat_activity \
                       WHERE query = 'ROLLBACK' AND datname = current_database() AND application_name LIKE ";

async fn outbox_with(fixture: &Fixture<Postgres>, settings: &[(&str, &str)]) -> Outbox<Postgres> {
    let options: PgConnectOptions = fixture.url.parse().unwrap();
    let pool = PgPool::connect_with(options.options(settings.iter().copied())).await;
    Outbox::new("test", pool.unwrap())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_duplicate_waits_for_the_commit_or_the_rollback_at_each_isolation_level() {
    let fixture = postgres().await;
    create_account(&fixture).await;
    let levels = ["read committed", "repeatable read", "serializable"];
    for (executed, level) in (1..).zip(levels) {
        for commits in [true, false] {
            let name = format!("{executed}-{commits}");
            let instance = async |n| {
                let name = format!("{name}-{n}");
                let isolation = ("default_transaction_isolation", level);
                outbox_with(&fixture, &[isolation, ("application_name", &name)]).await
            };
            let (outbox, other) = (instance(1).await, instance(2).await);
            let request = request(&name);
            let first = begin_new(&outbox, &request).await;
            let end = async {
                fixture.wait_for(&format!("{WAITING} '{name}-_'"), 2).await;
                match commits {
                    true => first.commit(-1).await.map(drop).unwrap(),
                    false => first.rollback().await.unwrap(),
                }
            };
            let (second, third, ()) =
                tokio::join!(deposit(&outbox, &request), deposit(&other, &request), end);
            let expected = if commits { -1 } else { executed };
            assert_eq!([second.unwrap(), third.unwrap()], [expected; 2], "{level}");
        }
    }
    assert_eq!(stored(&fixture).await, [3, 3, 6]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn waiting_duplicates_leave_connections_for_other_requests() {
    let fixture = postgres().await;
    create_account(&fixture).await;
    let pool = PgPoolOptions::new().max_connections(2);
    let outbox = Outbox::builder("test", pool.connect(&fixture.url).await.unwrap());
    let outbox = outbox.notify(false).build().unwrap();
    let slow = request("slow");
    let first = begin_new(&outbox, &slow).await;
    let duplicates = try_join_all((0..20).map(|_| deposit(&outbox, &slow)));
    let others = async {
        fixture.wait_for(&format!("{WAITING} '%'"), 1).await;
        assert_eq!(deposit(&outbox, &request("other")).await.unwrap(), 1);
        first.commit(-1).await.unwrap();
    };
    let (answers, ()) = tokio::join!(duplicates, others);
    assert_eq!(answers.unwrap(), [-1; 20]);
}

/// Retention writes a row without the advisory lock.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_row_that_is_written_without_the_lock_is_awaited_with_a_limit() {
    let fixture = postgres().await;
    create_account(&fixture).await;
    let outbox = &fixture.outbox;
    assert_eq!(deposit(outbox, &request("k")).await.unwrap(), 1);
    fixture
        .run_sql("CREATE TABLE claimed AS TABLE outbox_request; TRUNCATE outbox_request")
        .await;
    let mut older = outbox.pool().begin().await.unwrap();
    let claim = sqlx::query("INSERT INTO outbox_request TABLE claimed");
    claim.execute(&mut *older).await.unwrap();
    let error = refusal(deposit(outbox, &request("k").max_wait(Duration::ZERO)).await);
    assert!(matches!(error, OnceError::InProgress { .. }), "{error}");
    older.commit().await.unwrap();
    assert_eq!(deposit(outbox, &request("k")).await.unwrap(), 1);
    assert_eq!(stored(&fixture).await, [1, 1, 1]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn two_outboxes_of_a_database_run_the_same_request_at_once() {
    let fixture = postgres().await;
    let other = Outbox::builder("other", fixture.outbox.pool().clone());
    let other = other.prefix("other_").build().unwrap();
    other.migrate().await.unwrap();
    let request = request("k").max_wait(Duration::ZERO);
    let first = begin_new(&fixture.outbox, &request).await;
    let second = begin_new(&other, &request).await;
    assert_eq!(second.commit(2).await.unwrap(), 2);
    assert_eq!(first.commit(1).await.unwrap(), 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn serializable_requests_with_other_keys_do_not_conflict() {
    let fixture = postgres().await;
    let outbox = outbox_with(
        &fixture,
        &[("default_transaction_isolation", "serializable")],
    )
    .await;
    let mut all = Vec::new();
    for text in ["1", "2", "3"] {
        all.push(begin_new(&outbox, &request(text)).await);
    }
    for mut uow in all {
        uow.raise(BellRang { times: 1 }).unwrap();
        uow.commit(()).await.unwrap();
    }
    assert_eq!(fixture.events().await, 3);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_failure_of_own_sql_frees_the_key() {
    let fixture = postgres().await;
    create_account(&fixture).await;
    let outbox = &fixture.outbox;
    let mut uow = begin_new(outbox, &request("k")).await;
    let connection = uow.connection().await.unwrap();
    let ignored = sqlx::query("SELECT 1/0").execute(connection).await;
    assert!(ignored.is_err());
    uow.commit(7).await.unwrap_err();
    assert_eq!(deposit(outbox, &request("k")).await.unwrap(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_request_with_an_unknown_outcome_can_be_repeated() {
    let fixture = postgres().await;
    create_account(&fixture).await;
    fixture
        .run_sql(
            "CREATE FUNCTION slowly() RETURNS trigger LANGUAGE plpgsql AS
                 $$ BEGIN PERFORM pg_sleep(600); RETURN NULL; END $$;
             CREATE CONSTRAINT TRIGGER slowly AFTER UPDATE ON outbox_request
                 DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.answer = '7') EXECUTE FUNCTION slowly()",
        )
        .await;
    let cut = async {
        let sql = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity \
                   WHERE wait_event = 'PgSleep' AND datname = current_database()";
        eventually!(fixture.number(sql).await != 0);
    };
    let mut uow = begin_new(&fixture.outbox, &request("k")).await;
    add_cent(&mut uow).await.unwrap();
    let (committed, ()) = tokio::join!(uow.commit(7), cut);
    assert!(matches!(committed, Err(Error::CommitOutcomeUnknown { .. })));
    assert_eq!(deposit(&fixture.outbox, &request("k")).await.unwrap(), 1);
    assert_eq!(stored(&fixture).await, [1, 1, 1]);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn requests_have_the_expected_round_trips() {
    let fixture = postgres().await;
    create_account(&fixture).await;
    let trips = RoundTrips::count(&fixture).await;
    let outbox = Outbox::builder("test", trips.pool.clone()).notify(false);
    let outbox = outbox.build().unwrap();
    let without_key = OnceRequest::new("deposit", "ada", None, &()).unwrap();
    let mut counts = Vec::new();
    // The first round prepares the statements.
    for round in ["1", "2"] {
        counts.clear();
        let mut uow = begin_new(&outbox, &request(&format!("add {round}"))).await;
        uow.add(&mut Account::open(round)).await.unwrap();
        uow.commit(()).await.unwrap();
        counts.push(trips.take());
        for request in [request(round), request(round), without_key.clone()] {
            deposit(&outbox, &request).await.unwrap();
            counts.push(trips.take());
        }
    }
    // BEGIN, the claim, one write, COMMIT; the same with a load; BEGIN, the claim, the answer, ROLLBACK; a plain commit.
    assert_eq!(counts, [4, 5, 4, 2]);
}
