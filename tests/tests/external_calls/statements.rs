//! On PostgreSQL, each step of a call is one statement, which waiting calls share.

use outbox_runtime::testing::TestApp;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, postgres};
use sqlx::Postgres;

use super::shop::*;

const HANDLED: &str = "SELECT count(*) FROM inbox_message";
const LANES: &str = "SELECT count(*) FROM outbox_parked_lane";
const WRITES: &str = "SELECT last_value FROM writes";

/// Counts the writes of calls and parked messages, also those that are rolled back.
const COUNT_WRITES: &str = "CREATE SEQUENCE writes;
    CREATE FUNCTION count_write() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN PERFORM nextval('writes'); RETURN NULL; END $$;
    CREATE TRIGGER counted AFTER INSERT OR UPDATE ON inbox_call FOR EACH ROW EXECUTE FUNCTION count_write();
    CREATE TRIGGER counted AFTER INSERT OR DELETE ON outbox_parked_message FOR EACH ROW EXECUTE FUNCTION count_write()";

/// Delivers orders, and waits for as many requests as the call's `concurrency` allows.
async fn start_requests(
    fixture: &Fixture<Postgres>,
    provider: &Provider,
    orders: i64,
) -> TestApp<Postgres> {
    let app = start(fixture, &["retry"], provider).await;
    for order in 2..=orders {
        app.deliver(&wanted(order)).await.unwrap();
    }
    eventually!(provider.counts() == (20, 20));
    app
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_step_of_a_parked_call_writes_once() {
    let (fixture, provider) = (postgres().await, Provider::default());
    fixture.run_sql(COUNT_WRITES).await;
    let _app = start(&fixture, &["retry"], &provider).await;
    fixture.wait_for(HANDLED, 1).await;
    fixture.wait_for(LANES, 0).await;
    // It is parked, taken and put back, claimed, answered, and taken by its handler.
    assert_eq!(
        (fixture.number(WRITES).await, provider.counts()),
        (5, (1, 1))
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn answers_that_wait_share_a_commit() {
    let (fixture, provider) = (postgres().await, Provider::default());
    let gate = provider.gate.write().await;
    let app = start_requests(&fixture, &provider, 20).await;
    // Without the lock, the first answer can be stored before the second one arrives.
    let mut other = fixture.pool.begin().await.unwrap();
    let lock = sqlx::query("LOCK inbox_call IN SHARE MODE");
    lock.execute(&mut *other).await.unwrap();
    drop(gate);
    let waiting = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'relation'";
    eventually!(fixture.number(waiting).await >= 2);
    other.rollback().await.unwrap();
    // `handle_all` locks the lanes of running calls, and the answer of a locked lane commits alone.
    fixture.wait_for(HANDLED, 20).await;
    assert_eq!(receipts(&app).await.len(), 20);
    // The first answer waits for no other.
    let commits = "SELECT count(DISTINCT xmin::text) FROM inbox_call";
    assert_eq!(
        (fixture.number(commits).await, provider.counts()),
        (2, (20, 20))
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn only_running_calls_are_claimed_and_a_locked_one_delays_no_other() {
    let (fixture, provider) = (postgres().await, Provider::default());
    let gate = provider.gate.write().await;
    let app = start_requests(&fixture, &provider, 50).await;
    assert_eq!(fixture.number("SELECT count(*) FROM inbox_call").await, 20);
    let mut other = fixture.pool.begin().await.unwrap();
    let lock = sqlx::query("SELECT FROM inbox_call WHERE id = 10 FOR UPDATE");
    lock.execute(&mut *other).await.unwrap();
    drop(gate);
    fixture.wait_for(HANDLED, 49).await;
    other.rollback().await.unwrap();
    assert_eq!(receipts(&app).await.len(), 50);
    assert_eq!(provider.counts(), (50, 50));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_answer_that_the_database_refuses_repeats_no_request() {
    let (fixture, provider) = (postgres().await, Provider::default());
    fixture
        .run_sql("ALTER TABLE inbox_call ADD CONSTRAINT refused CHECK (id <> 10 OR answer IS NULL)")
        .await;
    let gate = provider.gate.write().await;
    let app = start_requests(&fixture, &provider, 20).await;
    drop(gate);
    fixture.wait_for(HANDLED, 19).await;
    fixture
        .run_sql("ALTER TABLE inbox_call DROP CONSTRAINT refused")
        .await;
    assert_eq!(receipts(&app).await.len(), 20);
    assert_eq!(provider.counts(), (20, 20));
}
