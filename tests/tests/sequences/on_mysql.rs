//! Races between an early message and its predecessor.

use outbox_tests::{Fixture, mysql};
use sqlx::{Connection, Executor, MySql, MySqlConnection};

use crate::support::*;

/// The list of sessions shows no wait for a row, so a long statement on the streams counts as one.
const BLOCKED: &str = "SELECT count(*) FROM information_schema.processlist WHERE db = database() AND id <> connection_id()
    AND (state = 'User lock' OR info LIKE '%inbox_sequence%' AND time >= 1)";

/// Blocks each transaction that stores this failed attempt, until the returned connection is closed.
async fn block_attempt(fixture: &Fixture<MySql>, attempt: u32) -> MySqlConnection {
    let trigger = format!(
        "CREATE TRIGGER blocked BEFORE INSERT ON outbox_parked_attempt FOR EACH ROW
         DO if(NEW.attempt = {attempt}, get_lock(database(), 600), 0), release_lock(database())"
    );
    fixture.run_sql(&trigger).await;
    let mut gate = MySqlConnection::connect(&fixture.url).await.unwrap();
    gate.execute("DO get_lock(database(), 0)").await.unwrap();
    gate
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_message_that_is_parked_while_its_predecessor_waits_is_woken() {
    let fixture = mysql().await;
    let gate = block_attempt(&fixture, 1).await;
    let instance = Instance::start(&fixture.outbox, "ledger", without_retries());
    let early = instance.subscriber.deliver(&changed_by("x", "a", 2));
    fixture.wait_for(BLOCKED, 1).await;
    let first = instance.subscriber.deliver(&changed_by("y", "a", 1));
    fixture.wait_for(BLOCKED, 2).await;
    gate.close().await.unwrap();
    assert_eq!(early.await.unwrap(), first.await.unwrap());
    instance.running.wait_for_handled(2).await;
    assert_eq!(applied(&fixture).await, [1, 2]);
    assert_eq!(instance.stop().await.parked, 1);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_message_whose_predecessor_commits_during_its_last_retry_is_not_dead() {
    let fixture = mysql().await;
    let gate = block_attempt(&fixture, 2).await;
    let instance = Instance::start(&fixture.outbox, "ledger", with_one_retry());
    instance.deliver_numbers(&[2]).await;
    fixture.wait_for(BLOCKED, 1).await;
    instance.deliver_numbers(&[1]).await;
    gate.close().await.unwrap();
    instance.running.wait_for_handled(2).await;
    assert_eq!(applied(&fixture).await, [1, 2]);
    assert_eq!(instance.stop().await.dead, 0);
}
