//! On PostgreSQL, the steps of waiting calls share one statement.

use std::time::Duration;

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
    let app = start_parking(fixture, &["retry"], provider).await;
    for order in 2..=orders {
        app.deliver(&wanted(order)).await.unwrap();
    }
    eventually!(provider.counts() == (20, 20));
    app
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_step_of_a_parked_call_writes_once() {
    let fixture = postgres().await;
    let provider = Provider::default();
    fixture.run_sql(COUNT_WRITES).await;
    let _app = start_parking(&fixture, &["retry"], &provider).await;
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
async fn the_test_kit_makes_a_direct_call_as_production_does() {
    let fixture = postgres().await;
    let provider = Provider::default();
    fixture.run_sql(COUNT_WRITES).await;
    let app = start(&fixture, &["retry"], &provider).await;
    assert_eq!(receipts(&app).await.len(), 1);
    // It is claimed and answered.
    assert_eq!(fixture.number(WRITES).await, 2);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn answers_that_wait_share_a_commit() {
    let fixture = postgres().await;
    let provider = Provider::default();
    let gate = provider.gate.write().await;
    let app = start_requests(&fixture, &provider, 20).await;
    // Without the lock, the first answer can be stored before the second one arrives.
    let mut other = fixture.pool.begin().await.unwrap();
    let lock = sqlx::query("LOCK inbox_call IN SHARE MODE");
    lock.execute(&mut *other).await.unwrap();
    drop(gate);
    let waiting = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'relation'";
    eventually!(fixture.number(waiting).await >= 1);
    other.rollback().await.unwrap();
    // `handle_all` locks the lanes of running calls, and the answer of a locked lane commits alone.
    fixture.wait_for(HANDLED, 20).await;
    assert_eq!(receipts(&app).await.len(), 20);
    let commits = "SELECT count(DISTINCT xmin::text) FROM inbox_call";
    // The first statement can start before the last answer arrives.
    let commits = fixture.number(commits).await;
    assert!((1..=2).contains(&commits), "{commits}");
    assert_eq!(provider.counts(), (20, 20));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn only_running_calls_are_claimed_and_a_locked_one_delays_no_other() {
    let fixture = postgres().await;
    let provider = Provider::default();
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
    let fixture = postgres().await;
    let provider = Provider::default();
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

/// With `concurrency = 1`, a second claim would leave two results unknown after a crash.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_slot_passes_on_only_with_a_stored_answer() {
    // The statement leaves out a locked call, and fails for a refused one.
    for is_locked in [true, false] {
        let fixture = postgres().await;
        let provider = Provider::default();
        let gate = provider.gate.write().await;
        let app = start(&fixture, &["repeat"], &provider).await;
        eventually!(provider.counts() == (1, 1));
        for order in 2..=3 {
            app.deliver(&wanted(order)).await.unwrap();
        }
        fixture.wait_for(LANES, 3).await;
        let mut other = fixture.pool.begin().await.unwrap();
        if is_locked {
            let lock = sqlx::query("SELECT FROM inbox_call FOR UPDATE");
            lock.execute(&mut *other).await.unwrap();
        } else {
            let refuse = "ALTER TABLE inbox_call ADD CONSTRAINT refused CHECK (answer IS NULL)";
            fixture.run_sql(refuse).await;
        }
        drop(gate);
        // The next call waits for a second, and then gives the slot back.
        tokio::time::sleep(Duration::from_millis(1_300)).await;
        let calls = fixture.number("SELECT count(*) FROM inbox_call").await;
        assert_eq!((calls, provider.counts()), (1, (1, 1)));
        other.rollback().await.unwrap();
        let allow = "ALTER TABLE inbox_call DROP CONSTRAINT IF EXISTS refused";
        fixture.run_sql(allow).await;
        assert_eq!(receipts(&app).await.len(), 3);
        assert_eq!(provider.counts(), (3, 3));
    }
}
