//! A handler that hangs costs an attempt, but no effect and no connection.

use std::sync::Arc;

use crate::support::*;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message, on_each_database,
};
use tokio::sync::Semaphore;

on_each_database!(
    a_handler_that_hangs_is_cancelled_and_retried,
    a_handler_that_hangs_in_a_batch_costs_no_other_message,
);

const IMPATIENT: &str = "ledger.impatient";

#[idempotent_handler(consumer = "ledger.impatient", key = "{message_id}", timeout = "2s")]
async fn impatient<DB: Stores<Account>>(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, DB>,
    State(script): State<Script>,
) -> Result<(), LedgerError> {
    let mut account = uow.get::<Account>(&event.account).await?;
    account.credit(event.cents);
    uow.save(&mut account).await?;
    script.play(IMPATIENT, &event.metadata, uow.context()).await
}

async fn a_handler_that_hangs_is_cancelled_and_retried<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    script.set(IMPATIENT, [Behaviour::WaitFor(Arc::new(Semaphore::new(0)))]);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[IMPATIENT]));
    let answer = subscriber.deliver(&message(&paid("a", 100), "order-1", 1));
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    running.wait_for_handled(1).await;
    assert_eq!(running.consumer.counts().failed_attempts, 1);
    assert_eq!(script.attempts().len(), 2);
    assert_eq!(balance(&fixture, "a").await, 100);
    assert_eq!(fixture.events().await, 1);
    assert_eq!(inbox(&fixture).await, 1);
    assert_eq!(parked(&fixture).await, 0);
}

async fn a_handler_that_hangs_in_a_batch_costs_no_other_message<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Account>,
{
    let ids: Vec<_> = (0..12).map(|n| format!("account-{n}")).collect();
    open_accounts(&fixture, &ids.iter().map(|id| &**id).collect::<Vec<_>>()).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let mut behaviours = vec![Behaviour::Succeed; 7];
    behaviours.push(Behaviour::WaitFor(Arc::new(Semaphore::new(0))));
    script.set(IMPATIENT, behaviours);
    let answers: Vec<_> = ids
        .iter()
        .map(|id| subscriber.deliver(&message(&paid(id, 1), id, 1)))
        .collect();
    let in_batches = options().concurrency(1).batch_all(12);
    let consumer = consumer(&fixture, &subscriber, &script, &[IMPATIENT]).with_options(in_batches);
    let running = Running::start(consumer);
    for answer in answers {
        assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    running.wait_for_handled(12).await;
    let counts = running.consumer.counts();
    // The last message of the queue can be in no batch.
    assert_eq!(
        counts.batches_rolled_back + counts.failed_attempts,
        1,
        "{counts:?}"
    );
    let credited = "SELECT count(*) FROM accounts WHERE balance = 1";
    assert_eq!(fixture.number(credited).await, 12);
    assert_eq!(fixture.events().await, 12);
    assert_eq!(inbox(&fixture).await, 12);
}

/// The handler has returned, and writing its changes waits for a lock. If the statement continued on the server, the
/// second attempt would wait for the inbox row of the first one.
#[cfg(feature = "postgres")]
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_write_that_hangs_ends_on_the_server() {
    let fixture = outbox_tests::postgres().await;
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let mut other = fixture.pool.begin().await.unwrap();
    sqlx::query("SELECT FROM accounts FOR UPDATE")
        .execute(&mut *other)
        .await
        .unwrap();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[IMPATIENT]));
    let answer = subscriber.deliver(&message(&paid("a", 100), "order-1", 1));
    eventually!(running.consumer.counts().failed_attempts >= 2);
    let waiting = "SELECT count(*) FROM pg_stat_activity \
                   WHERE datname = current_database() AND wait_event_type = 'Lock'";
    assert!(fixture.number(waiting).await <= 1);
    let causes = fixture.texts("SELECT last_cause FROM outbox_parked").await;
    assert!(
        causes.concat().contains("the handler timed out after 2s"),
        "{causes:?}"
    );
    other.rollback().await.unwrap();
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    running.wait_for_handled(1).await;
    assert_eq!(balance(&fixture, "a").await, 100);
    assert_eq!(fixture.events().await, 1);
    assert_eq!(inbox(&fixture).await, 1);
}
