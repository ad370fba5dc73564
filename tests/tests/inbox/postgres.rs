//! What only a database server can do to a consumer.

use std::sync::Arc;
use std::time::Duration;

use crate::support::*;
use outbox_runtime::__private::store::{Dialect, InboxStore, Reservation, ReserveResult};
use outbox_runtime::Names;
use outbox_tests::{DeliveryOutcome, MockSubscriber, message, postgres};
use sqlx::postgres::PgPoolOptions;
use sqlx::{Connection, Executor, Postgres};
use tokio::sync::Semaphore;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_connection_that_is_killed_in_a_handler_costs_an_attempt_and_no_effect() {
    let fixture = postgres().await;
    open_accounts(&fixture, &["a"]).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let gate = Arc::new(Semaphore::new(0));
    script.set(CREDIT, [Behaviour::WaitFor(Arc::clone(&gate))]);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let mut answer = subscriber.deliver(&message(&paid("a", 100), "order-1", 1));
    script.wait_for_attempts(1).await;
    let killed = fixture
        .number(
            "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity \
             WHERE datname = current_database() AND state = 'idle in transaction'",
        )
        .await;
    assert_eq!(killed, 1);
    assert!(answer.try_recv().is_err(), "it was answered");
    gate.add_permits(1);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    running.wait_for_handled(1).await;
    assert_eq!(running.consumer.counts().failed_attempts, 1);
    assert_eq!(balance(&fixture, "a").await, 100);
    assert_eq!(fixture.events().await, 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_version_conflict_is_retried_immediately() {
    let fixture = postgres().await;
    open_accounts(&fixture, &["a"]).await;
    let (subscriber, script) = (MockSubscriber::new(), Script::default());
    let gate = Arc::new(Semaphore::new(0));
    script.set(CREDIT, [Behaviour::WaitFor(Arc::clone(&gate))]);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let answer = subscriber.deliver(&message(&paid("a", 100), "order-1", 1));
    script.wait_for_attempts(1).await;
    // Somebody else changes the account after the handler has loaded it.
    fixture
        .run_sql("UPDATE accounts SET balance = 5, version = version + 1")
        .await;
    gate.add_permits(1);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    assert_eq!(balance(&fixture, "a").await, 105);
    assert_eq!(running.consumer.counts().failed_attempts, 1);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_duplicate_does_not_abort_the_transaction() {
    let fixture = postgres().await;
    let message = message(&paid("a", 100), "order-1", 1);
    let store = Postgres::new_store(&Names::default());
    let reservation = Reservation {
        token: 0,
        content: None,
        consumer: "c",
        idempotency_key: "k",
        lane: Some("l"),
        metadata: &message.metadata,
    };
    let mut connection = fixture.pool.acquire().await.unwrap();
    let mut transaction = connection.begin().await.unwrap();
    for is_first in [true, false] {
        let reserved = Postgres::reserve_key(&mut transaction, &store, reservation)
            .await
            .unwrap();
        assert_eq!(matches!(reserved, ReserveResult::First { .. }), is_first);
        assert_eq!(reserved == ReserveResult::Duplicate, !is_first);
    }
    transaction.execute("SELECT 1").await.unwrap();
    transaction.commit().await.unwrap();
    assert_eq!(inbox(&fixture).await, 1);
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn repeatedly_killed_connections_lose_and_repeat_no_effect() {
        let fixture = postgres().await;
        let ids = ["a", "b", "c", "d", "e", "f", "g", "h", "i", "j"];
        open_accounts(&fixture, &ids).await;
        let (subscriber, script) = (MockSubscriber::new(), Script::default());
        // The first kill hits a running handler.
        let gate = Arc::new(Semaphore::new(0));
        script.set(CREDIT, [Behaviour::WaitFor(Arc::clone(&gate))]);
        let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT, BONUS]));
        let mut answers = Vec::new();
        for sequence in 1..=10 {
            for account in ids {
                let message = message(&paid(account, 100), account, sequence);
                answers.push(subscriber.deliver(&message));
            }
        }
        script.wait_for_attempts(1).await;
        let killer = PgPoolOptions::new()
            .max_connections(1)
            .connect(&fixture.url)
            .await
            .unwrap();
        let killing = tokio::spawn(async move {
            for _ in 0..30 {
                sqlx::query(
                    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity \
                     WHERE datname = current_database() AND pid <> pg_backend_pid()",
                )
                .execute(&killer)
                .await
                .unwrap();
                gate.add_permits(1);
                tokio::time::sleep(Duration::from_millis(30)).await;
            }
        });
        for answer in answers {
            assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
        killing.await.unwrap();
        running.wait_for_handled(200).await;
        let total = fixture
            .number("SELECT sum(balance)::bigint FROM accounts")
            .await;
        assert_eq!(total, 100 * 101);
        let counts = running.consumer.counts();
        assert!(counts.failed_attempts > 0, "nothing was killed midway");
        assert_eq!((counts.handled, counts.duplicates), (200, 0), "{counts:?}");
    }

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn many_messages_that_race_for_one_aggregate_are_all_handled() {
        let fixture = postgres().await;
        open_accounts(&fixture, &["a"]).await;
        let (subscriber, script) = (MockSubscriber::new(), Script::default());
        let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT, BONUS]));
        let answers: Vec<_> = (0..100)
            .map(|n| subscriber.deliver(&message(&paid("a", 100), &format!("order-{n}"), 1)))
            .collect();
        for answer in answers {
            assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
        }
        running.wait_for_handled(200).await;
        assert_eq!(balance(&fixture, "a").await, 100 * 101);
    }

    /// The lane of a reservation can become free during the query. That must not report a duplicate for a message
    /// that nobody has handled.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn a_lane_that_becomes_free_midway_makes_no_duplicate() {
        let fixture = postgres().await;
        let message = message(&paid("a", 100), "order-1", 1);
        let pool = fixture.pool.clone();
        let toggling = tokio::spawn(async move {
            loop {
                for sql in [
                    "INSERT INTO outbox_parked_lane (consumer, lane, waits_for) VALUES ('c', 'lane', 'operator')",
                    "DELETE FROM outbox_parked_lane",
                ] {
                    sqlx::query(sql).execute(&pool).await.unwrap();
                }
            }
        });
        let store = Postgres::new_store(&Names::default());
        let mut connection = fixture.pool.acquire().await.unwrap();
        let (mut first, mut held) = (0, 0);
        for n in 0..3_000 {
            let key = n.to_string();
            let reservation = Reservation {
                token: 0,
                content: None,
                consumer: "c",
                idempotency_key: &key,
                lane: Some("lane"),
                metadata: &message.metadata,
            };
            match Postgres::reserve_key(&mut connection, &store, reservation)
                .await
                .unwrap()
            {
                ReserveResult::First { .. } => first += 1,
                ReserveResult::LaneParked => held += 1,
                ReserveResult::Duplicate => panic!("{n} was never handled"),
            }
        }
        toggling.abort();
        assert!(first > 0 && held > 0, "{first} and {held}: nothing changed");
    }
}
