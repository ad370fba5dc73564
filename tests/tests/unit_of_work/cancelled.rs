//! A caller that is cancelled while it begins a transaction.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_test_support::next_rng;
use outbox_tests::bank::BellRang;
use outbox_tests::{Fixture, TestDatabase, cancel_after, on_each_database};
use sqlx::pool::PoolOptions;
use sqlx::sqlite::SqlitePoolOptions;
use tokio::time::timeout;

on_each_database!(a_cancelled_begin_leaves_no_transaction_to_the_next_commit);

/// If a cancelled BEGIN left a transaction open on its connection, the next commit by one statement
/// would be a part of it, and be rolled back later.
async fn a_cancelled_begin_leaves_no_transaction_to_the_next_commit<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let options = PoolOptions::<DB>::new().max_connections(1);
    let pool = options.connect(&fixture.url).await.unwrap();
    let outbox = Outbox::builder("test", pool).notify(false).build().unwrap();
    let mut cancelled = 0;
    for round in 1..=300 {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        cancelled += i32::from(cancel_after(1 + round % 6, uow.connection()).await);
        drop(uow);
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise(BellRang { times: 1 }).unwrap();
        uow.commit().await.unwrap();
        assert_eq!(fixture.events().await, round, "committed, but not stored");
    }
    assert!(cancelled > 0, "none was cancelled");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_begin_that_is_cancelled_while_it_waits_for_another_writer_leaves_no_transaction() {
    let fixture = outbox_tests::sqlite().await;
    let options = SqlitePoolOptions::new().max_connections(1);
    let pool = options.connect(&fixture.url).await.unwrap();
    let outbox = Outbox::new("test", pool);
    for round in 1..=30 {
        // Of another pool, so that SQLite's own lock is waited for and not the outbox's queue.
        let other = fixture.pool.begin_with("BEGIN IMMEDIATE").await.unwrap();
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        let patience = Duration::from_micros(next_rng().u64(1..5_000));
        let begun = timeout(patience, uow.connection()).await;
        assert!(begun.is_err(), "two writers at once");
        drop(uow);
        other.rollback().await.unwrap();

        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise(BellRang { times: 1 }).unwrap();
        uow.commit().await.unwrap();
        assert_eq!(fixture.events().await, round, "committed, but not stored");
    }
}
