//! How soon a relay notices a commit, and what it does when connections break.

use std::time::{Duration, Instant};

use outbox_runtime::fault::Timers;
use outbox_runtime::relay::RelayOptions;
use outbox_runtime::{MessageContext, Outbox};
use outbox_test_support::PATIENCE;
use outbox_tests::bank::BellRang;
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database,
    postgres, quick,
};
use sqlx::PgPool;
use sqlx::postgres::{PgListener, PgPoolOptions};

on_each_database!(a_commit_in_the_same_process_wakes_the_relay);

/// Polls so rarely that only a signal can be the reason for what a test sees.
fn rare_polling() -> RelayOptions {
    let never = Duration::from_secs(3600);
    quick()
        .lease(Duration::from_secs(60))
        .poll_interval(never, never)
}

/// Publishes one event, so that the relay has read the log and waits.
async fn wait_until_idle<DB: TestDatabase>(fixture: &Fixture<DB>, publisher: &RecordingPublisher) {
    fixture.run_sql(&insert_events("first", [1])).await;
    fixture.outbox.wake();
    publisher.wait_for(1).await;
}

async fn a_commit_in_the_same_process_wakes_the_relay<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, rare_polling());
    wait_until_idle(&fixture, &publisher).await;
    for sequence in 1..=20 {
        fixture.run_sql(&insert_events("a", [sequence])).await;
        fixture.outbox.wake();
        publisher
            .wait_for(1 + usize::try_from(sequence).unwrap())
            .await;
    }
    relay.stop().await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_commit_in_another_process_wakes_the_relay() {
    let fixture = postgres().await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&fixture.outbox, &publisher, rare_polling());
    wait_until_idle(&fixture, &publisher).await;
    // Shares nothing with the relay's outbox but the database.
    let elsewhere = Outbox::new("other", PgPool::connect(&fixture.url).await.unwrap());
    for sequence in 1..=20 {
        // Written before the listener is there, an event waits for the next notice.
        fixture.run_sql(&insert_events("a", [sequence])).await;
        while publisher.distinct() < 1 + usize::try_from(sequence).unwrap() {
            elsewhere.wake();
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
    relay.stop().await;
}

/// A plain commit sends no signal, so the readers get one before it.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_event_in_an_own_transaction_notifies_before_the_commit() {
    let fixture = postgres().await;
    let channel = "SELECT 'outbox_' || 'outbox_message'::regclass::oid::text";
    let mut listener = PgListener::connect(&fixture.url).await.unwrap();
    listener
        .listen(&fixture.texts(channel).await[0])
        .await
        .unwrap();
    let (context, event) = (MessageContext::new, || BellRang { times: 1 });
    for is_statement in [false, true] {
        // Another process, whose last signal is no recent one.
        let outbox = Outbox::new("test", fixture.pool.clone());
        let mut transaction = fixture.pool.begin().await.unwrap();
        match is_statement {
            true => drop(outbox.statement(context()).raise(event()).build().unwrap()),
            false => outbox
                .raise_in(&mut transaction, context(), event())
                .await
                .unwrap(),
        }
        let received = tokio::time::timeout(PATIENCE, listener.recv()).await;
        assert_eq!(received.unwrap().unwrap().payload(), "events");
        assert_eq!(fixture.events().await, 0);
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn own_transactions_notify_at_most_ten_times_a_second() {
    let fixture = postgres().await;
    let channel = "SELECT 'outbox_' || 'outbox_message'::regclass::oid::text";
    let channel = &fixture.texts(channel).await[0];
    let mut listener = PgListener::connect(&fixture.url).await.unwrap();
    listener.listen(channel).await.unwrap();
    let (mut transaction, start) = (fixture.pool.begin().await.unwrap(), Instant::now());
    for times in 0..30 {
        let (context, event) = (MessageContext::new(), BellRang { times });
        let raise = fixture.outbox.raise_in(&mut transaction, context, event);
        raise.await.unwrap();
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    let allowed = 1 + start.elapsed().as_millis() / 100;
    let first = tokio::time::timeout(PATIENCE, listener.recv()).await;
    assert_eq!(first.unwrap().unwrap().payload(), "events");
    fixture.run_sql(&format!("NOTIFY {channel}, 'end'")).await;
    let mut signals = 1;
    while listener.recv().await.unwrap().payload() != "end" {
        signals += 1;
    }
    assert!(signals <= allowed, "{signals} of {allowed}");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_outbox_that_does_not_notify_is_polled() {
    let fixture = postgres().await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let pool = PgPool::connect(&fixture.url).await.unwrap();
    let silent = Outbox::builder("other", pool)
        .notify(false)
        .build()
        .unwrap();
    fixture.run_sql(&insert_events("a", [1])).await;
    silent.wake();
    publisher.wait_for(1).await;
    relay.stop().await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn broken_connections_are_replaced_and_lose_nothing() {
    let fixture = postgres().await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    let outside = PgPool::connect(&fixture.url).await.unwrap();
    let break_all = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
        WHERE datname = current_database() AND pid <> pg_backend_pid()";
    for sequence in 1..=10 {
        sqlx::query(sqlx::AssertSqlSafe(insert_events("a", [sequence])))
            .execute(&outside)
            .await
            .unwrap();
        if sequence % 2 == 0 {
            sqlx::query(break_all).execute(&outside).await.unwrap();
        }
    }
    publisher.wait_for(10).await;
    // The listener has come back too.
    relay.health.wait_for(|health| health.is_healthy()).await;
    relay.stop().await;
    publisher.assert_complete(1, 10);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_relay_listens_only_to_its_schema_and_prefix() {
    let fixture = postgres().await;
    fixture.run_sql("CREATE SCHEMA shop").await;
    let builder = Outbox::builder("shop", fixture.pool.clone())
        .schema("shop")
        .prefix("b_");
    let outbox = builder.build().unwrap();
    outbox.migrate().await.unwrap();
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start_with(&outbox, &publisher, rare_polling());
    let insert = |sequence| {
        insert_events("a", [sequence]).replace("outbox_message", "shop.b_outbox_message")
    };
    fixture.run_sql(&insert(1)).await;
    outbox.wake();
    publisher.wait_for(1).await;
    fixture.run_sql(&insert_events("other", 1..=3)).await;
    fixture.outbox.wake();
    fixture.run_sql(&insert(2)).await;
    outbox.wake();
    publisher.wait_for(2).await;
    relay.stop().await;
    publisher.assert_complete(1, 2);
}

mod slow {
    use super::*;

    /// The relay keeps no connection that the service needs, even where there is but one.
    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_small_pool_serves_the_relay_and_the_service() {
        for connections in [1, 2] {
            let fixture = postgres().await;
            let pool = PgPoolOptions::new()
                .max_connections(connections)
                .acquire_timeout(Duration::from_secs(10))
                .connect(&fixture.url)
                .await
                .unwrap();
            let outbox = Outbox::new("small", pool.clone());
            let publisher = RecordingPublisher::new();
            let relay = RunningRelay::start(&outbox, &publisher);
            let commits = ["a", "b", "c"].map(|name| {
                let (pool, outbox) = (pool.clone(), outbox.clone());
                tokio::spawn(async move {
                    for sequence in 1..=100 {
                        sqlx::query(sqlx::AssertSqlSafe(insert_events(name, [sequence])))
                            .execute(&pool)
                            .await
                            .unwrap();
                        outbox.wake();
                    }
                })
            });
            for commits in commits {
                commits.await.unwrap();
            }
            publisher.wait_for(300).await;
            relay.stop().await;
            publisher.assert_complete(3, 100);
            pool.close().await;
        }
    }

    /// A service may hold all connections but one for long: the relay gets on with the one that is left.
    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_relay_needs_one_connection_of_the_pool() {
        let fixture = postgres().await;
        let options = PgPoolOptions::new().max_connections(2);
        let pool = options.connect(&fixture.url).await.unwrap();
        let builder = Outbox::builder("small", pool.clone()).notify(false);
        let outbox = builder.build().unwrap();
        let publisher = RecordingPublisher::new();
        // Each of its statements may take a third of that, the wait for a connection included; and it
        // looks for shards far more often than it reads.
        let lease = Duration::from_secs(9);
        let options = rare_polling().lease(lease).timers(Timers::default());
        let relay = RunningRelay::start_with(&outbox, &publisher, options);
        for sequence in 1..=3 {
            fixture.run_sql(&insert_events("a", [sequence])).await;
            outbox.wake();
            publisher.wait_for(usize::try_from(sequence).unwrap()).await;
            let held = pool.acquire().await.unwrap();
            // Long enough for a renewal to start and to time out.
            let until = Instant::now() + lease * 2 / 3;
            while Instant::now() < until {
                let health = relay.health.get();
                assert!(health.is_healthy(), "{health:?}");
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
            drop(held);
        }
        relay.stop().await;
        publisher.assert_complete(1, 3);
    }

    /// Events close to each other, and whatever connection read last is cut again and again.
    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_reader_that_is_repeatedly_disconnected_skips_nothing() {
        let fixture = postgres().await;
        let publisher = RecordingPublisher::new();
        let relay = RunningRelay::start(&fixture.outbox, &publisher);
        let outside = PgPool::connect(&fixture.url).await.unwrap();
        // The view has only the first kilobyte of a statement.
        let cut_readers = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
        WHERE datname = current_database() AND pid <> pg_backend_pid()
            AND query LIKE '-- $1 only ids above%'";
        let mut cut = 0_i64;
        for sequence in 1..=200 {
            sqlx::query(sqlx::AssertSqlSafe(insert_events("a", [sequence])))
                .execute(&outside)
                .await
                .unwrap();
            fixture.outbox.wake();
            if sequence % 10 == 0 {
                publisher
                    .wait_for(usize::try_from(sequence).unwrap() - 5)
                    .await;
                let more: i64 = sqlx::query_scalar(cut_readers)
                    .fetch_one(&outside)
                    .await
                    .unwrap();
                cut += more;
            }
        }
        publisher.wait_for(200).await;
        relay.health.wait_for(|health| health.is_healthy()).await;
        relay.stop().await;
        publisher.assert_complete(1, 200);
        assert!(cut > 0, "no connection was cut");
    }
}
