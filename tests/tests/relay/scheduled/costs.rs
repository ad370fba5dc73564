//! Statements that scheduling costs on PostgreSQL.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_test_support::eventually;
use outbox_tests::bank::{Account, BellRang, Opened, SCHEMA, id};
use outbox_tests::{RecordingPublisher, RoundTrips, RunningRelay, quick};

const HOUR: Duration = Duration::from_secs(3600);

/// Waits until the pool's only connection is free, so that no earlier statement is counted.
async fn start_counting(trips: &RoundTrips) {
    drop(trips.pool.acquire().await.unwrap());
    trips.take();
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn scheduling_is_part_of_the_one_statement() {
    let fixture = outbox_tests::postgres().await;
    fixture.run_sql(SCHEMA).await;
    let trips = RoundTrips::count(&fixture).await;
    // A notice would be a trip too, some time after its commit.
    let builder = Outbox::builder("test", trips.pool.clone()).notify(false);
    let outbox = builder.build().unwrap();
    // A statement is prepared at its first use, so each shape runs once before it is counted.
    for name in ["a", "b"] {
        start_counting(&trips).await;
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.add(&mut Account::open(name)).await.unwrap();
        uow.raise(BellRang { times: 1 }).unwrap();
        uow.raise_after(BellRang { times: 2 }, HOUR).unwrap();
        uow.commit().await.unwrap();
    }
    assert_eq!(
        trips.take(),
        1,
        "an aggregate, its event and a scheduled one"
    );

    for _ in 0..2 {
        start_counting(&trips).await;
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise_after(BellRang { times: 2 }, HOUR).unwrap();
        uow.raise_after(BellRang { times: 3 }, HOUR).unwrap();
        uow.commit().await.unwrap();
    }
    assert_eq!(trips.take(), 1, "scheduled events alone");

    for _ in 0..2 {
        start_counting(&trips).await;
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.cancel_scheduled::<Opened>("x").await.unwrap();
        uow.commit().await.unwrap();
    }
    assert_eq!(trips.take(), 3, "BEGIN, DELETE, COMMIT");

    for _ in 0..2 {
        start_counting(&trips).await;
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        let account_id = id("a");
        uow.reschedule_after(Opened { account_id }, HOUR)
            .await
            .unwrap();
        uow.raise(BellRang { times: 1 }).unwrap();
        uow.commit().await.unwrap();
    }
    assert_eq!(trips.take(), 4, "BEGIN, DELETE, INSERT, COMMIT");
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_relay_queries_scheduled_events_only_when_one_may_be_new_or_due() {
    let fixture = outbox_tests::postgres().await;
    fixture.pool.close().await;
    // The migration has scanned the table to build its indexes.
    let before = scans(&fixture.url).await;
    let pool = sqlx::PgPool::connect(&fixture.url).await.unwrap();
    let outbox = Outbox::new("test", pool.clone());
    let publisher = RecordingPublisher::new();
    let never = RelayOptions::lease(quick(), HOUR).poll_interval(HOUR, HOUR);
    let relay = RunningRelay::start_with(&outbox, &publisher, never);
    for times in 1..=50 {
        let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise(BellRang { times }).unwrap();
        uow.commit().await.unwrap();
        publisher.wait_for(times as usize).await;
    }
    // The time of the next one is known, so nothing is asked until it has come.
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise_after(BellRang { times: 51 }, Duration::from_millis(100))
        .unwrap();
    uow.commit().await.unwrap();
    publisher.wait_for(51).await;
    relay.stop().await;
    pool.close().await;
    let looks = scans(&fixture.url).await - before;
    // The first look, one at the signal, the move with its two, and the last; some round up early.
    assert!((1..=10).contains(&looks), "{looks} looks for 50 passes");
}

/// The number of scans of the scheduled events. A server process reports them when it ends, so this waits for the end
/// of all other connections.
async fn scans(url: &str) -> i64 {
    let pool = sqlx::postgres::PgPoolOptions::new().max_connections(1);
    let pool = pool.connect(url).await.unwrap();
    let number = |sql| <sqlx::Postgres as outbox_tests::TestDatabase>::number(&pool, sql);
    let connections = "SELECT count(*) FROM pg_stat_activity
        WHERE datname = current_database() AND backend_type = 'client backend'";
    eventually!(number(connections).await == 1);
    let scans = "SELECT coalesce(seq_scan, 0) + coalesce(idx_scan, 0) FROM pg_stat_user_tables
        WHERE relname = 'outbox_scheduled'";
    let scans = number(scans).await;
    pool.close().await;
    scans
}
