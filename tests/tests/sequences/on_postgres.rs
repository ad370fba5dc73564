//! Races between an early message and its predecessor, and the number of statements.

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, RoundTrips, consumer_options, postgres, without_periodic_statements};
use sqlx::{Postgres, Transaction};

use crate::support::*;

const BLOCKED: &str = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";

/// Blocks each transaction that stores this failed attempt, until the returned one ends.
async fn block_attempt(
    fixture: &Fixture<Postgres>,
    attempt: u32,
) -> Transaction<'static, Postgres> {
    let trigger = format!(
        "CREATE FUNCTION block() RETURNS trigger LANGUAGE plpgsql AS
             'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NEW; END';
         CREATE TRIGGER block BEFORE INSERT ON outbox_parked_attempt
             FOR EACH ROW WHEN (NEW.attempt = {attempt}) EXECUTE FUNCTION block()"
    );
    fixture.run_sql(&trigger).await;
    let mut gate = fixture.pool.begin().await.unwrap();
    let lock = sqlx::query("SELECT pg_advisory_xact_lock(1)");
    lock.execute(&mut *gate).await.unwrap();
    gate
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_message_that_is_parked_while_its_predecessor_waits_is_woken() {
    let fixture = postgres().await;
    let gate = block_attempt(&fixture, 1).await;
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    let early = instance.subscriber.deliver(&changed_by("x", "a", 2));
    fixture.wait_for(BLOCKED, 1).await;
    let first = instance.subscriber.deliver(&changed_by("y", "a", 1));
    fixture.wait_for(BLOCKED, 2).await;
    gate.commit().await.unwrap();
    assert_eq!(early.await.unwrap(), first.await.unwrap());
    instance.running.wait_for_handled(2).await;
    assert_eq!(applied(&fixture).await, [1, 2]);
    assert_eq!(instance.stop().await.parked, 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_message_whose_predecessor_commits_during_its_last_retry_is_not_dead() {
    let fixture = postgres().await;
    let gate = block_attempt(&fixture, 2).await;
    let instance = Instance::start(&fixture.outbox, "ledger", with_one_retry());
    instance.deliver_numbers(&[2]).await;
    fixture.wait_for(BLOCKED, 1).await;
    instance.deliver_numbers(&[1]).await;
    gate.commit().await.unwrap();
    instance.running.wait_for_handled(2).await;
    assert_eq!(applied(&fixture).await, [1, 2]);
    assert_eq!(instance.stop().await.dead, 0);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_check_adds_one_statement() {
    const MESSAGES: u64 = 40;
    // BEGIN, the claim, the event and COMMIT. A late message has a read instead of the event.
    for (consumer, step, expected) in [
        ("plain", 1, 4),
        ("board", 1, 5),
        ("fresh", 1, 5),
        ("journal", 1, 5),
        ("meter", -1, 5),
    ] {
        let fixture = postgres().await;
        let trips = RoundTrips::count(&fixture).await;
        let outbox = Outbox::builder("test", trips.pool.clone()).notify(false);
        let options = without_periodic_statements(consumer_options());
        let instance = Instance::start(&outbox.build().unwrap(), consumer, options);
        for round in 0..2 {
            trips.take();
            for index in 1..=MESSAGES {
                instance
                    .deliver_numbers(&[step * (round * MESSAGES + index) as i64])
                    .await;
            }
        }
        // The rest are statements of the start.
        assert_eq!(trips.take() / MESSAGES, expected, "{consumer}");
        instance.stop().await;
    }
}
